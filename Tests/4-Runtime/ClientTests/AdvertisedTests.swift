import GRPC
import NIOCore
import NIOPosix
import TestKit
import Testing
import Units

@testable import Client

/// The nodes of a cluster advertise addresses that this client cannot reach, for example because it
/// connects through a port forward.
@Suite struct AdvertisedTests {
  final class ServerAndChannel {
    var server: Server?
    var channel: ClusterChannel?
  }

  @Test func followsOnlyReachableLeaders() async throws {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let loop = group.next()
    let box = try await loop.submit { NIOLoopBound(ServerAndChannel(), eventLoop: loop) }.get()
    func listen(leader: String) async throws -> Address {
      try await loop.flatSubmit {
        var router = Router()
        router.unary("/t.T/Do") { _, call in
          var trailers = Metadata()
          trailers.add("carillon-leader", leader)
          call.respond([1], trailers: trailers)
        }
        let server = Server(turn: Turn(eventLoop: loop), router: router, options: ServerOptions())
        box.value.server = server
        return server.listen(Address(host: "127.0.0.1", port: 0))
      }.get()
    }
    // Nothing listens on port 1.
    let given = try await listen(leader: "127.0.0.1:1")
    try await loop.submit {
      box.value.channel = ClusterChannel(
        turn: Turn(eventLoop: loop), addresses: [given], options: ClientOptions(), seed: 1)
    }.get()
    func call() async throws -> [UInt8] {
      try await loop.flatSubmit { () -> EventLoopFuture<[UInt8]> in
        let promise = loop.makePromise(of: [UInt8].self)
        var options = CallOptions()
        options.retry.attempts = 1
        box.value.channel?.unary("/t.T/Do", [], options) { result in
          promise.completeWith(result.map(\.message).mapError { $0 as any Error })
        }
        return promise.futureResult
      }.get()
    }
    for _ in 0..<10 {
      #expect(try await call() == [1])
      #expect(try await loop.submit { box.value.channel?.preferred }.get() == 0)
    }
    let first = try await loop.submit { NIOLoopBound(box.value.server, eventLoop: loop) }.get()
    let other = try await listen(leader: "127.0.0.1:1")
    try await loop.submit { box.value.channel?.prefer(other) }.get()
    try await eventually("the reachable leader is preferred") {
      try await loop.submit {
        box.value.channel?.prefer(other)
        return box.value.channel.map { $0.addresses[$0.preferred] == other } ?? false
      }.get()
    }
    try await loop.flatSubmit {
      box.value.channel?.close()
      return EventLoopFuture.andAllComplete(
        [first.value, box.value.server].compactMap { $0?.close() }, on: loop)
    }.get()
    try await group.shutdownGracefully()
  }
}
