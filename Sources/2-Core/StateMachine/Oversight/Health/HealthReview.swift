package import Definitions
import Messages
package import Units

/// A request to judge a job's health. It keeps the facts that a later run would replace, so that a
/// failure is reported even if a success or an election follows at once.
package struct HealthReview: Hashable, Sendable {
  /// Increases within a job, so that a diagnosis is used at most once.
  package var serial: UInt64
  package var history: HealthHistory
  /// Nil unless the end of a run is the reason for the review.
  package var end: RunEnd?
}

/// The failed and missed runs that count against a job's health.
package struct HealthHistory: Hashable, Sendable {
  /// Nil unless the last conclusive run has failed.
  package var failures: FailureStreak?
  package var misses: [MissedRuns]
}

package struct FailureStreak: Hashable, Sendable {
  package var since: Instant
  package var count: UInt64
  /// The consecutive failures of the schedule that has failed last.
  package var countOfSchedule: UInt64
  package var execution: RecordID
  package var state: ExecutionState
  package var last: LastFailure?
}

/// The details of an execution that notifications and events need, even after it has ended.
package struct RunReference: Hashable, Sendable {
  var id: RecordID
  var root: RecordID
  var attempt: UInt16
  var chain: [RecordID]
  var scheduled: ScheduledTime?
}

package struct RunEnd: Hashable, Sendable {
  var run: RunReference
  package var state: ExecutionState
  /// Whether the run fails to show that the job works again, although it may have completed.
  var isInconclusive: Bool
  /// Nil if a user has stopped the run, so that it does not count as slow.
  var duration: TimeSpan?
  var isLate: Bool
  var host: String
  /// The hosts or steps that have failed. Nil unless the run is a failed flow of those.
  var failedParts: [String]?
  var hasOutput: Bool
  /// Set if the run has failed and has output.
  var failure: LastFailure?

  var showsSuccess: Bool { state == .completed && !isInconclusive }
}

extension RunReference {
  package init(_ live: LiveExecution) {
    self.init(
      id: live.id, root: live.root, attempt: live.attempt, chain: live.chain,
      scheduled: live.scheduledTime)
  }

  init(from record: inout RecordReader) {
    self.init(
      id: record.id(), root: record.id(), attempt: UInt16(truncatingIfNeeded: record.number()),
      chain: record.numbers().map { RecordID($0) }, scheduled: record.optional(ScheduledTime.init))
  }

  func write(to record: inout RecordWriter) {
    record.id(id)
    record.id(root)
    record.number(UInt64(attempt))
    record.numbers(chain.map(\.rawValue))
    record.optional(scheduled) { $0.write(to: &$1) }
  }
}

extension HealthReview {
  init(from record: inout RecordReader) {
    serial = record.number()
    let failures = record.optional {
      FailureStreak(
        since: $0.time(), count: $0.number(), countOfSchedule: $0.number(), execution: $0.id(),
        state: $0.value(), last: $0.optional(LastFailure.init))
    }
    history = HealthHistory(
      failures: failures, misses: (0..<record.items()).map { _ in MissedRuns(from: &record) })
    end = record.optional {
      RunEnd(
        run: RunReference(from: &$0), state: $0.value(), isInconclusive: $0.flag(),
        duration: $0.optional { $0.duration() }, isLate: $0.flag(), host: $0.text(),
        failedParts: $0.optional { $0.texts() }, hasOutput: $0.flag(),
        failure: $0.optional(LastFailure.init))
    }
  }

  func write(to record: inout RecordWriter) {
    record.number(serial)
    record.optional(history.failures) { streak, record in
      record.time(streak.since)
      record.number(streak.count)
      record.number(streak.countOfSchedule)
      record.id(streak.execution)
      record.byte(streak.state.rawValue)
      record.optional(streak.last) { $0.write(to: &$1) }
    }
    record.number(history.misses.count)
    for misses in history.misses { misses.write(to: &record) }
    record.optional(end) { end, record in
      end.run.write(to: &record)
      record.byte(end.state.rawValue)
      record.flag(end.isInconclusive)
      record.optional(end.duration) { $1.duration($0) }
      record.flag(end.isLate)
      record.text(end.host)
      record.optional(end.failedParts) { $1.texts($0) }
      record.flag(end.hasOutput)
      record.optional(end.failure) { $0.write(to: &$1) }
    }
  }
}
