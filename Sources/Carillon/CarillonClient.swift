import Client
import GRPC
import Logging
public import Messages
import NIOCore
import NIOPosix
import Synchronization
import Units

/// A client of a cluster, for any number of tasks. Calls follow the leader and are repeated until
/// `ConnectionOptions.timeout`; a write has a key, so that it takes effect once.
///
/// Calls throw `CarillonError`, or `CancellationError` if their task is cancelled.
public final class CarillonClient: Sendable {
  let base: Client
  let timeout: TimeSpan
  let logger: Logger
  private let endpoints: String
  private let hasWarned = Atomic(false)

  /// Connects at the first call.
  ///
  /// - Parameter endpoints: `host:port` of some nodes, with commas; else `CARILLON_ENDPOINTS`.
  public init(_ endpoints: String? = nil, options: ConnectionOptions = ConnectionOptions())
    async throws
  {
    let (addresses, resolved) = try options.resolve(endpoints)
    self.endpoints = addresses.map(\.description).joined(separator: ", ")
    timeout = TimeSpan(options.timeout)
    logger = options.logger
    base = try await Client.connect(
      to: addresses, options: resolved, on: MultiThreadedEventLoopGroup.singleton.next())
  }

  /// Ends all calls and subscriptions. A client that is released closes its connections too.
  public func close() async { await base.close() }

  /// Calls any unary method of the API, such as `Methods.QueueService.pauseQueue`.
  ///
  /// - Parameter idempotencyKey: makes a write safe to repeat in another call or process too.
  @discardableResult
  public func call<Request: WireMessage, Response: WireMessage>(
    _ method: Method, _ request: Request, returning type: Response.Type = Response.self,
    idempotencyKey: String? = nil
  ) async throws -> Response {
    guard method.isUnary else { throw CarillonError(invalid: "\(method.name) is a stream") }
    guard method.request == Request.typeName, method.response == Response.typeName else {
      throw CarillonError(
        invalid: "\(method.name) takes \(method.request) and returns \(method.response)")
    }
    var options = callOptions
    if let key = idempotencyKey {
      guard !key.isEmpty, Metadata.isLegal(value: key) else {
        throw CarillonError(invalid: "a key has printable ASCII characters, and at least one")
      }
      options.idempotencyKey = key
    } else if method.routes.first?.verb == .get {
      options.isRead = true
    } else {
      options.useOneTimeKey()
    }
    let warning = base.eventLoop.scheduleTask(in: .seconds(3)) { [self] in
      guard !hasWarned.exchange(true, ordering: .relaxed) else { return }
      logger.warning("no answer from the cluster at \(endpoints); calls are tried for \(timeout)")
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
