import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct RequeuePlanTests {
  private var node = SingleNode()
  private static let locked = ["lock", "pay:lock", "ship:pay", "unlock always"]

  init() { node.worker(on: "h1") { $0.capabilities?.features.append("workspace") } }

  /// Creates the job `f`, whose last step has `undoes`. An empty list means that it undoes nothing.
  @discardableResult
  private mutating func create(_ steps: [String], undoes: [String]? = nil) -> CommandOutcome {
    node.stepJob("f", steps) {
      $0.steps[steps.count - 1].undoes = undoes ?? []
      $0.steps[steps.count - 1].undoesNothing = undoes == []
      for index in steps.indices { $0.steps[index].repeatOnChange = false }
    }
  }

  private mutating func run(failing: Set<String> = []) throws -> RecordID {
    let id = try node.newExecution("f")
    try node.runToEnd(failing: failing, result: "[1,2]")
    return id
  }

  private mutating func request(
    _ id: RecordID, from: String = "", isDryRun: Bool = false, seen: [String] = []
  ) throws -> CommandOutcome {
    let body = try command(id, from: from, isDryRun: isDryRun, seen: seen)
    return node.propose(.requeue, body)
  }

  private func command(_ id: RecordID, from: String = "", isDryRun: Bool = false, seen: [String])
    throws -> Bytes
  {
    var options = RequeueCommand.Options(isDryRun: isDryRun, keepsDefinition: false)
    (options.fromStep, options.fingerprints) = (from, seen)
    guard
      case .success(let bytes) = node.query(.requeueSource, GetExecutionRequest(execution: id.text)),
      let found = RequeueCandidate(bytes[...])
    else { throw Failure.gone("execution", id) }
    options.origins = [.init(jobVersion: found.jobVersion, before: found.before)]
    return RequeueCommand(sources: [found.source], options: options).encoded()
  }

  private mutating func plan(_ id: RecordID, from: String = "") throws -> RequeuePlan {
    let response = try request(id, from: from, isDryRun: true).message(
      RequeueExecutionsResponse.self)
    return try #require(response?.items.first?.plan)
  }

  /// Confirms a dry run. Returns the parts that it listed as running, and the rounds that then ran.
  private mutating func requeue(_ id: RecordID, from: String = "") throws -> [String] {
    let plan = try plan(id, from: from)
    #expect(try request(id, from: from, seen: [plan.fingerprint]).failure == nil)
    let listed = plan.parts.filter(\.runs).map { "\($0.path):\($0.reason)" }
    return [listed.joined(separator: " "), try node.runToEnd(result: "[1,2]")]
  }

  struct Row: Sendable {
    var steps = RequeuePlanTests.locked
    var undoes: [String]?
    var failing = ""
    var from = ""
    var listed: String
    var ran: String
    var version = StateMachine.newestVersion
  }

  static let rows: [Row] = [
    Row(
      steps: locked + ["mail:unlock always"], failing: "unlock", listed: "unlock:unfinished",
      ran: "unlock"),
    Row(
      failing: "ship",
      listed: "lock:possiblyUndone pay:possiblyUndone ship:unfinished unlock:follows",
      ran: "lock | pay | ship | unlock"),
    Row(
      undoes: ["lock"], failing: "ship", listed: "lock:undone ship:unfinished unlock:follows",
      ran: "lock | ship | unlock"),
    Row(
      undoes: ["lock"], from: "ship", listed: "lock:undone ship:requested unlock:follows",
      ran: "lock | ship | unlock"),
    Row(
      steps: ["a", "b:a", "page failure"], undoes: [], failing: "b",
      listed: "b:unfinished page:follows", ran: "b"),
    Row(
      steps: ["a", "undo:a failure", "unlock:undo always", "b:unlock"], failing: "b",
      listed: "b:unfinished", ran: "b"),
    Row(
      steps: ["a", "b:a", "c:b"], failing: "c", from: "b", listed: "b:requested c:unfinished",
      ran: "b | c"),
    Row(steps: ["a", "b:a"], listed: "a:allCompleted b:allCompleted", ran: "a | b"),
    Row(
      steps: ["a", "b /results/a"], failing: "b=2", listed: "b:unfinished b/#2:unfinished",
      ran: "b=2"),
    Row(steps: ["a", "b /results/a"], from: "b", listed: "b:requested", ran: "b=1 b=2"),
    // Later versions keep the completed items; see `RepeatRuleTests`.
    Row(
      steps: ["a", "b /results/a", "c always"], undoes: ["a"], failing: "b=2",
      listed: "a:undone b:follows c:follows", ran: "a | b=1 b=2 | c", version: 12),
  ]

  @Test(arguments: rows) mutating func requeueRunsWhatItsDryRunListed(_ row: Row) throws {
    node.machine.version = row.version
    #expect(create(row.steps, undoes: row.undoes).failure == nil)
    let id = try run(failing: [row.failing])
    #expect(try requeue(id, from: row.from) == [row.listed, row.ran])
  }

  @Test(arguments: ["always", "failure"])
  mutating func cleanupUndoesOnlyWorkThatHasStarted(when: String) throws {
    create(["check", "up:check", "down \(when)"], undoes: ["up"])
    let id = try node.newExecution("f")
    #expect(try node.runToEnd(failing: ["check"]) == "check")
    #expect(node.flowNodes(id).last?.execution?.endReason == "NOTHING_TO_UNDO")
    #expect(try request(id).failure == nil)
    #expect(try node.runToEnd(failing: ["up"]) == "check | up | down")
  }

  @Test mutating func cleanupWithNothingToUndoLetsLaterStepsRun() throws {
    node.stepJob("f", ["lock", "work", "unlock always", "report:unlock"]) {
      ($0.steps[0].condition, $0.steps[2].undoes) = ("payload.env = prod", ["lock"])
    }
    let id = try node.newExecution("f")
    #expect(try node.runToEnd() == "work | report")
    #expect(node.flowTop(id).state == .completed)
  }

  @Test(arguments: ["always", "failure"], ["up", "check"])
  mutating func failedCleanupOfFailedWorkCanRunAlone(when: String, failing: String) throws {
    node.stepJob("f", ["up", "check:up", "down \(when)"]) {
      ($0.workspace, $0.steps[2].undoes) = (true, ["up"])
    }
    let first = try run(failing: [failing, "down"])
    let response = try request(first, from: "down").message(RequeueExecutionsResponse.self)
    #expect(response?.items.first?.plan?.parts.map(\.runs) == [false, false, true])
    let grant = try #require(try node.startParts().first).grant
    let lease = try node.flowLease(grant)
    #expect(lease.runOutcome == .failed)
    #expect(lease.launch?.sharedWorkspace?.id.hasPrefix(first.text) == true)
    node.complete(grant)
    #expect(try node.runToEnd() == "")
    let second = try #require(RecordID(text: lease.run))
    #expect(node.flowTop(second).state == .failed)
    #expect(try requeue(second)[1] == (when == "always" ? "up | check | down" : "up | check"))
  }

  @Test mutating func cancelledOptionalStepGetsItsSetupAgain() throws {
    create(["setup", "test:setup optional", "teardown always"])
    let id = try node.newExecution("f")
    for part in try node.startParts() { node.complete(part.grant) }
    let parts = try node.startParts()
    node.cancel(id)
    for part in parts { node.fail(part.grant, .cancelled) }
    #expect(try node.runToEnd() == "teardown")
    #expect(try requeue(id)[1] == "setup | test | teardown")
  }

  @Test mutating func planReachesIntoHostsAndNestedFlows() throws {
    node.worker(on: "h2")
    node.stepJob("inner", ["pay", "unlock always"])
    node.stepJob("f", ["inner job", "tidy always"]) { $0.target = Target(mode: .all) }
    let id = try run(failing: ["unlock@h2"])
    #expect(
      try requeue(id) == [
        "h2:unfinished h2/inner:unfinished h2/inner/unlock:unfinished", "unlock@h2",
      ])
    #expect(try requeue(id, from: "inner/unlock")[1] == "unlock@h1 unlock@h2")
  }

  @Test mutating func editInvalidatesAListingAndDoesNotReachAConfirmedRequeue() throws {
    node.stepJob("inner", ["pay", "ship:pay"])
    create(["inner job"])
    let id = try run(failing: ["ship"])
    let seen = try plan(id).fingerprint
    node.send(.disableJob, DisableJobRequest(job: "f"))
    #expect(try request(id, seen: [seen]).failure == nil)
    let seenAgain = try plan(id).fingerprint
    node.edit("inner", "steps") { $0.steps = [FlowStep(name: "charge", command: "charge")] }
    #expect(try request(id, seen: [seenAgain]).reason == .versionMismatch)
    node.send(.enableJob, EnableJobRequest(job: "f"))
    #expect(try node.runToEnd() == "ship")
  }

  @Test(arguments: [[], ["pay"]])
  mutating func oneListingConfirmsOnlyOneRequeue(steps: [String]) throws {
    node.stepJob("f", steps) { if steps.isEmpty { $0.command = "pay" } }
    let id = try node.newExecution("f")
    node.cancel(id)
    try node.settleFlows()
    for _ in 0..<2 {
      let seen = try plan(id).fingerprint
      // The leader builds both commands before it applies the first.
      let body = try command(id, seen: [seen])
      #expect(node.propose(.requeue, body).failure == nil)
      #expect(node.propose(.requeue, body).reason == .versionMismatch)
      try node.runToEnd()
      #expect(try request(id, seen: [seen]).reason == .versionMismatch)
    }
  }

  @Test mutating func requeueThatNeverBeganPassesItsPlanOn() throws {
    create(Self.locked, undoes: ["lock"])
    let first = try run(failing: ["ship"])
    node.send(.disableJob, DisableJobRequest(job: "f"))
    let second = node.repeatFlow(first).id
    node.cancel(second)
    node.send(.enableJob, EnableJobRequest(job: "f"))
    try node.settleFlows()
    #expect(try requeue(second ?? .none)[1] == "lock | ship | unlock")
  }

  @Test mutating func completedRunKeepsItsResultsForARequeueFromAStep() throws {
    create(["a", "b:a"])
    let id = try run()
    #expect(try request(id, from: "b").failure == nil)
    #expect(try node.runRound() == ["f([1,2])"])
  }

  @Test mutating func stepThatAConditionSkippedStaysSkipped() throws {
    node.stepJob("f", ["a", "b:a", "c always"]) { $0.steps[1].condition = "payload.env = prod" }
    let id = try run(failing: ["c"])
    #expect(try plan(id).parts.map(\.reason) == [.kept, .stillSkipped, .unfinished])
    #expect(try requeue(id)[1] == "c")
  }

  @Test mutating func stepsRepeatOnlyIfTheWorkspaceThatTheyShareIsGone() throws {
    node.stepJob("inner", ["a", "b:a"]) { $0.workspace = true }
    create(["inner job", "c:inner"])
    let id = try run(failing: ["c"])
    #expect(try requeue(id)[1] == "c")
    #expect(
      try requeue(id, from: "inner/b") == [
        "inner:requested inner/a:workspaceGone inner/b:requested c:unfinished", "a | b | c",
      ])
  }

  @Test mutating func runsOfVersion10ArePlannedAfterTheUpgrade() throws {
    node = SingleNode(version: 10)
    node.worker(on: "h1")
    create(["pay", "unlock always", "mail:unlock always"])
    let (failed, completed) = (try run(failing: ["unlock"]), try run())
    node.raiseVersion(to: 12)
    #expect(try requeue(failed) == ["unlock:unfinished", "unlock"])
    #expect(try request(completed, from: "mail").failure?.code == .failedPrecondition)
  }

  @Test mutating func unknownStepsAreRejected() throws {
    for undoes in [["x"], ["b"], ["c"], ["a", "a"]] {
      #expect(create(["a", "b", "c:a always"], undoes: undoes).failure?.code == .invalidArgument)
    }
    #expect(create(["a", "b:a"], undoes: []).failure?.code == .invalidArgument)
    create(["a"])
    let id = try run()
    for from in ["x", "a/a", "/"] { #expect(try request(id, from: from).reason == .fieldInvalid) }
    #expect(node.machine.executions.count == 0)
  }

  @Test(arguments: [Schedule.Overlap.skip, .bufferOne, .terminateOther, .allow], [false, true])
  func requeuesOfAScheduleTakeTurns(overlap: Schedule.Overlap, isDeleted: Bool) throws {
    var (node, schedule, _) = try ScheduleTests.node { $0.overlap = overlap }
    for _ in 0..<3 {
      node.fire(schedule)
      node.cancel(node.machine.schedule(schedule)?.live.first)
    }
    #expect(try node.runToEnd(OperationSpec(.requeue, where: "job = a")).done == 3)
    if isDeleted {
      node.send(.deleteSchedule, DeleteScheduleRequest(schedule: schedule.text))
    } else {
      node.fire(schedule)
    }
    try node.continueReloaded()
    let session = node.session("late")
    var rounds: [Int] = []
    while case let grants = node.dispatch([session]), !grants.isEmpty {
      rounds.append(grants.count)
      for grant in grants { node.complete(grant) }
    }
    let count = isDeleted || overlap == .skip ? 3 : 4
    #expect(
      rounds == (overlap == .allow ? [count] : Array(repeating: 1, count: count)))
  }

  @Test mutating func allowedFailureDoesNotBindARequeueToADeletedWorkspace() throws {
    node.stepJob("f", ["a optional", "b:a"]) { $0.workspace = true }
    let id = try run(failing: ["a"])
    #expect(try requeue(id, from: "b") == ["a:workspaceGone b:requested", "a | b"])
  }

  @Test(arguments: [(20, true, "b | c"), (20, false, "a | b | c"), (25, true, "a | b | c")])
  mutating func requeueExtendsOnlyAWorkspaceThatItReaches(hours: Int64, starts: Bool, ran: String)
    throws
  {
    node.stepJob("f", ["a", "b:a", "c always"]) {
      ($0.workspace, $0.steps[2].undoesNothing) = (true, true)
    }
    let first = try run(failing: ["c"])
    node.tick(after: .hours(hours))
    let second = node.repeatFlow(first).id ?? .none
    try node.settleFlows()
    if !starts {
      node.cancel(
        node.flowNodes(second).first { $0.step == "c" }?.execution.flatMap { RecordID(text: $0.id) }
      )
    }
    try node.runToEnd(failing: ["c"])
    node.tick(after: .hours(10))
    #expect(try requeue(second, from: "b")[1] == ran)
  }

  @Test mutating func conditionIsEvaluatedAgainIfItsSourceWasUndone() throws {
    node.stepJob("f", ["a", "no:a", "next:no", "pay:a,next", "ship:pay", "end always"]) {
      ($0.steps[1].condition, $0.steps[5].undoes) = ("results.a = 1", ["a"])
      $0.steps[3].repeatOnChange = false
    }
    let id = try node.newExecution("f")
    #expect(try node.runToEnd(failing: ["ship"], result: "2") == "a | pay | ship | end")
    #expect(try request(id).failure == nil)
    #expect(try node.runToEnd() == "a | no | next | ship | end")
  }

  @Test mutating func keptStepStaysKeptIfAnUndoneStepFailsInTheRequeue() throws {
    create(Self.locked, undoes: ["lock"])
    let first = try run(failing: ["ship"])
    let second = node.repeatFlow(first).id
    #expect(try node.runToEnd(failing: ["lock"]) == "lock | unlock")
    #expect(try requeue(second ?? .none)[1] == "lock | ship | unlock")
  }
}
