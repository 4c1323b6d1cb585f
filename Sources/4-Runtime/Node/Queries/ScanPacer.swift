import Units

/// Throttles queries that read in many rounds while the cluster has other work. A lower thread
/// priority is not enough, because the kernel lets a running thread finish its time slice, and each
/// write needs a dozen wake-ups.
struct ScanPacer {
  /// The limit for all of a node's queries together, which use up to half a core at this rate.
  static let recordsPerSecond: UInt64 = 60_000
  /// The records per second and core that one search may read, which takes about 5% of the machine.
  static let searchedPerCore = 6_000
  /// The cluster counts as idle after this long without an entry.
  private static let idle = TimeSpan.milliseconds(100)

  private let searchedPerSecond: Int
  /// One byte in this bucket represents one record.
  private var bucket = TokenBucket(rate: ByteCount(ScanPacer.recordsPerSecond), now: .zero)
  private var applied = LogIndex.zero
  private var busyUntil = Monotonic.zero

  init(cores: Int) { searchedPerSecond = ScanPacer.searchedPerCore * max(1, cores) }

  /// Returns how long a query that has read `records` records waits before its next round.
  mutating func pause(
    after records: Int, isSearch: Bool, applied: LogIndex, now: Monotonic
  ) -> TimeSpan? {
    if applied != self.applied { (self.applied, busyUntil) = (applied, now + ScanPacer.idle) }
    guard now < busyUntil else { return nil }
    bucket.consume(records, now: now)
    let shared = bucket.waitTime(now: now)
    guard isSearch else { return shared }
    return max(shared ?? .zero, .microseconds(Int64(records * 1_000_000 / searchedPerSecond)))
  }
}
