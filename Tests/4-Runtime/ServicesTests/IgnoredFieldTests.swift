import GRPC
import Messages
import StateMachine
import Testing
import Units

@testable import Services

/// A job cannot gain a field without effect, but a stored job keeps one.
@Suite(.serialized, .sharesClusters) struct IgnoredFieldTests {
  private typealias Jobs = Methods.JobService
  private typealias Modules = Methods.ModuleService

  private func idle(_ job: Job, _ change: (inout Job) -> Void = { _ in }) -> [String] {
    var job = job
    change(&job)
    return job.fieldsWithoutEffect.map(\.path)
  }

  private func flow(_ steps: String...) throws -> Job {
    Job(name: "f", steps: try steps.map { try FlowStep(parsing: $0) })
  }

  /// Returns the start of the error's message, or an empty string if the call succeeds.
  private func rejection(
    _ cluster: ServiceCluster, _ method: Messages.Method, _ request: some WireMessage
  ) async throws -> String {
    let answer = try await cluster.call(0, method, request)
    return answer.code == .ok ? "" : String(answer.text.prefix { $0 != ":" })
  }

  @Test func limitsDoNotReachTheCommandOfALauncher() {
    let limits = ResourceLimits(openFiles: 9)
    let step = FlowStep(name: "s", command: "true", launcher: "podman")
    #expect(idle(Job(resources: limits, command: "true")) == [])
    #expect(idle(Job(resources: limits, command: "true", launcher: "ssh")) == ["resources"])
    #expect(idle(Job(resources: limits)) { $0.steps = [step] } == ["resources"])
    #expect(
      idle(Job(resources: ResourceLimits(strict: true), command: "true", launcher: "ssh")) == [])
  }

  @Test func eachKindOfJobHasItsOwnFields() throws {
    func setAll(_ job: inout Job) {
      (job.shell, job.input, job.timeouts) = ("/bin/bash", "text", Timeouts(maxOverrun: .zero))
      (job.stopOnError, job.awaitWork, job.mayMove, job.sshHosts) = (true, true, false, true)
    }
    let (ofCommands, ofHandlers) = (
      ["shell", "input", "stop_on_error"], ["await_work", "timeouts.max_overrun"]
    )
    #expect(idle(Job(handler: "h"), setAll) == ofCommands + ["may_move", "ssh_hosts"])
    #expect(idle(Job(command: "x"), setAll) == ofHandlers + ["may_move"])
    #expect(idle(try flow("a", "b -- x"), setAll) == ofHandlers)
    #expect(idle(try flow("a"), setAll) == ofCommands + ofHandlers)
  }

  @Test func aFlowOfOtherJobsHasNoSettingsForAttempts() throws {
    func setAll(_ job: inout Job) {
      (job.config, job.resources) = (Bytes("{}".utf8), ResourceLimits(memoryBytes: 1))
      (job.secrets, job.environment) = ([SecretReference(name: "s")], [Label("A", "b")])
      (job.user, job.rate, job.retry) = ("ada", RateLimit(permits: 1), RetryPolicy(retries: 1))
      job.timeouts = Timeouts(attempt: .hours(1), progress: .hours(1))
    }
    #expect(
      idle(try flow("a"), setAll) == [
        "config", "resources", "secrets", "environment", "user", "rate", "retry.retries",
        "timeouts.attempt", "timeouts.progress",
      ])
    #expect(idle(try flow("a", "b -- x"), setAll) == [])
  }

  @Test(
    arguments: [
      (["a", "b share-workspace"], false, ["steps[1].share_workspace"]),
      (["a share-workspace"], true, []),
      (["a share-workspace=false -- x"], true, ["steps[0].share_workspace"]),
      (["a on=a=b spread=false"], false, ["steps[0].spread"]),
      (["a on=a=b spread", "b spread=false"], false, []),
      (["a on=a=b spread=false", "b when=always undoes=all"], false, []),
      (["a on=a=b spread=false -- x", "b when=always undoes=all"], false, ["steps[0].spread"]),
    ] as [([String], Bool, [String])])
  func aStepsFieldsDependOnItsFlow(steps: [String], hasWorkspace: Bool, paths: [String]) throws {
    #expect(
      idle(Job(steps: try steps.map { try FlowStep(parsing: $0) }, workspace: hasWorkspace))
        == paths)
  }

  @Test func whatARunOrAWorkerCanUseOnlyWarns() {
    var job = Job(target: Target(mode: .one, wave: 2), command: "x")
    job.retry = RetryPolicy(backoff: .fixed, multiplierPermille: 3_000)
    #expect(idle(job) == [] && job.launchWarnings.count == 2)
  }

  @Test(
    arguments: [
      (["a -- rm -r $CARILLON_WORKSPACE/*"], false, ["steps[0].command"]),
      (["a -- rm -r $CARILLON_WORKSPACE/*"], true, []),
      (["a -- x", "b on=a=b -- ls $CARILLON_WORKSPACE"], true, ["steps[1].command"]),
      (["a spread -- ls $CARILLON_WORKSPACE"], true, ["steps[0].command"]),
      (["a -- ls ${CARILLON_WORKSPACE:-.} $CARILLON_WORKSPACE_LOST"], false, []),
      (["a when=failure undoes=none -- x"], false, ["steps[0].when"]),
      (["a when=failure undoes=all -- x", "b -- x"], false, []),
    ] as [([String], Bool, [String])])
  func aStepThatWouldGoWrongIsFound(steps: [String], hasWorkspace: Bool, paths: [String]) throws {
    try aStepsFieldsDependOnItsFlow(steps: steps, hasWorkspace: hasWorkspace, paths: paths)
  }

  @Test func theMigrationWritesNoFieldWithoutEffect() throws {
    let script = "a\nb"
    var flows = [
      try flow("command", "handler on=a=b", "c when=always -- x"), try flow("command on=a!=b"),
      Job(steps: [FlowStep(name: "a", command: script, forEach: "/payload/list")]),
    ]
    flows += flows.map { flow in
      var flow = flow
      (flow.workspace, flow.target) = (true, Target(mode: .all))
      return flow
    }
    for index in flows.indices { flows[index].name = "flow\(index)" }
    let jobs =
      flows + [
        Job(name: "command", target: Target(count: 2), command: script),
        Job(name: "handler", handler: "h", target: Target(mode: .all)),
      ]
    let migration = JobMigration(of: jobs, scheduled: [])
    for job in jobs { #expect(idle(migration.outcome(of: job).job) == [], "\(job.name)") }
  }

  @Test func aStoredJobKeepsAFieldUntilItsValueChanges() async throws {
    let cluster = try await ServiceCluster.shared(1)
    var part = Job(name: "idle-part", command: "x")
    let _: Job = try await cluster.ask(0, Jobs.createJob, CreateJobRequest(job: part))
    var job = try flow("a=idle-part share-workspace", "b -- x")
    (job.name, job.workspace, job.config) = ("idle-flow", true, Bytes(#"{"a": 1}"#.utf8))
    job.environment = [Label("A", "1"), Label("B", "2")]
    let _: Job = try await cluster.ask(0, Jobs.createJob, CreateJobRequest(job: job))
    func update(_ job: Job, _ mask: String...) async throws -> String {
      try await rejection(cluster, Jobs.updateJob, UpdateJobRequest(job: job, updateMask: mask))
    }

    // Only an update that does not name the fields can take their effect away.
    job.steps.removeLast()
    #expect(try await update(job) == "job.config has no effect")
    #expect(try await update(job, "steps") == "")
    job.workspace = false
    #expect(
      try await update(job, "workspace", "steps") == "job.steps[0].share_workspace has no effect")
    var stored: Job = try await cluster.ask(
      0, Jobs.updateJob, UpdateJobRequest(job: job, updateMask: ["workspace"]))
    #expect(
      stored.codedWarnings.filter { $0.code == .fieldWithoutEffect }.flatMap(\.subjects) == [
        "config", "environment", "steps[0].share_workspace",
      ])

    (stored.description, stored.config) = ("new", Bytes(#"{"a":1}"#.utf8))
    stored.environment.reverse()
    stored.steps.insert(FlowStep(name: "idle-part"), at: 0)
    #expect(try await update(stored) == "")
    #expect(try await rejection(cluster, Jobs.applyJobs, ApplyJobsRequest(jobs: [stored])) == "")
    part = stored
    part.steps[0].shareWorkspace = true
    #expect(try await update(part, "steps") == "job.steps[0].share_workspace has no effect")
    stored.environment[0].value = "3"
    #expect(try await update(stored) == "job.environment has no effect")
    #expect(try await update(stored, "description") == "")
    stored.resources = ResourceLimits(memoryBytes: 1 << 30)
    #expect(try await update(stored, "resources.memory_bytes") == "job.resources has no effect")
    try await cluster.stop()
  }

  @Test func noUpdateMakesAJobUnsafeThroughAnotherField() async throws {
    let cluster = try await ServiceCluster.shared(1)
    var job = Job(name: "unsafe", command: "ls $CARILLON_WORKSPACE")
    (job.target, job.workspace) = (Target(mode: .all, wave: 1, stopAfter: 2), true)
    let _: Job = try await cluster.ask(0, Jobs.createJob, CreateJobRequest(job: job))
    let cases: [(mask: String, change: (inout Job) -> Void, error: String)] = [
      ("workspace", { $0.workspace = false }, "job.command is unsafe"),
      ("target.wave", { $0.target?.wave = 0 }, "job.target.stop_after is unsafe"),
      ("launcher", { $0.launcher = "ssh" }, "job.launcher is unsafe"),
      ("writable_paths", { $0.writablePaths = ["/srv"] }, "job.writable_paths has no effect"),
      ("resources.network", { _ in }, "job.resources.network has no effect"),
      ("description", { $0.description = "new" }, ""),
    ]
    for (mask, change, error) in cases {
      var changed = job
      change(&changed)
      let request = UpdateJobRequest(job: changed, updateMask: [mask])
      #expect(try await rejection(cluster, Jobs.updateJob, request) == error)
    }
    try await cluster.stop()
  }

  @Test func aManifestMayRepeatOrRestoreAStoredFieldButNotAddOne() async throws {
    let cluster = try await ServiceCluster.shared(1)
    func apply(_ keys: String, listener: String = "") async throws -> String {
      let manifest = """
        {"name": "idle", "capabilities": {"jobs": {"handlers": [{"name": "idle-a", \(keys)}]},
         "events": {"listeners": [{"event": "e", \(listener) "handler": "idle-on.sh"}]}}}
        """
      let request = ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true)
      return try await rejection(cluster, Modules.applyModule, request)
    }
    let (job, keys) = (
      "manifest/capabilities/jobs/handlers/0", #""handler": "a", "shell": "/bin/bash""#
    )
    #expect(try await apply(keys) == "\(job)/shell has no effect")
    #expect(
      try await apply(#""command": "x", "maxOverrun": "1m""#) == "\(job)/maxOverrun has no effect")
    #expect(
      try await apply(#""command": "x""#, listener: #""mayMove": true,"#)
        == "manifest/capabilities/events/listeners/0/mayMove has no effect")

    #expect(try await apply(#""command": "x", "shell": "/bin/bash""#) == "")
    let update = UpdateJobRequest(job: Job(name: "idle-a", handler: "a"), updateMask: ["handler"])
    let _: Job = try await cluster.ask(0, Jobs.updateJob, update)
    #expect(try await apply(keys) == "")
    #expect(try await apply(keys.replacing("bash", with: "zsh")) == "\(job)/shell has no effect")
    #expect(try await apply(#""handler": "a""#) == "")
    let _: Module = try await cluster.ask(
      0, Modules.rollbackModule, RollbackModuleRequest(module: "idle"))
    let restored: Job = try await cluster.ask(0, Jobs.getJob, GetJobRequest(job: "idle-a"))
    #expect(restored.shell == "/bin/bash")
    try await cluster.stop()
  }
}
