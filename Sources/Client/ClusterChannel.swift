public import GRPC
internal import Messages
internal import NIOCore
public import Units

/// Makes calls to a cluster, with one connection to each node, opened when it is first needed. A
/// call goes to the node that last answered well, follows the leader that the trailers name, and is
/// retried at other nodes according to `CallRetryPolicy`. Create and use it on one event loop.
public final class ClusterChannel {
  public let turn: Turn
  public let options: ClientOptions
  public private(set) var addresses: [Address]
  /// The index of the address that calls go to first.
  public private(set) var preferred = 0
  private var connections: [ClientConnection?]
  /// The number of addresses that the user gave. They come first in `addresses`; the others were
  /// learnt from answers.
  private let given: Int
  private var generator: SeededGenerator
  private(set) var isClosed = false
  var slowMethods = SlowMethods()

  /// Keeps reconnects frequent: calls wait only a little longer than this for a node that returns.
  static let maxBackoff = TimeSpan.seconds(1)
  /// Longer, because a learnt address may not be reachable from here.
  static let maxLearntBackoff = TimeSpan.seconds(30)

  /// The most addresses, including those learnt from trailers.
  static let maxAddresses = 64

  /// - Parameters:
  ///   - addresses: at least one.
  ///   - seed: for the jitter of the back-off.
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

  /// The connection to the address at index `place`, opened if necessary.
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

  /// Sends calls to `address` first. An address that the user did not give is added if there is
  /// room, and preferred only once it is connected: behind a port forward the cluster's own
  /// addresses may be unreachable, and the user's address works as well.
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

  /// The index of the next usable address after `place`; `place` itself if there is no other.
  func next(after index: Int) -> Int {
    (1..<max(2, addresses.count)).lazy.map { (index + $0) % self.addresses.count }
      .first(where: isUsable) ?? index
  }

  /// Makes another address the preferred one, if `place` is preferred.
  public func avoid(_ index: Int) {
    if preferred == index { preferred = next(after: index) }
  }

  /// Ends all open calls and closes the channel for good.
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

  /// Prefers the leader that an answer named.
  func learn(from trailers: Metadata) {
    if let leader = trailers["carillon-leader"].flatMap({ Address($0) }) { prefer(leader) }
  }
}
