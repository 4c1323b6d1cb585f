import Raft
import Units

/// Distinguishes a busy event loop from one that hangs or limps.
///
/// Elapsed time cannot do that, because a turn lasts its CPU time multiplied by the number of threads
/// that compete for the core. A loop hangs if it has been blocked for `Pulse.grace` longer than it has
/// run in between. It also hangs if, since it last reported progress, it has used that much CPU time (it
/// spins), or `Pulse.maxBusy` has passed.
struct LoopWatch {
  /// Shorter blocks are ignored, because a loop that shares its core has them all the time.
  private static let minBlock = TimeSpan.milliseconds(300)

  private var progress = (at: Monotonic.zero, cpuTime: TimeSpan.zero)
  private var sample = (at: Monotonic.zero, cpuTime: TimeSpan.zero)
  private var block = TimeSpan.zero
  /// The earlier blocks, minus the time for which the loop has run since.
  private var debt = TimeSpan.zero
  /// The time between the last two samples if the loop had at least 1% of a core, and otherwise zero.
  private(set) var work = TimeSpan.zero

  /// Call this at short intervals.
  ///
  /// - Parameter cpuTime: the total CPU time of the loop's thread.
  mutating func isAlive(progressAt: Monotonic, cpuTime: TimeSpan, now: Monotonic) -> Bool {
    let elapsed = now - sample.at
    work = (cpuTime - sample.cpuTime) * 100 >= elapsed ? elapsed : .zero
    sample = (now, cpuTime)
    if progressAt == progress.at, work == .zero {
      block = block + elapsed
    } else {
      if block >= LoopWatch.minBlock { debt = min(debt + block, Pulse.grace) }
      (debt, block) = (max(.zero, debt - elapsed), .zero)
    }
    if progressAt != progress.at { progress = (progressAt, cpuTime) }
    return debt + block < Pulse.grace && cpuTime - progress.cpuTime < Pulse.grace
      && now < progress.at + Pulse.maxBusy
  }
}
