import Definitions
import Messages
import StateMachine
import Units

/// A page of an attempt's log.
struct LogPage: Sendable {
  private let request: ListLogsRequest
  private let execution: RecordID
  private let page: Page

  /// The maximum number of chunk bytes that one page reads.
  static let maxBytes = 2 << 20

  init(_ request: ListLogsRequest, of execution: RecordID) throws(Failure) {
    self.request = request
    self.execution = execution
    page = try Page(
      request.pageSize, request.pageToken, "", "", fields: [],
      path: "logs \(execution) \(request.attempt) \(request.stream.rawValue) \(request.tail)")
  }

  /// The page's `after` value is an offset plus one. It is the offset of the next chunk or, with
  /// `tail`, of the chunk where the previous page began.
  func step(_ attempt: UInt16, isOpen: Bool) -> QueryStep {
    let all = Keys.starting(with: Keys.attemptLog(execution, attempt))
    var range = all
    if page.after > 0 {
      let edge = Keys.log(execution, attempt: attempt, offset: page.after - 1)
      if request.tail { range.upper = edge } else { range.lower = edge }
    }
    return .read(
      [.scan(range, reversed: request.tail, limit: page.size, bytes: LogPage.maxBytes)],
      QueryRun { found throws(Failure) in
        try answer(found.first ?? [], attempt, isOpen: isOpen)
      })
  }

  private func answer(
    _ chunks: [StoreRecord], _ attempt: UInt16, isOpen: Bool
  ) throws(Failure) -> QueryStep {
    var response = ListLogsResponse()
    response.open = isOpen
    var edge: UInt64?
    var end: UInt64 = 0
    var hasMore = false
    for record in chunks {
      guard let offset = Keys.logOffset(record.key), let chunk = LogRecord(record.value) else {
        throw Failure(
          .dataLoss, .internalError,
          "a log chunk of execution \(execution) is corrupt and cannot be read")
      }
      var lines = LogPage.lines(of: chunk, at: offset)
      if request.stream != .unspecified { lines.removeAll { $0.stream != request.stream } }
      if response.lines.count + lines.count > 10 * Page.maximum && !response.lines.isEmpty {
        hasMore = true
        break
      }
      for index in lines.indices { lines[index].attempt = UInt32(attempt) }
      response.droppedBytes += chunk.dropped
      if request.tail { lines.reverse() }
      response.lines += lines
      end = max(end, offset + chunk.size)
      edge = request.tail ? offset : end
    }
    if request.tail { response.lines.reverse() }
    response.truncated = response.droppedBytes > 0
    // An open log may still grow, and a read that stopped at its byte limit has omitted chunks.
    let bytes = chunks.reduce(0) { $0 + $1.value.count }
    hasMore = hasMore || chunks.count == page.size || bytes > LogPage.maxBytes / 2
    if let edge, edge > 0, hasMore || isOpen && !request.tail {
      response.nextPageToken = page.token(edge + 1)
    }
    if request.tail, request.pageToken.isEmpty {
      response.followPosition = try position(at: end, of: attempt).text
    }
    return .answer(response.encoded())
  }

  /// Returns the position of a follower that has received all chunks before `offset`. The position
  /// has no state, so the follower is sent the current one.
  private func position(at offset: UInt64, of attempt: UInt16) throws(Failure) -> FollowPosition {
    let forwards = try LogPage(ListLogsRequest(attempt: UInt32(attempt)), of: execution)
    return FollowPosition(attempt: UInt32(attempt), logs: forwards.page.token(offset + 1))
  }

  /// A stored chunk may be unreadable, and must not hide the others.
  static func lines(of chunk: LogRecord, at offset: UInt64) -> [LogLine] {
    var lines =
      (try? LogLines(decoding: chunk.data).lines)
      ?? [LogLine(stream: .system, text: "\(chunk.data.count) bytes of the log cannot be read")]
    let isNumbered = lines.indices.allSatisfy {
      $0 == 0 ? lines[0].offset >= offset : lines[$0].offset > lines[$0 - 1].offset
    }
    guard !isNumbered else { return lines }
    // A worker does not have to send line offsets. The lines then divide the offsets of their chunk
    // among them, although the chunk's size may be less than the total size of their text.
    var next = offset
    for index in lines.indices {
      let rest = UInt64(lines.count - index)
      lines[index].offset = min(next, offset + chunk.size - min(rest, chunk.size))
      next += UInt64(lines[index].text.utf8.count) + 1
    }
    return lines
  }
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
