import Testing
import Units

@testable import Node

@Suite struct IntakeLimitTests {
  /// Offers the calls of each turn, one turn per second, and returns the positions of the accepted ones.
  private func accepted(_ turns: [Int], isOverloaded: Bool = true) -> [[Int]] {
    var limit = IntakeLimit()
    if isOverloaded { limit.noteOverload(at: .zero) }
    return turns.enumerated().map { second, calls in
      let now = Monotonic.zero + .seconds(Int64(second))
      return (0..<calls).filter { _ in !limit.rejectsCall(inTurnAt: now) }
    }
  }

  @Test func largeTurnsAreThinnedOutEvenlyForAsLongAsTheyContinue() {
    let turns = accepted(Array(repeating: 1_024, count: 8))
    #expect(turns.last == Array(stride(from: 3, to: 1_024, by: 4)))
  }

  @Test(arguments: [(2_048, 256), (4_096, 512), (16_384, 1_024)])
  func aFloodDoesNotCrowdOutAllWork(_ offered: Int, _ expected: Int) {
    #expect(accepted(Array(repeating: offered, count: 4)).last?.count == expected)
  }

  @Test func aFewRejectionsDoNotProlongTheLimit() {
    let counts = accepted(Array(repeating: 280, count: 6)).map(\.count)
    #expect(counts == [280, 280, 256, 280, 280, 280])
  }

  @Test(arguments: [false, true])
  func slowResponsesStartTheLimitOnlyIfTheyContinue(_ continues: Bool) {
    var limit = IntakeLimit()
    var rejected = 0
    for turn in 0..<4 {
      let now = Monotonic.zero + .milliseconds(Int64(turn) * 200)
      limit.noteResponse(isSlow: continues || turn.isMultiple(of: 2), at: now)
      for _ in 0..<512 where limit.rejectsCall(inTurnAt: now) { rejected += 1 }
    }
    #expect((rejected > 0) == continues)
  }

  @Test func nothingIsRejectedWithoutBothAnOverloadAndLargeTurns() {
    let cases: [(turns: [Int], isOverloaded: Bool)] = [
      ([2_000, 2_000, 2_000], false), ([256, 256, 256], true), ([1, 2_000, 1], true),
      ([1, 1, 1, 2_000, 2_000, 2_000], true),
    ]
    for (turns, isOverloaded) in cases {
      #expect(accepted(turns, isOverloaded: isOverloaded).map(\.count) == turns)
    }
  }
}
