import Messages

/// The reason why an approval or rejection of an execution was refused.
public struct ApprovalRefusal: Hashable, Sendable {
  public enum Rule: UInt8, Hashable, Sendable, CaseIterable {
    case notWanted = 1
    case approved = 2
    case own = 3
    /// Like `own`, but the requester and the approver count as the same only because both are
    /// anonymous.
    case anonymous = 4
    case replaced = 5
    case expired = 6
    /// The execution no longer has the plan that the approver saw.
    case planChanged = 46
    /// The execution does not wait for approval itself, but one of its parts does.
    case partWaits = 47
    /// The rule names its approvers, and the principal is not among them.
    case notListed = 48
    /// The job's team has approvers, and the principal is only one of its operators.
    case notTeamApprover = 49
    case editor = 50
  }

  public let rule: Rule
  public let principal: String
  public let revision: UInt64

  package init(_ rule: Rule, principal: String = "", revision: UInt64 = 0) {
    (self.rule, self.principal, self.revision) = (rule, principal, revision)
  }

  init(from record: inout RecordReader) {
    rule = record.value()
    principal = record.text()
    revision = record.number()
  }

  func write(to record: inout RecordWriter) {
    record.byte(rule.rawValue)
    record.text(principal)
    record.number(revision)
  }

  var status: (StatusCode, Reason) {
    switch rule {
    case .own, .anonymous, .editor, .notListed, .notTeamApprover:
      (.failedPrecondition, .approvalRequired)
    case .replaced, .planChanged: (.failedPrecondition, .versionMismatch)
    case .notWanted, .approved, .expired, .partWaits: (.failedPrecondition, .fieldInvalid)
    }
  }
}
