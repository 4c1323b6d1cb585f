import Synchronization

/// Starts traces, and queues a process's spans until its exporter takes them. Any thread may use
/// it, and never has to wait for the collector.
public final class Tracer: Sendable {
  /// The number of recorded spans by outcome, since the process started.
  public struct Counts: Hashable, Sendable {
    /// Spans that the collector accepted.
    public var exported = 0
    /// Spans that were dropped because the queue was full.
    public var dropped = 0
    /// Spans that the collector rejected, or that were abandoned after retries.
    public var failed = 0
  }

  private struct State {
    var spans: [TraceSpan] = []
    var counts = Counts()
  }

  private let sampler: TraceSampler
  private let capacity: Int
  private let state = Mutex(State())

  /// - Parameter ratio: the fraction of new traces to record, from 0 to 1.
  /// - Parameter capacity: the maximum number of queued spans. Further spans are dropped and
  ///   counted.
  public init(ratio: Double, capacity: Int = 16_384) {
    sampler = TraceSampler(ratio: ratio)
    self.capacity = capacity
  }

  /// Returns the first span of a trace. All other spans follow their parent's sampling decision.
  public func root(of trace: TraceID) -> SpanContext {
    SpanContext(rootOf: trace, isSampled: sampler.samples(trace))
  }

  /// Returns the first span of a trace, derived from `words` so that every process gets the same
  /// IDs.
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

  /// Removes and returns the queued spans, oldest first.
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
