import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Replica
@testable import StateMachine

/// When a leader takes the steps of retention, and how large they are.
@Suite struct RetentionPaceTests {
  /// A leader with a job `brief`, whose executions expire at once.
  private func leader(
    _ rule: Retention.Rule, sync: TimeSpan = .milliseconds(1),
    limits: ReplicaLimits = ReplicaLimits(),
    version: UInt32 = StateMachine.newestVersion
  ) throws -> SoloLeader {
    let leader = SoloLeader(sync: sync, version: version, limits: limits, answersReads: true)
    try leader.create(
      Job(name: "brief", handler: "run", timeouts: Timeouts(startWithin: .milliseconds(1))))
    let request = UpdateSettingsRequest(
      settings: Settings(retention: Retention(failed: rule), eventRetention: rule),
      updateMask: ["retention", "event_retention"])
    try leader.call(Command(CommandHeader(.updateSettings), body: request.encoded()))
    return leader
  }

  @Test(arguments: [StateMachine.oldestVersion, StateMachine.newestVersion])
  func quietClusterCleansAndThenWritesNothing(version: UInt32) throws {
    let leader = try leader(.init(age: .seconds(20)), version: version)
    try leader.call(SoloLeader.enqueue("brief"))
    leader.wait(.seconds(15))
    #expect(leader.count(.finished) == 1)
    leader.wait(.seconds(15))
    #expect(leader.count(.finished) == 0 && leader.count(.event) == 0)
    let entries = leader.entries.count
    leader.wait(.minutes(2))
    #expect(leader.entries.count == entries)
  }

  /// With a sync of 40 ms, steps of a fixed size would remove 12,500 in these two seconds at most.
  @Test func historyStaysLevelWhileThousandsOfExecutionsEndASecond() throws {
    var limits = ReplicaLimits()
    (limits.retentionInterval, limits.retentionRest) = (.milliseconds(50), .milliseconds(50))
    let leader = try leader(.init(age: .milliseconds(50)), sync: .milliseconds(40), limits: limits)
    let batch = try SoloLeader.batch(260, of: "brief")
    var peak = (executions: UInt64(0), events: UInt64(0))
    for _ in 0..<100 {
      leader.send(batch)
      leader.wait(.milliseconds(20))
      let machine = leader.replica.machine
      peak = (
        max(peak.executions, machine.ledger.totals[1].count), max(peak.events, machine.events.kept)
      )
    }
    #expect(leader.replica.machine.counts.ended(.expired) > 16_500)
    #expect(peak.executions < 4_000 && peak.events < 4_000, "\(peak)")
  }

  @Test func backlogIsRemovedInSmallSteps() throws {
    let leader = try leader(.init(age: .seconds(3)))
    for _ in 0..<2 { try leader.call(SoloLeader.batch(1_000, of: "brief")) }
    leader.wait(.seconds(10))
    let sizes = leader.entries.compactMap { entry -> Int? in
      var entry = entry
      guard let item = entry.next(), item.kind == CommandKind.clean.rawValue else { return nil }
      return CleanCommand(item.body)?.removals.flatMap(\.entries).count
    }
    #expect(sizes.max() == Int(RetentionWork.base.executions) && sizes.reduce(0, +) == 2_000)
    #expect(leader.count(.finished) == 0)
  }
}
