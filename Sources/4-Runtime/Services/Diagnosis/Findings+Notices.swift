internal import StateMachine

extension Findings {
  /// Returns nil while all recipients accept their notifications and the heartbeat is delivered.
  var notices: Finding? {
    var (problems, fixes) = ([String](), [String]())
    if let first = facts.notices.blocked.first {
      let recipients = Findings.list(facts.notices.blocked.map(\.recipient))
      problems.append("notifications for \(recipients) are not being delivered: \(first.reason)")
      fixes.append(
        """
        'clusterctl notification list --undelivered' shows each reason; 'clusterctl notification \
        retry' sends them again, and 'clusterctl notification discard RECIPIENT' discards them
        """)
    }
    if !facts.notices.heartbeatError.isEmpty {
      problems.append("the heartbeat is not being delivered: \(facts.notices.heartbeatError)")
      fixes.append(
        "check the heartbeat URL with 'clusterctl notification setup', and that the leader can reach it"
      )
    }
    guard !problems.isEmpty else { return nil }
    return .warning(problems.joined(separator: "; "), fixes.joined(separator: "; "))
  }
}
