internal import Glibc
public import Units

/// Maps methods to their handlers. Filled once, before the server listens.
///
/// Handlers run on the server's event loop, in the turn in which the request was read, and must not
/// block. They answer through the call that they receive, in the same turn or later. Every call
/// must be ended once (`respond`, `fail` or `finish`), even after a cancellation, when ending it is
/// cheap and sends nothing: until then it counts as running.
public struct Router {
  /// Receives the complete request; may send any number of responses.
  public typealias UnaryHandler = (_ request: Bytes, _ call: ServerCall) -> Void
  /// Called when the request headers have arrived. The handler sets `onMessage` and the like.
  public typealias StreamHandler = (_ call: ServerCall) -> Void

  enum Handler {
    case unary(UnaryHandler)
    case stream(StreamHandler)
  }

  struct Route {
    let path: String
    /// `path` in UTF-8, to compare it with received bytes.
    let bytes: Bytes
    let handler: Handler

    init(path: String, handler: Handler) {
      self.path = path
      self.bytes = Array(path.utf8)
      self.handler = handler
    }
  }

  private var routes: [Route] = []
  /// A hash table of indexes into `routes`, with open addressing; -1 marks a free slot. Its size is
  /// a power of two, and it is at most half full.
  private var table: [Int32] = Array(repeating: -1, count: 64)

  public init() {}

  /// Serves a unary or a server-streaming method: `handler` gets the complete request. `path` is
  /// `/package.Service/Method` and must not be registered yet.
  public mutating func unary(_ path: String, _ handler: @escaping UnaryHandler) {
    add(Route(path: path, handler: .unary(handler)))
  }

  /// Like `unary`, for methods that respond with a stream. The handler uses `send` and `finish`.
  public mutating func serverStream(_ path: String, _ handler: @escaping UnaryHandler) {
    add(Route(path: path, handler: .unary(handler)))
  }

  /// Serves a client-streaming or bidirectional method.
  public mutating func stream(_ path: String, _ handler: @escaping StreamHandler) {
    add(Route(path: path, handler: .stream(handler)))
  }

  private mutating func add(_ route: Route) {
    precondition(
      route.path.hasPrefix("/") && route.path.dropFirst().contains("/"),
      "invalid method path \(route.path): expected /package.Service/Method")
    precondition(!routes.contains { $0.path == route.path }, "\(route.path) is registered twice")
    routes.append(route)
    if routes.count * 2 > table.count { table = Array(repeating: -1, count: table.count * 2) }
    rebuild()
  }

  private mutating func rebuild() {
    for index in table.indices { table[index] = -1 }
    for (number, route) in routes.enumerated() {
      let path = Array(route.path.utf8)
      var index = unsafe path.withUnsafeBufferPointer { unsafe Router.hash($0) } & (table.count - 1)
      while table[index] >= 0 { index = (index + 1) & (table.count - 1) }
      table[index] = Int32(number)
    }
  }

  /// The index of the route that serves `path`, or nil. `path` is only read during the call.
  func find(_ path: UnsafeBufferPointer<UInt8>) -> Int? {
    var index = unsafe Router.hash(path) & (table.count - 1)
    while table[index] >= 0 {
      let number = Int(table[index])
      if unsafe Router.isSame(routes[number].bytes, path) { return number }
      index = (index + 1) & (table.count - 1)
    }
    return nil
  }

  private static func isSame(_ known: Bytes, _ path: UnsafeBufferPointer<UInt8>) -> Bool {
    if known.count != path.count { return false }
    return unsafe known.withUnsafeBytes { bytes in
      guard let left = bytes.baseAddress, let right = path.baseAddress else { return true }
      return unsafe memcmp(left, right, path.count) == 0
    }
  }

  func route(_ number: Int) -> Route { routes[number] }
  func handler(_ number: Int) -> Handler { routes[number].handler }

  /// XXH3, since paths share long prefixes. A peer cannot force collisions in the table: it chooses
  /// the paths that are looked up, not those that are stored.
  private static func hash(_ path: UnsafeBufferPointer<UInt8>) -> Int {
    Int(
      truncatingIfNeeded: unsafe Hash128(of: UnsafeRawBufferPointer(path)).low & 0x7FFF_FFFF)
  }
}
