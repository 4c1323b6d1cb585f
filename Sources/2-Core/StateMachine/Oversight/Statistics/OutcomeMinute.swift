package import Definitions
package import Messages
package import Units

/// Counts the executions of one job, or of the whole cluster, that ended in one minute. The current
/// minute is kept in memory, and is written as a separate record when an execution ends in a later
/// minute.
package struct OutcomeMinute: Sendable, Hashable {
  /// The minute, counted in minutes since the epoch. It is 0 until an execution has ended.
  package private(set) var number: UInt64 = 0
  private var completed: UInt64 = 0
  private var failed: UInt64 = 0
  private var timeout: UInt64 = 0
  private var cancelled: UInt64 = 0
  private var expired: UInt64 = 0

  /// The number of minutes that are kept.
  static let kept: UInt64 = 24 * 60

  init() {}

  package static func number(of time: Instant) -> UInt64 { UInt64(max(0, time.seconds)) / 60 }

  /// Returns the oldest minute that is still kept at `time`.
  package static func oldest(at time: Instant) -> UInt64 { max(number(of: time), kept) - kept }

  /// Counts an ended execution, and stores the previous minute if that minute is over.
  /// - Parameter job: `none` for the whole cluster.
  mutating func add(
    _ state: ExecutionState, at time: Instant, job: RecordID, _ output: inout ApplyOutput
  ) {
    let now = OutcomeMinute.number(of: time)
    if now != number {
      if number != 0, number >= OutcomeMinute.oldest(at: time) {
        var record = RecordWriter(capacity: 16)
        write(to: &record)
        output.put(OutcomeMinute.key(number, job: job), record.bytes)
      }
      self = OutcomeMinute()
      number = now
    }
    switch state {
    case .completed: completed += 1
    case .failed: failed += 1
    case .timeout: timeout += 1
    case .cancelled: cancelled += 1
    case .expired: expired += 1
    case .pending, .running, .delayed, .blocked: break
    }
  }

  /// Returns the key of a minute. The hour comes first, so that retention deletes from the front
  /// and the last 24 hours of a job are 25 key ranges.
  static func key(_ minute: UInt64, job: RecordID) -> Bytes {
    Keys.key(.outcomes, minute / 60, job.rawValue) + [UInt8(minute % 60)]
  }

  func write(to record: inout RecordWriter) {
    record.number(number)
    record.number(completed)
    record.number(failed)
    record.number(timeout)
    record.number(cancelled)
    record.number(expired)
  }

  package init(from record: inout RecordReader) {
    number = record.number()
    completed = record.number()
    failed = record.number()
    timeout = record.number()
    cancelled = record.number()
    expired = record.number()
  }

  package var message: ListOutcomesResponse.Minute {
    ListOutcomesResponse.Minute(
      startTime: Instant(seconds: Int64(clamping: number) * 60), completed: completed,
      failed: failed, timeout: timeout, cancelled: cancelled, expired: expired)
  }
}
