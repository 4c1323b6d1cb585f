import Journal
import Replica
import Testing
import Units

@testable import Simulator

@Suite struct SimulatedLogTests {
  private func drain(_ log: inout SimulatedLog) {
    while !log.isIdle { if case .syncing = log.proceed() { log.completeSync() } }
  }

  /// These segments have a capacity of 4,096 bytes. Each restart copies the last entry to a new segment.
  @Test(arguments: [[5_474], [4_032, 4_033, 10], [10, 40_000, 5_474, 10]], [false, true])
  func entriesLargerThanASegmentSurviveRestarts(sizes: [Int], compacts: Bool) throws {
    var mix = FaultMix()
    mix.segmentSize = 12_288
    var log = SimulatedLog(mix, [], seed: 1)
    var applied = LogPosition.zero
    _ = log.open(applied: applied)
    log.append(LogBatch(hardState: HardState(term: Term(1))), nil)
    for size in sizes {
      let (index, payload) = (applied.index.next(), Bytes(repeating: 7, count: size))
      let entry = JournalEntry(term: Term(1), index: index, kind: 2, payload: payload)
      log.append(LogBatch(entries: [entry]), nil)
      drain(&log)
      _ = log.losePower(torn: 0)
      if case .unreadable(let damage) = log.open(applied: applied) { Issue.record("\(damage)") }
      drain(&log)
      #expect(try log.read(from: index, through: index, maxBytes: 1)?.map(\.payload) == [payload])
      applied = LogPosition(term: Term(1), index: index)
      // A compaction leaves a spare file, which is too small for the next large entry.
      if compacts { log.append(LogBatch(compactUpTo: applied), nil) }
      drain(&log)
    }
    #expect(log.mismatch == nil)
  }
}
