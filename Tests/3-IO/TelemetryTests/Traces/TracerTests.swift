import Testing
import Units

@testable import Telemetry

@Suite struct TracerTests {
  static func span(_ name: String = "work", isSampled: Bool = true) -> TraceSpan {
    let context = SpanContext(rootOf: .random(), isSampled: isSampled)
    return TraceSpan(name, .local, context, parent: nil, from: .epoch, to: .epoch)
  }

  @Test(arguments: [(0, 0...0), (0.1, 900...1_100), (0.5, 4_800...5_200), (1, 10_000...10_000)])
  func samplesItsShare(ratio: Double, expected: ClosedRange<Int>) {
    let tracer = Tracer(ratio: ratio)
    let sampled = (0..<10_000 as Range<UInt64>).count { tracer.root(from: [$0]).isSampled }
    #expect(expected.contains(sampled))
  }

  @Test("the decision depends on the last seven bytes of the id alone")
  func threshold() {
    let half = TraceSampler(ratio: 0.5)
    #expect(half.samples(TraceID(high: 0, low: 0x0080_0000_0000_0000)))
    #expect(!half.samples(TraceID(high: .max, low: 0xFF7F_FFFF_FFFF_FFFF)))
    #expect(!TraceSampler(ratio: 0).samples(TraceID(high: .max, low: .max)))
    #expect(TraceSampler(ratio: 1).samples(TraceID(high: 1, low: 0)))
  }

  @Test("a full queue drops and counts, and spans that are not sampled take no room")
  func queue() {
    let tracer = Tracer(ratio: 1, capacity: 2)
    tracer.record(TracerTests.span("no", isSampled: false))
    for name in ["a", "b", "c", "d"] { tracer.record(TracerTests.span(name)) }
    #expect(tracer.takeAll().map(\.name) == ["a", "b"])
    tracer.record(TracerTests.span("e"))
    #expect(tracer.takeAll().map(\.name) == ["e"])
    #expect(tracer.counts == Tracer.Counts(dropped: 2))
  }

  @Test("long texts are cut between characters")
  func bounds() {
    let long = String(repeating: "€", count: 1_000)
    var span = TracerTests.span(long)
    span.set("key", long)
    #expect(span.name == String(repeating: "€", count: 85))
    #expect(span.attributes == ["key": .text(span.name)])
  }
}
