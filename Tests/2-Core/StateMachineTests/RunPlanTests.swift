import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct RunPlanTests {
  private static let rollout = Target(mode: .all, wave: 2, canary: 1)

  /// Four web hosts and a balancer. The job `roll` needs approval, and its last step runs a module's job.
  private func fleet(_ target: Target = rollout)
    -> SingleNode
  {
    var node = SingleNode()
    for host in ["w1", "w2", "w3", "w4"] { node.worker(on: host, ["role": "web"]) }
    node.worker(on: "lb")
    #expect(node.deploy(files: "one", jobs: ["check": "run"]).isSuccess)
    var job = Job(name: "roll")
    job.steps = [
      FlowStep(name: "drain", command: "lbctl drain", on: "host = lb"),
      FlowStep(name: "restart", needs: ["drain"], command: "restart app"),
      FlowStep(name: "check", needs: ["restart"]),
    ]
    (job.placement, job.target) = (Placement(required: "role = web"), target)
    job.approval = Approval(by: .operator)
    #expect(node.send(.createJob, CreateJobRequest(job: job)).failure == nil)
    return node
  }

  private func plan(_ id: RecordID?, _ node: SingleNode, by principal: String = "ann") throws
    -> RunPlan
  {
    let request = GetRunPlanRequest(execution: id?.text ?? "")
    return try #require(node.query(.getRunPlan, request, by: principal).message(RunPlan.self))
  }

  private func approve(_ id: RecordID?, _ plan: RunPlan) -> Command {
    let request = ApproveExecutionRequest(execution: id?.text ?? "", fingerprint: plan.fingerprint)
    return Command(.approveExecution, request, by: "bob")
  }

  private func update(_ node: inout SingleNode, _ path: String, _ change: (inout Job) -> Void) {
    var job = Job(name: "roll")
    change(&job)
    #expect(node.send(.updateJob, UpdateJobRequest(job: job, updateMask: [path])).failure == nil)
  }

  private func session(on host: String, _ node: SingleNode) -> RecordID {
    node.machine.allSessions.first { $0.hostLabel == host }?.id ?? .none
  }

  @Test func theRunExecutesWhatItsPlanShows() throws {
    var node = fleet()
    let id = node.enqueue("roll")
    let shown = try plan(id, node)
    #expect(shown.parts.map(\.path) == ["", "drain", "restart", "check"])
    #expect(shown.parts.map(\.command) == ["", "lbctl drain", "restart app", ""])
    #expect(shown.parts.map(\.hostCount) == [4, 1, 4, 4])
    #expect(shown.parts.map(\.needsApproval) == [true, false, false, false])
    #expect(shown.parts.map(shown.ownPlacement) == [["role = web"], ["host = lb"], [], []])
    #expect(shown.parts[3].bundle == SingleNode.bundle("one").description)
    #expect(shown.parts[0].waves.map { $0.hosts.map(\.name) } == [["w1"], ["w2", "w3"], ["w4"]])
    #expect(shown.parts[0].waves.map(\.isCanary) == [true, false, false])
    #expect(!shown.fixed && shown.overrides == [] && shown.warnings == [])

    // A host that joins in the same entry as the approval is too late.
    var hello = Hello(name: "late", capacity: 9, anyHandler: true, host: "w0")
    hello.labels = [Label("role", "web")]
    hello.capabilities = Capabilities(features: ["commands", "launch"])
    let joins = Command(.openSession, OpenSessionRequest(hello: hello), by: "ann")
    #expect(node.apply([approve(id, shown), joins]).map(\.failure) == [nil, nil])
    update(&node, "steps") { $0.steps = [FlowStep(name: "other", command: "true")] }
    node.deploy(files: "two", jobs: ["check": "run"])
    let fixed = try plan(id, node)
    #expect(fixed.fixed && fixed.fingerprint == shown.fingerprint)

    var ran: [String] = []
    for _ in 0..<12 {
      try node.settleFlows()
      for grant in node.startAll() {
        let lease = try node.flowLease(grant)
        let worker = node.machine.session(grant.session)?.hostLabel ?? ""
        ran.append("\(lease.host) \(lease.launch?.command ?? "") on \(worker)")
        node.complete(grant)
      }
    }
    let expected = shown.parts[0].hosts.flatMap { host in
      shown.parts.dropFirst().map {
        "\(host.name) \($0.command) on \($0.path == "drain" ? "lb" : host.name)"
      }
    }
    #expect(ran.sorted() == expected.sorted())
    #expect(
      node.query(.getRunPlan, GetRunPlanRequest(execution: id?.text ?? "")).reason == .notFound)
  }

  enum Change: CaseIterable {
    case newHost, placement, deploy, stepEdited, stepDeleted
    case otherHost, hostAway, load, disabled, description, ownCommands
    /// The job has no module, so its waiting run keeps its own steps when the job is edited.
    var isRelevant: Bool {
      [.newHost, .placement, .deploy, .stepEdited, .stepDeleted].contains(self)
    }
  }

  @Test(arguments: Change.allCases, [Target.Mode.all, .count])
  func approvalFailsOnlyIfThePlanHasChanged(change: Change, mode: Target.Mode) throws {
    var node = fleet(Target(mode: mode, count: mode == .count ? 2 : 0, wave: 1))
    let id = node.enqueue("roll")
    let shown = try plan(id, node)
    switch change {
    case .newHost: node.worker(on: "w0", ["role": "web"])
    case .placement: update(&node, "placement") { $0.placement = Placement(required: "role:*") }
    case .deploy: node.deploy(files: "two", jobs: ["check": "run"])
    case .stepEdited: update(&node, "handler") { ($0.name, $0.handler) = ("check", "other") }
    case .stepDeleted: node.send(.deleteJob, DeleteJobRequest(job: "check"))
    case .otherHost: node.worker(on: "db1")
    case .hostAway: node.disconnect(session(on: "w1", node))
    case .load:
      _ = node.enqueue("check") { $0.placement = Placement(required: "host = w1") }
      #expect(node.startAll().count == 1)
    case .disabled: node.send(.disableJob, DisableJobRequest(job: "check"))
    case .description: update(&node, "description") { ($0.name, $0.description) = ("check", "new") }
    case .ownCommands: update(&node, "steps") { $0.steps = [FlowStep(name: "x", command: "rm")] }
    }
    try node.continueReloaded()
    let fails = change.isRelevant && (change != .newHost || mode == .all)
    #expect(node.apply([approve(id, shown)])[0].reason == (fails ? .versionMismatch : nil))
    guard fails else { return }
    #expect(node.flowTop(id).awaitsApproval)
    let current = try plan(id, node)
    #expect(current.parts[3].jobMissing == (change == .stepDeleted))
    #expect(node.apply([approve(id, current)])[0].failure == nil)
  }

  @Test func fingerprintBelongsToOneExecutionAndItsChildren() throws {
    var node = fleet()
    _ = node.job("wipe") { $0.approval = Approval(by: .operator) }
    let (first, second) = (node.enqueue("wipe"), node.enqueue("wipe"))
    let shown = try plan(first, node)
    #expect(node.apply([approve(second, shown)])[0].reason == .versionMismatch)
    _ = node.enqueue("check") { $0.parent = first?.text ?? "" }
    #expect(node.apply([approve(first, shown)])[0].reason == .versionMismatch)
    #expect(try plan(first, node).parts.map { "\($0.path) \($0.job)" } == [" wipe", "#1 check"])
  }

  @Test func previewEqualsThePlanOfTheSameRequest() throws {
    var changed = EnqueueRequest(job: "roll", queue: "urgent", priority: 1)
    (changed.target, changed.childPolicy) = (Target(wave: 3), .ignore)
    changed.placement = Placement(required: "host != w2", preferred: "host = w4")
    (changed.retry, changed.timeouts) = (RetryPolicy(retries: 2), Timeouts(attempt: .minutes(1)))
    let family = EnqueueRequest(job: "check", children: [EnqueueRequest(job: "roll")])
    let single = EnqueueRequest(job: "roll", target: Target(mode: .one))
    let cases: [(EnqueueRequest, overrides: String)] = [
      (EnqueueRequest(job: "roll"), ""), (family, ""), (single, "target"),
      (
        changed,
        """
        target placement.required placement.preferred queue priority child_policy retry.retries \
        timeouts.attempt
        """
      ),
    ]
    for (request, overrides) in cases {
      var node = fleet()
      let preview = try #require(
        node.query(.previewRun, PreviewRunRequest(request: request)).message(RunPlan.self))
      #expect(node.machine.queues.slot(named: "urgent") == nil)
      let actual = try plan(node.enqueue("roll") { $0 = request }, node)
      #expect(preview.parts == actual.parts && preview.overrides == actual.overrides)
      #expect(preview.overrides.map(\.field).joined(separator: " ") == overrides)
    }
  }

  @Test func previewOfAOneOffCommandListsHostsAndWarnsIfThereAreNone() throws {
    let node = fleet()
    func preview(_ selector: String) throws -> RunPlan {
      let command = RunCommandRequest(
        command: "uptime", placement: Placement(required: selector), target: Target(mode: .all))
      return try #require(
        node.query(.previewRun, PreviewRunRequest(command: command)).message(RunPlan.self))
    }
    #expect(try preview("role = web").parts[0].hosts.map(\.name) == ["w1", "w2", "w3", "w4"])
    #expect(try preview("role = wbe").warnings.count == 1)
    #expect(node.query(.previewRun, PreviewRunRequest()).failure?.code == .invalidArgument)
  }

  @Test(arguments: SingleNode.narrowings)
  func planHidesTheJobsThatTheCallerMayNotSee(narrowing: Binding) throws {
    var node = SingleNode.withTwoTeams()
    node.grant("vic", .viewer, narrowing)
    let id = node.enqueue("ours") { $0.children = [EnqueueRequest(job: "theirs")] }
    let (hidden, whole) = (try plan(id, node, by: "vic"), try plan(id, node))
    #expect(hidden.parts[1] == RunPlan.Part(path: "#1") && whole.parts[1].job == "theirs")
    #expect(hidden.fingerprint == whole.fingerprint)
  }

  @Test func approvalOfAFlowPointsToItsWaitingStep() throws {
    var node = fleet()
    node.flowJob("release", ["roll": []])
    let id = node.enqueue("release")
    #expect(try plan(id, node).parts.filter(\.needsApproval).map(\.path) == ["roll"])
    try node.settleFlows()
    guard case .refused(.approval(let refusal)) = node.apply([approve(id, RunPlan())])[0] else {
      throw Failure.notFound("refusal", "approval")
    }
    #expect(refusal.rule == .partWaits)
    let step = RecordID(text: node.flowNodes(id)[1].execution?.id ?? "")
    let shown = try plan(step, node)
    #expect(shown.parts[0].hostCount == 4 && shown.parts.count == 4)
    node.worker(on: "w5", ["role": "web"])
    #expect(node.apply([approve(step, shown)])[0].reason == .versionMismatch)
  }

  @Test func largePlanIsTruncatedButItsFingerprintCoversAllParts() throws {
    var node = fleet()
    _ = node.job("many") { $0.approval = Approval(by: .operator) }
    _ = node.job("last")
    let id = node.enqueue("many") {
      $0.children =
        Array(repeating: EnqueueRequest(job: "check"), count: PlanWalk.maxParts)
        + [EnqueueRequest(job: "last")]
    }
    let shown = try plan(id, node)
    #expect(shown.truncated && shown.parts.count == PlanWalk.maxParts)
    update(&node, "placement") { ($0.name, $0.placement) = ("last", Placement(required: "a = b")) }
    #expect(node.apply([approve(id, shown)])[0].reason == .versionMismatch)
  }
}
