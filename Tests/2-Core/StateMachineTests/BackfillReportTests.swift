import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// A backfill waits for its runs, and reports how they have ended.
@Suite struct BackfillReportTests {
  private func counts(_ operation: Operation) -> [UInt64] {
    [operation.done, operation.failed, operation.skipped, operation.liveRuns]
  }

  private func health(_ node: SingleNode) -> JobHealth.State? { node.shownJob("a")?.health?.state }

  @Test(arguments: [OverlapPolicy.bufferAll, .allow], [[], [1], [0, 3]])
  func backfillSucceedsOnlyIfEveryRunCompletes(overlap: OverlapPolicy, failing: [Int]) throws {
    var node = SingleNode.backfilling()
    let id = try node.backfill(days: 4, overlap)
    let begun = try node.advanceBackfill(id)
    #expect(begun.state == .running && counts(begun) == [0, 0, 0, overlap == .allow ? 4 : 1])
    let ended = try node.runBackfill(id, failing: failing)
    #expect(ended.state == (failing.isEmpty ? .succeeded : .failed))
    #expect(ended.error?.reason == (failing.isEmpty ? nil : "RUNS_FAILED"))
    #expect(counts(ended) == [4 - UInt64(failing.count), UInt64(failing.count), 0, 0])
    #expect(ended.failedRuns.map(\.dueTime) == failing.map(SingleNode.day))
    #expect(ended.remainingRange == nil && node.eventRecords(named: "operation.ended").count == 1)
    let listed = node.executionIDs(where: "backfill = \(id) AND state = FAILED")
    #expect(listed?.reversed() == ended.failedRuns.map(\.execution))
  }

  @Test func runsThatTheOverlapPolicySkipsAreNoFailures() throws {
    var node = SingleNode.backfilling()
    let id = try node.backfill(days: 3, .skip)
    #expect(try node.advanceBackfill(id).state == .running)
    let ended = try node.runBackfill(id)
    #expect(ended.state == .succeeded && counts(ended) == [1, 0, 2, 0])
  }

  @Test(arguments: [false, true], [1, 3])
  func firstFailureStopsTheBackfillOnRequest(bySchedule: Bool, failing: Int) throws {
    var node = SingleNode.backfilling(pausesOnFailure: bySchedule)
    let id = try node.backfill(days: 4, stops: !bySchedule)
    let ended = try node.runBackfill(id, failing: [failing])
    #expect(ended.state == .failed && counts(ended) == [UInt64(failing), 1, 0, 0])
    let rest = TimeRange(startTime: SingleNode.day(1) + .seconds(1), endTime: SingleNode.day(4))
    #expect(ended.remainingRange == (failing == 1 ? rest : nil))
    #expect(!node.machine.allSchedules[0].isPaused)
  }

  @Test func stoppedBackfillIgnoresAStepInFlight() throws {
    var node = SingleNode.backfilling()
    let id = try node.backfill(days: 3, stops: true)
    var step = OperationStepCommand(for: try #require(node.machine.operations[id]))
    (step.dueTimes, step.scheduleVersion) = (
      [SingleNode.day(1)], node.machine.allSchedules[0].number
    )
    node.fail(try #require(node.startAll().first))
    node.propose(.operationStep, step.encoded())
    #expect(try counts(node.advanceBackfill(id)) == [0, 1, 0, 0])
  }

  @Test func stoppedBackfillWaitsForItsLiveRunsAndListsAHundredFailures() throws {
    var node = SingleNode.backfilling()
    let id = try node.backfill(days: 102, .allow, stops: true)
    for grant in node.startAll().dropLast() { node.fail(grant) }
    let stopping = try node.advanceBackfill(id)
    #expect(stopping.state == .running && counts(stopping) == [0, 101, 0, 1])
    #expect(stopping.failedRuns.count == 100)
  }

  @Test func cancelledRunFailsTheBackfillAndIsOwed() throws {
    var node = SingleNode.backfilling()
    let id = try node.backfill(days: 2)
    node.cancel(node.machine.allSchedules[0].live[0])
    try node.advanceBackfill(id)
    let ended = try node.runBackfill(id)
    #expect(ended.state == .failed && ended.failedRuns.map(\.state) == ["CANCELLED"])
    #expect(ended.done == 1 && node.shownJob("a")?.health?.reason == .timesOwed)
  }

  @Test func cancelledBackfillStillCountsTheRunThatItStarted() throws {
    var node = SingleNode.backfilling()
    let id = try node.backfill(days: 3)
    let cancelled = node.send(.cancelOperation, CancelOperationRequest(operation: id.text))
    let ended = try node.runBackfill(id, failing: [0])
    #expect(ended.state == .cancelled && counts(ended) == [0, 1, 0, 0])
    #expect(ended.endTime == cancelled.message(Operation.self)?.endTime)
    #expect(ended.remainingRange?.startTime == SingleNode.day(0) + .seconds(1))
  }

  @Test(arguments: [OverlapPolicy.bufferAll, .allow])
  func deletedScheduleFailsOnlyABackfillWithRunsLeftToStart(overlap: OverlapPolicy) throws {
    var node = SingleNode.backfilling()
    let id = try node.backfill(days: 2, overlap)
    node.send(.deleteSchedule, DeleteScheduleRequest(schedule: "a/s"))
    try node.advanceBackfill(id)
    let ended = try node.runBackfill(id)
    #expect(ended.state == (overlap == .allow ? .succeeded : .failed))
    #expect(counts(ended) == [overlap == .allow ? 2 : 1, 0, 0, 0])
    #expect(node.executionIDs(where: "backfill = \(id)")?.count == Int(ended.done))
  }

  @Test func deletedJobFailsTheBackfill() throws {
    var node = SingleNode.backfilling()
    let id = try node.backfill(days: 2, .allow)
    node.send(.deleteJob, DeleteJobRequest(job: "a", liveExecutions: .cancel))
    node.tick(after: .seconds(1))
    let ended = try node.advanceBackfill(id)
    #expect(ended.state == .failed && counts(ended) == [0, 2, 0, 0])
  }

  @Test func flowCountsOnceAndOnlyAfterItsCleanup() throws {
    var node = SingleNode.backfilling {
      $0.handler = ""
      $0.steps = [FlowStep(name: "work", command: "work"), FlowStep(name: "tidy", command: "tidy")]
      ($0.steps[1].when, $0.steps[1].undoesAll) = (.always, true)
    }
    node.worker(on: "h")
    let id = try node.backfill(days: 1)
    node.fail(try #require(node.startParts().first).grant)
    let cleanup = try #require(node.startParts().first)
    #expect(try counts(node.advanceBackfill(id)) == [0, 0, 0, 1])
    node.complete(cleanup.grant)
    try node.settleFlows()
    #expect(try counts(node.advanceBackfill(id)) == [0, 1, 0, 0])
    #expect(node.executionIDs(where: "backfill = \(id)")?.count == 1)
  }

  @Test func deduplicationDropsNoRun() throws {
    var node = SingleNode.backfilling { $0.deduplication = Deduplication(conflict: .replace) }
    let id = try node.backfill(days: 3, .allow)
    #expect(try counts(node.runBackfill(id)) == [3, 0, 0, 0])
  }

  @Test func backfillOfVersion11EndsWhenItHasCreatedItsRuns() throws {
    var node = SingleNode.backfilling(version: 11)
    let id = try node.backfill(days: 2)
    node.propose(.raiseVersion, RaiseVersionCommand(12).encoded())
    let ended = try node.runBackfill(id, failing: [0, 1])
    #expect(ended.state == .succeeded && counts(ended) == [2, 0, 0, 0])
  }

  @Test func reportOutlastsTheDeletionOfItsRuns() throws {
    var node = SingleNode.backfilling()
    let id = try node.backfill(days: 2)
    let ended = try node.runBackfill(id, failing: [0])
    for run in node.history { node.deleteEnded(run.text) }
    #expect(try node.advanceBackfill(id) == ended && node.history.isEmpty)
  }

  @Test func jobRecoversWhenEveryFailedRunHasBeenRequeuedSuccessfully() throws {
    var node = SingleNode.backfilling()
    let id = try node.backfill(days: 4)
    try node.runBackfill(id, failing: [0, 2])
    #expect(health(node) == .failing && node.alerts == ["failing"])
    var spec = OperationSpec(.requeue, where: "backfill = \(id)")
    spec.failedOnly = true
    #expect(try node.runToEnd(spec).done == 2)
    let partly = try node.runBackfill(id, failing: [0])
    #expect(partly.failedRuns.map(\.completedAs.isEmpty) == [true, false])
    #expect(health(node) == .failing && node.alerts == ["failing"])
    #expect(try node.runToEnd(spec).done == 1)
    let whole = try node.runBackfill(id)
    #expect(health(node) == .healthy && node.alerts == ["failing", "recovered"])
    #expect(whole.state == .failed && counts(whole) == [2, 2, 0, 0])
    let completed = node.executionIDs(where: "backfill = \(id) AND state = COMPLETED") ?? []
    let days = completed.compactMap { node.storedExecution($0).due?.dueTime }
    #expect(days.sorted() == (0..<4).map(SingleNode.day))
  }

  @Test func runOutsideTheBackfillLeavesItsTimeOwed() throws {
    var node = SingleNode.backfilling()
    let id = try node.backfill(days: 2)
    try node.runBackfill(id, failing: [0])
    node.runOnce(succeeds: true)
    #expect(node.shownJob("a")?.health?.reason == .timesOwed)
    #expect(
      node.machine.owedTimes(of: node.machine.allSchedules[0].id).map(\.times.first) == [
        SingleNode.day(0)
      ])
  }
}
