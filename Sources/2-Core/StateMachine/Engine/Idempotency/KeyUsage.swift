/// How full the table of idempotency keys is.
public struct KeyUsage: Hashable, Sendable {
  /// At this percentage, status, doctor and an alarm start to warn. A table that would fill within
  /// a day then has seven hours left.
  public static let warningPercent: UInt64 = 70

  /// The number of keys. It can exceed `limit` because of the reserve, or after the limit has been
  /// lowered.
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
