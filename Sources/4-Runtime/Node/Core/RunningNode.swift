public import GRPC
public import Logging
public import NIOCore
import NIOPosix
import Replica
import Storage
import Synchronization
import Units

/// A node that runs on its own event loop, for use from other threads.
public final class RunningNode: Sendable {
  /// The address that the node listens on, with the actual port if port 0 was configured.
  public let address: Address
  public let eventLoop: any EventLoop
  /// The node's certificate and trusted CAs, for use by its own worker. Nil without TLS. Renewed
  /// certificates are loaded into this object.
  public let credentials: TLSCredentials?
  private let node: NIOLoopBound<Node>
  private let pool: NIOThreadPool
  private let ended: EventLoopPromise<NodeEnd>

  private init(
    _ node: NIOLoopBound<Node>, _ address: Address, _ credentials: TLSCredentials?,
    _ pool: NIOThreadPool, _ ended: EventLoopPromise<NodeEnd>
  ) {
    self.node = node
    self.address = address
    self.credentials = credentials
    self.pool = pool
    self.ended = ended
    eventLoop = node.eventLoop
  }

  /// Opens the data directory, listens, and starts to take part in the cluster.
  ///
  /// Any problem with the certificates, the directory or the address is found before the node
  /// founds or joins a cluster. A node with an empty directory keeps trying to join after this
  /// returns.
  ///
  /// - Parameter loop: the node's event loop. Nothing else should run on it.
  /// - Parameter polls: the metrics delegate of that loop's group. Without it, a node under load
  ///   may read its peers' messages late.
  /// - Parameter services: registers the methods for clients. Called once, on the loop.
  /// - Throws: a `NodeEnd` with a message and an exit status.
  public static func start(
    _ options: NodeOptions, on loop: any EventLoop, polls: PollCounter? = nil, logger: Logger,
    services: @escaping @Sendable (Node, inout Router) -> Void
  ) async throws(NodeEnd) -> RunningNode {
    let pool = NIOThreadPool(numberOfThreads: 1)
    pool.start()
    let ended = loop.makePromise(of: NodeEnd.self)
    do {
      let certificates = try await pool.runIfActive(eventLoop: loop) {
        Result<CertificateWatch?, NodeEnd> { () throws(NodeEnd) in try CertificateWatch(options) }
      }.get().get()
      let founderToken = try await pool.runIfActive(eventLoop: loop) {
        Result<ContentHash?, NodeEnd> { () throws(NodeEnd) in try options.founderToken() }
      }.get().get()
      let recoveryKey = try await pool.runIfActive(eventLoop: loop) { options.founderRecoveryKey() }
        .get()
      let (node, inbox) = try await loop.submit {
        let turn = Turn(eventLoop: loop, polls: polls)
        let node = Node(turn: turn, options: options, pool: pool, logger: logger)
        node.certificates = certificates
        (node.accessWork.founderToken, node.accessWork.recoveryKey) = (founderToken, recoveryKey)
        node.onEnd = { ended.succeed($0) }
        return (NIOLoopBound(node, eventLoop: loop), node.inbox)
      }.get()
      var generator = SystemRandomNumberGenerator()
      let incarnation = Incarnation(generator.next() | 1)
      let opened = try await pool.runIfActive(eventLoop: loop) {
        Result<OpenedDirectory, NodeEnd> { () throws(NodeEnd) in
          try OpenedDirectory(options, incarnation: incarnation, inbox: inbox)
        }
      }.get().get()
      let address: Address
      do {
        address = try await loop.flatSubmit { node.value.listen(services) }.get()
      } catch {
        opened.log.stop()
        opened.state.threads.stop()
        throw error
      }
      let refusal = try await loop.submit {
        node.value.begin(opened)
        return node.value.end
      }.get()
      if let refusal {
        _ = try? await loop.flatSubmit { node.value.closeServer() }.get()
        opened.log.stop()
        opened.state.threads.stop()
        throw refusal
      }
      return RunningNode(node, address, certificates?.credentials, pool, ended)
    } catch {
      ended.succeed(NodeEnd(.ok, "the node did not start"))
      try? await pool.shutdownGracefully()
      if let why = error as? NodeEnd { throw why }
      throw NodeEnd(
        .unavailable,
        """
        cannot listen on \(options.listen): \(RunningNode.why(error)); free the address, or \
        choose another one with --listen
        """)
    }
  }

  private static func why(_ error: any Error) -> String {
    guard let error = error as? IOError else { return "\(error)" }
    return switch error.errnoCode {
    case EADDRINUSE: "the port is already in use"
    case EACCES: "the port requires additional privileges"
    case EADDRNOTAVAIL: "the address does not belong to this host"
    default: error.description
    }
  }

  /// Waits until the node stops, for example because its disk failed or its state diverged.
  public func whenEnded() async -> NodeEnd {
    // The promise never fails.
    (try? await ended.futureResult.get()) ?? NodeEnd(.software, "the event loop has shut down")
  }

  /// Runs `body` on the loop.
  public func onLoop(_ body: @escaping @Sendable (Node) -> Void) {
    let node = node
    eventLoop.execute { body(node.value) }
  }

  /// Shuts down gracefully. Rejects new work, transfers leadership, lets open calls finish within
  /// the server's grace period, and ends the streams to other nodes. Then writes, flushes and
  /// closes everything.
  public func drain() async {
    let node = node
    let handedOver = eventLoop.makePromise(of: Void.self)
    eventLoop.execute { node.value.beginShutdown { handedOver.succeed() } }
    _ = try? await handedOver.futureResult.get()
    let drained = eventLoop.flatSubmit { () -> EventLoopFuture<Void> in
      let future = node.value.server?.drain() ?? node.eventLoop.makeSucceededVoidFuture()
      node.value.closePeerStreams()
      return future
    }
    _ = try? await drained.get()
    let rested = eventLoop.makePromise(of: Void.self)
    eventLoop.execute {
      node.value.comeToRest(until: node.value.turn.now + .seconds(3)) { rested.succeed() }
    }
    _ = try? await rested.futureResult.get()
    await stop()
  }

  /// Stops immediately. Writes that are already queued on the disk threads still complete.
  public func stop() async {
    let node = node
    let pool = pool
    let closed = eventLoop.flatSubmit { () -> EventLoopFuture<Void> in
      node.value.closeServer()
    }
    _ = try? await closed.get()
    let stoppedThreads = eventLoop.flatSubmit { () -> EventLoopFuture<Void> in
      guard let (log, state) = node.value.shutDown() else {
        return node.eventLoop.makeSucceededVoidFuture()
      }
      return pool.runIfActive(eventLoop: node.eventLoop) {
        log.stop()
        state.stop()
      }
    }
    _ = try? await stoppedThreads.get()
    // The directory's lock is released here.
    _ = try? await eventLoop.submit { node.value.dataDirectory = nil }.get()
    ended.succeed(NodeEnd(.ok, "stopped"))
    try? await pool.shutdownGracefully()
  }
}

extension Node {
  /// Registers the methods for peers and the services, and starts to listen. The advertised address
  /// is known once this completes.
  func listen(
    _ services: (Node, inout Router) -> Void
  ) -> EventLoopFuture<Address> {
    var router = Router()
    servePeers(into: &router)
    services(self, &router)
    var options = self.options.server
    options.maxMessage = max(options.maxMessage, .mebibytes(16))
    options.security = serverSecurity
    options.acceptsLocalPlaintext = !self.options.isInsecure
    let server = Server(turn: turn, router: router, options: options)
    server.commonTrailers = { [unowned pipeline] in pipeline.commonTrailers }
    server.onAltered = { [unowned self] peer in
      logger.warning(
        "closed a connection from a peer because of a checksum mismatch",
        metadata: ["from": "\(peer)"])
    }
    // Heartbeats must not wait until thousands of clients have reconnected.
    server.isPreferred = { [unowned self] in isMember(at: $0) }
    server.onRefused = { [unowned self] peer, why in logRefused(peer, why) }
    server.onFull = { [unowned self] isRefused in
      // At most one line a minute: a client that opens many connections would fill the log.
      guard turn.now >= logged.fullAt + .minutes(1) || logged.fullAt == .zero else { return }
      logged.fullAt = turn.now
      logger.warning(
        isRefused
          ? "connection limit reached and no connection is idle; rejecting new connections"
          : "connection limit reached; closing idle connections",
        metadata: ["most": "\(options.maxConnections)"])
    }
    self.server = server
    return server.listen(self.options.listen).assumeIsolated().map { [unowned self] bound in
      address = self.options.advertise ?? bound
      pipeline.cachedTrailers = nil
      measure()
      watchSpace()
      watchWorkers()
      watchCertificates()
      watchKeyFile()
      return bound
    }.nonisolated()
  }

  func closeServer() -> EventLoopFuture<Void> {
    server?.close() ?? turn.eventLoop.makeSucceededVoidFuture()
  }

  /// Logs which damaged entries are still missing. If no node has them, the cluster may wait for
  /// them.
  private func reportDamage() {
    guard let status = replicaBox?.status, let first = status.firstDamaged else { return }
    logger.warning(
      "damaged log entries have not been repaired yet",
      metadata: ["first": "\(first)", "count": "\(status.damaged)", "commit": "\(status.commit)"])
  }

  /// Measures the disk use every few seconds.
  private func measure() {
    guard end == nil else { return }
    let path = options.dataDirectory
    pool.runIfActive(eventLoop: turn.eventLoop) { DiskUsage(measuring: path) }
      .assumeIsolated().whenComplete { [weak self] result in
        guard let self, end == nil else { return }
        if case .success(let usage) = result { maintenance.usage = usage }
        reportDamage()
        removeInterruptedSnapshots()
        turn.eventLoop.assumeIsolated().scheduleTask(in: .seconds(5)) { [weak self] in
          self?.measure()
        }
      }
  }
}
