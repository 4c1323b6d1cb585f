import Messages
package import StateMachine
import Units

/// Decides which of a job's problems are alerts, and to which incidents they belong.
extension StateMachine {
  /// - Parameter isAfterFailure: whether a run has just failed.
  package func diagnosis(
    of job: Int32, _ history: HealthHistory, isAfterFailure: Bool, _ reader: inout HealthReader
  ) -> JobDiagnosis {
    let all = problems(of: job, history, &reader)
    let (ripe, begun) = (all.filter { $0.notifyTime <= time }, all.filter { $0.begins <= time })
    // An old failure of a job that is out of service is not announced, but the job's remaining runs
    // are still watched.
    let isOld = !isAfterFailure && (!isInService(job) || isRetiredSinceFailure(job))
    let due = ripe.filter { !(isOld && $0.state == .failing) }
    var diagnosis = JobDiagnosis()
    (diagnosis.hasProblems, diagnosis.lasting) = (!due.isEmpty, ripe.map(\.kind))
    diagnosis.runLimit = runLimit(of: job)
    diagnosis.nextProblem = all.map(\.notifyTime).filter { $0 > time }.min() ?? .distantFuture
    guard !due.isEmpty else {
      if notificationState.watches[jobs[job: job].id].alerts.contains(.failed) {
        diagnosis.revival = revival(of: job, at: time).map(RunReference.init)
      }
      return diagnosis
    }
    // No run will make up for the work that a permanently stopped job has missed.
    var waived: [JobHealth.Reason] = isRetired(job) ? [.runsSkipped] : []
    if !waived.isEmpty, !runsDespiteRetirement(job) { waived += [.hostLeftOut, .workSkipped] }
    diagnosis.alerts = due.filter { !waived.contains($0.reason) }.map { problem in
      let run = executions.slot(of: problem.execution).map { RunReference(executions[$0]) }
      var notification = notification(about: problem, of: job, run)
      notification.incident = NoticeIncident(
        id: incident(of: problem, among: begun, of: job).text,
        pausedSchedule: problem.kind == .failed && problem.reason != .timesOwed
          ? problem.subject : "")
      return JobDiagnosis.Alert(notification, run: run)
    }
    return diagnosis
  }

  private func notification(about problem: JobProblem, of job: Int32, _ run: RunReference?)
    -> JobNotice
  {
    var notification = JobNotice(
      kind: problem.kind, host: problem.host, reason: problem.detail, limit: problem.limit)
    notification.health = problem.message
    address(&notification, from: job, run)
    notification.execution = problem.message.execution
    if problem.reason == .lastRunFailed {
      problem.failure?.describe(in: &notification)
      if let flow = problem.flow { notification.health?.execution = flow.text }
    } else if problem.state == .stuck {
      (notification.reason, notification.limit) = ("WAITING", problem.notifyTime - problem.since)
    }
    return notification
  }
}
