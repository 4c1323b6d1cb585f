import Testing
import Units

@testable import Worker

@Suite struct BundleLedgerTests {
  private let stored = ["a", "b", "c", "d"].enumerated().map {
    BundleLedger.Stored(hash: $1, size: .mebibytes(10), written: Instant(seconds: Int64(-$0)))
  }

  private func at(_ minutes: Int64) -> Monotonic { Monotonic.zero + .minutes(minutes) }

  @Test(arguments: [
    BundleLedger.Limits(maxCount: 2), BundleLedger.Limits(maxSize: .mebibytes(25)),
  ])
  func keepsTheMostRecentWithinTheLimits(_ limits: BundleLedger.Limits) {
    var ledger = BundleLedger(limits: limits, now: at(0))
    ledger.noteUse("c", now: at(1))
    let removed = ledger.sweep(stored, used: ["d"], now: at(2))
    #expect(removed == ["b"])
  }

  @Test func countsIdleTimeFromTheEndOfTheLastUse() {
    var ledger = BundleLedger(limits: BundleLedger.Limits(maxIdleTime: .hours(1)), now: at(0))
    ledger.noteUse("a", now: at(0))
    let removed = [
      ledger.sweep(stored, used: ["a"], now: at(60)),
      ledger.sweep(stored, used: ["a"], now: at(61)),
      ledger.sweep([stored[0]], used: [], now: at(121)),
      ledger.sweep([stored[0]], used: [], now: at(122)),
    ]
    #expect(removed == [[], ["b", "c", "d"], [], ["a"]])
  }

  @Test func removesWhatTheClusterHasDeletedUnlessItIsUsed() {
    var ledger = BundleLedger(limits: BundleLedger.Limits(), now: at(0))
    _ = ledger.sweep(stored, used: ["d"], now: at(0))
    var asked: [String] = []
    while let hash = ledger.nextCheck(now: at(1)) {
      asked.append(hash)
      ledger.noteCheck(hash, exists: hash == "a", now: at(1))
    }
    let removed = ledger.sweep(stored, used: ["c"], now: at(1))
    #expect(asked == ["a", "b", "c"] && removed == ["b"])
    #expect(ledger.nextCheck(now: at(5)) == "d")
  }
}
