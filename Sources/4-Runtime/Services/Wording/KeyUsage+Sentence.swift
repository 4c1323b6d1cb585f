internal import StateMachine

extension KeyUsage {
  static let remedy =
    """
    have clients send idempotency-ttl with their keys, lower the idempotency_age setting, or \
    raise the idempotency_keys setting
    """

  /// A warning, or nil while the table has spare capacity. It omits the current count, so that all
  /// nodes' warnings are identical and appear only once in the status.
  var warning: String? {
    guard isHigh else { return nil }
    let table = "the idempotency key table (limit: \(limit) keys)"
    return isFull
      ? "\(table) is full, so executions and events with a new key are rejected"
      : """
      \(table) is at least \(KeyUsage.warningPercent)% full; once it is full, executions and \
      events with a new key will be rejected
      """
  }
}
