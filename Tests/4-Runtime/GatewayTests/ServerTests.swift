import Certificates
import GRPC
import HTTPTypes
import HummingbirdCore
import Logging
import Messages
import NIOCore
import NIOPosix
import NetworkTestKit
import Synchronization
import TestKit
import Testing
import Units

@testable import Gateway

/// A gateway on a socket, in front of a server that stands in for the node.
@Suite struct ServerTests {
  /// What the server has seen.
  final class Seen: Sendable {
    let cancelled = Atomic(0)
    let waiting = Atomic(0)
    let rejections = Atomic(0)
    let sentBytes = Atomic(0)
    let metadata = Mutex<[String]>([])
  }

  static func router(_ seen: Seen) -> Router {
    var router = Router()
    router.unary(Methods.JobService.getJob.path) { _, call in
      call.metadata.forEach { key, _ in seen.metadata.withLock { $0.append(key) } }
      call.respond(Job(name: call.isFromNode ? "from a node" : "from a client").encoded())
    }
    router.unary(Methods.ExecutionService.awaitExecution.path) { _, call in
      seen.waiting.add(1, ordering: .relaxed)
      call.onCancel { _ in seen.cancelled.add(1, ordering: .relaxed) }
    }
    // Every second call ends the oldest one, so the backlog grows.
    var enqueues: [ServerCall] = []
    router.unary(Methods.ExecutionService.enqueue.path) { _, call in
      enqueues.append(call)
      let count = seen.waiting.add(1, ordering: .relaxed).newValue
      if count.isMultiple(of: 2) { enqueues.removeFirst().respond(Bytes()) }
    }
    // From an offset it sends as much as flow control lets it; otherwise only a mark.
    router.serverStream(Methods.EventService.subscribe.path) { request, call in
      call.onCancel { _ in seen.cancelled.add(1, ordering: .relaxed) }
      call.send(SubscribeResponse(item: .mark(.init(offset: 3, live: true))).encoded())
      guard (try? SubscribeRequest(decoding: request))?.start != nil else { return }
      let event = SubscribeResponse(item: .event(Event(key: String(repeating: "k", count: 60_000))))
      let bytes = event.encoded()
      func flood() {
        repeat { seen.sentBytes.add(bytes.count, ordering: .relaxed) } while call.send(bytes)
      }
      call.onWritable { flood() }
      flood()
    }
    return router
  }

  static func run(
    _ adjust: (inout GatewayLimits) -> Void = { _ in },
    _ body: (RunningGateway, Seen) async throws -> Void
  ) async throws {
    let loop = MultiThreadedEventLoopGroup.singleton.any()
    let seen = Seen()
    let server = try await loop.submit {
      NIOLoopBoundBox<GRPC.Server?>(
        GRPC.Server(turn: Turn(eventLoop: loop), router: router(seen)), eventLoop: loop)
    }.get()
    let any = Address(host: "127.0.0.1", port: 0)
    let node = try await loop.flatSubmit {
      server.value?.listen(any) ?? loop.makeSucceededFuture(any)
    }.get()
    var options = GatewayOptions(listen: any, node: node)
    adjust(&options.limits)
    options.onOverloadRejection = { seen.rejections.add(1, ordering: .relaxed) }
    let gateway = try await RunningGateway.start(
      options, pages: AcceptingPages(), logger: .silent)
    do { try await body(gateway, seen) } catch { Issue.record(error) }
    await gateway.stop(within: .milliseconds(100))
    try await loop.submit {
      server.value?.close().whenComplete { _ in loop.execute { server.value = nil } }
    }.get()
  }

  @Test func onlyTheCallersOwnHeadersReachTheNode() async throws {
    try await ServerTests.run { _ in
    } _: { gateway, seen in
      let headers = [
        "Authorization: Bearer x", "Carillon-Forwarded: 1", "Carillon-Caller-Node: n1",
        "Cookie: a=b",
        "Carillon-Read: stale", "Carillon-Min-Index: 1", "Traceparent: t", "Idempotency-Key: k",
        "Idempotency-TTL: 5m",
      ]
      try await Socket(gateway.address, "GET /jobs/a", headers: headers).wait(for: "from a client")
      #expect(
        seen.metadata.withLock { $0.sorted() } == [
          "authorization", "carillon-min-index", "carillon-read", "idempotency-key",
          "idempotency-ttl", "traceparent",
        ])
    }
  }

  @Test(arguments: [("localhost:1", 202), ("[::1]", 202), ("127.0.0.1.example", 403), ("", 403)])
  func pagesStandBehindTheSameGuard(_ host: String, _ status: Int) async throws {
    try await ServerTests.run { _ in
    } _: { gateway, _ in
      let socket = try await Socket(
        gateway.address, sending: "GET /jobs HTTP/1.1\r\nHost: \(host)\r\n\r\n")
      #expect(try await socket.wait(for: "nosniff").hasPrefix("HTTP/1.1 \(status)"))
    }
  }

  @Test func refusesToStartWithRightsOfItsOwnOrInPlainTextBeyondLoopback() async throws {
    let loopback = Address(host: "127.0.0.1", port: 0)
    var lending = GatewayOptions(listen: loopback, node: loopback)
    lending.authorities = try TLSCredentials(TestCertificates(nodes: ["n1"]).set("n1"))
    let open = GatewayOptions(listen: Address(host: "0.0.0.0", port: 0), node: loopback)
    for options in [lending, open] {
      await #expect(throws: GatewayProblem.self) {
        try await RunningGateway.start(options, logger: .silent)
      }
    }
  }

  @Test func callsEndWithTheirClient() async throws {
    try await ServerTests.run {
      $0.streams = 1
    } _: { gateway, seen in
      let poll = try await Socket(gateway.address, "GET /executions/a:await")
      let stream = try await Socket(gateway.address, "GET /events:subscribe")
      try await stream.wait(for: "\"live\":true")
      try await eventually("the poll") { seen.waiting.load(ordering: .relaxed) == 1 }
      let refused = try await Socket(gateway.address, "GET /events:subscribe").wait(
        for: "1 concurrent streams")
      #expect(refused.hasPrefix("HTTP/1.1 503") && refused.contains("Retry-After: 1"))
      for socket in [poll, stream] { try await socket.channel.close() }
      try await eventually("both ends", within: .seconds(3)) {
        seen.cancelled.load(ordering: .relaxed) == 2
      }
      try await Socket(gateway.address, "GET /events:subscribe").wait(for: "\"live\":true")
    }
  }

  @Test func silentStreamGetsCommentsAndOutlastsTheIdleTime() async throws {
    try await ServerTests.run {
      $0.heartbeat = .milliseconds(100)
      $0.idleTime = .seconds(2)
    } _: { gateway, _ in
      let stream = try await Socket(
        gateway.address, "GET /events:subscribe", headers: ["Accept: text/event-stream"])
      try await stream.wait(for: "id: 3\n")
      try await Socket(gateway.address, sending: "GET /api/v1/jobs HTTP/1.1\r\nHo").waitForClose()
      try await stream.wait(for: "\r\n:\n\n")
      #expect(stream.channel.isActive)
    }
  }

  @Test func clientThatReadsNothingStopsTheNodeAndIsDropped() async throws {
    try await ServerTests.run {
      $0.idleTime = .seconds(2)
    } _: { gateway, seen in
      let stream = try await Socket(gateway.address, "GET /events:subscribe?offset=1", reads: false)
      try await eventually("the end of the call") { seen.cancelled.load(ordering: .relaxed) == 1 }
      // Most of it is in the kernel's buffers.
      #expect(seen.sentBytes.load(ordering: .relaxed) < 16 << 20)
      withExtendedLifetime(stream) {}
    }
  }

  @Test func aGrowingBacklogRejectsNewWorkButNotReads() async throws {
    try await ServerTests.run {
      $0.minNewWork = 2
    } _: { gateway, seen in
      let headers = ["Content-Type: application/json", "Content-Length: 2"]
      var sockets: [Socket] = []
      try await eventually("a rejection") {
        sockets.append(
          try await Socket(gateway.address, "POST /executions", headers: headers, body: "{}"))
        return sockets.contains { $0.text.contains("OVERLOADED") }
      }
      let response = try #require(sockets.map(\.text).first { $0.contains("OVERLOADED") })
      #expect(response.hasPrefix("HTTP/1.1 429") && response.contains("Retry-After: 1"))
      let rejections = seen.rejections.load(ordering: .relaxed)
      #expect(rejections > 0)
      try await Socket(gateway.address, "GET /jobs/a").wait(for: "from a client")
    }
  }

  @Test func connectionAboveTheLimitIsToldSo() async throws {
    try await ServerTests.run {
      $0.connections = 1
    } _: { gateway, _ in
      let first = try await Socket(gateway.address, "GET /jobs/a")
      try await first.wait(for: "from a client")
      let second = try await Socket(gateway.address, "GET /jobs/a")
      #expect(try await second.wait(for: "1 concurrent connections").hasPrefix("HTTP/1.1 503"))
      try await second.waitForClose()
      #expect(first.channel.isActive)
    }
  }

  @Test(arguments: [("413", 10, 100, 60), ("503", 100, 10, 60), ("408", 100, 100, 0)])
  func bodyWithoutALengthIsBounded(_ status: String, _ each: Int, _ all: Int, _ seconds: Int)
    async throws
  {
    try await ServerTests.run {
      ($0.body, $0.allBodies, $0.bodyTime) = (each, all, .seconds(Int64(seconds)))
    } _: { gateway, _ in
      let socket = try await Socket(
        gateway.address, "POST /jobs",
        headers: ["Content-Type: application/json", "Transfer-Encoding: chunked"],
        body: "c\r\n{\"name\":\"abc\r\n")
      #expect(try await socket.wait(for: "error").hasPrefix("HTTP/1.1 \(status)"))
      try await socket.waitForClose()
    }
  }

  @Test func headAboveTheLimitIsRefused() async throws {
    try await ServerTests.run {
      $0.head = 1_000
    } _: { gateway, _ in
      let long = "X-Long: " + String(repeating: "a", count: 1_000)
      try await Socket(gateway.address, "GET /jobs/a", headers: [long]).wait(for: "HTTP/1.1 400")
    }
  }
}

private struct AcceptingPages: Pages {
  func respond(to request: Request, _ node: NodeAccess) -> Response { Response(status: .accepted) }
  func refusal(_ problem: HTTPProblem) -> Response { Response(status: problem.status) }
}
