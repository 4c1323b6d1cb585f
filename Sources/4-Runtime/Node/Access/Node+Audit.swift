import Definitions
import GRPC
import Messages
import StateMachine
import Units

/// Records audit events for actions that are not commands in the log.
extension Node {
  /// Commits an audit event on the leader, and then starts a change that is not a command, such as
  /// a membership change. A full disk must not prevent an admin from replacing the node, so if the
  /// event is rejected, the change starts anyway and the event is written later.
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

  /// Queues an audit event for a call that changes nothing but is sensitive, such as a backup.
  /// Works on any node.
  public func auditLater(_ call: NodeCall) {
    if access.isOn { accessWork.audit.add(call.auditRecord(subject: options.name)) }
  }

  /// Records in the replicated state that a complete backup was sent, even if access control is off.
  public func recordBackup() {
    accessWork.audit.add(.backupSent)
  }

  /// Queues an audit event that names a verified user who has no role. The event counts as anonymous, and
  /// so has the lowest rate limit, because anyone may have an account at the provider.
  public func auditRejectedSignIn(_ call: NodeCall, of user: String) {
    var record = call.auditRecord(subject: user)
    (record.code, record.reason) = (.permissionDenied, Reason.permissionDenied.rawValue)
    accessWork.audit.add(record)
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
      // If the outcome is unknown, events may be counted twice, which is better than losing them.
      for record in records where failure != nil { accessWork.audit.add(record) }
    }
  }
}
