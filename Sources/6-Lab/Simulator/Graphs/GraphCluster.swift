import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// The real state machine with the jobs of a graph and five hosts. It runs without Raft, which keeps a
/// seed cheap.
final class GraphCluster {
  static let hosts = ["web1", "web2", "web3", "lb1", "lb2"]

  /// Everything that has happened.
  var history: [String] = []
  private(set) var violation: String?
  private(set) var node = LogFollower(StateMachine())
  private(set) var sessions: [String: RecordID] = [:]
  private(set) var running: [GraphWork] = []
  /// Whether an execution has been created or has ended since the caller reset this flag.
  var hasChanged = false
  private var now = Year.start
  private let mutations: StateMutations

  init(_ graph: StepGraph, version: UInt32, _ mutations: StateMutations) {
    (self.mutations, history) = (mutations, graph.lines)
    raise(to: version)
    apply(.createPool, CreatePoolRequest(pool: StepGraph.pool).encoded())
    for var job in graph.jobs() {
      // The model expects a lost attempt to be repeated, and knows the listed order only as `needs`.
      if job.runsCommands { job.repeatLostAttempts() }
      if version.follows(.commandsStartOnce), !job.steps.isEmpty, !job.steps.statesNeeds {
        job.steps[0].needsNothing = true
      }
      apply(.createJob, CreateJobRequest(job: job).encoded())
    }
    reload()
    for host in Self.hosts { connect(host) }
  }

  func fail(_ text: String) { violation = violation ?? text }

  func raise(to version: UInt32) { apply(.raiseVersion, RaiseVersionCommand(version).encoded()) }

  func wait(_ duration: TimeSpan) {
    now = now + duration
    for _ in 0..<20 where node.machine.needsTick(at: now) { apply(.tick, []) }
  }

  func reload() {
    let before = node.machine.memoryLines
    do { try node.reload(with: mutations) } catch { fail("the state cannot be loaded: \(error)") }
    let changed = Set(before).symmetricDifference(node.machine.memoryLines)
    if !changed.isEmpty { fail("a restart changes the state: \(changed.sorted())") }
  }

  // MARK: Operators

  /// Returns the ID of the new run.
  func enqueue(key: UInt64 = 0) -> String {
    let request = EnqueueRequest(job: StepGraph.top, payload: StepGraph.payload("run", key: key))
    let id = (try? EnqueueResponse(decoding: apply(.enqueue, request.encoded())))?.execution ?? ""
    history.append("enqueue \(id) with key \(key)")
    return id
  }

  /// Requeues a run with the plan from a dry run.
  func requeue(_ old: String, from: String) -> (id: String, plan: RequeuePlan) {
    let found = node.answer(.requeueSource, GetExecutionRequest(execution: old))
    let sources = found.flatMap { RequeueCandidate($0[...]) }.map { [$0.source] } ?? []
    var options = RequeueCommand.Options(isDryRun: true, keepsDefinition: false)
    options.fromStep = from
    func send() -> RequeueExecutionsResponse.Item? {
      let answer = apply(.requeue, RequeueCommand(sources: sources, options: options).encoded())
      return (try? RequeueExecutionsResponse(decoding: answer))?.items.first
    }
    let plan = send()?.plan ?? RequeuePlan()
    (options.isDryRun, options.fingerprints) = (false, [plan.fingerprint])
    let id = send()?.requeuedAs ?? ""
    if id.isEmpty { fail("\(old) cannot be requeued") }
    history.append("requeue \(old) as \(id)" + (from.isEmpty ? "" : " from \(from)"))
    history += plan.parts.map { "  \($0.path): \($0.reason) \($0.cause)" }
    return (id, plan)
  }

  func cancel(_ id: String, _ name: String) {
    history.append("cancel \(name)")
    apply(.cancelExecution, CancelExecutionRequest(execution: id).encoded())
  }

  /// Returns a run and its parts, each after its parent.
  func nodes(of run: String) -> [FlowNode] {
    let answer = node.answer(.getFlow, GetFlowRequest(execution: run))
    return (try? GetFlowResponse(decoding: answer ?? []))?.nodes ?? []
  }

  // MARK: Hosts

  func connect(_ host: String) {
    var hello = Hello(
      name: host, capacity: 99, labels: [Label("host", host), Label("role", "\(host.dropLast())")])
    hello.capabilities = Capabilities(
      features: WorkerFeature.allCases.map(\.rawValue), bootId: host)
    hello.anyHandler = true
    sessions[host] = ClientCommands.session(
      of: apply(.openSession, OpenSessionRequest(hello: hello).encoded()))
    if history.contains("lose \(host)") { history.append("connect \(host)") }
  }

  func lose(_ host: String, forgets: Bool) {
    guard let session = sessions.removeValue(forKey: host) else { return }
    history += ["lose \(host)"] + (forgets ? ["forget \(host)"] : [])
    apply(.sessionLost, SessionLostCommand(session: session, term: Term(1)).encoded())
    if forgets { apply(.forgetHost, ForgetHostRequest(host: host).encoded()) }
  }

  /// Returns the work that may start if these hosts ask for some.
  func readyWork(on hosts: [String], credits: Int) -> [GrantCommand.Pair] {
    let free = hosts.compactMap { sessions[$0] }.map { FreeSession(session: $0, credits: credits) }
    return node.machine.readyWork(for: free)
  }

  func grant(_ pairs: [GrantCommand.Pair]) -> [GraphWork] {
    let old = Set(running.map(\.token))
    if !pairs.isEmpty { apply(.grant, GrantCommand(pairs: pairs).encoded()) }
    return running.filter { !old.contains($0.token) }
  }

  func isCancelling(_ work: GraphWork) -> Bool {
    node.machine.leases(of: work.session).first { $0.token == work.token }?.cancelling != nil
  }

  /// Ends an attempt, and returns the outputs that it has written. A failed attempt writes them too.
  @discardableResult func end(_ work: GraphWork, fails: Bool) -> [Label] {
    guard running.contains(where: { $0.token == work.token }) else { return [] }
    let (id, token, session) = (work.lease.execution, work.token.rawValue, work.session)
    let outcome: Attempt.Outcome = isCancelling(work) ? .cancelled : fails ? .failed : .completed
    var report = AttemptReport()
    report.outputs =
      outcome == .cancelled ? [] : work.outputs(inRun: history.count { $0.hasPrefix("requeue") })
    history.append(
      "end \(work.piece): \(outcome) \(report.outputs.map { "\($0.key)=\($0.value)" })")
    var (complete, fail) = (
      Complete(execution: id, token: token), Fail(execution: id, token: token)
    )
    (complete.report, fail.report, fail.outcome, fail.error) = (report, report, outcome, "drawn")
    let body =
      outcome == .completed
      ? CompleteExecutionRequest(session: session.text, complete: complete).encoded()
      : FailExecutionRequest(session: session.text, fail: fail).encoded()
    apply(outcome == .completed ? .complete : .fail, body, session: session)
    return report.outputs
  }

  /// Applies a command in an entry of its own, and returns the response.
  @discardableResult private func apply(
    _ kind: CommandKind, _ body: Bytes, session: RecordID = .none
  )
    -> Bytes
  {
    guard violation == nil else { return [] }
    now = now + .microseconds(1)
    let command = Command(CommandHeader(kind, principal: "test", session: session), body: body)
    let output = node.apply(command, at: now, term: Term(1))
    for case .granted(let grant) in output.leaderEffects {
      let work = GraphWork(
        node.lease(of: grant) ?? Lease(),
        piece: node.machine.liveExecution(grant.execution)?.piece ?? "",
        on: sessions.first { $0.value == grant.session }?.key ?? "", grant.session)
      history.append("start \(work.piece) on \(work.host) \(work.valueText) \(work.workspace)")
      running.append(work)
    }
    running.removeAll { work in
      !node.machine.leases(of: work.session).contains { $0.token == work.token }
    }
    let kinds = output.changes.map { Keys.Kind(rawValue: $0.key[0]) }
    hasChanged =
      hasChanged || kinds.contains { $0 == .creation || $0 == .finished || $0 == .flowArchive }
    if let first = node.machine.flowViolations.first { fail(first) }
    if case .success(let answer) = output.outcomes.first { return answer }
    fail("\(kind) was rejected: \(output.outcomes)")
    return []
  }
}

extension Execution {
  /// Names a piece of work by its step, item and target host, however that step is written.
  var piece: String {
    [step.isEmpty ? job : step, String(decoding: item, as: UTF8.self), host].filter { !$0.isEmpty }
      .joined(separator: " ")
  }
}
