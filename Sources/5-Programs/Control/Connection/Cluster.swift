internal import Client
internal import GRPC
package import Messages
internal import NIOCore
internal import NIOPosix
package import Units

/// A command's connection to the cluster, with typed calls that throw readable errors. The generic
/// calls are not specialized, because a copy for each method took a sixth of this module's code.
package struct Cluster {
  /// One thread serves all connections. NIO's shared group would start a thread for each core.
  static let eventLoops = MultiThreadedEventLoopGroup(numberOfThreads: 1)

  let client: Client
  let context: Context
  /// The options with which the client connected.
  let options: ClientOptions
  /// The timeout of a single call.
  package var timeout: TimeSpan
  /// The total time that a command may wait, or nil if `--timeout` is not given.
  let limit: TimeSpan?
  package let output: OutputFormat
  /// Whether to print the warnings of each write. A command that summarizes many writes turns this
  /// off.
  package var printsWarnings = true

  package static func connect(_ options: GlobalOptions) async throws -> Cluster {
    let context = try Context.resolve(flags: options.endpoint)
    var limit = try options.callTimeout()
    if options.timeout != nil, context.addresses.allSatisfy(\.isLoopback),
      Terminal.variable("CARILLON_INSECURE") != "true",
      await !context.addresses.waitUntilListening(for: limit, on: eventLoops.any())
    {
      limit = min(limit, .milliseconds(200))
    }
    return try await connect(options, context, await context.clientOptions(options), timeout: limit)
  }

  static func connect(
    _ options: GlobalOptions, _ context: Context, _ clientOptions: ClientOptions,
    timeout: TimeSpan? = nil
  ) async throws -> Cluster {
    let timeout = try timeout ?? options.callTimeout()
    let client = try await Client.connect(
      to: context.addresses, options: clientOptions,
      on: Cluster.eventLoops.any())
    return Cluster(
      client: client, context: context, options: clientOptions, timeout: timeout,
      limit: options.timeout == nil ? nil : timeout, output: options.outputFormat)
  }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  package func read<Request: WireMessage, Response: WireMessage>(
    _ method: Messages.Method, _ request: Request, as type: Response.Type = Response.self,
    timeout: TimeSpan? = nil
  ) async throws -> Response {
    var options = CallOptions()
    options.isRead = true
    options.timeout = timeout ?? self.timeout
    return try await call(method, request, options)
  }

  /// Sends a write with an idempotency key (a new one by default), so that it can be retried
  /// safely.
  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  package func write<Request: WireMessage, Response: WireMessage>(
    _ method: Messages.Method, _ request: Request, as type: Response.Type = Response.self,
    key: String? = nil, metadata: [String: String] = [:]
  ) async throws -> Response {
    var options = CallOptions()
    for (name, value) in metadata { options.metadata.add(name, value, isVolatile: true) }
    options.timeout = timeout
    if let key { options.idempotencyKey = key } else { options.useOneTimeKey() }
    return try await call(method, request, options)
  }

  /// Sends a change that must not be hedged like a keyed write: if two membership changes arrive at
  /// once, one is rejected. The call is retried only if it certainly has not started.
  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  package func change<Request: WireMessage, Response: WireMessage>(
    _ method: Messages.Method, _ request: Request, as type: Response.Type = Response.self,
    timeout: TimeSpan? = nil
  ) async throws -> Response {
    var options = CallOptions()
    options.timeout = timeout ?? self.timeout
    return try await call(method, request, options)
  }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  private func call<Request: WireMessage, Response: WireMessage>(
    _ method: Messages.Method, _ request: Request, _ options: CallOptions
  ) async throws -> Response {
    do {
      let answer = try await client.unary(method.path, request.encoded(), options)
      let response = try Response(decoding: answer.message)
      if output == .table || output == .wide, method != Methods.AccessService.getDisplayNames {
        await People.learn(from: answer.message, self)
      }
      // For reads, the command itself shows the record's warnings.
      if !options.isRead, printsWarnings { Terminal.warn(response.answerWarnings) }
      return response
    } catch let error as CallError {
      var problem = Problem(error, context)
      // A node reports its status without a leader or a disk, so only the node itself can be at fault.
      if error.status.code == .deadlineExceeded, method == Methods.ClusterService.getStatus {
        let all = context.addresses.map(\.description).joined(separator: ", ")
        problem.message += ": no node responded at \(all)"
        problem.hint =
          "the node may be hung or unreachable: check its log, its host and the network"
      }
      throw problem
    } catch let failure as Failure {
      throw Problem("cannot decode the response: \(failure.message)", status: .software)
    }
  }

  /// Passes each message of a server stream to `body`, until it returns false. Failures are thrown
  /// as `Problem`.
  func stream<Request: WireMessage, Response: WireMessage>(
    _ method: Messages.Method, _ request: Request, as type: Response.Type = Response.self,
    _ body: (Response) async throws -> Bool
  ) async throws {
    var options = CallOptions()
    options.isRead = true
    options.timeout = .zero
    let stream = client.stream(method.path, request.encoded(), options)
    do {
      for try await message in stream {
        let response = try Response(decoding: message)
        Terminal.warn(response.answerWarnings)
        if try await !body(response) {
          stream.cancel()
          return
        }
      }
    } catch let error as CallError {
      throw Problem(error, context)
    } catch let failure as Failure {
      throw Problem("cannot decode the response: \(failure.message)", status: .software)
    }
  }

  /// Follows a stream, and resumes it after a leader change or a node failure. `start` returns the
  /// request that continues where the previous stream ended. Gives up after an outage of
  /// about `limit`.
  package func follow<Request: WireMessage, Response: WireMessage>(
    _ method: Messages.Method, giveUpAfter limit: TimeSpan = .seconds(30), start: () -> Request,
    as type: Response.Type = Response.self, _ body: (Response) async throws -> Bool
  ) async throws {
    var waited = TimeSpan.zero
    while true {
      var since = TimeText.now()
      do {
        try await stream(method, start(), as: type) { response in
          (waited, since) = (.zero, TimeText.now())
          return try await body(response)
        }
        return
      } catch let problem as Problem where problem.isTransient {
        // A stream may be quiet for hours before it breaks, and that time is not part of the outage.
        let quiet = TimeText.now() - since
        waited = quiet >= limit ? .zero : waited + min(quiet, .seconds(5)) + .milliseconds(100)
        guard waited < limit else { throw problem }
        try await Task.sleep(for: .milliseconds(100))
      }
    }
  }

  /// The text of a context file that leads to this cluster.
  package var contextFile: String {
    let endpoints = context.addresses.map { "\"\($0)\"" }.joined(separator: ", ")
    let authority = options.certificates == nil ? "" : #", "authority": "authority.pem""#
    return "{\"endpoints\": [\(endpoints)]\(authority)}"
  }

  package func close() async { await client.close() }
}

extension Problem {
  /// Converts a failed call into an error message for the user.
  init(_ error: CallError, _ context: Context) {
    let failure = Failure(
      code: StatusCode(rawValue: error.status.code.rawValue) ?? .unknown,
      message: error.status.message,
      details: error.status.details.isEmpty ? nil : error.status.details)
    var message = failure.message.isEmpty ? error.status.code.name : failure.message
    var excerpt: [String] = []
    var hint: String?
    var status = Problem.exit(error.status.code)
    func entry(_ key: String) -> String? { failure.metadata.first { $0.key == key }?.value }
    if let expression = entry("expression"), let column = entry("column").flatMap({ Int($0) }) {
      let length = entry("length").flatMap { Int($0) } ?? 1
      excerpt = [
        expression,
        String(repeating: " ", count: min(column, 512))
          + String(repeating: "^", count: min(max(1, length), 512)),
      ]
    }
    if failure.reason == .schemaMismatch {
      excerpt = failure.violations.filter { !message.contains($0.description) }
        .map { "\($0.field): \($0.description)" }
    }
    hint = entry("hint") ?? failure.hint
    if error.status.code == .unauthenticated,
      let login = try? Logins.ofUser?.read().first(where: { $0.overlaps(context.addresses) }),
      login.authority == nil,
      let other = context.addresses.first(where: { !login.covers([$0]) })
    {
      hint =
        """
        your token was not sent because your login does not include \(other); run 'clusterctl \
        login' again
        """
    }
    let refusal = TLSRefusal(error)
    if let refusal {
      message = refusal.sentence
      status = .unavailable
    } else if !error.isFromServer && error.status.code == .unavailable {
      let all = context.addresses.map(\.description).joined(separator: ", ")
      message = "cannot reach the cluster at \(all): \(failure.message)"
      hint = "the addresses come from \(context.origin)"
      status = .noLeader
    } else if failure.reason == .noLeader {
      status = .noLeader
    }
    self.init(
      message, excerpt: excerpt, hint: hint,
      code: error.isFromServer
        ? failure.reason == .internalError || failure.reason.rawValue == error.status.code.name
          ? error.status.code.name : "\(error.status.code.name), \(failure.reason.rawValue)"
        : "",
      status: status)
    field = failure.violations.first?.field ?? ""
    (filterPosition, renamedTo) = (failure.filterPosition, entry("renamed_to"))
    if failure.reason == .notFound, entry("kind") == "job" { unknownJob = entry("name") }
    isTransient =
      refusal?.isLasting != true && (error.status.code == .unavailable || !error.isFromServer)
  }

  private static func exit(_ code: Status.Code) -> ExitStatus {
    switch code {
    case .invalidArgument, .outOfRange, .alreadyExists, .failedPrecondition: .data
    case .notFound: .missing
    case .unavailable, .deadlineExceeded, .unimplemented: .unavailable
    case .resourceExhausted, .aborted: .tryAgain
    case .permissionDenied, .unauthenticated: .notPermitted
    case .ok, .cancelled, .unknown, .internal, .dataLoss: .software
    }
  }
}
