import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// A flow and its hosts, items and command steps count as one run of their job.
@Suite struct WholeRunTests {
  @Test(arguments: OwnParts.allCases)
  func jobCountsRunsAndNotTheirParts(parts: OwnParts) throws {
    var node = SingleNode.rollingOut(parts)
    func counts() -> [String] {
      node.rolloutJob.counts.filter { $0.count > 0 }.map { "\($0.name) \($0.count)" }
    }
    let failed = try node.rollOut(failsLast: true)
    _ = try node.newExecution("f")
    node.complete(try node.startPart())
    try node.settleFlows()
    #expect(counts() == ["RUNNING 1", "FAILED 1"])
    #expect((node.rolloutJob.lastExecution, node.rolloutJob.lastState) == (failed.text, .failed))
    let deletion = node.send(.deleteJob, DeleteJobRequest(job: "f"))
    guard case .refused(let refusal) = deletion else { throw Refusal.executionGone }
    #expect(refusal == .jobHasLiveExecutions(job: "f", live: 1))
  }

  @Test(arguments: [OwnParts.commandSteps, .items])
  func onlyTheEndOfTheRunStartsAListener(parts: OwnParts) throws {
    var node = SingleNode.rollingOut(parts)
    let listener = #"{"event":"execution.completed","handler":"on.sh","queue":"unserved"}"#
    let manifest = #"{"name":"m","capabilities":{"events":{"listeners":[\#(listener)]}}}"#
    let request = ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true)
    #expect(node.send(.applyModule, request).failure == nil)
    _ = try node.rollOut()
    #expect(node.eventRecords(named: "execution.completed").count > 2)
    #expect(node.executionIDs(where: "module = m")?.count == 1)
  }

  // MARK: Retention

  @Test(arguments: OwnParts.allCases)
  func retentionKeepsAndRemovesWholeRuns(parts: OwnParts) throws {
    var node = SingleNode.rollingOut(parts) { $0.retention = Retention(keepLast: 1) }
    _ = try node.rollOut()
    let first = node.history
    let failed = try node.rollOut(failsLast: true)
    node.send(
      .discardExecutions, DiscardExecutionsRequest(selection: Selection(ids: [failed.text])))
    let last = try node.rollOut()
    let kept = Array(node.history.dropFirst(first.count))
    node.tick(after: .hours(24 * 40))
    node.clean()
    #expect(node.history == kept)
    try node.checkLedger()
    node.deleteEnded(failed.text)
    node.clean()
    #expect(node.history == kept.filter { $0 >= last })
    try node.checkLedger()
  }

  @Test func partsThatEndAfterTheirRunAreRemovedToo() throws {
    var node = SingleNode.rollingOut(.hosts) {
      ($0.target, $0.retention) = (Target(mode: .all), Retention(keepLast: 0))
    }
    let id = try node.newExecution("f")
    try node.settleFlows()
    let grants = node.startAll()
    node.send(.cancelExecution, CancelExecutionRequest(execution: id.text))
    node.fail(grants[0], .cancelled)
    node.deleteEnded(id.text)
    node.fail(grants[1], .cancelled)
    node.tick(after: .hours(24 * 40))
    node.clean()
    #expect(node.history == [])
    try node.checkLedger()
  }

  @Test func largeRunCountsWithItsPartsAndIsRemovedInSeveralSteps() throws {
    let count = 2 * Int(RetentionWork.base.executions) + 20
    var node = SingleNode.rollingOut(.items) {
      $0.steps[0].payload = Bytes(#"{"l":\#(Array(0..<count))}"#.utf8)
      $0.steps[0].parallel = 0
    }
    _ = try node.newExecution("f")
    for _ in 0..<20 {
      node.tick(after: .milliseconds(5))
      for grant in node.startAll() { node.complete(grant) }
    }
    #expect(node.history.count == count + 2)
    #expect(node.machine.ledger.totals[0].count == 1)
    #expect(node.machine.ledger.totals[0].bytes > UInt64(count) * Footprint.overhead)
    node.set(Retention(keepLast: 0))
    node.tick(after: .hours(24 * 40))
    #expect(node.clean() > 2)
    #expect(node.history == [])
    try node.checkLedger()
  }

  // MARK: Deduplication

  @Test func duplicateReplacesOnlyARequestForTheSameHosts() throws {
    var node = SingleNode.deduplicating(.replace)
    let (one, all) = (Placement(required: "host = h1"), Target(mode: .all))
    let requests: [(Placement?, Target?, EnqueueResponse.Disposition)] = [
      (one, nil, .created), (one, nil, .replaced), (Placement(required: "host = h2"), nil, .after),
      (nil, nil, .after), (nil, all, .after), (nil, all, .replaced),
    ]
    for (placement, target, expected) in requests {
      var request = SingleNode.keyed("v")
      (request.placement, request.target) = (placement, target)
      #expect(node.send(.enqueue, request).message(EnqueueResponse.self)?.disposition == expected)
    }
    try node.checkRequests()
  }

  @Test func batchWaitsForTheChildrenOfACancelledHolder() throws {
    var node = SingleNode.rollingOut(.hosts) { $0.target = nil }
    let id = try node.newExecution("f") {
      ($0.dedupKey, $0.children) = ("k", [EnqueueRequest(job: "f")])
    }
    let grant = try node.startPart()
    node.send(.cancelExecution, CancelExecutionRequest(execution: id.text))
    let answer = try node.batch([EnqueueRequest(job: "f", dedupKey: "k")])
    #expect(answer.message(EnqueueBatchResponse.self)?.responses.map(\.disposition) == [.after])
    #expect(node.startAll().isEmpty)
    node.fail(grant, .cancelled)
    _ = try node.startPart()
  }

  @Test func coalescedEventWaitsForTheChildrenOfACancelledHolder() throws {
    var node = SingleNode.rollingOut(.hosts) { ($0.target, $0.priority) = (nil, 1) }
    node.listen(#""coalesce":true,"queue":"unserved""#)
    let holder = try #require(node.changeVM().executions.first)
    _ = try node.newExecution("f") { $0.parent = holder }
    let grant = try node.startPart()
    node.send(.cancelExecution, CancelExecutionRequest(execution: holder))
    try node.changeVM()
    try node.settleFlows()
    #expect(node.executionIDs(where: "module = m")?.count == 1)
    node.fail(grant, .cancelled)
    try node.settleFlows()
    #expect(node.executionIDs(where: "module = m")?.count == 2)
  }

  @Test func backfillWaitsForThePartsOfACancelledRun() throws {
    var node = SingleNode.rollingOut(.commandSteps) { $0.schedule = "0 3 * * *" }
    let id = node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "f"))
      .message(TriggerScheduleResponse.self)?.execution
    let grant = try node.startPart()
    node.send(.cancelExecution, CancelExecutionRequest(execution: id ?? ""))
    #expect(node.machine.room(for: OperationSpec.Backfill(), 0) == 0)
    node.fail(grant, .cancelled)
    #expect(node.machine.room(for: OperationSpec.Backfill(), 0) == 1)
  }

  // MARK: The start deadline

  @Test(arguments: [Attempt.Outcome.failed, .snoozed, .interrupted])
  func startDeadlineEndsWithTheFirstStart(outcome: Attempt.Outcome) throws {
    var node = SingleNode()
    _ = node.job("a") { $0.timeouts = Timeouts(startWithin: .seconds(5)) }
    _ = node.session()
    let id = try node.newExecution("a")
    let grant = try node.startPart()
    node.tick(after: .seconds(6))
    node.fail(grant, outcome)
    node.tick(after: .seconds(2))
    #expect(node.finished(id) == nil)
  }

  @Test func startDeadlineOutlastsAnAttemptThatNeverStarted() throws {
    var node = SingleNode.rollingOut(.hosts) {
      ($0.target, $0.timeouts) = (nil, Timeouts(startWithin: .seconds(5)))
    }
    let id = try node.newExecution("f")
    let grant = try node.startPart()
    let report = Fail(
      execution: id.text, token: grant.token.rawValue, outcome: .interrupted, reason: "NOT_STARTED")
    node.send(.fail, FailExecutionRequest(fail: report), session: grant.session)
    node.tick(after: .seconds(6))
    #expect(node.finished(id)?.state == .expired)
  }

  @Test(arguments: [false, true])
  func parentStartsWithItsFirstChild(childStarts: Bool) throws {
    var node = SingleNode.rollingOut(.hosts) { $0.target = nil }
    let id = try node.newExecution("f") {
      ($0.timeouts, $0.children) = (Timeouts(startWithin: .seconds(5)), [EnqueueRequest(job: "f")])
    }
    if childStarts { _ = try node.startPart() }
    node.tick(after: .seconds(6))
    #expect(node.finished(id)?.state == (childStarts ? nil : .expired))
  }
}
