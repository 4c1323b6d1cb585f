/// Decides whether a trace that begins here is recorded. The decision depends on the trace's id
/// alone, so all processes with the same ratio agree.
struct TraceSampler: Sendable {
  /// W3C Trace Context asks for the last 7 bytes of an id to be random.
  private static let range: UInt64 = 1 << 56
  private let threshold: UInt64

  /// - Parameter ratio: the share of traces that are recorded; limited to 0 to 1.
  init(ratio: Double) {
    let share = ratio > 0 ? min(ratio, 1) : 0
    threshold = TraceSampler.range - UInt64(share * Double(TraceSampler.range))
  }

  func samples(_ trace: TraceID) -> Bool { trace.low % TraceSampler.range >= threshold }
}
