import GRPC
import Messages
import NIOCore
import NIOPosix
import TestKit
import Testing
import Units

@testable import Client

@Suite struct MemberWatchTests {
  @Test(arguments: [(2, false, 1), (2, true, 2), (1, false, 2)])
  func suspectedConnectionIsReplacedOnlyIfItIsStuckOrTheOnlyOne(
    _ count: Int, _ isStuck: Bool, _ connections: Int
  ) async throws {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let loop = group.next()
    let box = try await loop.submit { NIOLoopBound(HedgeTests.Nodes(), eventLoop: loop) }.get()
    try await HedgeTests.listen(count, box) { index, nodes in
      var router = Router()
      router.unary(Methods.ClusterService.getEndpoints.path) { request, call in
        let isUsed = index == 0 && nodes.contacted.contains(Int(call.connection))
        if index == 0, !isUsed { nodes.contacted.append(Int(call.connection)) }
        guard request.isEmpty, !(isStuck && isUsed) else { return nodes.waiting.append(call) }
        var response = Endpoints()
        (response.cluster, response.tag, response.healthy) = ("cluster", "tag", true)
        call.respond(response.encoded())
      }
      return router
    }
    func waitUntilHealthy() async throws {
      try await eventually("all nodes are healthy") {
        try await loop.submit { Set(box.value.channel?.book.states ?? []) == [.healthy] }.get()
      }
    }
    try await loop.submit {
      box.value.channel = ClusterChannel(
        turn: Turn(eventLoop: loop), addresses: box.value.addresses, options: ClientOptions(),
        seed: 1)
      box.value.channel?.followMembers()
    }.get()
    try await waitUntilHealthy()
    try await loop.submit { box.value.channel?.suspect(0) }.get()
    try await waitUntilHealthy()
    #expect(try await loop.submit { box.value.contacted.count }.get() == connections)
    try await HedgeTests.close(box)
    try await group.shutdownGracefully()
  }
}
