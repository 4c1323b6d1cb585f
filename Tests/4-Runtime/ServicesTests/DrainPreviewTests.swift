import Messages
import Testing
import Units

@testable import Services

@Suite struct DrainPreviewTests {
  private func at(_ minute: Int64) -> Instant { Instant(seconds: 60 * minute) }

  @Test func waitingExecutionsCountLikeScheduledRuns() {
    let runs = [10, 30].map { ForecastResponse.Item(dueTime: at($0), outlook: .expected) }
    let found = DrainPreview.response(
      Host(), ForecastResponse(items: [runs[0]]), .minutes(45), in: at(0)...at(1_000),
      waiting: [runs[1]])
    #expect(found.runs == runs && found.quietTime == at(31))
  }

  /// Each run takes ten minutes, and the maintenance takes 45.
  @Test func quietPeriodIsTheFirstGapThatIsKnownToBeLongEnough() {
    let cases: [(busy: Int64, runs: [Int64], isCut: Bool, count: UInt32, quiet: Int64?)] = [
      (0, [], false, 0, 0), (0, [45], false, 0, 0), (5, [45], false, 0, 55),
      (0, [10, 60, 120], true, 1, 70), (0, [10, 60], true, 1, nil), (90, [10], false, 1, 90),
      (990, [], false, 0, nil),
    ]
    for one in cases {
      var host = Host()
      host.work = [Host.Work(usualEndTime: at(one.busy))]
      var forecast = ForecastResponse(nextPageToken: one.isCut ? "more" : "")
      forecast.items = [
        .init(dueTime: at(1), skipped: true, outlook: .expected),
        .init(dueTime: at(2), outlook: .excluded),
      ]
      for due in one.runs {
        forecast.items.append(
          .init(dueTime: at(due), usualDuration: .minutes(10), outlook: .expected))
      }
      let found = DrainPreview.response(host, forecast, .minutes(45), in: at(0)...at(1_000))
      #expect(found.quietTime == one.quiet.map(at) && found.runCount == one.count, "\(one)")
    }
  }
}
