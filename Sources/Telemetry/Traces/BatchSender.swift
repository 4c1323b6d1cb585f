import Logging
import NIOCore
import Units

/// The work of a `SpanExporter`, confined to its event loop. Until it has stopped, either a request
/// is open or the timer is set.
final class BatchSender {
  private let tracer: Tracer
  private let resource: TraceResource
  private let collector: Collector
  private let loop: any EventLoop
  private let options: SpanExporter.Options
  private let logger: Logger

  /// Taken from the tracer and not settled. The batch that is being sent is at the front.
  private var spans: ArraySlice<TraceSpan> = []
  private var failures = 0
  private var export: Export?
  private var timer: Scheduled<Void>?
  private var onStopped: (() -> Void)?
  private var stopTimer: Scheduled<Void>?

  private var lastWarning: NIODeadline?
  private var isWarningOpen = false
  private var reportedDrops = 0

  init(
    _ tracer: Tracer, _ resource: TraceResource, _ collector: Collector, _ loop: any EventLoop,
    _ options: SpanExporter.Options, _ logger: Logger
  ) {
    self.tracer = tracer
    self.resource = resource
    self.collector = collector
    self.loop = loop
    self.options = options
    self.logger = logger
  }

  func sendNext() {
    if spans.isEmpty { spans = tracer.takeAll()[...] }
    if spans.isEmpty { return onStopped == nil ? pause(options.interval) : finish() }
    let batch = spans.prefix(options.batch)
    export = Export(
      OTLP.request(batch, of: resource), to: collector, on: loop, timeout: options.timeout
    ) { [self, count = batch.count] result in
      export = nil
      ended(result, count: count)
    }
  }

  private func ended(_ result: ExportResult, count: Int) {
    switch result {
    case .accepted(let rejected):
      if rejected > 0 { warn("the collector has rejected some spans") } else { noteSuccess() }
      settle(count, failed: min(count, rejected))
    case .refused(let why):
      warn(why)
      settle(count, failed: count)
    case .retryable(let why, let asked):
      warn(why)
      guard onStopped == nil else { return finish() }
      failures += 1
      let backoff = BatchSender.backoff(after: failures, asked: asked, options)
      if failures >= options.attempts { settle(count, failed: count) }
      return pause(backoff)
    }
    // After a batch that was not full, spans gather for a while.
    if count == options.batch || onStopped != nil { sendNext() } else { pause(options.interval) }
  }

  private func settle(_ count: Int, failed: Int) {
    tracer.count(exported: count - failed, failed: failed)
    spans = spans.count > count ? spans.dropFirst(count) : []
    failures = 0
  }

  /// Random in its upper half, so that the nodes of a cluster do not return together. The collector
  /// may ask for more, up to ten times the longest backoff.
  static func backoff(after failures: Int, asked: TimeSpan?, _ options: SpanExporter.Options)
    -> TimeSpan
  {
    let doubled = options.firstBackoff * (Int64(1) << min(failures - 1, 20))
    let maximum = min(doubled, options.maxBackoff).microseconds
    let own = TimeSpan.microseconds(.random(in: maximum / 2...maximum))
    return max(own, min(asked ?? .zero, options.maxBackoff * 10))
  }

  private func pause(_ span: TimeSpan) {
    timer = loop.assumeIsolated().scheduleTask(in: .microseconds(span.microseconds)) { [self] in
      sendNext()
    }
  }

  // MARK: The end

  func stop(within span: TimeSpan, then: @escaping () -> Void) {
    onStopped = then
    stopTimer = loop.assumeIsolated().scheduleTask(in: .microseconds(span.microseconds)) { [self] in
      finish()
    }
    timer?.cancel()
    if export == nil { sendNext() }
  }

  private func finish() {
    stopTimer?.cancel()
    export?.cancel()
    export = nil
    let left = spans.count + tracer.takeAll().count
    settle(left, failed: left)
    if left > 0 {
      logger.warning(
        "spans were not exported before the stop",
        metadata: ["collector": "\(collector)", "spans": "\(left)"])
    }
    onStopped?()
    onStopped = nil
  }

  // MARK: The log

  private func noteSuccess() {
    if tracer.counts.dropped > reportedDrops {
      warn("more spans were made than could wait: lower traces.sample if this goes on")
    } else if isWarningOpen {
      isWarningOpen = false
      logger.info("spans are exported again", metadata: ["collector": "\(collector)"])
    }
  }

  private func warn(_ why: String) {
    let interval = TimeAmount.microseconds(options.warningInterval.microseconds)
    if let lastWarning, loop.now < lastWarning + interval { return }
    let counts = tracer.counts
    lastWarning = loop.now
    isWarningOpen = true
    reportedDrops = counts.dropped
    logger.warning(
      "spans do not reach the collector",
      metadata: [
        "collector": "\(collector)", "why": "\(why)", "lost": "\(counts.dropped + counts.failed)",
      ])
  }
}
