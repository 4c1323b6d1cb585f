import Messages
package import StateMachine
import Units

/// Runs a random graph several times on busy and unreliable hosts, and reports what happens to
/// `GraphModel`. The real state machine runs without Raft, which keeps a seed cheap.
package final class GraphRuns {
  private static let hosts = ["web1", "web2", "web3", "lb1", "lb2"]

  /// The graphs, followed by everything that has happened.
  package private(set) var history: [String]
  private let graphs: [StepGraph]
  private let mutations: StateMutations
  private var random: SeededGenerator
  private var node = LogFollower(StateMachine())
  private var now = Year.start
  private var model = GraphModel()
  private var parts: [String: GraphPart] = [:]
  private var requeued: [GraphPart] = []
  private var sessions: [String: RecordID] = [:]
  private var running: [Grant] = []

  package init(seed: UInt64, mutations: StateMutations = []) {
    var random = RandomStreams(seed: seed).runs
    graphs = [
      StepGraph("inner", nested: nil, &random), StepGraph("outer", nested: "inner", &random),
    ]
    (self.random, self.mutations, history) = (random, mutations, graphs.flatMap(\.lines))
  }

  /// Returns the first violation.
  package func run() -> String? {
    apply(.raiseVersion, RaiseVersionCommand(StateMachine.newestVersion).encoded())
    apply(.createPool, CreatePoolRequest(pool: GraphModel.pool).encoded())
    for graph in graphs { apply(.createJob, CreateJobRequest(job: graph.job).encoded()) }
    reload()
    for round in 0..<400 where model.violation == nil {
      let (isHealed, active) = (round >= 50, model.runs.count { $0.isActive })
      if isHealed, active == 0 { return nil }
      for host in Self.hosts
      where sessions[host] == nil && (round == 0 || isHealed || random.happens(60)) {
        connect(host)
      }
      if !isHealed, active < 3, random.happens(300) { startRun() }
      if !isHealed { interfere() }
      now = now + .seconds(2)
      if node.machine.needsTick(at: now) { apply(.tick, []) }
      for grant in running where random.happens(600) { report(grant) }
      // A host that is busy with other work offers no credit.
      let free = Self.hosts.compactMap { random.happens(600) ? sessions[$0] : nil }
      let pairs = node.machine.readyWork(for: free.map { FreeSession(session: $0, credits: 2) })
      if !pairs.isEmpty { apply(.grant, GrantCommand(pairs: pairs).encoded()) }
    }
    return model.violation ?? "\(model.runs.filter(\.isActive).map(\.name)) have not ended"
  }

  private func fail(_ text: String) { model.violation = model.violation ?? text }

  // MARK: Operators and hosts

  /// Requeues an ended run, with the plan from a dry run, or else starts a new run.
  private func startRun() {
    let (name, top) = ("run\(model.runs.count)", FlowStep(job: "outer"))
    guard let old = random.pick(model.runs.filter { !$0.isActive && !requeued.contains($0) }),
      random.happens(old.end == .completed ? 300 : 900)
    else {
      let run = GraphPart(name, top, graphs, old: nil, kept: [])
      run.key = random.below(2)
      model.runs.append(run)
      history.append("enqueue \(name) with key \(run.key)")
      apply(
        .enqueue,
        EnqueueRequest(job: "outer", payload: Bytes(#"{"key":\#(run.key)}"#.utf8)).encoded())
      return
    }
    let found = node.answer(.requeueSource, GetExecutionRequest(execution: old.id))
    let sources = found.flatMap { RequeueCandidate($0[...]) }.map { [$0.source] } ?? []
    var options = RequeueCommand.Options(isDryRun: true, keepsDefinition: false)
    let from = random.happens(250) ? random.pick(old.steps)?.step.name ?? "" : ""
    options.fromStep = from
    history.append("requeue \(old.name) as \(name)" + (from.isEmpty ? "" : " from \(from)"))
    let answer = apply(.requeue, RequeueCommand(sources: sources, options: options).encoded())
    guard let plan = (try? RequeueExecutionsResponse(decoding: answer))?.items.first?.plan else {
      return fail("the dry run of \(name) has no plan")
    }
    history += plan.parts.map { "  \($0.path): \($0.reason) \($0.cause)" }
    let kept = Set(plan.parts.filter { !$0.runs }.map { "\(name)/\($0.path)" })
    let run = GraphPart(name, top, graphs, old: old, kept: kept)
    let isSuccess = old.end == .completed && !old.steps.contains { $0.isFailure }
    model.checkPlan(run, after: old, from: from, mayRestart: isSuccess && from.isEmpty)
    (run.key, options.isDryRun, options.fingerprints) = (old.key, false, [plan.fingerprint])
    model.runs.append(run)
    requeued.append(old)
    apply(.requeue, RequeueCommand(sources: sources, options: options).encoded())
  }

  private func interfere() {
    let live = parts.values.filter { $0.end == nil }.sorted { $0.name < $1.name }
    switch random.below(100) {
    case 0..<8:
      guard let any = random.pick(live) else { return }
      let part = any.run.end == nil && random.happens(600) ? any.run : any
      history.append("cancel \(part.name)")
      part.isCancelled = true
      part.hadFailed = part.hasFailedWork
      apply(.cancelExecution, CancelExecutionRequest(execution: part.id).encoded())
    case 8..<13:
      guard let host = random.pick(live.compactMap(\.host)), let session = sessions[host] else {
        return
      }
      history.append("lose \(host)")
      for part in live where part.host == host && part.job?.workspace == false {
        part.mayMove = true
      }
      sessions[host] = nil
      apply(.sessionLost, SessionLostCommand(session: session, term: Term(1)).encoded())
      if random.happens(300) {
        history.append("forget \(host)")
        model.forgottenHosts.insert(host)
        apply(.forgetHost, ForgetHostRequest(host: host).encoded())
      }
    case 13..<17: now = now + .minutes(6)
    case 17..<21: reload()
    default: break
    }
  }

  private func reload() {
    history.append("reload")
    let before = node.machine.memoryLines
    do { try node.reload(with: mutations) } catch { fail("the state cannot be loaded: \(error)") }
    let changed = Set(before).symmetricDifference(node.machine.memoryLines)
    if !changed.isEmpty { fail("a restart changes the state: \(changed.sorted())") }
  }

  private func connect(_ host: String) {
    history.append("connect \(host)")
    var hello = Hello(
      name: host, capacity: 2, labels: [Label("host", host), Label("role", "\(host.dropLast())")])
    hello.capabilities = Capabilities(features: ["commands", "launch", "workspace"], bootId: host)
    hello.anyHandler = true
    sessions[host] = ClientCommands.session(
      of: apply(.openSession, OpenSessionRequest(hello: hello).encoded()))
  }

  private func report(_ grant: Grant) {
    guard
      let lease = node.machine.leases(of: grant.session).first(where: { $0.token == grant.token })
    else { return }
    let fails = random.happens(parts[grant.execution.text]?.step.isCleanup == true ? 300 : 150)
    let outcome: Attempt.Outcome =
      lease.cancelling != nil ? .cancelled : fails ? .failed : .completed
    apply(ClientCommands.report(grant.execution, grant.token, outcome, session: grant.session))
  }

  // MARK: The log

  @discardableResult private func apply(_ kind: CommandKind, _ body: Bytes) -> Bytes {
    apply(Command(CommandHeader(kind, principal: "test"), body: body))
  }

  /// Applies a command, shows its effects to the model, and returns the response.
  @discardableResult private func apply(_ command: Command) -> Bytes {
    guard model.violation == nil else { return [] }
    now = now + .milliseconds(1)
    let output = node.apply(command, at: now, term: Term(1))
    for case .granted(let grant) in output.leaderEffects {
      guard let part = parts[grant.execution.text] else { continue }
      let host = sessions.first { $0.value == grant.session }?.key ?? ""
      history.append("start \(part.name) on \(host)")
      running.append(grant)
      model.start(part, on: host, node.lease(of: grant) ?? Lease())
    }
    var alerting: [String: GraphPart] = [:]
    for change in output.changes where change.value != nil {
      let kind = Keys.Kind(rawValue: change.key[0])
      guard kind == .creation || kind == .finished else { continue }
      let id = RecordID(Simulation.number(change.key[kind == .creation ? 9..<17 : 1..<9]))
      let execution = node.execution(id) ?? Execution()
      let wasLive = parts[execution.id]?.end == nil
      observe(execution, hasEnded: kind == .finished)
      guard kind == .finished, wasLive, let run = parts[execution.id], run.flow == nil else {
        continue
      }
      // A run that completes later in the same entry ends the alert.
      if run.hasFailedCleanup { alerting[execution.job] = run }
      if run.end == .completed { alerting[execution.job] = nil }
    }
    for (name, run) in alerting.sorted(by: { $0.key < $1.key }) {
      let job = try? Job(decoding: node.answer(.getJob, GetJobRequest(job: name)) ?? [])
      model.require(job?.health?.state ?? .healthy != .healthy, run, "has raised no alert")
    }
    running.removeAll { grant in
      !node.machine.leases(of: grant.session).contains { $0.token == grant.token }
    }
    model.checkLimits(running: running.compactMap { parts[$0.execution.text] })
    if let first = node.machine.flowViolations.first { fail(first) }
    if case .success(let answer) = output.outcomes.first { return answer }
    fail("\(command.header.kind) was rejected: \(output.outcomes)")
    return []
  }

  private func observe(_ execution: Execution, hasEnded: Bool) {
    if let part = parts[execution.id] {
      guard hasEnded, part.end == nil else { return }
      history.append("end \(part.name): \(execution.state) \(execution.endReason)")
      return model.end(part, execution)
    }
    let flow = parts[execution.parent]
    guard let part = flow?.steps.first(where: { $0.step.name == execution.step }) ?? model.runs.last
    else { return }
    history.append("create \(part.name) as \(execution.id)")
    if let flow { model.create(part, in: flow) }
    (part.id, parts[execution.id]) = (execution.id, part)
  }
}
