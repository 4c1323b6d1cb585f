import Glibc
import SystemClock
import Units

/// The wall clock. It only provides the timestamps that a leader proposes.
enum Clock {
  static var now: Instant { WallClock.now }

  /// CLOCK_BOOTTIME, for threads other than the loop.
  static var monotonic: Monotonic {
    var time = timespec()
    unsafe clock_gettime(CLOCK_BOOTTIME, &time)
    return Monotonic(nanoseconds: UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec))
  }
}
