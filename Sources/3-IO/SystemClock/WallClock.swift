import Glibc
public import Units

/// The only place that reads the time of day. Pure targets receive the time as an input instead.
public enum WallClock {
  public static var now: Instant {
    var time = timespec()
    // Fails only for unknown clocks and bad addresses.
    unsafe clock_gettime(CLOCK_REALTIME, &time)
    return Instant(microseconds: Int64(time.tv_sec) * 1_000_000 + Int64(time.tv_nsec) / 1_000)
  }
}
