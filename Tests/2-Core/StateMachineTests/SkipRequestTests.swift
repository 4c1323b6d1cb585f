import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// `SkipDueTimes` as a command. `SchedulerTests` has what it does to due times.
@Suite struct SkipRequestTests {
  @Test func isBoundedAndSurvivesARestart() throws {
    var node = SingleNode.withTwoTeams()
    let now = node.clock
    func skip(count: UInt32 = 0, _ hours: [Int64] = []) -> CommandOutcome {
      let times = hours.map { now + .hours($0) }
      return node.send(
        .skipDueTimes, SkipDueTimesRequest(schedule: "ours", count: count, dueTimes: times))
    }
    #expect(skip() == .refused(.required("count")))
    #expect(skip(count: 1, [1]) == .refused(.exclusive("count", other: "due_times")))
    #expect(skip(count: 1_001).reason == .fieldInvalid)
    #expect(skip([-1]) == .refused(.dueTimeDecided(now - .hours(1))))
    #expect(skip(Array(1...1_000)).isSuccess && skip([1_001]).reason == .fieldInvalid)
    let first = skip(count: 2).message(Schedule.self)
    #expect(first?.skipNext == 2 && first?.skippedTimes.count == 1_000)
    // A repeat changes nothing.
    #expect(skip(count: 2).message(Schedule.self) == first)
    node.machine = try node.reloaded()
    #expect(
      node.query(.getSchedule, GetScheduleRequest(schedule: "ours")).message(Schedule.self) == first
    )
  }

  @Test func needsAnOperatorOfTheJob() {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, Binding(names: ["ours"]))
    node.grant("eve", .viewer)
    func reason(_ schedule: String, by principal: String) -> Reason? {
      let request = SkipDueTimesRequest(schedule: schedule, count: 1)
      return node.send(.skipDueTimes, request, principal: principal).reason
    }
    #expect(reason("ours", by: "eve") == .permissionDenied)
    #expect(reason("theirs", by: "bob") == .notFound)
    #expect(reason("ours", by: "bob") == nil)
    #expect(node.audited.map(\.subject) == ["ours/default"])
  }

  @Test func fireCommandCarriesTheSkippedTimesOfItsRange() {
    var command = FireCommand(
      schedule: RecordID(1), number: 1, zones: .zero, due: Instant(seconds: 1),
      through: Instant(seconds: 2), count: 2, next: .distantFuture)
    let plain = command.encoded()
    command.requested = .init(times: [Instant(seconds: 2)], newestOther: Instant(seconds: 1))
    #expect(FireCommand(command.encoded()[...]) == command && command.encoded().starts(with: plain))
  }
}
