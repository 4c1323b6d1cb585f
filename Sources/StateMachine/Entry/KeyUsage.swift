/// How full the table of idempotency keys is.
public struct KeyUsage: Hashable, Sendable {
  /// From this share on, status, doctor and an alarm warn. A table that fills within a day then has
  /// seven hours left.
  public static let warningPercent: UInt64 = 70

  /// It exceeds `limit` by the keys in the reserve, and after the limit was lowered.
  public var count: UInt64
  public var limit: UInt64

  public init(count: UInt64, limit: UInt64) {
    self.count = count
    self.limit = limit
  }

  public var isFull: Bool { count >= limit }
  public var isHigh: Bool { count * 100 >= limit * KeyUsage.warningPercent }
}

extension StateMachine {
  public var keyUsage: KeyUsage {
    KeyUsage(count: UInt64(idempotency.count), limit: settings.idempotencyKeys)
  }
}
