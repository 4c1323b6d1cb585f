import GRPC
import Messages
import NIOCore
import NIOPosix
import TestKit
import Testing
import Units

@testable import Client

/// A node names a leader whose address may lead anywhere, for example behind a port forward.
@Suite struct AdvertisedTests {
  /// Starts two servers, of which the first belongs to the cluster "own" and names the second as its
  /// leader. `contacted` gets a 1 for each request for the second one's ID, or a 2 if it has a token.
  private func withChannel(
    leaderCluster: String?, _ body: (NIOLoopBound<HedgeTests.Nodes>) async throws -> Void
  ) async throws {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let loop = group.next()
    let box = try await loop.submit { NIOLoopBound(HedgeTests.Nodes(), eventLoop: loop) }.get()
    try await HedgeTests.listen(2, box) { index, nodes in
      var router = Router()
      router.unary("/t.T/Do") { _, call in
        call.respond([UInt8(index)], trailers: ["carillon-leader": "\(nodes.addresses[1])"])
      }
      router.unary(Methods.ClusterService.getEndpoints.path) { _, call in
        if index == 1 { nodes.contacted.append(call.metadata["authorization"] == nil ? 1 : 2) }
        guard let cluster = index == 0 ? "own" : leaderCluster else {
          return call.fail(Status(.unimplemented, "unknown method"))
        }
        call.respond(Endpoints(cluster: cluster).encoded())
      }
      return router
    }
    try await loop.submit {
      var options = ClientOptions()
      var generator = SeededGenerator(seed: 1)
      options.token = AccessToken(using: &generator)
      box.value.channel = ClusterChannel(
        turn: Turn(eventLoop: loop), addresses: [box.value.addresses[0]], options: options, seed: 1)
    }.get()
    try await body(box)
    #expect(try await loop.submit { Set(box.value.contacted) }.get() == [1])
    try await HedgeTests.close(box)
    try await group.shutdownGracefully()
  }

  /// Calls the leader's connection directly, as a call does that has chosen it earlier.
  private func callLeader(_ box: NIOLoopBound<HedgeTests.Nodes>) async throws -> Status.Code {
    try await box.eventLoop.flatSubmit {
      let promise = box.eventLoop.makePromise(of: Status.Code.self)
      box.value.channel?.connection(1).unary("/t.T/Do", []) { promise.succeed($0.status.code) }
      return promise.futureResult
    }.get()
  }

  @Test(arguments: ["other", "", nil])
  func leaderWithoutTheClustersIDGetsNoCall(_ cluster: String?) async throws {
    try await withChannel(leaderCluster: cluster) { box in
      try await eventually("the leader is asked for its ID") {
        #expect(try await HedgeTests.call(box, hedge: nil) == [0])
        return try await box.eventLoop.submit { !box.value.contacted.isEmpty }.get()
      }
      for _ in 0..<10 { #expect(try await HedgeTests.call(box, hedge: nil) == [0]) }
      #expect(try await callLeader(box) == .unavailable)
    }
  }

  @Test func proofHoldsOnlyForItsConnection() async throws {
    try await withChannel(leaderCluster: "own") { box in
      try await eventually("the leader is preferred") {
        try await HedgeTests.call(box, hedge: nil) == [1]
      }
      #expect(try await callLeader(box) == .ok)
      try await box.eventLoop.submit { box.value.channel?.connection(1).renew() }.get()
      #expect(try await callLeader(box) == .unavailable)
      #expect(try await HedgeTests.call(box, hedge: nil) == [0])
    }
  }
}
