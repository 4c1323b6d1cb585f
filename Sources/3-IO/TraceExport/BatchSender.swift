import Logging
import NIOCore
import Telemetry
import Units

/// Does the work of a `SpanExporter`, confined to its event loop. Until the sender has stopped, either
/// a request is in progress or the timer is set.
final class BatchSender {
  /// How long a stop waits for the connection's thread, so that the process does not exit while that
  /// thread is in OpenSSL.
  private static let closeTime = TimeAmount.milliseconds(250)

  private let tracer: Tracer
  private let resource: TraceResource
  private let collector: Collector
  private let loop: any EventLoop
  private let options: SpanExporter.Options
  private let logger: Logger

  /// The spans taken from the tracer that are not yet exported or given up. The current batch is first.
  private var spans: ArraySlice<TraceSpan> = []
  private var failures = 0
  /// The number of requests that have ended, which identifies the current request.
  private var endedRequests = 0
  private var connection: CollectorConnection?
  /// Ends the current request at its time limit. Nil if no request is in progress.
  private var requestTimer: Scheduled<Void>?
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
    guard requestTimer == nil else { return }
    if spans.isEmpty { spans = tracer.takeAll()[...] }
    if spans.isEmpty { return onStopped == nil ? pause(options.interval) : finish() }
    let batch = spans.prefix(options.batch)
    connection = connection ?? CollectorConnection(to: collector, timeout: options.timeout)
    guard let connection else {
      return ended(.retryable("cannot start a thread", after: nil), count: batch.count)
    }
    // libcurl can exceed its own time limit while it waits for a name server.
    let limit = TimeAmount.microseconds(options.timeout.microseconds)
    let (request, count) = (endedRequests, batch.count)
    requestTimer = loop.assumeIsolated().scheduleTask(in: limit) { [self] in
      // Cancelling does not stop a timer that is already due, as this one is when libcurl times out.
      guard request == endedRequests else { return }
      requestTimer = nil
      self.connection.take()?.close()
      ended(.timedOut(after: options.timeout), count: count)
    }
    let response = loop.makePromise(of: ExportResult.self)
    connection.send(OTLP.request(batch, of: resource)) { response.succeed($0) }
    response.futureResult.assumeIsolated().whenSuccess { [self] result in
      // A timeout or a stop closes the connection, and has already dealt with this batch.
      guard connection === self.connection else { return }
      requestTimer.take()?.cancel()
      ended(result, count: count)
    }
  }

  private func ended(_ result: ExportResult, count: Int) {
    endedRequests += 1
    switch result {
    case .accepted(let rejected):
      if rejected > 0 { warn("the collector rejected some spans") } else { noteSuccess() }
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
    // After a partial batch, wait for more spans to accumulate.
    if count == options.batch || onStopped != nil { sendNext() } else { pause(options.interval) }
  }

  private func settle(_ count: Int, failed: Int) {
    tracer.count(exported: count - failed, failed: failed)
    spans = spans.count > count ? spans.dropFirst(count) : []
    failures = 0
  }

  /// Returns a random delay in the upper half of the backoff, so that the nodes of a cluster do not
  /// retry together. The collector may request a longer delay, up to ten times the maximum backoff.
  static func backoff(after failures: Int, asked: TimeSpan?, _ options: SpanExporter.Options)
    -> TimeSpan
  {
    let doubled = options.firstBackoff * (Int64(1) << min(failures - 1, 20))
    let maximum = min(doubled, options.maxBackoff).microseconds
    let own = TimeSpan.microseconds(.random(in: maximum / 2...maximum))
    return max(own, min(asked ?? .zero, options.maxBackoff * 10))
  }

  private func pause(_ duration: TimeSpan) {
    timer = loop.assumeIsolated().scheduleTask(in: .microseconds(duration.microseconds)) { [self] in
      sendNext()
    }
  }

  // MARK: Stopping

  func stop(within duration: TimeSpan, then: @escaping () -> Void) {
    onStopped = then
    stopTimer = loop.assumeIsolated().scheduleTask(in: .microseconds(duration.microseconds)) {
      [self] in
      finish()
    }
    timer?.cancel()
    sendNext()
  }

  private func finish() {
    stopTimer?.cancel()
    requestTimer.take()?.cancel()
    let left = spans.count + tracer.takeAll().count
    settle(left, failed: left)
    if left > 0 {
      logger.warning(
        "some spans were not exported before shutdown",
        metadata: ["collector": "\(collector)", "spans": "\(left)"])
    }
    let closed = loop.makePromise(of: Void.self)
    if let connection = connection.take() {
      connection.close { closed.succeed() }
    } else {
      closed.succeed()
    }
    let limit = loop.scheduleTask(in: BatchSender.closeTime) { closed.succeed() }
    closed.futureResult.assumeIsolated().whenSuccess { [onStopped = onStopped.take()] in
      limit.cancel()
      onStopped?()
    }
  }

  // MARK: Logging

  private func noteSuccess() {
    if tracer.counts.dropped > reportedDrops {
      warn("the span queue overflowed: lower traces.sample if this continues")
    } else if isWarningOpen {
      isWarningOpen = false
      logger.info("span export has recovered", metadata: ["collector": "\(collector)"])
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
      "cannot export spans to the collector",
      metadata: [
        "collector": "\(collector)", "why": "\(why)", "lost": "\(counts.dropped + counts.failed)",
      ])
  }
}
