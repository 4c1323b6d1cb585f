import Units

/// Slows queries that read round after round while the cluster has other work. A lower priority is
/// not enough: the kernel lets a running thread finish its time slice, and each write needs a dozen
/// wake-ups.
struct ScanPacer {
  /// For all queries of a node together: up to half a core.
  static let recordsPerSecond: UInt64 = 60_000
  /// For one search, in a second: about a twentieth of the machine.
  static let searchedPerCore = 6_000
  /// The cluster counts as idle after this long without an entry.
  private static let idle = TimeSpan.milliseconds(100)

  private let searchedPerSecond: Int
  /// One of its bytes is one record.
  private var bucket = TokenBucket(rate: ByteCount(ScanPacer.recordsPerSecond), now: .zero)
  private var applied = LogIndex.zero
  private var busyUntil = Monotonic.zero

  init(cores: Int) { searchedPerSecond = ScanPacer.searchedPerCore * max(1, cores) }

  /// How long a query that has read so many records waits before its next round.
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
