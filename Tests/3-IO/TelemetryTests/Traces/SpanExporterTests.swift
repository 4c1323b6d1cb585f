import NIOCore
import NIOHTTP1
import NIOPosix
import TestKit
import Testing
import Units

@testable import Telemetry
@testable import TraceExport

@Suite struct SpanExporterTests {
  static func start(
    _ tracer: Tracer, spans: Int, _ collector: Collector, _ log: ExporterLog,
    _ change: (inout SpanExporter.Options) -> Void = { _ in }
  ) -> SpanExporter {
    for _ in 0..<spans { tracer.record(TracerTests.span()) }
    var options = SpanExporter.Options()
    options.interval = .milliseconds(5)
    options.firstBackoff = .milliseconds(2)
    options.attempts = 5
    options.timeout = .seconds(60)
    options.warningInterval = .hours(1)
    change(&options)
    return SpanExporter(
      tracer, of: TraceResource(service: "s", instance: "i", version: "1"), to: collector,
      on: MultiThreadedEventLoopGroup.singleton.next(), options: options, logger: log.logger)
  }

  struct Case: Sendable, CustomTestStringConvertible {
    var testDescription: String
    var script: [MockCollector.Answer]
    var requests: Int
    /// Of three spans.
    var exported: Int
    var warning: String?

    init(
      _ name: String, _ script: [MockCollector.Answer], requests: Int, exported: Int,
      _ warning: String?
    ) {
      (testDescription, self.script, self.requests) = (name, script, requests)
      (self.exported, self.warning) = (exported, warning)
    }
  }

  static let cases: [Case] = [
    Case("accepted", [], requests: 1, exported: 3, nil),
    Case(
      "retryable", [.status(503), .status(429), .status(502), .status(504)], requests: 5,
      exported: 3, "503"),
    Case("given up", Array(repeating: .status(503), count: 5), requests: 5, exported: 0, "503"),
    Case("bad request", [.status(400)], requests: 1, exported: 0, "400"),
    Case("server error", [.status(500)], requests: 1, exported: 0, "500"),
    Case("redirect", [.status(307)], requests: 1, exported: 0, "307"),
    Case(
      "partial", [.status(200, "\u{0A}\u{02}\u{08}\u{01}")], requests: 1, exported: 2, "rejected"),
    Case(
      "too many", [.status(200, "\u{0A}\u{02}\u{08}\u{7F}")], requests: 1, exported: 0, "rejected"),
    Case("unreadable body", [.status(200, "\u{0A}é")], requests: 1, exported: 3, nil),
    Case("closed", [.raw("")], requests: 2, exported: 3, "closed"),
    Case("closed while idle", [.keepAlive, .raw("")], requests: 1, exported: 3, nil),
    Case("junk", [.raw("SSH-2.0\r\n")], requests: 1, exported: 0, "not HTTP"),
    Case(
      "large", [.status(200, String(repeating: "x", count: 70_000))], requests: 1, exported: 0,
      "larger"),
  ]

  @Test(arguments: cases)
  func answers(_ test: Case) async throws {
    let (mock, tracer, log) = (MockCollector(test.script), Tracer(ratio: 1), ExporterLog())
    let exporter = SpanExporterTests.start(tracer, spans: 3, try await mock.listen(), log)
    try await eventually("the batch is settled") { tracer.counts != Tracer.Counts() }
    #expect(tracer.counts == Tracer.Counts(exported: test.exported, failed: 3 - test.exported))
    #expect(mock.bodies.count == test.requests && Set(mock.bodies).count == 1)
    tracer.record(TracerTests.span())
    try await eventually("the next is sent") { tracer.counts.exported == test.exported + 1 }
    await exporter.stop(within: .seconds(60))
    if let warning = test.warning {
      #expect(log.lines.first?.contains(warning) == true, "\(log.lines)")
      #expect(log.lines.dropFirst() == ["span export has recovered"])
    } else {
      #expect(log.lines == [])
    }
    try await mock.close()
  }

  @Test func reusesTheConnectionAndSendsTheConfiguredRequest() async throws {
    let (mock, tracer, log) = (MockCollector([.keepAlive]), Tracer(ratio: 1), ExporterLog())
    var collector = try await mock.listen(path: "/a/../b?key=1")
    try collector.addHeaders(Bytes("User-Agent: test\nX-Org: 7".utf8))
    let exporter = SpanExporterTests.start(tracer, spans: 2, collector, log) { $0.batch = 1 }
    await exporter.stop(within: .seconds(60))
    #expect(tracer.counts == Tracer.Counts(exported: 2) && mock.connections == 1)
    let head = try #require(mock.heads.last)
    #expect(
      head.uri == "/a/../b?key=1" && head.headers["content-type"] == ["application/x-protobuf"])
    #expect(head.headers["user-agent"] == ["test"] && head.headers["x-org"] == ["7"])
    try await mock.close()
  }

  @Test("a request without an answer is repeated after its timeout")
  func timeout() async throws {
    let (mock, tracer, log) = (MockCollector([.silence]), Tracer(ratio: 1), ExporterLog())
    let exporter = SpanExporterTests.start(tracer, spans: 1, try await mock.listen(), log) {
      $0.timeout = .milliseconds(300)
      $0.attempts = 100
    }
    try await eventually("it is sent") { tracer.counts.exported >= 1 }
    await exporter.stop(within: .seconds(60))
    #expect(tracer.counts.exported == 1, "the timeout was handled twice")
    #expect(log.lines.first?.contains("did not respond") == true, "\(log.lines)")
    try await mock.close()
  }

  @Test("a collector that is away is one warning, and costs a bounded number of spans in memory")
  func away() async throws {
    let (mock, tracer, log) = (MockCollector([]), Tracer(ratio: 1, capacity: 4), ExporterLog())
    let collector = try await mock.listen()
    try await mock.close()
    let exporter = SpanExporterTests.start(tracer, spans: 10, collector, log)
    try await eventually("they are given up") { tracer.counts.failed == 4 }
    await exporter.stop(within: .seconds(60))
    #expect(tracer.counts == Tracer.Counts(dropped: 6, failed: 4))
    #expect(log.lines.count == 1 && log.lines[0].contains("cannot be reached"), "\(log.lines)")
  }

  @Test("a stop sends what waits, in batches, also during a backoff")
  func flush() async throws {
    let (mock, tracer, log) = (MockCollector([.status(503)]), Tracer(ratio: 1), ExporterLog())
    let exporter = SpanExporterTests.start(tracer, spans: 5, try await mock.listen(), log) {
      $0.batch = 2
      $0.firstBackoff = .hours(1)
      $0.maxBackoff = .hours(1)
    }
    try await eventually("the refusal") { !log.lines.isEmpty }
    tracer.record(TracerTests.span())
    await exporter.stop(within: .seconds(60))
    #expect(tracer.counts == Tracer.Counts(exported: 6) && mock.bodies.count == 5)
    try await mock.close()
  }

  @Test(
    "a stop does not wait for a collector that hangs", .timeLimit(.minutes(5)))
  func boundedStop() async throws {
    let (mock, tracer, log) = (MockCollector([.silence]), Tracer(ratio: 1), ExporterLog())
    let exporter = SpanExporterTests.start(tracer, spans: 2, try await mock.listen(), log) {
      $0.timeout = .hours(1)
    }
    try await eventually("the request") { mock.bodies.count == 1 }
    await exporter.stop(within: .milliseconds(10))
    #expect(tracer.counts == Tracer.Counts(failed: 2))
    #expect(log.lines == ["some spans were not exported before shutdown"])
    try await mock.close()
  }

  @Test(arguments: [
    (3, 0, 1_000...2_000), (900, 0, 15_000...30_000), (1, 0, 250...500),
    (1, 7, 7_000...7_000), (1, 999_999, 300_000...300_000), (1, -1, 250...500),
  ])
  func backoff(failures: Int, retryAfter: Int, milliseconds: ClosedRange<Int>) {
    let result = ExportResult(status: 429, retryAfter: retryAfter, body: [])
    guard case .retryable(_, let asked) = result else {
      Issue.record("429 is retryable")
      return
    }
    let pause = BatchSender.backoff(after: failures, asked: asked, SpanExporter.Options())
    #expect(milliseconds.contains(Int(pause.milliseconds)))
  }
}
