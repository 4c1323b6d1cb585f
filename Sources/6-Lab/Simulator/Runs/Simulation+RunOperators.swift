import Messages
import Queries
import StateMachine
import Units

/// The actions of the operators. Any of them may be rejected or lost, so the oracle learns from the log
/// which ones took effect.
extension Simulation {
  /// The number of live top-level executions at which operators stop starting more.
  private static let maxLiveRuns = 6

  func interfereWithRuns() {
    let defined = runs.oracle.current
    if defined.jobs[RunJobs.moduleTask] == nil {
      if runs.turns % 4 == 1 { deploy(mayOmitTask: false) }
      return
    }
    let missing = RunJobs.standalone.filter { !defined.has($0) }
    if !missing.isEmpty, runs.turns % 4 == 1 {
      return send(.applyJobs, ApplyJobsRequest(jobs: missing.map { drawRunJob($0) }))
    }
    switch random.runs.below(100) {
    case 0..<20: startRun()
    case 20..<26: triggerRun()
    case 26..<32: requeueRun()
    case 32..<54: for id in undecided where random.runs.happens(600) { approve(id) }
    case 54..<61:
      guard let id = random.runs.pick(undecided) else { return }
      send(.refuseExecution, RefuseExecutionRequest(execution: id.text))
    case 61..<67:
      let tops = runs.oracle.live.filter { runs.oracle.runs[$0] != nil }
      guard let id = random.runs.pick(random.runs.happens(600) ? tops : runs.oracle.live) else {
        return
      }
      send(.cancelExecution, CancelExecutionRequest(execution: id.text, reason: "cancel"))
    case 67..<79: updateRunJob()
    case 79..<84: deploy(mayOmitTask: true)
    case 84..<87: disableRunJob()
    case 87..<94: enableRunJobs()
    case 94..<96:
      let live: DeleteJobRequest.LiveExecutions = random.runs.happens(600) ? .orphan : .cancel
      let name = random.runs.pick(RunJobs.standalone) ?? ""
      send(.deleteJob, DeleteJobRequest(job: name, liveExecutions: live))
    case 96..<98:
      var spec = OperationSpec(.purge)
      (spec.subject, spec.reason) = (RunJobs.queue, RunOracle.purgeReason)
      send(.startPurge, StartOperationCommand(spec).encoded(), as: anyOperator())
    default: freezeRuns()
    }
  }

  /// Removes everything that legitimately keeps runs from ending.
  func releaseRuns() {
    enableRunJobs()
    for id in undecided { approve(id) }
    for name in RunJobs.scheduled.map({ "\($0)/every" })
    where runs.follower?.machine.schedule(named: name)?.isActive == true {
      send(.pauseSchedule, PauseScheduleRequest(schedule: name))
    }
  }

  func deleteRunJobs() {
    for name in RunJobs.standalone.reversed() where runs.oracle.current.has(name) {
      send(.deleteJob, DeleteJobRequest(job: name))
    }
    if !runs.oracle.isModuleDisabled {
      send(.disableModule, DisableModuleRequest(module: RunJobs.module))
    } else if runs.oracle.current.has(RunJobs.moduleRollout) {
      send(.deleteModule, DeleteModuleRequest(module: RunJobs.module))
    }
  }

  private func anyOperator() -> String { random.runs.pick(RunOperators.principals) ?? "" }

  private func send(_ kind: CommandKind, _ request: some WireMessage) {
    send(kind, request.encoded(), as: anyOperator())
  }

  private func send(_ kind: CommandKind, _ body: Bytes, as principal: String) {
    ask(Command(CommandHeader(kind, principal: principal), body: body), .freeze)
  }

  // MARK: Runs

  private var undecided: [RecordID] {
    runs.oracle.live.filter { runs.oracle.parts[$0]?.needsApproval == true }
  }

  /// Requesters try to approve their own runs too.
  private func approve(_ id: RecordID) {
    let approval = runs.follower?.machine.liveExecution(id)?.approval ?? ApprovalState()
    let revision = approval.revision
    // After a payload was replaced, both operators may be requesters. The oracle knows only the first
    // and the last one, but the cluster may also exclude one in between.
    let isStuck = RunOperators.principals.allSatisfy(approval.requesters.contains)
    send(
      .approveExecution, ApproveExecutionRequest(execution: id.text, revision: revision).encoded(),
      as: isStuck && random.runs.happens(500) ? RunOperators.approver : anyOperator())
  }

  private var hasRoomForRun: Bool {
    runs.oracle.live.count { runs.oracle.runs[$0] != nil } < Simulation.maxLiveRuns
  }

  /// Returns a new payload, and tells the oracle which request it belongs to.
  private func payload(for request: RunRequest) -> Bytes {
    let number = runs.oracle.requests.count
    let payload = Bytes(
      #"{"request":\#(number),"key":"\#(request.key ?? "")",\#(RunJobs.list)}"#.utf8)
    runs.oracle.requests[payload] = request
    return payload
  }

  private func startRun() {
    let favorites = [RunJobs.release, RunJobs.release, RunJobs.moduleRollout]
    guard hasRoomForRun, let job = random.runs.pick(RunJobs.all + favorites) else { return }
    let principal = anyOperator()
    var (request, enqueue) = (RunRequest(principal: principal), EnqueueRequest(job: job))
    switch job {
    case RunJobs.release: request.key = random.runs.happens(800) ? "a" : "b"
    case RunJobs.moduleRollout:
      request.key = "a"
      (enqueue.dedupKey, enqueue.deduplication) = ("a", Deduplication(conflict: .after))
    case RunJobs.inner where random.runs.happens(300):
      request.target = Target(mode: .all, wave: 2, waitForHost: .seconds(1))
    default: if random.runs.happens(300) { request.priority = 3 }
    }
    (enqueue.payload, enqueue.target, enqueue.priority) = (
      payload(for: request), request.target, request.priority
    )
    if random.runs.happens(200) { enqueue.delay = .milliseconds(300) }
    send(.enqueue, enqueue.encoded(), as: principal)
  }

  /// Triggers a schedule, or creates it if the job has none.
  private func triggerRun() {
    let index = Int(random.runs.below(UInt64(RunJobs.scheduled.count)))
    let job = RunJobs.scheduled[index]
    if runs.follower?.machine.schedule(named: "\(job)/every") != nil {
      let principal = anyOperator()
      let payload = payload(for: RunRequest(principal: principal))
      let request = TriggerScheduleRequest(schedule: "\(job)/every", payload: payload)
      return send(.triggerSchedule, request.encoded(), as: principal)
    }
    let policies: [Schedule.Overlap] = [
      .cancelOther, .bufferOne, .skip, .bufferAll, .terminateOther,
    ]
    var schedule = Schedule(name: "every", job: job, timing: .cron("*/2 * * * * *"))
    schedule.overlap = policies[(Int(seed / 16 % 5) + Int(seed % 16) + index) % policies.count]
    (schedule.payload, schedule.bufferLimit) = (
      payload(for: RunRequest()), schedule.overlap == .bufferAll ? 2 : 0
    )
    if schedule.overlap != .terminateOther { runs.oracle.exclusiveJobs.insert(job) }
    send(.createSchedule, CreateScheduleRequest(schedule: schedule))
  }

  private func requeueRun() {
    guard hasRoomForRun, let id = random.runs.pick(Array(runs.oracle.endedRuns.suffix(4))),
      let bytes = runs.follower?.answer(.requeueSource, GetExecutionRequest(execution: id.text)),
      let candidate = RequeueCandidate(bytes[...])
    else { return }
    let command = RequeueCommand(
      sources: [candidate.source], options: .init(isDryRun: false, keepsDefinition: false))
    send(.requeue, command.encoded(), as: anyOperator())
  }

  // MARK: Definitions

  private var runsVersion: UInt32 { runs.follower?.machine.version ?? 0 }

  private func drawRunJob(_ name: String) -> Job { runs.jobs.job(name, at: runsVersion) }

  private func updateRunJob() {
    let job = drawRunJob(random.runs.pick(RunJobs.standalone) ?? "")
    let fields = [
      "target", "child_policy", "approval", "deduplication", "retry", "timeouts", "config",
    ]
    let mask =
      [job.steps.isEmpty ? "command" : "steps"] + fields
      + ["edition"]
    send(.updateJob, UpdateJobRequest(job: job, updateMask: mask))
  }

  /// Uploads a new bundle and applies a new manifest. If the second command overtakes the first, it
  /// is rejected.
  private func deploy(mayOmitTask: Bool) {
    var jobs = runs.jobs.moduleJobs(mayOmitTask: mayOmitTask, at: runsVersion)
    let manifest = RunJobs.manifest(of: jobs)
    let bundle = ContentHash(of: manifest)
    for index in jobs.indices { jobs[index].bundle = bundle.description }
    runs.oracle.manifests[manifest] = jobs
    let chunk = BundleChunkCommand(bundle: bundle, chunk: 0, isLast: true, bytes: manifest)
    let request = ApplyModuleRequest(manifest: manifest, bundle: bundle.description, enable: true)
    for (kind, body) in [
      (CommandKind.putBundleChunk, chunk.encoded()), (.applyModule, request.encoded()),
    ] {
      let command = Command(CommandHeader(kind, principal: anyOperator()), body: body)
      ask(Ask(request: .command(command), owner: .freeze, target: leader, asked: now))
    }
  }

  private func disableRunJob() {
    if random.runs.happens(250) {
      send(.disableModule, DisableModuleRequest(module: RunJobs.module))
    } else {
      send(.disableJob, DisableJobRequest(job: random.runs.pick(RunJobs.all) ?? ""))
    }
  }

  private func enableRunJobs() {
    for name in RunJobs.all where runs.oracle.disabledJobs.contains(name) {
      send(.enableJob, EnableJobRequest(job: name))
    }
    if runs.oracle.isModuleDisabled {
      send(.enableModule, EnableModuleRequest(module: RunJobs.module))
    }
  }

  /// Freezes one job, the module or the queue for a moment.
  private func freezeRuns() {
    let subjects: [(FreezeRequest.Scope, String)] = [
      (.everything, random.runs.pick(RunJobs.all) ?? ""), (.modules, RunJobs.module),
      (.queues, RunJobs.queue),
    ]
    guard let (scope, name) = random.runs.pick(subjects) else { return }
    let until = latestTimestamp + .milliseconds(400)
    send(.freeze, FreezeRequest(scope: scope, filter: #"name = "\#(name)""#, untilTime: until))
  }
}
