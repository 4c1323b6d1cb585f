import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// An attempt with a launcher on the worker `first`, and an idle worker on another host.
private struct Launched {
  var node = SingleNode()
  let grant: Grant
  let other: RecordID

  init(_ trait: String = "stop-anywhere", _ change: (inout Job) -> Void = { _ in }) throws {
    var node = SingleNode()
    let value = SealedValue(key: KeyID(1), box: Bytes(repeating: 1, count: 40)).encoded()
    node.send(.createSecret, CreateSecretRequest(secret: Secret(name: "key", value: value)))
    _ = node.job("a") {
      ($0.handler, $0.command, $0.launcher) = ("", "true", "ssh")
      ($0.launcherOptions, $0.secrets) = ([Label("host", "db1")], [SecretReference(name: "key")])
      ($0.placement, $0.timeouts) = (Placement(required: "pool = a"), Timeouts(attempt: .hours(1)))
      change(&$0)
    }
    let first = node.launching(on: "first", trait)
    _ = node.enqueue("a")
    try node.settleFlows()
    var grants = node.dispatch([first])
    if let step = grants.first, node.machine.liveExecution(step.execution)?.step == "bind" {
      node.complete(step)
      try node.settleFlows()
      grants = node.dispatch([first])
    }
    grant = try #require(grants.first)
    other = node.launching(on: "other", trait)
    self.node = node
  }

  var isRunning: Bool { node.machine.holder(of: grant.execution) != nil }
  var problems: [JobHealth.Reason] {
    node.machine.health(at: node.clock).unhealthy.map(\.health.reason)
  }

  mutating func lose(overdue: TimeSpan = .microseconds(1)) throws {
    let loss = SessionLostCommand(session: grant.session, term: node.term, overdue: overdue)
    node.propose(.sessionLost, loss.encoded())
    try node.continueReloaded()
  }

  func orders(_ session: RecordID, turn: Int64 = 0) -> [StopOrder] {
    node.machine.stopOrders(for: session, at: node.clock + .seconds(30 * turn))
  }

  mutating func getsSecrets(_ session: RecordID) -> Bool {
    let request = ResolveSecretsRequest(
      session: session.text, execution: grant.execution.text, token: grant.token.rawValue)
    return node.send(.resolveSecrets, request).isSuccess
  }

  mutating func confirm(_ session: RecordID, reason: String = "STOP_CONFIRMED") {
    let fail = Fail(
      execution: grant.execution.text, token: grant.token.rawValue, outcome: .lost, reason: reason)
    node.send(.fail, FailExecutionRequest(fail: fail), session: session)
  }

  mutating func failToStop(_ session: RecordID) {
    let report = ProgressReport(
      execution: grant.execution.text, token: grant.token.rawValue, stopError: "no route")
    node.send(.reportProgress, ReportProgressRequest(progress: report), session: session)
  }

  mutating func expectNoTakeover(by session: RecordID, at line: SourceLocation = #_sourceLocation) {
    let isAsked = (0..<20).contains { !orders(session, turn: $0).isEmpty }
    let hasSecrets = getsSecrets(session)
    confirm(session)
    #expect(!isAsked && !hasSecrets && isRunning, sourceLocation: line)
  }
}

extension SingleNode {
  fileprivate mutating func launching(
    on host: String, _ trait: String = "stop-anywhere", by principal: String = "ann",
    _ change: (inout Hello) -> Void = { _ in }
  ) -> RecordID {
    worker(on: host, ["pool": "a"], by: principal) {
      $0.capabilities?.features += ["secrets", "launcher:own", "launcher:ssh", "ssh/\(trait)"]
      $0.capabilities?.bootId = "boot"
      change(&$0)
    }
  }
}

@Suite struct TakeoverTests {
  @Test(arguments: [("stop-anywhere", 1), ("stop-on-host", 0)])
  func onlyARemoteAttemptFreesItsSlotWhileItsStopFails(trait: String, freed: Int) throws {
    var run = try Launched(trait)
    let (session, grant) = (run.grant.session, run.grant)
    let before = try #require(run.node.machine.session(session)?.room)
    for _ in 0..<2 { run.failToStop(session) }
    #expect(run.isRunning && run.node.machine.session(session)?.room == before + freed)
    try run.node.continueReloaded()
    #expect(run.node.machine.session(session)?.room == before + freed)
    run.node.fail(grant)
    #expect(run.node.machine.session(session)?.room == before + 1)
  }

  @Test func theRetryStartsOnlyAfterAnotherWorkerHasConfirmedTheStop() throws {
    var run = try Launched()
    run.expectNoTakeover(by: run.other)
    try run.lose()
    let order = try #require(run.orders(run.other).first)
    let lease = try Lease(decoding: Rendering.lease(run.grant, []))
    #expect(order.takeover && order.elsewhere && order.lease?.launch == lease.launch)
    #expect(lease.launch?.launchId.count == 32)
    let hasSecrets = run.getsSecrets(run.other)
    run.confirm(run.other, reason: "SUPERVISOR")
    #expect(hasSecrets && run.isRunning && run.problems == [.workerLost])
    run.failToStop(run.other)
    #expect(run.problems == [.stopFailed])
    run.confirm(run.other)
    #expect(run.node.machine.session(run.grant.session) == nil)
    #expect(run.node.machine.sessions.orphans.isEmpty)
    try run.node.expectSameAfterRestart()
    _ = run.node.tick(after: .minutes(10))
    let retries = run.node.dispatch([run.other])
    #expect(retries.count == 1 && retries.first?.launchID != run.grant.launchID)
  }

  @Test func onlyAWorkerThatCouldHaveRunTheJobTakesOver() throws {
    var run = try Launched()
    try run.lose()
    let changes: [(inout Hello) -> Void] = [
      { $0.labels = [] }, { $0.queues = ["other"] }, { $0.capabilities?.features.removeLast() },
    ]
    for change in changes {
      let session = run.node.launching(on: "third", "stop-anywhere", change)
      #expect(session != .none)
      run.expectNoTakeover(by: session)
    }
  }

  @Test func aStepCanBeStoppedFromOutsideItsRunsHost() throws {
    var run = try Launched {
      $0.command = ""
      $0.steps = [FlowStep(name: "bind", command: "true"), FlowStep(name: "b", command: "true")]
      $0.steps[1].needs = ["bind"]
    }
    try run.lose()
    #expect(run.orders(run.other).count == 1)
  }

  @Test func aContainerIsStoppedOnlyOnItsOwnMachine() throws {
    var run = try Launched("stop-on-host")
    try run.lose()
    let namesake = run.node.launching(on: "first", "stop-on-host") { $0.capabilities?.bootId = "b" }
    for session in [run.other, namesake] { run.expectNoTakeover(by: session) }
    let neighbour = run.node.launching(on: "first", "stop-on-host")
    #expect(run.orders(neighbour).map(\.elsewhere) == [false])
  }

  @Test func workersTakeTurnsAndALostOneIsLeftOut() throws {
    var run = try Launched()
    try run.lose()
    let workers = [run.other, run.node.launching(on: "third")]
    func asked() -> Set<[RecordID]> {
      Set((0..<40).map { turn in workers.filter { !run.orders($0, turn: turn).isEmpty } })
    }
    #expect(asked() == [[workers[0]], [workers[1]]])
    run.node.declareLost(workers[0])
    #expect(asked() == [[workers[1]]])
  }

  @Test func aWorkerKeepsItsAttemptWithoutContactAndAfterItsReturn() throws {
    var run = try Launched { $0.timeouts?.withoutContact = .minutes(5) }
    try run.lose(overdue: .minutes(4))
    run.expectNoTakeover(by: run.other)
    #expect(run.node.machine.leases(of: run.grant.session).first?.withoutContact == .minutes(5))
    try run.lose(overdue: .minutes(5))
    #expect(run.orders(run.other).count == 1)
    run.node.send(.endSilence, Empty(), session: run.grant.session)
    run.expectNoTakeover(by: run.other)
    try run.node.expectSameAfterRestart()
  }

  @Test func aRestoredClusterStopsNothingBeforeItsRelease() throws {
    var run = try Launched()
    run.node.term = Term(9)
    run.node.machine.continueLog(at: RecoverTests.index, Term(9))
    let restore = RecoverCommand(
      .restore, from: ClusterID(high: 4, low: 5), index: LogIndex(77), term: Term(1),
      member: MemberRecord(node: NodeID(4), name: "n4", address: "x:4"), done: run.node.clock,
      note: "", holds: true)
    run.node.propose(.recover, restore.encoded())
    try run.lose()
    run.expectNoTakeover(by: run.other)
    run.node.send(.release, ReleaseRequest(rerunRunning: true))
    #expect(run.orders(run.other).map(\.lease?.launch?.launchId) == [run.grant.launchID?.value])
    run.confirm(run.other)
    #expect(!run.isRunning)
  }

  @Test func aNewLeaderContinuesTheTakeover() throws {
    var run = try Launched()
    try run.lose()
    run.node.term = Term(2)
    try run.lose(overdue: .zero)
    #expect(run.orders(run.other).count == 1)
    run.confirm(run.other)
    #expect(!run.isRunning)
  }

  @Test(arguments: ["default", "other"])
  func aTakeoverNeedsTheRoleForTheJob(queue: String) throws {
    var run = try Launched()
    run.node.disconnect(run.other)
    let session = run.node.launching(on: "third", by: "team")
    run.node.send(
      .enableAccess, EnableAccessRequest(principal: "ann", secretHash: SingleNode.hash("ann")))
    run.node.grant("team", .worker, Binding(queues: [queue]))
    try run.lose()
    let lease = LeaseID(execution: run.grant.execution, token: run.grant.token)
    #expect(run.orders(session).isEmpty == (queue == "other"))
    #expect((run.node.machine.orphan(lease, for: session) == nil) == (queue == "other"))
  }

  @Test(arguments: ["DISCONNECTED", "OUTCOME_UNKNOWN"])
  func aLostConnectionIsRepeatedOnlyAsARetry(reason: String) throws {
    let cases: [(RetryPolicy, repeats: Bool)] = [
      (RetryPolicy(retries: 0), false), (RetryPolicy(retries: 1), true),
      (RetryPolicy(retries: 1, onLost: .fail), false),
      (RetryPolicy(retries: 1, finalExitCodes: [255]), false),
    ]
    for (retry, repeats) in cases {
      var run = try Launched { $0.retry = retry }
      run.confirm(run.grant.session, reason: reason)
      let state = run.node.finished(run.grant.execution)?.state
      #expect(!run.isRunning && state == (repeats ? nil : .failed))
    }
  }

  @Test func aFinalExitCode255CoversOnlyTheLostConnectionsOfSSH() throws {
    var run = try Launched {
      ($0.launcher, $0.retry) = ("own", RetryPolicy(retries: 1, finalExitCodes: [255]))
    }
    run.confirm(run.grant.session, reason: "DISCONNECTED")
    #expect(!run.isRunning && run.node.finished(run.grant.execution) == nil)
  }

  @Test(arguments: ["stop-anywhere", "ends-0"], [(true, false), (true, true), (false, false)])
  func aCommandThatEndedBeforeItsWorkerWasLostIsRepeatedOnlyAsARetry(
    trait: String, given: (Bool, Bool)
  ) throws {
    let (hasEnded, hasRetry) = given
    var run = try Launched(trait) {
      $0.retry = RetryPolicy(retries: hasRetry ? 1 : 0, onLost: .repeat)
    }
    if hasEnded { run.failToStop(run.grant.session) }
    try run.lose()
    run.failToStop(run.other)
    run.confirm(run.other)
    let state = run.node.finished(run.grant.execution)?.state
    #expect(!run.isRunning && state == (hasEnded && !hasRetry ? .failed : nil))
  }

  @Test(arguments: [0, 90] as [Int64])
  func theLaunchersTimeLimitEndsTheAttemptWithoutAStop(seconds: Int64) throws {
    var run = try Launched("ends-\(seconds)")
    try run.lose(overdue: .zero)
    #expect(run.isRunning == (seconds > 0) && run.orders(run.other).isEmpty)
    try run.lose(overdue: .seconds(seconds))
    #expect(!run.isRunning)
  }

  @Test(arguments: [true, false])
  func aLateStopRepeatsNeitherACancelledNorAnUnrepeatableRun(isCancelled: Bool) throws {
    var run = try Launched { if !isCancelled { $0.retry?.onLost = .fail } }
    try run.lose()
    let id = run.grant.execution
    if isCancelled { run.node.send(.cancelExecution, CancelExecutionRequest(execution: id.text)) }
    _ = run.node.tick(after: .hours(2))
    #expect(run.isRunning)
    run.confirm(run.other)
    #expect(run.node.finished(id)?.state == (isCancelled ? .cancelled : .failed))
  }

  @Test func anAbandonedAttemptIsNoLongerStopped() throws {
    var run = try Launched()
    try run.lose()
    run.node.send(.abandonExecution, AbandonExecutionRequest(execution: run.grant.execution.text))
    let hasSecrets = run.getsSecrets(run.other)
    #expect(!hasSecrets && run.orders(run.other).isEmpty)
  }

  @Test func aFailingStopReceivesBothTheOriginalAndTheCurrentOptions() throws {
    var run = try Launched()
    let job = Job(name: "a", launcherOptions: [Label("host", "db2")])
    run.node.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["launcher_options"]))
    #expect(run.orders(run.grant.session).isEmpty)
    run.failToStop(run.grant.session)
    let order = try #require(run.orders(run.grant.session).first)
    #expect(!order.takeover && order.currentOptions == job.launcherOptions)
    #expect(order.lease?.launch?.launcherOptions == [Label("host", "db1")])
  }
}
