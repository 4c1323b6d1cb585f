import Testing
import Units

@testable import Definitions
@testable import StateMachine

@Suite struct PartitionedDictionaryTests {
  @Test(arguments: [1, 2, 3] as [UInt64]) func behavesAsADictionary(seed: UInt64) {
    var random = SeededGenerator(seed: seed)
    var table = PartitionedDictionary<RecordID, Int>()
    var truth: [RecordID: Int] = [:]
    for step in 0..<20_000 {
      let id = RecordID(1 + random.below(2_000))
      switch random.below(5) {
      case 0:
        table[id] = nil
        truth[id] = nil
      case 1:
        table[id]? += 1
        truth[id]? += 1
      case 2:
        table[id, default: 7] += 1
        truth[id, default: 7] += 1
      default:
        table[id] = step
        truth[id] = step
      }
      #expect(table.count == truth.count)
      let other = RecordID(1 + random.below(2_000))
      #expect(table[other] == truth[other])
    }
    #expect(Dictionary(uniqueKeysWithValues: table.all().map { ($0.key, $0.value) }) == truth)
  }

  /// With an uneven spread, one partition would grow for all of them.
  @Test func keysAreSpreadEvenly() {
    var counts = [Int](repeating: 0, count: 256)
    for index in 1...2_000 as ClosedRange<UInt64> {
      for position in 1...32 as ClosedRange<UInt16> {
        counts[RecordID(index: LogIndex(index), position: position).partition] += 1
      }
    }
    #expect(
      counts.allSatisfy { (125...500).contains($0) }, "\(counts.min() ?? 0) to \(counts.max() ?? 0)"
    )
  }
}
