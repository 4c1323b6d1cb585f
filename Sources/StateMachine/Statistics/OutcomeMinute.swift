import Messages
import Units

/// How many executions ended in one minute, of a job or of the cluster. The current minute is in
/// memory, and becomes a record of its own when an execution ends in a later one.
struct OutcomeMinute: Sendable, Hashable {
  /// Minutes since the epoch; 0 until something has ended.
  private(set) var number: UInt64 = 0
  private var completed: UInt64 = 0
  private var failed: UInt64 = 0
  private var timeout: UInt64 = 0
  private var cancelled: UInt64 = 0
  private var expired: UInt64 = 0

  /// How many minutes are kept.
  static let kept: UInt64 = 24 * 60

  init() {}

  static func number(of time: Instant) -> UInt64 { UInt64(max(0, time.seconds)) / 60 }

  /// The oldest minute that is kept at `time`.
  static func oldest(at time: Instant) -> UInt64 { max(number(of: time), kept) - kept }

  /// Counts an end, and stores the previous minute if that is over.
  /// - Parameter job: `none` for the cluster.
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

  /// The hour comes first, so that retention deletes from the front, and a job's day is 25 ranges.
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

  init(from record: inout RecordReader) {
    number = record.number()
    completed = record.number()
    failed = record.number()
    timeout = record.number()
    cancelled = record.number()
    expired = record.number()
  }

  var message: ListOutcomesResponse.Minute {
    ListOutcomesResponse.Minute(
      startTime: Instant(seconds: Int64(clamping: number) * 60), completed: completed,
      failed: failed, timeout: timeout, cancelled: cancelled, expired: expired)
  }
}
