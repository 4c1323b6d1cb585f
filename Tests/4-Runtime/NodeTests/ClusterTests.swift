import GRPC
import Logging
import Messages
import NIOCore
import NIOPosix
import NetworkTestKit
import Node
import NodeTestKit
import Replica
import StateMachine
import TestKit
import Testing
import Units

/// Clusters of up to three nodes with real disks and sockets, in one process.
struct ClusterTests {
  /// Serves one small write, the comparison of the nodes' states, a stream that sends back what it
  /// gets, and slow calls. The nodes have no other services, so any methods of these kinds do.
  @Sendable static func serve(_ node: Node, _ router: inout Router) {
    node.serve(into: &router, writeMethod, .write) { call in
      let record = MemberRecord(node: NodeID(99), name: "nobody", address: "127.0.0.1:1")
      node.submit(
        Command(CommandHeader(.setMember), body: MemberCommand(record).encoded()), for: call
      ) { call.finish($0) }
    }
    node.serve(into: &router, checkMethod, .leader) { call in
      node.checkConsistency(isFull: !call.request.isEmpty, for: call) { result, position in
        switch result {
        case .failure(let failure): call.fail(failure, at: position)
        case .success(let report):
          let words = report.nodes.map { "\($0.name) \($0.isEqual ? "equal" : $0.note)" }
          call.respond(Bytes(words.joined(separator: ", ").utf8), at: position)
        }
      }
    }
    CallPipelineTests.serveEcho(node, &router)
    CrowdedTurnTests.serve(node, &router)
  }

  static let writeMethod = Methods.QueueService.pauseQueue
  /// Compares the nodes' states and, if the request is not empty, also the contents of their
  /// stores.
  static let checkMethod = Methods.ClusterService.checkConsistency

  @Test func everyNodeForwardsWritesToTheLeaderAndToItsSuccessor() async throws {
    let host = try NodeHost(services: ClusterTests.serve) { $0.server.drainGrace = .seconds(1) }
    var nodes: [RunningNode] = []
    for number in 1...3 {
      let options = host.options(
        "n\(number)", founds: number == 1, join: nodes.map(\.address))
      nodes.append(try await host.start(options))
    }
    let client = TestClient(host.group.next())
    for node in nodes {
      try await eventually("a member") { try await client.write(node.address).code == .ok }
      // On a busy machine the leader may change.
      let reply = try await client.writeWithRetry(node.address)
      #expect(reply.code == .ok, "\(node.address): \(reply.message)")
      // A node that has just joined may not know the leader's address before its first entries.
      try await eventually("the leader is named") {
        let named = try await client.write(node.address).leader
        return nodes.contains { $0.address.description == named }
      }
      #expect(reply.index > 0)
    }
    try await eventually("three voters") { try await client.voters(nodes[0]) == 3 }

    // On a busy machine the first node may have lost its leadership, so the test asks who leads.
    let named = try await client.writeWithRetry(nodes[0].address).leader
    let leader = try #require(nodes.first { $0.address.description == named })
    await leader.drain()
    let others = nodes.filter { $0.address != leader.address }
    for node in others {
      let reply = try await client.writeWithRetry(node.address)
      #expect(reply.code == .ok, "\(node.address): \(reply.message)")
      #expect(reply.leader != leader.address.description)
    }
    for node in others { await node.stop() }
    try await host.shutDown()
  }

  @Test func wipedNodeRejoinsByASnapshotAsAnotherMember() async throws {
    let host = try NodeHost(services: ClusterTests.serve) {
      $0.replica.overlayAge = .milliseconds(5)
      $0.replica.flushAge = .milliseconds(20)
      $0.replica.tailEntries = 2
      $0.replica.replaceAfter = .milliseconds(700)
    }
    var all: [NodeOptions] = []
    var nodes: [RunningNode] = []
    for number in 1...3 {
      var options = host.options(
        "n\(number)", founds: number == 1, join: nodes.map(\.address))
      nodes.append(try await host.start(options))
      options.listen = nodes[number - 1].address
      all.append(options)
    }
    let client = TestClient(host.group.next())
    try await eventually("three voters") { try await client.voters(nodes[0]) == 3 }
    for _ in 0..<30 { #expect(try await client.writeWithRetry(nodes[0].address).code == .ok) }
    await nodes[2].stop()
    Directory.remove(all[2].dataDirectory)
    nodes[2] = try await host.start(all[2])
    try await eventually("another incarnation as a voter") {
      let status = try await client.status(nodes[0])
      let third = status.members.filter { $0.name == "n3" }
      return status.members.count == 3 && third.map(\.id.rawValue) != [3]
        && third.allSatisfy { $0.role == .voter }
    }
    #expect(try await client.status(nodes[2]).firstIndex.rawValue > 3, "by a snapshot")
    #expect(try await client.writeWithRetry(nodes[2].address).code == .ok)
    for node in nodes { await node.stop() }
    try await host.shutDown()
  }

  @Test func nodesThatDrainTogetherDoNotWaitForEachOther() async throws {
    let host = try NodeHost(services: ClusterTests.serve)
    var nodes: [RunningNode] = []
    let log = LogRecorder()
    for number in 1...3 {
      let options = host.options(
        "n\(number)", founds: number == 1, join: nodes.map(\.address))
      nodes.append(try await host.start(options, logger: log.logger(number - 1)))
    }
    let client = TestClient(host.group.next())
    try await eventually("three voters") { try await client.voters(nodes[0]) == 3 }
    await withTaskGroup(of: Void.self) { tasks in
      for node in nodes { tasks.addTask { await node.drain() } }
    }
    // A node that finds no successor gives up after two seconds, and logs that.
    let logged = nodes.indices.flatMap { log.lines(of: $0) }
    #expect(logged.filter { $0.contains("cannot transfer leadership") } == [])
    try await host.shutDown()
  }

  @Test func nodeThatJoinsAfterCompactionReceivesASnapshot() async throws {
    let host = try NodeHost(threads: 3, services: ClusterTests.serve) {
      $0.replica.overlayAge = .milliseconds(5)
      $0.replica.flushAge = .milliseconds(20)
      $0.replica.tailEntries = 2
    }
    let first = try await host.start(host.options("n1", founds: true))
    let client = TestClient(host.group.next())
    try await eventually("a member") { try await client.write(first.address).code == .ok }
    for _ in 0..<30 { #expect(try await client.write(first.address).code == .ok) }
    try await eventually("a compacted log") {
      try await client.status(first).firstIndex.rawValue > 3
    }
    let compacted = try await client.status(first)
    try #require(compacted.firstIndex.rawValue > 3, "\(compacted)")

    var options = host.options("n2", join: [first.address])
    var second = try await host.start(options)
    try await eventually("two voters") { try await client.voters(first) == 2 }
    let caughtUp = try await client.status(second)
    #expect(caughtUp.firstIndex.rawValue > 3)
    #expect(try await client.writeWithRetry(second.address).code == .ok)

    // The node starts from its own disk. The entry with the configuration is not in its log any
    // more.
    options.listen = second.address
    await second.stop()
    second = try await host.start(options)
    #expect(try await client.writeWithRetry(second.address).code == .ok)
    #expect(try await client.voters(second) == 2)
    await second.stop()
    await first.stop()
    try await host.shutDown()
  }

  @Test func nodeWithoutAClusterRefusesCallsAtOnce() async throws {
    let host = try NodeHost(threads: 2, services: ClusterTests.serve) {
      $0.limits.leaderWait = .hours(1)
    }
    // Nothing listens there.
    let nowhere = Address(host: "127.0.0.1", port: 1)
    let node = try await host.start(host.options("n1", join: [nowhere]))
    let client = TestClient(host.group.next())
    let reply = try await client.write(node.address, timeout: .minutes(2))
    #expect(reply.code == .unavailable, "\(reply.message)")
    #expect(reply.message.contains("has not joined a cluster yet"))
    #expect(reply.took < .minutes(1))
    await node.stop()
    try await host.shutDown()
  }

  @Test func directoryAndAddressInUseAreRefused() async throws {
    let host = try NodeHost(threads: 2, services: ClusterTests.serve)
    var options = host.options("n1", founds: true)
    let node = try await host.start(options)
    options.listen = node.address
    let second = await host.refusal(of: options)
    #expect(second?.code == .temporary)
    #expect(second?.description.contains(options.dataDirectory) == true, "\(second as Any)")
    options.dataDirectory = host.path("n2")
    let third = await host.refusal(of: options)
    #expect(third?.code == .unavailable)
    #expect(third?.description.contains("in use") == true, "\(third as Any)")
    await node.stop()
    try await host.shutDown()
  }

  @Test func nodeEndsIfItsDirectoryBelongsToAnotherCluster() async throws {
    let host = try NodeHost(threads: 2, services: ClusterTests.serve)
    let other = try await host.start(host.options("other", founds: true))
    var own = host.options("own", founds: true)
    let first = try await host.start(own)
    // While the node meets only its own cluster, it keeps running.
    let client = TestClient(host.group.next())
    try await eventually("the first leads") { try await client.write(first.address).code == .ok }
    await first.stop()
    try await eventually("the other leads") { try await client.write(other.address).code == .ok }
    own.join = [other.address]
    let second = try await host.start(own)
    let end = await second.whenEnded()
    #expect(end.code == .data)
    #expect(end.description.contains(own.dataDirectory), "\(end)")
    #expect(end.description.contains("\(other.address)"), "\(end)")
    await second.stop()
    await other.stop()
    try await host.shutDown()
  }
}

extension NodeHost {
  /// Why the node does not start, or nil if it does.
  func refusal(of options: NodeOptions, logger: Logger = .silent) async -> NodeEnd? {
    do {
      let node = try await start(options, logger: logger)
      await node.stop()
      return nil
    } catch { return error }
  }
}

/// A client that makes one call at a time, from its own event loop.
struct TestClient: Sendable {
  struct Reply: Sendable {
    var code: Status.Code
    var message: String
    var leader: String
    var index: UInt64
    var took: TimeSpan
  }

  let loop: any EventLoop
  /// How each call connects.
  var options = ClientOptions()

  init(_ loop: any EventLoop) { self.loop = loop }

  func write(_ address: Address, timeout: TimeSpan = .seconds(30)) async throws -> Reply {
    try await loop.flatSubmit { [loop, options] in
      let promise = loop.makePromise(of: Reply.self)
      let turn = Turn(eventLoop: loop)
      let connection = ClientConnection(turn: turn, address: address, options: options)
      let start = turn.now
      connection.connect()
      connection.unary(
        ClusterTests.writeMethod.path, [], deadline: start + timeout, waitForReady: true
      ) { reply in
        promise.succeed(
          Reply(
            code: reply.status.code, message: reply.status.message,
            leader: reply.trailers["carillon-leader"] ?? "",
            index: reply.trailers["carillon-index"].flatMap { UInt64($0) } ?? 0,
            took: turn.now - start))
        connection.close()
      }
      return promise.futureResult
    }.get()
  }

  /// Repeats the call while the service is unavailable, for at most 30 seconds, as clients do.
  func writeWithRetry(_ address: Address) async throws -> Reply {
    let began = ContinuousClock.now
    while true {
      let reply = try await write(address)
      guard reply.code == .unavailable, ContinuousClock.now - began < .seconds(30) else {
        return reply
      }
      try await Task.sleep(for: .milliseconds(20))
    }
  }

  /// Writes at the first of the nodes that acknowledges it, as a client with several addresses does.
  /// Gives up after 30 seconds.
  func write(atAnyOf addresses: [Address]) async throws -> Reply {
    let began = ContinuousClock.now
    while true {
      for address in addresses {
        let reply = try await write(address, timeout: .seconds(2))
        let mayRepeat = reply.code == .unavailable || reply.code == .deadlineExceeded
        if !mayRepeat || ContinuousClock.now - began > .seconds(30) { return reply }
      }
      // Goes on if the task was cancelled: the write has to be acknowledged nevertheless.
      try? await Task.sleep(for: .milliseconds(20))
    }
  }

  /// The answer as text, or the error message.
  func call(
    _ address: Address, _ path: String, _ request: Bytes, timeout: TimeSpan = .seconds(30)
  ) async throws -> String {
    try await loop.flatSubmit { [loop, options] in
      let promise = loop.makePromise(of: String.self)
      let turn = Turn(eventLoop: loop)
      let connection = ClientConnection(turn: turn, address: address, options: options)
      connection.connect()
      connection.unary(path, request, deadline: turn.now + timeout, waitForReady: true) { reply in
        promise.succeed(
          reply.status.isOK
            ? String(decoding: reply.message, as: UTF8.self) : reply.status.message)
        connection.close()
      }
      return promise.futureResult
    }.get()
  }

  func voters(_ node: RunningNode) async throws -> Int {
    try await status(node).members.count { $0.role == .voter }
  }

  func status(_ node: RunningNode) async throws -> NodeStatus { try await node.status() }
}
