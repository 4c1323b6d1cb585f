import Definitions
import GRPC
import Logging
import Messages
import Queries
import StateMachine
import Units

/// Admits or rejects a call when it arrives, and again whenever access control changes.
extension CallPipeline {
  /// Limits for the rejected calls that wait to be checked again once this node has caught up.
  private static let maxRechecks = (calls: 256, bytes: 32 << 20)

  func receive(
    _ incoming: ServerCall, _ request: Bytes, _ method: ServedMethod, isCurrent: Bool = false
  ) {
    let node = node
    // A single turn may receive thousands of calls.
    node.repeatHeartbeats()
    let isForwarded = incoming.isForwarded
    var principal = directory.anonymous
    var refusal = transportRefusal(incoming, method)
    if refusal != nil, isQuestion(incoming, request, method) { refusal = nil }
    if refusal == nil, method.isAPI {
      do {
        let proof = CallerProof(incoming, isForwarded: isForwarded)
        principal = try directory.principal(proof, calling: method.path, at: node.wallClock)
        refusal = directory.isOn ? denial(of: principal, method) : nil
      } catch {
        refusal = error
      }
      if refusal != nil, needsNoCredentials(incoming, method) {
        (principal, refusal) = (directory.anonymous, nil)
      }
    }
    var callTrace: CallTrace?
    if method.isAccounted, traces != nil || node.logger.logLevel <= .debug {
      callTrace = CallTrace(incoming, isForwarded: isForwarded, traces?.tracer, node.logger)
    }
    let requester = Requester(
      principal: principal, call: incoming, isForwarded: isForwarded, epoch: directory.epoch,
      callTrace: callTrace)
    let call = NodeCall(requester, method, request)
    if node.accessWork.founderToken != nil, method.path.hasPrefix("/carillon."),
      !isQuestion(incoming, request, method),
      incoming.metadata[Trailers.identify] == nil
        || method.definition != Methods.ClusterService.getEndpoints
    {
      return call.fail(withoutEffect: .founding)
    }
    if !directory.isKnown, !isCurrent, needsAccessRules(call) {
      guard node.hasJoined else { return call.fail(withoutEffect: .notJoined) }
      return readObstacle == nil ? recheck(call, nil) : call.fail(impairedFailure(mayRepeat: true))
    }
    if let refusal { return isCurrent ? call.fail(refusal) : recheck(call, refusal) }
    // A forwarded call was already counted by the node that forwarded it.
    if !isForwarded, method.isAccounted {
      do { try count(call) } catch { return call.fail(error) }
    }
    // The quota comes first, so that calls above it do not use capacity that other clients need.
    if method.isNewWork, rejectIfOverloaded(call, by: node.replicaBox) { return }
    if let refusal = method.refusal(ofFieldsIn: request) { return call.fail(refusal) }
    if call.isLong { principal.opened(call) }
    if let answersLocally = method.answersLocally, answersLocally(call) { return }
    if case .read = method.kind, readObstacle != nil { return routeImpairedRead(call) }
    route(call, as: method.kind)
  }

  /// Whether a call has to wait until this node knows the access rules. The leader checks the calls that
  /// it handles. A node that cannot join must still be diagnosable, so it reports its status while it
  /// has no replicated data, and afterwards to the other members.
  private func needsAccessRules(_ call: NodeCall) -> Bool {
    guard call.method.isAPI, !node.isLeading else { return false }
    switch call.method.definition {
    case Methods.ClusterService.getStatus, Methods.ClusterService.listMembers,
      Methods.MaintenanceService.diagnose:
      return node.appliedPosition.index > .zero && !call.requester.isForwarded
    case Methods.ClusterService.getEndpoints: return call.call.metadata[Trailers.identify] == nil
    default: return call.method.kind == .read || call.method.kind == .local
    }
  }

  /// Whether a node only asks about the cluster or its own membership. A removed node may do that too.
  private func isQuestion(_ call: ServerCall, _ request: Bytes, _ method: ServedMethod) -> Bool {
    guard method.definition == Methods.PeerService.join, call.isEncrypted, !call.isForwarded,
      let request = try? Internal.JoinRequest(decoding: request)
    else { return false }
    return request.onlyAsks || request.node != 0
  }

  /// Rejects a key that is not enrolled, and plaintext that could expose a token or impersonate a node.
  private func transportRefusal(_ call: ServerCall, _ method: ServedMethod) -> Failure? {
    guard !call.isEncrypted else { return node.refusal(ofKeyIn: call) }
    if !method.isAPI, node.options.tls?.allowsPlaintext == false,
      method.path.hasPrefix("/carillon.")
    {
      return Failure(.permissionDenied, .permissionDenied, "calls between nodes need TLS")
    }
    guard directory.isOn, !call.isLoopback, method.path.hasPrefix("/carillon.") else { return nil }
    return .unauthenticated(
      """
      access control is on, so plaintext connections are only accepted from loopback addresses: \
      connect with TLS
      """)
  }

  /// The sender of a signed hook has no credentials, and neither has a user who is signing in through an
  /// issuer. The call is admitted without any rights, and the handler verifies the signature.
  /// The leader is admitted in the same way when it checks the members.
  private func needsNoCredentials(_ call: ServerCall, _ method: ServedMethod) -> Bool {
    switch method.definition {
    case Methods.ClusterService.getEndpoints: call.metadata[Trailers.identify] != nil
    case Methods.ModuleService.callHook: call.metadata[HookSignature.metadataKey] != nil
    case Methods.AccessService.getSignInOptions, Methods.AccessService.exchangeToken,
      Methods.AccessService.enrol:
      true
    case Methods.ClusterService.getStatus, Methods.MaintenanceService.diagnose:
      call.isForwarded && call.metadata[Trailers.callerNode] != nil
    default: false
    }
  }

  private func denial(of principal: Principal, _ method: ServedMethod) -> Failure? {
    method.permission.denial(of: principal.name, principal.rights).flatMap {
      method.permission.admitsCheck(by: principal.rights) ? nil : node.clientFailure(.denied($0))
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
    // A stream is throttled rather than ended. Otherwise no upload could exceed the limit.
    call.call.throttle { [turn = node.turn] in
      principal.quota?.countMessage(bytes: $0, now: turn.now)
    }
  }

  /// Catches up with the leader before rejecting a call, because a follower may not yet have
  /// applied a grant that the caller has just received. `refusal` is nil if this node could not decide.
  private func recheck(_ call: NodeCall, _ refusal: Failure?) {
    guard !node.isLeading, call.method.isAPI, rechecks.calls < CallPipeline.maxRechecks.calls,
      rechecks.bytes < CallPipeline.maxRechecks.bytes
    else {
      let text = "\(node.options.name) is still catching up: try again, or use another node"
      return call.fail(refusal ?? Failure(.unavailable, .notReady, text))
    }
    rechecks = (rechecks.calls + 1, rechecks.bytes + call.request.count)
    if call.method.isStream { call.pause() }
    node.query(Query(.barrier, []), for: nil) { [unowned self] answer in
      rechecks = (rechecks.calls - 1, rechecks.bytes - call.request.count)
      if call.isEnded { return call.release() }
      if case .failure(let failure) = answer.result {
        guard let refusal else { return call.fail(withoutEffect: failure) }
        let doubt = "; this node cannot reach a leader, so its access rules may be out of date"
        return call.fail(withoutEffect: .noLeader(refusal.message + doubt))
      }
      directory.isKnown = true
      let waited = waiting.count
      receive(call.call, call.request, call.method, isCurrent: true)
      // A stream that waits for a leader stays paused.
      if call.method.isStream, waiting.count == waited { call.resume() }
    }
  }

  // MARK: Calls in progress

  /// Returns the reason why an admitted call may not continue, or nil if it may.
  func refusal(of call: NodeCall) -> Failure? {
    guard call.requester.epoch != directory.epoch, directory.isOn, call.method.isAPI,
      var refusal = identifyAgain(call)
    else { return nil }
    guard call.method.kind == .write else { return refusal }
    refusal.message += "; the write was already in progress and may have taken effect"
    refusal.metadata.append(Failure.Entry("outcome", "unknown"))
    // Standard gRPC clients retry on UNAVAILABLE.
    if refusal.code == .unavailable, !call.mayRepeat { refusal.code = .aborted }
    return refusal
  }

  private func identifyAgain(_ call: NodeCall) -> Failure? {
    if let refusal = transportRefusal(call.call, call.method) { return refusal }
    if call.requester.principal === directory.anonymous, needsNoCredentials(call.call, call.method)
    {
      return nil
    }
    do {
      let principal = try directory.principal(
        call.requester.proof, calling: call.method.path, at: node.wallClock)
      guard principal.name == call.requester.principal.name else {
        return Failure(
          .unavailable, .notReady,
          """
          the caller's identity changed to \(principal.name) while the call was in progress: \
          try again
          """,
          retryAfter: .milliseconds(20))
      }
      return denial(of: principal, call.method)
    } catch {
      return error
    }
  }

  /// Ends the streams and long polls that are no longer permitted, including idle ones.
  func endRefusedCalls() {
    guard directory.isOn else { return }
    for call in directory.principals.flatMap({ $0.openCalls.values }) {
      guard let refusal = refusal(of: call) else { continue }
      let status = Status(refusal)
      countRefusal(of: call, status)
      call.call.refuse(status)
    }
  }

  /// Records a rejected call for the audit log. The node that the client is connected to does this,
  /// whichever node rejected the call.
  func countRefusal(of call: NodeCall, _ status: Status) {
    guard directory.isOn, !call.requester.isForwarded, !call.isEnded else { return }
    let reason: Reason
    switch status.code {
    case .unauthenticated: reason = .unauthenticated
    case .permissionDenied: reason = .permissionDenied
    case .resourceExhausted where Failure(status).reason == .rateLimited: reason = .rateLimited
    default: return
    }
    // A browser calls the access service without credentials in order to sign in.
    if call.requester.proof == .nothing,
      call.method.definition.service != Methods.AccessService.name
    {
      node.accessWork.lockedOut.add(
        call.requester.origin, calling: String(call.method.definition.name),
        closed: directory.table.closed,
        at: node.wallClock)
    }
    var record = call.auditRecord()
    record.code = StatusCode(rawValue: status.code.rawValue) ?? .unknown
    record.reason = reason.rawValue
    node.accessWork.audit.add(record)
  }
}

extension Failure {
  fileprivate static let founding = Failure(
    .unavailable, .notReady, "the cluster is being founded: try again",
    retryAfter: .milliseconds(50))
}
