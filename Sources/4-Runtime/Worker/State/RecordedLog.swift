import Masking
package import Messages
package import Units

/// Turns the output of a command that has ended into a masked log of one chunk, for `clusterctl watch`.
package struct RecordedLog {
  /// Short lines take far more space in a chunk than their text.
  private static let maxLines = 5_000

  private var log = AttemptLog(limit: ByteCount(128 << 10))
  private let now = Monotonic(nanoseconds: 0)

  package init(heading: String, at time: Instant) {
    log.addSystemLine(log.masker.mask(heading).prefix(bytes: 2_048), at: time, now: now)
  }

  package mutating func append(_ bytes: Bytes, isError: Bool, at time: Instant) {
    log.append(isError ? .error : .output, bytes[...], at: time, now: now)
  }

  package mutating func skip(bytes: UInt64, isError: Bool) {
    log.skip(isError ? .error : .output, bytes: bytes, now: now)
  }

  /// Sets the report's log, and its error if the log has one.
  /// - Parameter isMerged: whether both streams were appended as standard error.
  package mutating func finish(into report: inout ReportRunRequest, isMerged: Bool) {
    log.close(now: now, isCut: report.lost || report.signal != 0)
    log.finish(now: now)
    var lines: [OutputLine] = []
    while log.oldest != nil { lines += log.dequeue(limit: .max).lines }
    let middle = lines.indices.dropFirst(Self.maxLines / 2).dropLast(Self.maxLines / 2)
    let cut = lines[middle].reduce(0) { $0 + $1.size + $1.dropped }
    lines.removeSubrange(middle)
    if cut > 0 { lines[middle.lowerBound].dropped += cut }
    for index in lines.indices where isMerged && lines[index].stream == .error {
      lines[index].stream = .output
    }
    report.log = LogLines(lines: lines.map { $0.message(attempt: 1) }).encoded()
    report.noOutput = !log.hasOutput
    if !report.lost, !log.errorSummary.isEmpty { report.error = log.errorSummary }
  }
}
