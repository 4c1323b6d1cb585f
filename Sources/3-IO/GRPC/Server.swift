internal import HTTP2
public import NIOCore
internal import NIOPosix
internal import Units

/// Serves the methods of a `Router` on one event loop: every connection and every handler runs
/// there. Create and use it only on that loop.
public final class Server {
  public let turn: Turn
  public let options: ServerOptions
  let router: Router

  /// Returns fields for the trailers of every response, such as `carillon-node`. Called once for
  /// each call, when it ends.
  public var commonTrailers: (() -> Metadata)?

  /// Called with the address of a peer whose bytes did not match their checksum
  /// (`ChecksummedFrames`).
  public var onAltered: ((String) -> Void)?

  /// Whether the TLS handshakes of this host take priority over others. Called once per connection.
  public var isPreferred: ((_ host: String) -> Bool)?

  /// Called with the client's address and the reason when a TLS handshake fails, or when a client
  /// uses plaintext although only TLS is accepted.
  public var onRefused: ((_ peer: String, _ why: String) -> Void)?

  /// Called when a new connection exceeds `ServerOptions.maxConnections`. Either an idle connection
  /// was closed to make space, or the new one is rejected.
  public var onFull: ((_ isRefused: Bool) -> Void)?

  private enum Phase { case serving, draining, closed }
  private var phase = Phase.serving
  private var listeners: [any Channel] = []
  private var connections: [ServerConnection] = []
  private var whenEmpty: EventLoopPromise<Void>?
  /// The time at which a stopping server drops its remaining connections.
  private var dropAt = Monotonic.distantFuture
  private var nextNumber: UInt64 = 1

  private var ticker: Turn.Ticker?
  let handshakes: HandshakeQueue

  private var accepted: UInt64 = 0
  private var refused: UInt64 = 0
  var callsStarted: UInt64 = 0
  var callsRunning = 0
  var trailerCache = TrailerCache()
  var rejectionCache = RejectionCache()
  private var nextTicked = 0
  var plainResponses: UInt64 = 0
  private var missingTE: UInt64 = 0
  private var ended: [String: UInt64] = [:]

  public init(turn: Turn, router: Router, options: ServerOptions = ServerOptions()) {
    turn.eventLoop.assertInEventLoop()
    self.turn = turn
    self.router = router
    self.options = options
    handshakes = HandshakeQueue(turn)
    ticker = turn.tick { [unowned self] now in ticked(now) }
  }

  /// Starts to listen. The future returns the bound address, with the actual port if port 0 was
  /// requested. May be called for several addresses.
  public func listen(_ address: Address) -> EventLoopFuture<Address> {
    let loop = turn.eventLoop
    let me = NIOLoopBound(self, eventLoop: loop)
    let bound = ServerBootstrap(group: loop, childGroup: loop)
      .serverChannelOption(.backlog, value: 1_024)
      .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
      .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
      .childChannelOption(.allowRemoteHalfClosure, value: true)
      .childChannelOption(
        .writeBufferWaterMark, value: .init(low: 128 << 10, high: 512 << 10)
      )
      .childChannelInitializer { channel in
        channel.eventLoop.makeCompletedFuture { try me.value.accept(channel) }
      }
      .bind(host: address.host, port: address.port)
    return bound.assumeIsolated().map { channel in
      let address = Address(
        host: channel.localAddress?.ipAddress ?? address.host,
        port: channel.localAddress?.port ?? address.port)
      if self.phase == .serving {
        self.listeners.append(channel)
      } else {
        channel.close(promise: nil)
      }
      return address
    }.nonisolated()
  }

  /// Serves a connection, which may be an in-memory channel.
  package func accept(_ channel: any Channel) throws {
    guard phase == .serving, connections.count < options.maxConnections || makeRoom() else {
      refused += 1
      channel.close(promise: nil)
      return
    }
    accepted += 1
    let remote = channel.remoteAddress
    let peer = Address(host: remote?.ipAddress ?? "unknown", port: remote?.port ?? 0)
    let connection = ServerConnection(
      server: self, number: nextNumber, peer: peer.description, now: turn.now)
    nextNumber += 1
    connection.index = connections.count
    connections.append(connection)
    switch options.security {
    case .plaintext:
      try channel.pipeline.syncOperations.addHandler(ChecksummedFrames(detectingFor: connection))
    case .tls(let credentials, alsoPlaintext: let alsoPlaintext):
      // NIOSSL keeps a buffer as large as the largest burst that it has read.
      try channel.syncOptions?.setOption(.maxMessagesPerRead, value: 1)
      try channel.pipeline.syncOperations.addHandler(
        TransportDetector(connection, host: peer.host, credentials, alsoPlaintext: alsoPlaintext))
    }
    try connection.attach(to: channel)
  }

  /// Closes the connection that has been idle for the longest time. Its client reconnects for its
  /// next call, so a client that hoards idle connections cannot lock out active ones.
  private func makeRoom() -> Bool {
    // Connections that are being closed still count for a moment.
    let isFull = connections.count >= options.maxConnections + Server.maxClosing
    let maxIdle =
      isFull ? nil : connections.lazy.filter(\.isIdle).min { $0.idleSince < $1.idleSince }
    maxIdle?.close()
    onFull?(maxIdle == nil)
    return maxIdle != nil
  }

  /// The number of closing connections that may be open beyond `maxConnections`.
  private static let maxClosing = 64

  func remove(_ connection: ServerConnection) {
    guard connection.index >= 0 else { return }
    let last = connections.count - 1
    if connection.index != last {
      connections[last].index = connection.index
      connections[connection.index] = connections[last]
    }
    connections.removeLast()
    connection.index = -1
    completeIfEmpty()
  }

  private func completeIfEmpty() {
    guard phase != .serving, connections.isEmpty else { return }
    phase = .closed
    whenEmpty?.succeed(())
    whenEmpty = nil
  }

  /// Checks the timeouts of the next group of connections, so that each is checked at least about
  /// once a second.
  private func ticked(_ now: Monotonic) {
    if nextTicked >= connections.count { nextTicked = 0 }
    let some = connections[nextTicked...].prefix(max(256, connections.count / 10 + 1))
    nextTicked = some.endIndex
    for connection in some { now < dropAt ? connection.ticked(now) : connection.drop() }
  }

  /// How long a stopping server waits for its last bytes to be delivered. An unreachable peer would
  /// otherwise delay it for the whole stall timeout.
  private static let closingTime = TimeSpan.seconds(2)

  /// Stops accepting connections and drains the open ones: each gets a first GOAWAY, and the final
  /// one after the answer to a PING or 10 s. Open calls may continue for `options.drainGrace`; then
  /// their connections are closed. The future succeeds when the last connection is closed, which is
  /// `closingTime` after that grace at the latest.
  public func drain() -> EventLoopFuture<Void> {
    stopListening()
    if phase == .serving { phase = .draining }
    let all = connections
    for connection in all {
      connection.now = turn.now
      connection.beginDrain()
    }
    return closedFuture(within: options.drainGrace + Server.closingTime)
  }

  /// Closes everything now; handlers receive `onCancel(.connection)`.
  public func close() -> EventLoopFuture<Void> {
    stopListening()
    if phase == .serving { phase = .draining }
    let all = connections
    for connection in all { connection.close() }
    return closedFuture(within: Server.closingTime)
  }

  private func stopListening() {
    for listener in listeners { listener.close(promise: nil) }
    listeners = []
  }

  private func closedFuture(within duration: TimeSpan) -> EventLoopFuture<Void> {
    dropAt = min(dropAt, turn.now + duration)
    let promise = whenEmpty ?? turn.eventLoop.makePromise()
    whenEmpty = promise
    completeIfEmpty()
    return promise.futureResult
  }

  // MARK: Counting

  func count(_ request: RequestHead) {
    if !request.hasTE { missingTE += 1 }
  }

  func altered(_ peer: String) {
    countEnd("altered")
    onAltered?(peer)
  }

  /// Reports that no TLS connection could be established with `peer`.
  func reportRefused(_ peer: String, _ why: String) {
    countEnd("tls")
    onRefused?(peer, why)
  }

  func countEnd(_ budget: String) { ended[budget, default: 0] += 1 }

  /// The counts since the start.
  public var counters: ServerCounters {
    var counters = ServerCounters()
    counters.connectionsAccepted = accepted
    counters.connectionsRefused = refused
    counters.connectionsOpen = connections.count
    counters.callsStarted = callsStarted
    counters.callsRunning = callsRunning
    counters.plainResponses = plainResponses
    counters.missingTE = missingTE
    counters.ended = ended.sorted { $0.key < $1.key }.map { (budget: $0.key, count: $0.value) }
    return counters
  }

  /// Returns `duration` ±10%, so that connections that were opened together do not end together
  /// (grpc/grpc-java#5366).
  static func jittered(_ duration: TimeSpan) -> TimeSpan {
    let tenth = duration.microseconds / 10
    return .microseconds(duration.microseconds + Int64.random(in: -tenth...tenth))
  }
}
