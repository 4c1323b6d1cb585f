import Synchronization

/// Begins traces, and keeps the spans of a process until its exporter takes them. Any thread may
/// use it, and none waits for the collector.
public final class Tracer: Sendable {
  /// What became of the recorded spans, since the start.
  public struct Counts: Hashable, Sendable {
    /// Accepted by the collector.
    public var exported = 0
    /// Recorded while the queue was full.
    public var dropped = 0
    /// Refused by the collector, or given up after retries.
    public var failed = 0
  }

  private struct State {
    var spans: [TraceSpan] = []
    var counts = Counts()
  }

  private let sampler: TraceSampler
  private let capacity: Int
  private let state = Mutex(State())

  /// - Parameters:
  ///   - ratio: the share of the traces that begin here which is recorded, 0 to 1.
  ///   - capacity: how many spans may wait. Further ones are dropped and counted.
  public init(ratio: Double, capacity: Int = 16_384) {
    sampler = TraceSampler(ratio: ratio)
    self.capacity = capacity
  }

  /// The first span of a trace. All others follow their parent's decision to sample.
  public func root(of trace: TraceID) -> SpanContext {
    SpanContext(rootOf: trace, isSampled: sampler.samples(trace))
  }

  /// The first span of a trace that every process derives alike from `words`.
  public func root(from words: [UInt64]) -> SpanContext { SpanContext(rootFrom: words, sampler) }

  /// Queues a span, if its trace is sampled.
  public func record(_ span: TraceSpan) {
    guard span.context.isSampled else { return }
    state.withLock { state in
      if state.spans.count < capacity {
        state.spans.append(span)
      } else {
        state.counts.dropped += 1
      }
    }
  }

  /// Removes and returns the spans that wait, oldest first.
  public func takeAll() -> [TraceSpan] {
    state.withLock { state in
      defer { state.spans = [] }
      return state.spans
    }
  }

  public var counts: Counts { state.withLock { $0.counts } }

  package func count(exported: Int, failed: Int) {
    state.withLock { state in
      state.counts.exported += exported
      state.counts.failed += failed
    }
  }
}
