/// Decides whether a trace that starts in this process is recorded. The decision depends only on
/// the trace ID, so all processes with the same ratio agree.
struct TraceSampler: Sendable {
  /// W3C Trace Context recommends that the last 7 bytes of an ID be random.
  private static let range: UInt64 = 1 << 56
  private let threshold: UInt64

  /// - Parameter ratio: the fraction of traces to record, clamped to the range 0 to 1.
  init(ratio: Double) {
    let share = ratio > 0 ? min(ratio, 1) : 0
    threshold = TraceSampler.range - UInt64(share * Double(TraceSampler.range))
  }

  func samples(_ trace: TraceID) -> Bool { trace.low % TraceSampler.range >= threshold }
}
