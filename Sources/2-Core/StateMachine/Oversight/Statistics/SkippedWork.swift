import Definitions
package import Units

/// The runs since a job's last success that completed without doing their work, such as those of an
/// imported timer whose condition is not met.
public struct SkippedWork: Sendable, Hashable {
  /// The result with which a run reports that it has skipped its work. Earlier workers and clusters
  /// treat it as an ordinary result, so the same command works with all of them.
  public static let result = #"{"carillon":"skipped"}"#

  package var count: UInt64 = 0
  package var since = Instant.epoch
  package var last = JobStatistics.End()

  static func isReported(by ended: FinishedExecution) -> Bool {
    ended.resultSize == result.utf8.count && ended.state == .completed
      && ended.result?.elementsEqual(result.utf8) == true
  }

  func write(to record: inout RecordWriter) {
    record.number(count)
    record.time(since)
    record.id(last.execution)
    record.time(last.time)
  }
}

extension SkippedWork {
  init(from record: inout RecordReader) {
    (count, since) = (record.number(), record.time())
    last = JobStatistics.End(execution: record.id(), time: record.time())
  }
}
