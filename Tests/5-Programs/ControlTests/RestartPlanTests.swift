import Messages
import Testing
import Units

@testable import Control

@Suite struct RestartPlanTests {
  private static let now = Instant(seconds: 1_000_000)

  /// A healthy cluster in which it is the turn of `holder`, and `n1` is to be restarted.
  private func plan(voters: Int = 3, holder: String = "n1", age: TimeSpan = .seconds(5))
    -> RestartPlan
  {
    var status = ClusterStatus()
    (status.leader, status.voters, status.time) = ("n1", UInt32(voters), Self.now)
    status.members = (1...voters).map { number in
      var member = ClusterMember(name: "n\(number)", id: UInt64(number))
      (member.voter, member.up, member.uptime, member.seenTime) = (true, true, .hours(1), Self.now)
      member.match = 100
      return member
    }
    let labels = [Label("node", holder), Label("time", "\((Self.now - age).microseconds)")]
    return RestartPlan(
      status: status, node: status.members[0], turn: Pool(labels: labels), earlierIndex: 100)
  }

  private func name(_ write: RestartPlan.Write) -> String {
    String(write.method.path.split(separator: "/").last ?? "")
  }

  private func step(_ plan: RestartPlan) -> String {
    switch plan.nextStep {
    case .safe: "safe"
    case .wait: "wait"
    case .write(let write): name(write)
    }
  }

  @Test(arguments: 1...7) func nodeIsSafeOnlyIfAMajorityRemains(voters: Int) {
    let faults: [(inout ClusterMember) -> Void] = [
      { $0.up = false }, { $0.uptime = nil }, { $0.draining = true }, { $0.match = 99 },
      { $0.impairment = .logSync }, { $0.disk = .critical }, { $0.snapshotPercent = 10 },
      { ($0.uptime, $0.seenTime) = (.seconds(1), Self.now - .seconds(2)) },
    ]
    for fault in faults {
      var plan = plan(voters: voters)
      for failed in 0..<voters {
        if failed > 0 { fault(&plan.status.members[failed]) }
        let isSafe = voters < 3 ? failed == 0 : 2 * (voters - 1 - failed) > voters
        #expect(step(plan) == (isSafe ? "safe" : "wait"), "\(failed) failed")
      }
    }
  }

  @Test func voterThatMayBeLateDoesNotCount() {
    var plan = plan()
    (plan.earlierIndex, plan.status.members[1].lag) = (nil, 1)
    #expect(step(plan) == "wait")
    plan.earlierIndex = 100
    #expect(step(plan) == "safe")
    plan.status.warningDetails = [Warning(code: .clusterTimeAhead, subjects: ["n2"])]
    #expect(step(plan) == "wait")
  }

  @Test func turnOfAnotherNodeLastsUntilItRestartsOrExpires() {
    var other = plan(voters: 5, holder: "n2")
    #expect(step(other) == "wait" && other.cancellation.isEmpty)
    (other.status.members[1].up, other.status.members[1].uptime) = (false, nil)
    #expect(step(other) == "wait")
    (other.status.members[1].up, other.status.members[1].uptime) = (true, .seconds(4))
    #expect(step(other) == "UpdatePool")
    #expect(step(plan(holder: "n2", age: .minutes(11))) == "wait")
    #expect(step(plan(holder: "n2", age: .minutes(13))) == "UpdatePool")
    #expect(step(plan(holder: "removed")) == "UpdatePool")
    // The command promises ten minutes, so it first renews an older turn.
    #expect(step(plan(age: .minutes(3))) == "UpdatePool")
  }

  @Test func flowsFinishBeforeTheWorkerIsDrainedAndNoMaintenanceRemains() {
    var plan = plan()
    plan.node.workers = 4
    #expect(step(plan) == "wait")
    (plan.workers, plan.host) = ([Worker(name: "n1")], Host(name: "a", workers: ["n1"]))
    #expect(step(plan) == "DrainHost")
    if case .write(let write) = plan.nextStep {
      #expect(write.request as? DrainHostRequest == .init(host: "a", note: RestartPlan.note))
    }
    plan.host?.maintenance = Pause(note: RestartPlan.note)
    plan.host?.work = [Host.Work(), Host.Work(obstacle: "approval")]
    #expect(step(plan) == "wait")
    #expect(plan.cancellation.map(name) == ["ResumeHost", "UpdatePool"])
    plan.host?.work.removeFirst()
    #expect(step(plan) == "DrainWorker")
    plan.workers[0].drain = .init(note: RestartPlan.note)
    #expect(step(plan) == "ResumeHost")
    plan.host?.maintenance = nil
    plan.workers[0].leases = [HeldLease(execution: "e")]
    #expect(step(plan) == "wait")
    plan.workers[0].leases = []
    #expect(step(plan) == "safe")
    #expect(plan.cancellation.map(name) == ["DrainWorker", "UpdatePool"])
  }

  @Test func drainsAndWorkersOfOthersAreLeftAlone() {
    var plan = plan()
    (plan.workers, plan.host) = ([Worker(name: "n1")], Host(name: "a", workers: ["n1", "w"]))
    #expect(step(plan) == "DrainWorker")
    plan.host?.workers = ["n1"]
    plan.host?.maintenance = Pause(note: "kernel", untilTime: Self.now + .minutes(1))
    #expect(step(plan) == "wait")
    plan.workers[0].drain = .init(note: "bad disk")
    #expect(step(plan) == "safe" && plan.cancellation.map(name) == ["UpdatePool"])
  }
}
