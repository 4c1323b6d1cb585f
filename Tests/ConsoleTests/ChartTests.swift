import Testing
import Units

@testable import Console

struct ChartTests {
  @Test func anAxisEndsAtARoundValue() {
    #expect(ChartScale(count: 88).ticks.map(\.text) == ["0", "50", "100"])
    #expect(ChartScale(duration: .seconds(170)).ticks.map(\.text) == ["0", "1 m", "2 m", "3 m"])
    #expect(ChartScale(duration: .zero).ticks.map(\.text) == ["0", "1 ms"])
  }

  @Test func theHighestBarFillsHalfOfItsAxisOrMore() {
    for highest in Int64(1)...2_100 {
      let scale = ChartScale(count: highest)
      #expect((highest...highest * 2).contains(scale.top) && scale.ticks.count <= 5)
    }
  }
}
