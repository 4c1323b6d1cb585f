import GRPC
import Logging
import Messages
import Telemetry
import Units

/// A call's request ID, span and log line. A call has this object only while tracing is on or the
/// log level is debug.
final class CallTrace {
  /// Workers and consumers call these methods constantly, even when idle, so they get no spans.
  private static let untraced: Set<String> = [
    Methods.WorkerService.work.path, Methods.WorkerService.keepAlive.path,
    Methods.WorkerService.leaseExecutions.path, Methods.ConsumerService.fetch.path,
    Methods.ConsumerService.consume.path,
  ]
  /// The codes that OpenTelemetry's conventions for gRPC count as the server's errors.
  private static let errors: Set<Status.Code> = [
    .unknown, .deadlineExceeded, .unimplemented, .internal, .unavailable, .dataLoss,
  ]

  /// Nil if the call gets no span.
  private let tracer: Tracer?
  private let logger: Logger
  private let parent: SpanContext?
  private let context: SpanContext
  private var isEnded = false

  init(_ call: ServerCall, isForwarded: Bool, _ tracer: Tracer?, _ logger: Logger) {
    self.tracer = CallTrace.untraced.contains(call.path) ? nil : tracer
    self.logger = logger
    let sent = call.metadata.values(Trailers.traceparent)
    parent = sent.count == 1 ? SpanContext(traceparent: sent[0]) : nil
    if let parent {
      context = parent.child()
    } else {
      let known = isForwarded ? call.metadata[Trailers.traceID].flatMap { TraceID(text: $0) } : nil
      let id = known ?? .random()
      context = self.tracer?.root(of: id) ?? SpanContext(rootOf: id, isSampled: false)
    }
  }

  /// The parent span for the call's work, or nil if the client's `traceparent` is used unchanged.
  var traceparent: String? { tracer == nil ? nil : context.traceparent }

  /// Adds this call's trace context to the metadata of a call to another node.
  func pass(on metadata: inout Metadata) {
    guard let traceparent else {
      metadata = metadata.removing([Trailers.traceID])
      metadata.add(Trailers.traceID, context.trace.description, isVolatile: true)
      return
    }
    metadata = metadata.removing([Trailers.traceparent])
    metadata.add(Trailers.traceparent, traceparent, isVolatile: true)
  }

  /// Records the end of the call, and returns its trailers with the request ID added.
  func end(_ call: NodeCall, _ status: Status, _ trailers: Metadata) -> Metadata {
    guard !isEnded else { return trailers }
    isEnded = true
    let now = Clock.monotonic
    var code = status.code
    // If the call had already ended, the client never saw the handler's status.
    if call.isEnded { code = call.deadline <= now ? .deadlineExceeded : .cancelled }
    let duration = now - call.call.start
    if context.isSampled { tracer?.record(span(of: call, code, status, duration)) }
    logger.debug("call", metadata: fields(of: call, code, duration))
    var trailers = trailers
    if trailers[Trailers.traceID] == nil {
      trailers.add(Trailers.traceID, context.trace.description, isVolatile: true)
    }
    return trailers
  }

  private func span(
    of call: NodeCall, _ code: Status.Code, _ status: Status, _ duration: TimeSpan
  ) -> TraceSpan {
    let (name, end) = (String(call.method.path.dropFirst()), Clock.now)
    var span = TraceSpan(name, .server, context, parent: parent, from: end - duration, to: end)
    span.set("rpc.system.name", "grpc")
    span.set("rpc.method", name)
    span.set("rpc.response.status_code", code.name)
    span.set("client.address", call.requester.origin)
    span.set("carillon.principal", call.requester.principal.name)
    if code == status.code, !status.details.isEmpty {
      span.set("carillon.reason", Failure(status).reason.rawValue)
    }
    if CallTrace.errors.contains(code) { span.fail(code.name) }
    return span
  }

  private func fields(of call: NodeCall, _ code: Status.Code, _ duration: TimeSpan)
    -> Logger.Metadata
  {
    var fields = context.logFields
    if tracer == nil { fields["span_id"] = nil }
    fields["method"] = "\(call.method.path.dropFirst())"
    fields["code"] = "\(code.name)"
    fields["duration_us"] = "\(duration.microseconds)"
    fields["principal"] = "\(call.requester.principal.name)"
    if call.requester.isForwarded { fields["forwarded"] = "true" }
    return fields
  }
}
