import Messages
import Units

/// Passes the alerts that reach none of a job's recipients on to the operators.
extension StateMachine {
  /// Returns the operators who get an alert because none of its recipients can.
  func substitutes(for recipients: [String], ofJob id: RecordID) -> [String] {
    guard !recipients.isEmpty, recipients.allSatisfy({ isUnreachable($0, forJob: id) }) else {
      return []
    }
    return notificationState.operators.filter { !isUnreachable($0, forJob: id) }
  }

  /// Checks the jobs whose alerts a recipient has not received. O(the recipient's notifications).
  mutating func escalateAlerts(of recipient: String, _ output: inout ApplyOutput) {
    guard hasDeliveryFinding(recipient),
      let outbox = notificationState.outboxes.byRecipient[recipient]
    else { return }
    let serials: [UInt64] = outbox.sending + outbox.waiting.values + outbox.rejected.values
    let ids = serials.compactMap {
      RecordID(text: notificationState.outboxes.notifications[$0]?.jobId ?? "")
    }
    checkSoon(sources: ids.filter { notificationState.incidents.sources[$0] != nil }, &output)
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

  /// Waiting for the finding gives the first retries time to succeed.
  private func hasDeliveryFinding(_ recipient: String) -> Bool {
    let id = IncidentID("notices/\(notificationState.route(to: recipient))")
    return notificationState.incidents.openFindings[id.findingID] != nil
  }
}
