import Client
import GRPC
import Logging
public import Messages
import NIOCore
import NIOPosix
import Synchronization
import Units

/// A client for a cluster, which any number of tasks can share. Calls follow the leader and are
/// retried until `ConnectionOptions.timeout` expires. Each write carries an idempotency key, so
/// that it takes effect only once.
///
/// Calls throw `CarillonError`, or `CancellationError` if their task is cancelled.
public final class CarillonClient: Sendable {
  let base: Client
  let timeout: TimeSpan
  let logger: Logger
  private let endpoints: String
  private let hasWarned = Atomic(false)

  /// Creates a client, which connects in the background and learns the addresses of the other nodes.
  ///
  /// - Parameter endpoints: a comma-separated list of one or more nodes as `host:port`. The default
  ///   is the environment variable `CARILLON_ENDPOINTS`, or else the addresses of the newest saved login.
  public convenience init(
    _ endpoints: String? = nil, options: ConnectionOptions = ConnectionOptions()
  ) async throws {
    let (addresses, resolved) = try await options.resolve(endpoints)
    try await self.init(addresses, resolved, options)
  }

  init(_ addresses: [Address], _ resolved: ClientOptions, _ options: ConnectionOptions) async throws
  {
    endpoints = addresses.map(\.description).joined(separator: ", ")
    timeout = TimeSpan(options.timeout)
    logger = options.logger
    base = try await Client.connect(
      to: addresses, options: resolved, on: MultiThreadedEventLoopGroup.singleton.next())
    base.followMembers { [logger] in logger.warning("\($0)") }
  }

  /// Ends all calls and subscriptions. A client also closes its connections when it is deallocated.
  public func close() async { await base.close() }

  /// Calls any unary method of the API, such as `Methods.QueueService.pauseQueue`.
  ///
  /// - Parameter idempotencyKey: a key that makes it safe to repeat a write in another call, even
  ///   from another process.
  @discardableResult
  public func call<Request: WireMessage, Response: WireMessage>(
    _ method: Method, _ request: Request, returning type: Response.Type = Response.self,
    idempotencyKey: String? = nil
  ) async throws -> Response {
    guard method.isUnary else {
      throw CarillonError(
        invalid: "\(method.name) is a streaming method, but 'call' supports only unary methods")
    }
    guard method.request == Request.typeName, method.response == Response.typeName else {
      throw CarillonError(
        invalid: "\(method.name) takes \(method.request) and returns \(method.response)")
    }
    var options = callOptions
    if let key = idempotencyKey {
      guard !key.isEmpty, Metadata.isLegal(value: key) else {
        throw CarillonError(
          invalid: "an idempotency key must consist of one or more printable ASCII characters")
      }
      options.idempotencyKey = key
    } else if method.routes.first?.verb == .get {
      options.isRead = true
    } else {
      options.useOneTimeKey()
    }
    let warning = base.eventLoop.scheduleTask(in: .seconds(3)) { [self] in
      guard !hasWarned.exchange(true, ordering: .relaxed) else { return }
      logger.warning(
        "no response from the cluster at \(endpoints); retrying each call for up to \(timeout)")
    }
    defer { warning.cancel() }
    return try await send(method, request, options)
  }

  var callOptions: CallOptions {
    var options = CallOptions()
    options.timeout = timeout
    options.endsWithTask = true
    options.retry.attempts = 1_000_000
    options.retry.maxBackoff = .milliseconds(500)
    return options
  }

  func send<Response: WireMessage>(
    _ method: Method, _ request: some WireMessage, _ options: CallOptions
  ) async throws -> Response {
    try await Self.translatingErrors {
      let answer = try await base.unary(method.path, request.encoded(), options)
      hasWarned.store(false, ordering: .relaxed)
      return try Response(decoding: answer.message)
    }
  }

  static func translatingErrors<Value>(_ body: () async throws -> Value) async throws -> Value {
    try Task.checkCancellation()
    do {
      return try await body()
    } catch let error as CallError {
      try Task.checkCancellation()
      throw CarillonError(error)
    } catch let failure as Failure {
      throw CarillonError(failure)
    }
  }
}
