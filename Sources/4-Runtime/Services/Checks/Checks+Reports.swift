internal import Definitions
internal import Masking
internal import Messages
internal import StateMachine
internal import Units

/// Validates the reports that workers send, over a stream or in unary calls.
extension Checks {
  static func complete(_ report: Complete, at path: String) throws(Failure) {
    if !report.unreadable.isEmpty { throw .field(path, .fieldInvalid, report.unreadable) }
    try json(report.result, report.contentType, at: "\(path).result")
    for (index, event) in report.events.enumerated() {
      try json(event.payload, event.contentType, at: "\(path).events[\(index)].payload")
    }
    for (index, request) in report.enqueues.enumerated() {
      try json(request.payload, request.contentType, at: "\(path).enqueues[\(index)].payload")
      try children(of: request, at: "\(path).enqueues[\(index)].")
    }
  }

  static func children(of request: EnqueueRequest, at path: String) throws(Failure) {
    for (index, child) in request.children.enumerated() {
      try json(child.payload, child.contentType, at: "\(path)children[\(index)].payload")
      try children(of: child, at: "\(path)children[\(index)].")
    }
  }

  static func fail(_ report: Fail) throws(Failure) {
    if !report.unreadable.isEmpty { throw .field("fail", .fieldInvalid, report.unreadable) }
    try json(report.result, report.contentType, at: "fail.result")
    for (index, event) in report.events.enumerated() {
      try json(event.payload, event.contentType, at: "fail.events[\(index)].payload")
    }
  }

  /// Checks that the lines can be stored and read back. Fills in the length of a chunk that does
  /// not state one.
  static func log(_ given: LogChunk, at path: String, now: Instant) throws(Failure) -> LogChunk {
    let chunk = try encodingText(of: given, at: path, now: now)
    guard !chunk.data.isEmpty else { return chunk }
    let (size, maximum) = (UInt64(chunk.data.count), StateMachine.maxLogBytes)
    guard size <= maximum else {
      throw Refusal.tooLarge("\(path).data", bytes: size, maximum: maximum).clientFailure
    }
    let lines: [LogLine]
    do throws(Failure) {
      lines = try LogLines(decoding: chunk.data).lines
    } catch {
      throw Failure.field(
        "\(path).data", .fieldInvalid,
        "the log data is not an encoded carillon.v1.LogLines message: \(error.message)")
    }
    guard !lines.isEmpty else {
      throw Failure.field(
        "\(path).data", .fieldInvalid, "the log data (\(chunk.data.count) bytes) contains no lines")
    }
    guard chunk.uncompressedBytes == 0 else { return chunk }
    var measured = chunk
    measured.uncompressedBytes = UInt32(
      clamping: lines.reduce(0) { $0 + $1.text.utf8.count + 1 })
    return measured
  }

  /// Masks a report and cuts its log to size, because a reporter has no lease that tells it the rules.
  static func report(
    _ given: ReportRunRequest, masking: MaskingPolicy?, maxBytes: UInt64, now: Instant
  ) throws(Failure) -> ReportRunRequest {
    let masker = Masker(usesDefaults: masking?.defaults ?? true, rules: masking?.rules ?? [])
    var report = given
    report.error = masker.mask(given.error.prefix(bytes: 16 << 10))
    let chunk = try log(LogChunk(data: given.log, text: given.logText), at: "log", now: now)
    var lines = try LogLines(decoding: chunk.data).lines
    // The lines are masked together, because a private key spans several of them.
    let joined = lines.map { $0.text.utf8.map { $0 == 0x0A ? 0x20 : $0 } }.joined(separator: [0x0A])
    let texts = Bytes(masker.mask(String(decoding: Bytes(joined), as: UTF8.self)).utf8)
      .split(separator: 0x0A, omittingEmptySubsequences: false).prefix(lines.count)
    var (size, cut) = (UInt64(texts.reduce(0) { $0 + $1.count + 1 }), UInt64(0))
    var kept: [LogLine] = []
    for (index, text) in texts.enumerated() {
      let bytes = UInt64(text.count + 1)
      if size > maxBytes {
        (size, cut) = (size - bytes, cut + bytes)
        continue
      }
      lines[index].text = String(decoding: text, as: UTF8.self)
      lines[index].offset = kept.last.map { $0.offset + UInt64($0.text.utf8.count + 1) } ?? 0
      lines[index].attempt = 1
      if kept.isEmpty { lines[index].droppedBytes &+= cut }
      kept.append(lines[index])
    }
    (report.log, report.logText) = (LogLines(lines: kept).encoded(), "")
    return report
  }

  /// With this limit, the encoded lines of a text field always fit into `StateMachine.maxLogBytes`.
  private static let maxLogTextLines = 10_000

  /// Converts a chunk's `text` to `data`, which is the only form that the cluster stores.
  private static func encodingText(
    of chunk: LogChunk, at path: String, now: Instant
  ) throws(Failure) -> LogChunk {
    guard !chunk.text.isEmpty || chunk.standardError else { return chunk }
    guard chunk.data.isEmpty else {
      let field = chunk.text.isEmpty ? "standard_error" : "text"
      throw Refusal.exclusive("\(path).\(field)", other: "data").clientFailure
    }
    var parts = Bytes(chunk.text.utf8).split(
      separator: 0x0A, maxSplits: maxLogTextLines, omittingEmptySubsequences: false)
    if parts.last?.isEmpty == true { parts.removeLast() }
    guard parts.count <= maxLogTextLines else {
      throw Failure.field(
        "\(path).text", .fieldInvalid,
        "the text has more than \(maxLogTextLines) lines: send it in several chunks")
    }
    let lines = parts.map { part in
      LogLine(
        time: now, stream: chunk.standardError ? .stderr : .stdout,
        text: String(decoding: part.last == 0x0D ? part.dropLast() : part, as: UTF8.self))
    }
    var encoded = chunk
    encoded.data = LogLines(lines: lines).encoded()
    (encoded.text, encoded.standardError) = ("", false)
    return encoded
  }
}
