import Definitions
import Units

/// A chunk of an attempt's log, as its worker sent it.
struct LogChunkReport: Sendable {
  var execution = RecordID.none
  var token = RecordID.none
  /// The uncompressed offset of the chunk's first byte.
  var offset: UInt64 = 0
  var data: Bytes = []
  /// The number of uncompressed bytes in `data`.
  var size: UInt64 = 0
  /// The number of bytes that the worker dropped before this chunk.
  var dropped: UInt64 = 0
  /// Whether this is the last chunk.
  var isLast = false
}

extension StateMachine {
  /// Stores a log chunk that starts where the previous one ended. A chunk that is already stored
  /// changes nothing, and a chunk after a gap is refused. Chunks beyond the log limit are dropped
  /// and counted.
  /// - Returns: The offset of the next chunk and whether the limit has been reached, or nil if the
  ///   lease has ended.
  mutating func appendLogs(
    _ report: LogChunkReport, session: RecordID, _ output: inout ApplyOutput
  ) throws(Refusal) -> (next: UInt64, isFull: Bool)? {
    guard let slot = lease(report.execution, report.token, session) else { return nil }
    let logged = executions[slot].logged
    let maxBytes = logLimit(of: slot)
    let isFull = logged >= maxBytes
    let (end, overflow) = report.offset.addingReportingOverflow(report.size)
    guard !overflow, report.size <= StateMachine.maxLogBytes else {
      throw .tooLarge(
        "chunk.uncompressed_bytes", bytes: report.size, maximum: StateMachine.maxLogBytes)
    }
    if end <= logged { return (logged, isFull) }
    guard report.offset == logged else {
      throw .logGap(end: logged, offset: report.offset)
    }
    // The last chunk reports how much is missing, so it may exceed the limit slightly.
    let limit = maxBytes + (report.isLast ? StateMachine.lastLogBytes : 0)
    if logged + report.size > limit {
      executions[slot].logDropped += report.size + report.dropped
      putLive(slot, &output)
      return (logged, true)
    }
    executions[slot].logged = end
    executions[slot].footprint?.addLogChunk(bytes: max(report.size, UInt64(report.data.count)))
    executions[slot].logDropped += report.dropped
    var record = RecordWriter(capacity: report.data.count + 24)
    record.byte(1)
    record.number(report.size)
    record.number(report.dropped)
    record.blob(report.data)
    let listing = addToJointLogs(
      chunkAt: report.offset, bytes: report.data.count, of: slot, &output)
    if !listing.isEmpty { record.byte(listing.rawValue) }
    output.insert(
      Keys.log(report.execution, attempt: executions[slot].attempt, offset: report.offset),
      record.bytes)
    putLive(slot, &output)
    output.leaderEffects.append(
      .logAppended(execution: report.execution, attempt: executions[slot].attempt))
    return (end, false)
  }

  /// The maximum number of uncompressed bytes in one chunk.
  public static let maxLogBytes: UInt64 = 1 << 20
  /// The number of bytes by which the last chunk may exceed a log's limit.
  static let lastLogBytes: UInt64 = 1 << 10
}
