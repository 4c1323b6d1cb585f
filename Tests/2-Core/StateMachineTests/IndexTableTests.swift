import Testing
import Units

@testable import StateMachine

/// Compares the table with a dictionary.
@Suite struct IndexTableTests {
  @Test(arguments: [1, 2, 3, 4, 5, 6, 7, 8] as [UInt64])
  func behavesAsADictionary(seed: UInt64) {
    var generator = SeededGenerator(seed: seed)
    var table = IndexTable()
    var truth: [RecordID: Int32] = [:]
    var slab: [RecordID] = []
    for step in 0..<20_000 {
      let id = draw(&generator, seed)
      slab.append(id)
      if let index = truth.removeValue(forKey: id) { table.remove(id, at: index) }
      // The table grows, shrinks, and grows again.
      if generator.below(10) < (step / 4_000 % 2 == 0 ? 6 : 3) {
        table.insert(id, at: Int32(step))
        truth[id] = Int32(step)
      }
      #expect(table.count == truth.count)
      let other = draw(&generator, seed)
      #expect(table.index(of: other, idAt: { slab[Int($0)] }) == truth[other])
    }
    for (id, place) in truth { #expect(table.index(of: id, idAt: { slab[Int($0)] }) == place) }
  }

  @Test func idsWithTheSameTagStayApart() {
    // The hashes of these ids differ only in their lowest six bits.
    let slab = [
      RecordID(0xEF41_F0CC_9BB9_9E80), RecordID(0x7E36_0FD9_6575_3868),
      RecordID(0x0D2A_2EE6_2F30_D250),
    ]
    var table = IndexTable()
    func indexes() -> [Int32?] { slab.map { id in table.index(of: id) { slab[Int($0)] } } }
    table.insert(slab[0], at: 0)
    table.insert(slab[1], at: 1)
    #expect(indexes() == [0, 1, nil])
    table.insert(slab[2], at: 2)
    table.remove(slab[1], at: 1)
    #expect(indexes() == [0, nil, 2])
  }

  /// IDs as entries create them: a few positions at many indexes, or many positions at a few.
  private func draw(_ generator: inout SeededGenerator, _ seed: UInt64) -> RecordID {
    RecordID(
      index: LogIndex(generator.below(seed % 2 == 0 ? 400 : 5) + 1),
      position: UInt16(generator.below(seed % 2 == 0 ? 3 : 300) + 1))
  }
}
