import Units

/// Limits a transfer to a number of bytes per second, with bursts of at most a tenth of a second.
struct TokenBucket {
  /// Bytes per second.
  let rate: ByteCount
  /// The number of bytes that can be sent immediately. Negative after a chunk that exceeded it.
  private var level: Int64
  /// The remainder of the last refill, in millionths of a byte. Without it, a bucket with a low
  /// rate that is polled often would never fill.
  private var remainder: UInt64 = 0
  private var filledAt: Monotonic

  private var burst: Int64 { max(1, Int64(rate.rawValue / 10)) }

  init(rate: ByteCount, now: Monotonic) {
    precondition(rate.rawValue > 0, "the rate must be positive")
    self.rate = rate
    level = 0
    filledAt = now
    level = burst
  }

  /// Removes `bytes`. A chunk larger than the level is allowed, but the next one then has to wait.
  mutating func consume(_ bytes: Int, now: Monotonic) {
    fill(now)
    level -= Int64(bytes)
  }

  /// How long to wait before the next chunk; nil if it can go at once.
  mutating func waitTime(now: Monotonic) -> TimeSpan? {
    fill(now)
    guard level < 0 else { return nil }
    let missing = UInt64(-level)
    return .microseconds(Int64(clamping: missing * 1_000_000 / rate.rawValue) + 1)
  }

  private mutating func fill(_ now: Monotonic) {
    guard now > filledAt else { return }
    // Prevents the product below from overflowing. One minute fills any bucket.
    let passed = min((now - filledAt).microseconds, 60_000_000)
    let added = UInt64(passed) * rate.rawValue + remainder
    level = min(burst, level + Int64(clamping: added / 1_000_000))
    remainder = added % 1_000_000
    filledAt = now
  }
}
