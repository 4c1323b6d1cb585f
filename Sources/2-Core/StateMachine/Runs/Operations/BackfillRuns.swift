package import Definitions
import Messages
package import Units

/// The runs that a backfill has started. The operation's `done` and `failed` count the ended ones.
package struct BackfillRuns: Hashable, Sendable {
  package struct FailedRun: Hashable, Sendable {
    package let due: Instant
    package let execution: RecordID
    package let state: ExecutionState
    /// The requeue that has completed the run, if any.
    package var completedAs = RecordID.none
  }

  static let maxListed = 100

  package var live: UInt64 = 0
  /// Whether the backfill starts no more runs, and only waits for the live ones.
  package var isClosed = false
  /// The first runs that ended without completing.
  package var failed: [FailedRun] = []
}

extension BackfillRuns {
  func write(to record: inout RecordWriter) {
    record.number(live)
    record.flag(isClosed)
    record.number(failed.count)
    for run in failed {
      record.time(run.due)
      record.id(run.execution)
      record.byte(run.state.rawValue)
      record.id(run.completedAs)
    }
  }

  init(from record: inout RecordReader) {
    self.init(live: record.number(), isClosed: record.flag())
    failed = (0..<record.items()).map { _ in
      FailedRun(
        due: record.time(), execution: record.id(), state: record.value(), completedAs: record.id())
    }
  }
}

extension StateMachine {
  /// Counts the end of a backfill's run, even if the operation has ended, or notes a successful requeue.
  /// The operation keeps its version, so that runs that end quickly cannot invalidate every step.
  @inline(never)
  mutating func noteBackfilled(
    _ run: LiveExecution, _ state: ExecutionState, _ output: inout ApplyOutput
  ) {
    guard let time = run.carriedTime, var operation = operations[time.backfill],
      var runs = operation.runs
    else { return }
    if !run.role.isBackfill {
      guard state == .completed, let index = runs.failed.firstIndex(where: { $0.due == time.due })
      else { return }
      runs.failed[index].completedAs = run.id
    } else if state == .completed {
      runs.live -= 1
      operation.done += 1
    } else {
      runs.live -= 1
      operation.failed += 1
      if runs.failed.count < BackfillRuns.maxListed {
        runs.failed.append(BackfillRuns.FailedRun(due: time.due, execution: run.id, state: state))
      }
      let pauses = schedules.index(of: run.schedule).map { schedules[$0].options.pausesOnFailure }
      let isAtLimit = schedules.times[run.schedule].lastingDebts > TimeHistory.maxOwed
      if operation.spec.backfill.stopsOnFailure || pauses == true || isAtLimit {
        runs.isClosed = true
      }
    }
    operation.runs = runs
    if operation.state == .running { operation.updated = self.time }
    put(operation, &output)
  }
}
