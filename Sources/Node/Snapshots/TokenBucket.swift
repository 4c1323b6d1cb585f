import Units

/// Limits a transfer to a number of bytes per second, with bursts of at most a tenth of a second.
struct TokenBucket {
  /// Bytes per second.
  let rate: ByteCount
  /// The bytes that can be sent at once; negative after a chunk that was larger.
  private var level: Int64
  /// What the last filling left over, in millionths of a byte. Without it a bucket with a low rate
  /// that is asked often would never fill.
  private var remainder: UInt64 = 0
  private var filledAt: Monotonic

  private var burst: Int64 { max(1, Int64(rate.rawValue / 10)) }

  init(rate: ByteCount, now: Monotonic) {
    precondition(rate.rawValue > 0, "a bucket that never fills")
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
    // Bounds the product below; a minute fills any bucket.
    let passed = min((now - filledAt).microseconds, 60_000_000)
    let added = UInt64(passed) * rate.rawValue + remainder
    level = min(burst, level + Int64(clamping: added / 1_000_000))
    remainder = added % 1_000_000
    filledAt = now
  }
}
