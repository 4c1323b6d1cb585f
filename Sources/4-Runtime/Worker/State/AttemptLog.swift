import Masking
import Units

/// Buffers an attempt's output as lines until they are sent. The buffer is bounded, because the
/// supervisor reads ahead in the handler's streams only as far as `HandlerLimits.unconsumedOutput`
/// allows.
///
/// Nothing is discarded up to the log's limit. A longer log keeps its beginning and its end. Lines
/// are masked before the middle is cut out, so the cut cannot expose part of a secret.
struct AttemptLog: Sendable {
  /// Longer lines are split into pieces of this many bytes.
  static let maxLine = 16 << 10
  /// A line that is repeatedly redrawn, such as a progress bar, is sent in its current state after
  /// this time.
  static let redrawing = TimeSpan.seconds(1)

  /// After a gap, this many bytes of a stream are masked but not shown, so that the masker knows
  /// whether the rest begins inside a secret or a private key.
  static let maskingContext = 64 << 10
  /// Once the newest lines have been held back for this long, a message explains the delay to
  /// anyone who is following the log.
  static let tailNoticeDelay = TimeSpan.seconds(2)
  /// The space reserved for the line that reports a gap.
  private static let maxGapLineBytes: UInt64 = 112

  private let limit: UInt64
  /// The part of the limit that is reserved for the end of the log.
  private let tailBytes: UInt64
  private let keepsEnd: Bool
  /// Set once the beginning of the log is full.
  private var tail: LogTail?
  /// The time at which `announceTail` will add its message.
  private(set) var tailNoticeAt: Monotonic?
  /// The number of bytes of `maskingContext` that each stream still has to skip.
  private var pendingContext: [OutputLine.Stream: Int] = [:]
  private var isClosed = false
  /// Whether the handler has written anything.
  private(set) var hasOutput = false

  /// The masker, which must be set before the first output. Offsets and sizes count masked bytes.
  var masker = Masker()
  private var masked: [OutputLine.Stream: MaskedStream] = [:]
  /// The number of bytes removed by masking or moved to the tail since the last `takeRemovedBytes`.
  private var removedBytes: UInt64 = 0
  private var lastOutput = Instant.epoch
  private var lines: [OutputLine] = []
  /// Lines before this index have been dequeued.
  private var first = 0
  private(set) var waitingWireSize: UInt64 = 0
  /// The arrival time of the oldest waiting line, or nil if no line is waiting.
  private(set) var oldest: Monotonic?
  private var unfinished: [OutputLine.Stream: Unfinished] = [:]
  /// The number of output bytes that all lines so far represent.
  private var offset: UInt64 = 0
  /// The number of output bytes that the dequeued lines represent, excluding rejected lines.
  private var sent: UInt64 = 0
  /// The number of bytes that the server has rejected since the last line was dequeued.
  private var refused: UInt64 = 0
  private(set) var dropped: UInt64 = 0
  /// The last non-blank line of standard error, which most likely says what went wrong.
  private(set) var lastError = ""
  /// The last line of standard error that begins with an exception name, such as `TypeError:`.
  private var lastException = ""
  /// Whether a line of either stream has ended with `fullDisk`.
  private var mentionsFullDisk = false
  private static let fullDisk = "No space left on device"

  private var totalRefused: UInt64 = 0

  /// The number of output bytes that the server has received or will receive.
  var kept: UInt64 { offset - totalRefused }
  /// The number of bytes of `kept` that have not been dequeued yet, excluding unfinished lines.
  var waitingBytes: UInt64 { kept - sent }

  private struct Unfinished: Hashable, Sendable {
    var bytes: Bytes = []
    var time: Instant
    var since: Monotonic
    /// Whether the line contains a carriage return, as progress bars do.
    var isRedrawn = false

    /// The time at which the line is sent in its current state.
    var due: Monotonic? { isRedrawn && !bytes.isEmpty ? since + AttemptLog.redrawing : nil }
  }

  /// - Parameter keepsEnd: false if the attempt is stopped at the limit. Space is then reserved
  ///   only for the line that reports this.
  init(limit: ByteCount = ByteCount(UInt64.max), keepsEnd: Bool = true) {
    self.limit = limit.rawValue
    self.keepsEnd = keepsEnd
    tailBytes = keepsEnd ? AttemptLog.tailBytes(of: limit) : min(256, limit.rawValue / 2)
  }

  /// Returns the space reserved for the end of the log. It is small, because the end is sent after
  /// the handler has exited and delays the attempt's end report.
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

  /// Records that `bytes` of a stream were lost before the output that follows.
  mutating func skip(_ stream: OutputLine.Stream, bytes: UInt64, now: Monotonic) {
    if var masking = masked.removeValue(forKey: stream) {
      split(stream, masking.close(isCut: true), lastOutput, now)
    }
    // An unfinished line may be the only content at the beginning of the log.
    var line = unfinished.removeValue(forKey: stream) ?? Unfinished(time: lastOutput, since: now)
    if !line.bytes.isEmpty { addPiece(stream, &line, now) }
    cut(bytes + UInt64(line.bytes.count))
    pendingContext[stream] = AttemptLog.maskingContext
  }

  /// Closes the beginning of the log, and counts `bytes` and all held-back lines as omitted.
  mutating func cut(_ bytes: UInt64) {
    if tail == nil { tail = LogTail() }
    tail?.dropAll(and: bytes)
  }

  /// Returns and resets `removedBytes`. No waiting line represents these bytes, so they are
  /// acknowledged to the supervisor separately.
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

  /// Adds the unfinished lines at the end of the attempt.
  /// - Parameter isCut: whether the output may end in the middle of a secret.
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
      """
      some lines (\(unchecked)) were masked entirely, because the masking rules are too \
      expensive to evaluate or this worker cannot parse one of them
      """, at: lastOutput, now: now)
  }

  /// Adds the current state of repeatedly redrawn lines, once a second.
  mutating func showRedrawn(now: Monotonic) {
    for (stream, line) in unfinished {
      if let due = line.due, now >= due { showRedrawn(stream, now) }
    }
  }

  /// Adds the redrawn lines of other streams, so that they appear before a line that was printed
  /// later.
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

  /// The time at which `showRedrawn` will next add a line.
  var redrawnAt: Monotonic? { unfinished.values.compactMap(\.due).min() }

  /// Adds a message from the worker. While the attempt is running, the message goes ahead of the
  /// held-back lines.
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

  /// Tells anyone who is following the log why no more lines appear.
  mutating func announceTail(now: Monotonic) {
    guard let due = tailNoticeAt, now >= due else { return }
    tailNoticeAt = nil
    addSystemLine(
      """
      the log is close to its limit of \(ByteCount(limit)); the last lines will appear when the \
      attempt ends
      """,
      at: lastOutput, now: now)
  }

  /// Adds the held-back lines, preceded by a line that says how much was omitted. Nothing may be
  /// added afterwards.
  mutating func finish(now: Monotonic) {
    guard var tail = tail.take() else { return }
    tailNoticeAt = nil
    let capacity = limit - offset
    tail.trim(to: capacity)
    if tail.dropped > 0 {
      tail.trim(to: capacity - min(capacity, AttemptLog.maxGapLineBytes))
      tail.dropPartialCharacter()
      let text =
        """
        \(tail.dropped) bytes of output were omitted here because the log is limited to \
        \(ByteCount(limit))
        """
      let time = tail.lines.first?.time ?? lastOutput
      put(.system, text, UInt64(text.utf8.count) + 1, tail.dropped, time, now)
      dropped += tail.dropped
    }
    for line in tail.lines { put(line, now) }
  }

  // MARK: Lines

  /// Adds an unfinished line up to its last complete character.
  private mutating func addPiece(
    _ stream: OutputLine.Stream, _ line: inout Unfinished, _ now: Monotonic
  ) {
    let end = AttemptLog.end(of: line.bytes[...])
    add(stream, line.bytes[..<end], isEnded: false, line.time, now)
    line.bytes.removeFirst(end)
    line.since = now
  }

  /// Returns the index after the last complete character, or the end index if there is none.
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
    if bytes.last == UInt8(ascii: "e"), bytes.reversed().starts(with: Self.fullDisk.utf8.reversed())
    {
      mentionsFullDisk = true
    }
    if stream == .error {
      let text = AttemptLog.text(of: line)
      var plain = TerminalText.line(text)
      // A control sequence may have split a secret, so mask the line again.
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
    // Repairs invalid UTF-8. NUL is replaced too, because it would truncate the text in transit.
    return shown.contains(0)
      ? String(decoding: shown.map { $0 == 0 ? UInt8(ascii: "?") : $0 }, as: UTF8.self)
      : String(decoding: shown, as: UTF8.self)
  }

  private mutating func put(_ line: LogTail.Line, _ now: Monotonic) {
    put(line.stream, AttemptLog.text(of: line), line.size, 0, line.time, now)
  }

  /// `lastError`, together with a full disk that another line has mentioned. Otherwise a script that
  /// redirects its errors, or ends with a summary, would seem to fail for its usual reason.
  var errorSummary: String {
    guard mentionsFullDisk, !lastError.contains(Self.fullDisk) else { return lastError }
    return lastError.isEmpty
      ? Self.fullDisk : "\(lastError) (the output also says: \(Self.fullDisk))"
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

  /// Removes and returns the oldest lines: at least one if any is waiting, and at most about
  /// `limit` bytes on the wire. A message from the worker begins a new part, so that a server that
  /// has no space for the message still stores the lines before it.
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

  /// Accounts for a part that the server will never store. The offsets of later parts shift down.
  mutating func drop(_ part: LogPart) {
    sent -= part.size
    refused += part.size + part.dropped
    totalRefused += part.size
    dropped += part.size
  }
}
