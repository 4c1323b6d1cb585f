public import GRPC
internal import Messages
internal import NIOCore
public import Units

/// Makes calls to a cluster, with one connection to each node that is opened on first use. A call
/// goes to the node that last responded successfully, follows the leader that the trailers name,
/// and is retried on other nodes according to `CallRetryPolicy`. Create and use a channel on one
/// event loop.
public final class ClusterChannel {
  public let turn: Turn
  public let options: ClientOptions
  public private(set) var addresses: [Address]
  /// The index of the address that calls go to first.
  public private(set) var preferred = 0
  private var connections: [ClientConnection?]
  /// The number of addresses that the user specified. They come first in `addresses`, and the
  /// others were learnt from responses.
  private let given: Int
  private var generator: SeededGenerator
  private(set) var isClosed = false
  var slowMethods = SlowMethods()

  /// Keeps reconnects frequent, so that calls wait only slightly longer than this for a node that
  /// has come back.
  static let maxBackoff = TimeSpan.seconds(1)
  /// The backoff for learnt addresses is longer, because they may not be reachable from this host.
  static let maxLearntBackoff = TimeSpan.seconds(30)

  /// The maximum number of addresses, including those learnt from trailers.
  static let maxAddresses = 64

  /// - Parameter addresses: at least one address.
  /// - Parameter seed: the seed for the backoff jitter.
  public init(turn: Turn, addresses: [Address], options: ClientOptions, seed: UInt64) {
    precondition(!addresses.isEmpty, "a channel needs an address")
    turn.eventLoop.assertInEventLoop()
    self.turn = turn
    self.addresses = addresses
    self.options = options
    given = addresses.count
    connections = Array(repeating: nil, count: addresses.count)
    generator = SeededGenerator(seed: seed)
  }

  /// Returns the connection to the address at `index`, opening it if necessary.
  public func connection(_ index: Int) -> ClientConnection {
    if let made = connections[index] { return made }
    var options = options
    options.maxBackoff =
      index < given
      ? min(options.maxBackoff, ClusterChannel.maxBackoff) : ClusterChannel.maxLearntBackoff
    let made = ClientConnection(turn: turn, address: addresses[index], options: options)
    connections[index] = made
    if isClosed { made.close() } else { made.connect() }
    return made
  }

  /// Sends calls to `address` first. An address that the user did not specify is added unless the
  /// limit is reached, and is only preferred once it is connected. Behind a port forward, the
  /// cluster's own addresses may be unreachable while the user's address works.
  public func prefer(_ address: Address) {
    if let index = addresses.firstIndex(of: address) {
      if isUsable(index) { preferred = index }
    } else if addresses.count < ClusterChannel.maxAddresses {
      addresses.append(address)
      connections.append(nil)
      _ = connection(addresses.count - 1)
    }
  }

  private func isUsable(_ index: Int) -> Bool {
    index < given || connections[index]?.state == .ready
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

  /// Ends all open calls and closes the channel permanently.
  public func close() {
    isClosed = true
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
