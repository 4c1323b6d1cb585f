import Foundation
import Messages
import Sandbox
import TestKit
import Testing
import Units

@testable import Worker

@Suite struct SeveralSupervisorsTests {
  @Test(arguments: [(1, 64, 1), (2, 64, 1), (8, 64, 4), (64, 4, 1), (64, 12, 3), (128, 500, 8)])
  func countGrowsWithCoresAndSlots(cores: Int, slots: Int, count: Int) {
    var options = WorkerOptions(name: "w", directory: "/w")
    (options.cores, options.capacity) = (cores, slots)
    #expect(options.supervisorCount == count)
  }

  @Test func supervisorsMayDifferOnlyInWhyTheyHaveNoControlGroup() {
    func protections(_ unenforced: String...) -> SupervisorReport {
      SupervisorReport.ready(enforced: [], unenforced: unenforced, features: []).protections
    }
    let first = protections("control groups (control group /w is not delegated to the worker)")
    let shared = "control groups (the worker shares control group /w with other processes)"
    #expect(protections(shared) == first)
    #expect(protections(shared, "sandbox (cannot use Landlock)") != first)
  }

  @Test func commandsFollowTheirProcessAndTrialsGoToTheSlowest() {
    var routes = SupervisorRoutes()
    func route(_ command: SupervisorCommand) -> Int? { routes.route(command, among: 3) }
    func start(_ number: UInt64, keeps: Bool = false) -> Int? {
      var start = HandlerStart(
        attempt: number, arguments: [], environment: [], directory: "/", deadline: .zero)
      start.keepsBackground = keeps
      return route(.start(start))
    }
    #expect([start(1), start(2, keeps: true), start(3), start(4)] == [0, 0, 1, 2])
    for number: UInt64 in 1...3 { routes.receive(.started(attempt: number, pid: 1)) }
    #expect(start(TrialAttempt.number) == 2)
    #expect(route(.lease(until: .zero)) == nil)

    let call = SupervisorCommand.call(
      HandlerCall(process: 3, variables: [], payload: [], deadline: .zero))
    var exit = HandlerExit(attempt: 3, reason: .exited, exitCode: 0, signal: 0)
    exit.idleMemory = .mebibytes(1)
    routes.receive(.ended(exit))
    #expect(route(call) == 1)
    #expect(route(.terminate(attempt: 3, grace: .zero)) == 1)
    exit.idleMemory = nil
    routes.receive(.ended(exit))
    #expect(route(call) == nil)
    #expect([start(5), start(6)] == [0, 1])
  }

  @Test func workerStartsWithoutASecondSupervisorThatHangs() async throws {
    let script = """
      mkdir "$0.first" 2>/dev/null || exec sleep 600
      exec '\(Products.sandboxHost)' "$@"
      """
    let limits = StartWatch.Limits(trial: .hours(1), stall: .milliseconds(200))
    try await FakeCluster.run(["supervisor": script], startLimits: limits, supervisors: 2) {
      cluster in
      let count = try await cluster.await {
        $0.credit > 0 ? $0.worker?.supervisor.processes.count : nil
      }
      #expect(count == 1)
    }
  }

  @Test func workerReplacesAFirstSupervisorThatHangs() async throws {
    let script = """
      mkdir "$0.first" 2>/dev/null && exec sleep 600
      exec '\(Products.sandboxHost)' "$@"
      """
    let limits = StartWatch.Limits(trial: .hours(1), firstSupervisor: .seconds(2))
    try await FakeCluster.run(["supervisor": script, "quick": "true"], startLimits: limits) {
      cluster in
      _ = try await cluster.await { $0.credit > 0 ? true : nil }
      _ = try await cluster.completion(try await cluster.lease("quick"))
    }
  }

  @Test(arguments: [0, 1]) func supervisorsStartIndependentlyAndEndTogether(victim: Int)
    async throws
  {
    let scripts = ["waits": "echo up; exec sleep 600", "quick": "true"]
    try await FakeCluster.run(scripts, supervisors: 2) { cluster in
      let pids = try await cluster.await {
        $0.credit > 0 ? $0.worker?.supervisor.processes.map(\.pid) : nil
      }
      try #require(pids.count == 2)
      var tokens: [UInt64] = []
      do {
        kill(pids[0], SIGSTOP)
        defer { kill(pids[0], SIGCONT) }
        for _ in pids { tokens.append(try await cluster.lease("waits")) }
        _ = try await cluster.await { $0.lines.isEmpty ? nil : true }
      }
      _ = try await cluster.await { $0.lines.count >= 2 ? true : nil }

      kill(pids[victim], SIGKILL)
      for token in tokens { #expect(try await cluster.failure(token).reason == "SUPERVISOR") }
      _ = try await cluster.completion(try await cluster.lease("quick"))
      let new = try await cluster.await { $0.worker?.supervisor.processes.map(\.pid) }
      #expect(new.count == 2 && Set(new).isDisjoint(with: pids))
    }
  }
}
