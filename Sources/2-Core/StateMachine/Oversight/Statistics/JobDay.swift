package import Definitions
package import Messages
package import Units

/// Statistics for the executions of one job that ended on one UTC day.
package struct JobDay: Sendable, Hashable {
  /// The day, counted in days since the epoch.
  package private(set) var number: UInt64 = 0
  package private(set) var completed: UInt64 = 0
  package private(set) var failed: UInt64 = 0
  private var cancelled: UInt64 = 0
  /// The total, shortest and longest duration of the attempts that completed.
  private var total = TimeSpan.zero
  private var shortest = TimeSpan.zero
  private var longest = TimeSpan.zero

  /// The number of days that are kept. A day reuses the key of the day this many days earlier, so
  /// old days never have to be deleted.
  package static let kept: UInt64 = 64

  package init() {}

  /// Creates the statistics for a single run.
  package init(_ run: JobHistory.Run) {
    number = JobDay.number(of: run.ended)
    switch run.state {
    case .completed:
      (completed, total, shortest, longest) = (1, run.duration, run.duration, run.duration)
    case .cancelled: cancelled = 1
    default: failed = 1
    }
  }

  package static func number(of time: Instant) -> UInt64 { UInt64(max(0, time.seconds)) / 86_400 }

  static func key(_ day: UInt64, job: RecordID) -> Bytes {
    Keys.key(.jobDay, job) + [UInt8(day % kept)]
  }

  package mutating func add(_ other: JobDay) {
    number = other.number
    if other.completed > 0 {
      shortest = completed == 0 ? other.shortest : min(shortest, other.shortest)
    }
    longest = max(longest, other.longest)
    total = total + other.total
    completed += other.completed
    failed += other.failed
    cancelled += other.cancelled
  }

  func write(to record: inout RecordWriter) {
    record.number(number)
    record.number(completed)
    record.number(failed)
    record.number(cancelled)
    record.duration(total)
    record.duration(shortest)
    record.duration(longest)
  }

  package init(from record: inout RecordReader) {
    number = record.number()
    completed = record.number()
    failed = record.number()
    cancelled = record.number()
    total = record.duration()
    shortest = record.duration()
    longest = record.duration()
  }

  package var message: ListJobDaysResponse.Day {
    var day = ListJobDaysResponse.Day(
      startTime: Instant(seconds: Int64(clamping: number) * 86_400), completed: completed,
      failed: failed,
      cancelled: cancelled)
    guard completed > 0 else { return day }
    (day.minDuration, day.maxDuration) = (shortest, longest)
    day.meanDuration = .microseconds(total.microseconds / Int64(clamping: completed))
    return day
  }
}
