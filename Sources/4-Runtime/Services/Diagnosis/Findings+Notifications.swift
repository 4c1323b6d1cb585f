internal import Definitions
internal import Leader
internal import Messages
internal import Queries
internal import StateMachine

extension Findings {
  var operators: Finding? {
    guard let alerting = facts.alerting else { return nil }
    guard !alerting.operators.isEmpty else {
      if alerting.settings.noOperators {
        return .good("an admin has declared that there are no operators, so alerts are only logged")
      }
      let jobs = Findings.list(alerting.jobsWithoutRecipients)
      return unreached(
        "nobody is notified of the cluster's own problems"
          + (jobs.isEmpty ? "" : ", or of these jobs, which have no recipients: \(jobs)"),
        """
        run 'clusterctl notification setup --smtp URL --from ADDRESS --operators ADDRESS', or declare \
        that there are no operators with 'clusterctl notification setup --no-operators'
        """)
    }
    if let obstacle = alerting.obstacle {
      return unreached("an operator cannot be notified", obstacle)
    }
    if alerting.settings.weeklySummary, alerting.summaryRecipients.isEmpty {
      return .advice(
        "the weekly summary is not sent, because all operators are pagers",
        "add an address with 'clusterctl notification setup --operators ADDRESS'")
    }
    return .good("the cluster's own problems are sent to \(Findings.list(alerting.operators))")
  }

  /// The check does not fail before the cluster's version lets an admin declare that there are no
  /// operators.
  private func unreached(_ text: String, _ remedy: String) -> Finding {
    facts.machineVersion.follows(.reachableRecipients) ? .bad(text, remedy) : .advice(text, remedy)
  }

  /// Returns nil while the requests fail, which `notifications` reports.
  var heartbeat: Finding? {
    guard let settings = facts.alerting?.settings else { return nil }
    guard settings.hasHeartbeat else {
      return .advice(
        "no heartbeat is configured, so nobody is notified if the whole cluster stops",
        "run 'clusterctl notification setup --heartbeat-url URL' with the URL of an external monitor"
      )
    }
    guard settings.heartbeatWithheldReason.isEmpty else {
      return .warning(
        "the heartbeat is withheld because \(settings.heartbeatWithheldReason)",
        "fix the cause, and the heartbeat resumes by itself")
    }
    return settings.heartbeatError.isEmpty ? .good("a heartbeat is configured") : nil
  }

  /// Returns nil while all recipients accept their notifications and the heartbeat is delivered.
  var notifications: Finding? {
    var (problems, fixes) = ([String](), [String]())
    if let first = facts.notifications.blocked.first {
      let recipients = Findings.list(facts.notifications.blocked.map(\.recipient))
      problems.append("notifications for \(recipients) are not being delivered: \(first.reason)")
      fixes.append(
        """
        'clusterctl notification list --undelivered' shows each reason; 'clusterctl notification \
        retry' sends them again, and 'clusterctl notification discard RECIPIENT' discards them
        """)
    }
    if !facts.notifications.heartbeatError.isEmpty {
      problems.append("the heartbeat is not being delivered: \(facts.notifications.heartbeatError)")
      fixes.append(
        "check the heartbeat URL with 'clusterctl notification setup', and that the leader can reach it"
      )
    }
    guard !problems.isEmpty else { return nil }
    return .warning(problems.joined(separator: "; "), fixes.joined(separator: "; "))
  }
}
