internal import StateMachine

extension KeyUsage {
  static let remedy =
    "let clients send idempotency-ttl with their keys, or lower the setting idempotency_age, or raise "
    + "idempotency_keys"

  /// Nil while there is room. It has no count, so that the warnings of all nodes are one in a status.
  var warning: String? {
    guard isHigh else { return nil }
    let table = "the table of \(limit) idempotency keys"
    return isFull
      ? "\(table) is full, so work and events with a new key are refused"
      : "\(table) is at least \(KeyUsage.warningPercent) % full; when it is full, work and events "
        + "with a new key are refused"
  }
}
