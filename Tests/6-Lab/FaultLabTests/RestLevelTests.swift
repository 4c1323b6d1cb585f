import Testing

@testable import FaultLab

struct RestLevelTests {
  /// The given seconds, and then the last of them for ever.
  private func samples(_ cores: [Double]) -> RestLevel.Sample {
    var left = cores
    return { left.count > 1 ? left.removeFirst() : left[0] }
  }

  @Test(arguments: [
    ([0.0], 0.08), ([0.03], 0.08), ([0.125], 0.25), ([1.5, 0.5, 0.02], 0.08),
    ([0.25, 0.125, 0.5, 0.0], 0.25),
  ])
  func theLevelIsTwiceTheQuietestSecond(idle: [Double], maxCores: Double) async throws {
    #expect(try await RestLevel(samples(idle)).maxCores == maxCores)
  }

  @Test func nodesWithACostlyIdleRestToo() async throws {
    let level = try await RestLevel(samples([0.125]))
    let wait = try await level.wait(afterLoadOf: 2, samples([1, 0.5, 0.15]))
    #expect(wait == RestLevel.Wait(seconds: 3, cpuSeconds: 1.5, hasRested: true))
  }

  @Test(arguments: [(0.01, 1), (2, 20), (600, 120)])
  func theWaitIsBoundedByTheLoad(load: Double, seconds: Int) async throws {
    let wait = try await RestLevel.quiet.wait(afterLoadOf: load, samples([1]))
    #expect(wait == RestLevel.Wait(seconds: seconds, cpuSeconds: Double(seconds), hasRested: false))
  }
}
