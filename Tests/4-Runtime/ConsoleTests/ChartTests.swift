import Messages
import Testing
import Units

@testable import Console

struct ChartTests {
  @Test func anAxisEndsAtARoundValue() {
    #expect(ChartScale(count: 88).ticks.map(\.text) == ["0", "50", "100"])
    #expect(
      ChartScale(duration: .seconds(170)).ticks.map(\.text) == ["0", "1 min", "2 min", "3 min"])
    #expect(ChartScale(duration: .zero).ticks.map(\.text) == ["0", "1 ms"])
  }

  @Test(arguments: [(1, 0, true), (2, 0, false), (1, 1, false)] as [(UInt64, UInt64, Bool)])
  func aJobThatSucceedsOnceADayNeedsNoOutcomeChart(
    completed: UInt64, failed: UInt64, isUniform: Bool
  ) {
    var day = ListJobDaysResponse.Day()
    (day.completed, day.failed) = (completed, failed)
    #expect(OutcomeChart.isUniform([day]) == isUniform)
  }

  @Test func theHighestBarFillsHalfOfItsAxisOrMore() {
    for highest in Int64(1)...2_100 {
      let scale = ChartScale(count: highest)
      #expect((highest...highest * 2).contains(scale.top) && scale.ticks.count <= 5)
    }
  }
}
