public import GRPC
internal import Messages
internal import NIOCore
public import Units

/// Makes calls to a cluster, with one connection to each node that is opened on first use. A call
/// goes to the node that last responded successfully, follows the leader that the trailers name,
/// and is retried on other nodes according to `CallRetryPolicy`. A connection to a learned address
/// must first prove the cluster's ID. Create and use a channel on one event loop.
public final class ClusterChannel {
  public let turn: Turn
  public let options: ClientOptions
  public var addresses: [Address] { book.addresses }
  var book: AddressBook
  /// The index of the address that calls go to first.
  public private(set) var preferred = 0
  private var connections: [ClientConnection?]
  /// Nil unless the channel follows the members.
  private var watch: MemberWatch?
  private var nextProofTime = Monotonic.zero
  private var generator: SeededGenerator
  private(set) var isClosed = false
  var slowMethods = SlowMethods()

  /// Keeps reconnects frequent, so that calls wait only slightly longer than this for a node that
  /// has come back.
  static let maxBackoff = TimeSpan.seconds(1)
  /// The backoff for learnt addresses is longer, because they may not be reachable from this host.
  static let maxLearntBackoff = TimeSpan.seconds(30)

  /// - Parameter addresses: at least one address.
  /// - Parameter seed: the seed for the backoff jitter.
  public init(turn: Turn, addresses: [Address], options: ClientOptions, seed: UInt64) {
    precondition(!addresses.isEmpty, "a channel needs an address")
    turn.eventLoop.assertInEventLoop()
    self.turn = turn
    // A retry without the token would belong to another principal, and miss its idempotency key.
    book = AddressBook(given: addresses) { options.token == nil || options.isConfidential($0) }
    self.options = options
    connections = Array(repeating: nil, count: addresses.count + AddressBook.maxLearned)
    generator = SeededGenerator(seed: seed)
  }

  /// Connects to all members of the cluster, follows changes of the membership, and moves calls away
  /// from unhealthy nodes. Call this before the first call, and call `stopFollowingMembers` or `close`
  /// before releasing the channel.
  ///
  /// - Parameter onWarning: receives the reason why an address is ignored or the cluster has changed.
  /// - Parameter onMembers: called after each change, and every few seconds while a node responds.
  public func followMembers(
    remembered: KnownMembers? = nil, onWarning: ((String) -> Void)? = nil,
    onMembers: ((KnownMembers) -> Void)? = nil
  ) {
    book.onWarning = onWarning
    if let remembered { book.remember(remembered) }
    watch = MemberWatch(self, onMembers: onMembers)
    watch?.startDueChecks()
  }

  public func stopFollowingMembers() { watch.take()?.stop() }

  var followsMembers: Bool { watch != nil }

  /// Returns the connection to the address at `index`, opening it if necessary.
  public func connection(_ index: Int) -> ClientConnection {
    if let made = connections[index] { return made }
    var options = options
    options.maxBackoff =
      index < book.given
      ? min(options.maxBackoff, ClusterChannel.maxBackoff) : ClusterChannel.maxLearntBackoff
    let made = ClientConnection(turn: turn, address: addresses[index], options: options)
    connections[index] = made
    made.needsTrust = index >= book.given
    if isClosed { made.close() } else { made.connect() }
    made.onEvent = { [weak self] in
      self?.watch?.handle($0, at: index)
      self?.updatePreferred()
    }
    return made
  }

  /// Closes the selected connections, whose calls end with UNAVAILABLE.
  func closeConnections(where isSelected: (Int, ClientConnection) -> Bool) {
    // All are detached first, because the completion of a call may start another call.
    var closing: [ClientConnection] = []
    for index in addresses.indices {
      guard let connection = connections[index], isSelected(index, connection) else { continue }
      (connections[index], connection.onEvent) = (nil, nil)
      watch?.forget(index)
      // The next connection has to be checked before it is used.
      if book.states[index].isMember { book.states[index] = .down }
      closing.append(connection)
    }
    for connection in closing { connection.close() }
  }

  /// Sends calls to `address` first. An address that the user did not specify is only preferred once
  /// it has proved the cluster's ID. Behind a port forward, the cluster's own addresses may be
  /// unreachable, or lead to another cluster.
  public func prefer(_ address: Address) {
    guard addresses[preferred] != address else { return }
    if let index = book.add(address), isUsable(index) {
      preferred = index
      return
    }
    guard watch == nil, turn.now >= nextProofTime else { return }
    nextProofTime = turn.now + .seconds(5)
    // No call waits for the proof.
    let current = preferred
    connection(current).identify(within: .seconds(4), isProbe: false) { [weak self] own in
      guard let self, let own,
        book.cluster.isEmpty ? book.identify(own.cluster, at: current) : true,
        let index = book.add(address)
      else { return }
      connection(index).identify(within: .seconds(4)) { [weak self] in
        if $0?.cluster == self?.book.cluster { self?.connections[index]?.trust() }
      }
    }
  }

  func isUsable(_ index: Int) -> Bool {
    (index < book.given || connections[index]?.isTrusted == true)
      && (!followsMembers || book.isUsable(index))
  }

  /// Moves on if the preferred address is no longer usable.
  func updatePreferred() {
    guard !isUsable(preferred) else { return }
    let other = next(after: preferred)
    preferred = other == preferred ? 0 : other
  }

  /// The indices of the addresses that calls may go to.
  var usable: [Int] { addresses.indices.filter(isUsable) }

  /// Returns the index of the next usable address after `index`, or `index` itself if there is no
  /// other.
  func next(after index: Int) -> Int {
    (1..<max(2, addresses.count)).lazy.map { (index + $0) % self.addresses.count }
      .first(where: isUsable) ?? index
  }

  /// Makes another address the preferred one if the address at `index` is currently preferred.
  public func avoid(_ index: Int) {
    if preferred == index { preferred = next(after: index) }
  }

  /// Avoids an address at which a response is overdue, until it responds to a check.
  public func suspect(_ index: Int) {
    avoid(index)
    watch?.recheck(index, mayKeepConnection: true)
  }

  /// Replaces each connection that carries a transfer, so that later calls do not wait behind it.
  public func bypassTransfers() {
    for case (let index, let connection?) in connections.enumerated()
    where connection.state == .ready && connection.hasTransfer {
      watch?.awaitNextConnection(index)
      connection.renew()
    }
  }

  /// Ends all open calls and closes the channel permanently.
  public func close() {
    isClosed = true
    stopFollowingMembers()
    for connection in connections { connection?.close() }
  }

  /// Makes a unary call with retries and, if it can be repeated safely, hedging. `completion` is
  /// called once, on the loop, and never before this returns.
  @discardableResult
  public func unary(
    _ path: String, _ request: Bytes, _ options: CallOptions,
    completion: @escaping (Result<Reply, CallError>) -> Void
  ) -> UnaryCall {
    let call = UnaryCall(self, path, request, options, completion)
    call.start()
    return call
  }

  /// A random number from 0 to 1,000.
  func jitter() -> Int64 { Int64(generator.below(1_001)) }

  func metadata(for options: CallOptions) -> Metadata {
    guard let key = options.idempotencyKey else { return options.metadata }
    var metadata = options.metadata
    metadata.add("idempotency-key", key, isVolatile: true)
    if let ttl = options.keyTTL {
      metadata.add("idempotency-ttl", "\((ttl.microseconds - 1) / 1_000_000 + 1)s")
    }
    return metadata
  }

  /// Prefers the leader that a response named.
  func learn(from trailers: Metadata) {
    if let leader = trailers["carillon-leader"].flatMap({ Address($0) }) { prefer(leader) }
  }
}
