import GRPC
import Logging
import Messages
import StateMachine
import Units

/// Lets a call in, or refuses it: at its beginning, and again whenever access control changes.
extension CallPipeline {
  /// Bounds on the refused calls that wait for this node to catch up.
  private static let maxRechecks = (calls: 256, bytes: 32 << 20)

  func receive(
    _ incoming: ServerCall, _ request: Bytes, _ method: ServedMethod, isCurrent: Bool = false
  ) {
    // One turn may bring thousands of calls.
    node.repeatHeartbeats()
    let isForwarded = incoming.isForwarded
    var principal = directory.anonymous
    var refusal = transportRefusal(incoming, method)
    if refusal == nil, method.isAPI {
      do {
        let proof = CallerProof(incoming, isForwarded: isForwarded)
        principal = try directory.principal(proof, calling: method.path, at: Clock.now)
        refusal = directory.isOn ? denial(of: principal, method) : nil
      } catch {
        refusal = error
      }
      if refusal != nil, claimsSignature(incoming, method) {
        (principal, refusal) = (directory.anonymous, nil)
      }
    }
    var callTrace: CallTrace?
    if method.isAPI, traces != nil || node.logger.logLevel <= .debug {
      callTrace = CallTrace(incoming, isForwarded: isForwarded, traces?.tracer, node.logger)
    }
    let requester = Requester(
      principal: principal, call: incoming, isForwarded: isForwarded, epoch: directory.epoch,
      callTrace: callTrace)
    let call = NodeCall(requester, method, request)
    if let refusal { return isCurrent ? call.fail(refusal) : recheck(call, refusal) }
    // The node that forwarded a call has counted it.
    if !isForwarded, method.isAPI {
      do { try count(call) } catch { return call.fail(error) }
    }
    if let refusal = method.refusal(ofFieldsIn: request) { return call.fail(refusal) }
    if call.isLong { principal.opened(call) }
    if let answersLocally = method.answersLocally, answersLocally(call) { return }
    route(call, as: method.kind)
  }

  /// Anybody on a network can read a token in plain text, and pass for a node.
  private func transportRefusal(_ call: ServerCall, _ method: ServedMethod) -> Failure? {
    guard directory.isOn, !call.isEncrypted, !call.isLoopback, method.path.hasPrefix("/carillon.")
    else { return nil }
    return .unauthenticated(
      "access control is on, so plain text is accepted from loopback only: connect with TLS")
  }

  /// The sender of a signed hook has no credentials. It is let in without any right, and the handler
  /// checks the signature.
  private func claimsSignature(_ call: ServerCall, _ method: ServedMethod) -> Bool {
    method.definition == Methods.ModuleService.callHook
      && call.metadata[HookSignature.metadataKey] != nil
  }

  private func denial(of principal: Principal, _ method: ServedMethod) -> Failure? {
    method.permission.denial(of: principal.name, principal.rights).map {
      node.clientFailure(.denied($0))
    }
  }

  private func count(_ call: NodeCall) throws(Failure) {
    let (principal, method) = (call.requester.principal, call.method)
    if !directory.isOn { method.callers.add(call) }
    let openStreams = call.isLong ? principal.directCalls : nil
    try principal.quota?.countCall(
      bytes: method.renewsSession ? nil : call.request.count, openStreams: openStreams,
      now: call.call.start)
    guard method.isStream, !method.renewsSession else { return }
    // A stream is slowed down and not ended, or no upload could be larger than the limit.
    call.call.throttle { [turn = node.turn] in
      principal.quota?.countMessage(bytes: $0, now: turn.now)
    }
  }

  /// A follower may not have applied the grant that the caller has just got. So it catches up with
  /// the leader before it refuses.
  private func recheck(_ call: NodeCall, _ refusal: Failure) {
    guard !node.isLeading, call.method.isAPI, rechecks.calls < CallPipeline.maxRechecks.calls,
      rechecks.bytes < CallPipeline.maxRechecks.bytes
    else { return call.fail(refusal) }
    rechecks = (rechecks.calls + 1, rechecks.bytes + call.request.count)
    if call.method.isStream { call.pause() }
    node.query(Query(.barrier, []), for: nil) { [unowned self] answer in
      rechecks = (rechecks.calls - 1, rechecks.bytes - call.request.count)
      if call.isEnded { return call.release() }
      guard case .success = answer.result else {
        let doubt = "; or this node is out of date, since it reaches no leader"
        return call.fail(withoutEffect: .noLeader(refusal.message + doubt))
      }
      let waited = waiting.count
      receive(call.call, call.request, call.method, isCurrent: true)
      // A stream that waits for a leader stays paused.
      if call.method.isStream, waiting.count == waited { call.resume() }
    }
  }

  // MARK: Calls under way

  /// Why a call that was let in may not go on; nil if it may.
  func refusal(of call: NodeCall) -> Failure? {
    guard call.requester.epoch != directory.epoch, directory.isOn, call.method.isAPI,
      var refusal = identifyAgain(call)
    else { return nil }
    guard call.method.kind == .write else { return refusal }
    refusal.message += "; the write was under way, and may have taken effect"
    refusal.metadata.append(Failure.Entry("outcome", "unknown"))
    // Stock clients repeat what is UNAVAILABLE.
    if refusal.code == .unavailable, !call.mayRepeat { refusal.code = .aborted }
    return refusal
  }

  private func identifyAgain(_ call: NodeCall) -> Failure? {
    if let refusal = transportRefusal(call.call, call.method) { return refusal }
    if call.requester.principal === directory.anonymous, claimsSignature(call.call, call.method) {
      return nil
    }
    do {
      let principal = try directory.principal(
        call.requester.proof, calling: call.method.path, at: Clock.now)
      guard principal.name == call.requester.principal.name else {
        return Failure(
          .unavailable, .notReady,
          "the caller has become known as \(principal.name) during the call",
          retryAfter: .milliseconds(20))
      }
      return denial(of: principal, call.method)
    } catch {
      return error
    }
  }

  /// Ends the streams and long polls that may not go on, also those in which nothing happens.
  func endRefusedCalls() {
    guard directory.isOn else { return }
    for call in directory.principals.flatMap({ $0.openCalls.values }) {
      guard let refusal = refusal(of: call) else { continue }
      let status = Status(refusal)
      countRefusal(of: call, status)
      call.call.refuse(status)
    }
  }

  /// Refusals are counted where the client is connected, whichever node decided them.
  func countRefusal(of call: NodeCall, _ status: Status) {
    guard directory.isOn, !call.requester.isForwarded, !call.isEnded else { return }
    let reason: Reason
    switch status.code {
    case .unauthenticated: reason = .unauthenticated
    case .permissionDenied: reason = .permissionDenied
    case .resourceExhausted where Failure(status).reason == .rateLimited: reason = .rateLimited
    default: return
    }
    var record = call.auditRecord()
    record.code = StatusCode(rawValue: status.code.rawValue) ?? .unknown
    record.reason = reason.rawValue
    node.accessWork.audit.add(record)
  }
}
