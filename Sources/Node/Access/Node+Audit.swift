import GRPC
import Messages
import StateMachine
import Units

/// Audit events of what does not go through the log by itself.
extension Node {
  /// As the leader: commits an audit event, and then begins a change that is no command, such as one
  /// of the members. A full disk must not keep an admin from replacing its node: if the event is
  /// refused, the change begins all the same, and the event follows when it can.
  public func audit(_ call: NodeCall, subject: String, then begin: @escaping () -> Void) {
    guard access.isOn else { return begin() }
    var record = call.auditRecord(subject: subject)
    record.reason = AuditRecord.requested
    let command = Command(CommandHeader(.recordAudit), body: AuditCommand([record]).encoded())
    submit(command, for: call) { [unowned self] answer in
      if case .failure = answer.result { accessWork.audit.add(record) }
      if let refusal = call.refusal { call.fail(refusal) } else { begin() }
    }
  }

  /// At any node: notes a call that changes nothing and matters all the same, such as a backup.
  public func auditLater(_ call: NodeCall) {
    if access.isOn { accessWork.audit.add(call.auditRecord(subject: options.name)) }
  }

  func auditJoin(_ request: Internal.JoinRequest, _ call: NodeCall) {
    guard access.isOn else { return }
    var record = call.auditRecord(subject: "\(request.name) address=\(request.address)")
    record.principal = BuiltInPrincipal.node(request.name)
    accessWork.audit.add(record)
  }

  func writePendingAudit() {
    guard !accessWork.audit.isEmpty, !accessWork.isWritingAudit, isServing else { return }
    let records = accessWork.audit.removeDue(now: turn.now)
    guard !records.isEmpty else { return }
    accessWork.isWritingAudit = true
    let request = Internal.ProposeRequest(
      node: options.name, audit: AuditCommand(records).encoded())
    proposeAtLeader(request) { [weak self] failure in
      guard let self else { return }
      accessWork.isWritingAudit = false
      // If the outcome is unknown they may be counted twice, which is better than not at all.
      for record in records where failure != nil { accessWork.audit.add(record) }
    }
  }
}
