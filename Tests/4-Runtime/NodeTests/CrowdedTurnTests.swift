import GRPC
import Messages
import NIOCore
import Raft
import Replica
import TestKit
import Testing
import Units

@testable import Node

/// A client sends so much at once that one turn of the leader's loop outlasts the election timeout.
struct CrowdedTurnTests {
  enum Crowd: CaseIterable, Sendable { case calls, messages, cancellations }

  static let slowCall = Methods.JobService.getJob
  static let slowStream = Methods.ModuleService.uploadBundle
  /// Together they take four seconds.
  static let (count, each) = (100, TimeSpan.milliseconds(40))

  /// Each call and each message that is not empty keeps the loop busy, and so does each cancellation.
  static func serve(_ node: Node, _ router: inout Router) {
    func compute() {
      let end = Clock.monotonic + each
      while Clock.monotonic < end {}
    }
    node.serve(into: &router, slowCall, .read) { call in
      compute()
      call.respond([], at: node.appliedPosition)
    }
    node.serve(into: &router, slowStream, .read) { call in
      call.onMessage { message in
        if !message.isEmpty { compute() }
        call.send([])
      } refused: { failure in
        call.fail(failure)
      }
      call.onHalfClose { call.finish() }
      call.onCancel { _ in
        compute()
        call.release()
      }
    }
  }

  @Test(arguments: Crowd.allCases)
  func leaderKeepsItsFollowers(_ crowd: Crowd) async throws {
    let cluster = try await NodeCluster.start(3) {
      $0.replica.raft.electionTimeout = .milliseconds(1_500)
    }
    let index = try await cluster.leader()
    #expect(try await cluster.write(index).code == .ok)
    let before = try #require(try await cluster.status(index))
    try await send(crowd, to: cluster.options[index].listen, on: cluster.client.loop)
    try await cluster.eventually("the long turn has ended") {
      try await cluster.status(index)?.maxTurn ?? .zero >= .seconds(3)
    }
    #expect(try await cluster.write(index).code == .ok)
    let after = try #require(try await cluster.status(index))
    #expect(after.term == before.term && after.isReady)
    if crowd != .cancellations {
      let causes = await cluster.onLoop(index) { $0.turnStatistics.causes } ?? [:]
      let method = crowd == .calls ? Self.slowCall : Self.slowStream
      #expect(causes.max { $0.value.longest < $1.value.longest }?.key == method.path)
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// Sends the crowd in one write, once the node has answered on every stream that it needs.
  private func send(_ crowd: Crowd, to address: Address, on loop: any EventLoop) async throws {
    try await loop.flatSubmit {
      let done = loop.makePromise(of: Void.self)
      let connection = ClientConnection(turn: Turn(eventLoop: loop), address: address)
      let deadline = connection.turn.now + .seconds(60)
      let wanted = crowd == .cancellations ? Self.count : 1
      var streams: [ClientCall] = []
      var answers = 0
      func answered() {
        answers += 1
        if answers == wanted { begin() }
        guard answers == (crowd == .cancellations ? wanted : wanted + Self.count) else { return }
        streams = []
        done.succeed()
        connection.close()
      }
      func begin() {
        for number in 0..<Self.count {
          switch crowd {
          case .calls:
            connection.unary(Self.slowCall.path, [1], deadline: deadline) { _ in answered() }
          case .messages: streams[0].send([1])
          case .cancellations: streams[number].cancel()
          }
        }
      }
      connection.connect()
      streams = (0..<wanted).map { _ in
        connection.stream(
          Self.slowStream.path, deadline: deadline, waitForReady: true,
          handlers: ClientStreamHandlers(onMessage: { _ in answered() }, onEnd: { _ in }))
      }
      for stream in streams { stream.send([]) }
      return done.futureResult
    }.get()
  }
}
