import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// The scheduled time and the backfill of a run pass on to whatever the run leads to.
@Suite struct ScheduledTimeTests {
  enum Way: CaseIterable {
    case emitted, emittedOnFailure, published, delayed, coalesced, debounced, replayed, consumed,
      followUp, systemEvent
  }

  /// Ends the scheduled run, so that it leads to one execution of the job `on` in this way.
  private func lead(_ way: Way, from run: Grant, _ node: inout SingleNode) throws {
    var draft = EventDraft(name: "vm.changed")
    switch way {
    case .emitted: node.listen()
    case .delayed:
      node.listen()
      draft.notBeforeTime = node.clock + .seconds(1)
    case .coalesced, .debounced:
      node.listen(
        way == .coalesced
          ? #""coalesce":true"#
          : #""deduplication":{"conflict":"debounce","window":"1s","key":"all"}"#)
      try node.changeVM()
    case .consumed:
      node.singleTryJobs("on")
      node.createConsumer { $0.job = "on" }
    case .systemEvent:
      node.singleTryJobs("on")
      node.createConsumer {
        ($0.job, $0.filter) = ("on", EventFilter(names: ["execution.completed"], key: "a"))
      }
    case .published:
      node.listen()
      draft.causation = run.execution.text
      node.send(.publishEvents, PublishEventsRequest(events: [draft]))
    case .emittedOnFailure:
      node.listen()
      var report = Fail(execution: run.execution.text, token: run.token.rawValue, error: "no")
      report.events = [draft]
      node.send(.fail, FailExecutionRequest(fail: report), session: run.session)
    case .followUp, .replayed: node.singleTryJobs("on")
    }
    node.complete(run) {
      if way == .followUp { $0.enqueues = [EnqueueRequest(job: "on")] }
      if ![.published, .followUp].contains(way) { $0.events = [draft] }
    }
    try node.continueReloaded()
    node.tick(after: .seconds(2))
    node.leadConsumers()
    if way == .coalesced { node.complete(try #require(node.startAll().first)) }
    guard way == .replayed else { return }
    var request = ReplayEventsRequest(firstOffset: 1, into: .job("on"))
    request.filter = EventFilter(names: ["vm.*"])
    try node.runToEnd(OperationSpec(replay: request))
  }

  @Test(arguments: Way.allCases, [false, true])
  func timeFollowsEventsFollowUpsAndTheirRequeues(way: Way, isBackfill: Bool) throws {
    var node = SingleNode.backfilling()
    let backfill = isBackfill ? try node.backfill(days: 1).text : ""
    let due = isBackfill ? SingleNode.day(0) : node.fire(node.machine.allSchedules[0].id)
    try lead(way, from: try #require(node.startAll().first), &node)
    for isRequeue in [false, true] {
      try node.continueReloaded()
      #expect(node.machine.allSchedules[0].live.isEmpty)
      let grant = try #require(node.startAll().first)
      let lease = try node.flowLease(grant)
      #expect(
        lease.job == "on" && lease.schedule.isEmpty && lease.event.isEmpty == (way == .followUp))
      #expect(lease.due?.dueTime == due && lease.due?.backfill == backfill)
      #expect(node.storedExecution(lease.execution).due?.dueTime == due)
      node.complete(grant)
      let event = try JSON(
        parsing: node.eventRecords(named: "execution.completed").last?.payload ?? [])
      #expect(event["due"]?.text.flatMap { Instant(rfc3339: $0) } == due)
      #expect(event["backfill"]?.text ?? "" == backfill)
      if !isRequeue { #expect(node.repeatFlow(grant.execution).reason == nil) }
    }
    #expect(node.executionIDs(where: "schedule = s")?.count == 1)
    #expect(node.executionIDs(where: "backfill:*")?.count == (isBackfill ? 1 : 0))
    #expect(node.machine.operations.all.allSatisfy { $0.reached == 1 })
  }

  @Test(arguments: [false, true])
  func conditionOfAListenerSeesTheBackfill(isBackfill: Bool) throws {
    var node = SingleNode.backfilling()
    node.worker(on: "h")
    node.stepJob("on", ["build", "mail:build"]) { $0.steps[1].condition = "backfill = false" }
    node.createConsumer { $0.job = "on" }
    if isBackfill {
      _ = try node.backfill(days: 1)
    } else {
      node.fire(node.machine.allSchedules[0].id)
    }
    node.complete(try #require(node.startAll().first)) { $0.events = [EventDraft(name: "vm.up")] }
    node.leadConsumers()
    #expect(try node.runToEnd() == (isBackfill ? "build" : "build | mail"))
  }

  @Test func nothingFollowsWithoutASchedule() throws {
    var node = SingleNode.backfilling()
    node.listen()
    _ = node.enqueue("a")
    node.complete(try #require(node.startAll().first)) { $0.events = [EventDraft(name: "vm.up")] }
    let grant = try #require(node.startAll().first)
    #expect(node.storedExecution(grant.execution.text).due == nil)
    #expect(node.records(.event).allSatisfy { $0.value.first == 1 })
  }
}
