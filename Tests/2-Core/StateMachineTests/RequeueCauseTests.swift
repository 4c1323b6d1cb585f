import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// A requeued execution is told what the first one was told about its cause.
@Suite struct RequeueCauseTests {
  /// Grants the one execution that waits, lets it fail for good, and returns its lease.
  private func failNext(_ node: inout SingleNode, _ session: RecordID) throws -> Lease {
    let grant = try #require(node.dispatch([session]).first)
    let lease = try Lease(
      decoding: Rendering.lease(grant, grant.payloadReads.map { node.store[$0] }))
    node.fail(grant)
    while node.finished(grant.execution) == nil {
      node.tick(after: .seconds(2))
      node.fail(try #require(node.dispatch([session]).first))
    }
    return lease
  }

  private func requeue(_ lease: Lease, byFilter: Bool, _ node: inout SingleNode) throws {
    node.tick(after: .seconds(5))
    if byFilter {
      #expect(try node.runToEnd(OperationSpec(.requeue, where: "state = FAILED")).done == 1)
    } else {
      let source = try KeepingTests.source(node, try #require(RecordID(text: lease.execution)))
      #expect(node.propose(.requeue, RequeueCommand(sources: [source]).encoded()).isSuccess)
    }
  }

  /// Requeues what waits twice in a row, and returns the first lease.
  private func expectCauseIsKept(
    _ node: inout SingleNode, _ session: RecordID, byFilter: Bool
  ) throws -> Lease {
    let first = try failNext(&node, session)
    var last = first
    for _ in 0..<2 {
      try requeue(last, byFilter: byFilter, &node)
      try node.expectSameAfterRestart()
      let again = try failNext(&node, session)
      var due = again.due
      due?.grantTime = first.due?.grantTime
      #expect(due == first.due)
      #expect(again.schedule == first.schedule && again.event == first.event)
      #expect(
        again.correlation == (first.correlation.isEmpty ? first.execution : first.correlation))
      #expect(again.origin == .requeue && again.requeuedFrom == last.execution)
      last = again
    }
    return first
  }

  @Test(arguments: [false, true])
  func runOfASchedule(byFilter: Bool) throws {
    var (node, id, session) = try ScheduleTests.node { _ in }
    let due = node.fire(id)
    let first = try expectCauseIsKept(&node, session, byFilter: byFilter)
    #expect(first.due?.dueTime == due && first.schedule == "s" && first.due?.standsFor == 1)
    let listed = try ExecutionListTests.pages(node, ListExecutionsRequest(filter: "schedule = s"))
    #expect(listed.flatMap(\.executions).map { $0.due?.dueTime } == [due, due, due])
  }

  @Test(arguments: [false, true], ["", "default", "own"])
  func requeueFollowsItsJobUnlessAnotherQueueWasChosen(byFilter: Bool, queue: String) throws {
    var node = SingleNode()
    _ = node.job("a")
    var id = try node.newExecution("a") { $0.queue = queue }
    for moved in ["second", "third"] {
      node.send(.cancelExecution, CancelExecutionRequest(execution: id.text))
      node.revise("a", "queue") { $0.queue = moved }
      if byFilter {
        _ = try node.runToEnd(OperationSpec(.requeue, where: "state = CANCELLED"))
      } else {
        _ = node.repeatFlow(id)
      }
      id = try #require(RecordID(text: node.storedExecution(id.text).requeuedAs))
      #expect(node.storedExecution(id.text).queue == (queue == "own" ? queue : moved))
      try node.expectSameAfterRestart()
    }
  }

  @Test(arguments: [["default"], ["default", "own"]])
  func requeueNeedsTheRightToUseItsQueue(queues: [String]) throws {
    var node = SingleNode()
    _ = node.job("a")
    let id = try node.newExecution("a") { $0.queue = "own" }
    node.send(.cancelExecution, CancelExecutionRequest(execution: id.text))
    node.send(
      .enableAccess, EnableAccessRequest(principal: "ann", secretHash: SingleNode.hash("ann")))
    node.grant("bob", .operator, Binding(queues: queues))
    let operation = try node.runToEnd(
      OperationSpec(.requeue, where: "state = CANCELLED"), by: "bob")
    #expect((operation.done == 1) == queues.contains("own"))
    let body = RequeueCommand(sources: [try KeepingTests.source(node, id)]).encoded()
    let outcome = node.apply([Command(CommandHeader(.requeue, principal: "bob"), body: body)])[0]
    #expect(outcome.isSuccess == queues.contains("own"))
    if outcome.isSuccess { #expect(node.audited.last?.details?.value.job == "a") }
  }

  @Test(arguments: [false, true])
  func runOfAListener(byFilter: Bool) throws {
    var node = SingleNode()
    node.propose(
      .putBundleChunk,
      BundleChunkCommand(bundle: SingleNode.bundle("x"), chunk: 0, isLast: true, bytes: [120])
        .encoded())
    let manifest =
      #"{"name":"m","capabilities":{"events":{"listeners":[{"event":"vm.up","handler":"h"}]}}}"#
    let apply = ApplyModuleRequest(
      manifest: Bytes(manifest.utf8), bundle: SingleNode.bundle("x").description, enable: true)
    #expect(node.send(.applyModule, apply).isSuccess)
    let job = try #require(node.machine.jobs.order.first)
    var quick = Job(name: node.machine.jobs[job: job].name)
    quick.retry = RetryPolicy(retries: 0)
    node.send(.updateJob, UpdateJobRequest(job: quick, updateMask: ["retry"]))
    let session = node.session()
    node.send(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "vm.up")]))
    let first = try expectCauseIsKept(&node, session, byFilter: byFilter)
    #expect(first.event == node.events("vm.up").first?.id.text)
  }

  @Test func requeuedRunCountsOnlyForOverlapAndWaitsSinceItsRequeue() throws {
    var (node, id, session) = try ScheduleTests.node { _ in }
    node.fire(id)
    let first = try failNext(&node, session)
    var hurried = Job(name: "a")
    hurried.timeouts = Timeouts(startWithin: .seconds(3))
    node.send(.updateJob, UpdateJobRequest(job: hurried, updateMask: ["timeouts"]))
    try requeue(first, byFilter: false, &node)
    node.tick(after: .seconds(1))
    let grant = try #require(node.dispatch([session]).first, "it has not expired")
    #expect(grant.schedule.isEmpty, "it counts as no start delay")
    node.fire(id)
    let schedule = try #require(node.machine.schedule(id))
    #expect(schedule.fired == 1 && schedule.skipped == 1 && schedule.live.count == 1)
  }

  @Test(arguments: [false, true])
  func requeueOrDiscardEndsTheDeadLetterInEveryView(discards: Bool) throws {
    var node = SingleNode.notifying()
    node.runOnce(succeeds: false)
    let id = try #require(node.history.first)
    func views() throws -> [Bool] {
      let listed = try ExecutionListTests.pages(node, ListExecutionsRequest(state: .failed))
      return ([node.storedExecution(id.text), node.flowTop(id)] + listed.flatMap(\.executions))
        .map(\.deadLetter)
    }
    #expect(try views() == [true, true, true])
    try node.runToEnd(OperationSpec(discards ? .discard : .requeue, where: "job = a"))
    #expect(try views() == [false, false, false])
  }
}
