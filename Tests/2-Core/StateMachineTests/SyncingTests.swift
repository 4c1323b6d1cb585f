import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// `git` syncs the jobs `a` and `b`, `ops` is an operator, and `ci` is a viewer.
@Suite struct SyncingTests {
  private var node = SingleNode.withTwoTeams()
  private let a = Job(name: "a", command: "date")
  private let b = Job(name: "b", command: "date")
  private let manual = Job(name: "manual", command: "date")

  init() {
    node.grant("git", .syncer, Binding(owner: "git"))
    node.grant("ops", .operator)
    node.grant("ci", .viewer)
    node.send(.createJob, CreateJobRequest(job: manual))
    var guarded = a
    guarded.approval = Approval(by: .operator)
    let outcome = apply([guarded, b])
    #expect(outcome.isSuccess)
  }

  private mutating func apply(
    _ jobs: [Job], by principal: String = "git",
    _ change: (inout ApplyJobsRequest) -> Void = { _ in }
  ) -> CommandOutcome {
    var request = ApplyJobsRequest(jobs: jobs, owner: "git", withSchedules: true)
    change(&request)
    return node.send(.applyJobs, request, principal: principal)
  }

  @Test mutating func syncerChangesAndPrunesItsSetAndVersionsNameTheCommit() throws {
    node.machine = try node.reloaded()
    #expect(apply([a]) { $0.commit = "two\nlines" }.reason == .nameInvalid)
    #expect(apply([a]) { ($0.prune, $0.commit) = (true, "4f2a") }.isSuccess)
    #expect(node.machine.jobs.slot(named: "b") == nil)
    #expect(node.machine.jobs.slot(named: "manual") != nil)
    node.send(.disableJob, DisableJobRequest(job: "a"))
    let history = node.query(.listJobVersions, ListJobVersionsRequest(job: "a"), by: "ci")
    #expect(
      history.message(ListJobVersionsResponse.self)?.versions.map(\.commit) == ["", "4f2a", ""])
  }

  @Test mutating func restoringAJobNeedsTheRightToPruneIt() {
    _ = node.enqueue("b")
    #expect(apply([a]) { $0.prune = true }.isSuccess)
    #expect(apply([b], by: "ops").reason == .permissionDenied)
    #expect(apply([b]).isSuccess)
  }

  @Test mutating func syncerReachesNothingOutsideItsSet() {
    node.send(.disableModule, DisableModuleRequest(module: "theirs"))
    for name in ["manual", "ours", "theirs"] {
      #expect(apply([Job(name: name, command: "id")]).deniedRule == .jobOutsideSet, "\(name)")
    }
    #expect(apply([a]) { $0.owner = "" }.deniedRule == .otherOwner)
    #expect(apply([]) { ($0.owner, $0.prune) = ("other", true) }.deniedRule == .otherOwner)

    let attached = Job(name: "attached", module: "ours", command: "id")
    #expect(apply([attached]).deniedRule == .moduleNotGranted)
    node.grant("git", .syncer, Binding(name: "second", modules: ["ours"], owner: "git"))
    #expect(apply([attached]).isSuccess)

    let flow = Job(name: "flow", steps: [FlowStep(name: "b"), FlowStep(name: "manual")])
    #expect(apply([flow]).deniedRule == .stepOutsideSet)
    node.grant("git", .operator, Binding(names: ["manual"]))
    #expect(apply([flow]).isSuccess)
  }

  @Test mutating func onlyAnAdminMovesAJobIntoOrOutOfASyncedSet() {
    #expect(apply([manual], by: "ops").deniedRule == .ownerChange)
    #expect(apply([b], by: "ops") { $0.owner = "other" }.deniedRule == .ownerChange)
    #expect(apply([manual], by: "ops") { $0.owner = "other" }.isSuccess)
    #expect(apply([manual], by: "ann").isSuccess)
    #expect(apply([manual]).isSuccess)
  }

  @Test(arguments: [
    ("ci", true, false, true), ("ci", false, true, false), ("narrow", true, true, false),
    ("ops", true, false, false), ("ops", true, true, true), ("ops", false, true, false),
  ])
  mutating func checkNeedsAViewerOfEverything(
    who: String, validates: Bool, compares: Bool, isAllowed: Bool
  ) {
    node.grant("narrow", .viewer, Binding(names: ["a", "b"]))
    let outcome = apply([a], by: who) {
      ($0.prune, $0.validateOnly, $0.compareOnly) = (true, validates, compares)
    }
    #expect(outcome.reason == (isAllowed ? nil : .permissionDenied))
    #expect(node.output.changes.isEmpty)
  }

  @Test mutating func onlyASyncerHasAnOwner() {
    #expect(node.grant("x", .syncer) == .refused(.required("binding.owner")))
    #expect(!node.grant("x", .operator, Binding(owner: "git")).isSuccess)
  }

  @Test mutating func approverDecidesWithinItsScopeUnlessTheRuleNeedsAnAdmin() {
    var strict = b
    strict.approval = Approval(by: .admin)
    #expect(apply([strict]).isSuccess)
    node.grant("lead", .approver, Binding(names: ["a", "b"]))
    node.grant("other", .approver, Binding(names: ["manual"]))
    let runs = ["a", "a", "b"].map { node.enqueue($0)?.text ?? "" }
    let outcomes = node.apply([
      Command(.approveExecution, ApproveExecutionRequest(execution: runs[0]), by: "other"),
      Command(.approveExecution, ApproveExecutionRequest(execution: runs[0]), by: "lead"),
      Command(.refuseExecution, RefuseExecutionRequest(execution: runs[1]), by: "lead"),
      Command(.approveExecution, ApproveExecutionRequest(execution: runs[2]), by: "lead"),
    ])
    #expect(outcomes.map(\.reason) == [.notFound, nil, nil, .permissionDenied])
  }

  @Test mutating func alertSaysHowToRepairAConsumerAfterARevertedPrune() throws {
    _ = node.createConsumer { $0.job = "b" }
    #expect(apply([a]) { $0.prune = true }.isSuccess)
    #expect(apply([a, b]).isSuccess)
    let consumer = try #require(node.machine.consumerStatistics().first)
    #expect(
      node.machine.alerts(at: node.clock).alert(about: consumer).nextStep.contains("--job JOB"))
  }

  // MARK: Admin-only secrets

  /// Gives the job `ours` an admin-only secret.
  private mutating func protect() {
    let value = SealedValue(key: KeyID(1), box: Bytes(repeating: 1, count: 40)).encoded()
    let secret = Secret(name: "token", value: value, modules: ["ours"], adminOnly: true)
    #expect(node.send(.createSecret, CreateSecretRequest(secret: secret)).isSuccess)
    let job = Job(name: "ours", secrets: [SecretReference(name: "token")])
    #expect(node.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["secrets"])).isSuccess)
  }

  @Test mutating func onlyAnAdminRequeuesAReplacedVersionBesideAnAdminOnlySecret() throws {
    protect()
    let old = try node.newExecution("ours")
    node.cancel(old)
    node.edit("ours", "handler") { $0.handler = "fixed.sh" }
    let current = try node.newExecution("ours")
    node.cancel(current)
    #expect(node.requeueKeeping(old, by: "ops").reason == .permissionDenied)
    #expect(node.requeueKeeping(current, by: "ops").isSuccess)
    #expect(node.requeueKeeping(old).isSuccess)
  }

  @Test mutating func onlyAnAdminChangesTheModuleOfAnAdminOnlySecret() {
    protect()
    let id = node.machine.modules.modules[0].id.text
    var step = FlowStep(name: "s", command: "id")
    step.secrets = [SecretReference(name: "token")]
    let edit = UpdateJobRequest(job: Job(name: "ours", handler: "x.sh"), updateMask: ["handler"])
    let schedule = Schedule(name: "more", job: "ours", timing: .cron("0 4 * * *"))
    let attached = Job(name: "x", module: "ours", command: "id")
    let moved = Job(name: "ours", placement: Placement(required: "host = h"))
    let requests: [(CommandKind, any WireMessage)] = [
      (.updateJob, UpdateJobRequest(job: moved, updateMask: ["placement"])),
      (.createJob, CreateJobRequest(job: attached)),
      (.applyJobs, ApplyJobsRequest(jobs: [attached])),
      (.createJob, CreateJobRequest(job: Job(name: "x", module: id, steps: [step]))),
      (.updateJob, edit), (.rollbackJob, edit),
      (.updateJob, UpdateJobRequest(job: Job(name: "manual", module: id), updateMask: ["module"])),
      (.createSchedule, CreateScheduleRequest(schedule: schedule)),
      (.applyModule, SingleNode.module("ours", job: "new")),
      (.applyModule, SingleNode.module("theirs", job: "ours")),
    ]
    for (kind, request) in requests {
      let outcome = node.apply([Command(kind, request, by: "ops")])[0]
      #expect(outcome.deniedRule == .adminOnlyModule, "\(kind)")
    }
    node.grant("git", .syncer, Binding(modules: ["ours"], owner: "git"))
    #expect(apply([attached]).deniedRule == .adminOnlyModule)
    #expect(node.send(.executeJob, ExecuteJobRequest(job: "ours"), principal: "ops").isSuccess)
    #expect(node.send(.disableJob, DisableJobRequest(job: "ours"), principal: "ops").isSuccess)
    let opened = UpdateSecretRequest(secret: Secret(name: "token"), updateMask: ["modules"])
    #expect(node.send(.updateSecret, opened) == .refused(.required("secret.modules")))
  }

  @Test(
    arguments: [
      (["ours"], "ours", nil), ([], "ours", .sharedWorker),
      (["ours", "theirs"], "ours", .sharedWorker),
      (["ours"], "inside", nil), (["ours"], "outside", .foreignFlow),
    ] as [([String], String, SecretRefusal.Rule?)])
  mutating func adminOnlySecretGoesOnlyWhereOperatorsRunNothing(
    served: [String], job: String, rule: SecretRefusal.Rule?
  ) throws {
    protect()
    for flow in [
      Job(name: "inside", module: "ours", steps: [FlowStep(name: "ours")]),
      Job(name: "outside", steps: [FlowStep(name: "inside")]),
    ] {
      node.send(.createJob, CreateJobRequest(job: flow))
    }
    node.grant("wanda", .worker, Binding(modules: served))
    let hello = Hello(
      name: "w", capacity: 1, anyHandler: true,
      capabilities: Capabilities(features: ["secrets", "masking", "launch"]))
    node.send(.openSession, OpenSessionRequest(hello: hello), principal: "wanda")
    _ = node.enqueue(job)
    try node.settleFlows()
    var grants = node.dispatch(node.machine.allSessions.map(\.id))
    #expect(grants.isEmpty == (rule == .sharedWorker))
    // A lease from before the secret became admin-only must not receive the value either.
    for isAdminOnly in [false, true] {
      let secret = Secret(name: "token", adminOnly: isAdminOnly)
      node.send(.updateSecret, UpdateSecretRequest(secret: secret, updateMask: ["admin_only"]))
      grants += node.dispatch(node.machine.allSessions.map(\.id))
    }
    let grant = try #require(grants.first)
    let request = ResolveSecretsRequest(
      session: grant.session.text, execution: grant.execution.text, token: grant.token.rawValue)
    let outcome = node.send(.resolveSecrets, request, principal: "wanda")
    if case .refused(.secret(let refusal)) = outcome {
      #expect(refusal.rule == rule)
    } else {
      #expect(outcome.isSuccess && rule == nil)
    }
  }
}

extension CommandOutcome {
  fileprivate var deniedRule: Denial.Rule? {
    if case .refused(.denied(let denial)) = self { denial.rule } else { nil }
  }
}
