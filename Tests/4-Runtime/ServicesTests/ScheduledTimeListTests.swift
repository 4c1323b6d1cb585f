import Cron
import Definitions
import Messages
import TestKit
import Testing
import Units

@testable import Services
@testable import StateMachine

/// A schedule for 00:30 in Berlin, around the start of summer time.
@Suite struct ScheduledTimeListTests {
  private let list: ScheduledTimeList
  private let nights = (24...30).map { time("2026-03-\($0)T\($0 < 29 ? 23 : 22):30:00Z") }

  init() throws {
    let missed = TimeEntry(.missed, duty: .lasting, reason: .missed)
    let entries = [
      TimeEntry(.done), TimeEntry(.failed, end: .timeout, run: RecordID(7)), TimeEntry(.dismissed),
      missed,
      missed, missed, missed,
    ]
    var history = TimeHistory()
    for (night, entry) in zip(nights, entries) { history.set(night, to: entry) }
    list = ScheduledTimeList(
      history: history, owed: history.owed(at: .distantFuture), queued: [nights[6]],
      zone: try Zone(tzif: TestZones.tzif("Europe/Berlin")))
  }

  private func rows(_ request: ListScheduledTimesRequest) throws -> [String] {
    try list.response(to: request).times.map {
      "\($0.localFirst.prefix(10).suffix(2)) \($0.state.protoName ?? "") \($0.count)"
        + ($0.queued ? " queued" : "")
    }
  }

  @Test func requestSelectsAndPagesTheRows() throws {
    let all = ["31 MISSED 1 queued", "28 MISSED 3", "27 DISMISSED 1", "26 FAILED 1", "25 DONE 1"]
    #expect(try rows(.init()) == all && rows(.init(owedOnly: true)) == [all[0], all[1]])
    #expect(try rows(.init(states: [.done, .failed, .open, .skipped])) == [all[3], all[4]])
    let range = TimeRange(startTime: nights[2], endTime: nights[4])
    #expect(try rows(.init(range: range)) == ["28 MISSED 1", all[2]])
    let token = try list.response(to: .init(pageSize: 2)).nextPageToken
    #expect(try rows(.init(pageSize: 2, pageToken: token)) == [all[2], all[3]])
  }

  @Test func theDaysAreThoseOfTheSchedulesZone() throws {
    let days = try list.response(to: .init(month: "2026-03")).days
    #expect(
      days.count == 31
        && days.map(\.count) == Array(repeating: 0, count: 24) + Array(repeating: 1, count: 7))
    #expect(days[25].state == .failed && days[25].owed == 0 && days[30].owed == 1)
    #expect(
      days[28].range
        == TimeRange(startTime: time("2026-03-28T23:00:00Z"), endTime: time("2026-03-29T22:00:00Z"))
    )
  }

  @Test(arguments: [
    ListScheduledTimesRequest(month: "2026-13"), .init(pageToken: "x"), .init(pageSize: 1_001),
    .init(range: TimeRange(startTime: .distantFuture, endTime: .epoch)),
  ])
  func badRequestIsRejected(request: ListScheduledTimesRequest) {
    #expect(throws: Failure.self) { try list.response(to: request) }
  }
}
