import Messages
import Units

/// Decides which of a job's own problems are repeated daily if the job sets no `remind_every`.
extension StateMachine {
  /// Remembers a run that a user has started, because a live execution does not store its origin.
  mutating func noteManualRun(_ run: RecordID, of job: Int32, _ output: inout ApplyOutput) {
    guard notifyPolicy(of: job) != nil else { return }
    var watch = notificationState.watches[jobs[job: job].id]
    watch.manualRuns = Array((watch.manualRuns + [run]).suffix(JobHistory.maxRuns))
    notificationState.watches.set(watch, of: jobs[job: job].id, &output)
  }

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
