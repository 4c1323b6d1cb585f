import Units

/// Decides which unpacked bundles a worker keeps. This is a pure value that uses neither the clock
/// nor the disk.
struct BundleLedger {
  /// The limits on bundles that no attempt is using. A bundle's size includes its compiled
  /// handlers.
  struct Limits: Sendable {
    var maxCount = 128
    var maxSize = ByteCount.gibibytes(1)
    var maxIdleTime = TimeSpan.hours(48)
    /// How long a lease or a response counts as proof that the cluster still has a bundle.
    var checkInterval = TimeSpan.minutes(5)
    var sweepInterval = TimeSpan.minutes(1)
  }

  /// A bundle as it is stored on disk.
  struct Stored: Hashable, Sendable {
    var hash: String
    var size: ByteCount
    var written = Instant.epoch
  }

  private struct Entry {
    var lastUse: Monotonic
    var checkAt: Monotonic
    var isDeleted = false
  }

  let limits: Limits
  private var entries: [String: Entry] = [:]
  /// Bundles left by an earlier process count as last used at this time.
  private let start: Monotonic

  init(limits: Limits, now: Monotonic) {
    self.limits = limits
    start = now
  }

  mutating func noteUse(_ hash: String, now: Monotonic) {
    entries[hash] = Entry(lastUse: now, checkAt: now + limits.checkInterval)
  }

  /// Records the cluster's response to whether it still has a bundle.
  mutating func noteCheck(_ hash: String, exists: Bool, now: Monotonic) {
    entries[hash]?.checkAt = now + limits.checkInterval
    entries[hash]?.isDeleted = !exists
  }

  /// Returns the next bundle that is due for a check with the cluster, if any.
  func nextCheck(now: Monotonic) -> String? {
    entries.filter { !$0.value.isDeleted && $0.value.checkAt <= now }.keys.min()
  }

  /// Returns the bundles to remove: the ones that the cluster has deleted, and the least recently
  /// used ones beyond the limits. Bundles in `used` are always kept.
  mutating func sweep(_ stored: [Stored], used: Set<String>, now: Monotonic) -> [String] {
    let known = entries
    entries = [:]
    for hash in used { noteUse(hash, now: now) }
    let unused = stored.filter { !used.contains($0.hash) }
      .map { (bundle: $0, entry: known[$0.hash] ?? Entry(lastUse: start, checkAt: start)) }
      .sorted {
        ($0.entry.lastUse, $0.bundle.written, $0.bundle.hash)
          > ($1.entry.lastUse, $1.bundle.written, $1.bundle.hash)
      }
    var (count, size, removed) = (0, ByteCount.zero, [String]())
    for (bundle, entry) in unused {
      if entry.isDeleted || now - entry.lastUse > limits.maxIdleTime || count == limits.maxCount
        || size + bundle.size > limits.maxSize
      {
        removed.append(bundle.hash)
      } else {
        entries[bundle.hash] = entry
        (count, size) = (count + 1, size + bundle.size)
      }
    }
    return removed
  }
}
