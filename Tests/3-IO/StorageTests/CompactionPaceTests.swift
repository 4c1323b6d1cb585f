import Glibc
import Synchronization
import Testing
import Units

@testable import Storage

@Suite struct CompactionPaceTests {
  @Test(
    arguments: [
      (0, 0, 1_750), (17, 1_023, 1_750), (18, 0, 750), (19, 0, 250), (20, 0, 0), (40, 0, 0),
      (0, 1_024, 0),
    ] as [(Int, UInt64, Int64)])
  func pausesShrinkWithTheBacklog(_ files: Int, _ mebibytes: UInt64, _ pause: Int64) {
    var pace = CompactionPace()
    #expect(pace.pause(levelZeroFiles: files, debt: .mebibytes(mebibytes)) == .microseconds(pause))
  }

  @Test func pausesReturnOnlyWhenAllLevelsHaveCaughtUp() {
    let reviews: [(files: Int, mebibytes: UInt64, pause: Int64)] = [
      (16, 80, 1_750), (18, 80, 750), (2, 30, 750), (20, 90, 0), (4, 30, 0), (16, 90, 0),
      (3, 0, 1_750), (16, 80, 1_750),
    ]
    var pace = CompactionPace()
    let pauses = reviews.map {
      pace.pause(levelZeroFiles: $0.files, debt: .mebibytes($0.mebibytes)).microseconds
    }
    #expect(pauses == reviews.map(\.pause))
  }

  /// A node with a full disk compacts every few seconds.
  @Test func compactionsLeaveNoRowsInTheCache() throws {
    let scratch = try Scratch()
    let store = try StateStore(directory: scratch.path + "/db", options: StateStore.Options())
    for round: UInt8 in 0..<10 {
      var batch = StateBatch()
      batch.put([1], Bytes(repeating: round, count: 500_000))
      try store.write(batch)
      try store.flush()
      store.compact(from: [], to: [.max])
    }
    #expect(store.cachedBytes < 500_000)
    #expect(try store.get([1])?.first == 9)
    #expect(store.cachedBytes >= 500_000)
  }

  enum Compaction: CaseIterable { case background, behind, hurried, requested, unpaced }

  @Test(arguments: Compaction.allCases)
  func onlyABackgroundCompactionThatKeepsUpPauses(_ kind: Compaction) throws {
    let scratch = try Scratch()
    let store = try StateStore(
      directory: scratch.path + "/db", options: StateStore.Options(compactsAutomatically: false))
    if kind == .unpaced { store.turnPacingOff() }
    func key(_ number: Int) -> Bytes { Bytes("key \(100_000 + number)".utf8) }
    let files = CompactionPace.beginsAtFiles + (kind == .behind ? 4 : 0)
    for file in 0..<files {
      var batch = StateBatch()
      for number in 0..<2_000 { batch.put(key(number * files + file), [UInt8(file)]) }
      try store.write(batch)
      try store.flush()
    }
    // The pacer looks at the backlog after a write, but not after each.
    let reviewed = Condition.monotonicMilliseconds + 110
    while Condition.monotonicMilliseconds < reviewed { sched_yield() }
    try store.write(StateBatch())
    var isInTime: Bool { Condition.monotonicMilliseconds < reviewed + 60_000 }
    switch kind {
    case .requested: store.compact(from: [], to: [.max])
    case .background, .behind, .unpaced: try store.setAutomaticCompaction(true)
    case .hurried:
      try store.setAutomaticCompaction(true)
      while store.pacer.pauses.load(ordering: .relaxed) == 0, isInTime { sched_yield() }
      store.pacer.setHurried(true)
    }
    let before = kind == .hurried ? store.pacer.pauses.load(ordering: .relaxed) : 0
    func tables() throws -> Int { try System.list(store.directory).count { $0.hasSuffix(".sst") } }
    while try tables() > 1, isInTime { sched_yield() }
    #expect(try tables() == 1)
    let pauses = store.pacer.pauses.load(ordering: .relaxed) - before
    #expect(kind == .background ? pauses > 1 : pauses <= 1, "\(pauses) pauses")
    let rows = try store.scan(StateScan(lower: [], upper: [.max], limit: 100_000, byteLimit: .max))
    #expect(rows.rows.count == files * 2_000)
  }
}
