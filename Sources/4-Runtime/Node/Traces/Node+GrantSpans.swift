import GRPC
import Messages
import Queries
import StateMachine
import Telemetry
public import Units

/// Records the span of a grant, and determines the trace that an execution belongs to.
extension Node {
  /// Records the span for the grant of an encoded lease, and returns the lease with that span as
  /// its trace context. If tracing is off, returns the lease unchanged.
  ///
  /// - Parameter call: the worker's stream or poll.
  public func traced(lease bytes: Bytes, for call: NodeCall) -> Bytes {
    guard let traces = pipeline.traces, var lease = try? Lease(decoding: bytes),
      let id = RecordID(text: lease.execution)
    else { return bytes }
    let known = traces.causes[id]
    var parent = lease.trace.flatMap { SpanContext(traceparent: $0.traceparent) }
    if parent == nil { parent = known?.parent ?? cause(of: lease, traces) }
    // Without a known cause, all executions with the same root share a trace, whichever node is the
    // leader.
    let root = RecordID(text: lease.correlation) ?? id
    let base = parent ?? traces.tracer.root(from: [cluster.high, cluster.low, root.rawValue])
    if parent == nil, root == id, lease.origin == .schedule {
      parent = base
      if known == nil, lease.attempt == 1 { recordFiring(of: lease, base, traces) }
    }
    let grant = base.child(forLease: lease.token)
    // A lease is sent again when its worker reconnects.
    if grant.isSampled, known?.token != lease.token {
      let span = span(of: lease, grant, parent: parent)
      if parent == nil, root != id {
        record(span, linkedTo: root, traces)
      } else {
        traces.tracer.record(span)
      }
    }
    let hasSpan = call.metadata[SpanContext.attemptSpansKey] != nil
    let attempt = hasSpan ? grant.child(forLease: lease.token) : grant
    remember(id, RecentCauses.Entry(parent: parent, token: lease.token, attempt: attempt), traces)
    lease.trace = TraceContext(traceparent: grant.traceparent)
    return lease.encoded()
  }

  /// The span of the nearest cause that this node remembers.
  private func cause(of lease: Lease, _ traces: NodeTraces) -> SpanContext? {
    func span(of text: String) -> SpanContext? {
      RecordID(text: text).flatMap { traces.causes[$0]?.last }
    }
    if let event = span(of: lease.event) { return event }
    if let ended = span(of: Node.endedExecution(of: lease)) { return ended }
    return span(of: lease.requeuedFrom) ?? span(of: lease.correlation)
  }

  /// Returns the ID of the finished execution if the lease was triggered by a runtime event such as
  /// `execution.failed`. The ID is parsed from the payload, because no response lists these events
  /// and they are small.
  private static func endedExecution(of lease: Lease) -> String {
    guard !lease.event.isEmpty, lease.payload.count <= 1_024,
      let event = try? JSON(parsing: lease.payload),
      event["event"]?.text?.hasPrefix("execution.") == true
    else { return "" }
    return event["payload"]?["execution"]?.text ?? ""
  }

  private func span(of lease: Lease, _ grant: SpanContext, parent: SpanContext?) -> TraceSpan {
    let now = Clock.now
    let granted = lease.due?.grantTime ?? now
    var span = TraceSpan(
      "grant \(lease.job)", .producer, grant, parent: parent, from: granted, to: now)
    span.set("carillon.job", lease.job)
    span.set("carillon.execution", lease.execution)
    span.set("carillon.attempt", number: lease.attempt)
    span.set("carillon.queue", lease.queue)
    span.set("carillon.origin", lease.origin.protoName ?? "")
    span.set("carillon.event", lease.event)
    span.set("carillon.correlation", lease.correlation)
    return span
  }

  private func recordFiring(of lease: Lease, _ context: SpanContext, _ traces: NodeTraces) {
    guard context.isSampled, let fired = lease.due?.fireTime else { return }
    var span = TraceSpan(
      "fire \(lease.schedule)", .local, context, parent: nil, from: fired, to: fired)
    span.set("carillon.schedule", lease.schedule)
    span.set("carillon.execution", lease.execution)
    span.set("carillon.due", lease.due?.dueTime?.description ?? "")
    traces.tracer.record(span)
  }

  /// Links a grant whose cause has been forgotten to the call that enqueued its root execution.
  /// This requires a read, which the lease does not wait for.
  private func record(_ span: TraceSpan, linkedTo root: RecordID, _ traces: NodeTraces) {
    let request = GetExecutionRequest(execution: root.text, omitPayload: true)
    query(Query(.getExecution, request.encoded()), .stale, for: nil) { answer in
      var span = span
      if case .success(let bytes) = answer.result {
        let stored = (try? Execution(decoding: bytes))?.trace
        span.link = stored.flatMap { SpanContext(traceparent: $0.traceparent) }
      }
      traces.tracer.record(span)
    }
  }
}
