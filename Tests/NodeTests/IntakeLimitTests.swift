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
