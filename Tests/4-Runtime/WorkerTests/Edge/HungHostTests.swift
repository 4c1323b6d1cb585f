import Foundation
import Messages
import Sandbox
import Testing
import Units

@testable import Worker

/// A real worker whose file thread or supervisor stops responding.
@Suite struct HungHostTests {
  enum Fault: CaseIterable { case disk, supervisor }

  private static func limits(trial: TimeSpan = .hours(1), stall: TimeSpan = .hours(1))
    -> StartWatch.Limits
  {
    StartWatch.Limits(
      checkInterval: .milliseconds(20), delay: .milliseconds(40), trial: trial,
      trialInterval: .milliseconds(100), stall: stall)
  }

  /// Leases a command that appends its token to the file `ran`.
  private func lease(_ cluster: FakeCluster, isPatient: Bool = false) async throws -> UInt64 {
    try await cluster.lease("") {
      $0.launch = Launch(command: "echo $CARILLON_TOKEN >>\(cluster.directory)/ran")
      if isPatient { ($0.attempt, $0.lastOutcome) = (100, .interrupted) }
    }
  }

  private func during(_ fault: Fault, _ cluster: FakeCluster, _ body: () async throws -> Void)
    async throws
  {
    let pid = try await cluster.await { $0.credit > 0 ? $0.worker?.supervisor.pid : nil }
    let gate = DispatchSemaphore(value: 0)
    defer {
      gate.signal()
      kill(pid, SIGCONT)
    }
    if fault == .supervisor {
      kill(pid, SIGSTOP)
    } else {
      let files = try await cluster.await { $0.worker?.files }
      await withCheckedContinuation { (blocked: CheckedContinuation<Void, Never>) in
        files.submit(for: 1_001) {
          blocked.resume()
          gate.wait()
        }
      }
    }
    try await body()
  }

  private func expectOnlyANewAttemptToRun(_ cluster: FakeCluster) async throws {
    let token = try await lease(cluster, isPatient: true)
    _ = try await cluster.completion(token)
    #expect(try String(contentsOfFile: cluster.directory + "/ran", encoding: .utf8) == "\(token)\n")
    _ = try await cluster.await {
      $0.problem.isEmpty && HostFiles.names(in: cluster.directory + "/worker/scratch").isEmpty
        ? true : nil
    }
  }

  @Test(arguments: Fault.allCases) func blockedAttemptIsHandedBackAndNeverStarts(_ fault: Fault)
    async throws
  {
    try await FakeCluster.run(startLimits: Self.limits(trial: .milliseconds(500))) { cluster in
      try await during(fault, cluster) {
        let report = try await cluster.failure(lease(cluster))
        #expect(report.outcome == .interrupted && report.reason == "NOT_STARTED")
        _ = try await cluster.await { $0.problem.contains("\(fault)") ? true : nil }
        #expect(try await cluster.on { $0.credit } == 0)
      }
      try await expectOnlyANewAttemptToRun(cluster)
    }
  }

  @Test(arguments: Fault.allCases) func blockedAttemptCanBeCancelled(_ fault: Fault) async throws {
    try await FakeCluster.run(startLimits: Self.limits()) { cluster in
      try await during(fault, cluster) {
        let token = try await lease(cluster)
        _ = try await cluster.await { fault == .disk ? token : $0.worker?.permits[token] }
        try await cluster.on {
          $0.send(.cancel(WorkResponse.Cancel(token: token, reason: "cancelled")))
        }
        #expect(try await cluster.failure(token).reason == "NOT_STARTED")
      }
      try await expectOnlyANewAttemptToRun(cluster)
    }
  }

  @Test(arguments: [true, false])
  func diskErrorFailsAnAttemptOnlyIfATrialPasses(isHostBroken: Bool) async throws {
    try await FakeCluster.run(startLimits: Self.limits()) { cluster in
      let root = cluster.directory + "/worker/scratch"
      _ = try await cluster.await {
        $0.credit > 0 && HostFiles.names(in: root).isEmpty ? true : nil
      }
      if isHostBroken { try FileManager.default.removeItem(atPath: root) }
      try HostFiles.write([], to: isHostBroken ? root : root + "/1001", mode: 0o600)
      let report = try await cluster.failure(lease(cluster))
      #expect(report.outcome == (isHostBroken ? .interrupted : .failed))
      if isHostBroken { try HostFiles.remove(root) }
      try await expectOnlyANewAttemptToRun(cluster)
    }
  }

  @Test func oneStalledAttemptOnlyPausesTheWorker() async throws {
    try await FakeCluster.run(startLimits: Self.limits(stall: .milliseconds(200))) { cluster in
      let token = try await cluster.lease("a") {
        $0.secrets = [SecretReference(name: "unavailable")]
      }
      let report = try await cluster.failure(token)
      #expect(report.outcome == .interrupted && report.error.contains("secrets"))
      try await expectOnlyANewAttemptToRun(cluster)
    }
  }
}
