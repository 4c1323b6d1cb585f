import Masking
import Sandbox
import Units

/// An attempt's output as lines that wait to be sent. Its size is bounded, because the supervisor reads
/// the handler's streams only as far ahead as `HandlerLimits.unconsumedOutput` allows.
///
/// Up to its limit it discards nothing. A longer log keeps its beginning and its end. The cut is made in
/// the masked lines, so it cannot expose a part of a secret.
struct AttemptLog: Sendable {
  /// Longer lines are split into pieces of this many bytes.
  static let maxLine = 16 << 10
  /// A line that is redrawn again and again, like a progress bar, is sent as it is after this time.
  static let redrawing = TimeSpan.seconds(1)

  /// After a gap, this much of a stream is masked but not shown, so that the masker knows whether the
  /// rest begins inside a secret or a private key.
  static let maskingContext = 64 << 10
  /// A log whose newest lines have been held back for this long says so, for those who follow it.
  static let tailNoticeDelay = TimeSpan.seconds(2)
  /// The room that is set aside for the line about a gap.
  private static let maxGapLineBytes: UInt64 = 112

  private let limit: UInt64
  /// The part of the limit that is reserved for the end of the log.
  private let tailBytes: UInt64
  private let keepsEnd: Bool
  /// Set once the beginning of the log is full.
  private var tail: LogTail?
  /// When `announceTail` has something to add.
  private(set) var tailNoticeAt: Monotonic?
  /// How much of its `maskingContext` each stream still has to pass.
  private var pendingContext: [OutputLine.Stream: Int] = [:]
  private var isClosed = false
  /// Whether the handler has written anything.
  private(set) var hasOutput = false

  /// Set before the first output. Offsets and sizes count the masked bytes.
  var masker = Masker()
  private var masked: [OutputLine.Stream: MaskedStream] = [:]
  /// Bytes of output that masking has taken out, or the tail has taken, since `takeRemovedBytes`.
  private var removedBytes: UInt64 = 0
  private var lastOutput = Instant.epoch
  private var lines: [OutputLine] = []
  /// Lines before this index were taken.
  private var first = 0
  private(set) var waitingWireSize: UInt64 = 0
  /// When the oldest waiting line arrived; nil if none waits.
  private(set) var oldest: Monotonic?
  private var unfinished: [OutputLine.Stream: Unfinished] = [:]
  /// Bytes of output that all lines so far stand for.
  private var offset: UInt64 = 0
  /// The same for the lines that were taken, without what the server refused.
  private var sent: UInt64 = 0
  /// Bytes that the server refused since the last line was taken.
  private var refused: UInt64 = 0
  private(set) var dropped: UInt64 = 0
  /// The last line of standard error that is not blank. It most likely says what went wrong.
  private(set) var lastError = ""
  /// The last such line that begins like `TypeError:`.
  private var lastException = ""

  private var totalRefused: UInt64 = 0

  /// Bytes of output that the server has or will get.
  var kept: UInt64 { offset - totalRefused }
  /// Bytes of `kept` that are in no part yet, without unfinished lines.
  var waitingBytes: UInt64 { kept - sent }

  private struct Unfinished: Hashable, Sendable {
    var bytes: Bytes = []
    var time: Instant
    var since: Monotonic
    /// The line returned to its beginning, as tools do that show their progress.
    var isRedrawn = false

    /// When it is sent as it is.
    var due: Monotonic? { isRedrawn && !bytes.isEmpty ? since + AttemptLog.redrawing : nil }
  }

  /// - Parameter keepsEnd: false if the attempt is ended at the limit. Only the room for the line that
  ///   says so is reserved then.
  init(limit: ByteCount = ByteCount(UInt64.max), keepsEnd: Bool = true) {
    self.limit = limit.rawValue
    self.keepsEnd = keepsEnd
    tailBytes = keepsEnd ? AttemptLog.tailBytes(of: limit) : min(256, limit.rawValue / 2)
  }

  /// The end is sent after the handler has exited and delays the report of that, so it is small.
  static func tailBytes(of limit: ByteCount) -> UInt64 { min(limit.rawValue / 2, 256 << 10) }

  // MARK: In

  mutating func append(
    _ stream: OutputLine.Stream, _ bytes: ArraySlice<UInt8>, at time: Instant, now: Monotonic
  ) {
    guard !bytes.isEmpty else { return }
    hasOutput = true
    var masking = masked.removeValue(forKey: stream) ?? MaskedStream(masker)
    let before = masking.removedBytes
    let context = bytes.prefix(pendingContext[stream] ?? 0)
    if !context.isEmpty {
      pendingContext[stream]? -= context.count
      cut(UInt64(masking.append(context).count))
    }
    split(stream, masking.append(bytes.dropFirst(context.count)), time, now)
    removedBytes += masking.removedBytes - before
    masked[stream] = masking
    lastOutput = time
  }

  /// Notes that bytes of a stream were lost before those that follow.
  mutating func skip(_ stream: OutputLine.Stream, bytes: UInt64, now: Monotonic) {
    if var masking = masked.removeValue(forKey: stream) {
      split(stream, masking.close(isCut: true), lastOutput, now)
    }
    // A line that has not ended may be all that there is of the beginning.
    var line = unfinished.removeValue(forKey: stream) ?? Unfinished(time: lastOutput, since: now)
    if !line.bytes.isEmpty { addPiece(stream, &line, now) }
    cut(bytes + UInt64(line.bytes.count))
    pendingContext[stream] = AttemptLog.maskingContext
  }

  /// Ends the beginning of the log, and counts `bytes` and the lines that are held back as left out.
  mutating func cut(_ bytes: UInt64) {
    if tail == nil { tail = LogTail() }
    tail?.dropAll(and: bytes)
  }

  /// No waiting line stands for these bytes, so they are confirmed to the supervisor separately.
  mutating func takeRemovedBytes() -> UInt64 {
    defer { removedBytes = 0 }
    return removedBytes
  }

  private mutating func split(
    _ stream: OutputLine.Stream, _ bytes: Bytes, _ time: Instant, _ now: Monotonic
  ) {
    var rest = bytes[...]
    while let end = rest.firstIndex(of: UInt8(ascii: "\n")) {
      let line = rest[..<end]
      showRedrawn(besides: stream, now)
      if unfinished[stream] == nil, line.count <= AttemptLog.maxLine {
        add(stream, line, isEnded: true, time, now)
      } else {
        extend(stream, line, time, now)
        let whole = unfinished.removeValue(forKey: stream)
        add(stream, whole?.bytes[...] ?? [], isEnded: true, whole?.time ?? time, now)
      }
      rest = rest[(end + 1)...]
    }
    if !rest.isEmpty { extend(stream, rest, time, now) }
  }

  private mutating func extend(
    _ stream: OutputLine.Stream, _ bytes: ArraySlice<UInt8>, _ time: Instant, _ now: Monotonic
  ) {
    var line = unfinished.removeValue(forKey: stream) ?? Unfinished(time: time, since: now)
    if line.bytes.isEmpty {
      line.time = time
      line.since = now
    }
    if bytes.contains(UInt8(ascii: "\r")) { line.isRedrawn = true }
    var rest = bytes
    while line.bytes.count + rest.count > AttemptLog.maxLine {
      let room = AttemptLog.maxLine - line.bytes.count
      line.bytes += rest.prefix(room)
      rest = rest.dropFirst(room)
      addPiece(stream, &line, now)
      line.time = time
    }
    line.bytes += rest
    unfinished[stream] = line
  }

  /// Adds the lines that have no line end, at the end of the attempt.
  /// - Parameter isCut: the output may end in the middle of a secret.
  mutating func close(now: Monotonic, isCut: Bool = false) {
    isClosed = true
    var unchecked = 0
    for stream in [OutputLine.Stream.output, .error] {
      guard var masking = masked.removeValue(forKey: stream) else { continue }
      split(stream, masking.close(isCut: isCut), lastOutput, now)
      unchecked += masking.uncheckedLines
      guard let line = unfinished.removeValue(forKey: stream), !line.bytes.isEmpty else { continue }
      add(stream, line.bytes[...], isEnded: false, line.time, now)
    }
    guard unchecked > 0 else { return }
    addSystemLine(
      "lines hidden whole, because the masking rules cost too much or this worker cannot read one: "
        + "\(unchecked)", at: lastOutput, now: now)
  }

  /// Adds lines that are redrawn again and again, in their present form, once a second.
  mutating func showRedrawn(now: Monotonic) {
    for (stream, line) in unfinished {
      if let due = line.due, now >= due { showRedrawn(stream, now) }
    }
  }

  /// Adds what other streams have drawn, so that it comes before a line that was printed after it.
  private mutating func showRedrawn(besides stream: OutputLine.Stream, _ now: Monotonic) {
    for (other, line) in unfinished where other != stream && line.due != nil {
      showRedrawn(other, now)
    }
  }

  private mutating func showRedrawn(_ stream: OutputLine.Stream, _ now: Monotonic) {
    guard var line = unfinished[stream] else { return }
    addPiece(stream, &line, now)
    unfinished[stream] = line
  }

  /// When `showRedrawn` has something to add.
  var redrawnAt: Monotonic? { unfinished.values.compactMap(\.due).min() }

  /// Adds a message of the runtime. While the attempt runs, it passes the lines that are held back.
  mutating func addSystemLine(_ text: String, at time: Instant, now: Monotonic) {
    let bytes = Bytes(masker.secrets.mask(text).utf8)
    let line = LogTail.Line(stream: .system, bytes: bytes[...], isEnded: true, time: time)
    if tail == nil || !isClosed, offset + line.size <= limit - tailBytes / 2 {
      put(line, now)
    } else {
      hold(line, now)
    }
  }

  // MARK: The end of a long log

  private mutating func hold(_ line: LogTail.Line, _ now: Monotonic) {
    if tail == nil {
      tail = LogTail()
      if keepsEnd { tailNoticeAt = now + AttemptLog.tailNoticeDelay }
    }
    let capacity = limit - offset
    tail?.append(line)
    tail?.trim(to: capacity)
  }

  /// Tells those who follow the log why no more lines come.
  mutating func announceTail(now: Monotonic) {
    guard let due = tailNoticeAt, now >= due else { return }
    tailNoticeAt = nil
    addSystemLine(
      "the log is near its limit of \(ByteCount(limit)); its last lines follow when the attempt ends",
      at: lastOutput, now: now)
  }

  /// Adds the lines that were held back, after one that says how much is missing. Nothing may be added
  /// afterwards.
  mutating func finish(now: Monotonic) {
    guard var tail = tail.take() else { return }
    tailNoticeAt = nil
    let capacity = limit - offset
    tail.trim(to: capacity)
    if tail.dropped > 0 {
      tail.trim(to: capacity - min(capacity, AttemptLog.maxGapLineBytes))
      tail.dropPartialCharacter()
      let text =
        "\(tail.dropped) bytes of output were left out here, because the log is limited to "
        + "\(ByteCount(limit))"
      let time = tail.lines.first?.time ?? lastOutput
      put(.system, text, UInt64(text.utf8.count) + 1, tail.dropped, time, now)
      dropped += tail.dropped
    }
    for line in tail.lines { put(line, now) }
  }

  // MARK: Lines

  /// Adds as much of an unfinished line as does not cut a character in two.
  private mutating func addPiece(
    _ stream: OutputLine.Stream, _ line: inout Unfinished, _ now: Monotonic
  ) {
    let end = AttemptLog.end(of: line.bytes[...])
    add(stream, line.bytes[..<end], isEnded: false, line.time, now)
    line.bytes.removeFirst(end)
    line.since = now
  }

  /// The index behind the last complete character; the end if there is none.
  private static func end(of bytes: ArraySlice<UInt8>) -> Int {
    let (first, end) = (bytes.startIndex, bytes.endIndex)
    var start = end - 1
    while start > first, end - start < 4, bytes[start] & 0xC0 == 0x80 { start -= 1 }
    let length =
      switch bytes[start] {
      case 0xC2...0xDF: 2
      case 0xE0...0xEF: 3
      case 0xF0...0xF4: 4
      default: 1
      }
    return start > first && start + length > end ? start : end
  }

  private mutating func add(
    _ stream: OutputLine.Stream, _ bytes: ArraySlice<UInt8>, isEnded: Bool, _ time: Instant,
    _ now: Monotonic
  ) {
    var line = LogTail.Line(stream: stream, bytes: bytes, isEnded: isEnded, time: time)
    if stream == .error {
      let text = AttemptLog.text(of: line)
      var plain = PlainText.line(text)
      // Control sequences may have stood in the middle of a secret.
      if plain.utf8.count < text.utf8.count { plain = masker.mask(plain) }
      if plain.contains(where: { !$0.isWhitespace }) { noteError(plain) }
    }
    if tail == nil {
      let room = limit - tailBytes - min(offset, limit - tailBytes)
      if line.size <= room { return put(line, now) }
      // Otherwise a single long line could leave the beginning of the log empty.
      if room > 0, line.size > tailBytes / 4 {
        let end = AttemptLog.end(of: bytes.prefix(Int(room)))
        put(LogTail.Line(stream: stream, bytes: bytes[..<end], isEnded: false, time: time), now)
        line.bytes = bytes[end...]
      }
    }
    removedBytes += line.size
    hold(line, now)
  }

  private static func text(of line: LogTail.Line) -> String {
    var shown = line.bytes
    if line.isEnded, shown.last == UInt8(ascii: "\r") { shown.removeLast() }
    // Repairs invalid UTF-8. NUL is replaced, because it would end the text on its way.
    return shown.contains(0)
      ? String(decoding: shown.map { $0 == 0 ? UInt8(ascii: "?") : $0 }, as: UTF8.self)
      : String(decoding: shown, as: UTF8.self)
  }

  private mutating func put(_ line: LogTail.Line, _ now: Monotonic) {
    put(line.stream, AttemptLog.text(of: line), line.size, 0, line.time, now)
  }

  private mutating func noteError(_ line: String) {
    // Node ends the report of an uncaught exception with a hint and its own version.
    if line.hasPrefix("(Use `node ") { return }
    if line.hasPrefix("Node.js v"), !lastError.isEmpty {
      if !lastException.isEmpty { lastError = lastException }
      return
    }
    lastError = line
    let name = line.prefix { $0 != ":" && $0 != " " }
    if name.hasSuffix("Error") || name.hasSuffix("Exception") { lastException = line }
  }

  private mutating func put(
    _ stream: OutputLine.Stream, _ text: String, _ size: UInt64, _ dropped: UInt64,
    _ time: Instant, _ now: Monotonic
  ) {
    let line = OutputLine(
      offset: offset, size: size, time: time, stream: stream, text: text, dropped: dropped)
    offset += size
    waitingWireSize += line.wireSize
    lines.append(line)
    if oldest == nil { oldest = now }
  }

  // MARK: Out

  /// Takes the oldest lines: at least one if any waits, and at most about `limit` bytes on the
  /// wire. A message of the runtime begins a new part, so that a server without room for it still
  /// keeps the lines before it.
  mutating func dequeue(limit: UInt64) -> (offset: UInt64, lines: [OutputLine]) {
    var end = first
    var wireSize: UInt64 = 0
    while end < lines.count {
      let line = lines[end]
      if end > first {
        if wireSize + line.wireSize > limit { break }
        if line.stream == .system, lines[end - 1].stream != .system { break }
      }
      wireSize += line.wireSize
      end += 1
    }
    var dequeued = Array(lines[first..<end])
    if !dequeued.isEmpty {
      dequeued[0].dropped += refused
      refused = 0
    }
    first = end
    waitingWireSize -= wireSize
    if first == lines.count {
      lines.removeAll(keepingCapacity: first < 1_024)
      first = 0
      oldest = nil
    } else if first > 4_096 {
      lines.removeFirst(first)
      first = 0
    }
    let offset = sent
    sent += dequeued.reduce(0) { $0 + $1.size }
    return (offset, dequeued)
  }

  /// Counts a part that the server will never keep. The parts behind it move up.
  mutating func drop(_ part: LogPart) {
    sent -= part.size
    refused += part.size + part.dropped
    totalRefused += part.size
    dropped += part.size
  }
}
