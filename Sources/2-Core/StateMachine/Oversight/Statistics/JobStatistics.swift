import Definitions
package import Messages
package import Units

/// Statistics on a job's recent executions.
package struct JobStatistics: Sendable, Hashable {
  package struct End: Sendable, Hashable {
    package var execution = RecordID.none
    package var time = Instant.epoch

    package var message: EndedExecution? {
      execution == .none ? nil : EndedExecution(execution: execution.text, endTime: time)
    }
  }

  package private(set) var lastSuccess = End()
  package private(set) var lastFailure = End()
  package private(set) var skipped = SkippedWork()
  package private(set) var minute = OutcomeMinute()
  package var history = JobHistory()
  /// The durations of the most recent completed attempts, oldest first.
  private var durations: [TimeSpan] = []

  private static let maxDurations = 5

  init() {}

  var isEmpty: Bool { minute.number == 0 }

  /// When a run last completed, even if it skipped its work.
  package var lastCompletion: Instant { max(lastSuccess.time, skipped.last.time) }

  /// The time of the first failure after the last success. Falls back to the last failure if there
  /// is no history.
  package var failingSince: Instant? {
    if history.failures > 0 { return history.firstFailure }
    return lastFailure.time > lastCompletion ? lastFailure.time : nil
  }

  /// The median of the recent durations. A mean would be distorted by a single run that hung.
  package var usualDuration: TimeSpan? {
    durations.isEmpty ? nil : durations.sorted()[durations.count / 2]
  }

  mutating func add(
    _ id: RecordID, _ ended: borrowing FinishedExecution, maySkip: Bool, _ output: inout ApplyOutput
  ) {
    minute.add(ended.state, at: ended.ended, job: ended.job, &output)
    if maySkip, SkippedWork.isReported(by: ended) {
      if skipped.count == 0 { skipped.since = ended.ended }
      skipped.count += 1
      skipped.last = End(execution: id, time: ended.ended)
    } else if ended.state == .completed {
      skipped = SkippedWork()
      lastSuccess = End(execution: id, time: ended.ended)
      if durations.count == JobStatistics.maxDurations { durations.removeFirst() }
      durations.append(ended.last.ended - ended.last.started)
    } else if ended.state.isFailure {
      lastFailure = End(execution: id, time: ended.ended)
    }
  }

  func write(to record: inout RecordWriter) {
    record.id(lastSuccess.execution)
    record.time(lastSuccess.time)
    record.id(lastFailure.execution)
    record.time(lastFailure.time)
    minute.write(to: &record)
    record.number(durations.count)
    for duration in durations { record.duration(duration) }
    if !history.runs.isEmpty { history.write(to: &record) }
    if skipped.count > 0 { skipped.write(to: &record) }
  }

  init(from record: inout RecordReader) {
    lastSuccess = End(execution: record.id(), time: record.time())
    lastFailure = End(execution: record.id(), time: record.time())
    minute = OutcomeMinute(from: &record)
    durations = (0..<record.items()).map { _ in record.duration() }
    if !record.isAtEnd { history = JobHistory(from: &record) }
    if !record.isAtEnd { skipped = SkippedWork(from: &record) }
  }

  mutating func correct(_ rewind: Rewind) {
    rewind.clamp(&lastSuccess.time)
    rewind.clamp(&lastFailure.time)
    rewind.clamp(&skipped.since)
    rewind.clamp(&skipped.last.time)
    history.correct(rewind)
  }
}
