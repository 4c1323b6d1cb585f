import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct OperationTests {
  /// With so many executions of the job `a`, each of which has its number as its payload.
  private func node(waiting count: Int) throws -> SingleNode {
    var node = SingleNode()
    _ = node.job("a") { $0.retry = RetryPolicy(retries: 0) }
    for first in stride(from: 0, to: count, by: 1_000) {
      try node.batch(
        (first..<min(count, first + 1_000)).map {
          EnqueueRequest(job: "a", payload: Bytes("\($0)".utf8))
        })
    }
    return node
  }

  private func node(failed count: Int) throws -> SingleNode {
    var node = try node(waiting: count)
    for grant in node.dispatch([node.session(capacity: 1_000)], credits: 1_000) { node.fail(grant) }
    #expect(node.machine.deadLetters.count == count)
    return node
  }

  private func statistics(_ operation: Operation) -> [UInt64] {
    [operation.total, operation.done, operation.skipped, operation.failed]
  }

  @Test func nothingIsTouchedBeforeTheCountIsComplete() throws {
    var node = try node(waiting: 5_000)
    let id = try node.start(OperationSpec(.cancel, where: "job = a"))
    #expect(try node.proceed(id, steps: 0).counting)
    let later = node.enqueue("a")
    let counted = try node.proceed(id, steps: 1)
    #expect(!counted.counting && statistics(counted) == [5_000, 0, 0, 0])
    #expect(try statistics(node.proceed(id, steps: 2)) == [5_000, 200, 0, 0])
    node.machine = try node.reloaded()
    let ended = try node.proceed(id)
    #expect(ended.state == .succeeded && statistics(ended) == [5_000, 5_000, 0, 0])
    #expect(node.machine.executions.sortedSlots().map { node.machine.executions[$0].id } == [later])
  }

  @Test func requeueMakesEachOnceAndInOrderWhateverIsRepeated() throws {
    var node = try node(failed: 250)
    let first = try node.start(OperationSpec(.requeue, where: "state = FAILED"))
    let second = try node.start(OperationSpec(.requeue, where: "job = a"))
    // A new leader may propose a step that the old one has committed.
    let step = try #require(node.nextStep(of: first))
    for _ in 0..<2 { node.propose(.operationStep, step) }
    #expect(try statistics(node.proceed(first, steps: 0)) == [250, 100, 0, 0])
    #expect(try statistics(node.proceed(second)) == [250, 150, 100, 0])
    #expect(try statistics(node.proceed(first)) == [250, 100, 150, 0])
    var request = ListExecutionsRequest(
      pageSize: 1_000, filter: "state = PENDING", orderBy: "create_time")
    request.includePayloads = true
    let made = try ExecutionListTests.pages(node, request).flatMap(\.executions)
    #expect(made.map(\.payload) == (0..<250).map { Bytes("\($0)".utf8) })
    #expect(try node.runToEnd(OperationSpec(.requeue, where: "state = FAILED")).total == 0)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func whatChangesBetweenReadAndApplyIsSkipped() throws {
    var node = try node(failed: 3)
    let id = try node.start(OperationSpec(.requeue, where: "dead_letter = true"))
    let step = try #require(node.nextStep(of: id))
    let letter = node.machine.deadLetters.sorted()[1].id
    #expect(try node.runToEnd(OperationSpec(.discard) { $0.ids = [letter] }).done == 1)
    node.propose(.operationStep, step)
    #expect(try statistics(node.proceed(id)) == [3, 2, 1, 0])

    let purge = try node.start(OperationSpec(.purge) { $0.subject = "default" })
    let purging = try #require(node.nextStep(of: purge))
    let grant = try #require(node.dispatch([node.session("other")], credits: 1).first)
    node.propose(.operationStep, purging)
    #expect(try statistics(node.proceed(purge)) == [2, 1, 1, 0])
    #expect(node.machine.liveExecution(grant.execution)?.cancelling == false)
  }

  @Test func cancelOfWhatWaitsSparesWhatHasStartedMeanwhile() throws {
    var node = try node(waiting: 2)
    let id = try node.start(OperationSpec(.cancel, where: "state = PENDING"))
    let step = try #require(node.nextStep(of: id))
    let grant = try #require(node.dispatch([node.session()], credits: 1).first)
    node.propose(.operationStep, step)
    #expect(try statistics(node.proceed(id)) == [2, 1, 1, 0])
    #expect(node.machine.liveExecution(grant.execution)?.cancelling == false)
  }

  @Test func narrowedPrincipalLeavesPlacesForOthers() throws {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, Binding(modules: ["ours"]))
    let body = StartOperationCommand(OperationSpec(.cancel, where: "state:*")).encoded()
    let principals = Array(repeating: "bob", count: 11) + Array(repeating: "ann", count: 11)
    let outcomes = node.apply(
      principals.map { Command(CommandHeader(.startCancel, principal: $0), body: body) })
    #expect(outcomes.indices.filter { !outcomes[$0].isSuccess } == [10])
  }

  @Test func requeueWaitsForAFullQueueAndSaysSo() throws {
    var node = try node(failed: 5)
    var queue = Queue(name: "default")
    queue.depthLimit = 3
    node.send(.updateQueue, UpdateQueueRequest(queue: queue))
    let id = try node.start(OperationSpec(.requeue, where: "state = FAILED"))
    let waiting = try node.proceed(id)
    #expect(waiting.state == .running && waiting.done == 3 && waiting.error?.reason == "QUEUE_FULL")
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    node.dispatch([node.session("other")])
    node.tick(after: .seconds(1))
    let ended = try node.proceed(id)
    #expect(ended.state == .succeeded && ended.error == nil && statistics(ended) == [5, 5, 0, 0])
  }

  @Test func stepsWithLargePayloadsStaySmall() throws {
    var node = try node(waiting: 0)
    let payload = Bytes("\"\(String(repeating: "x", count: 900_000))\"".utf8)
    for _ in 0..<5 { _ = node.enqueue("a") { $0.payload = payload } }
    try node.runToEnd(OperationSpec(.cancel, where: "job = a"))
    let before = node.log.count
    #expect(try node.runToEnd(OperationSpec(.requeue, where: "job = a")).done == 5)
    #expect(node.log[before...].allSatisfy { $0.count < 2 << 20 })
    #expect(
      node.store.count { $0.key[0] == Keys.Kind.payload.rawValue && $0.value == payload } == 10)
  }

  @Test func failuresOfItemsAreCountedAndTheFirstAreKept() throws {
    var node = try node(failed: 12)
    node.send(.deleteJob, DeleteJobRequest(job: "a"))
    let ended = try node.runToEnd(OperationSpec(.requeue, where: "job = a"))
    #expect(
      statistics(ended) == [12, 0, 0, 12]
        && ended.itemErrors.map(\.reason) == Array(repeating: "NOT_FOUND", count: 10))
    #expect(try node.runToEnd(OperationSpec(.discard, where: "state:*")).done == 12)
  }

  @Test func reprioritizedExecutionsStartOnceAndInTheirNewOrder() throws {
    var node = try node(waiting: 0)
    let ids = (0..<6).compactMap { number in
      node.enqueue("a") { $0.labels = [Label("n", "\(number % 3)")] }
    }
    func move(_ filter: String, to priority: UInt8) throws {
      try node.runToEnd(
        OperationSpec(.reprioritize) {
          ($0.subject, $0.filter, $0.priority) = ("default", filter, priority)
        })
    }
    try move("labels.n = 2", to: 1)
    // Back to where its stale item still is.
    try move("labels.n = 1", to: 9)
    try move("priority = 9", to: 5)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    let grants = node.dispatch([node.session()])
    #expect(grants.map(\.execution) == [2, 5, 0, 1, 3, 4].map { ids[$0] })
    node.complete(grants[0])
    let ended = node.query(.getExecution, GetExecutionRequest(execution: ids[2].text))
    #expect(ended.message(Execution.self)?.priority == 1)
  }

  @Test func cancelledOperationMakesNoFurtherStep() throws {
    var node = try node(waiting: 300)
    let id = try node.start(OperationSpec(.cancel, where: "job = a"))
    try node.proceed(id, steps: 1)
    let step = try #require(node.nextStep(of: id))
    let stop = CancelOperationRequest(operation: id.text)
    #expect(
      node.send(.cancelOperation, stop, principal: "bob").message(Operation.self)?.cancelledBy
        == "bob")
    node.propose(.operationStep, step)
    #expect(node.machine.counts.waiting == 200 && node.machine.operations.running.isEmpty)
    let ended = try node.runToEnd(OperationSpec(.cancel, where: "job = a"))
    #expect(
      node.send(.cancelOperation, CancelOperationRequest(operation: ended.id)).failure?.code
        == .failedPrecondition)
  }

  @Test func operationWaitsForABatchThatWasAcceptedBeforeIt() throws {
    var node = try node(waiting: 1)
    try node.batch(Array(repeating: EnqueueRequest(job: "a"), count: 1_400))
    let id = try node.start(OperationSpec(.cancel, where: "job = a"))
    #expect(node.nextStep(of: id) == nil)
    for _ in 0..<7 { node.tick(after: .milliseconds(5)) }
    #expect(try statistics(node.proceed(id)) == [1_401, 1_401, 0, 0])
  }

  @Test func runningAndEndedOperationsAreBounded() throws {
    var node = try node(waiting: 1)
    let spec = OperationSpec(.cancel, where: "job = a")
    for _ in 0..<OperationTable.maxRunning { _ = try node.start(spec) }
    #expect(
      node.propose(.startCancel, StartOperationCommand(spec).encoded()).reason == .quotaExceeded)
    let byID = StartOperationCommand(OperationSpec(.cancel) { $0.ids = [RecordID(1)] })
    for _ in 0..<3 {
      node.apply(
        Array(repeating: Command(CommandHeader(.startCancel), body: byID.encoded()), count: 400))
    }
    #expect(node.store.keys.count { $0[0] == Keys.Kind.operation.rawValue } == 1_100)
    #expect(node.machine.operations.running.count == 100)
  }

  @Test(arguments: SingleNode.narrowings)
  func operationTouchesOnlyWhatItsCreatorMayAtThatTime(narrowing: Binding) throws {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, narrowing)
    node.grant("bob", .viewer)
    node.grant("eve", .operator, Binding(modules: ["theirs"]))
    let theirs = node.enqueue("theirs") ?? .none
    try node.batch(Array(repeating: EnqueueRequest(job: "ours"), count: 250))
    #expect(try node.runToEnd(OperationSpec(.cancel) { $0.ids = [theirs] }, by: "bob").failed == 1)
    let id = try node.start(OperationSpec(.cancel, where: "state:*"), by: "bob")
    #expect(
      node.audited.map { [$0.principal, $0.method, $0.subject] } == [
        ["bob", "CancelExecutions", "state:*"]
      ])
    #expect(try statistics(node.proceed(id, steps: 1)) == [250, 100, 0, 0])

    #expect(
      node.query(.getOperation, GetOperationRequest(operation: id.text), by: "eve").reason
        == .notFound)
    #expect(
      node.query(.listOperations, Empty(), by: "eve").message(ListOperationsResponse.self)?
        .operations == [])
    let stop = CancelOperationRequest(operation: id.text)
    #expect(node.send(.cancelOperation, stop, principal: "eve").reason == .notFound)

    let step = try #require(node.nextStep(of: id))
    #expect(node.send(.deleteBinding, DeleteBindingRequest(binding: "bob-operator")).isSuccess)
    node.propose(.operationStep, step)
    let ended = try node.proceed(id)
    #expect(
      ended.state == .failed && ended.done == 100 && ended.error?.reason == "PERMISSION_DENIED")
    #expect(node.machine.counts.waiting == 151)
  }
}
