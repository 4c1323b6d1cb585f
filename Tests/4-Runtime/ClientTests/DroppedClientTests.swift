import GRPC
import NIOCore
import NIOPosix
import TestKit
import Testing
import Units

@testable import Client

@Suite struct DroppedClientTests {
  @Test func connectionOfAClientThatIsDroppedOnAnotherThreadIsClosed() async throws {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let loop = group.next()
    let server = try await loop.submit {
      var router = Router()
      router.unary("/t.T/Do") { _, call in call.respond([1]) }
      return NIOLoopBound(Server(turn: Turn(eventLoop: loop), router: router), eventLoop: loop)
    }.get()
    let address = try await loop.flatSubmit {
      server.value.listen(Address(host: "127.0.0.1", port: 0))
    }.get()
    let connections = { @Sendable in server.value.counters.connectionsOpen }
    func callOnce() async throws {
      let client = try await Client.connect(to: [address], on: loop)
      #expect(try await client.unary("/t.T/Do", []).message == [1])
      #expect(try await loop.submit(connections).get() == 1)
    }
    try await callOnce()
    try await eventually("no connection") { try await loop.submit(connections).get() == 0 }
    try await loop.flatSubmit { server.value.close() }.get()
    try await group.shutdownGracefully()
  }
}
