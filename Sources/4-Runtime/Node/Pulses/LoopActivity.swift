import Glibc
import Synchronization
import Units

/// The event loop's progress and CPU time, which the pulse thread reads. The values are atomic, because
/// the loop's thread could be preempted while holding a lock.
final class LoopActivity: Sendable {
  private let turnEnd = Atomic<UInt64>(0)
  private let progress = Atomic<UInt64>(0)
  private let work = Atomic<Int64>(0)
  private let cpuClock: clockid_t?

  /// Must be called on the event loop.
  init() {
    var clock = clockid_t()
    let status = unsafe pthread_getcpuclockid(pthread_self(), &clock)
    cpuClock = status == 0 ? clock : nil
  }

  var turnEndedAt: Monotonic { Monotonic(nanoseconds: turnEnd.load(ordering: .relaxed)) }
  var progressAt: Monotonic { Monotonic(nanoseconds: progress.load(ordering: .relaxed)) }

  /// The CPU time of the loop's thread, or zero if the kernel does not report it.
  var cpuTime: TimeSpan {
    var time = timespec()
    if let cpuClock { unsafe clock_gettime(cpuClock, &time) }
    return .microseconds(Int64(time.tv_sec) * 1_000_000 + Int64(time.tv_nsec) / 1_000)
  }

  func recordProgress(at now: Monotonic) { progress.store(now.nanoseconds, ordering: .relaxed) }

  func recordWork(_ duration: TimeSpan) { work.add(duration.microseconds, ordering: .relaxed) }

  /// Returns the time for which the loop was seen working in long turns since the last call.
  func takeWork() -> TimeSpan { .microseconds(work.exchange(0, ordering: .relaxed)) }

  func recordTurnEnd(at now: Monotonic) {
    turnEnd.store(now.nanoseconds, ordering: .relaxed)
    recordProgress(at: now)
  }
}
