import Glibc
public import Units

/// The time of day, for what is shown to people. Nothing replicated may depend on it.
public enum WallClock {
  public static var now: Instant {
    var time = timespec()
    // Fails for unknown clocks and bad addresses only.
    unsafe clock_gettime(CLOCK_REALTIME, &time)
    return Instant(microseconds: Int64(time.tv_sec) * 1_000_000 + Int64(time.tv_nsec) / 1_000)
  }
}
