import Certificates
import NIOCore
import NIOSSL
import Testing
import Units

@testable import GRPC
@testable import HTTP2

/// TLS on real connections: who is let in, what each end reads, and how connections end.
@Suite(.serialized)
struct TLSTests {
  static func options(
    server: TestIdentity = .n1, client: TestIdentity, expects expected: ExpectedPeer = .host,
    orPlaintext: Bool = false, alsoPlaintext: Bool = false
  ) throws -> (ServerOptions, ClientOptions) {
    var options = (ServerOptions(), ClientOptions())
    options.0.security = .tls(try server.credentials, alsoPlaintext: alsoPlaintext)
    options.1.security = .tls(
      try client.credentials, expects: expected, orPlaintext: orPlaintext)
    return options
  }

  @Test(
    arguments: [
      (.n2, "node n2, TLS"), (.alice, "client alice, TLS"), (.nobody, "client nobody, TLS"),
    ] as [(TestIdentity, String)])
  func serverKnowsItsClient(_ identity: TestIdentity, name: String) async throws {
    let (server, client) = try TLSTests.options(client: identity)
    try await LoopbackFixture.run(server, client: client) { (fixture) async throws -> Void in
      #expect(try await fixture.who() == name)
    }
  }

  struct Refusal: Sendable, CustomTestStringConvertible {
    var testDescription: String
    var server = TestIdentity.n1
    var client = TestIdentity.alice
    var expects = ExpectedPeer.host
    var host = "127.0.0.1"
    /// A part of what each end reads.
    var atClient: String
    var atServer: String?

    static let all = [
      Refusal(
        testDescription: "server of another authority", server: .stranger,
        atClient: "which is not a trusted", atServer: "does not trust the certificate authority"),
      Refusal(
        testDescription: "client of another authority", client: .foreignClient,
        atClient: "does not trust the certificate authority", atServer: "which is not a trusted"),
      Refusal(
        testDescription: "certificate that has ended", server: .endedNode,
        client: .clientOfEndedNode, atClient: "expired on",
        atServer: "expired or not yet valid"),
      Refusal(
        testDescription: "other node", expects: .node("n2"), atClient: "instead of 'n2'"),
      Refusal(
        testDescription: "other host", host: "127.0.0.2", atClient: "which is valid for"),
    ]
  }

  @Test(arguments: Refusal.all) func eachEndReadsWhy(_ refusal: Refusal) async throws {
    var (server, client) = try TLSTests.options(
      server: refusal.server, client: refusal.client, expects: refusal.expects)
    client.reconnects = false
    try await LoopbackFixture.run(server, client: client, host: refusal.host) { fixture in
      let reply = try await fixture.unary("/t.T/Echo")
      #expect(reply.status.code == .unavailable && reply.wasNotProcessed)
      #expect(reply.status.message.contains(refusal.atClient), "\(reply.status)")
      #expect(try await fixture.on { $0.server.counters.callsStarted } == 0)
      guard let part = refusal.atServer else { return }
      #expect(try await fixture.eventually { $0.refusals.count == 1 })
      let why = try await fixture.on { $0.refusals[0] }
      #expect(why.contains(part), "\(why)")
    }
  }

  /// Before it trusts anybody, a client can see who a server is. The server reports no failure.
  @Test func probeReadsTheCertificatesOfAnyServer() async throws {
    func probe(_ fixture: LoopbackFixture) async throws -> [ParsedCertificate] {
      let address = try await fixture.on { $0.address }
      let limit = TimeSpan.seconds(60)
      return try await TLSProbe.certificates(of: address, on: fixture.loop, within: limit).get()
    }
    try await LoopbackFixture.run(security: .tls) { fixture in
      let shown = try await probe(fixture)
      #expect(try shown == TestIdentity.n1.set.chain)
      #expect(try await fixture.eventually { $0.server.counters.connectionsOpen == 0 })
      #expect(try await fixture.on { $0.refusals } == [])
    }
    try await LoopbackFixture.run { fixture in
      let error = await #expect(throws: CertificateProblem.self) { try await probe(fixture) }
      #expect(error?.sentence.contains("does not support TLS") == true)
    }
  }

  // MARK: Plain text

  /// Nodes in plain text, with checksums, and TLS share the port while a cluster moves.
  @Test func serverTakesBothKinds() async throws {
    let (server, client) = try TLSTests.options(
      client: .n2, expects: .node("n1"), alsoPlaintext: true)
    var node = ClientOptions()
    node.usesChecksums = true
    for (options, name) in [
      (client, "node n2, TLS"), (ClientOptions(), "client nobody, plain text"),
      (node, "node nobody, checksums"),
    ] {
      try await LoopbackFixture.run(server, client: options) { fixture in
        let who = try await fixture.who()
        #expect(who == name)
        let refusals = try await fixture.on { $0.refusals }
        #expect(refusals == [])
      }
    }
  }

  @Test func clientInPlaintextReadsTheReason() async throws {
    let (server, _) = try TLSTests.options(client: .alice)
    var client = ClientOptions()
    client.minBackoff = .milliseconds(100)
    let began = ContinuousClock.now
    try await LoopbackFixture.run(server, client: client) { fixture in
      let reply = try await fixture.unary("/t.T/Echo")
      #expect(reply.status.code == .unavailable && reply.wasNotProcessed)
      #expect(reply.status.message.contains(PlaintextRefusal.sentence), "\(reply.status)")
      #expect(
        try await fixture.on {
          $0.events.contains(.disconnected(.unreachable(PlaintextRefusal.sentence)))
        })
      // The pauses between attempts grow, as after other failures to connect: 100, 160, 256 ms.
      #expect(try await fixture.eventually { $0.refusals.count >= 6 })
      #expect(ContinuousClock.now - began > .milliseconds(700))
    }
  }

  @Test func clientOfTLSReadsThatTheServerHasNone() async throws {
    let (_, client) = try TLSTests.options(client: .alice)
    try await LoopbackFixture.run(client: client) { fixture in
      let reply = try await fixture.unary("/t.T/Echo")
      #expect(reply.status.message.contains("does not support TLS"), "\(reply.status)")
      #expect(reply.wasNotProcessed)
    }
  }

  /// A node that has certificates reaches an older one without waiting, and uses TLS as soon as the
  /// other does.
  @Test func clientFallsBackForOneConnection() async throws {
    let (server, tls) = try TLSTests.options(
      client: .n2, expects: .node("n1"), orPlaintext: true)
    var client = tls
    client.usesChecksums = true
    // An attempt after a pause would exceed the time limit of the test's calls.
    client.minBackoff = .seconds(100)
    client.maxBackoff = .seconds(100)
    try await LoopbackFixture.run(client: client) { fixture in
      #expect(try await fixture.who() == "node nobody, checksums")
      let address = try await fixture.on { $0.address }
      // The same address, as after a restart with certificates.
      try await fixture.loop.flatSubmit {
        fixture.state.value?.server.close() ?? fixture.loop.makeSucceededVoidFuture()
      }.get()
      #expect(try await fixture.eventually { $0.client?.state == .backingOff })
      let restarted = try await fixture.on { state in
        var router = Router()
        LoopbackFixture.addMethods(&router)
        return NIOLoopBound(
          Server(turn: state.turn, router: router, options: server), eventLoop: fixture.loop)
      }
      _ = try await fixture.loop.flatSubmit { restarted.value.listen(address) }.get()
      try await fixture.on { $0.client?.connect() }
      #expect(try await fixture.eventually { $0.client?.state == .ready })
      #expect(try await fixture.who() == "node n2, TLS")
      try await fixture.on { $0.client?.close() }
      try await fixture.loop.flatSubmit { restarted.value.close() }.get()
    }
  }

  // MARK: The end of connections

  /// What the server's socket may still send below TLS.
  enum Below: CaseIterable, Sendable {
    /// `kill -9`: the system closes the socket.
    case nothing
    case alteredRecord
    case plaintext

    var bytes: Bytes {
      switch self {
      case .nothing: []
      case .alteredRecord: [0x17, 3, 3, 0, 40] + Bytes(repeating: 9, count: 40)
      case .plaintext: Bytes("HTTP/1.1 500 Internal Server Error\r\n\r\n".utf8)
      }
    }
  }

  @Test(arguments: Below.allCases)
  func brokenConnectionEndsAsInPlaintext(_ below: Below) async throws {
    var options = ClientOptions()
    options.reconnects = false
    try await LoopbackFixture.run(client: options, security: .tls) { fixture in
      async let hanging = fixture.unary("/t.T/Hang")
      #expect(try await fixture.eventually { $0.hanging.count == 1 })
      try await fixture.on { state in
        let channel = try #require(state.hanging[0].stream.owner.context?.channel)
        let tls = try channel.pipeline.syncOperations.context(handlerType: NIOSSLServerHandler.self)
        if below.bytes.isEmpty {
          tls.close(promise: nil)
        } else {
          tls.writeAndFlush(NIOAny(ByteBuffer(bytes: below.bytes)), promise: nil)
        }
      }
      let reason: ClientConnection.Reason = below == .nothing ? .endOfFile : .altered
      #expect(try await fixture.eventually { $0.events.last == .disconnected(reason) })
      #expect(try await hanging.status.code == .unavailable)
    }
  }

  /// Open connections keep the certificate with which they began.
  @Test func replacedCertificatesAreForNewConnections() async throws {
    let credentials = try TestIdentity.n1.credentials
    let (_, client) = try TLSTests.options(client: .alice, expects: .node("n1"))
    var server = ServerOptions()
    server.security = .tls(credentials, alsoPlaintext: false)
    try await LoopbackFixture.run(server, client: client) { fixture in
      #expect(try await fixture.unary("/t.T/Echo").status == .ok)
      try credentials.replace(with: TestIdentity.n2.set)
      #expect(try await fixture.unary("/t.T/Echo").status == .ok)
      #expect(try await fixture.on { $0.server.counters.connectionsAccepted } == 1)
      try await fixture.on { state in
        state.client?.close()
        state.client = ClientConnection(
          turn: state.turn, address: state.address, options: state.clientOptions)
      }
      let reply = try await fixture.unary("/t.T/Echo")
      #expect(reply.status.message.contains("the certificate of node 'n2'"), "\(reply.status)")
    }
  }

  /// 16.3 KiB with the fields of the protocol. A node forwards a client's metadata and its own.
  @Test(arguments: [true, false]) func nodeMaySendMoreMetadata(isNode: Bool) async throws {
    let (server, client) = try TLSTests.options(client: isNode ? .n2 : .alice)
    var metadata = Metadata()
    for key in ["a", "b"] { metadata.add(key, String(repeating: "v", count: 8_100)) }
    try await LoopbackFixture.run(server, client: client) { fixture in
      let reply = try await fixture.unary("/t.T/Bins", metadata: metadata)
      #expect(reply.status.code == (isNode ? .ok : .resourceExhausted), "\(reply.status)")
    }
  }
}
