import GRPC
import Messages
import NIOCore
import Raft
import Units

/// The connections from this node to another one. The first carries one long-lived stream of Raft
/// messages. The second is opened on first use and carries calls and snapshots, so that they never
/// delay a heartbeat.
///
/// The connection reconnects automatically, and opens a new stream each time. Messages are not
/// queued while there is no connection, because Raft resends what matters. Nothing is sent on a new
/// connection until the peer's release is known, because an old node would store what it receives.
final class PeerLink {
  let peer: NodeID
  let address: Address
  /// The maximum number of bytes queued for the peer. Further messages are dropped.
  let limit: Int
  private let turn: Turn
  let options: ClientOptions
  private let versions: PeerVersions
  private let handshake: () -> Metadata
  private let connection: ClientConnection
  private let callConnections = CallConnections()
  private var stream: ClientCall?
  private var isAccepted = false
  /// Whether the peer has ever accepted a stream of this link, and therefore receives pulses.
  private(set) var hasBeenAccepted = false
  /// Whether the current connection is known to lead to a release that this build works with.
  private(set) var isPeerSupported = false
  private var isClosed = false
  /// The number of the newest stream; events of older ones are ignored.
  private var streamNumber = 0
  /// Whether the current connection carried a stream that was not ended cleanly.
  private var hasUnfinishedStream = false
  /// Whether messages were dropped since the last `onDropped`.
  private var hasDropped = false
  /// Whether the current connection has ever been ready.
  private var wasReady = false
  /// Why the last attempt to connect failed; nil if it succeeded.
  private var lastFailure: ClientConnection.Reason?
  /// The reason why connecting fails, set once two consecutive attempts have failed for that
  /// reason. A single failure may only mean that the peer was starting or stopping.
  private(set) var connectFailure: ClientConnection.Reason?

  /// The last heartbeat sent, or the last response to one.
  private var lastHeartbeat: Message?
  /// Set during `repeatHeartbeat`, in which no handler may be called.
  private var isRepeating = false
  private var nextPaddingAt = Monotonic.zero

  /// Called when the stream of Raft messages breaks without being closed cleanly.
  var onLost: ((PeerLink) -> Void)?
  /// Called when messages are dropped.
  var onDropped: ((PeerLink) -> Void)?
  /// Called when the stream is ready, the connection breaks, or the peer rejects the handshake.
  var onState: ((PeerLink, _ refusal: Status?) -> Void)?
  /// Called when the peer's release turns out to be too old, with the result of `PeerVersions.objection`.
  var onTooOld: ((PeerLink, _ objection: String) -> Void)?
  /// Called when received bytes do not match their checksum.
  var onAltered: ((PeerLink) -> Void)?
  /// The last logged reason why the peer refused the stream, or why the stream is not used.
  var lastRefusal: String?
  /// The last logged reason why there is no connection.
  var loggedFailure: String?

  init(
    _ peer: NodeID, at address: Address, turn: Turn, limit: ByteCount, security: ClientSecurity,
    electionTimeout: TimeSpan, versions: PeerVersions, handshake: @escaping () -> Metadata
  ) {
    self.peer = peer
    self.address = address
    self.turn = turn
    self.limit = Int(limit.rawValue)
    options = PeerLink.options(security, electionTimeout: electionTimeout)
    self.versions = versions
    self.handshake = handshake
    connection = ClientConnection(turn: turn, address: address, options: options)
    connection.onEvent = { [weak self] event in self?.handle(event) }
    connection.connect()
  }

  private static func options(_ security: ClientSecurity, electionTimeout: TimeSpan)
    -> ClientOptions
  {
    var options = ClientOptions()
    options.security = security
    options.connectTimeout = max(.seconds(1), electionTimeout)
    options.minBackoff = .milliseconds(10)
    options.maxBackoff = .milliseconds(300)
    // Raft detects a silent peer by its heartbeats.
    options.keepalive = .zero
    options.usesChecksums = true
    options.tcpUserTimeout = max(.seconds(3), electionTimeout * 2)
    options.highWatermark = .mebibytes(4)
    return options
  }

  /// Whether the peer has accepted the stream of Raft messages. A connection alone is not enough,
  /// because a node with another data directory rejects the stream every time.
  var isConnected: Bool { stream != nil && isAccepted }
  /// Whether a call to the peer is likely to arrive.
  var isReachable: Bool { connection.state == .ready }
  /// Whether the link can be closed without interrupting anything.
  var isUnused: Bool { stream == nil && callConnections.openCalls == 0 }

  /// The node name that the peer's certificate must contain. Nil if any node is accepted or TLS is
  /// off.
  var expectedName: String? {
    guard case .tls(_, expects: .node(let name), orPlaintext: _) = options.security else {
      return nil
    }
    return name
  }

  /// Returns the connection for the next call.
  func connectionForCalls() -> ClientConnection { callConnections.connection(open: openForCalls) }

  private func openForCalls() -> ClientConnection {
    var options = self.options
    options.tcpUserTimeout = .zero
    // Servers refuse clients that ping too often while no data flows, so the interval is long.
    options.keepalive = .seconds(11)
    options.keepaliveTimeout = .seconds(5)
    options.maxMessage = .mebibytes(16)
    let made = ClientConnection(turn: turn, address: address, options: options)
    made.connect()
    return made
  }

  func send(_ message: Message, _ payloads: [Bytes]) {
    switch message.body {
    case .heartbeat: lastHeartbeat = message
    case .appendRequest: break
    default:
      if case .heartbeatResponse = message.body { lastHeartbeat = message }
      guard turn.now >= nextPaddingAt else { break }
      // A node that receives only small packets gets no work, so it must not keep or win a majority.
      nextPaddingAt = turn.now + .seconds(1)
      var bytes = PeerMessage.encode(message, payloads: [])
      bytes.appendField(PeerMessage.paddingField, content: Bytes(repeating: 0, count: 1_500))
      return send(bytes)
    }
    guard payloads.contains(where: { $0.count >= PeerMessage.minPart }) else {
      return send(PeerMessage.encode(message, payloads: payloads))
    }
    guard let stream = streamWithRoom(for: payloads.reduce(0) { $0 + $1.count }) else { return }
    stream.send(parts: PeerMessage.checksummedParts(message, payloads: payloads))
  }

  /// Sends one encoded message, or drops it.
  func send(_ message: consuming Bytes) {
    guard let stream = streamWithRoom(for: message.count) else { return }
    stream.send(PeerMessage.checksummed(message))
  }

  /// Returns the stream, or nil if a message of `size` bytes has to be dropped.
  private func streamWithRoom(for size: Int) -> ClientCall? {
    guard let stream, isPeerSupported, stream.bufferedBytes + size <= limit else {
      reportDropped()
      return nil
    }
    hasDropped = false
    return stream
  }

  /// Sends the last heartbeat, or the last response to one, again during a turn. Raft accepts
  /// duplicates.
  func repeatHeartbeat(now: Monotonic) {
    guard var message = lastHeartbeat, let stream, isAccepted else { return }
    switch message.body {
    case .heartbeat(var heartbeat):
      heartbeat.sentAt = now
      message.body = .heartbeat(heartbeat)
    case .heartbeatResponse(var response):
      // An old clock reading would count as a new sample.
      response.clock = .epoch
      message.body = .heartbeatResponse(response)
    default: return
    }
    isRepeating = true
    if stream.bufferedBytes == 0 {
      stream.send(PeerMessage.checksummed(PeerMessage.encode(message, payloads: [])))
    }
    connection.flush()
    isRepeating = false
  }

  private func reportDropped() {
    guard !hasDropped else { return }
    hasDropped = true
    onDropped?(self)
  }

  func close() {
    isClosed = true
    stream = nil
    onLost = nil
    onDropped = nil
    onState = nil
    onTooOld = nil
    onAltered = nil
    connection.close()
    callConnections.close()
  }

  /// Reconnects without waiting. Called when the peer has connected to this node and is therefore
  /// up.
  func reconnect() {
    guard !isClosed else { return }
    connection.connect()
    callConnections.connect()
  }

  /// Replaces the stream, so that the peer receives the current handshake.
  func renewStream() { if stream != nil, connection.state == .ready { openStream() } }

  private func handle(_ event: ClientConnection.Event) {
    guard !isClosed else { return }
    if isRepeating {
      return turn.eventLoop.assumeIsolated().execute { [weak self] in self?.handle(event) }
    }
    switch event {
    case .connected:
      wasReady = true
      isPeerSupported = false
      attemptEnded(nil)
      callConnections.connect()
      openStream()
    case .goAway:
      // A graceful close does not suggest a failure. The old stream is used until the next one is
      // ready.
      hasUnfinishedStream = false
    case .disconnected(let reason):
      attemptEnded(wasReady ? nil : reason)
      wasReady = false
      isPeerSupported = false
      let mayBeDead =
        switch reason {
        case .endOfFile, .reset: hasUnfinishedStream
        case .unreachable, .altered, .goAway, .silent, .protocolError, .local: false
        }
      hasUnfinishedStream = false
      stream = nil
      if mayBeDead { onLost?(self) }
      if reason == .altered { onAltered?(self) }
      onState?(self, nil)
    }
  }

  private func attemptEnded(_ reason: ClientConnection.Reason?) {
    // A peer that is simply down does not count as a connection failure.
    let failure = connection.hasReachedPeer ? reason : nil
    let isRepeated =
      failure == lastFailure
      || failure?.isClosedByPeer == true && lastFailure?.isClosedByPeer == true
    connectFailure = isRepeated ? failure : nil
    lastFailure = failure
  }

  private func openStream() {
    streamNumber += 1
    nextPaddingAt = .zero
    let opened = streamNumber
    hasUnfinishedStream = true
    hasDropped = false
    isAccepted = false
    stream = connection.stream(
      Methods.PeerService.replicate.path, metadata: handshake(),
      handlers: ClientStreamHandlers(
        onMetadata: { [weak self] in self?.streamAccepted(opened, $0) },
        onEnd: { [weak self] in self?.streamEnded(opened, $0) }))
  }

  private func streamAccepted(_ number: Int, _ metadata: Metadata) {
    guard !isClosed, number == streamNumber, stream != nil else { return }
    guard let version = metadata[PeerVersions.machineHeader].flatMap({ UInt32($0) }) else {
      return askForRelease(number)
    }
    useStream(unless: versions.objection(to: version))
  }

  /// Finds out whether a peer that announces no version runs release 0.6.0 or an older one.
  private func askForRelease(_ number: Int) {
    guard !isClosed, number == streamNumber, stream != nil else { return }
    connection.unary(
      Methods.PeerService.join.path, Internal.JoinRequest(onlyAsks: true).encoded(),
      deadline: turn.now + .seconds(2)
    ) { [weak self] reply in
      let answer = reply.status.isOK ? try? Internal.JoinResponse(decoding: reply.message) : nil
      // Deferred, because the reply may arrive during `repeatHeartbeat`.
      self?.turn.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(answer == nil ? 50 : 0))
      { [weak self] in
        guard let self, !isClosed, number == streamNumber, stream != nil else { return }
        guard let answer else { return askForRelease(number) }
        useStream(unless: PeerVersions.objection(to: answer))
      }
    }
  }

  /// The stream to an old node stays open and unused. The node's upgrade ends the connection.
  private func useStream(unless objection: String?) {
    if let objection {
      onTooOld?(self, objection)
      return
    }
    (isPeerSupported, isAccepted, hasBeenAccepted) = (true, true, true)
    onState?(self, nil)
  }

  private func streamEnded(_ number: Int, _ reply: Reply) {
    // Ignores the end of a stream on an older connection, which the peer has drained.
    guard !isClosed, number == streamNumber else { return }
    if isRepeating {
      return turn.eventLoop.assumeIsolated().execute { [weak self] in
        self?.streamEnded(number, reply)
      }
    }
    stream = nil
    if reply.isFromServer {
      hasUnfinishedStream = false
      // An OK status is a clean end.
      onState?(self, reply.status.isOK ? nil : reply.status)
    }
    // The peer refused or replaced the stream, but the connection is up: try again after a pause.
    turn.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(50)) { [weak self] in
      guard let self, !isClosed, stream == nil, connection.state == .ready else { return }
      openStream()
    }
  }
}

extension ClientConnection.Reason {
  /// Whether the peer closed the connection without giving a reason. If it had not read everything,
  /// the close appears as a reset.
  fileprivate var isClosedByPeer: Bool {
    switch self {
    case .endOfFile, .reset: true
    case .unreachable, .altered, .goAway, .silent, .protocolError, .local: false
    }
  }
}
