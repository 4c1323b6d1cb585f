internal import Units

/// Limits how much work a peer may cause with frames that belong to no useful request. Each budget
/// is a token bucket: useful work and time refill it, and an empty one ends the connection with
/// ENHANCE_YOUR_CALM and the budget's name. The budgets apply during a drain too.
///
/// | budget | counts | starts with | is refilled by |
/// |---|---|---|---|
/// | resets | RST_STREAM on open streams; RST_STREAM we must send for the peer's errors | 2,000 | 100/s, 1 per 2 responses |
/// | empty_data | DATA without payload or END_STREAM | 1,000 | 10/s, 1 per DATA with payload |
/// | window_updates | WINDOW_UPDATE | 2,000, holds 50,000 | 100/s, 10 per request, 10 per DATA sent and 1 per 8 bytes in it |
/// | priorities | PRIORITY, PRIORITY_UPDATE | 1,000 | 10/s, 2 per request |
/// | pings | PING without ACK | 1,000 | 1/s, 2 per HEADERS or DATA sent |
/// | settings | SETTINGS | 100 | 1/s |
/// | unknown_frames | frames of unknown kinds | 200 | 1/s, 1 per request |
/// | closed_streams | frames on ended streams | 4,000 | 100/s, 2 per request, 64 per early response |
/// | continuations | CONTINUATION in one block, and the block's bytes | 20; 288 KiB | with each block |
struct FrameBudget {
  /// An exhausted budget or a broken rule. `name` appears in the GOAWAY and in the counters.
  struct Violation: Error, Hashable {
    var name: String
    var code: ErrorCode = .enhanceYourCalm
  }

  private struct Bucket {
    var level: Int
    let capacity: Int
    let perSecond: Int

    init(_ level: Int, holds capacity: Int? = nil, perSecond: Int) {
      self.level = level
      self.capacity = capacity ?? level
      self.perSecond = perSecond
    }

    mutating func refill(_ count: Int) { level = min(level + count, capacity) }
    /// Takes one token. Returns false if the bucket was empty.
    mutating func consume() -> Bool {
      level -= 1
      return level >= 0
    }
  }

  /// The limits of one header block. They allow `Limits.hardHeaderList` in frames of 16 KiB, so
  /// that too much metadata fails only its own call and not the others on the connection.
  static let maxContinuations = 20
  static let maxHeaderBlock = 288 << 10

  private var resets = Bucket(2_000, perSecond: 100)
  private var emptyData = Bucket(1_000, perSecond: 10)
  /// This budget is large because a client may send a WINDOW_UPDATE for each message that it reads
  /// from a large DATA frame.
  private var windowUpdates = Bucket(2_000, holds: 50_000, perSecond: 100)
  private var priorities = Bucket(1_000, perSecond: 10)
  private var pings = Bucket(1_000, perSecond: 1)
  private var settings = Bucket(100, perSecond: 1)
  private var unknown = Bucket(200, perSecond: 1)
  private var closedStreams = Bucket(4_000, perSecond: 100)
  private var continuations = 0
  private var headerBlock = 0
  private var answers = 0
  /// The last 64 streams that ended before the peer had sent END_STREAM, in a ring buffer.
  private var endedEarly: [Int32] = []
  private var oldestEnded = 0
  private var refilled: Monotonic
  /// The highest stream id in any HEADERS frame.
  private(set) var highestStream: Int32 = 0
  /// The highest stream id when the current read burst began. Streams above it may be open although
  /// libnghttp2 does not know them yet.
  private var knownStream: Int32 = 0

  /// Streams that the peer opened in the current burst, and streams that it reset. Their number is
  /// limited by what fits into one read.
  private var begun: [Int32] = []
  private var resetByPeer: [Int32] = []

  init(now: Monotonic) { refilled = now }

  /// Call before the frames of one read. Refills the buckets for the time that has passed.
  mutating func beginBurst(now: Monotonic) {
    knownStream = highestStream
    begun.removeAll(keepingCapacity: true)
    resetByPeer.removeAll(keepingCapacity: true)
    let elapsed = (now - refilled).microseconds / 1_000_000
    if elapsed < 1 { return }
    refilled = refilled + .seconds(elapsed)
    let seconds = Int(min(elapsed, 3_600))
    resets.refill(resets.perSecond * seconds)
    emptyData.refill(emptyData.perSecond * seconds)
    windowUpdates.refill(windowUpdates.perSecond * seconds)
    priorities.refill(priorities.perSecond * seconds)
    pings.refill(pings.perSecond * seconds)
    settings.refill(settings.perSecond * seconds)
    unknown.refill(unknown.perSecond * seconds)
    closedStreams.refill(closedStreams.perSecond * seconds)
  }

  /// Counts one frame from the peer. `isOpen` tells whether the session knows a stream.
  mutating func count(
    _ frame: FrameHeader, isOpen: (Int32) -> Bool
  ) throws(Violation) {
    switch frame.kind {
    case FrameHeader.Kind.data:
      if frame.length > 0 {
        emptyData.refill(1)
      } else if frame.flags & FrameHeader.endStream == 0, !emptyData.consume() {
        throw Violation(name: "empty_data")
      }
      if frame.stream <= knownStream, !isOpen(frame.stream), !closedStreams.consume() {
        throw Violation(name: "closed_streams")
      }
    case FrameHeader.Kind.headers: try countHeaders(frame, isOpen: isOpen)
    case FrameHeader.Kind.continuation:
      continuations += 1
      headerBlock += frame.length
      if continuations > FrameBudget.maxContinuations || headerBlock > FrameBudget.maxHeaderBlock {
        throw Violation(name: "continuations")
      }
    case FrameHeader.Kind.resetStream:
      if frame.stream > knownStream || isOpen(frame.stream) {
        resetByPeer.append(frame.stream)
        try countReset()
      } else if !closedStreams.consume() {
        throw Violation(name: "closed_streams")
      }
    case FrameHeader.Kind.windowUpdate:
      if !windowUpdates.consume() { throw Violation(name: "window_updates") }
    case FrameHeader.Kind.priority, 0x10:
      if !priorities.consume() { throw Violation(name: "priorities") }
    case FrameHeader.Kind.ping:
      if frame.flags & FrameHeader.acknowledgement == 0, !pings.consume() {
        throw Violation(name: "pings")
      }
    case FrameHeader.Kind.settings:
      if !settings.consume() { throw Violation(name: "settings") }
    case FrameHeader.Kind.goAway, FrameHeader.Kind.pushPromise: break
    default:
      if !unknown.consume() { throw Violation(name: "unknown_frames") }
    }
  }

  private mutating func countHeaders(
    _ frame: FrameHeader, isOpen: (Int32) -> Bool
  ) throws(Violation) {
    continuations = 0
    headerBlock = frame.length
    if frame.stream > highestStream {
      highestStream = frame.stream
      begun.append(frame.stream)
      windowUpdates.refill(10)
      priorities.refill(2)
      unknown.refill(1)
      closedStreams.refill(2)
    } else if resetByPeer.contains(frame.stream) {
      // Section 5.1: the peer may send nothing more on a stream that it has reset.
      throw Violation(name: "closed_stream", code: .streamClosed)
    } else if frame.stream > knownStream {
      // Either trailers in the same read that opened the stream, or an id that is lower than an
      // earlier one.
      if !begun.contains(frame.stream) {
        throw Violation(name: "stream_ids", code: .protocolError)
      }
    } else if !isOpen(frame.stream) {
      // RFC 9113, section 5.1.1: ids only grow. Trailers may still arrive after we have ended their
      // stream early; libnghttp2 ignores those.
      guard endedEarly.contains(frame.stream) else {
        throw Violation(name: "stream_ids", code: .protocolError)
      }
      if !closedStreams.consume() { throw Violation(name: "closed_streams") }
    }
  }

  /// Counts a reset, by either side, that wasted our work.
  mutating func countReset() throws(Violation) {
    if !resets.consume() { throw Violation(name: "resets") }
  }

  /// Records that we wrote a HEADERS frame, or a DATA frame with `data` bytes.
  mutating func wroteFrame(data: Int?) {
    pings.refill(2)
    if let data { windowUpdates.refill(10 + data / 8) }
  }

  /// Records the end of a stream. `isGood` means that it got a complete response. `isEarly` means
  /// that it ended before the peer's END_STREAM, so more of its frames may still arrive.
  mutating func ended(_ stream: Int32, isGood: Bool, isEarly: Bool) {
    if isGood {
      answers += 1
      if answers & 1 == 0 { resets.refill(1) }
    }
    guard isEarly else { return }
    if isGood { closedStreams.refill(64) }
    if endedEarly.count < 64 {
      endedEarly.append(stream)
    } else {
      endedEarly[oldestEnded] = stream
      oldestEnded = (oldestEnded + 1) & 63
    }
  }
}
