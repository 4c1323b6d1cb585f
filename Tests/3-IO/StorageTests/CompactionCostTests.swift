import Glibc
import Testing
import Units

@testable import Storage

@Suite struct CompactionCostTests {
  /// Large rows of one kind expire, while smaller ones of another kind are appended and expire too.
  @Test func deletedRowsDoNotPileUpUnderALastingLoad() throws {
    let scratch = try Scratch()
    let store = try StateStore(
      directory: scratch.path + "/db", options: StateStore.Options(writeBuffer: .kibibytes(128)))
    store.pacer.setHurried(true)
    var generator = SeededGenerator(seed: 1)
    let noise = (0..<60_000).map { _ in UInt8(truncatingIfNeeded: generator.next()) }
    func key(_ kind: Int, _ round: Int, _ row: Int) -> Bytes {
      Bytes("\(kind) \(1_000 + round) \(1_000 + row)".utf8)
    }
    var sizes: [Int] = []
    for round in 0..<200 {
      var batch = StateBatch()
      for (kind, rows) in [50, 1_000].enumerated() {
        let size = noise.count / rows
        for row in 0..<rows {
          batch.put(key(kind, round, row), Bytes(noise[(row * size)...].prefix(size)))
          if round >= 15 { batch.delete(key(kind, round - 15, row)) }
        }
      }
      try store.write(batch)
      try store.flush()
      let end = Condition.monotonicMilliseconds + 60_000
      while store.isCompacting, Condition.monotonicMilliseconds < end { sched_yield() }
      sizes.append(Int(store.size.rawValue))
    }
    let live = 15 * 2 * noise.count
    #expect(try #require(sizes.max()) < 2 * live)
  }

  /// Rows of three kinds are appended, as executions and events are, so that every flush spans all keys.
  @Test func newRowsDoNotMakeTheWholeStateBeRewritten() throws {
    let scratch = try Scratch()
    let store = try StateStore(
      directory: scratch.path + "/db", options: StateStore.Options(writeBuffer: .kibibytes(128)))
    store.pacer.setHurried(true)
    var (generator, number) = (SeededGenerator(seed: 1), 100_000)
    var known = Set<String>()
    /// Returns the bytes of the table files that are new afterwards.
    func flush(rows: Int) throws -> Int {
      var batch = StateBatch()
      for _ in 0..<rows {
        number += 1
        // Random, or compression would shrink the state.
        let value = (0..<1_000).map { _ in UInt8(truncatingIfNeeded: generator.next()) }
        batch.put(Bytes("\(number % 3) \(number)".utf8), value)
      }
      try store.write(batch)
      try store.flush()
      let end = Condition.monotonicMilliseconds + 60_000
      while store.isCompacting, Condition.monotonicMilliseconds < end { sched_yield() }
      let tables = try System.list(store.directory).filter { $0.hasSuffix(".sst") }
      // A compaction's inputs may be deleted after the listing.
      return tables.filter { known.insert($0).inserted }.reduce(0) { sum, name in
        sum + ((try? OpenFile(store.directory + "/" + name, .read).size()) ?? 0)
      }
    }
    for _ in 0..<40 { _ = try flush(rows: 150) }
    let rounds = 6
    var written = 0
    for _ in 0..<rounds * CompactionPace.beginsAtFiles { written += try flush(rows: 3) }
    let state = Int(store.size.rawValue)
    #expect(state > 6_000_000)
    #expect(written / rounds < state / 4)
  }
}
