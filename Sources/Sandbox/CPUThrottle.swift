import Units

/// Keeps an attempt to its share of the CPU where no control group does: it is paused while it has
/// used more than it was due. A value without clock or system call.
struct CPUThrottle {
  static let interval = TimeSpan.milliseconds(50)

  private let permille: Int64
  private var sampledAt: Monotonic
  private var used = TimeSpan.zero
  /// In microseconds of CPU time.
  private var credit: Int64 = 0

  init(permille: UInt64, now: Monotonic) {
    self.permille = Int64(min(permille, 1_000_000))
    sampledAt = now
  }

  var isPaused: Bool { credit < 0 }

  /// - Parameter total: the attempt's CPU time so far. It falls when a process ends that nobody waits
  ///   for.
  mutating func sampled(_ total: TimeSpan, now: Monotonic) {
    let due = (now - sampledAt).microseconds * permille / 1_000
    let spent = max(0, total.microseconds - used.microseconds)
    // Idle time saves up the share of 100 ms at most.
    credit = min(credit + due - spent, permille * 100)
    (sampledAt, used) = (now, total)
  }
}
