import Testing
import Units

@testable import Replica

/// Runs the control for ten virtual seconds against a queue that is served every 20 ms.
@Suite struct OverloadControlTests {
  struct Load: Sendable, CustomTestStringConvertible {
    var testDescription: String
    /// Calls per second.
    var capacity = 10_000
    var offered = 0
    /// The milliseconds during which three times the capacity is offered instead.
    var burst = 0..<0
    var stall = 0..<0
    /// The number of closed-loop callers.
    var callers = 0
  }

  private struct Run {
    var control = OverloadControl(OverloadLimits())
    /// For each step, the queue's length in milliseconds and the number of rejected calls.
    var waits: [Int] = []
    var rejected: [Int] = []

    init(_ load: Load) {
      var waiting = 0
      for time in stride(from: 0, to: 10_000, by: 20) {
        let now = Monotonic.zero + .milliseconds(Int64(time))
        let rate = load.burst.contains(time) ? 3 * load.capacity : load.offered
        var count = 0
        for _ in 0..<max(rate / 50, load.callers - waiting) {
          if control.rejects(waiting: waiting, at: now) {
            control.rejected(at: now)
            count += 1
          } else {
            control.accepted(waiting: waiting, at: now)
            waiting += 1
          }
        }
        rejected.append(count)
        waits.append(waiting * 1_000 / load.capacity)
        guard waiting > 0, !load.stall.contains(time) else { continue }
        let served = min(waiting, load.capacity / 50)
        waiting -= served
        control.served(served, waiting: waiting, at: now)
      }
    }
  }

  static let harmless: [Load] = [
    Load(testDescription: "nearly the full capacity", offered: 9_900),
    Load(testDescription: "a short burst", offered: 5_000, burst: 2_000..<2_300),
    Load(testDescription: "a slow sync", offered: 8_000, stall: 2_000..<5_000),
    Load(testDescription: "the backlog of an election", offered: 7_000, stall: 0..<2_000),
    Load(testDescription: "a slow machine", capacity: 100, callers: 1_000),
    Load(testDescription: "a slow sync with many callers", stall: 2_000..<5_000, callers: 3_000),
  ]

  @Test(arguments: harmless) func nothingIsRejected(_ load: Load) {
    #expect(Run(load).rejected.max() == 0)
  }

  @Test(arguments: [(1_500, 3_000), (10_000, 11_500), (10_000, 20_000), (30_000, 60_000)])
  func overloadSettlesAtAShortSteadyWait(capacity: Int, offered: Int) {
    let run = Run(Load(testDescription: "", capacity: capacity, offered: offered))
    let excess = (offered - capacity) / 50
    #expect(run.waits.allSatisfy { $0 < 800 })
    #expect(run.waits.suffix(200).allSatisfy { (250...500).contains($0) })
    #expect(run.rejected.suffix(200).allSatisfy { abs($0 - excess) <= 2 })
  }

  @Test(arguments: [100_000, 200_000])
  func aFastNodeStaysBelowTheHardLimit(capacity: Int) {
    let run = Run(Load(testDescription: "", capacity: capacity, offered: 2 * capacity))
    #expect(run.waits.allSatisfy { $0 * capacity / 1_000 < 49_152 })
    #expect(run.rejected.suffix(200).allSatisfy { abs($0 - capacity / 50) <= 2 })
  }

  @Test func overloadOfASlowClusterBeginsAfterTwoEntries() {
    var control = OverloadControl(OverloadLimits())
    let rejects = [1, 2].map { (entry: Int) in
      let now = Monotonic.zero + .milliseconds(Int64(entry) * 400)
      control.served(512, waiting: entry * 1_000, at: now)
      return control.rejects(waiting: entry * 1_000, at: now)
    }
    #expect(rejects == [false, true])
  }

  @Test func overloadEndsWhenTheLoadFalls() {
    let run = Run(Load(testDescription: "", offered: 5_000, burst: 0..<2_000, stall: 6_000..<8_000))
    #expect(run.rejected[99] > 0)
    #expect(run.rejected[120...].max() == 0)
  }
}
