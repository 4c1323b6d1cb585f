import Certificates
import GRPC
import Leader
import Messages
import NIOCore
import NetworkTestKit
import Replica
import StateMachine
import TestKit
import Testing
import Units

@testable import Node

/// Calls to real nodes by principals with different roles.
struct CallPipelineTests {
  static let echo = Methods.WorkerService.work

  /// Serves a stream, for workers, that sends back each message.
  static func serveEcho(_ node: Node, _ router: inout Router) {
    node.serve(into: &router, echo, .leader) { call in
      call.onMessage { message in
        call.send(message)
      } refused: { failure in
        call.fail(failure)
      }
      call.onHalfClose { call.finish() }
      call.onCancel { _ in call.release() }
    }
  }

  /// A principal's token is its name; the certificate with `subject` proves `ada` too.
  private func enableAccessControl(
    _ cluster: NodeCluster, subject: String = "CN=ada", quota: Binding.Quota? = nil
  ) async throws {
    let leader = try await cluster.leader()
    func hash(_ name: String) -> Bytes { ContentHash(of: Bytes(name.utf8)).bytes }
    let tokens =
      [("ada", Access.Role.operator), ("vic", .viewer), ("wanda", .worker)].map { name, role in
        CreateTokenRequest(
          token: Token(principal: name), secretHash: hash(name),
          binding: Binding(principal: name, role: role, quota: quota))
      } + [CreateTokenRequest(token: Token(principal: "ada", subject: subject))]
    let enable = EnableAccessRequest(secretHash: hash("admin"))
    let commands =
      tokens.map { Command(CommandHeader(.createToken), body: $0.encoded()) }
      + [Command(CommandHeader(.enableAccess), body: enable.encoded())]
    _ = await cluster.onLoop(leader) { node in
      for command in commands { node.submit(command, for: nil) { _ in } }
    }
    for index in cluster.nodes.indices {
      try await cluster.eventually("it is on") {
        await cluster.onLoop(index) { $0.access.isOn } == true
      }
    }
  }

  @Test("without access control everybody may do everything")
  func open() async throws {
    let cluster = try await NodeCluster.start(1)
    #expect(try await cluster.code(0, [:]) == .ok)
    #expect(try await cluster.code(0, ["authorization": "nobody"]) == .ok)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test("a call is permitted or refused by role, at every node")
  func unary() async throws {
    let cluster = try await NodeCluster.start(3, NodeCluster.steady)
    try await enableAccessControl(cluster)
    for index in 0..<3 {
      #expect(try await cluster.code(index, ["authorization": "Bearer ada"]) == .ok)
      #expect(try await cluster.code(index, ["authorization": "Bearer vic"]) == .permissionDenied)
      #expect(try await cluster.code(index, [:]) == .unauthenticated)
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// The others are gone, so the node cannot learn how much of its log is committed.
  @Test("a node that restarts without a quorum still has access control on")
  func restart() async throws {
    let cluster = try await NodeCluster.start(3) {
      NodeCluster.steady(&$0)
      $0.replica.flushAge = .hours(1)
    }
    try await enableAccessControl(cluster)
    let applied = await cluster.onLoop(1) { $0.appliedPosition.index } ?? .zero
    try await eventually("a flush long before its time") {
      await cluster.onLoop(1) { $0.replicaBox?.status.flushed ?? .zero } ?? .zero >= applied
    }
    await cluster.stopAll()
    try await cluster.start(1)
    #expect(await cluster.onLoop(1) { $0.access.isOn } == true)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// A node accepts headers of 16,384 bytes. With the fields of the protocol these have some 20
  /// less, and a follower adds some 100 when it forwards the call.
  @Test("as much metadata as one node accepts works at every node")
  func largeMetadata() async throws {
    let cluster = try await NodeCluster.start(3, NodeCluster.steady)
    let value = String(repeating: "v", count: 7_900)
    for index in 0..<3 {
      #expect(try await cluster.code(index, ["a": value, "b": value]) == .ok)
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test(
    "a certificate proves its principal at every node, and a client that only names it does not")
  func impostor() async throws {
    let certificates = try TestCertificates(nodes: ["n1", "n2"], clients: ["alice", "mallory"])
    let cluster = try await NodeCluster.start(2, with: certificates)
    let subject = try #require(try certificates.set("alice").own).subject
    try await enableAccessControl(cluster, subject: subject)
    var claim: Metadata = ["carillon-forwarded": "2"]
    claim.add(Trailers.callerSubject, binary: Bytes(subject.utf8))
    for index in 0..<2 {
      try cluster.client.show("mallory", of: certificates)
      #expect(try await cluster.code(index, claim) == .unauthenticated)
      try cluster.client.show("alice", of: certificates)
      // A follower that passed this on would make the call one of a worker.
      #expect(try await cluster.code(index, [Trailers.callerNode: "n1"]) == .ok)
      try cluster.client.show("n1", of: certificates)
      #expect(try await cluster.code(index, [:]) == .permissionDenied)
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// A node that does not lead would refuse the call of another node, and say so in a trailer that
  /// only nodes should see.
  @Test("without access control, a client that claims to be a node is served as a client")
  func claimedNode() async throws {
    let cluster = try await NodeCluster.start(2, NodeCluster.steady)
    let leader = try await cluster.leader()
    #expect(try await cluster.code(1 - leader, ["carillon-forwarded": "1"]) == .ok)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test("with certificates, only a node's certificate shows that a call was forwarded")
  func claimedNodeWithCertificate() async throws {
    let certificates = try TestCertificates(nodes: ["n1", "n2"], clients: ["alice"])
    let cluster = try await NodeCluster.start(2, with: certificates)
    let leader = try await cluster.leader()
    try cluster.client.show("alice", of: certificates)
    #expect(try await cluster.code(1 - leader, ["carillon-forwarded": "1"]) == .ok)
    // The follower does not forward the call of a node again.
    try cluster.client.show("n1", of: certificates)
    let address = cluster.options[1 - leader].listen
    let code = try await cluster.client.code(address, ["carillon-forwarded": "1"])
    #expect(code == .unavailable)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test("a quota counts what a client calls, and not again what a node has forwarded")
  func quota() async throws {
    let cluster = try await NodeCluster.start(2, NodeCluster.steady)
    try await enableAccessControl(cluster, quota: .init(callsPerSecond: 100))
    let leader = try await cluster.leader()
    _ = await cluster.onLoop(leader) { node in
      let ada = try? node.pipeline.directory.principal(.token("Bearer ada"), at: .epoch)
      // The next call is due in an hour.
      try? ada?.quota?.countCall(bytes: 0, openStreams: nil, now: node.turn.now + .hours(1))
    }
    let claim: Metadata = ["authorization": "Bearer ada", "carillon-forwarded": "2"]
    #expect(try await cluster.code(leader, claim) == .resourceExhausted)
    #expect(try await cluster.code(1 - leader, ["authorization": "Bearer ada"]) == .ok)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test("a stream is checked at the leader and through a follower")
  func stream() async throws {
    let cluster = try await NodeCluster.start(2, NodeCluster.steady)
    try await enableAccessControl(cluster)
    for index in 0..<2 {
      let refused = try await cluster.client.echo(cluster.options[index].listen, as: "vic")
      #expect(refused.count == 0 && refused.end == .permissionDenied, "\(refused)")
      let served = try await cluster.client.echo(cluster.options[index].listen, as: "wanda")
      #expect(served.count == 1 && served.end == .ok, "\(served)")
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// The node does not lead for a moment, as after an election.
  @Test("the end of a stream that waits for a leader reaches the handler, also without a message")
  func emptyStream() async throws {
    let cluster = try await NodeCluster.start(1)
    _ = try await cluster.leader()
    _ = await cluster.onLoop(0) { $0.leadership.isThisNode = false }
    let (client, address) = (cluster.client, cluster.options[0].listen)
    async let end = client.endOfEcho(address)
    try await cluster.eventually("the stream waits") {
      await cluster.onLoop(0) { $0.pipeline.waiting.count } == 1
    }
    _ = await cluster.onLoop(0) { $0.leadership.isThisNode = true }
    #expect(try await end == .ok)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test("calls are counted by method and status")
  func counts() async throws {
    let cluster = try await NodeCluster.start(1)
    #expect(try await cluster.code(0, [:]) == .ok)
    let end = try await cluster.client.endOfEcho(cluster.options[0].listen, cancels: true)
    #expect(end == .cancelled)
    try await cluster.eventually("the cancelled stream is counted") {
      await cluster.count(CallPipelineTests.echo, .cancelled) == 1
    }
    try await enableAccessControl(cluster)
    #expect(try await cluster.code(0, ["authorization": "Bearer vic"]) == .permissionDenied)
    let counts = await cluster.onLoop(0) { node in
      node.methodCounts.first { $0.method.path == ClusterTests.writeMethod.path }
    }
    let writes = try #require(counts.flatMap { $0 })
    #expect(writes.byStatus[Int(Status.Code.ok.rawValue)] == 1)
    #expect(writes.byStatus[Int(Status.Code.permissionDenied.rawValue)] == 1)
    #expect(writes.time > .zero, "a write takes more than one turn")
    await cluster.stopAll()
    try await cluster.shutDown()
  }
}

extension NodeCluster {
  /// The status of a tick with these metadata. Repeats it while there is no leader.
  fileprivate func code(_ index: Int, _ metadata: Metadata) async throws -> Status.Code {
    var code = Status.Code.unavailable
    try await eventually("a leader") {
      code = try await client.code(options[index].listen, metadata)
      return code != .unavailable
    }
    return code
  }

  /// How many calls of the method have ended with this status at the first node.
  fileprivate func count(_ method: Messages.Method, _ code: Status.Code) async -> UInt64 {
    await onLoop(0) { node -> UInt64 in
      let counts = node.methodCounts.first { $0.method.path == method.path }
      return counts?.byStatus[Int(code.rawValue)] ?? 0
    } ?? 0
  }
}

extension TestClient {
  fileprivate func code(_ address: Address, _ metadata: Metadata) async throws -> Status.Code {
    try await loop.flatSubmit { [loop, options] in
      let promise = loop.makePromise(of: Status.Code.self)
      let turn = Turn(eventLoop: loop)
      let connection = ClientConnection(turn: turn, address: address, options: options)
      connection.connect()
      connection.unary(
        ClusterTests.writeMethod.path, [], metadata: metadata, deadline: turn.now + .seconds(30),
        waitForReady: true
      ) { reply in
        promise.succeed(reply.status.code)
        connection.close()
      }
      return promise.futureResult
    }.get()
  }

  /// How many messages came back, and how the stream ended.
  struct EchoResult: Sendable {
    var count: Int
    var end: Status.Code
  }

  /// Sends a message, and ends its side when that comes back.
  fileprivate func echo(_ address: Address, as principal: String) async throws -> EchoResult {
    try await loop.flatSubmit { [loop, options] in
      let promise = loop.makePromise(of: EchoResult.self)
      let turn = Turn(eventLoop: loop)
      let connection = ClientConnection(turn: turn, address: address, options: options)
      connection.connect()
      var count = 0
      var call: ClientCall?
      call = connection.stream(
        CallPipelineTests.echo.path, metadata: ["authorization": "Bearer \(principal)"],
        deadline: turn.now + .seconds(30), waitForReady: true,
        handlers: ClientStreamHandlers(
          onMessage: { _ in
            count += 1
            call?.halfClose()
          },
          onEnd: { reply in
            promise.succeed(EchoResult(count: count, end: reply.status.code))
            connection.close()
          }))
      call?.send([0])
      return promise.futureResult
    }.get()
  }

  /// Opens the stream. Then closes this side at once, or cancels the call after one message. Returns
  /// how the stream ended.
  fileprivate func endOfEcho(
    _ address: Address, cancels: Bool = false
  ) async throws -> Status.Code {
    try await loop.flatSubmit { [loop, options] in
      let promise = loop.makePromise(of: Status.Code.self)
      let turn = Turn(eventLoop: loop)
      let connection = ClientConnection(turn: turn, address: address, options: options)
      connection.connect()
      var call: ClientCall?
      call = connection.stream(
        CallPipelineTests.echo.path, deadline: turn.now + .seconds(30), waitForReady: true,
        handlers: ClientStreamHandlers(
          onMessage: { _ in call?.cancel() },
          onEnd: { reply in
            promise.succeed(reply.status.code)
            connection.close()
          }))
      if cancels { call?.send([0]) } else { call?.halfClose() }
      return promise.futureResult
    }.get()
  }
}
