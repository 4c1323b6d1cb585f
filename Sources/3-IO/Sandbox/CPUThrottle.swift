import Units

/// Limits an attempt to its CPU share when no control group does, by pausing it while it has used
/// more than its share. This is a pure value that uses neither the clock nor system calls.
struct CPUThrottle {
  static let interval = TimeSpan.milliseconds(50)

  private let permille: Int64
  private var sampledAt: Monotonic
  private var used = TimeSpan.zero
  /// The CPU time that the attempt may still use, in microseconds.
  private var credit: Int64 = 0

  init(permille: UInt64, now: Monotonic) {
    self.permille = Int64(min(permille, 1_000_000))
    sampledAt = now
  }

  var isPaused: Bool { credit < 0 }

  /// - Parameter total: the attempt's CPU time so far. It decreases when a process exits without
  ///   being waited for.
  mutating func sampled(_ total: TimeSpan, now: Monotonic) {
    let due = (now - sampledAt).microseconds * permille / 1_000
    let spent = max(0, total.microseconds - used.microseconds)
    // An idle attempt saves up at most 100 ms worth of its share.
    credit = min(credit + due - spent, permille * 100)
    (sampledAt, used) = (now, total)
  }
}
