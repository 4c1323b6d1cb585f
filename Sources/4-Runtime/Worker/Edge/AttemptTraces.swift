import Logging
import Messages
import Sandbox
import SystemClock
import Telemetry
import Units

/// Tracks the attempts of `WorkerState` in order to record their trace spans and debug log lines.
/// An attempt lasts from the arrival of its lease until none of its processes is running.
struct AttemptTraces {
  private struct Followed {
    var lease: Lease
    var start: Monotonic
    var isEnded = false
  }

  private let tracer: Tracer?
  private let logger: Logger
  /// Keeps the traces that begin here apart from those of other clusters, which use the same IDs.
  private let salt = UInt64.random(in: .min ... .max)
  private var followed: [UInt64: Followed] = [:]

  init(_ tracer: Tracer?, _ logger: Logger) {
    self.tracer = tracer
    self.logger = logger
  }

  /// Returns the lease as the handler sees it, with the attempt's span (if any) as its trace
  /// context.
  func forHandler(_ lease: Lease) -> Lease {
    guard tracer != nil, let context = context(of: lease) else { return lease }
    var lease = lease
    lease.trace = TraceContext(traceparent: context.traceparent)
    return lease
  }

  /// Returns the metadata for a log line about the lease's attempt.
  func logFields(of lease: Lease) -> Logger.Metadata {
    var fields = context(of: lease)?.logFields ?? [:]
    fields["execution"] = "\(lease.execution)"
    fields["job"] = "\(lease.job)"
    fields["attempt"] = "\(lease.attempt)"
    return fields
  }

  private func parent(of lease: Lease) -> SpanContext? {
    lease.trace.flatMap { SpanContext(traceparent: $0.traceparent) }
  }

  private func context(of lease: Lease) -> SpanContext? {
    guard let tracer else { return parent(of: lease) }
    return parent(of: lease)?.child(forLease: lease.token)
      ?? tracer.root(from: [salt, lease.token])
  }

  /// Records the attempts that have begun or ended. Call this after each step of the state.
  mutating func update(_ state: WorkerState, _ leases: [UInt64: Lease]) {
    guard tracer != nil || !followed.isEmpty || logger.logLevel <= .debug else { return }
    for attempt in state.attempts {
      let token = attempt.grant.token
      if followed[token] == nil, let lease = leases[token] {
        followed[token] = Followed(lease: lease, start: attempt.start)
        logger.debug("attempt began", metadata: logFields(of: lease))
      }
      if attempt.isOver, followed[token]?.isEnded == false {
        end(token, attempt.endReport ?? state.pendingReport(token))
      }
    }
    guard followed.count > state.attempts.count else { return }
    let held = Set(state.attempts.map(\.grant.token))
    for token in followed.keys where !held.contains(token) {
      end(token, nil)
      followed[token] = nil
    }
  }

  /// Ends all spans, because the worker is stopping immediately together with its attempts.
  mutating func endAll() {
    for token in followed.keys { end(token, nil) }
  }

  /// - Parameter report: nil if the worker has lost the lease.
  private mutating func end(_ token: UInt64, _ report: EndReport?) {
    guard let attempt = followed[token], !attempt.isEnded else { return }
    followed[token]?.isEnded = true
    let (lease, duration) = (attempt.lease, BootClock.now - attempt.start)
    let failed: Outcome? = report == nil ? .lost : report?.failure?.outcome
    let outcome = failed.map { $0.wire.protoName ?? "" } ?? "COMPLETED"
    logger.debug(
      "attempt ended",
      metadata: logFields(of: lease).merging(
        ["outcome": "\(outcome)", "duration_us": "\(duration.microseconds)"]) { $1 })
    guard let tracer, let context = context(of: lease), context.isSampled else { return }
    let now = WallClock.now
    var span = TraceSpan(
      "attempt \(lease.job)", .consumer, context, parent: parent(of: lease), from: now - duration,
      to: now)
    span.set("carillon.job", lease.job)
    span.set("carillon.execution", lease.execution)
    span.set("carillon.attempt", number: lease.attempt)
    span.set("carillon.outcome", outcome)
    span.set("carillon.reason", report?.failure?.reason ?? "")
    if let code = report?.failure?.exitCode { span.set("process.exit.code", number: code) }
    if let failed, failed != .snoozed, failed != .cancelled { span.fail(outcome) }
    tracer.record(span)
  }
}

extension WorkerState {
  /// Returns the attempt's end report if the server has not responded to it yet.
  fileprivate func pendingReport(_ token: UInt64) -> EndReport? {
    for pending in changes.reversed() {
      if case .end(let report) = pending.change, report.token == token { return report }
    }
    return nil
  }
}
