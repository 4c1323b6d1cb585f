internal import CNghttp2
public import NIOCore
public import Units

/// One HTTP/2 connection (RFC 9113): an nghttp2 session on a NIO channel, confined to the channel's
/// event loop. The protocol above subclasses it, for the server and for the client.
///
/// Received bytes go to the session at once. `flush` collects the session's output in one buffer
/// and writes it with one call. The connection requests a flush through `wantsFlush`, and the
/// subclass calls `flush` when the event loop's turn ends.
open class Connection {
  /// The reason why a connection ended.
  public enum End: Hashable, Sendable {
    case endOfFile
    case failed(String)
    /// The pipeline reported `AlteredBytes`.
    case altered
    /// This side ended the connection, with this code and the name of the violated budget or rule.
    case ended(ErrorCode, String)
    /// The connection was drained, or closed by this side without an error.
    case done
    /// The peer did not respond to our ping.
    case silent
  }

  enum Phase { case open, ending, closed }

  public final let isServer: Bool
  public final let limits: Limits
  /// The largest header list that a stream may receive. The value announced in SETTINGS is
  /// `limits.softHeaderList`.
  public final var headerLimit: Int
  /// All streams that are open or wait to be sent, in no particular order.
  public final private(set) var streams: [Stream] = []
  /// CLOCK_BOOTTIME of the last read, which callbacks use instead of reading the clock.
  public final var now: Monotonic
  /// When bytes were last received, and when they were last written.
  public internal(set) final var lastRead: Monotonic
  final var lastProgress: Monotonic
  final var lastAcknowledged: UInt64 = 0
  /// Whether the peer's first SETTINGS frame has arrived, which makes the connection usable.
  public internal(set) final var isReady = false
  /// Whether the peer has acknowledged our SETTINGS, and therefore knows our stream limit.
  public internal(set) final var settingsAcknowledged = false
  public internal(set) final var receivedGoAway = false
  /// Set by the subclass while a call of `flush` is pending. `flush` clears it.
  public final var awaitsFlush = false
  /// Whether the socket accepts more bytes.
  public final var isWritable: Bool { context?.channel.isWritable ?? false }

  final var phase = Phase.open
  final var context: ChannelHandlerContext?
  final var output = ByteBuffer()
  final var budget: FrameBudget
  final var scanner: FrameScanner
  final var continuedHeaders: ContinuedHeaders?
  final var strikes: PingStrikes
  final var keepalive: Keepalive
  final var drain = Drain.none
  /// A violation by the peer that a callback found. It is handled when the session returns.
  final var fault: FrameBudget.Violation?
  /// The stream whose header block is being received.
  final var receiving: Stream?
  /// Decoded size of the header block being received (RFC 9113, section 6.5.2).
  final var headerListSize = 0
  /// True during a call into libnghttp2, which is not reentrant.
  final var inSession = false
  final var inBurst = false
  /// Requests that libnghttp2 returned without sending them. Their streams are closed at the end of
  /// the flush.
  final var unsentStreams: [Stream] = []
  /// The reason why this side ends the connection: its own error, or the one in a GOAWAY that
  /// libnghttp2 sent.
  final var ending = End.done
  /// Created in `init`, and freed with the connection. Optional because it needs a pointer to
  /// `self`, which exists only after all fields are set.
  final var box: SessionBox?

  public init(isServer: Bool, limits: Limits, now: Monotonic) {
    self.isServer = isServer
    self.limits = limits
    self.headerLimit = limits.softHeaderList
    self.now = now
    self.lastRead = now
    self.lastProgress = now
    self.budget = FrameBudget(now: now)
    self.scanner = FrameScanner(preface: isServer ? 24 : 0)
    self.strikes = PingStrikes(
      interval: limits.minPingInterval, idleInterval: limits.minIdlePingInterval)
    self.keepalive = Keepalive(limits: limits, now: now)
    unsafe self.box = SessionBox(
      isServer: isServer, owner: Unmanaged.passUnretained(self).toOpaque())
    submitPreface()
  }

  // MARK: Hooks for the subclass

  /// Called when a client opens a stream. Returning nil rejects the stream with REFUSED_STREAM.
  open func makeStream() -> Stream? { nil }
  /// Called when there is output to write. The subclass must call `flush` when the turn ends.
  open func wantsFlush() {}
  /// Called when a burst of reads begins. The subclass should update `now`.
  open func willRead() {}
  /// Called when the session has consumed one read. The subclass may call `flush`.
  open func didRead() {}
  /// Called when the peer's SETTINGS frame has arrived and the connection is usable.
  open func becameReady() {}
  /// Called when the peer announces that it accepts no streams above `last`. May be called more
  /// than once.
  open func goAway(last: Int32, code: ErrorCode, debug: String) {}
  /// Called when this side ends the connection because the peer violated a budget or a rule.
  open func willEnd(_ code: ErrorCode, _ name: String) {}
  /// Called last, when the connection has ended and its streams have been closed.
  open func closed(_ end: End) {}
  /// Called when the socket accepts bytes again, or a flush has freed buffer space in streams.
  open func didFlush() {}

  // MARK: Lifecycle

  /// Adds the connection to `channel`, on its event loop, and sends the preface.
  public final func attach(to channel: any Channel) throws {
    channel.eventLoop.assertInEventLoop()
    try channel.pipeline.syncOperations.addHandler(WireHandler(self))
  }

  /// The number of open streams.
  public final var openStreams: Int { streams.count }
  public final var isOpen: Bool { phase == .open }

  final var session: OpaquePointer {
    guard let box else { preconditionFailure("the connection has no session") }
    return unsafe box.session.pointer
  }

  /// Whether this client has used all of its 2^30 stream ids, so that it can open no more streams.
  public final var isOutOfStreamIDs: Bool {
    unsafe nghttp2_session_get_next_stream_id(session) > UInt32(Int32.max)
  }
  /// Whether this client has opened a stream.
  public final var hasOpenedStream: Bool {
    unsafe nghttp2_session_get_next_stream_id(session) > UInt32(limits.firstStream)
  }

  private func submitPreface() {
    if !isServer, limits.firstStream > 1 {
      // Fails with NGHTTP2_ERR_INVALID_ARGUMENT for an even id.
      let set = unsafe nghttp2_session_set_next_stream_id(session, limits.firstStream)
      precondition(
        set == 0, "a client's stream ids must be odd, but the first is \(limits.firstStream)")
    }
    var settings = [
      nghttp2_settings_entry(
        settings_id: Int32(NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE.rawValue),
        value: UInt32(limits.streamWindow)),
      nghttp2_settings_entry(
        settings_id: Int32(NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE.rawValue),
        value: UInt32(limits.softHeaderList)),
    ]
    settings.append(
      isServer
        ? nghttp2_settings_entry(
          settings_id: Int32(NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS.rawValue),
          value: limits.maxConcurrentStreams)
        : nghttp2_settings_entry(
          settings_id: Int32(NGHTTP2_SETTINGS_ENABLE_PUSH.rawValue), value: 0))
    // Both calls fail only if memory runs out or if our own arguments are invalid.
    let submitted = unsafe nghttp2_submit_settings(
      session, UInt8(NGHTTP2_FLAG_NONE.rawValue), settings, settings.count)
    precondition(submitted == 0, "invalid SETTINGS: \(Session.text(Int(submitted)))")
    let widened = unsafe nghttp2_session_set_local_window_size(
      session, UInt8(NGHTTP2_FLAG_NONE.rawValue), 0, limits.connectionWindow)
    precondition(widened == 0, "invalid connection window: \(Session.text(Int(widened)))")
  }

  final func add(_ stream: Stream, id: Int32) {
    stream.id = id
    stream.connection = self
    stream.listIndex = streams.count
    streams.append(stream)
  }

  final func remove(_ stream: Stream) {
    guard stream.listIndex >= 0 else { return }
    let last = streams.count - 1
    if stream.listIndex != last {
      let moved = streams[last]
      streams[stream.listIndex] = moved
      moved.listIndex = stream.listIndex
    }
    streams.removeLast()
    stream.listIndex = -1
  }
}

/// Holds the noncopyable session for the class above.
final class SessionBox {
  let session: Session

  init(isServer: Bool, owner: UnsafeMutableRawPointer) {
    unsafe session = Session(isServer: isServer, owner: owner)
  }
}
