package import Messages
import Units

extension Job {
  /// The fields that came with editions.
  private static let newerFields: Set = [
    "expect_reboot", "watched", "order_group", "timeouts.max_overrun", "approval.approvers",
    "approval.not_editor", "event", "filter", "coalesce", "reenter", "include_parts", "edition",
    "stop_on_error", "may_move", "inherit_values", "strict_outputs", "repeat_on_change",
    "ssh_hosts", "await_work", "exact_integers", "interruption_uses_retry", "cleanup_scope",
  ]

  /// Completes a definition that replaces `stored`. One that omits the edition may come from a client
  /// that predates editions, so it keeps the fields that such a client cannot see.
  package func keepingNewerFields(of stored: @autoclosure () -> Job, at version: UInt32) -> Job {
    guard !version.follows(.oneSetOfDefaults), edition == nil else { return self }
    var (job, stored, unset) = (self, stored(), Job())
    for field in FieldTable.job.leaves
    where Job.newerFields.contains(field.path) && field.isSame(self, unset) {
      field.copy(stored, &job)
    }
    if approval == nil { job.approval = nil }
    if job.timeouts?.maxOverrun == nil { job.timeouts = timeouts }
    // A client that sends an event also knows the options that belong to it.
    for field in FieldTable.listening where !event.isEmpty { field.copy(self, &job) }
    if !isCommand { job.expectReboot = expectReboot }
    // A longer list is rejected later.
    job.steps =
      steps.count > FlowCheck.maxSteps
      ? steps
      : steps.map { step in
        guard let old = stored.steps.first(where: { $0.name == step.name }) else { return step }
        var step = step
        step.spread = step.spread ?? old.spread
        step.shareWorkspace = step.shareWorkspace ?? old.shareWorkspace
        step.repeatOnChange = step.repeatOnChange ?? old.repeatOnChange
        if step.retryScope == .unspecified { step.retryScope = old.retryScope }
        if step.lacksUndoes { step.undoesAll = old.undoesAll }
        if step.inputs.isEmpty { step.inputs = old.inputs }
        if !step.runsJob, old.expectReboot { step.expectReboot = true }
        if !step.runsJob, old.keepBackground { step.keepBackground = true }
        return step
      }
    return job
  }
}
