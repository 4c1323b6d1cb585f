import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Purges, cancellations and requeues that meet flows.
@Suite struct RunOperationTests {
  private static func purge(_ queue: String = "default") -> OperationSpec {
    OperationSpec(.purge) { $0.subject = queue }
  }

  @Test(arguments: OwnParts.allCases)
  func purgeCancelsOnlyTheRunThatHasNotBegun(parts: OwnParts) throws {
    var node = SingleNode.rollingOut(parts)
    let begun = try node.newExecution("f")
    let delayed = try node.newExecution("f") { $0.delay = .hours(1) }
    node.complete(try node.startPart())
    try node.settleFlows()
    let operation = try node.runToEnd(Self.purge())
    #expect((operation.total, operation.done) == (1, 1))
    node.complete(try node.startPart())
    try node.settleFlows()
    #expect([begun, delayed].map { node.finished($0)?.state } == [.completed, .cancelled])
  }

  @Test func purgeMutationCancelsABegunRun() throws {
    var node = SingleNode.rollingOut(.hosts)
    let id = try node.newExecution("f")
    _ = try node.startPart()
    node.machine.mutations = .purgesBegunRuns
    try node.runToEnd(Self.purge())
    #expect(node.finished(id)?.state == .cancelled)
  }

  @Test func purgeSparesAStepInAnotherQueueAndARunThatBeginsMeanwhile() throws {
    var node = SingleNode()
    node.singleTryJobs("a") { $0.queue = "steps" }
    node.flowJob("f", ["a": []])
    let id = try node.newExecution("f") { $0.delay = .seconds(5) }
    let operation = try node.start(Self.purge())
    let step = try #require(node.nextStep(of: operation))
    node.tick(after: .seconds(5))
    node.propose(.operationStep, step)
    #expect(try node.proceed(operation).skipped == 1)
    #expect(try node.runToEnd(Self.purge("steps")).total == 0)
    #expect(node.finished(id) == nil)
  }

  @Test func purgeCancelsARetryAndChildrenOfWhichNoneHasStarted() throws {
    var node = SingleNode()
    _ = node.job("a")
    _ = node.session()
    let retried = try node.newExecution("a")
    node.fail(try node.startPart())
    let child = EnqueueRequest(job: "a", delay: .hours(1))
    let idle = try node.newExecution("a") { $0.children = [child, child] }
    let busy = try node.newExecution("a") { $0.children = [EnqueueRequest(job: "a"), child] }
    _ = try node.startPart()
    let operation = try node.runToEnd(Self.purge())
    #expect((operation.total, operation.done) == (4, 4))
    #expect(
      [retried, idle, busy].map { node.finished($0)?.state } == [.cancelled, .cancelled, nil])
  }

  @Test(arguments: OwnParts.allCases)
  func cancellingRunningExecutionsCancelsTheirRun(parts: OwnParts) throws {
    var node = SingleNode.rollingOut(parts)
    let id = try node.newExecution("f")
    let grant = try node.startPart()
    try node.runToEnd(OperationSpec(.cancel, where: "job = f AND state = RUNNING"))
    node.fail(grant, .cancelled)
    #expect(try node.runRound() == [])
    #expect(node.finished(id)?.state == .cancelled)
  }

  @Test(arguments: ["host = h1", "state = PENDING"])
  func filterForSinglePartsLeavesTheRunAlone(filter: String) throws {
    var node = SingleNode.rollingOut(.hosts) { $0.target = Target(mode: .all) }
    let id = try node.newExecution("f")
    try node.settleFlows()
    #expect(node.dispatch([node.machine.allSessions[0].id]).count == 1)
    #expect(try node.runToEnd(OperationSpec(.cancel, where: filter)).done == 1)
    #expect(node.finished(id) == nil)
  }

  @Test(arguments: OwnParts.allCases, ["state = BLOCKED", "state = PENDING", "state != RUNNING"])
  func cancellingWaitingWorkSparesOnlyAStartedRun(parts: OwnParts, filter: String) throws {
    var node = SingleNode.rollingOut(parts)
    let spec = OperationSpec(.cancel, where: filter)
    let idle = try node.newExecution("f")
    try node.settleFlows()
    try node.runToEnd(spec)
    try node.settleFlows()
    let started = try node.newExecution("f")
    try node.settleFlows()
    // The first part starts after the leader has selected the run.
    let operation = try node.start(spec)
    let step = try #require(node.nextStep(of: operation))
    let first = try node.startPart()
    node.propose(.operationStep, step)
    #expect(try node.proceed(operation).done == 0)
    node.complete(first)
    try node.settleFlows()
    #expect(try node.runToEnd(spec).total == 0)
    node.complete(try node.startPart())
    try node.settleFlows()
    #expect([idle, started].map { node.finished($0)?.state } == [.cancelled, .completed])
  }

  @Test func stateInLowerCaseIsRejectedAndCancelsNothing() {
    let spec = OperationSpec(.cancel, where: "state = blocked")
    let count = Query(.operationCount, StartOperationCommand(spec).encoded())
    #expect(SingleNode().query(count).failure?.message.contains("BLOCKED") == true)
  }

  @Test func cancellingByFilterLetsTheCleanupFinish() throws {
    var node = SingleNode.rollingOut(.commandSteps) {
      ($0.steps[1].when, $0.steps[1].undoesAll) = (.always, true)
    }
    _ = try node.newExecution("f")
    node.complete(try node.startPart())
    let cleanup = try node.startPart()
    let operation = try node.runToEnd(OperationSpec(.cancel, where: "job = f"))
    #expect((operation.done, operation.skipped) == (1, 1))
    #expect(node.machine.liveExecution(cleanup.execution)?.cancelling == false)
  }

  @Test func reprioritizedFlowBeginsFirst() throws {
    var node = SingleNode.rollingOut(.commandSteps) { $0.concurrency = Concurrency(limit: 1) }
    let ids = try (0..<3).map { number in
      try node.newExecution("f") { $0.labels = [Label("n", "\(number)")] }
    }
    try node.runToEnd(
      OperationSpec(.reprioritize) {
        ($0.subject, $0.filter, $0.priority) = ("default", "labels.n = 2", 1)
      })
    for _ in 0..<2 { try node.runRound() }
    #expect(ids.map { node.machine.hasBegunFlow($0) } == [false, false, true])
  }

  @Test(arguments: ["job = f", "state:*"])
  func requeueOfFailuresIncludesIgnoredOnes(filter: String) throws {
    var node = SingleNode.rollingOut(.hosts) { $0.childPolicy = .ignore }
    let ids = [try node.rollOut(), try node.rollOut(failsLast: true)]
    #expect(ids.map { node.finished($0)?.state } == [.completed, .completed])
    let verdicts = ids.map { id -> Bool? in
      let read = node.query(.requeueSource, GetExecutionRequest(execution: id.text))
      guard case .success(let bytes) = read else { return nil }
      return RequeueCandidate(bytes[...])?.hasFailed
    }
    #expect(verdicts == [false, true])
    let operation = try node.runToEnd(
      OperationSpec(.requeue) { ($0.filter, $0.failedOnly) = (filter, true) })
    #expect((operation.total, operation.done) == (1, 1))
    #expect(try node.runRound() == ["h2"])
  }

  @Test(arguments: [false, true])
  func requeueWaitsForTheKeyOfItsRequest(byFilter: Bool) throws {
    var node = SingleNode.rollingOut(.hosts) { $0.target = nil }
    let failed = try node.newExecution("f") { $0.dedupKey = "k" }
    node.fail(try node.startPart())
    _ = try node.newExecution("f") { $0.dedupKey = "k" }
    if byFilter {
      try node.runToEnd(OperationSpec(.requeue, where: "job = f"))
    } else {
      _ = node.repeatFlow(failed)
    }
    try node.checkRequests()
    for _ in 0..<2 { node.complete(try node.startPart()) }
  }

  @Test func requeueCountsNeitherStepsNorOneOffCommands() throws {
    var node = SingleNode()
    node.singleTryJobs("a")
    node.flowJob("f", ["a": []])
    _ = try node.newExecution("f")
    #expect(node.send(.runCommand, RunCommandRequest(command: "true")).isSuccess)
    try node.settleFlows()
    #expect(try node.runToEnd(OperationSpec(.cancel, where: "state:*")).total == 3)
    try node.settleFlows()
    let operation = try node.runToEnd(OperationSpec(.requeue, where: "state = CANCELLED"))
    #expect((operation.total, operation.done) == (1, 1))
  }

  @Test func requeueWithAnotherPayloadTakesItsKeyFromThatPayload() throws {
    var node = SingleNode.deduplicating(.keep)
    let id = try node.ask("1", key: 1).execution
    _ = try node.runValues()
    guard case .success(let bytes) = node.query(.requeueSource, GetExecutionRequest(execution: id))
    else { throw Refusal.executionGone }
    var source = try #require(RequeueCandidate(bytes[...])).source
    (source.payload, source.restartsFlow) = (SingleNode.keyed("2", key: 2).payload, true)
    node.propose(.requeue, RequeueCommand(sources: [source]).encoded())
    #expect(try [1, 2].map { try node.ask("3", key: $0).disposition } == [.created, .kept])
  }

  @Test(arguments: [1, 2])
  func requeueIsRefusedIfAChildClaimsADeletedPool(depth: Int) throws {
    var node = SingleNode.rollingOut(.hosts) { $0.target = nil }
    node.send(.createPool, CreatePoolRequest(pool: Pool(name: "db", units: 2)))
    var child = EnqueueRequest(job: "f", pools: [PoolClaim(pool: "db", units: 2)])
    if depth == 2 { child = EnqueueRequest(job: "f", children: [child]) }
    let id = try node.newExecution("f") { $0.children = [child] }
    try node.runRound(failing: ["f"])
    #expect(node.send(.deletePool, DeletePoolRequest(pool: "db")).isSuccess)
    #expect(node.repeatFlow(id).reason != nil)
    node.send(.createPool, CreatePoolRequest(pool: Pool(name: "db", units: 2)))
    #expect(node.repeatFlow(id).reason == nil)
  }
}
