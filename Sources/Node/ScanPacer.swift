import Units

/// Slows queries that read round after round while the cluster has other work. A lower priority is
/// not enough: the kernel lets a running thread finish its time slice, and each write needs a dozen
/// wake-ups.
struct ScanPacer {
  /// For all queries of a node together: about a fifth of a core.
  static let recordsPerSecond: UInt64 = 60_000
  /// The cluster counts as idle after this long without an entry.
  private static let idle = Timeout.milliseconds(100)

  /// One of its bytes is one record.
  private var bucket = TokenBucket(rate: ByteCount(ScanPacer.recordsPerSecond), now: .zero)
  private var applied = LogIndex.zero
  private var busyUntil = Monotonic.zero

  /// How long a query that has read so many records waits before its next round.
  mutating func pause(after records: Int, applied: LogIndex, now: Monotonic) -> Timeout? {
    if applied != self.applied { (self.applied, busyUntil) = (applied, now + ScanPacer.idle) }
    guard now < busyUntil else { return nil }
    bucket.consume(records, now: now)
    return bucket.waitTime(now: now)
  }
}
