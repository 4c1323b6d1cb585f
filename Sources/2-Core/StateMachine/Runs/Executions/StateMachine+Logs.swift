import Messages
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

/// A stored log chunk.
struct LogRecord {
  var size: UInt64
  var dropped: UInt64
  /// Encoded `carillon.v1.LogLines`.
  var data: Bytes
  var listing: JointLogIndex.Listing

  init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    size = record.number()
    dropped = record.number()
    data = record.blob()
    listing = JointLogIndex.Listing(rawValue: record.isAtEnd ? 0 : record.byte())
    if record.isDamaged { return nil }
  }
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

  func listLogs(_ request: ListLogsRequest) throws(Failure) -> QueryStep {
    let id = try queriedID(request.execution, "execution", "execution")
    let lines = try LogPage(request, of: id)
    if request.attempt > 0 {
      guard request.attempt <= UInt32(UInt16.max) else {
        throw .field("attempt", .fieldInvalid, "attempt \(request.attempt) does not exist")
      }
      let isOpen = executions.slot(of: id).map {
        executions[$0].phase == .running && UInt32(executions[$0].attempt) == request.attempt
      }
      let step = lines.step(UInt16(request.attempt), isOpen: isOpen ?? false)
      guard isOpen == nil, !batches.contains(where: { $0.isUncreated(id) }) else { return step }
      // Check that the execution still exists, so that a deleted log does not look like an empty
      // one.
      return .read(
        [.get(Keys.key(.finished, id))],
        QueryRun { found throws(Failure) in
          _ = try ExecutionReads.finished(id, found)
          return step
        })
    }
    if let slot = executions.slot(of: id) {
      return lines.step(
        max(1, executions[slot].attempt), isOpen: executions[slot].phase == .running)
    }
    return .read(
      [.get(Keys.key(.finished, id))],
      QueryRun { found throws(Failure) in
        let ended = try ExecutionReads.finished(id, found)
        return lines.step(max(1, ended.last.number), isOpen: false)
      })
  }
}
