public import GRPC
public import Messages
import StateMachine
public import Units

/// A call that came through `CallPipeline`, for its handler.
///
/// A handle, confined to the loop. End it once, also after a cancellation. If `Node.submit` forwards
/// a write to another leader, the node answers the call; the completion is then not called, and the
/// handler has nothing left to do.
public struct NodeCall {
  public let requester: Requester
  let method: ServedMethod
  /// The request as it came. Empty if the client sends a stream of messages.
  public let request: Bytes
  /// Whether it is among its principal's open calls.
  let isLong: Bool

  /// Only for this module: an answer that does not leave through `NodeCall` is not counted.
  var call: ServerCall { requester.call }

  init(_ requester: Requester, _ method: ServedMethod, _ request: Bytes) {
    self.requester = requester
    self.method = method
    self.request = request
    isLong = method.isLong(request)
  }

  public var metadata: Metadata { call.metadata }

  /// As the client sent it, or nil. The service checks that it has 1 to 128 printable bytes.
  public var idempotencyKey: String? {
    let metadata = call.metadata
    return metadata.isEmpty ? nil : metadata["idempotency-key"]
  }

  /// Whether the call can be repeated safely, even if an earlier attempt took effect.
  var mayRepeat: Bool {
    switch method.kind {
    case .write: idempotencyKey != nil
    case .handover: false
    case .leader, .read, .local: true
    }
  }

  /// Why the principal may not make this call now; nil if it may. The pipeline checks it before the
  /// handler, `onMessage` for each message, and `Node.query` for each read of a long call.
  public var refusal: Failure? { method.pipeline?.refusal(of: self) }

  func auditRecord(subject: String = "") -> AuditRecord {
    AuditRecord(
      principal: requester.principal.name, origin: requester.origin,
      method: String(method.definition.name), subject: subject)
  }

  // MARK: Answers

  /// Sends the response with the trailers `carillon-index` and `carillon-term`.
  public func respond(_ response: Bytes, at position: LogPosition) {
    respond(response, trailers: method.trailers(of: position))
  }

  /// Ends the call with the failure's status and details.
  public func fail(_ failure: Failure, at position: LogPosition = .zero) {
    finish(Status(failure), trailers: Trailers.of(position))
  }

  /// Answers with the result of `submit` or `query`.
  public func finish(_ answer: NodeAnswer) {
    switch answer.result {
    case .success(let bytes): respond(bytes, at: answer.position)
    case .failure(let failure): fail(failure, at: answer.position)
    }
  }

  /// Ends a stream after its last message.
  public func finish(_ status: Status = .ok) { finish(status, trailers: Metadata()) }

  /// Ends a call that is over already, because the client cancelled it or its deadline has passed.
  /// Until then it counts as running.
  public func release() { finish(Status(.cancelled)) }

  func respond(_ response: Bytes, trailers: Metadata) {
    method.count(.ok, of: self)
    if isLong { requester.principal.ended(self) }
    call.respond(response, trailers: requester.callTrace?.end(self, .ok, trailers) ?? trailers)
  }

  func finish(_ status: Status, trailers: Metadata) {
    method.count(status.code, of: self)
    if isLong { requester.principal.ended(self) }
    if !status.isOK { method.pipeline?.countRefusal(of: self, status) }
    call.finish(status, trailers: requester.callTrace?.end(self, status, trailers) ?? trailers)
  }

  /// Ends a call that certainly changed nothing. The node that forwarded it may try again.
  func fail(withoutEffect failure: Failure) {
    var trailers = Metadata()
    // A stream is opened again by its client, not by the node that passed it on.
    if requester.isForwarded, !method.isStream { trailers.add(Trailers.outcome, "none") }
    finish(Status(failure), trailers: trailers)
  }

  /// Ends a call that may or may not have taken effect.
  func failWithUnknownOutcome() {
    var trailers = Metadata()
    if requester.isForwarded {
      trailers.add(Trailers.outcome, "unknown")
    } else if !mayRepeat {
      trailers.add(Trailers.pushback, "-1")
    }
    finish(Status(Failure.outcomeUnknown), trailers: trailers)
  }
}
