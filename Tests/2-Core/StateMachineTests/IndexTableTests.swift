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
    for step in 0..<20_000 {
      let id = draw(&generator, seed)
      // The table grows, shrinks, and grows again.
      if generator.below(10) < (step / 4_000 % 2 == 0 ? 6 : 3) {
        table.set(id, to: Int32(step))
        truth[id] = Int32(step)
      } else {
        table.remove(id)
        truth[id] = nil
      }
      #expect(table.count == truth.count)
      let other = draw(&generator, seed)
      #expect(table.index(of: other) == truth[other])
    }
    for (id, place) in truth { #expect(table.index(of: id) == place) }
  }

  /// IDs as entries create them: a few positions at many indexes, or many positions at a few.
  private func draw(_ generator: inout SeededGenerator, _ seed: UInt64) -> RecordID {
    RecordID(
      index: LogIndex(generator.below(seed % 2 == 0 ? 400 : 5) + 1),
      position: UInt16(generator.below(seed % 2 == 0 ? 3 : 300) + 1))
  }
}
