import Synchronization
import TestKit
import Testing
import Units

@testable import Console

@Suite(.tags(.waits)) struct SharedResultsTests {
  private struct Refused: Error {}

  private final class Maker: Sendable {
    let results = SharedResults<Int>(fresh: .seconds(1), unchanged: .seconds(3), maximum: 2)
    let made = Atomic(0)

    func value(_ key: String = "a", at milliseconds: Int64, index: String) async throws -> Int {
      try await results.value(key, at: .epoch + .milliseconds(milliseconds), index: index) {
        await Task.yield()
        return self.made.add(1, ordering: .relaxed).newValue
      }
    }
  }

  @Test func aResultServesASecondAndLongerWhileNothingIsApplied() async throws {
    let maker = Maker()
    var values: [Int] = []
    // The last one is a clock that was set back.
    for (time, index) in [
      (0, "1"), (999, "2"), (1_000, "2"), (3_999, "2"), (4_000, "2"), (10, "2"),
    ] {
      values.append(try await maker.value(at: Int64(time), index: index))
    }
    #expect(values == [1, 1, 2, 2, 3, 4])
  }

  @Test func fiftyAtOnceShareOne() async throws {
    let maker = Maker()
    try await withThrowingDiscardingTaskGroup { group in
      for _ in 0..<50 { group.addTask { _ = try await maker.value(at: 0, index: "1") } }
    }
    #expect(maker.made.load(ordering: .relaxed) == 1)
  }

  @Test func neitherAnErrorNorAResultBeyondTheBoundIsKept() async throws {
    let maker = Maker()
    await #expect(throws: Refused.self) {
      try await maker.results.value("a", at: .epoch, index: "1") { throw Refused() }
    }
    var values: [Int] = []
    for key in ["a", "b", "c", "c", "a"] {
      values.append(try await maker.value(key, at: 0, index: "1"))
    }
    #expect(values == [1, 2, 3, 4, 1])
  }
}
