import Cron
import Definitions
import Messages
import StateMachine
import TestKit
import Testing
import Units

@testable import Scheduler

/// Time zones come only from the replicated bundle.
@Suite struct ZoneTests {
  /// Daily at 02:30 in New York, over the night of 2026-03-08, in which the hour from 02:00 to
  /// 03:00 is missing.
  static func daily() throws -> SchedulingLeader {
    var leader = SchedulingLeader()
    let now = leader.machine.time + .seconds(1)
    try leader.installZones([("America/New_York", TestZones.tzif("America/New_York"))], at: now)
    leader.schedule(.cron("30 2 * * *"), at: time("2026-03-07T12:00:00Z")) {
      $0.zone = "America/New_York"
    }
    leader.runUntilIdle(at: time("2026-03-07T12:00:00Z"))
    #expect(leader.refusals.isEmpty)
    return leader
  }

  @Test func skippedLocalTimeFiresOnceAfterTheGap() throws {
    var leader = try ZoneTests.daily()
    #expect(leader.state.next == time("2026-03-08T07:00:00Z"))
    leader.runUntilIdle(at: time("2026-03-08T07:00:01Z"))
    #expect(leader.state.next == time("2026-03-09T06:30:00Z"))
    #expect(leader.fired.count == 1)
  }

  @Test func missedRunsAreCountedInLocalTime() throws {
    var leader = try ZoneTests.daily()
    leader.runUntilIdle(at: time("2026-03-10T12:00:00Z"))
    #expect(leader.fired == ["2026-03-10T06:30:00.000000Z for 3"])
  }

  @Test func newZoneDataMovesPendingDueTimesInItsEntry() throws {
    var leader = try ZoneTests.daily()
    // The new data has other rules under the same name. Commands that were computed from the old
    // data have no effect.
    let now = time("2026-03-08T07:00:00Z")
    let old = leader.scheduler.decide(about: leader.machine, now: now, fires: true).commands
    #expect(old.map(\.header.kind) == [.fire])
    let bundle = try ZoneBundle(
      release: "other", zones: [("America/New_York", TestZones.tzif("Europe/Berlin"))])
    let moves = try #require(Scheduler.moves(of: leader.machine, to: bundle.encoded))
    #expect(moves.map(\.next) == [time("2026-03-08T01:30:00Z")])
    let command = ZonesCommand(
      bundle: bundle.encoded, replaces: leader.machine.zones.hash, moves: moves)
    leader.apply(
      [Command(CommandHeader(.setZones), body: command.encoded())] + old, at: now)
    #expect(leader.fired.isEmpty)
    #expect(leader.state.next == time("2026-03-08T01:30:00Z"))
    #expect(Scheduler.moves(of: leader.machine, to: [1, 2]) == nil)
  }

  @Test func scheduleWithoutItsZoneIsNeverDue() throws {
    var leader = try ZoneTests.daily()
    let bundle = try ZoneBundle(release: "empty", zones: [])
    let command = ZonesCommand(bundle: bundle.encoded, replaces: leader.machine.zones.hash)
    let now = time("2026-03-07T13:00:00Z")
    leader.apply([Command(CommandHeader(.setZones), body: command.encoded())], at: now)
    leader.runUntilIdle(at: now)
    #expect(leader.state.next == .distantFuture)
  }
}
