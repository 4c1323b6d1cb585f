internal import Glibc
internal import HTTP2
internal import NIOCore
internal import NIOPosix
public import Units

/// An HTTP/2 connection to one address. It reconnects with back-off after a loss. Create and use it
/// on one event loop. The caller chooses among addresses and retries calls.
public final class ClientConnection {
  public enum State: Hashable, Sendable {
    /// `connect` has not been called yet, or the connection was lost while `options.reconnects` is
    /// false.
    case idle
    case connecting
    /// Calls are sent at once.
    case ready
    /// The server sent GOAWAY: running calls continue, new ones wait for the next connection.
    case draining
    /// Waiting to connect again.
    case backingOff
    /// `close` was called.
    case closed
  }

  public let turn: Turn
  public let address: Address
  public let options: ClientOptions
  public private(set) var state: State = .idle
  /// Called on the loop after `state` changed.
  public var onEvent: ((Event) -> Void)?
  /// Whether each new connection carries only probes until `trust` is called.
  public var needsTrust = false
  public var isTrusted: Bool { !needsTrust || state == .ready && trustedAttempt == attempt }
  private var (probedAttempt, trustedAttempt) = (0, 0)

  /// The connection for new calls, set as soon as its socket is open.
  private var transport: ClientTransport?
  /// Earlier connections that accept no new calls but still have running ones.
  private var draining: [ClientTransport] = []
  private var ticker: Turn.Ticker?
  /// Counts attempts, to recognize the result of an abandoned one.
  private var attempt = 0
  private var connectingSince = Monotonic.zero
  private var retryAt = Monotonic.distantFuture
  /// Whether the current backoff follows a GOAWAY on a connection without calls, rather than a
  /// failure.
  private var wasEndedIdle = false
  /// Whether the last connection attempt reached the server, which may still have rejected it.
  public private(set) var hasReachedPeer = false
  /// Whether the current attempt uses plaintext because the server does not support TLS. The next
  /// attempt tries TLS again.
  private var isInPlaintext = false
  private var backoff: TimeSpan
  /// The value of `backoff` before the current connection became ready.
  private var earlierBackoff = TimeSpan.zero
  /// The keepalive interval of the next connection, doubled by each `too_many_pings`.
  private(set) var keepalive: TimeSpan
  /// All calls that have not ended. Each stream stores its position here in `callIndex`.
  private var calls: [ClientStream] = []
  /// Calls that wait for a connection, oldest first; ended ones are skipped.
  private var waiting: [ClientStream] = []
  private var lastReason: Reason? { didSet { lastRejection = nil } }
  /// Set if `lastReason` is a TLS failure.
  private var lastRejection: TLSRejection?
  /// The headers for the last path. They are kept since most connections mostly call one method.
  private var lastPath = ""
  private var lastHeaders = HeaderBlock()

  public init(turn: Turn, address: Address, options: ClientOptions = ClientOptions()) {
    turn.eventLoop.assertInEventLoop()
    self.turn = turn
    self.address = address
    self.options = options
    self.backoff = options.minBackoff
    self.keepalive = options.keepalive
    ticker = turn.tick { [unowned self] now in ticked(now) }
  }

  deinit {
    for old in draining { detach(old) }
    if let transport { detach(transport) }
  }

  /// Closes `transport` and removes its reference to this object, which it may outlive.
  private func detach(_ transport: ClientTransport) {
    transport.client = nil
    transport.close()
  }

  /// Writes pending output in the middle of a turn. Do not call it from a callback of this
  /// connection: if the flush finds the connection broken, it calls callbacks before it returns.
  public func flush() { transport?.flush() }

  // MARK: Connecting

  /// Starts to connect, skipping any remaining backoff. Does nothing while connecting, ready or
  /// closed.
  public func connect() {
    switch state {
    case .idle, .backingOff: begin()
    case .draining where transport == nil: begin()
    case .connecting, .ready, .draining, .closed: break
    }
  }

  private func begin() {
    isInPlaintext = false
    connectingSince = turn.now
    dial()
  }

  private func dial() {
    state = .connecting
    attempt += 1
    retryAt = .distantFuture
    wasEndedIdle = false
    hasReachedPeer = false
    let number = attempt
    // 0 selects the system's default.
    let userTimeout = options.tcpUserTimeout.microseconds / 1_000
    ClientBootstrap(group: turn.eventLoop)
      .resolver(HostResolver(address, on: turn.eventLoop))
      .connectTimeout(.microseconds(max(options.connectTimeout.microseconds, 1)))
      .channelOption(.tcpOption(.tcp_nodelay), value: 1)
      .channelOption(
        .tcpOption(NIOBSDSocket.Option(rawValue: TCP_USER_TIMEOUT)), value: Int(userTimeout)
      )
      .channelOption(.allowRemoteHalfClosure, value: true)
      .channelOption(.writeBufferWaterMark, value: .init(low: 128 << 10, high: 512 << 10))
      .connect(host: address.host, port: address.port)
      .assumeIsolated()
      .whenComplete { [self] result in
        guard state == .connecting, attempt == number else {
          if case .success(let channel) = result { channel.close(promise: nil) }
          return
        }
        switch result {
        case .success(let channel): opened(channel)
        case .failure(let error): failed(.unreachable(ClientConnection.text(error)))
        }
      }
  }

  static func text(_ error: any Error) -> String {
    if let error = error as? NIOConnectionError,
      let first = error.connectionErrors.first?.error ?? error.dnsAError
    {
      return text(first)
    }
    guard let error = error as? IOError, let message = unsafe strerror(error.errnoCode) else {
      return "\(error)"
    }
    return unsafe String(cString: message).lowercased()
  }

  private func opened(_ channel: any Channel) {
    hasReachedPeer = true
    var limits = Limits()
    limits.streamWindow = Int32(clamping: options.streamWindow.rawValue)
    limits.connectionWindow = Int32(clamping: options.connectionWindow.rawValue)
    limits.keepalive = keepalive
    limits.pingTimeout = options.keepaliveTimeout
    limits.pingsWhenIdle = false
    limits.firstStream = options.firstStream
    let transport = ClientTransport(client: self, limits: limits)
    self.transport = transport
    do {
      try transport.open(channel, to: address, options, inPlaintext: isInPlaintext)
    } catch {
      // The channel closed before the handlers were added.
      self.transport = nil
      channel.close(promise: nil)
      failed(.unreachable("\(error)"))
    }
  }

  func becameReady(_ transport: ClientTransport) {
    guard transport === self.transport, state == .connecting else { return }
    state = .ready
    earlierBackoff = backoff
    backoff = options.minBackoff
    let calls = waiting
    waiting = []
    for call in calls where !call.isEnded {
      if state == .ready { open(call) } else { waiting.append(call) }
    }
    onEvent?(.connected)
  }

  func goAway(_ transport: ClientTransport, code: ErrorCode, debug: String) {
    if code == .enhanceYourCalm, debug == "too_many_pings" {
      // gRPC, proposal A8: ping half as often from now on.
      keepalive = keepalive + keepalive
    }
    guard transport === self.transport else { return }
    // The connection stays open until its last call has ended.
    self.transport = nil
    draining.append(transport)
    if code == .inadequateSecurity { return refused(transport, debug) }
    lastReason = .goAway(transport.goAwayText)
    state = .draining
    onEvent?(.goAway(code: code.rawValue, debug: debug))
    guard state == .draining, options.reconnects || !waiting.isEmpty else { return }
    // Some proxies end a connection after a number of calls and accept the next one at once. A
    // connection that ended without a call needs a back-off, or it could reconnect in an endless
    // loop; the next call connects at once.
    if transport.hasOpenedStream { return begin() }
    reconnect()
    wasEndedIdle = true
  }

  /// Handles a server that only accepts TLS. It will reject the next connection too, so this counts
  /// as a failure to connect.
  private func refused(_ transport: ClientTransport, _ text: String) {
    backoff = earlierBackoff
    let reason = Reason.unreachable(text)
    failed(reason, tls: .misconfigured)
    var status = Status(.unavailable, "\(address): \(reason)")
    status.tlsRejection = TLSRejection(.misconfigured, text)
    let calls = transport.streams
    for case let call as ClientStream in calls {
      call.abort(status, reset: .cancel, wasNotProcessed: true)
    }
  }

  /// Replaces a ready connection that may be stuck or has used all its stream IDs. Running calls
  /// continue on it, and new calls use the next connection.
  public func renew() {
    guard state == .ready, let transport else { return }
    transport.isRetired = true
    self.transport = nil
    draining.append(transport)
    begin()
  }

  func lost(_ transport: ClientTransport, _ reason: Reason) {
    draining.removeAll { $0 === transport }
    if transport === self.transport {
      self.transport = nil
      if state == .ready {
        lastReason = reason
        state = .idle
        onEvent?(.disconnected(reason))
        if state == .idle, options.reconnects { reconnect() }
      } else if transport.failure?.cause == .notTLS, options.security.allowsPlaintext {
        // Retries immediately, within the timeout of the current attempt.
        isInPlaintext = true
        dial()
      } else {
        failed(reason, tls: transport.failure?.rejectionKind)
      }
    } else if state == .draining {
      state = .idle
      onEvent?(.disconnected(reason))
    }
  }

  /// Schedules the next attempt after a loss. `backoff` is then at its minimum, since the peer may
  /// be back already.
  private func reconnect() {
    state = .backingOff
    retryAt = turn.now + jittered(backoff)
    increaseBackoff()
  }

  private func failed(_ reason: Reason, tls kind: TLSRejection.Kind? = nil) {
    guard state != .closed else { return }
    attempt += 1
    lastReason = reason
    if let kind, case .unreachable(let text) = reason { lastRejection = TLSRejection(kind, text) }
    if options.reconnects {
      state = .backingOff
      retryAt = turn.now + jittered(backoff)
      increaseBackoff()
    } else {
      state = .idle
    }
    let calls = waiting
    waiting = calls.filter { $0.waitsForReady && !$0.isEnded && options.reconnects }
    let status = unavailable
    for call in calls where !call.waitsForReady || !options.reconnects {
      call.abort(status, reset: .cancel, wasNotProcessed: true)
    }
    onEvent?(.disconnected(reason))
  }

  private func increaseBackoff() {
    backoff = min(.microseconds(backoff.microseconds * 8 / 5), options.maxBackoff)
  }

  private func jittered(_ duration: TimeSpan) -> TimeSpan {
    let fifth = duration.microseconds / 5
    return .microseconds(duration.microseconds + Int64.random(in: -fifth...fifth))
  }

  private var unavailable: Status {
    let why = lastReason.map(\.description) ?? "not connected"
    var status = Status(.unavailable, "\(address): \(why)")
    status.tlsRejection = lastRejection
    return status
  }

  /// The message for calls that fail because the connection broke.
  var lossText: String { "\(address): the connection was lost" }

  private func ticked(_ now: Monotonic) {
    let old = draining
    for transport in old {
      transport.now = now
      transport.tick()
      if transport.isOpen, transport.isRetired, transport.openStreams == 0 {
        transport.close()
      }
    }
    if let transport {
      transport.now = now
      transport.tick()
    }
    switch state {
    case .backingOff where now >= retryAt: begin()
    case .connecting where now - connectingSince >= options.connectTimeout:
      let transport = transport
      self.transport = nil
      failed(.unreachable("no response within \(options.connectTimeout)"))
      if let transport { detach(transport) }
    default: break
    }
  }

  /// Ends all calls with UNAVAILABLE and closes the connection permanently.
  public func close() {
    if state == .closed { return }
    state = .closed
    lastReason = .local
    let transport = transport
    self.transport = nil
    waiting = []
    let status = unavailable
    let open = calls
    for call in open { call.abort(status, reset: .cancel) }
    let old = draining
    draining = []
    for transport in old { detach(transport) }
    if let transport { detach(transport) }
    // After this nothing on the loop refers to this object, so another thread may release it. A
    // tick during the release would crash on its `unowned` reference.
    ticker = nil
    onEvent?(.disconnected(.local))
  }

  /// The number of running and waiting calls.
  public var openCalls: Int { calls.count }

  /// Whether a new call would share its socket with a stream or a partly received response.
  public var hasTransfer: Bool {
    calls.contains { $0.connection === transport && (!$0.isUnary || $0.receivedPrefixBytes > 0) }
  }

  /// Opens the connection that carried the latest probe to all calls, unless it has been replaced.
  public func trust() { trustedAttempt = probedAttempt }

  // MARK: Calls

  /// Starts a call with one request and at most one response. `completion` is called exactly once,
  /// on the loop, never before this method returns.
  ///
  /// Without a connection, the call waits in a queue of at most `options.maxWaiting` calls. With
  /// `waitForReady` it waits until its deadline at most; otherwise it ends with UNAVAILABLE at the
  /// first failure to connect.
  /// - Parameter deadline: the server receives the time that is left; `.distantFuture` for none.
  /// - Parameter isProbe: whether to send the call without the token, and even before `trust`.
  @discardableResult
  public func unary(
    _ path: String, _ request: Bytes, metadata: Metadata = Metadata(),
    deadline: Monotonic = .distantFuture, waitForReady: Bool = false, isProbe: Bool = false,
    completion: @escaping (Reply) -> Void
  ) -> ClientCall {
    let stream = make(path, metadata, deadline, waitForReady, .unary(completion))
    stream.isProbe = isProbe
    if isProbe { stream.headers = Metadata(stream.headers).removing(["authorization"]).block }
    stream.enqueue(request, .plain)
    stream.isFinishing = true
    start(stream)
    return ClientCall(stream)
  }

  /// Starts a call of any kind. `handlers` are called on the loop, in order, `onEnd` last and once.
  public func stream(
    _ path: String, metadata: Metadata = Metadata(), deadline: Monotonic = .distantFuture,
    waitForReady: Bool = false, handlers: ClientStreamHandlers
  ) -> ClientCall {
    let stream = make(path, metadata, deadline, waitForReady, .stream(handlers))
    start(stream)
    return ClientCall(stream)
  }

  private func make(
    _ path: String, _ metadata: Metadata, _ deadline: Monotonic, _ waitForReady: Bool,
    _ kind: ClientStream.Kind
  ) -> ClientStream {
    if path != lastPath {
      lastPath = path
      lastHeaders = HeaderBlock([
        ":method": "POST", ":scheme": options.security.scheme, ":path": path,
        ":authority": address.description, "te": "trailers", "content-type": "application/grpc",
        "user-agent": options.userAgent, "grpc-accept-encoding": "identity,gzip",
      ])
      if let token = options.token, options.isConfidential(address) {
        lastHeaders.add("authorization", "Bearer " + token.secret, isVolatile: true)
      }
    }
    var headers = lastHeaders
    headers.append(metadata.block)
    let stream = ClientStream(
      client: self, headers: headers, deadline: deadline, waitsForReady: waitForReady, kind: kind)
    stream.callIndex = calls.count
    calls.append(stream)
    return stream
  }

  func remove(_ stream: ClientStream) {
    guard stream.callIndex >= 0 else { return }
    let last = calls.count - 1
    if stream.callIndex != last {
      calls[last].callIndex = stream.callIndex
      calls[stream.callIndex] = calls[last]
    }
    calls.removeLast()
    stream.callIndex = -1
  }

  private func start(_ stream: ClientStream) {
    if stream.deadline != .distantFuture {
      if stream.deadline <= turn.now {
        return fail(
          stream, Status(.deadlineExceeded, "the deadline expired before the call was sent"))
      }
      turn.watch(stream, stream.deadline)
    }
    switch state {
    case .ready: open(stream)
    case .closed: fail(stream, unavailable)
    case .backingOff where !stream.waitsForReady && !wasEndedIdle: fail(stream, unavailable)
    case .idle, .draining, .connecting, .backingOff:
      if waiting.count >= options.maxWaiting {
        waiting.removeAll { $0.isEnded }
      }
      if waiting.count >= options.maxWaiting {
        return fail(
          stream,
          Status(
            .unavailable,
            """
            too many calls (\(options.maxWaiting)) are already waiting for a connection to \
            \(address)
            """))
      }
      waiting.append(stream)
      if state == .idle || state == .draining || wasEndedIdle { connect() }
    }
  }

  /// Ends `stream` at the end of the turn, since the caller does not have the call yet.
  private func fail(_ stream: ClientStream, _ status: Status) {
    turn.atEnd { stream.abort(status, reset: .cancel, wasNotProcessed: true) }
  }

  private func open(_ stream: ClientStream) {
    guard let transport else { return fail(stream, unavailable) }
    guard isTrusted || stream.isProbe else {
      return fail(stream, Status(.unavailable, "\(address) has not proved its cluster's ID"))
    }
    if stream.isProbe { probedAttempt = attempt }
    var headers = stream.headers
    if stream.deadline != .distantFuture {
      headers.add("grpc-timeout", GRPCTimeout.text(stream.deadline - turn.now), isVolatile: true)
    }
    let maximum = transport.maxHeaders + transport.extraHeaders
    guard headers.listSize <= maximum else {
      // If the peer could not decode the headers, it would end the connection with all its calls.
      let status = Status(
        .resourceExhausted,
        """
        the call's headers are \(headers.listSize) bytes long, but \(address) accepts at most \
        \(maximum): send less metadata
        """)
      return turn.atEnd { stream.refusePermanently(status) }
    }
    guard transport.submitRequest(stream, headers, hasBody: true) else {
      return fail(stream, unavailable)
    }
    transport.wantsFlush()
    if transport.isOutOfStreamIDs { renew() }
  }
}
