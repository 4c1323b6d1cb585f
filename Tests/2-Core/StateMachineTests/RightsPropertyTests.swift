import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// People with random roles make random calls. The model knows only their roles and what they asked for,
/// and judges the leases that the worker receives and the approvals that succeed.
@Suite struct RightsPropertyTests {
  @Test func nothingRunsBeyondTheRightsOfTheResponsiblePerson() throws {
    var seen: Set<String> = []
    for seed in UInt64(1)...4 {
      var world = World(seed: seed)
      for round in 1...150 {
        try world.playRound()
        if round % 50 == 0 { try world.node.continueReloaded() }
      }
      world.callOtherMethods()
      seen.formUnion(world.seen)
    }
    #expect(seen == ["direct", "step", "refused", "barred", "barred indirectly"])
  }
}

private struct Person {
  var name: String
  var role: Access.Role
  /// The prefix of the jobs that the role covers. A syncer is limited by its set instead.
  var team = ""

  func operates(_ job: String) -> Bool {
    [.operator, .admin, .syncer].contains(role) && job.hasPrefix(team)
  }
  func runs(_ job: String) -> Bool { operates(job) || role == .runner && job.hasPrefix(team) }
}

/// The model's view of the work that one call starts.
private struct Cause {
  var job: String
  var responsible: Person
  /// The other people who chose its time or its values.
  var others: [Person] = []
}

private struct World {
  static let flows = ["a-flow", "a-form", "b-flow", "a-module"]
  static let leaves = ["a-deploy", "b-deploy", "a-pay", "b-pay", "a-relay"]
  /// These jobs declare the value `declared`. No job declares `smuggled`.
  static let forms = ["a-form", "a-deploy", "b-pay"]
  static let schema = Bytes(#"{"properties":{"declared":{}}}"#.utf8)

  var node = SingleNode.withTwoTeams()
  var seen: Set<String> = []
  private let seed: UInt64
  private var random: SeededGenerator
  private var people = [Person(name: "lead", role: .operator)]
  /// `FLOW/JOB` for each step that a person who operates the job has saved.
  private var permittedSteps: Set<String> = []
  private var timeAuthors: [RecordID: Person] = [:]
  private var payloadAuthors: [RecordID: Person] = [:]
  private var consumer: Cause?
  private var ended: [(id: String, cause: Cause)] = []

  init(seed: UInt64) {
    (self.seed, random) = (seed, SeededGenerator(seed: seed))
    people += [
      Person(name: "team", role: .operator, team: "a-"),
      Person(name: "desk", role: .runner, team: "a-"),
      Person(name: "git", role: .syncer, team: "a-"),
      Person(name: "chief", role: .approver, team: "a-"),
    ]
    for name in ["one", "two"] {
      let role = pick([Access.Role.admin, .operator, .runner, .publisher, .viewer, .worker])
      let team = pick(["a-", "b-"])
      people.append(Person(name: name, role: role, team: team))
    }
    for person in people {
      let names = person.team.isEmpty ? [] : [person.team + "*", "shared*", "vm.*"]
      let binding = person.role == .syncer ? Binding(owner: "git") : Binding(names: names)
      #expect(node.grant(person.name, person.role, binding).isSuccess)
    }
    for name in Self.leaves + ["last-pay"] + Self.flows {
      let set = ApplyJobsRequest(
        jobs: [Self.job(name, step: "b-deploy")], owner: name.hasPrefix("a-") ? "git" : "")
      let outcome =
        name == "a-module"
        ? node.send(.applyModule, Self.module(step: "b-deploy")) : node.send(.applyJobs, set)
      #expect(outcome.isSuccess)
      permittedSteps.insert("\(name)/b-deploy")
    }
    #expect(node.grant("team", .operator, Binding(name: "deploys", modules: ["d"])).isSuccess)
    let route = #"{"name":"r","event":"vm.changed"}"#
    #expect(node.listen(#""approval":{"notSelf":true}"#, routes: route).isSuccess)
    _ = node.session(capacity: 100)
  }

  private static func job(_ name: String, step: String = "") -> Job {
    var job = Job(name: name, handler: "run")
    if flows.contains(name) { (job.handler, job.steps) = ("", [FlowStep(name: step)]) }
    if forms.contains(name) { job.payloadSchema = schema }
    if name.hasSuffix("pay") { job.approval = Approval(notSelf: true) }
    return job
  }

  private static func module(step: String) -> ApplyModuleRequest {
    let flow = #"{"name":"a-module","steps":[{"name":"\#(step)"}]}"#
    let manifest = #"{"name":"d","capabilities":{"jobs":{"handlers":[\#(flow)]}}}"#
    return ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true)
  }

  private mutating func pick<Item>(_ items: [Item]) -> Item {
    items[Int(random.below(UInt64(items.count)))]
  }

  // MARK: Calls

  mutating func playRound() throws {
    let (person, before) = (pick(people), node.machine.allSchedules)
    let cause = try act(as: person)
    for new in node.machine.allSchedules {
      let old = before.first { $0.id == new.id }
      if old?.expression != new.expression { timeAuthors[new.id] = person }
      if old?.payload ?? [] != new.payload { payloadAuthors[new.id] = person }
    }
    try runUntilIdle(cause)
  }

  @discardableResult
  private mutating func call(_ kind: CommandKind, _ body: Bytes, _ person: Person) -> Bool {
    let outcome = node.apply([Command(CommandHeader(kind, principal: person.name), body: body)])[0]
    if outcome.reason == .permissionDenied { seen.insert("refused") }
    if person.role == .approver || person.role == .syncer && kind != .applyJobs {
      #expect(!outcome.isSuccess, "seed \(seed): \(person) called \(kind)")
    }
    return outcome.isSuccess
  }

  /// Returns nil if the action must start nothing.
  private mutating func act(as person: Person) throws -> Cause? {
    let job = pick(Self.flows + Self.flows + Self.leaves)
    let payload = Bytes(pick(["", #"{"declared":1}"#, #"{"smuggled":1}"#]).utf8)
    var request = EnqueueRequest(job: job, payload: payload)
    if person.role == .syncer, random.below(2) == 0 {
      editFlow(payload, as: person)
      return nil
    }
    switch random.below(20) {
    case 0, 1: call(.executeJob, ExecuteJobRequest(job: job, payload: payload).encoded(), person)
    case 2: call(.enqueue, request.encoded(), person)
    case 3:
      request.children = [EnqueueRequest(job: pick(Self.leaves + Self.flows), payload: payload)]
      call(.enqueue, request.encoded(), person)
    case 4:
      var batch = try EnqueueItemsCommand.Writer(requests: 1, size: 0)
      try batch.add(request)
      call(.enqueueItems, batch.finished(), person)
    case 5:
      guard !ended.isEmpty else { return nil }
      let (id, cause) = pick(ended)
      guard
        case .success(let bytes) = node.query(.requeueSource, GetExecutionRequest(execution: id)),
        let source = RequeueCandidate(bytes[...])?.source
      else { return nil }
      call(.requeue, RequeueCommand(sources: [source]).encoded(), person)
      return Cause(job: cause.job, responsible: person, others: cause.others + [cause.responsible])
    case 6: call(.callHook, CallHookRequest(module: "m", route: "r").encoded(), person)
    case 7...9:
      editFlow(payload, as: person)
      return nil
    case 10...15: return useSchedule(of: job, payload, as: person)
    default: return try useConsumer(of: job, payload, as: person)
    }
    return Cause(job: job, responsible: person)
  }

  private mutating func editFlow(_ payload: Bytes, as person: Person) {
    let flow = Self.job(pick(Self.flows), step: pick(Self.leaves + ["b-late", "b-late"]))
    var isSaved = false
    switch random.below(6) {
    case 0...4 where flow.name == "a-module":
      isSaved = call(.applyModule, Self.module(step: flow.steps[0].name).encoded(), person)
    case 3, 4:
      let schedule = Schedule(name: "s", job: flow.name, timing: .cron("@daily"), payload: payload)
      let request = ApplyJobsRequest(
        jobs: [flow], owner: person.role == .syncer ? "git" : "", withSchedules: true,
        schedules: [schedule])
      isSaved = call(.applyJobs, request.encoded(), person)
    case 0:
      isSaved = call(
        .updateJob, UpdateJobRequest(job: flow, updateMask: ["steps"]).encoded(), person)
    case 1: isSaved = call(.applyJobs, ApplyJobsRequest(jobs: [flow]).encoded(), person)
    case 2:
      let version = 1 + random.below(3)
      isSaved = node.rollBack(flow.name, to: version, by: person.name).isSuccess
    default:
      if !node.job("b-late").isSuccess { node.send(.deleteJob, DeleteJobRequest(job: "b-late")) }
    }
    #expect(!isSaved || person.operates(flow.name), "seed \(seed): \(person) changed \(flow.name)")
    for step in node.shownJob(flow.name)?.steps ?? [] where isSaved && person.operates(step.name) {
      permittedSteps.insert("\(flow.name)/\(step.name)")
    }
  }

  private mutating func useSchedule(of job: String, _ payload: Bytes, as person: Person) -> Cause? {
    var new = Schedule(name: "s", job: job, timing: .cron("\(random.below(60)) * * * *"))
    new.payload = payload
    let id = node.shownJob(job)?.id
    guard let old = node.machine.allSchedules.first(where: { $0.job.text == id }) else {
      call(.createSchedule, CreateScheduleRequest(schedule: new).encoded(), person)
      return nil
    }
    let payloadAuthor = payloadAuthors[old.id]
    switch random.below(5) {
    case 0:
      let request = UpdateScheduleRequest(schedule: new, updateMask: [pick(["payload", "cron"])])
      call(.updateSchedule, request.encoded(), person)
      return nil
    case 1:
      let request = TriggerScheduleRequest(schedule: old.id.text, payload: payload)
      call(.triggerSchedule, request.encoded(), person)
      if !payload.isEmpty { return Cause(job: job, responsible: person) }
    case 2:
      let due = node.clock - .hours(1)
      var spec = OperationSpec(.backfill)
      (spec.backfill.schedule, spec.backfill.start, spec.backfill.end) = (old.id, due, node.clock)
      guard call(.startBackfill, StartOperationCommand(spec, Tally(complete: 1)).encoded(), person),
        let operation = node.machine.operations.running.last.flatMap({ node.machine.operations[$0] }
        )
      else { return nil }
      var step = OperationStepCommand(for: operation)
      (step.dueTimes, step.scheduleVersion, step.isFinal) = ([due], old.number, true)
      node.propose(.operationStep, step.encoded())
    default:
      node.fire(old.id)
      return timeAuthors[old.id].map {
        Cause(job: job, responsible: payloadAuthor ?? $0, others: [$0])
      }
    }
    return Cause(job: job, responsible: person, others: payloadAuthor.map { [$0] } ?? [])
  }

  private mutating func useConsumer(of job: String, _ payload: Bytes, as person: Person) throws
    -> Cause?
  {
    let new = Consumer(name: "shared", filter: EventFilter(names: ["shared.go"]), job: job)
    guard var cause = consumer, random.below(3) > 0 else {
      let isSaved =
        consumer == nil
        ? call(.createConsumer, CreateConsumerRequest(consumer: new).encoded(), person)
        : call(
          .updateConsumer, UpdateConsumerRequest(consumer: new, updateMask: ["job"]).encoded(),
          person)
      if isSaved, consumer?.job != job { consumer = Cause(job: job, responsible: person) }
      return nil
    }
    cause.others = [person]
    switch (random.below(5), node.eventRecords(named: "shared.go").last?.offset) {
    case (0, let offset?):
      call(
        .seekConsumer, SeekConsumerRequest(consumer: "shared", to: .offset(offset)).encoded(),
        person)
    case (let choice, let offset?) where choice <= 2:
      var request = ReplayEventsRequest(firstOffset: offset, lastOffset: offset, into: .job(job))
      if choice == 1 { request.filter = new.filter } else { request.into = .consumer("shared") }
      let count = Query(
        .operationCount, StartOperationCommand(try OperationSpec(replay: request)).encoded())
      guard case .success(let body) = node.query(count), call(.startReplay, body, person) else {
        return nil
      }
      for id in node.machine.operations.running { try node.proceed(id) }
      if choice == 1 { return Cause(job: job, responsible: person) }
    default:
      let request = PublishEventsRequest(events: [EventDraft(name: "shared.go", payload: payload)])
      call(.publishEvents, request.encoded(), person)
    }
    node.leadConsumers()
    return cause
  }

  /// No other method starts work. Most of them name their subject in their first field.
  func callOtherMethods() {
    let starters: [CommandKind] = [.executeJob, .enqueue, .triggerSchedule]
    for kind in CommandKind.allCases where kind.method != nil && !starters.contains(kind) {
      var copy = node
      _ = copy.apply(
        people.dropFirst().map { Command(kind, EnableJobRequest(job: "a-flow"), by: $0.name) })
      #expect(copy.machine.counts.created == node.machine.counts.created, "seed \(seed): \(kind)")
    }
  }

  // MARK: Checks

  private mutating func runUntilIdle(_ cause: Cause?) throws {
    while true {
      for _ in 0..<100
      where node.machine.soonestFlowWork ?? .distantFuture <= node.clock + .milliseconds(5) {
        node.tick(after: .milliseconds(5))
      }
      let (waiting, grants) = (
        node.executionIDs(where: "approval = WAITING") ?? [], node.startAll()
      )
      if waiting.isEmpty, grants.isEmpty { return }
      let cause = try #require(cause, "seed \(seed): work has started without a cause")
      for id in waiting {
        for person in [cause.responsible] + cause.others {
          let reason = node.approve(id, by: person.name)
          try #require(reason != nil, "seed \(seed): \(person) approved their own run: \(cause)")
          guard reason == .approvalRequired else { continue }
          seen.insert(
            node.storedExecution(id).creator == person.name ? "barred" : "barred indirectly")
        }
        let isCovered = node.storedExecution(id).job.hasPrefix("a-")
        let isApproved = node.approve(id, by: "chief") == nil
        try #require(isApproved == isCovered, "seed \(seed)")
        if !isApproved { try #require(node.approve(id, by: "ann") == nil, "seed \(seed)") }
      }
      for grant in grants {
        try judge(grant, cause)
        node.complete(grant) {
          guard grant.jobName == "a-relay" else { return }
          ($0.enqueues, $0.events) = (
            [EnqueueRequest(job: "last-pay")], [EventDraft(name: "vm.changed")]
          )
        }
      }
    }
  }

  private mutating func judge(_ grant: Grant, _ cause: Cause) throws {
    let (job, person) = (grant.jobName, cause.responsible)
    // The admin's listener and the worker's follow-up start the other jobs.
    guard job.hasPrefix("a-") || job.hasPrefix("b-") else { return }
    let parent = node.storedExecution(grant.execution.text).parent
    ended.append((parent.isEmpty ? grant.execution.text : parent, cause))
    let payload = try? JSON(parsing: node.flowLease(grant).payload)
    let values = (payload?["payload"] ?? payload)?.objectMembers?.map(\.key) ?? []
    let isDeclared = values.allSatisfy { $0 == "declared" && Self.forms.contains(cause.job) }
    let isReached = job == cause.job || permittedSteps.contains("\(cause.job)/\(job)")
    #expect(
      person.operates(job) || person.runs(cause.job) && isReached && isDeclared,
      "seed \(seed): \(job) ran with \(values): \(cause)")
    seen.insert(person.runs(job) ? "direct" : "step")
  }
}
