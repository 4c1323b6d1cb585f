import Testing

@testable import Node

@Suite struct FreedMemoryTests {
  /// How many executions live at each look, and at which looks memory goes back to the kernel.
  @Test(arguments: [
    ([0, 10, 0, 10], [false, false, false, false]),
    ([49_999, 0, 0], [false, false, false]),
    ([50_000, 0, 0, 0], [false, false, true, false]),
    ([1_000_000, 700_000, 500_000, 400_000, 400_010], [false, false, false, false, true]),
    ([200_000, 150_000, 150_000], [false, false, false]),
    ([200_000, 0, 0, 200_000, 0, 0], [false, false, true, false, false, true]),
  ])
  func memoryGoesBackOnceMostHaveEnded(live: [Int], returned: [Bool]) {
    var memory = FreedMemory()
    #expect(live.map { memory.isWorthReturning(live: $0) } == returned)
  }

  @Test func memoryIsReturnedAfterEachMillionExpiredKeys() {
    var memory = FreedMemory()
    let returned = [999_999, 1_000_000, 1_999_999, 0, 1_000_000].map {
      memory.isWorthReturning(freedKeys: $0)
    }
    #expect(returned == [false, true, false, false, true])
  }
}
