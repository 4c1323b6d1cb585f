internal import StateMachine

extension ApprovalRefusal {
  var sentence: String {
    switch rule {
    case .notWanted: "this execution needs no approval"
    case .approved: "'\(principal)' has already approved this execution: to stop it, cancel it"
    case .own:
      "'\(principal)' asked for this execution, and its job has approval.not_self: somebody else has "
        + "to approve it"
    case .anonymous:
      "its job has approval.not_self, and without access control all callers are '\(principal)', who "
        + "asked for this execution: enable access control, or remove not_self and ask anew"
    case .replaced:
      "its payload is at revision \(revision), and this approval is for another: look at the execution "
        + "again, and approve revision \(revision)"
    case .expired: "the time for a decision about this execution has passed"
    }
  }
}
