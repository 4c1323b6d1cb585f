import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct StepTests {
  private var node = SingleNode()
  private var workers: [RecordID] = []
  private static let restart = ["out on=role=lb", "stop:out", "check:stop", "in always on=role=lb"]

  init() {
    for number in 1...4 { workers.append(node.worker(on: "h\(number)", ["role": "web"])) }
    node.worker(on: "lb", ["role": "lb"])
  }

  private mutating func rollout(_ target: Target) {
    let outcome = node.stepJob("f", Self.restart) {
      ($0.target, $0.placement) = (target, Placement(required: "role = web"))
      $0.concurrency = Concurrency(limit: 1)
    }
    #expect(outcome.failure == nil)
  }

  /// Each row has the steps, the steps that fail, the rounds and the flow's state.
  @Test mutating func conditionsDecideWhichStepsRun() throws {
    let table: [(String, String, String, Execution.State)] = [
      ("a; b:a; undo failure; end always", "", "a | b | end", .completed),
      ("a; b:a; undo failure; end always", "a", "a | undo | end", .failed),
      ("a; end always", "end", "a | end", .failed),
      ("a optional; b:a; undo failure", "a", "a | b", .completed),
      ("a optional; repair:a failure", "a", "a | repair", .completed),
      ("a; b:a; undo:b failure", "a", "a | undo", .failed),
      ("a; undo:a failure; tell:undo", "", "a | tell", .completed),
      ("a; end always; tell:end; last always", "", "a | end | tell | last", .completed),
      (
        "a; end:a always; b:end; last always; page failure", "b", "a | end | b | page | last",
        .failed
      ),
      ("a; one always; b:one; two always; c:two", "", "a | one | b | two | c", .completed),
      ("a; end:a always; b:end", "a", "a | end", .failed),
    ]
    for (index, (steps, failing, rounds, state)) in table.enumerated() {
      node.stepJob("f\(index)", steps.split(separator: ";").map { String($0.drop { $0 == " " }) })
      let id = node.enqueue("f\(index)")
      #expect(try node.runToEnd(failing: [failing]) == rounds, "\(steps)")
      #expect(node.flowTop(id).state == state, "\(steps)")
      #expect(node.flowTop(id).failedPart?.path ?? "" == (state == .failed ? failing : ""))
    }
  }

  @Test(arguments: [Execution.ChildPolicy.failParent, .continue])
  mutating func cleanupWaitsUntilEveryEarlierStepHasStopped(policy: Execution.ChildPolicy) throws {
    node.stepJob("f", ["a", "b", "c:a,b", "end:c always"]) { $0.childPolicy = policy }
    _ = node.enqueue("f")
    let parts = try node.startParts()
    node.fail(parts[0].grant)
    #expect(try node.runToEnd() == "")
    node.fail(parts[1].grant, .cancelled)
    #expect(try node.runToEnd() == "end")
  }

  @Test mutating func cleanupRunsAfterACancellationAndKeepsTheKey() throws {
    node.stepJob("f", ["a", "b:a", "undo failure", "end always"])
    let id = node.enqueue("f") { $0.dedupKey = "k" }
    let first = try node.startParts()[0].grant
    node.cancel(id, reason: "wrong build", grace: .seconds(3))
    #expect(node.machine.cancelNote(of: first.execution) == "wrong build")
    #expect(
      node.machine.executions.slot(of: first.execution).map(node.machine.killGrace) == .seconds(3))
    let next = node.enqueue("f") { $0.dedupKey = "k" }
    #expect(try node.runToEnd() == "")
    node.fail(first, .cancelled)
    #expect(try node.runToEnd() == "undo | end | a | b | end")
    #expect([id, next].map { node.flowTop($0).state } == [.cancelled, .completed])
  }

  @Test(arguments: ["reject", "cancel", "expire", "cancel inner"])
  mutating func noPolicyPassesAStepThatWasNotApproved(how: String) throws {
    node.singleTryJobs("gate") { $0.approval = Approval(by: .admin, expiresAfter: .hours(1)) }
    node.stepJob("inner", ["gate job optional"]) { $0.childPolicy = .ignore }
    node.stepJob("f", ["inner job optional", "end:inner always", "ship:end"])
    let id = node.enqueue("f") { $0.childPolicy = .ignore }
    try node.settleFlows()
    let gate = node.flowNodes(id).first { $0.step == "gate" }?.execution?.id ?? ""
    switch how {
    case "reject": node.send(.refuseExecution, RefuseExecutionRequest(execution: gate))
    case "cancel": node.cancel(RecordID(text: gate))
    case "expire": node.tick(after: .hours(2))
    default: node.cancel(RecordID(text: node.flowNodes(id)[1].execution?.id ?? ""))
    }
    #expect(try node.runToEnd() == "end")
    #expect(node.flowTop(id).failedPart?.path == (how == "cancel inner" ? "inner" : "inner/gate"))
  }

  @Test mutating func neitherAnEarlyEndNorARequeuePassesAnApproval() throws {
    node.singleTryJobs("gate") { $0.approval = Approval(by: .admin) }
    node.stepJob("inner", ["a", "gate:a job"])
    node.stepJob("f", ["inner job optional", "ship:inner"])
    _ = node.enqueue("f")
    #expect(try node.runToEnd(failing: ["a"]) == "a")
    node.stepJob("g", ["gate job optional", "b optional", "ship:gate"])
    let id = node.enqueue("g")
    node.cancel(id)
    try node.settleFlows()
    _ = node.repeatFlow(id)
    #expect(try node.runToEnd() == "b")
  }

  @Test mutating func totalTimeoutRunsTheFailureStepsOfEachHost() throws {
    node.stepJob("f", ["a optional", "undo failure"]) {
      ($0.target, $0.timeouts) = (Target(mode: .count, count: 1), Timeouts(total: .seconds(9)))
    }
    _ = node.enqueue("f")
    let first = try node.startParts()[0].grant
    node.tick(after: .seconds(10))
    node.fail(first, .cancelled)
    #expect(try node.runToEnd() == "undo@h1")
  }

  // MARK: Fan-out

  @Test mutating func stepFansOutOverThePayloadOrAResult() throws {
    node.singleTryJobs("resize")
    node.stepJob(
      "f", ["a /payload/n parallel=2", "list:a", "resize job /results/list/files", "end:resize"])
    let id = node.enqueue("f") { $0.payload = Bytes(#"{"n": [1, 2, 3]}"#.utf8) }
    let rounds = try node.runToEnd(failing: [#"resize="y""#], result: #"{"files": ["x", "y"]}"#)
    #expect(rounds == #"a=1 a=2 | a=3 | list | resize="x" resize="y""#)
    #expect(node.flowTop(id).failedPart?.path == "resize/y")
    _ = node.repeatFlow(id)
    let again = try node.startParts()
    #expect(try again.map { try node.flowLease($0.grant).payload } == [Bytes(#""y""#.utf8)])
    node.complete(again[0].grant)
    let results = try node.flowLease(node.startParts()[0].grant).children
    #expect(results.map(\.itemNumber) == [0, 1, 2])
  }

  @Test mutating func badListCreatesNothing() throws {
    node.send(.updateSettings, UpdateSettingsRequest(settings: Settings(flowWidth: 3)))
    node.stepJob("p", ["a /payload"])
    node.stepJob("r", ["list", "a /results/list"])
    let table = [
      ("{}", "NOT_A_LIST"), ("", "NOT_A_LIST"), ("[1,", "NOT_A_LIST"), ("[nope]", "NOT_A_LIST"),
      ("[1,2,3,4]", "LIST_TOO_LONG"),
      ("[\"\(String(repeating: "x", count: 20_000))\"]", "LIST_TOO_LONG"),
      (" [ ] ", ""),
    ]
    for (list, reason) in table {
      let request = EnqueueRequest(job: "p", payload: Bytes(list.utf8))
      #expect(node.send(.enqueue, request).reason == (reason.isEmpty ? nil : .fieldInvalid))
      let id = node.enqueue("r")
      #expect(try node.runToEnd(result: list) == "list")
      #expect(node.flowTop(id).failedPart?.endReason ?? "" == reason)
      #expect(node.flowTop(id).error.contains("step 'a' cannot run") == !reason.isEmpty)
    }
  }

  @Test mutating func invalidStepsAreRefused() {
    let table = [
      ["a /items"], ["a /results"], ["a /results/b"], ["a /results/a"], ["a parallel=2"],
      ["a on=("], ["a /payload", "b /results/a"],
    ]
    for steps in table { #expect(node.stepJob("f", steps).failure != nil, "\(steps)") }
    #expect(node.stepJob("f", ["a"]) { $0.steps[0].job = "b" }.failure != nil)
  }

  // MARK: Host by host

  @Test mutating func allStepsRunOnOneWaveBeforeTheNext() throws {
    rollout(Target(mode: .all, wave: 2, stopAfter: 1))
    let id = node.enqueue("f")
    let first = try node.startParts()
    #expect(first.map { node.machine.session($0.grant.session)?.hostLabel } == ["lb", "lb"])
    for part in first { node.complete(part.grant) }
    let second = try node.startParts()
    #expect(second.map { node.machine.session($0.grant.session)?.hostLabel } == ["h1", "h2"])
    node.complete(second[0].grant)
    node.fail(second[1].grant)
    #expect(try node.runToEnd() == "check@h1 in@h2 | in@h1")
    #expect(node.flowTop(id).failedPart?.path == "h2/stop")
    // The cleanup put h2 back, so the requeue must take it out again.
    _ = node.repeatFlow(id)
    #expect(try node.runToEnd().hasPrefix("out@h2 out@h3 | stop@h2 stop@h3 |"))
  }

  @Test mutating func wavesCanBeAPercentageAfterACanary() throws {
    node.stepJob("f", ["a"]) { $0.placement = Placement(required: "role = web") }
    let table: [(Target, String, String)] = [
      (Target(mode: .all, wavePercent: 30), "", "a@h1 a@h2 | a@h3 a@h4"),
      (Target(mode: .all, wavePercent: 50, canary: 1), "a@h2", "a@h1 | a@h2 a@h3"),
      (
        Target(mode: .all, stopAfter: 2, wavePercent: 50, canary: 1), "a@h2",
        "a@h1 | a@h2 a@h3 | a@h4"
      ),
      (Target(mode: .all, canary: 1), "", "a@h1 | a@h2 a@h3 a@h4"),
      (Target(mode: .all, wave: 1, canary: 2), "a@h2", "a@h1 a@h2"),
    ]
    for (target, failing, rounds) in table {
      _ = node.enqueue("f") { $0.target = target }
      #expect(try node.runToEnd(failing: [failing]) == rounds)
    }
  }

  @Test mutating func hostThatIsAwayIsNotTakenOutButOneThatLeavesIsPutBack() throws {
    rollout(Target(mode: .all))
    for index in [2, 3] { node.disconnect(workers[index]) }
    let id = node.enqueue("f")
    let first = try node.startParts()
    node.disconnect(workers[1])
    for part in first { node.complete(part.grant) }
    #expect(try node.runToEnd() == "stop@h1 | check@h1 | in@h1")
    node.worker(on: "h3", ["role": "web"])
    node.tick(after: .seconds(5))
    #expect(try node.runToEnd() == "out@h3 | stop@h3 | check@h3 | in@h3")
    node.tick(after: .minutes(5))
    #expect(try node.runToEnd() == "in@h2")
    #expect(node.flowTop(id).error == "2 of 4 hosts failed: h2, h4 (away)")
  }

  @Test(arguments: ["the run", "the host"], [nil, TimeSpan.minutes(5)])
  mutating func cleanupGivesUpOnALostHostOnlyWhenToldTo(cancelled: String, wait: TimeSpan?) throws {
    let worker = node.worker(on: "far")
    node.stepJob("f", ["stop", "start always"]) {
      ($0.target, $0.placement) = (
        Target(mode: .all, waitForHost: wait), Placement(required: "host = far")
      )
    }
    let id = node.enqueue("f")
    let stop = try #require(try node.startParts().first).grant
    let host = RecordID(text: node.machine.liveExecution(stop.execution)?.parent ?? "")
    node.cancel(cancelled == "the run" ? id : host)
    try node.settleFlows()
    node.fail(stop, .cancelled)
    node.disconnect(worker)
    try node.settleFlows()
    node.tick(after: .seconds(5))
    #expect(node.machine.flows.all.count == 2, "the cleanup step waits for its host")
    node.tick(after: .minutes(5))
    if wait == nil {
      #expect(node.machine.flows.all.count == 2)
      node.forget("far")
    }
    try node.settleFlows()
    #expect(node.machine.flows.all.count == 0 && node.machine.executions.count == 0)
  }

  @Test mutating func cancelledRolloutPutsItsHostsBackBeforeTheNextBegins() throws {
    rollout(Target(mode: .all, wave: 1))
    let id = node.enqueue("f")
    _ = node.enqueue("f")
    let out = try node.startParts()
    node.cancel(id)
    node.fail(out[0].grant, .cancelled)
    #expect(try node.runToEnd().hasPrefix("in@h1 | out@h1 | stop@h1"))
  }
}
