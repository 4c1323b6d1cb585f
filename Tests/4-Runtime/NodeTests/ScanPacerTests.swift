import Testing
import Units

@testable import Node

struct ScanPacerTests {
  /// The records that an endless query reads in ten seconds. A round of 128 takes 0.4 ms.
  private func records(hasWrites: Bool, isSearch: Bool, cores: Int = 2) -> Int {
    var (pacer, now, records) = (ScanPacer(cores: cores), Monotonic.zero, 0)
    while now < .zero + .seconds(10) {
      let applied = LogIndex(hasWrites ? 1 + now.nanoseconds / 5_000_000 : 1)
      let pause = pacer.pause(after: 128, isSearch: isSearch, applied: applied, now: now)
      now = now + .microseconds(400) + (pause ?? .zero)
      records += 128
    }
    return records
  }

  @Test(arguments: [(true, 600_000...610_000), (false, 3_100_000...3_200_000)])
  func endlessScanIsSlowedOnlyBesideWrites(hasWrites: Bool, expected: ClosedRange<Int>) {
    #expect(expected.contains(records(hasWrites: hasWrites, isSearch: false)))
  }

  @Test(arguments: [(2, 110_000...120_000), (4, 220_000...240_000), (64, 600_000...610_000)])
  func searchGetsAShareOfTheMachine(cores: Int, expected: ClosedRange<Int>) {
    #expect(expected.contains(records(hasWrites: true, isSearch: true, cores: cores)))
    #expect(records(hasWrites: false, isSearch: true, cores: cores) > 3_000_000)
  }
}
