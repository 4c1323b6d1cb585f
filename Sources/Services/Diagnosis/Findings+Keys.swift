internal import StateMachine

extension Findings {
  /// Nil while the table of idempotency keys has room, since nodes count at different moments.
  var keys: Finding? {
    guard let usage = facts.keys, let warning = usage.warning else { return nil }
    return usage.isFull ? .bad(warning, KeyUsage.remedy) : .warning(warning, KeyUsage.remedy)
  }
}
