import Messages
import Testing
import Units

@testable import Control

/// What is said about operations, skips and outcomes.
@Suite struct OperationTextTests {
  @Test(
    arguments: [
      (.succeeded, 0, false), (.succeeded, 1, true), (.failed, 0, true), (.cancelled, 0, true),
      (.unrecognized(77), 0, true),
    ] as [(Operation.State, UInt64, Bool)])
  func onlyFullSuccessExitsWithZero(_ state: Operation.State, _ failed: UInt64, _ fails: Bool) {
    let ended = Operation(state: state, total: 9, failed: failed, skipped: 2)
    #expect(OperationText.problem(ended)?.status == (fails ? .failed : nil))
  }

  @Test func summaryAccountsForEveryItem() {
    let ended = Operation(
      id: "X", kind: .requeue, state: .succeeded, total: 1_200, done: 1_195, failed: 3, skipped: 2,
      itemErrors: [ItemError(reason: "QUEUE_FULL", message: "it is full", field: "A1")],
      createTime: .epoch, endTime: Instant(seconds: 12))
    #expect(
      OperationText.summary(ended) == [
        "operation X SUCCEEDED in 12 s: 1,195 of 1,200 executions requeued, 3 failed, 2 skipped",
        "  A1: it is full  (QUEUE_FULL)", "  … and 2 more",
      ])
    #expect(OperationText.progress(ended).contains("100 %"))
  }

  @Test func failedBackfillNamesItsRunsAndTheNextCommands() {
    let day = Instant(seconds: 1_772_420_400)
    var ended = Operation(id: "X", kind: .backfill, state: .failed, total: 4, done: 1, failed: 1)
    (ended.subject, ended.error) = ("load/nightly", ItemError(reason: "RUNS_FAILED"))
    ended.failedRuns = [Operation.FailedRun(dueTime: day, execution: "A1", state: "FAILED")]
    ended.remainingRange = TimeRange(startTime: day + .seconds(1), endTime: day + .hours(69))
    #expect(
      OperationText.summary(ended) == [
        "operation X FAILED: 1 of 4 scheduled runs backfilled, 1 failed",
        "  2026-03-02T03:00:00Z  A1  FAILED",
        "to list the runs:       clusterctl execution list --backfill X",
        "to rerun failed runs:   clusterctl execution requeue --backfill X --failed",
        "to resume the backfill: clusterctl schedule backfill load/nightly --from 2026-03-02T03:00:01Z "
          + "--until 2026-03-05T00:00:00Z --stop-on-failure",
      ])
    #expect(OperationText.problem(ended)?.status == .failed)
  }

  @Test func unfinishedCountIsALowerBound() {
    #expect(
      OperationText.count(Operation(kind: .backfill, total: 20_000, counting: true))
        == "at least 20,000 scheduled runs")
    #expect(OperationText.count(Operation(kind: .discard, total: 1)) == "1 dead letter")
  }

  @Test(
    arguments: [
      ("10/s", RateLimit(permits: 10, period: .seconds(1))),
      ("100/5m", RateLimit(permits: 100, period: .minutes(5))),
      ("1/h", RateLimit(permits: 1, period: .hours(1))), ("10", nil), ("0/s", nil), ("1/0s", nil),
      ("1/", nil), ("1/.5s", nil), ("1/s/s", nil), ("-1/s", nil),
    ] as [(String, RateLimit?)])
  func readsRates(_ text: String, _ expected: RateLimit?) {
    #expect((try? ScheduleBackfill.rate(text)) == expected)
  }

  @Test func hoursOfOutcomesFollowTheWallClock() {
    let minutes = [29, 30, 89, 200].map {
      JobOutcomes.Counts(startTime: Instant(seconds: 36_000 + $0 * 60), completed: 2, expired: 1)
    }
    let hours = JobOutcomes.hours(minutes) { $0 + .minutes(330) }
    #expect(hours.map { $0.startTime?.seconds } == [34_200, 37_800, 45_000])
    #expect(hours.map(\.completed) == [2, 4, 2] && hours.map(\.expired) == [1, 2, 1])
    #expect(
      JobOutcomes.table(hours, .hour).rows.last == ["total", "8", "0", "0", "0", "4", ""])
  }
}
