import Testing
import Units

@testable import FaultLab

struct ClockJumpTests {
  /// Each step such as `1:60` sets a node's offset in seconds. The steps are ten seconds apart.
  @Test(arguments: [
    ("0:60 1:60 2:60 0:0 1:0 2:0", 3, [10...42]),
    ("0:60 1:60 1:0 2:60 0:0", 3, [10...22, 30...42]),
    ("0:60 0:0", 1, [0...12]),
    // A minority, a small jump and a backward jump excuse no late run.
    ("0:60 0:90 0:0 1:60 1:0", 3, []),
    ("0:60 1:60 0:0 1:0", 4, []),
    ("0:30 1:30 0:0 1:0", 3, []),
    ("0:-60 1:-60 0:0 1:0", 3, []),
  ])
  func runsAreHeldOnlyWhileMostClocksAreFarAhead(
    steps: String, nodeCount: Int, expected: [ClosedRange<Int>]
  ) {
    func at(_ seconds: Int) -> Instant { .epoch + .seconds(Int64(seconds)) }
    var jumps = ClockJumps()
    for (number, step) in steps.split(separator: " ").enumerated() {
      let parts = step.split(separator: ":").compactMap { Int($0) }
      jumps.set(
        parts[0], offset: .seconds(Int64(parts[1])), nodeCount: nodeCount, at: at(number * 10))
    }
    #expect(jumps.holds == expected.map { at($0.lowerBound)...at($0.upperBound) })
  }
}
