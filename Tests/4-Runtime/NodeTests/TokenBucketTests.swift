import Testing
import Units

@testable import Node

struct TokenBucketTests {
  /// Sends each piece as soon as the bucket allows it. In ten seconds that is at most what the rate
  /// allows for ten seconds, plus one burst.
  @Test(arguments: [1_000, 250_000, 67_108_864])
  func neverFasterThanItsRate(rate: Int) {
    var now = Monotonic(nanoseconds: 5_000_000_000)
    let end = now + .seconds(10)
    let piece = 262_144
    var bucket = TokenBucket(rate: ByteCount(UInt64(rate)), now: now)
    var sent = 0
    while now < end {
      if let wait = bucket.waitTime(now: now) {
        #expect(wait.microseconds > 0)
        now = now + wait
      } else {
        bucket.consume(piece, now: now)
        sent += piece
      }
    }
    #expect(sent <= rate * 10 + rate / 10 + piece)
    // It is not slower either, except for the piece that still waits.
    #expect(sent + piece >= rate * 10)
  }

  @Test func burstAfterALongPauseIsLimited() {
    var now = Monotonic(nanoseconds: 5_000_000_000)
    var bucket = TokenBucket(rate: .kibibytes(100), now: now)
    now = now + .seconds(3_600)
    var sent = 0
    while bucket.waitTime(now: now) == nil {
      bucket.consume(1_024, now: now)
      sent += 1_024
    }
    #expect(sent <= 12_288)
  }
}
