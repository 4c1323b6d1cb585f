import Certificates
import GRPC
import NIOCore
import NIOPosix
import TestKit
import Units

/// A server with a few test methods and one client of this package, on one event loop.
///
/// Methods of `/t.T`: `Echo` (unary; answers the request, its metadata as trailers), `Fail` (unary;
/// the request's first byte is the code), `Large` (unary; answers as many MiB), `Sink` (client stream;
/// answers the sum of sizes), `Source` (server stream; as many messages as the request's first byte),
/// `Chat` (bidirectional echo), `Hang` (unary; never answers, notes its cancellation), `Flood` (server
/// stream; 1 MiB messages as long as the client takes them), `Wait` (bidirectional; paused, and has no
/// callbacks until the test sets them), `Who` (unary; answers what the server knows of the client).
final class LoopbackFixture: Sendable {
  static let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)

  let loop: any EventLoop
  let state: NIOLoopBoundBox<State?>
  let security: TestSecurity

  final class State {
    let turn: Turn
    let server: Server
    var client: ClientConnection?
    let clientOptions: ClientOptions
    var address = Address(host: "127.0.0.1", port: 0)
    var cancellations: [Cancellation] = []
    var hanging: [ServerCall] = []
    var bursts = 0
    /// Messages that `Flood` has queued.
    var flooded = 0
    var isDrained = false
    var events: [ClientConnection.Event] = []
    /// Why the server did not take clients.
    var refusals: [String] = []

    init(turn: Turn, options: ServerOptions, client: ClientOptions) {
      self.turn = turn
      clientOptions = client
      var router = Router()
      final class Reference { weak var state: State? }
      let me = Reference()
      LoopbackFixture.addMethods(&router)
      router.unary("/t.T/Hang") { _, call in
        me.state?.hanging.append(call)
        call.onCancel { me.state?.cancellations.append($0) }
      }
      router.stream("/t.T/Wait") { call in
        call.pause()
        me.state?.hanging.append(call)
      }
      router.serverStream("/t.T/Flood") { _, call in
        let message = Bytes(repeating: 7, count: 1 << 20)
        func flood() {
          repeat { me.state?.flooded += 1 } while call.send(message)
        }
        call.onWritable(flood)
        flood()
      }
      server = Server(turn: turn, router: router, options: options)
      server.onRefused = { _, why in me.state?.refusals.append(why) }
      me.state = self
      turn.onReadBurst = { me.state?.bursts += 1 }
    }
  }

  init(loop: any EventLoop, state: NIOLoopBoundBox<State?>, security: TestSecurity) {
    self.loop = loop
    self.state = state
    self.security = security
  }

  /// Runs `body` against a fresh server, and closes everything afterwards.
  ///
  /// - Parameter security: `.plaintext` leaves the options as they are.
  static func run(
    _ options: ServerOptions = ServerOptions(), client: ClientOptions = ClientOptions(),
    security: TestSecurity = .plaintext, host: String = "127.0.0.1",
    _ body: (LoopbackFixture) async throws -> Void
  ) async throws {
    let loop = group.next()
    let fixture = LoopbackFixture(
      loop: loop, state: .makeEmptyBox(valueType: State.self, eventLoop: loop), security: security)
    var options = options
    var client = client
    if security == .tls {
      options.security = .tls(try TestIdentity.n1.credentials, alsoPlaintext: false)
      client.security = .tls(
        try TestIdentity.alice.credentials, expects: .host, orPlaintext: false)
    }
    // On a busy machine connecting may take long. Only tests of this timeout set their own.
    if client.connectTimeout == ClientOptions().connectTimeout {
      client.connectTimeout = .seconds(60)
    }
    let address = try await loop.flatSubmit { [options, client] in
      let state = State(turn: Turn(eventLoop: loop), options: options, client: client)
      fixture.state.value = state
      return state.server.listen(Address(host: host, port: 0))
    }.get()
    try await fixture.on { state in
      state.address = address
      let connection = ClientConnection(
        turn: state.turn, address: address, options: state.clientOptions)
      connection.onEvent = { [unowned state] in state.events.append($0) }
      state.client = connection
    }
    do {
      try await body(fixture)
    } catch {
      try await fixture.close()
      throw error
    }
    try await fixture.close()
  }

  private func close() async throws {
    try await loop.flatSubmit {
      self.state.value?.client?.close()
      return self.state.value?.server.close() ?? self.loop.makeSucceededVoidFuture()
    }.get()
    try await loop.submit { self.state.value = nil }.get()
  }

  /// Runs `body` on the loop.
  @discardableResult
  func on<Result: Sendable>(
    _ body: @escaping @Sendable (State) throws -> Result
  ) async throws -> Result {
    try await loop.submit {
      guard let state = self.state.value else { throw Closed() }
      return try body(state)
    }.get()
  }

  struct Closed: Error {}

  /// What the server knows about the client.
  func who() async throws -> String {
    let reply = try await unary("/t.T/Who")
    return reply.status.isOK ? String(decoding: reply.message, as: UTF8.self) : "\(reply.status)"
  }

  /// Waits until `condition` holds, at most a minute; returns whether it came to hold.
  func eventually(_ condition: @escaping @Sendable (State) -> Bool) async throws -> Bool {
    for _ in 0..<12_000 {
      if try await on(condition) { return true }
      try await Task.sleep(for: .milliseconds(5))
    }
    return false
  }

  /// Calls `Echo` and returns its status. If the connection ended before the server processed the
  /// call, it is sent again.
  func echoed() async throws -> Status {
    var status = Status.ok
    try await TestKit.eventually("a call that is processed") {
      let reply = try await unary("/t.T/Echo")
      status = reply.status
      return !reply.wasNotProcessed
    }
    return status
  }

  /// Waits on real sockets, in tests that show that nothing happens.
  func pause(_ duration: Duration) async throws { try await Task.sleep(for: duration) }

  func unary(
    _ path: String, _ request: Bytes = [], metadata: Metadata = Metadata(),
    timeout: TimeSpan? = nil, waitForReady: Bool = false
  ) async throws -> Reply {
    try await loop.flatSubmit {
      let promise = self.loop.makePromise(of: Reply.self)
      guard let state = self.state.value, let client = state.client else {
        promise.fail(Closed())
        return promise.futureResult
      }
      client.unary(
        path, request, metadata: metadata,
        deadline: timeout.map { state.turn.now + $0 } ?? .distantFuture, waitForReady: waitForReady
      ) { promise.succeed($0) }
      return promise.futureResult
    }.get()
  }

  struct StreamResult: Sendable {
    var headers: Metadata?
    var messages: [Bytes] = []
    var reply: Reply
  }

  /// A streaming call that sends `requests`, half-closes and collects the responses.
  func stream(
    _ path: String, _ requests: [Bytes], metadata: Metadata = Metadata(), timeout: TimeSpan? = nil
  ) async throws -> StreamResult {
    try await loop.flatSubmit {
      let promise = self.loop.makePromise(of: StreamResult.self)
      guard let state = self.state.value, let client = state.client else {
        promise.fail(Closed())
        return promise.futureResult
      }
      var headers: Metadata?
      var messages: [Bytes] = []
      let handlers = ClientStreamHandlers(
        onMetadata: { headers = $0 }, onMessage: { messages.append($0) },
        onEnd: { promise.succeed(StreamResult(headers: headers, messages: messages, reply: $0)) })
      let call = client.stream(
        path, metadata: metadata,
        deadline: timeout.map { state.turn.now + $0 } ?? .distantFuture, handlers: handlers)
      for request in requests { call.send(request) }
      call.halfClose()
      return promise.futureResult
    }.get()
  }

  static func addMethods(_ router: inout Router) {
    router.unary("/t.T/Echo") { request, call in
      call.respond(request, trailers: call.metadata)
    }
    router.unary("/t.T/Large") { request, call in
      call.respond(Bytes(repeating: 7, count: Int(request.first ?? 0) << 20))
    }
    router.unary("/t.T/Who") { _, call in
      let kind = call.isEncrypted ? "TLS" : call.usesChecksums ? "checksums" : "plain text"
      let name = call.certificate?.commonName ?? "nobody"
      call.respond(Bytes("\(call.isFromNode ? "node" : "client") \(name), \(kind)".utf8))
    }
    router.unary("/t.T/Bins") { _, call in
      let all = call.metadata.binaryValues("k-bin").flatMap { $0 }
      var trailers = Metadata()
      trailers.add("all-bin", binary: all)
      call.respond(all, trailers: trailers)
    }
    router.unary("/t.T/Fail") { request, call in
      let code = Status.Code(rawValue: request.first ?? 2) ?? .unknown
      call.fail(Status(code, "as asked: ä%\n", details: [1, 2, 3]), trailers: ["why": "asked"])
    }
    router.stream("/t.T/Sink") { call in
      var sum = 0
      call.onMessage { sum += $0.count }
      call.onHalfClose {
        var answer: Bytes = []
        answer.append(littleEndian: UInt64(sum))
        call.respond(answer)
      }
    }
    router.serverStream("/t.T/Source") { request, call in
      call.sendMetadata(["kind": "source"])
      for number in 0..<(request.first ?? 0) { call.send([number]) }
      call.finish(trailers: ["sent": "all"])
    }
    router.stream("/t.T/Chat") { call in
      call.onMessage { call.send($0) }
      call.onHalfClose { call.finish() }
    }
  }
}
