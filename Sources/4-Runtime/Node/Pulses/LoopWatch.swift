import Raft
import Units

/// Distinguishes a busy event loop from one that hangs.
///
/// Elapsed time cannot do that, because a turn lasts its CPU time multiplied by the number of threads
/// that compete for the core. A loop hangs if, since it last reported progress, it has hardly run for
/// `Pulse.grace` (it is blocked), or has used that much CPU time (it spins), or if `Pulse.maxBusy` has
/// passed.
struct LoopWatch {
  /// The CPU time that a loop must use within `Pulse.grace` to count as running: 1% of a core.
  private static let minCPUTime = TimeSpan.milliseconds(30)

  private var progress = (at: Monotonic.zero, cpuTime: TimeSpan.zero)
  private var ran = (at: Monotonic.zero, cpuTime: TimeSpan.zero)
  private var sample = (at: Monotonic.zero, cpuTime: TimeSpan.zero)

  /// Returns the time since the last call if the loop spent it working on one turn, with at least 1% of
  /// a core. Otherwise returns zero.
  mutating func work(turnEndedAt: Monotonic, cpuTime: TimeSpan, now: Monotonic) -> TimeSpan {
    defer { sample = (now, cpuTime) }
    let elapsed = now - sample.at
    return turnEndedAt < sample.at && (cpuTime - sample.cpuTime) * 100 >= elapsed ? elapsed : .zero
  }

  /// Call this at short intervals.
  ///
  /// - Parameter cpuTime: the total CPU time of the loop's thread.
  mutating func isAlive(progressAt: Monotonic, cpuTime: TimeSpan, now: Monotonic) -> Bool {
    if progressAt != progress.at {
      progress = (progressAt, cpuTime)
      ran = progress
    } else if cpuTime - ran.cpuTime >= LoopWatch.minCPUTime {
      ran = (now, cpuTime)
    }
    return now < ran.at + Pulse.grace && cpuTime - progress.cpuTime < Pulse.grace
      && now < progress.at + Pulse.maxBusy
  }
}
