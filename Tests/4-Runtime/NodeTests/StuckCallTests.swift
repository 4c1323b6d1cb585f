import Definitions
import GRPC
import Leader
import Messages
import NIOCore
import Queries
import Raft
import StateMachine
import Synchronization
import Testing
import Units

@testable import Node

/// Calls do not wait for a former leader or an impaired follower that will not answer them.
struct StuckCallTests {
  enum Condition: CaseIterable { case healthy, stopping, unhealthy, silent }

  private static let write = Methods.QueueService.pauseQueue
  private static let plainRead = Methods.QueueService.getQueue
  private static let localRead = Methods.WorkerService.listWorkers
  private static let longPoll = Methods.ExecutionService.awaitExecution

  @Test(arguments: Condition.allCases)
  func writeWithoutAKeyWaitsOnlyForAFormerLeaderThatWillAnswer(_ condition: Condition) async throws
  {
    let held = Mutex<NIOLoopBound<NodeCall>?>(nil)
    let cluster = try await NodeCluster.start(2) {
      NodeCluster.steady(&$0)
      $0.server.drainGrace = .minutes(1)
    } services: { node, router in
      node.serve(into: &router, Self.write, .write) { call in
        let bound = NIOLoopBound(call, eventLoop: node.turn.eventLoop)
        held.withLock { $0 = bound }
      }
      node.serve(into: &router, Methods.Health.check, .local) { call in
        guard condition != .silent else { return call.onCancel { _ in call.release() } }
        let health = Health.HealthCheckResponse(
          status: condition == .healthy ? .serving : .notServing)
        call.respond(health.encoded(), at: .zero)
      }
    }
    try await cluster.makeLeader(0)
    let result = cluster.begin(Self.write, at: 1)
    try await cluster.eventually("the write arrives") { held.withLock { $0 != nil } }
    try await cluster.makeLeader(1)
    if condition == .stopping { _ = await cluster.onLoop(0) { _ = $0.server?.drain() } }
    let willAnswer = condition == .healthy || condition == .stopping
    for _ in 0...CallPipeline.maxFailedProbes {
      _ = await cluster.onLoop(1) { $0.pipeline.probe(NodeID(1)) }
      try await cluster.eventually("the probe succeeds") {
        await cluster.onLoop(1) { !willAnswer || $0.pipeline.failedProbes[NodeID(1)] == 0 } == true
      }
    }
    _ = await cluster.onLoop(0) { _ in
      held.withLock { $0.take() }?.value.respond(Bytes("done".utf8), at: .zero)
    }
    #expect(try await result.get() == (willAnswer ? "done" : Failure.outcomeUnknown.message))
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// Serves reads that respond with the node's name, and a long poll that never responds.
  @Sendable private static func serveReads(_ node: Node, _ router: inout Router) {
    for method in [plainRead, localRead] {
      node.serve(into: &router, method, .read, isForwardable: method == plainRead) { call in
        node.query(Query(.barrier, []), (try? Freshness(call.metadata)) ?? .stale, for: call) {
          call.finish(NodeAnswer($0.result.map { _ in Bytes(node.options.name.utf8) }, at: .zero))
        }
        if call.metadata["impair"] != nil { node.pipeline.divertReads(for: .stateRead) }
      }
    }
    node.serve(into: &router, longPoll, .read) { call in call.onCancel { _ in call.release() } }
  }

  @Test func impairedFollowerForwardsReadsOrFailsThem() async throws {
    let cluster = try await NodeCluster.start(2, NodeCluster.steady, services: Self.serveReads)
    try await cluster.makeLeader(0)
    let refusal =
      "n2 cannot serve reads because its disk is not responding in time: use another node"
    let poll = cluster.begin(Self.longPoll, at: 1)
    try await cluster.eventually("the poll is open") {
      await cluster.onLoop(1) { $0.pipeline.directory.anonymous.openCalls.count } == 1
    }
    #expect(try await cluster.begin(Self.plainRead, at: 1, ["impair": "now"]).get() == refusal)
    #expect(try await poll.get() == refusal)

    let stale: Metadata = ["carillon-read": "stale"]
    let cases: [(Impairment?, Messages.Method, Metadata, String)] = [
      (.stateRead, Self.plainRead, stale, "n1"), (.stateRead, Self.localRead, stale, refusal),
      (.log, Self.plainRead, [:], "n1"), (.log, Self.plainRead, stale, "n2"),
      (.log, Self.localRead, [:], refusal), (.stateWrite, Self.longPoll, [:], refusal),
      (.replication, Self.plainRead, [:], "n1"), (.loop, Self.localRead, [:], "n2"),
      (nil, Self.plainRead, [:], "n2"),
    ]
    for (index, (impairment, method, metadata, expected)) in cases.enumerated() {
      _ = await cluster.onLoop(1) { $0.pipeline.divertReads(for: impairment) }
      #expect(try await cluster.begin(method, at: 1, metadata).get() == expected, "case \(index)")
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }
}

extension NodeCluster {
  /// Starts a call. The result is the response as text, or the error message.
  fileprivate func begin(
    _ method: Messages.Method, at index: Int, _ metadata: Metadata = [:]
  ) -> EventLoopFuture<String> {
    client.loop.flatSubmit { [loop = client.loop, address = options[index].listen] in
      let promise = loop.makePromise(of: String.self)
      let turn = Turn(eventLoop: loop)
      let connection = ClientConnection(turn: turn, address: address, options: ClientOptions())
      connection.unary(
        method.path, [], metadata: metadata, deadline: turn.now + .minutes(1), waitForReady: true
      ) { reply in
        promise.succeed(
          reply.status.isOK ? String(decoding: reply.message, as: UTF8.self) : reply.status.message)
        connection.close()
      }
      connection.connect()
      return promise.futureResult
    }
  }
}
