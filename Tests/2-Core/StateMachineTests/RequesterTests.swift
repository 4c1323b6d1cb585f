import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// However a run was requested, its requesters cannot approve it or any of its steps.
@Suite struct RequesterTests {
  /// Where the job that needs approval is, relative to the requested job `f`.
  enum Shape: CaseIterable, Sendable {
    case plain, step, nestedStep, stepOfAHost, stepWithItems
  }

  private var node = SingleNode()

  private mutating func define(_ shape: Shape) {
    node.worker(on: "h1")
    node.singleTryJobs("pay") { $0.approval = Approval(notSelf: true) }
    node.flowJob("inner", ["pay": []])
    node.singleTryJobs("f") {
      $0.schedule = "0 3 * * *"
      guard shape != .plain else {
        $0.approval = Approval(notSelf: true)
        return
      }
      ($0.handler, $0.steps) = ("", [FlowStep(name: shape == .nestedStep ? "inner" : "pay")])
      if shape == .stepOfAHost { $0.target = Target(mode: .all) }
      if shape == .stepWithItems {
        ($0.steps[0].payload, $0.steps[0].forEach) = (Bytes(#"{"l":[1]}"#.utf8), "/payload/l")
      }
    }
  }

  /// Checks who may not approve the only waiting execution, and then rejects it.
  private mutating func expectBarred(
    _ names: [String], sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    try node.settleFlows()
    let waiting = node.executionIDs(where: "approval = WAITING") ?? []
    try #require(waiting.count == 1, sourceLocation: sourceLocation)
    let approval = node.storedExecution(waiting[0]).approval.orEmpty
    #expect(approval.requesters.sorted() == names, sourceLocation: sourceLocation)
    for name in names {
      let reason = node.approve(waiting[0], by: name, revision: approval.revision)
      #expect(reason == .approvalRequired, sourceLocation: sourceLocation)
    }
    node.send(.refuseExecution, RefuseExecutionRequest(execution: waiting[0]))
    try node.settleFlows()
  }

  @Test(arguments: Shape.allCases)
  mutating func bufferedTriggerKeepsItsRequester(shape: Shape) throws {
    define(shape)
    for (name, payload) in [("ann", ""), ("bob", "1"), ("eve", "")] {
      let request = TriggerScheduleRequest(
        schedule: "f", overlap: .bufferAll, payload: Bytes(payload.utf8))
      node.send(.triggerSchedule, request, principal: name)
    }
    for name in ["ann", "bob", "eve"] { try expectBarred([name]) }
  }

  @Test(arguments: Shape.allCases)
  mutating func replacedPayloadHasTwoRequesters(shape: Shape) throws {
    define(shape)
    var request = EnqueueRequest(job: "f", dedupKey: "k", delay: .seconds(5))
    request.deduplication = Deduplication(conflict: .replace)
    for name in ["ann", "bob"] { node.send(.enqueue, request, principal: name) }
    try node.continueReloaded()
    node.tick(after: .seconds(5))
    try expectBarred(["ann", "bob"])
  }

  @Test(arguments: Shape.allCases)
  mutating func requeueAndBackfillHaveTheirOwnRequesters(shape: Shape) throws {
    define(shape)
    _ = node.enqueue("f")
    try expectBarred(["ann"])
    try node.runToEnd(OperationSpec(.requeue, where: "job = f"), by: "bob")
    try expectBarred(["bob"])

    let (schedule, due) = (node.machine.allSchedules[0], node.clock - .hours(1))
    let spec = OperationSpec(.backfill) {
      ($0.backfill.schedule, $0.backfill.start, $0.backfill.end) = (schedule.id, due, node.clock)
    }
    let start = StartOperationCommand(spec, Tally(complete: 1)).encoded()
    node.apply([Command(CommandHeader(.startBackfill, principal: "eve"), body: start)])
    let id = try #require(node.machine.operations.running.first)
    var step = OperationStepCommand(for: try #require(node.machine.operations[id]))
    (step.dueTimes, step.scheduleVersion, step.isFinal) = ([due], schedule.number, true)
    node.propose(.operationStep, step.encoded())
    try expectBarred(["eve"])
  }

  @Test(arguments: [false, true])
  mutating func publishersAndReplayersAreRequesters(coalesces: Bool) throws {
    #expect(node.listen(#""approval":{"notSelf":true},"coalesce":\#(coalesces)"#).isSuccess)
    func publish(by name: String) {
      let request = PublishEventsRequest(events: [EventDraft(name: "vm.changed")])
      node.send(.publishEvents, request, principal: name)
    }
    publish(by: "ann")
    try expectBarred(["ann"])
    let event = try #require(node.eventRecords(named: "vm.changed").first)
    let job = try #require(node.machine.events.listeners(of: "vm.changed").first).job
    let request = ReplayEventsRequest(
      firstOffset: event.offset, lastOffset: event.offset, into: .job(job.text))
    try node.runToEnd(OperationSpec(replay: request), by: "bob")
    if coalesces { for name in ["dan", "eve"] { publish(by: name) } }
    try expectBarred(["ann", "bob"])
    if coalesces { try expectBarred(["dan", "eve"]) }
  }
}
