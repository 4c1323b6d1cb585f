internal import Definitions
internal import StateMachine

extension ApprovalRefusal {
  var sentence: String {
    switch rule {
    case .notWanted: "this execution does not require approval"
    case .approved:
      """
      '\(principal)' has already approved this execution: cancel the execution if it should not \
      run
      """
    case .own:
      """
      '\(principal)' requested this execution, and its job forbids self-approval \
      (approval.not_self): someone else must approve it
      """
    case .editor:
      """
      '\(principal)' last changed what this execution runs, and its job forbids approval by that person \
      (approval.not_editor): someone else must approve it
      """
    case .notListed:
      """
      '\(principal)' is not among the approvers that the job names (approval.approvers): one of them \
      must approve it; a group counts only if it has a role, such as approver
      """
    case .notTeamApprover:
      """
      the job's team requires an approver, and '\(principal)' is not one: an approver or an admin must \
      approve it
      """
    case .anonymous:
      """
      this job forbids self-approval (approval.not_self), but without access control every \
      caller is '\(principal)', who requested this execution: enable access control, or remove \
      not_self and run the job again
      """
    case .replaced:
      """
      the execution's payload is now at revision \(revision), but this approval is for a \
      different revision: review the execution again, and approve revision \(revision)
      """
    case .planChanged:
      """
      the run has changed since you reviewed it, for example through an edit, a deploy or a new \
      host, so it was not approved: review it again
      """
    case .partWaits:
      """
      one of this execution's steps or children is waiting for approval, not the execution \
      itself: approve or reject that step or child
      """
    case .expired: "the deadline to approve or reject this execution has passed"
    }
  }
}
