import Masking
import Sandbox
import Units

/// An attempt's output as lines that wait to be sent. It discards nothing. Its size is bounded,
/// because the supervisor reads the handler's streams only as far ahead as
/// `HandlerLimits.unconsumedOutput` allows.
struct AttemptLog: Sendable {
  /// Longer lines are split into pieces of this many bytes.
  static let longestLine = 16 << 10
  /// A line that is redrawn again and again, like a progress bar, is sent as it is after this time.
  static let redrawing = Timeout.seconds(1)

  /// Set before the first output. Offsets and sizes count the masked bytes.
  var masker = Masker()
  private var masked: [OutputLine.Stream: MaskedStream] = [:]
  /// Bytes of output that masking has taken out since `takeRemovedBytes`.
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

  // MARK: In

  mutating func append(
    _ stream: OutputLine.Stream, _ bytes: ArraySlice<UInt8>, at time: Instant, now: Monotonic
  ) {
    var masking = masked.removeValue(forKey: stream) ?? MaskedStream(masker)
    let before = masking.removedBytes
    split(stream, masking.append(bytes), time, now)
    removedBytes += masking.removedBytes - before
    masked[stream] = masking
    lastOutput = time
  }

  /// No line stands for these bytes, so they have to be confirmed to the supervisor by themselves.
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
      if unfinished[stream] == nil, line.count <= AttemptLog.longestLine {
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
    while line.bytes.count + rest.count > AttemptLog.longestLine {
      let room = AttemptLog.longestLine - line.bytes.count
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

  /// Adds a message of the runtime. `dropped` is how many bytes of output were left out before it.
  mutating func addSystemLine(
    _ text: String, dropped: UInt64 = 0, at time: Instant, now: Monotonic
  ) {
    self.dropped += dropped
    let text = masker.secrets.mask(text)
    put(.system, text, UInt64(text.utf8.count) + 1, dropped, time, now)
  }

  /// Adds as much of an unfinished line as does not cut a character in two.
  private mutating func addPiece(
    _ stream: OutputLine.Stream, _ line: inout Unfinished, _ now: Monotonic
  ) {
    let end = AttemptLog.end(of: line.bytes)
    add(stream, line.bytes[..<end], isEnded: false, line.time, now)
    line.bytes.removeFirst(end)
    line.since = now
  }

  /// The index behind the last complete character; the end if there is none.
  private static func end(of bytes: Bytes) -> Int {
    var start = bytes.count - 1
    while start > 0, bytes.count - start < 4, bytes[start] & 0xC0 == 0x80 { start -= 1 }
    let length =
      switch bytes[start] {
      case 0xC2...0xDF: 2
      case 0xE0...0xEF: 3
      case 0xF0...0xF4: 4
      default: 1
      }
    return start > 0 && start + length > bytes.count ? start : bytes.count
  }

  private mutating func add(
    _ stream: OutputLine.Stream, _ bytes: ArraySlice<UInt8>, isEnded: Bool, _ time: Instant,
    _ now: Monotonic
  ) {
    var shown = bytes
    if isEnded, shown.last == UInt8(ascii: "\r") { shown.removeLast() }
    // Repairs invalid UTF-8. NUL is replaced, because it would end the text on its way.
    let text =
      shown.contains(0)
      ? String(decoding: shown.map { $0 == 0 ? UInt8(ascii: "?") : $0 }, as: UTF8.self)
      : String(decoding: shown, as: UTF8.self)
    put(stream, text, UInt64(bytes.count) + (isEnded ? 1 : 0), 0, time, now)
    if stream == .error {
      var plain = PlainText.line(text)
      // Control sequences may have stood in the middle of a secret.
      if plain.utf8.count < text.utf8.count { plain = masker.mask(plain) }
      if plain.contains(where: { !$0.isWhitespace }) { noteError(plain) }
    }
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
