internal import StateMachine

extension Findings {
  /// Nil while all recipients take their notices.
  var notices: Finding? {
    guard let first = facts.notices.blocked.first else { return nil }
    return .warning(
      "notices for \(Findings.list(facts.notices.blocked.map(\.recipient))) are not delivered: "
        + first.reason,
      "'clusterctl notice list --undelivered' has each reason; 'clusterctl notice discard RECIPIENT' "
        + "gives up on a wrong address")
  }
}
