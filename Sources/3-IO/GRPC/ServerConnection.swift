internal import Certificates
internal import HTTP2
internal import NIOCore
internal import Units

/// One client's connection. It creates the streams and tracks the totals that its limits apply to.
final class ServerConnection: Connection, SecuredConnection {
  let server: Server
  let number: UInt64
  let peer: String
  let host: String
  let isLoopback: Bool
  let maxMessage: Int
  let highWatermark: Int
  private(set) var usesChecksums = false
  private(set) var isEncrypted = false
  /// The certificate that the client presented over TLS.
  private(set) var certificate: ParsedCertificate?
  /// The number of calls that their handlers have not ended yet.
  var running = 0
  /// Bytes of incomplete messages, and of responses not yet handed to the socket.
  var bufferedInput = 0
  private(set) var bufferedOutput = 0
  /// Streams that became writable in the current flush.
  var writable: [ServerStream] = []
  /// The number of repeated rejections (`RejectionCache`) in the current read.
  var rejections = 0
  /// The index of this connection in `Server.connections`.
  var index = -1

  /// When queued output was last sent, or was last added to an empty queue.
  private var lastOutput: Monotonic
  private(set) var idleSince: Monotonic
  private let drainAt: Monotonic
  private let maxIdle: TimeSpan?

  init(server: Server, number: UInt64, peer: String, now: Monotonic) {
    self.server = server
    self.number = number
    self.peer = peer
    let address = Address(peer)
    host = address?.host ?? peer
    isLoopback = address?.isLoopback ?? false
    let options = server.options
    maxMessage = Int(options.maxMessage.rawValue)
    highWatermark = Int(options.highWatermark.rawValue)
    lastOutput = now
    idleSince = now
    maxIdle = options.maxIdle.map { Server.jittered($0) }
    drainAt = options.maxAge.map { now + Server.jittered($0) } ?? .distantFuture
    super.init(isServer: true, limits: options.limits, now: now)
  }

  /// Whether the connection has no calls and has not sent its final GOAWAY.
  var isIdle: Bool { isOpen && openStreams == 0 && running == 0 && finalGoAway == nil }

  /// Called when the peer turns out to use checksums, which only other nodes do.
  func detectedChecksums() {
    usesChecksums = true
    headerLimit += ChecksummedFrames.extraHeaders
  }

  func secured(by certificate: ParsedCertificate?) {
    isEncrypted = true
    self.certificate = certificate
    if certificate?.node != nil { headerLimit += ChecksummedFrames.extraHeaders }
  }

  func notSecured(_ failure: TLSFailure) {
    if !isEncrypted { server.reportRefused(peer, failure.description) }
  }

  override func makeStream() -> HTTP2.Stream? {
    // A handler that is still working on a closed stream counts too (CVE-2023-44487).
    if running >= server.options.maxConcurrentStreams { return nil }
    server.callsStarted += 1
    idleSince = now
    return ServerStream(owner: self)
  }

  override func willRead() { now = server.turn.beganReading() }
  override func wantsFlush() { server.turn.flushAtEnd(self) }

  /// Sends a flood's rejections at once, which frees their streams while they are in the CPU's cache.
  /// If they waited for the end of the turn, a longer turn would make each rejection more expensive.
  override func didRead() {
    defer { rejections = 0 }
    if rejections >= 32 { flush() }
  }

  override func didFlush() {
    if writable.isEmpty { return }
    let streams = writable
    writable = []
    for stream in streams {
      stream.awaitsWritable = false
      if stream.isWritable { stream.becameWritable() }
    }
  }

  func accountOutput(_ count: Int) {
    if bufferedOutput == 0 || count < 0 { lastOutput = now }
    bufferedOutput += count
  }

  override func willEnd(_ code: ErrorCode, _ name: String) { server.countEnd(name) }
  override func closed(_ end: End) {
    if end == .altered { server.altered(peer) }
    server.remove(self)
  }

  func ticked(_ time: Monotonic) {
    now = time
    tick()
    guard isOpen else { return }
    if bufferedOutput > highWatermark, time - lastOutput >= server.options.maxUnread {
      return end(.enhanceYourCalm, "zero_window")
    }
    if let since = finalGoAway {
      if time - since >= server.options.drainGrace { close() }
      return
    }
    if openStreams > 0 { idleSince = time }
    if time >= drainAt { return beginDrain() }
    if let maxIdle, time - idleSince >= maxIdle { beginDrain() }
  }
}

extension ChecksummedFrames {
  /// Creates the handler for a plaintext server connection, whose peer may be another node.
  convenience init(detectingFor connection: ServerConnection) {
    self.init(isServer: true)
    onDetected = { [unowned connection] in connection.detectedChecksums() }
  }
}

extension ServerOptions {
  fileprivate var limits: Limits {
    var limits = Limits()
    limits.maxConcurrentStreams = UInt32(clamping: maxConcurrentStreams)
    limits.streamWindow = Int32(clamping: streamWindow.rawValue)
    limits.connectionWindow = Int32(clamping: connectionWindow.rawValue)
    limits.keepalive = keepalive
    limits.pingTimeout = keepaliveTimeout
    limits.minPingInterval = minPingInterval
    limits.minIdlePingInterval = minIdlePingInterval
    return limits
  }
}
