import Definitions
import Messages
import Queries
import StateMachine
import Units

/// Decides which of a job's own problems are repeated daily if the job sets no `remind_every`.
extension StateMachine {
  func needsReminders(_ problem: JobProblem, of job: Int32, _ policy: NotifyPolicy) -> Bool {
    let (id, definition) = (jobs[job: job].id, jobs[version: jobs[job: job].current].definition)
    // The crontab asked for no email at all.
    if definition.policy.isImported, policy.to.isEmpty,
      definition.message.environment.contains(Label("MAILTO", ""))
    {
      return false
    }
    // A failure can also stand for a paused schedule or a missing scheduled run.
    guard problem.reason == .lastRunFailed, problem.subject.isEmpty,
      notificationState.watchdog[id].verdict.owed == nil
    else { return true }
    let failed = jobs[job: job].counts.statistics.history.runs.filter(\.state.isFailure)
      .suffix(Int(clamping: problem.count))
    let manual = notificationState.watches[id].manualRuns
    return failed.count(where: { manual.contains($0.execution) }) < problem.count
  }
}

/// Passes the alerts that reach none of a job's recipients on to the operators.
extension StateMachine {
  /// Returns the operators who get an alert because none of its recipients can.
  func substitutes(for recipients: [String], ofJob id: RecordID) -> [String] {
    guard !recipients.isEmpty, recipients.allSatisfy({ isUnreachable($0, forJob: id) }) else {
      return []
    }
    return notificationState.operators.filter { !isUnreachable($0, forJob: id) }
  }

  /// Returns whether the recipient's current message has failed, so that later ones must wait.
  func isRetrying(_ recipient: String) -> Bool {
    notificationState.outboxes.byRecipient[recipient]?.tries ?? 0 > 0
  }

  private func isUnreachable(_ recipient: String, forJob id: RecordID) -> Bool {
    guard hasDeliveryFinding(recipient) else { return false }
    let (job, rejected) = (
      id.text, notificationState.outboxes.byRecipient[recipient]?.rejected ?? [:]
    )
    return isRetrying(recipient) || notificationObstacle(for: recipient) != nil
      || rejected.keys.contains { $0.job == job && !$0.isOutput }
  }
}
