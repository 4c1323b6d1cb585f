import NIOCore
import NIOPosix
import Synchronization
import Telemetry
import TestKit
import Testing
import Units

@testable import Gateway

@Suite struct MetricsServerTests {
  /// Stands for a node whose loop can be blocked.
  final class Watched: Sendable {
    struct State {
      var whyNotReady: String?
      var isBlocked = false
      var readings = 0
      var held: [@Sendable () -> Void] = []
    }

    let state = Mutex(State())

    func start(
      tokens: [String] = [], openTo open: String? = nil,
      _ change: (inout MetricsServer.Limits) -> Void = { _ in }
    )
      async throws
      -> MetricsServer
    {
      var limits = MetricsServer.Limits()
      limits.pause = .zero
      (limits.sourceTime, limits.connectionTime) = (.seconds(600), .seconds(600))
      change(&limits)
      var source = MetricsSource(
        probe: { answer in self.run { answer(self.state.withLock { $0.whyNotReady }) } },
        read: { answer in
          let number = self.state.withLock { state in
            state.readings += 1
            return state.readings
          }
          self.run { answer { $0.add(MetricFamily("reading", .gauge, "R."), count: number) } }
        })
      source.tokens = { answer in
        self.run { answer { $0 == ContentHash(of: Bytes("viewer".utf8)) } }
      }
      return try await MetricsServer.start(
        host: "127.0.0.1", port: 0, source: source, limits: limits,
        tokens: tokens.map { ContentHash(of: Bytes($0.utf8)) },
        isOpen: { open == nil || open == $0 })
    }

    func release() {
      let held = state.withLock { state in
        defer { (state.held, state.isBlocked) = ([], false) }
        return state.held
      }
      for body in held { body() }
    }

    private func run(_ body: @escaping @Sendable () -> Void) {
      let isHeld = state.withLock { state in
        if state.isBlocked { state.held.append(body) }
        return state.isBlocked
      }
      if !isHeld { body() }
    }
  }

  /// Sends text as it is, and gathers what comes back.
  final class Client: Sendable {
    private final class Gatherer: ChannelInboundHandler, Sendable {
      typealias InboundIn = ByteBuffer
      let text = Mutex("")

      func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let part = String(buffer: unwrapInboundIn(data))
        text.withLock { $0 += part }
      }
    }

    let channel: any Channel
    private let gatherer: Gatherer

    init(_ server: MetricsServer, sending text: String) async throws {
      let gatherer = Gatherer()
      self.gatherer = gatherer
      channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
        .channelInitializer { $0.pipeline.addHandler(gatherer) }
        .connect(host: "127.0.0.1", port: server.port).get()
      channel.writeAndFlush(ByteBuffer(string: text), promise: nil)
    }

    convenience init(_ server: MetricsServer, get path: String) async throws {
      try await self.init(server, sending: "GET \(path) HTTP/1.1\r\nHost: h\r\n\r\n")
    }

    /// All that came until the server closed the connection.
    func answer() async throws -> String {
      try await eventually("a closed connection") { !channel.isActive }
      return gatherer.text.withLock { $0 }
    }
  }

  @Test(arguments: [
    ("GET /metrics?x=1 HTTP/1.1\r\n\r\n", "200", "\nreading 1\n"),
    ("GET /metrics HTTP/1.0\r\n\r\n", "200", "\nreading 1\n"),
    ("HEAD /metrics HTTP/1.1\r\n\r\n", "200", "\r\n\r\n"),
    ("GET /livez HTTP/1.1\r\n\r\nGET /metrics HTTP/1.1\r\n\r\n", "200", "\r\n\r\nok\n"),
    ("GET /readyz HTTP/1.1\r\n\r\n", "503", "\r\n\r\nno leader\n"),
    ("GET / HTTP/1.1\r\n\r\n", "404", "/readyz\n"),
    ("POST /metrics HTTP/1.1\r\nContent-Length: 999999999\r\n\r\n", "405", "are supported\n"),
    ("\u{16}\u{3}\u{1} junk\r\n\r\n", "400", "of headers\n"),
    ("GET /livez HTTP/1.1\r\nX: " + String(repeating: "x", count: 600), "400", "of headers\n"),
    ("GET /" + String(repeating: "x", count: 600), "400", "of headers\n"),
  ])
  func requests(request: String, status: String, end: String) async throws {
    let watched = Watched()
    watched.state.withLock { $0.whyNotReady = "no leader" }
    let server = try await watched.start { $0.headerBytes = 512 }
    let answer = try await Client(server, sending: request).answer()
    #expect(answer.hasPrefix("HTTP/1.1 \(status) "), "\(answer)")
    #expect(answer.utf8.reversed().starts(with: end.utf8.reversed()), "\(answer)")
    await server.stop()
  }

  @Test(arguments: [
    ("/metrics", "", 401), ("/metrics?x", "Bearer ol", 401), ("/metrics", "Basic old", 401),
    ("/metrics", "Bearer old", 200), ("/metrics", "bearer new", 200), ("/livez", "", 200),
    ("/readyz", "", 200),
  ])
  func onlyMetricsNeedAToken(path: String, credentials: String, status: Int) async throws {
    let server = try await Watched().start(tokens: ["old", "new"])
    let request = "GET \(path) HTTP/1.1\r\nAuthorization: \(credentials)\r\n\r\n"
    let answer = try await Client(server, sending: request).answer()
    #expect(answer.hasPrefix("HTTP/1.1 \(status) "), "\(answer)")
    await server.stop()
  }

  @Test(arguments: [
    ("127.0.0.1", "/metrics", "", 200), ("10.0.0.1", "/metrics", "", 401),
    ("10.0.0.1", "/metrics", "Bearer other", 401), ("10.0.0.1", "/metrics", "Bearer viewer", 200),
    ("10.0.0.1", "/livez", "", 200), ("10.0.0.1", "/readyz", "", 200),
  ])
  func otherAddressesNeedAToken(open: String, path: String, credentials: String, status: Int)
    async throws
  {
    let server = try await Watched().start(openTo: open)
    let request = "GET \(path) HTTP/1.1\r\nAuthorization: \(credentials)\r\n\r\n"
    let answer = try await Client(server, sending: request).answer()
    #expect(answer.hasPrefix("HTTP/1.1 \(status) "), "\(answer)")
    #expect(answer.contains("--metrics-token-file") == (status == 401))
    await server.stop()
  }

  @Test func blockedSourceIsAskedOnceAndAllGet503() async throws {
    let watched = Watched()
    watched.state.withLock { $0.isBlocked = true }
    let server = try await watched.start { $0.sourceTime = .milliseconds(20) }
    for path in ["/metrics", "/livez", "/metrics", "/readyz", "/metrics"] {
      let answer = try await Client(server, get: path).answer()
      #expect(answer.hasPrefix("HTTP/1.1 503 ") && answer.contains("did not respond"))
    }
    #expect(watched.state.withLock { $0.held.count } == 2)
    // An answer after the end finds no event loop.
    await server.stop()
    watched.release()
  }

  @Test func waitingScrapesShareOneReading() async throws {
    let watched = Watched()
    watched.state.withLock { $0.isBlocked = true }
    let server = try await watched.start()
    var clients: [Client] = []
    for _ in 0..<10 { clients.append(try await Client(server, get: "/metrics")) }
    // By the second of these answers the server has read all earlier requests.
    for _ in 0..<2 { _ = try await Client(server, get: "/").answer() }
    watched.release()
    for client in clients { #expect(try await client.answer().hasSuffix("reading 1\n")) }
    #expect(try await Client(server, get: "/metrics").answer().hasSuffix("reading 2\n"))
    await server.stop()
  }

  @Test func serverPausesBetweenScrapes() async throws {
    let server = try await Watched().start { $0.pause = .milliseconds(100) }
    let start = ContinuousClock.now
    for _ in 0..<3 { _ = try await Client(server, get: "/metrics").answer() }
    #expect(ContinuousClock.now - start >= .milliseconds(200))
    await server.stop()
  }

  @Test func silentClientsKeepNobodyOut() async throws {
    let watched = Watched()
    watched.state.withLock { $0.isBlocked = true }
    let server = try await watched.start { $0.connections = 3 }
    let probe = try await Client(server, get: "/readyz")
    try await eventually("the probe waits") { watched.state.withLock { !$0.held.isEmpty } }
    var silent: [Client] = []
    for _ in 0..<6 { silent.append(try await Client(server, sending: "GET /li")) }
    for client in silent.prefix(4) { _ = try await client.answer() }
    #expect(silent.suffix(2).allSatisfy { $0.channel.isActive })
    watched.release()
    #expect(try await probe.answer().hasPrefix("HTTP/1.1 200 "))
    await server.stop()
  }

  @Test func slowClientIsClosed() async throws {
    let server = try await Watched().start { $0.connectionTime = .milliseconds(20) }
    _ = try await Client(server, sending: "GET /metrics HTTP/1.1\r\n").answer()
    await server.stop()
  }

  @Test func portInUseIsNamed() async throws {
    let server = try await Watched().start()
    let error = await #expect(throws: MetricsServer.CannotListen.self) {
      try await MetricsServer.start(
        host: "127.0.0.1", port: server.port, source: .init(probe: { _ in }, read: { _ in }))
    }
    #expect(error?.why == "the port is already in use")
    await server.stop()
  }
}
