import Testing
import Units

@testable import Simulator

@Suite struct ProgressCheckerTests {
  private func time(_ seconds: Int64) -> Monotonic { .zero + .seconds(seconds) }

  /// Node 0 has faults, and the others are healthy from second 5 on.
  private var healed: ProgressChecker {
    var checker = ProgressChecker()
    checker.bounds = .init(
      healthySince: time(5), wait: .seconds(20), renewal: .seconds(10), settledAt: time(25),
      minority: [0])
    return checker
  }

  private static let waits: [(ProgressChecker.Goal, Int64, Int64)] = [
    (.write(1), 0, 25), (.scheduledRun, 100, 120), (.renewal(worker: 0), 7, 17),
  ]

  @Test(arguments: waits)
  func goalMustBeReachedBeforeItsDeadline(goal: ProgressChecker.Goal, since: Int64, deadline: Int64)
  {
    var checker = healed
    checker.expect(goal, since: time(since))
    var (punctual, late, other) = (checker, checker, checker)
    punctual.reached(goal, at: time(deadline - 1))
    punctual.check(at: time(1_000))
    #expect(punctual.violation == nil)
    late.reached(goal, at: time(deadline))
    #expect(late.violation != nil)
    other.reached(.write(2), at: time(since))
    other.check(at: time(deadline))
    #expect(other.violation != nil)
  }

  @Test(arguments: [([0, 1], true), ([1, 2], false), ([1, 1], false), ([0, 0, 1], false)])
  func onlyAFaultyLeaderMayBeReplacedLate(leaders: [Int], isValid: Bool) {
    var checker = healed
    for leader in [1, 2, leaders[0]] { checker.elected(leader, at: time(24)) }
    for leader in leaders.dropFirst() { checker.elected(leader, at: time(25)) }
    #expect((checker.violation == nil) == isValid)
  }
}
