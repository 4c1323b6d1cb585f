import Messages
import Testing
import Units

@testable import Replica
@testable import Simulator
@testable import StateMachine

/// Writes to the store are small under a light load.
@Suite struct PacingTests {
  private static let limits = PacingLimits()

  @Test(arguments: [(Int64(5_000), true), (100, false)])
  func writesAreSmallUnlessTheLoadIsHeavy(microsecondsApart: Int64, areSmall: Bool) {
    let leader = SoloLeader()
    func enqueue(for span: Timeout) {
      for _ in 0..<span.microseconds / microsecondsApart {
        leader.send(SoloLeader.enqueue())
        leader.wait(.microseconds(microsecondsApart))
      }
    }
    enqueue(for: .milliseconds(250))
    let before = leader.writes.count
    enqueue(for: .milliseconds(1_250))
    let writes = leader.writes.dropFirst(before)
    #expect(!writes.isEmpty)
    #expect(
      writes.allSatisfy { areSmall ? $0 < 2 * PacingTests.limits.overlayChanges : $0 > 5_000 })
  }

  @Test(arguments: [true, false]) func writesAreSmallOnlyWithPacing(isOn: Bool) throws {
    var limits = ReplicaLimits()
    limits.pacing.isOn = isOn
    let leader = SoloLeader(limits: limits)
    let before = leader.writes.count
    try leader.call(SoloLeader.batch(200))
    #expect((leader.writes.count > before) == isOn)
  }

  @Test func loadIsHeavyFromItsThresholdUntilAWindowStaysBelow() {
    var gauge = LoadGauge(commandsPerSecond: 4_000)
    func at(_ milliseconds: Int64) -> Monotonic { .zero + .milliseconds(1_000 + milliseconds) }
    gauge.add(commands: 999, at: at(0))
    gauge.add(commands: 999, at: at(250))
    #expect(!gauge.isHeavy(at: at(499)))
    gauge.add(commands: 1, at: at(499))
    gauge.add(commands: 999, at: at(500))
    #expect(gauge.isHeavy(at: at(749)) && !gauge.isHeavy(at: at(750)))
  }
}
