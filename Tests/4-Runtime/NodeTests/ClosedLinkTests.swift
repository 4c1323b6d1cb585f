import GRPC
import Messages
import Testing
import Units

@testable import Node

/// A link that closes ends its open calls at once, and their completions use the node.
struct ClosedLinkTests {
  enum Cause: CaseIterable, Sendable { case replacedLink, failedDisk }

  @Test(arguments: Cause.allCases) func completionMayReadTheStatus(_ cause: Cause) async throws {
    let cluster = try await NodeCluster.start(2)
    let connected: [Bool]? = await cluster.onLoop(0) { node in
      guard let link = node.peers.links.first else { return [] }
      var connected: [Bool] = []
      link.connectionForCalls().unary(ClusterTests.writeMethod.path, [], waitForReady: true) { _ in
        connected = node.status().members.map(\.isConnected)
      }
      switch cause {
      case .replacedLink: node.connect(link.peer, link.address)
      case .failedDisk: node.finish(NodeEnd(.io, "the disk failed"))
      }
      return connected
    }
    #expect(connected == [true, false])
    await cluster.stopAll()
    try await cluster.shutDown()
  }
}
