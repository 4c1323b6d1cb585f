import GRPC
import Logging
import Messages
import NIOCore
import NIOPosix
import NetworkTestKit
import Raft
import Replica
import StateMachine
import Storage
import Synchronization
import TestKit
import Testing
import Units

@testable import Node

/// Whether a node may take part in its cluster after its disk was wiped, its build changed, its
/// state was altered, or it was removed.
@Suite(.serialized) struct ParticipationTests {
  // MARK: Wiped

  /// Two of three nodes are wiped, and all three are started in every order. Acknowledged entries
  /// are only on the third disk, which may be the founder's or not. The two empty nodes must not
  /// outvote it.
  @Test(arguments: [0, 1])
  func twoWipedNodesDoNotOutvoteTheThird(survivor: Int) async throws {
    try await withThrowingTaskGroup(of: Void.self) { group in
      for order in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
        group.addTask { try await ParticipationTests.twoWiped(survivor, order) }
      }
      try await group.waitForAll()
    }
  }

  static func twoWiped(_ survivor: Int, _ order: [Int]) async throws {
    let cluster = try await NodeCluster.start(3) { $0.replica.replaceAfter = .milliseconds(100) }
    for _ in 0..<3 { #expect(try await cluster.write(survivor).code == .ok) }
    let acknowledged = try await cluster.write(survivor).index
    await cluster.stopAll()
    for index in 0..<3 where index != survivor { cluster.wipe(index) }
    // A node may have waited when it first joined, and logged why.
    let logged = (0..<3).map { cluster.log.lines(of: $0).count }
    for index in order {
      // The founder still starts with `--found`, as its unit file may say.
      cluster.options[index].founds = index == 0
      try await cluster.start(index)
    }
    // Long enough for a wrong election, or for a node to be replaced.
    try await Task.sleep(for: .milliseconds(600))
    // Each wiped node logs why it waits, once it has tried to join in vain.
    for index in 0..<3 where index != survivor {
      try await cluster.eventually("\(order): \(cluster.options[index].name) says why it waits") {
        cluster.log.lines(of: index).dropFirst(logged[index]).contains { line in
          line.contains("cannot join the cluster yet") || line.contains("belongs to cluster")
            || line.contains("before founding a cluster")
        }
      }
    }
    for index in 0..<3 {
      let status = try #require(try await cluster.status(index))
      #expect(status.leader == nil, "\(order): \(cluster.options[index].name) follows")
      if index == survivor {
        #expect(status.lastIndex.rawValue >= acknowledged)
        #expect(status.node.rawValue == UInt64(survivor + 1))
      } else {
        #expect(status.role == .joining, "\(order): \(status.role)")
      }
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// A founder relies on the answer that a node belongs to no cluster. A node that already listens,
  /// but has not read its directory yet, does not know this and must not say so.
  @Test func startingNodeDoesNotSayThatItBelongsToNoCluster() async throws {
    let directory = try TemporaryDirectory()
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let (loop, pool) = (group.next(), NIOThreadPool(numberOfThreads: 1))
    pool.start()
    let options = NodeOptions(
      name: "n1", listen: Address(host: "127.0.0.1", port: 0), dataDirectory: directory.path)
    let reply = try await loop.flatSubmit {
      let turn = Turn(eventLoop: loop)
      let node = Node(turn: turn, options: options, pool: pool, logger: .silent)
      let promise = loop.makePromise(of: Status.Code.self)
      node.listen { _, _ in }.assumeIsolated().whenSuccess { address in
        let connection = ClientConnection(turn: turn, address: address)
        connection.connect()
        connection.unary(
          Methods.PeerService.join.path, Internal.JoinRequest(onlyAsks: true).encoded(),
          deadline: turn.now + .minutes(2), waitForReady: true
        ) { reply in
          promise.succeed(reply.status.code)
          connection.close()
          _ = node.closeServer()
        }
      }
      return promise.futureResult
    }.get()
    #expect(reply == .unavailable)
    try await pool.shutdownGracefully()
    try await group.shutdownGracefully()
  }

  /// Every node is refused for a moment when a cluster is started for the first time.
  @Test func refusalsThatPassByThemselvesAreNoWarnings() async throws {
    let cluster = try await NodeCluster.start(2)
    await cluster.stop(1)
    cluster.wipe(1)
    // It cannot join, since the other node has no majority without it.
    try await cluster.start(1)
    try await cluster.eventually("both logs say why there is no stream") {
      func says(_ index: Int, _ words: String) -> Bool {
        cluster.log.lines(of: index).contains {
          $0.hasPrefix("info \(words)") && $0.contains("has not joined a cluster yet")
        }
      }
      return says(0, "a peer rejected") && says(1, "rejected a stream")
    }
    await cluster.stopAll()
    try await cluster.shutDown()
    #expect(Failure(.unavailable, .notReady, "").passesByItself)
    #expect(Failure(.aborted, .changeInProgress, "").passesByItself)
    #expect(!Failure(.unavailable, .quorumAtRisk, "").passesByItself)
    #expect(!Failure(.failedPrecondition, .versionMismatch, "").passesByItself)
  }

  // MARK: Versions

  @Test(arguments: [1, 2, 9])
  func nodeWithAnotherPeerVersionIsRefusedAndBothLogsSayWhy(version: UInt32) async throws {
    let cluster = try await NodeCluster.start(1)
    cluster.add { $0.peerVersion = version }
    try await cluster.start(1)
    let age = version < Handshake.version ? "older" : "newer"
    try await cluster.eventually("both logs say why") {
      cluster.log.lines(of: 0).contains {
        $0.contains("rejected a join") && $0.contains("is \(age)")
      }
        && cluster.log.lines(of: 1).contains {
          $0.contains("cannot join the cluster yet") && $0.contains(age)
        }
    }
    #expect(try await cluster.status(0)?.members.count == 1)
    await cluster.stop(1)
    // The node joins, and then starts again as another release.
    cluster.options[1].peerVersion = Handshake.version
    try await cluster.start(1)
    try await cluster.eventually("two voters") {
      try await cluster.status(0)?.members.count { $0.role == .voter } == 2
    }
    // The refused node did not use up a member number.
    #expect(try await cluster.status(0)?.members.last?.id == NodeID(2))
    await cluster.stop(1)
    cluster.options[1].peerVersion = version
    try await cluster.start(1)
    try await cluster.eventually("both logs say why the stream is refused") {
      cluster.log.lines(of: 0).contains {
        $0.contains("rejected a stream") && $0.contains("is \(age)")
      }
        && cluster.log.lines(of: 1).contains { $0.contains("a peer rejected") && $0.contains(age) }
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test func nodeThatCannotReadTheStateIsRefused() async throws {
    let cluster = try await NodeCluster.start(1)
    cluster.add { $0.machineVersion = 0 }
    try await cluster.start(1)
    try await cluster.eventually("the log says why") {
      cluster.log.lines(of: 1).contains { $0.contains("supports machine versions up to 0") }
    }
    #expect(try await cluster.status(0)?.members.count == 1)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test func machineVersionRisesOnceAllKnowItAndThenOlderBuildsAreRefused() async throws {
    // A version that no build has yet. The nodes behave in it as they do in the newest one.
    let newer = StateMachine.newestVersion + 1
    let cluster = try await NodeCluster.start(3)
    for index in 1..<3 {
      await cluster.stop(index)
      cluster.options[index].machineVersion = newer
      try await cluster.start(index)
    }
    #expect(try await cluster.write(0).code == .ok)
    try await cluster.eventually("only n1 holds the version back") {
      guard await cluster.machineVersion(1) == StateMachine.newestVersion else { return false }
      return await cluster.onLoop(1) { $0.versionHolders } == [NodeID(1)]
    }
    #expect(await cluster.onLoop(0) { $0.versionHolders } == [])
    await cluster.stop(0)
    cluster.options[0].machineVersion = newer
    try await cluster.start(0)
    try await cluster.eventually("the newer version everywhere") {
      for index in 0..<3 { if await cluster.machineVersion(index) != newer { return false } }
      return true
    }
    #expect(try await cluster.write(0).code == .ok)
    await cluster.stop(2)
    cluster.options[2].machineVersion = StateMachine.newestVersion
    try await cluster.start(2)
    try await cluster.eventually("both logs say why") {
      // A node that has already stored a state of the newer version does not even start.
      let unread = "only supports versions up to \(StateMachine.newestVersion)"
      if cluster.log.lines(of: 2).contains(where: { $0.contains(unread) }) { return true }
      let words = "supports machine versions up to \(StateMachine.newestVersion)"
      return cluster.log.lines(of: 2).contains {
        $0.contains("a peer rejected") && $0.contains(words)
      }
        && (0..<2).contains { index in
          cluster.log.lines(of: index).contains {
            $0.contains("rejected a stream") && $0.contains(words)
          }
        }
    }
    #expect(try await cluster.write(0).code == .ok)
    await cluster.stop(2)
    // An empty node of the older build is not let in.
    cluster.add { $0.machineVersion = StateMachine.newestVersion }
    try await cluster.start(3)
    try await cluster.eventually("the log says why") {
      cluster.log.lines(of: 3).contains {
        $0.contains("supports machine versions up to \(StateMachine.newestVersion)")
      }
    }
    cluster.options[2].machineVersion = newer
    try await cluster.start(2)
    try await cluster.eventually("it goes on") { await cluster.machineVersion(2) == newer }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// The first entries that the newcomer gets are from a time when its leader was not a member. It
  /// must still answer, or the leader sends nothing more.
  @Test func newcomerAnswersALeaderThatItsLogDoesNotNameYet() async throws {
    let cluster = try await NodeCluster.start(2) { $0.replica.raft.appendEntries = 1 }
    for _ in 0..<5 { #expect(try await cluster.write(0).code == .ok) }
    try await cluster.eventually("n1 is removed") {
      try await cluster.makeLeader(1)
      return try await cluster.remove(0, at: 1) == nil
    }
    await cluster.stop(0)
    cluster.add()
    cluster.options[2].join = [cluster.options[1].listen]
    try await cluster.start(2)
    try await cluster.eventually("the newcomer votes") {
      let members = try await cluster.status(1)?.members ?? []
      return members.count { $0.role == .voter } == 2 && members.contains { $0.name == "n3" }
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  // MARK: Altered

  /// One value in the store of a stopped node is altered. After the start, the node's next change
  /// of that record differs from the others', and so does its digest.
  @Test(arguments: [false, true])
  func nodeWithAlteredStateEndsAndTheOthersServe(leads: Bool) async throws {
    let cluster = try await NodeCluster.start(3) {
      $0.replica.digestInterval = 4
      // A call that waits in vain takes nearly all of its 30 seconds.
      $0.limits.leaderWait = .hours(1)
      // The store of a stopped node must have what the node applied. By default it may be only in
      // the log.
      $0.replica.overlayChanges = 1
    }
    // One write only. A second would change nothing in the store, so the node would apply it again
    // after its start, and take itself out before anyone saw it lead.
    #expect(try await cluster.write(0).code == .ok)
    let index = 1
    try await cluster.waitUntilAllHaveApplied()
    await cluster.stop(index)
    // If the node is to lead, it must not miss any entries: these would take it out before it
    // leads.
    if !leads { for _ in 0..<3 { #expect(try await cluster.write(0).code == .ok) } }
    let count = try cluster.alter(index, "nobody") { value in
      // Changes the last digit of the port.
      value.lastIndex(of: UInt8(ascii: "1")).map { value[$0] = UInt8(ascii: "2") }
    }
    #expect(count == 1)
    try await cluster.start(index)
    try await cluster.eventually("it follows again") {
      try await cluster.status(index)?.leader != nil
    }
    if leads { try await cluster.makeLeader(index) }
    let node = try #require(cluster.nodes[index])
    let began = ContinuousClock.now
    while cluster.log.lines(of: index).allSatisfy({ !$0.contains("is leaving the cluster") }) {
      // If the leader leaves during a call, the outcome is unknown. The caller is told so at once,
      // and calls again.
      let reply = try await cluster.client.writeWithRetry(cluster.options[0].listen)
      #expect(reply.code == .ok, "\(reply.message)")
      #expect(reply.took < .seconds(25))
      try #require(ContinuousClock.now - began < .seconds(60))
    }
    let end = try await cluster.waitForEnd(of: node)
    #expect(end.code == .software)
    #expect(end.description.contains("at entry "), "\(end)")
    let digests = end.description.split(separator: " ").filter { word in
      word.filter(\.isHexDigit).count == 32
    }
    #expect(Set(digests).count == 2, "both digests: \(end)")
    await cluster.stop(index)
    // The others go on, and one of them leads.
    #expect(try await cluster.write(0).code == .ok)
    #expect(try await cluster.write(2).code == .ok)
    for other in [0, 2] {
      let status = try #require(try await cluster.status(other))
      #expect(!status.isDisputed && status.leader != NodeID(2))
    }
    // The node stays out until an operator lets it join again.
    let again = await cluster.refusal(index)
    #expect(again?.code == .software && again?.description == end.description, "\(again as Any)")
    try cluster.options[index].setDataAside()
    cluster.options[index].join = [cluster.options[0].listen, cluster.options[2].listen]
    try await cluster.start(index)
    try await cluster.eventually("a new member in its place") {
      let members = try await cluster.status(0)?.members.filter { $0.name == "n2" } ?? []
      return members.count == 1 && members[0].id != NodeID(2) && members[0].role == .voter
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// A value that no command reads does not change the digest, only the contents.
  @Test func onlyTheFullCheckFindsAValueThatNothingReads() async throws {
    let cluster = try await NodeCluster.start(3, NodeCluster.steady)
    for _ in 0..<3 { #expect(try await cluster.write(0).code == .ok) }
    let all = "n1 equal, n2 equal, n3 equal"
    #expect(try await cluster.checkConsistency(0, isFull: true) == all)
    try await cluster.waitUntilAllHaveApplied()
    await cluster.stop(1)
    let count = try cluster.alter(1, "nobody", inEvents: true) { value in
      value.lastIndex(of: UInt8(ascii: "1")).map { value[$0] = UInt8(ascii: "2") }
    }
    #expect(count == 1)
    try await cluster.start(1)
    try await cluster.eventually("the quick check finds nothing") {
      try await cluster.checkConsistency(0, isFull: false) == all
    }
    let found = try await cluster.checkConsistency(2, isFull: true)
    #expect(found == "n1 equal, n2 differs, n3 equal" || found.contains("n2 cannot be"), "\(found)")
    let end = try await cluster.waitForEnd(of: #require(cluster.nodes[1]))
    #expect(end.code == .software)
    #expect(end.description.contains("n2 (#2) is leaving the cluster because its store"), "\(end)")
    await cluster.stop(1)
    #expect(
      try await cluster.checkConsistency(0, isFull: true)
        == "n1 equal, n2 cannot be reached, n3 equal")
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  // MARK: Removed

  @Test func removedNodeEndsAtOnceAndAtEachLaterStart() async throws {
    let cluster = try await NodeCluster.start(3, NodeCluster.steady)
    let leader = try await cluster.leader()
    let gone = (leader + 1) % 3
    let node = try #require(cluster.nodes[gone])
    let term = try await cluster.status(leader)?.term
    let refusal = try await cluster.remove(gone, at: leader)
    try #require(refusal == nil, "\(refusal?.message ?? "")")
    let end = try await cluster.waitForEnd(of: node)
    #expect(end.code == .removed && end.description.contains("was removed from cluster"), "\(end)")
    await cluster.stop(gone)
    let again = await cluster.refusal(gone)
    #expect(again?.code == .removed)
    #expect(try await cluster.status(leader)?.term == term, "it disturbed nobody")
    await cluster.stopAll()
    try await cluster.shutDown()
  }
}
