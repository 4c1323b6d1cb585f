import Messages
import Sandbox
import Testing
import Units

@testable import Worker

@Suite struct LaunchTests {
  private func lease(secret name: String, from cluster: FakeCluster) async throws -> UInt64 {
    try await cluster.lease("") {
      $0.launch = Launch(command: #"echo "$KEY"; echo ${#KEY} >&3"#, directory: "/")
      $0.secrets = [SecretReference(name: name, delivery: .environment("KEY"))]
      $0.timeout = .hours(24 * 3_650)
    }
  }

  @Test func attemptsWaitForTheirSecretsUnlessTheyAreEnded() async throws {
    try await FakeCluster.run { cluster in
      let patient = try await lease(secret: "key", from: cluster)
      let cancelled = try await lease(secret: "key", from: cluster)
      let lost = try await lease(secret: "key", from: cluster)
      // More than the channel tries by itself.
      _ = try await cluster.await { $0.secretRequests > 18 ? true : nil }
      try await cluster.on {
        $0.send(.cancel(.init(token: lost, void: true)))
        $0.send(.cancel(.init(token: cancelled, reason: "enough")))
      }
      #expect(try await cluster.failure(cancelled).reason == "NOT_STARTED")
      try await cluster.on { $0.secrets = ["key": Bytes("abcdefgh".utf8)] }
      #expect(try await cluster.completion(patient).result == Bytes("8".utf8))
      let lines = try await cluster.on { $0.lines.map(\.text) }
      #expect(lines.count == 1 && lines != ["abcdefgh"])
      _ = try await cluster.await { $0.credit == 4 ? true : nil }
      #expect(try await cluster.on { $0.completed.count + $0.failed.count } == 2)
    }
  }

  @Test func aSecretThatCannotBeDeliveredIsNamed() async throws {
    try await FakeCluster.run { cluster in
      try await cluster.on { $0.secrets = ["db/binary": [1, 0, 2, 3]] }
      for name in ["db/absent", "db/binary"] {
        let failure = try await cluster.failure(try await lease(secret: name, from: cluster))
        #expect(failure.error.contains(name))
      }
    }
  }

  @Test func jobsGetTheWorkersOwnUserOnlyIfItsListHasIt() throws {
    let own = try #require(HostUser.current?.name)
    var rules = WorkerRules()
    rules.users = ["daemon", "bin"]
    #expect(try rules.user(of: Launch())?.name == "daemon")
    #expect(throws: HandlerProgram.Refusal.self) { try rules.user(of: Launch(user: own)) }
    rules.users = ["daemon", own]
    #expect(try rules.user(of: Launch()) == nil)
  }

  @Test func aUserCanBeNamedByItsID() throws {
    let daemon = try #require(HostUser.named("daemon"))
    let other = try #require(HostUser.named("bin"))
    var rules = WorkerRules()
    rules.users = ["daemon"]
    #expect(rules.declaredUsers == ["daemon", "\(daemon.id)"])
    #expect(try rules.user(of: Launch(user: "\(daemon.id)")) == daemon)
    for user in ["\(other.id)", "0", "4294967295"] {
      #expect(throws: HandlerProgram.Refusal.self) { try rules.user(of: Launch(user: user)) }
    }
  }

  @Test func theWorkerChecksLeasesAgainstItsOwnRules() {
    var options = WorkerOptions(name: "w1", directory: "/none")
    options.rules.runsCommands = false
    var lease = Lease()
    lease.launch = Launch(command: "true", user: "daemon")
    let plan = HandlerPlan(lease: lease, grant: Grant(lease), options: options, deadline: .zero)
    let command = #expect(throws: HandlerProgram.Refusal.self) { try plan.program() }
    #expect(command?.description.contains("--worker-commands") == true)
    let user = #expect(throws: HandlerProgram.Refusal.self) {
      try options.rules.user(of: plan.launch)
    }
    #expect(user?.description.contains("--worker-users") == true)
    #expect("/srv/a".isPath(within: "/srv/") && !"/srv-b".isPath(within: "/srv"))
  }
}
