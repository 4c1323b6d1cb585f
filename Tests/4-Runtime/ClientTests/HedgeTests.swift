import GRPC
import NIOCore
import NIOPosix
import TestKit
import Testing
import Units

@testable import Client

/// Hedged calls: if a node does not answer in time, the client also asks the next one.
@Suite struct HedgeTests {
  /// Nodes on one event loop. The first ones accept calls and never answer.
  final class Nodes {
    var servers: [Server] = []
    var addresses: [Address] = []
    var waiting: [ServerCall] = []
    var contacted: [Int] = []
    var channel: ClusterChannel?
  }

  static func router(_ index: Int, isSilent: Bool, _ nodes: Nodes) -> Router {
    var router = Router()
    router.unary("/t.T/Do") { _, call in
      nodes.contacted.append(index)
      if isSilent { nodes.waiting.append(call) } else { call.respond([UInt8(index)]) }
    }
    return router
  }

  @Test func largeRequestIsNotSentAgainWhileAHealthyNodeWorksOnIt() {
    let delays = [200, 4_000_000].map {
      CallRetryPolicy().hedgeDelay(requestBytes: $0)?.milliseconds
    }
    #expect(delays == [150, 4_150])
  }

  @Test(
    arguments: [
      ([], 0), ([49], 0), ([400], 800), ([400, 90], 180), ([400, 2], 0), ([60_000], 5_000),
    ]
      as [([Int64], Int64)])
  func waitFollowsTheLastCallOfTheMethod(_ durations: [Int64], _ wait: Int64) {
    var methods = SlowMethods()
    for duration in durations { methods.answered("/t.T/Do", after: .milliseconds(duration)) }
    methods.answered("/t.T/Other", after: .milliseconds(1))
    #expect(methods.usualWait("/t.T/Do", of: .seconds(60)) == .milliseconds(wait))
    #expect(methods.usualWait("/t.T/Do", of: .seconds(2)) == .milliseconds(min(wait, 500)))
    #expect(methods.usualWait("/t.T/Other", of: .seconds(60)) == .zero)
  }

  @Test func busyNodesGetNoCopiesOfTheNextCall() async throws {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let loop = group.next()
    let box = try await loop.submit { NIOLoopBound(Nodes(), eventLoop: loop) }.get()
    try await HedgeTests.listen(2, box) { index, nodes in
      var router = Router()
      router.unary("/t.T/Do") { _, call in
        nodes.contacted.append(index)
        // The first call ends only after its copy has arrived.
        if nodes.contacted.count == 1 { return nodes.waiting.append(call) }
        let delay = TimeAmount.milliseconds(nodes.contacted.count == 2 ? 600 : 100)
        loop.assumeIsolated().scheduleTask(in: delay) { call.respond([UInt8(index)]) }
      }
      return router
    }
    for _ in 0..<2 { _ = try await HedgeTests.call(box) }
    #expect(try await loop.submit { box.value.contacted.count }.get() == 3)
    try await HedgeTests.close(box)
    try await group.shutdownGracefully()
  }

  /// The second node refuses at once. The first answers OK later, unless the call must not wait.
  @Test(
    arguments: [
      (.notFound, true), (.invalidArgument, true), (.unavailable, false), (.unauthenticated, false),
    ]
      as [(Status.Code, Bool)])
  func refusalThatEveryNodeWouldGiveEndsTheCall(_ code: Status.Code, _ ends: Bool) async throws {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let loop = group.next()
    let box = try await loop.submit { NIOLoopBound(Nodes(), eventLoop: loop) }.get()
    try await HedgeTests.listen(2, box) { place, nodes in
      var router = Router()
      router.unary("/t.T/Do") { _, call in
        guard place == 0 else { return call.finish(Status(code, "refused")) }
        if ends { return nodes.waiting.append(call) }
        loop.assumeIsolated().scheduleTask(in: .seconds(1)) { call.respond([0]) }
      }
      return router
    }
    var answer = Status.Code.ok
    do { _ = try await HedgeTests.call(box) } catch let error as CallError {
      answer = error.status.code
    }
    #expect(answer == (ends ? code : .ok))
    try await HedgeTests.close(box)
    try await group.shutdownGracefully()
  }

  @Test func asksFurtherAddressesWhileNodesAreSilent() async throws {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let loop = group.next()
    let box = try await loop.submit { NIOLoopBound(Nodes(), eventLoop: loop) }.get()
    try await HedgeTests.listen(4, box) { HedgeTests.router($0, isSilent: $0 < 3, $1) }
    #expect(try await HedgeTests.call(box) == [3])
    #expect(try await HedgeTests.call(box, hedge: nil) == [3])
    let contacted = try await loop.submit { box.value.contacted }.get()
    #expect(contacted.sorted() == [0, 1, 2, 3, 3])
    try await HedgeTests.close(box)
    try await group.shutdownGracefully()
  }

  static func listen(
    _ count: Int, _ box: NIOLoopBound<Nodes>, router: @escaping @Sendable (Int, Nodes) -> Router
  ) async throws {
    let loop = box.eventLoop
    for index in 0..<count {
      let address = try await loop.flatSubmit {
        let nodes = box.value
        let server = Server(
          turn: Turn(eventLoop: loop), router: router(index, nodes), options: ServerOptions())
        nodes.servers.append(server)
        return server.listen(Address(host: "127.0.0.1", port: 0))
      }.get()
      try await loop.submit { box.value.addresses.append(address) }.get()
    }
  }

  /// A hedged read. All calls share a channel.
  static func call(_ box: NIOLoopBound<Nodes>, hedge: TimeSpan? = .milliseconds(20))
    async throws -> [UInt8]
  {
    let loop = box.eventLoop
    return try await loop.flatSubmit { () -> EventLoopFuture<[UInt8]> in
      let nodes = box.value
      let channel =
        nodes.channel
        ?? ClusterChannel(
          turn: Turn(eventLoop: loop), addresses: nodes.addresses, options: ClientOptions(), seed: 1
        )
      nodes.channel = channel
      var options = CallOptions()
      options.isRead = true
      (options.retry.hedge, options.timeout) = (hedge, .minutes(2))
      let promise = loop.makePromise(of: [UInt8].self)
      channel.unary("/t.T/Do", [], options) { result in
        switch result {
        case .success(let reply): promise.succeed(reply.message)
        case .failure(let error): promise.fail(error)
        }
      }
      return promise.futureResult
    }.get()
  }

  static func close(_ box: NIOLoopBound<Nodes>) async throws {
    let loop = box.eventLoop
    try await loop.flatSubmit {
      box.value.channel?.close()
      return EventLoopFuture.andAllComplete(box.value.servers.map { $0.close() }, on: loop)
    }.get()
  }
}
