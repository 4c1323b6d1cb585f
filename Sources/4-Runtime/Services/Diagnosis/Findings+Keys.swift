internal import StateMachine

extension Findings {
  /// Returns nil while the table of idempotency keys has spare capacity, because the nodes count
  /// the keys at different moments.
  var keys: Finding? {
    guard let usage = facts.keys, let warning = usage.warning else { return nil }
    return usage.isFull ? .bad(warning, KeyUsage.remedy) : .warning(warning, KeyUsage.remedy)
  }
}
