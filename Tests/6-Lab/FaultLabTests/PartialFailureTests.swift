import TestKit
import Testing
import Units

@testable import FaultLab

/// The statements, statistics and etcd comparisons of the scenarios with partial failures.
struct PartialFailureTests {
  @Test func readsFaultsLoadsAndLimits() throws {
    let scenario = try Scenario(
      parsing: """
        network namespaces
        flush 1s
        load enqueue 2/s of 4KiB delayed 3s
        load commands n2 n3
        expect start-gap <= 1s + 4 syncs
        at 0s mtu 1400 leader -> followers
        at 1s limp n1 2s 100ms
        at 2s hang-disk n1 state-reads
        at 3s slow-disk all 1s to 1.5s
        """, path: "some.scenario")
    let actions: [Action] = [
      .mtu(bytes: 1_400, .leader, .followers, bothWays: false),
      .limp(.node(0), stopped: .seconds(2), running: .milliseconds(100)),
      .hangDisk(.node(0), .stateReads), .slowDisk(.all, .seconds(1), upTo: .milliseconds(1_500)),
    ]
    #expect(scenario.steps.map(\.action) == actions)
    #expect(actions.map(\.mayChangeLeader) == [true, true, true, false])
    #expect(scenario.flushInterval == .seconds(1))
    #expect(scenario.loads[0] == .enqueue(rate: 2, bytes: 4_096, delay: .seconds(3)))
    #expect(scenario.workerNodes == [1, 2])
    #expect(scenario.limits[0].bound(in: Statistics()) == 7_000)
  }

  @Test(arguments: [
    ("at 0s mtu 1400 n1 -> n2", "needs 'network namespaces'"),
    ("at 0s limp n1 2h 1s", "between 1ms and 1m"),
    ("at 0s hang-disk n4 all", "n4 does not exist"),
    ("load enqueue 1/s of 2MiB", "at most 1MiB"),
    ("load commands leader", "expected the names of nodes"),
    ("load commands n4", "the scenario has 3 nodes"),
    ("expect gap-max <= 1s + 2 syncs", "needs a 'slow-disk' step"),
  ])
  func rejectsInvalidStatements(line: String, message: String) {
    let error = #expect(throws: LabError.self) {
      try Scenario(parsing: "load schedule\n\(line)", path: "some.scenario")
    }
    #expect(error?.description.contains(message) == true)
  }

  @Test(arguments: [true, false])
  func startGapIsThatOfTheWorstJob(keptAttempt: Bool) {
    let seconds = (UInt64(0)...20).map { Monotonic(nanoseconds: $0 * 1_000_000_000) }
    var finalState = RunLoad.FinalState()
    finalState.commands = CommandLoad.Outcome(
      starts: [seconds, Array(seconds[...5])], keptAttempt: keptAttempt)
    let pass = Run.Try(
      began: seconds[1], fault: seconds[2], undone: seconds[19], ended: seconds[20])
    let statistics = RunReport.measure([pass], finalState, [])
    #expect(statistics.value(.startGap) == 15_000)
    #expect(statistics.leasesLost == (keptAttempt ? 0 : 1))
  }

  @Test func paddedPayloadKeepsItsMarker() {
    let payload = Marker.bytes(7, paddedTo: 4_096)
    #expect(payload.count == 4_096)
    #expect(Marker.read(payload) == 7)
  }

  @Test func etcdGetsTheFaultsThatApplyToIt() throws {
    func titles(_ names: [String]) throws -> [String] {
      let scenarios = try Session.read(names, folder: Repository.path("cluster/scenarios"))
      return EtcdPlan.plans(for: scenarios).map(\.title)
    }
    let shared = ["wrong-mtu", "slow-cluster", "slow-election", "hung-writes"]
    let others = ["limping-leader", "uneven-syncs", "hung-reads", "hung-worker", "wrong-clock"]
    let partial = shared.map { "etcd default, \($0)" }
    let kills = ["default", "tuned"].map { "etcd \($0), kill -9 of the leader" }
    #expect(try titles(shared + others) == partial)
    #expect(try titles(shared + ["leader-kill"]) == kills + partial)
    #expect(try titles(["no-fault"]) == kills)
  }
}
