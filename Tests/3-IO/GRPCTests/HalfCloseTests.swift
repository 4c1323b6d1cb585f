import NIOCore
import NIOPosix
import TestKit
import Testing
import Units

@testable import GRPC

/// A peer that closes its half of a connection sends nothing more, so the other side must close
/// too. Otherwise the socket would stay until the process ends, and clients that come and go would
/// use up a node's descriptors.
@Suite(.serialized)
struct HalfCloseTests {
  /// A client that only the test writes to.
  private func connect(_ fixture: LoopbackFixture) async throws -> any Channel {
    let address = try await fixture.on { $0.address }
    return try await ClientBootstrap(group: LoopbackFixture.group)
      .channelOption(.allowRemoteHalfClosure, value: true)
      .channelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          if fixture.security == .tls { try RawClient.addTLS(to: channel) }
        }
      }
      .connect(host: address.host, port: address.port).get()
  }

  @Test(arguments: TestSecurity.allCases)
  func serverClosesAfterTheClientHalfCloses(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { fixture in
      let channel = try await connect(fixture)
      // The preface includes SETTINGS. Without them the server would close by itself after ten
      // seconds, and this test may take that long while other tests use the processor.
      var preface = ByteBuffer(string: "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
      preface.writeBytes([0, 0, 0, 4, 0, 0, 0, 0, 0])
      try await channel.writeAndFlush(preface)
      #expect(try await fixture.eventually { $0.server.counters.connectionsOpen == 1 })
      try await channel.close(mode: .output)
      #expect(try await fixture.eventually { _ in !channel.isActive })
      #expect(try await fixture.eventually { $0.server.counters.connectionsOpen == 0 })
    }
  }

  /// The client has sent GOAWAY but keeps its socket open. The server closes its own once the
  /// client has the last byte, and then answers whatever the client writes with a reset.
  @Test(arguments: TestSecurity.allCases)
  func serverClosesAConnectionThatTheClientKeepsOpen(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { fixture in
      let channel = try await connect(fixture)
      var frames = ByteBuffer(string: "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
      frames.writeBytes([0, 0, 0, 4, 0, 0, 0, 0, 0])
      frames.writeBytes([0, 0, 8, 7, 0, 0, 0, 0, 0] + Bytes(repeating: 0, count: 8))
      try await channel.writeAndFlush(frames)
      let began = ContinuousClock.now
      while channel.isActive, ContinuousClock.now - began < .seconds(60) {
        try await fixture.pause(.milliseconds(100))
        try? await channel.writeAndFlush(ByteBuffer(bytes: [0, 0, 0, 4, 1, 0, 0, 0, 0]))
      }
      #expect(!channel.isActive)
    }
  }

  @Test func clientClosesAfterTheServerHalfCloses() async throws {
    try await LoopbackFixture.run { fixture in
      let accepted = fixture.loop.makePromise(of: (any Channel).self)
      let listener = try await ServerBootstrap(group: LoopbackFixture.group)
        .childChannelOption(.allowRemoteHalfClosure, value: true)
        .childChannelInitializer { channel in
          accepted.succeed(channel)
          return channel.eventLoop.makeSucceededVoidFuture()
        }
        .bind(host: "127.0.0.1", port: 0).get()
      let port = try #require(listener.localAddress?.port)
      let client = try await fixture.loop.submit {
        guard let state = fixture.state.value else { throw LoopbackFixture.Closed() }
        let client = ClientConnection(
          turn: state.turn, address: Address(host: "127.0.0.1", port: port),
          options: ClientOptions())
        client.connect()
        return NIOLoopBound(client, eventLoop: fixture.loop)
      }.get()
      let channel = try await accepted.futureResult.get()
      // An empty SETTINGS frame: the client is ready.
      try await channel.writeAndFlush(ByteBuffer(bytes: [0, 0, 0, 4, 0, 0, 0, 0, 0]))
      #expect(try await fixture.eventually { _ in client.value.state == .ready })
      try await channel.close(mode: .output)
      #expect(try await fixture.eventually { _ in !channel.isActive })
      try await fixture.on { _ in client.value.close() }
      try await listener.close()
    }
  }
}
