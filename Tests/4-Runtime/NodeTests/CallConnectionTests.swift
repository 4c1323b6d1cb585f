import GRPC
import Messages
import Testing

@testable import Node

@Test func callsToAPeerDoNotWaitForAFreeStream() async throws {
  let cluster = try await NodeCluster.start(2)
  let maxOpen: Int? = await cluster.onLoop(1) { node in
    guard let link = node.peers.links.first else { return 0 }
    var maxOpen = 0
    for _ in 0..<1_010 {
      let connection = link.connectionForCalls()
      connection.unary("/unknown/Method", [], waitForReady: true) { _ in }
      maxOpen = max(maxOpen, connection.openCalls)
    }
    return maxOpen
  }
  #expect(maxOpen == 1_000)
  await cluster.stopAll()
  try await cluster.shutDown()
}
