import Definitions
import Messages
import Queries
import StateMachine
import Units

/// Checks that runs do what was defined and approved. The oracle takes definitions, requesters and
/// keys from the operators' commands, and never from the state machine, which only tells it which
/// executions were created, leased and ended.
struct RunOracle {
  /// The reason that operators give for a purge, which identifies the executions that it cancels.
  static let purgeReason = "purge"

  private(set) var violation: String?
  private(set) var current = Definitions()
  private(set) var disabledJobs: Set<String> = []
  private(set) var isModuleDisabled = false
  var runs: [RecordID: Run] = [:]
  var parts: [RecordID: RunPart] = [:]
  /// The live executions and the top-level executions that have ended, oldest first.
  var live: [RecordID] = []
  var endedRuns: [RecordID] = []
  /// Maps each key and each schedule to the last run that has used it.
  var holders: [String: RecordID] = [:]
  /// How often each kind of command has succeeded.
  private(set) var accepted: [CommandKind: Int] = [:]

  /// Lines for the readable history. It is nil if no history is kept.
  var notes: [String]?

  // Operators announce the meaning of their payloads and manifests before they send them.
  var requests: [Bytes: RunRequest] = [:]
  var manifests: [Bytes: [Job]] = [:]
  /// The jobs whose schedules forbid overlapping runs.
  var exclusiveJobs: Set<String> = []

  /// The definitions before the current entry and after each of its commands that changed them.
  private var duringEntry: [Definitions] = []
  /// Maps an ended run to the principals who have requeued it in the current entry.
  private var requeuers: [RecordID: [String]] = [:]
  private var suspects = SuspectOracle()

  mutating func fail(_ what: String) { if violation == nil { violation = what } }

  /// Applies a committed entry to the follower, and checks its effects.
  mutating func follow(_ entry: LogFollower.Entry, with follower: inout LogFollower) {
    if entry.commands.contains(where: { Self.defining.contains($0.kind) }) {
      // A flow may begin some entries before it creates its first part.
      for id in live
      where runs[id]?.definitions.isEmpty == true && isFlow(id)
        && follower.machine.liveExecution(id)?.startTime != nil
      { fix(id) }
    }
    let (commands, output) = follower.apply(entry)
    if let violation = suspects.check(output, follower.machine) { fail(violation) }
    (duringEntry, requeuers) = ([current], [:])
    for command in commands { note(command) }
    var hasFlowChanged = false
    for change in output.changes {
      guard let kind = Keys.Kind(rawValue: change.key[0]) else { continue }
      if kind == .flowProgress { hasFlowChanged = true }
      guard let value = change.value else { continue }
      if kind == .creation,
        let (id, record) = Simulation.execution(StoreRecord(key: change.key, value: value)),
        record.jobName.hasPrefix(RunJobs.prefix)
      {
        noteCreation(of: id, record, follower)
      } else if kind == .finished {
        let id = RecordID(Simulation.number(change.key[1..<9]))
        if parts[id]?.isLive == true { noteEnd(of: id, follower) }
      }
    }
    for case .granted(let grant) in output.leaderEffects where parts[grant.execution] != nil {
      checkLease(follower.lease(of: grant) ?? Lease(), of: grant.execution)
    }
    if hasFlowChanged,
      let first = (follower.machine.flowViolations + follower.machine.requestViolations).first
    {
      fail(first)
    }
  }

  // MARK: Commands

  private static let defining = Set(
    [CommandKind.applyJobs, .updateJob, .deleteJob, .applyModule, .deleteModule].map(\.rawValue))

  private mutating func note(_ command: LogFollower.Accepted) {
    // Other clients of the simulation may approve these runs too.
    guard RunOperators.principals.contains(command.principal) || command.kind == .approveExecution
    else { return }
    accepted[command.kind, default: 0] += 1
    notes?.append("\(command.principal) \(command.kind) \(Self.text(of: command.body))")
    func read<Request: WireMessage>(_: Request.Type) -> Request? {
      try? Request(decoding: command.body)
    }
    let inModule = [RunJobs.moduleTask, RunJobs.moduleRollout]
    switch command.kind {
    case .applyJobs: define(read(ApplyJobsRequest.self)?.jobs ?? [])
    case .updateJob: define(read(UpdateJobRequest.self)?.job.map { [$0] } ?? [])
    case .deleteJob: define([], removing: read(DeleteJobRequest.self).map { [$0.job] } ?? [])
    case .applyModule:
      isModuleDisabled = false
      define(
        read(ApplyModuleRequest.self).flatMap { manifests[$0.manifest] } ?? [], removing: inModule)
    case .deleteModule: define([], removing: inModule)
    case .disableJob: disabledJobs.insert(read(DisableJobRequest.self)?.job ?? "")
    case .enableJob: disabledJobs.remove(read(EnableJobRequest.self)?.job ?? "")
    case .disableModule, .enableModule: isModuleDisabled = command.kind == .disableModule
    case .requeue:
      for source in RequeueCommand(command.body[...])?.sources ?? [] {
        requeuers[source.execution, default: []].append(command.principal)
      }
    case .approveExecution:
      guard let id = read(ApproveExecutionRequest.self).flatMap({ RecordID(text: $0.execution) })
      else { return }
      checkApproval(of: id, by: command.principal)
      parts[id]?.needsApproval = false
      fix(id)
    case .refuseExecution:
      guard let id = read(RefuseExecutionRequest.self).flatMap({ RecordID(text: $0.execution) })
      else { return }
      parts[id]?.isRejected = true
    default: break
    }
  }

  /// The printable parts of a request, which include its names.
  private static func text(of body: Bytes) -> String {
    body.split { !(33...126).contains($0) }.map { String(decoding: $0, as: UTF8.self) }
      .joined(separator: " ")
  }

  private mutating func define(_ jobs: [Job], removing names: [String] = []) {
    current.removed.formUnion(names)
    // A job's schedules are deleted with it, so its requeued runs no longer take turns.
    for (id, run) in runs where run.isRequeued && names.contains(run.job) {
      runs[id]?.schedule = nil
    }
    for job in jobs {
      current.jobs[job.name] = job
      current.removed.remove(job.name)
    }
    duringEntry.append(current)
  }

  /// Gives a run the definitions of this moment, unless it already has some. A module's job follows
  /// deploys until then, but any other job keeps the definition with which the run was created.
  private mutating func fix(_ id: RecordID) {
    guard let run = runs[id], run.definitions.isEmpty else { return }
    guard RunJobs.standalone.contains(run.job) else {
      runs[id]?.definitions = [current]
      return
    }
    let definitions = run.created.map { job in
      var definitions = current
      definitions.jobs[job.name] = job
      return definitions
    }
    runs[id]?.definitions = definitions
  }

  private func isFlow(_ id: RecordID) -> Bool {
    runs[id]?.created.contains { !$0.steps.isEmpty || $0.target != nil } == true
  }

  // MARK: Executions

  private mutating func noteCreation(
    of id: RecordID, _ record: NewExecutionRecord, _ follower: LogFollower
  ) {
    let request = requests[record.payload ?? []]
    if let run = runs[id] {
      // Deduplication has replaced the payload.
      runs[id]?.requesters = run.requesters.prefix(1) + [request?.principal].compactMap(\.self)
      return
    }
    guard let execution = follower.execution(id) else { return fail("\(id) cannot be read") }
    var part = RunPart(run: id, job: record.jobName, step: execution.step)
    part.needsApproval = execution.approval != nil
    live.append(id)
    notes?.append(
      "\(id) is created: "
        + [part.job, part.step, execution.host, execution.parent].joined(separator: " "))
    if let parent = RecordID(text: execution.parent), let run = parts[parent]?.run {
      (part.run, part.parent) = (run, parent)
      fix(run)
      parts[id] = part
      parts[parent]?.children.append(id)
      return checkStart(of: id, priority: execution.priority)
    }
    guard var request else { return fail("no operator has requested \(id)") }
    let source = record.requeuedFrom
    if let earlier = runs[source], requeuers[source]?.isEmpty == false {
      request = earlier.request
      request.principal = requeuers[source]?.removeFirst()
    }
    var run = Run(
      job: part.job, request: request, requesters: [request.principal].compactMap(\.self),
      isRequeued: source != .none, created: duringEntry.compactMap { $0.jobs[part.job] })
    run.stopsByDefault = follower.machine.version.follows(.wavesStopByDefault)
    run.key = request.key.map { "the key \($0) of \(part.job)" }
    if record.schedule != .none, exclusiveJobs.contains(part.job) {
      run.schedule = "the schedule \(record.schedule) of \(part.job)"
    }
    (runs[id], parts[id]) = (run, part)
    if run.isRequeued, isFlow(id) {
      // The requeue has fixed the run at some point of this entry.
      let (definitions, schedule) = (duringEntry, runs[source]?.schedule)
      runs[id]?.definitions = definitions
      // The run waits for its turn, so it claims its schedule only when it starts a part.
      if current.has(run.job) { runs[id]?.schedule = schedule }
    }
    if let schedule = run.schedule { claim(schedule, for: id) }
  }

  private mutating func noteEnd(of id: RecordID, _ follower: LogFollower) {
    guard let execution = follower.execution(id) else { return fail("\(id) cannot be read") }
    notes?.append("\(id) ends: \(execution.state) \(execution.endReason) \(execution.error)")
    parts[id]?.isLive = false
    parts[id]?.hasStarted = execution.attempt > 0
    parts[id]?.hasCompleted = execution.state == .completed
    parts[id]?.hasFailed = execution.state == .failed || execution.state == .timeout
    if execution.endReason == "APPROVAL_EXPIRED" { parts[id]?.isRejected = true }
    live.removeAll { $0 == id }
    if runs[id] != nil {
      endedRuns.append(id)
      if isFlow(id) { fix(id) }
    }
    checkEnd(of: id, execution)
  }
}
