import Testing
import Units

@testable import Node

struct ScanPacerTests {
  /// A round of 128 records takes 0.4 ms.
  @Test(arguments: [(true, 600_000...610_000), (false, 3_100_000...3_200_000)])
  func endlessScanIsSlowedOnlyBesideWrites(hasWrites: Bool, expected: ClosedRange<Int>) {
    var (pacer, now, records) = (ScanPacer(), Monotonic.zero, 0)
    while now < .zero + .seconds(10) {
      let applied = LogIndex(hasWrites ? 1 + now.nanoseconds / 5_000_000 : 1)
      now =
        now + .microseconds(400) + (pacer.pause(after: 128, applied: applied, now: now) ?? .zero)
      records += 128
    }
    #expect(expected.contains(records))
  }
}
