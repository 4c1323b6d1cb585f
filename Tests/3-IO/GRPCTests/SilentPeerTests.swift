import NIOCore
import NIOPosix
import TestKit
import Testing
import Units

@testable import GRPC

/// A peer that takes no bytes, like an unreachable host, must not keep a server from stopping.
struct SilentPeerTests {
  /// Opens both windows wide and calls `Flood`, so that the socket fills up.
  private static var request: ByteBuffer {
    func frame(_ kind: UInt8, flags: UInt8 = 0, stream: UInt8 = 0, _ body: [UInt8]) -> [UInt8] {
      [0, 0, UInt8(body.count), kind, flags, 0, 0, 0, stream] + body
    }
    var headers: [UInt8] = []
    for (name, value) in [
      (":method", "POST"), (":scheme", "http"), (":path", "/t.T/Flood"), (":authority", "a"),
      ("content-type", "application/grpc"), ("te", "trailers"),
    ] {
      headers.append(0)
      for text in [name, value] { headers += [UInt8(text.utf8.count)] + Array(text.utf8) }
    }
    var bytes = ByteBuffer(string: "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
    bytes.writeBytes(frame(4, [0, 4, 0x40, 0, 0, 0]))
    bytes.writeBytes(frame(8, [0x40, 0, 0, 0]))
    bytes.writeBytes(frame(1, flags: 4, stream: 1, headers))
    bytes.writeBytes(frame(0, flags: 1, stream: 1, [0, 0, 0, 0, 0]))
    return bytes
  }

  /// The stall timeout is longer than `eventually` waits.
  @Test(arguments: [true, false])
  func serverStopsBeforeTheStallTimeout(drains: Bool) async throws {
    var options = ServerOptions()
    options.drainGrace = .milliseconds(50)
    try await LoopbackFixture.run(options) { (fixture) async throws -> Void in
      let port = try await fixture.on { $0.address.port }
      let peer = try await ClientBootstrap(group: fixture.loop)
        .channelOption(.autoRead, value: false).connect(host: "127.0.0.1", port: port).get()
      defer { peer.close(promise: nil) }
      try await peer.writeAndFlush(SilentPeerTests.request).get()
      #expect(try await fixture.eventually { $0.flooded > 1 })
      try await fixture.on { state in
        let stopped = drains ? state.server.drain() : state.server.close()
        stopped.assumeIsolated().whenSuccess { state.isDrained = true }
      }
      #expect(try await fixture.eventually { $0.isDrained })
    }
  }
}
