import Messages
import Units

/// Statistics for the executions of one job that ended on one UTC day.
struct JobDay: Sendable, Hashable {
  /// The day, counted in days since the epoch.
  private(set) var number: UInt64 = 0
  private(set) var completed: UInt64 = 0
  private(set) var failed: UInt64 = 0
  private var cancelled: UInt64 = 0
  /// The total, shortest and longest duration of the attempts that completed.
  private var total = TimeSpan.zero
  private var shortest = TimeSpan.zero
  private var longest = TimeSpan.zero

  /// The number of days that are kept. A day reuses the key of the day this many days earlier, so
  /// old days never have to be deleted.
  static let kept: UInt64 = 64

  init() {}

  /// Creates the statistics for a single run.
  init(_ run: JobHistory.Run) {
    number = JobDay.number(of: run.ended)
    switch run.state {
    case .completed:
      (completed, total, shortest, longest) = (1, run.duration, run.duration, run.duration)
    case .cancelled: cancelled = 1
    default: failed = 1
    }
  }

  static func number(of time: Instant) -> UInt64 { UInt64(max(0, time.seconds)) / 86_400 }

  static func key(_ day: UInt64, job: RecordID) -> Bytes {
    Keys.key(.jobDay, job) + [UInt8(day % kept)]
  }

  mutating func add(_ other: JobDay) {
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

  init(from record: inout RecordReader) {
    number = record.number()
    completed = record.number()
    failed = record.number()
    cancelled = record.number()
    total = record.duration()
    shortest = record.duration()
    longest = record.duration()
  }

  static func scan(job: RecordID) -> StoreRead {
    .scan(
      Keys.starting(with: Keys.key(.jobDay, job)), reversed: false, limit: Int(kept), bytes: 1 << 20
    )
  }

  var message: ListJobDaysResponse.Day {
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

extension StateMachine {
  private static let maxSummedJobs = 2_000

  func listJobDays(_ request: ListJobDaysRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    var slots = jobs.order
    if !request.job.isEmpty {
      guard let slot = jobs.slot(nameOrID: request.job), visibility.shows(job: jobs[job: slot].id)
      else { throw .notFound("job", request.job) }
      slots = [slot]
    }
    slots = slots.filter { isListed($0, in: request.module, visibility) }
    let summed = slots.prefix(StateMachine.maxSummedJobs)
    let note =
      summed.count < slots.count ? ListNote(stoppedEarly: true, scanned: UInt64(summed.count)) : nil
    guard !summed.isEmpty else { return .answer(ListJobDaysResponse().encoded()) }
    let lastDays = summed.map { jobs[job: $0].counts.statistics.history.lastDay }
    let reads = summed.map { JobDay.scan(job: jobs[job: $0].id) }
    let oldest = max(JobDay.number(of: time), JobDay.kept) - JobDay.kept + 1
    return .read(
      reads,
      QueryRun { found in
        var sums: [UInt64: JobDay] = [:]
        for (last, records) in zip(lastDays, found) where last.number >= oldest {
          sums[last.number, default: JobDay()].add(last)
          for stored in records {
            var record = RecordReader(stored.value)
            let day = JobDay(from: &record)
            // Ignore the last day here, because it may have been written to the store since the
            // query began.
            if (oldest..<last.number).contains(day.number) {
              sums[day.number, default: JobDay()].add(day)
            }
          }
        }
        let days = sums.values.sorted { $0.number < $1.number }
        return .answer(ListJobDaysResponse(days: days.map(\.message), note: note).encoded())
      })
  }
}
