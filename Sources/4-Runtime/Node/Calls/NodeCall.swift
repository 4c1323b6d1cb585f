public import GRPC
public import Messages
import Queries
import StateMachine
public import Units

/// A handler's reference to a call that has passed `CallPipeline`.
///
/// Use it only on the event loop, and end it exactly once, even after a cancellation. If
/// `Node.submit` forwards a write to the leader, the node responds to the call itself. The
/// completion is then not called, and the handler has nothing left to do.
///
/// It is a class because each copy of a struct would retain all of its references.
public final class NodeCall {
  public let requester: Requester
  let method: ServedMethod
  /// The encoded request. Empty if the client sends a stream of messages.
  public let request: Bytes
  /// Whether the call is tracked in `Principal.openCalls`.
  let isLong: Bool
  /// The hash of a write's idempotency key, principal and method, or nil if it has no key.
  public let keyScope: Hash128?
  /// The stored uses of the call's idempotency key, or nil if none had to be read.
  var knownKeys: [KnownKey]?

  /// Not public, because a response that bypasses `NodeCall` would not be counted.
  var call: ServerCall { requester.call }

  init(_ requester: Requester, _ method: ServedMethod, _ request: Bytes) {
    self.requester = requester
    self.method = method
    self.request = request
    isLong = method.isLong(request)
    let metadata = requester.call.metadata
    let key = metadata.isEmpty ? nil : metadata["idempotency-key"]
    idempotencyKey = key
    if let key, method.kind == .write {
      keyScope = method.scope(ofKey: key, principal: requester.principal.name)
    } else {
      keyScope = nil
    }
  }

  public var metadata: Metadata { call.metadata }

  /// The idempotency key as the client sent it, or nil. The service checks that it consists of 1 to
  /// 128 printable bytes.
  public let idempotencyKey: String?

  /// Whether the call can be repeated safely, even if an earlier attempt took effect.
  var mayRepeat: Bool {
    switch method.kind {
    case .write: idempotencyKey != nil
    case .handover: false
    case .leader, .read, .local: true
    }
  }

  /// The reason why the principal may not make this call now, or nil if it may. The pipeline checks
  /// this before the handler runs, `onMessage` for each message, and `Node.query` for each read.
  public var refusal: Failure? { method.pipeline?.refusal(of: self) }

  func auditRecord(subject: String = "") -> AuditRecord {
    AuditRecord(
      principal: requester.principal.name, origin: requester.origin,
      method: String(method.definition.name), subject: subject)
  }

  // MARK: Answers

  /// Sends the response with the trailers `carillon-index` and `carillon-term`.
  public func respond(_ response: Bytes, at position: LogPosition) {
    if let work = filtering(response) {
      return respond(with: work, size: response.count, at: position)
    }
    respond(response, trailers: method.trailers(of: position))
  }

  /// Ends the call with the failure's status and details.
  public func fail(_ failure: Failure, at position: LogPosition = .zero) {
    if case .overloaded = failure.reason {
      return finish(.overloaded, trailers: Trailers.overloaded)
    }
    finish(Status(failure), trailers: Trailers.of(position))
  }

  /// Responds with the result of `submit` or `query`.
  public func finish(_ answer: NodeAnswer) {
    switch answer.result {
    case .success(let bytes): respond(bytes, at: answer.position)
    case .failure(let failure): fail(failure, at: answer.position)
    }
  }

  /// Ends a stream after its last message.
  public func finish(_ status: Status = .ok) { finish(status, trailers: Metadata()) }

  /// Releases a call that the client has cancelled or whose deadline has passed. The call counts as
  /// running until it is released.
  public func release() { finish(Status(.cancelled)) }

  func respond(_ response: Bytes, trailers: Metadata) {
    method.count(.ok, of: self)
    if isLong { requester.principal.ended(self) }
    call.respond(response, trailers: requester.callTrace?.end(self, .ok, trailers) ?? trailers)
  }

  func finish(_ status: Status, trailers: Metadata) {
    method.count(status.code, of: self)
    if isLong { requester.principal.ended(self) }
    if !status.isOK, status != .overloaded { method.pipeline?.countRefusal(of: self, status) }
    call.finish(status, trailers: requester.callTrace?.end(self, status, trailers) ?? trailers)
  }

  /// Fails a call that is known to have had no effect, so that the forwarding node may retry it.
  func fail(withoutEffect failure: Failure) {
    var trailers = Metadata()
    // A stream is reopened by its client, not by the node that proxied it.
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
