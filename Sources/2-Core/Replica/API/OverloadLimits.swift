public import Units

/// Determines when the leader rejects new work. `OverloadControl` describes the rules.
public struct OverloadLimits: Hashable, Sendable {
  /// The minimum duration of one measurement of the queue.
  public var window = TimeSpan.milliseconds(100)
  /// The number of measurements that must find a queue that is not draining. A short burst and a
  /// single stall cause fewer.
  public var congestedWindows = 4
  /// An overload begins only if more calls than this are waiting, so that a few callers are never
  /// rejected, however slow the machine is. A large call counts as up to 16 calls (`Caller.load`).
  public var minWaiting = 1_024
  /// An overload begins at once if this many calls are waiting. A fast node would otherwise reach the
  /// hard limit on waiting calls first, whose rejections cost much more.
  public var maxWaiting = 32_768
  /// An overload begins only if a new call would have to wait for this long.
  public var startWait = TimeSpan.milliseconds(500)
  /// During an overload, the wait is kept between this duration and twice this duration.
  public var targetWait = TimeSpan.milliseconds(250)
  /// An overload ends when no call has been rejected for this long.
  public var recovery = TimeSpan.seconds(3)

  public init() {}
}
