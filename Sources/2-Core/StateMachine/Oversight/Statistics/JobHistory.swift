package import Definitions
package import Messages
package import Units

/// A job's most recent runs and daily statistics, which are kept after retention has removed the
/// executions.
package struct JobHistory: Sendable, Hashable {
  package struct Run: Sendable, Hashable {
    package var execution: RecordID
    package var state: ExecutionState
    package var ended: Instant
    package var duration: TimeSpan

    package var message: JobSummary.Run {
      JobSummary.Run(
        execution: execution.text, state: Rendering.state(state), endTime: ended,
        duration: duration > .zero || state == .completed ? duration : nil)
    }
  }

  /// The most recent runs, oldest first.
  package private(set) var runs: [Run] = []
  /// The number of failures since the last success.
  package private(set) var failures: UInt64 = 0
  private(set) var firstFailure = Instant.epoch
  /// The most recent day. It is written as a separate record when an execution ends on a later day.
  package private(set) var lastDay = JobDay()
  /// A bit set of the days that have a separate record.
  private var storedDays: UInt64 = 0

  static let maxRuns = 12

  init() {}

  /// - Parameter keepsFailing: whether a completed run leaves the count of failures as it is.
  mutating func add(
    _ id: RecordID, _ ended: borrowing FinishedExecution, maySkip: Bool, keepsFailing: Bool = false,
    _ output: inout ApplyOutput
  ) {
    let run = Run(
      execution: id, state: ended.state, ended: ended.ended,
      duration: ended.last.started == .epoch
        ? .zero : max(ended.last.ended - ended.last.started, .zero))
    let day = JobDay(run)
    if day.number != lastDay.number, !runs.isEmpty {
      var record = RecordWriter(capacity: 32)
      lastDay.write(to: &record)
      output.put(JobDay.key(lastDay.number, job: ended.job), record.bytes)
      storedDays |= 1 << (lastDay.number % JobDay.kept)
      lastDay = JobDay()
    }
    lastDay.add(day)
    if runs.count == JobHistory.maxRuns { runs.removeFirst() }
    runs.append(run)
    if run.state == .completed {
      if failures > 0, keepsFailing || maySkip && SkippedWork.isReported(by: ended) { return }
      (failures, firstFailure) = (0, .epoch)
    } else if run.state.isFailure {
      if failures == 0 { firstFailure = run.ended }
      failures += 1
    }
  }

  func deleteDays(of job: RecordID, _ output: inout ApplyOutput) {
    for day in 0..<JobDay.kept where storedDays & 1 << day != 0 {
      output.delete(JobDay.key(day, job: job))
    }
  }

  /// Writes ids and times as differences to keep the record small, because every entry that changes
  /// a job's counts writes it.
  func write(to record: inout RecordWriter) {
    record.number(failures)
    record.time(firstFailure)
    record.number(storedDays)
    lastDay.write(to: &record)
    record.number(runs.count)
    var (id, time) = (UInt64(0), Instant.epoch)
    for run in runs {
      record.signed(Int64(bitPattern: run.execution.rawValue &- id))
      record.byte(run.state.rawValue)
      record.duration(run.ended - time)
      record.duration(run.duration)
      (id, time) = (run.execution.rawValue, run.ended)
    }
  }

  init(from record: inout RecordReader) {
    failures = record.number()
    firstFailure = record.time()
    storedDays = record.number()
    lastDay = JobDay(from: &record)
    var (id, time) = (UInt64(0), Instant.epoch)
    for _ in 0..<record.items() {
      id &+= UInt64(bitPattern: record.signed())
      let state: ExecutionState = record.value()
      time = time + record.duration()
      runs.append(
        Run(execution: RecordID(id), state: state, ended: time, duration: record.duration()))
    }
  }

  mutating func correct(_ rewind: Rewind) {
    rewind.clamp(&firstFailure)
    for index in runs.indices { rewind.clamp(&runs[index].ended) }
  }
}
