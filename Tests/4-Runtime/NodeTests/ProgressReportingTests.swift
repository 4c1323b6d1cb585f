import Raft
import Testing
import Units

@testable import Node

@Suite struct ProgressReportingTests {
  /// Samples once a second, and returns the first second in which a stall is reported.
  private func firstStall(
    syncTime: TimeSpan = .zero, _ indexes: (UInt64) -> (applied: UInt64, last: UInt64)
  ) -> UInt64? {
    var watch = StallWatch()
    return (0..<100).first { second in
      let (applied, last) = indexes(second)
      let now = Monotonic.zero + .seconds(Int64(second))
      watch.sample(applied: LogIndex(applied), last: LogIndex(last), at: now)
      return watch.duration(applied: LogIndex(applied), syncTime: syncTime, at: now) != nil
    }
  }

  @Test func idleBusyAndSlowNodesAreNotStalled() {
    #expect(firstStall { _ in (7, 7) } == nil)
    #expect(firstStall { ($0, $0 + 1_000) } == nil)
    #expect(firstStall(syncTime: .seconds(3)) { ($0 / 9, 100) } == nil)
  }

  @Test func stallCountsFromTheFirstWaitingEntry() {
    #expect(firstStall { (7, $0 < 60 ? 7 : $0) } == 65)
    #expect(firstStall(syncTime: .hours(1)) { _ in (7, 8) } == 15)
  }

  @Test func stallEndsBeforeTheNextSample() {
    var watch = StallWatch()
    watch.sample(applied: LogIndex(7), last: LogIndex(9), at: .zero)
    let later = Monotonic.zero + .seconds(20)
    #expect(watch.duration(applied: LogIndex(7), syncTime: .zero, at: later) == .seconds(20))
    #expect(watch.duration(applied: LogIndex(8), syncTime: .zero, at: later) == nil)
  }

  @Test(
    arguments: [
      ([1, 2, 3], [], [3], false), ([1, 2, 3], [], [2, 3], true), ([1], [], [], false),
      ([1, 2, 3, 4], [], [3, 4], true), ([1, 2, 3], [1, 4, 5], [4, 5], true), ([2], [], [2], true),
    ] as [([UInt64], [UInt64], [UInt64], Bool)])
  func missingLeaderIsBlamedOnTheMajorityOnlyIfThereIsNone(
    voters: [UInt64], outgoing: [UInt64], absent: [UInt64], isBlamed: Bool
  ) {
    func members(_ ids: [UInt64]) -> [Member] {
      ids.map { Member(id: NodeID($0), incarnation: Incarnation($0)) }
    }
    let text = MissingLeader(
      node: NodeID(1),
      configuration: Configuration(voters: members(voters), outgoing: members(outgoing)),
      absent: absent.map { NodeID($0) }, syncTime: .milliseconds(350)
    ).text { "n\($0.rawValue)" }
    #expect(text.contains("majority") == isBlamed)
    #expect(text.contains("syncs that take 350 ms on n1") == !isBlamed)
  }
}
