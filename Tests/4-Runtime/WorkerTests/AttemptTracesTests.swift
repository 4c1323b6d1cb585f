import Logging
import Messages
import NetworkTestKit
import Sandbox
import Telemetry
import Testing
import Units

@testable import Worker

@Suite struct AttemptTracesTests {
  static let parent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"

  static func lease(_ token: UInt64, trace: String? = parent) -> Lease {
    var lease = Lease(execution: "E\(token)", token: token, job: "a")
    lease.trace = trace.map { TraceContext(traceparent: $0) }
    return lease
  }

  @Test(
    "an attempt has one span, however it ends",
    arguments: [
      ("exit 0", "COMPLETED", false), ("exit 3", "FAILED", true), ("cancel", "CANCELLED", false),
      ("void", "LOST", true), ("close", "LOST", true),
    ])
  func outcomes(end: String, outcome: String, isFailed: Bool) throws {
    let tracer = Tracer(ratio: 0)
    var traces = AttemptTraces(tracer, .silent)
    var worker = SimulatedWorker.connected()
    let lease = AttemptTracesTests.lease(1)
    func step(_ body: (inout SimulatedWorker) -> Void) {
      body(&worker)
      traces.update(worker.state, [1: lease])
    }
    step { $0.lease(1) }
    if end == "exit 3" { step { $0.write(1, .error, "the password is secret\n") } }
    #expect(tracer.takeAll().isEmpty)
    switch end {
    case "exit 0": step { $0.end(1) }
    case "exit 3": step { $0.end(1, code: 3) }
    case "close": traces.endAll()
    default:
      step { $0.step(.cancel(token: 1, reason: "cancelled", grace: nil, isVoid: end == "void")) }
      step { $0.end(1, .terminated) }
    }
    step { $0.advance(200) }
    let spans = tracer.takeAll()
    let span = try #require(spans.first)
    #expect(spans.count == 1 && span.isFailed == isFailed)
    #expect(span.attributes["carillon.outcome"] == .text(outcome))
    #expect(span.parent?.traceparent == AttemptTracesTests.parent)
    #expect(traces.forHandler(lease).trace?.traceparent == span.context.traceparent)
    #expect(!"\(span)".contains("secret"))
  }

  @Test("without a tracer the handler gets what the lease has; with one, always a valid context")
  func handler() {
    for trace in [AttemptTracesTests.parent, "junk", nil] {
      let lease = AttemptTracesTests.lease(1, trace: trace)
      #expect(AttemptTraces(nil, .silent).forHandler(lease) == lease)
      let own = AttemptTraces(Tracer(ratio: 1), .silent).forHandler(lease).trace?.traceparent
      #expect(own != trace && SpanContext(traceparent: own ?? "") != nil)
    }
  }
}
