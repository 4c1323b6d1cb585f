import Definitions
import Messages
import Units

/// Lists the effects of definitions, of new runs and of reports, and checks them against the boundaries.
extension StateMachine {
  // MARK: Definitions

  /// Returns what a job needs in order to run. Secrets are checked when an attempt asks for them.
  func effects(of job: Job, scheduledIn queues: [String] = []) -> [JobEffect] {
    let selectors = [job.placement?.required ?? ""] + job.steps.map(\.on)
    let queues = [job.queue.isEmpty ? JobDefinition().queue : job.queue] + queues
    var effects = queues.filter { !$0.isEmpty }.map { JobEffect(.queue, $0) }
    effects += job.pools.map { JobEffect(.pool, $0.pool) }
    effects += (job.notify?.to ?? []).map { JobEffect(.channel, $0) }
    effects += job.steps.filter(\.runsJob).map { JobEffect(.job, $0.jobName) }
    effects += selectors.flatMap { hostEffects(of: try? LabelSelector($0, "")) }
    return effects + (job.event.isEmpty ? [] : [JobEffect(.listening, job.event)])
  }

  func effects(ofJob slot: Int32) -> [JobEffect] {
    effects(
      of: jobs[version: jobs[job: slot].current].definition.effectiveMessage,
      scheduledIn: jobs[job: slot].schedules.compactMap { schedule($0)?.options.queue })
  }

  func effects(of module: ModuleState) -> [JobEffect] {
    module.handlers.flatMap {
      effects(of: $0.definition.effectiveMessage, scheduledIn: $0.schedules.map(\.queue))
    }
      + module.subscriptions.flatMap {
        effects(of: $0.definition.effectiveMessage) + [JobEffect(.listening, $0.pattern)]
      } + (module.emitters.map(\.key) + module.routes.map(\.event)).map { JobEffect(.emitting, $0) }
  }

  /// A host that has not joined yet may still be given to the team.
  private func hostEffects(of selector: LabelSelector?) -> [JobEffect] {
    (selector?.namedHosts ?? []).filter(knows(host:)).map { JobEffect(.host, $0) }
  }

  /// Rejects a definition that could not work. What a job already needs is not checked again, so that a
  /// team can still edit the job after it has lost a host.
  func checkDefinitions(in command: Invocation) throws(Refusal) {
    guard hasTeams else { return }
    func check(_ job: Job, scheduledIn queues: [String] = [], owner: String = "") throws(Refusal) {
      let job = namingModule(job)
      let slot = jobs.slot(named: job.name).flatMap { module(ofJob: $0) == job.module ? $0 : nil }
      try checkNew(
        effects(of: job, scheduledIn: queues) + [JobEffect(.owner, owner)],
        besides: slot.map(effects(ofJob:)) ?? [], in: job.module)
    }
    func check(queue: String, ofJob slot: Int32?) throws(Refusal) {
      guard let slot, !queue.isEmpty else { return }
      try checkNew(
        [JobEffect(.queue, queue)], besides: effects(ofJob: slot), in: module(ofJob: slot))
    }
    switch command.kind {
    case .createJob: try check((command.request() as CreateJobRequest).job ?? Job())
    case .updateJob, .rollbackJob:
      guard let job = try merged(command.request()) else { return }
      try check(job, scheduledIn: scheduleSet(of: command)?.map(\.queue) ?? [])
    case .applyJobs:
      let request: ApplyJobsRequest = try command.request()
      if let team = TeamName.team(ofOwner: request.owner), access.teams.all[team] == nil {
        throw .unknownReference("owner", kind: .team, name: team)
      }
      let sets = Dictionary(grouping: scheduleSet(of: command) ?? [], by: \.job)
      for job in request.jobs.prefix(StateMachine.maxJobs) {
        let queues = sets[job.name, default: []].map(\.queue)
        try check(completed(job), scheduledIn: queues, owner: request.owner)
      }
    case .applyModule:
      let manifest = try manifest(of: command.request())
      var new = ModuleState()
      new.apply(manifest, bundle: .zero, bytes: [])
      let old = modules.index(ofName: new.name).map { effects(of: modules.modules[$0]) }
      try checkNew(effects(of: new), besides: old ?? [], in: new.name)
    case .createSchedule:
      let new = try (command.request() as CreateScheduleRequest).schedule ?? Schedule()
      try check(queue: new.queue, ofJob: jobs.slot(nameOrID: new.job))
    case .updateSchedule:
      let new = try (command.request() as UpdateScheduleRequest).schedule ?? Schedule()
      let index = try? scheduleIndex(new.reference)
      try check(queue: new.queue, ofJob: index.flatMap { jobs.slot(of: schedules[$0].job) })
    default: break
    }
  }

  /// A pattern that can select some of a team's own events is accepted, and `hears` omits the others.
  private func checkNew(_ effects: [JobEffect], besides known: [JobEffect], in module: String)
    throws(Refusal)
  {
    func selectsOwnEvents(_ effect: JobEffect) -> Bool {
      let first = TeamName.owning(effect.name)
      return effect.kind == .listening
        && (first.utf8.first == UInt8(ascii: "*") || JobDirectory.subjects.contains(first))
    }
    let known = Set(known)
    try check(effects.filter { !known.contains($0) && !selectsOwnEvents($0) }, in: module)
  }

  /// Returns the job as an update would leave it, or nil if the update will be rejected.
  func merged(_ request: UpdateJobRequest) -> Job? {
    guard let new = request.job,
      let slot = jobs.slot(nameOrID: new.name.isEmpty ? new.id : new.name)
    else { return nil }
    let old = Rendering.jobSource(self, slot)
    var job = try? JobValidation.merge(old, namingModule(new), request.updateMask, at: version)
    job?.name = old.name
    return job
  }

  // MARK: Runs

  /// Who chose the options of a new run.
  enum Chooser {
    case principal(String)
    case handler(module: String)
  }

  /// Checks what a request adds to its job's definition: a queue, pools, hosts and children.
  @inline(never)
  func checkEffects(of new: NewExecution, in queue: String, by chooser: Chooser) throws(Refusal) {
    guard access.isOn, version.follows(settled: .teams) else { return }
    var open = [(new, queue)]
    while let (run, queue) = open.popLast() {
      if hasTeams {
        let own = jobs[version: jobs[job: run.job].current].definition.queue
        var effects = queue.isEmpty || queue == own ? [] : [JobEffect(.queue, queue)]
        effects += (run.options.limits?.pools ?? []).map { JobEffect(.pool, $0.pool) }
        try check(effects + hostEffects(of: run.placement?.required), in: module(ofJob: run.job))
      }
      try checkFurtherHosts(of: run, by: chooser)
      for member in run.options.flow?.plan ?? [] where member.kind == .children {
        if let child = try? plan(child: member, "") { open.append(child) }
      }
    }
  }

  /// A run's placement can only narrow the workers of its job, but it can select SSH hosts that the job
  /// does not. That needs the same right as making the change in the job.
  private func checkFurtherHosts(of new: NewExecution, by chooser: Chooser) throws(Refusal) {
    let target = new.options.flow?.target
    guard new.placement?.required != nil || target != nil, !hosts.added.all.isEmpty,
      !mutations.contains(.widensPlacements)
    else { return }
    let old = Rendering.jobSource(self, new.job)
    var edited = old
    if let rule = new.placement?.required { edited.placement.orEmpty.required = rule.text }
    edited.target = target ?? old.target
    let (principal, rights): (String, AccessRights) =
      switch chooser {
      case .principal(let name): (name, access.rights(of: name))
      case .handler(let module): ("module \(module)", self.rights(ofHandlersOf: module))
      }
    guard !principal.isEmpty,
      codeItems(from: old, to: edited).contains(where: { !rights.has(.operator, over: $0.target) })
    else { return }
    let current = jobs[job: new.job].current
    func reached(_ rule: PlacementRule?, isSpread: Bool) -> Set<String> {
      let kinds = demands(of: current, in: jobs[version: current].queue, rule).map(\.kind)
      return Set(
        kinds.flatMap { addedHosts(for: isSpread ? onManyHosts($0, of: current) : $0).map(\.name) })
    }
    let further = reached(new.placement, isSpread: target?.isSpread == true)
      .subtracting(reached(nil, isSpread: false))
    guard let host = further.min() else { return }
    throw .denied(
      Denial(
        principal, rights, method: "Enqueue", needs: .operator, for: .host, named: host,
        rule: .furtherHost))
  }

  /// Returns the rights of whoever can change a module's code.
  private func rights(ofHandlersOf module: String) -> AccessRights {
    guard !isClustersOwn(module) else { return .all }
    var grant = AccessGrant(role: .operator)
    if let team = access.teams.owner(of: module) {
      grant.team = team
    } else {
      grant.modules = [module]
    }
    return AccessRights(grants: [grant])
  }

  // MARK: Reports

  /// Checks the follow-ups of an attempt. A shared worker may start every job, so its role is no limit.
  func checkEffects(
    of planned: [NewExecution], _ followUps: [FollowUp], after execution: LiveExecution
  ) throws(Refusal) {
    let module = jobs[version: execution.version].definition.module
    if hasTeams {
      let names = followUps.map(\.job)
      let others = flowItems(of: names, planned.compactMap(\.options.flow)).map(\.target.name)
      try check((names + others).map { JobEffect(.job, $0) }, in: module)
    }
    for (new, followUp) in zip(planned, followUps) {
      try checkEffects(of: new, in: followUp.queue, by: .handler(module: module))
    }
  }

  /// Checks the events of an attempt. Their source decides which values they may pass on, so only the
  /// cluster's own jobs may name another job as the source.
  func checkEffects(of events: [NewEvent], by execution: LiveExecution) throws(Refusal) {
    let module = jobs[version: execution.version].definition.module
    guard access.isOn, version.follows(settled: .teams), !isClustersOwn(module) else { return }
    if !mutations.contains(.emitsEveryEvent) {
      try check(events.map { JobEffect(.emitting, $0.name) }, in: module)
    }
    for (index, event) in events.enumerated() {
      guard let other = jobs.slot(named: event.source), self.module(ofJob: other) != module else {
        continue
      }
      throw .meaningless("events[\(index)].source")
    }
  }

  /// Returns the rights with which an event's values were chosen. Those of an emitted event come from the
  /// code of its job, unless that code is in a library's worker.
  func rights(ofSenderOf event: EventRecord) -> AccessRights {
    guard version.follows(settled: .teams), event.principal.isEmpty else {
      return access.rights(of: event.principal)
    }
    // Any job can choose a source that is not the name of a job.
    guard let slot = jobs.slot(named: event.source) else {
      return access.isOn && (hasTeams || access.hasDelegations) ? .nothing : access.rights(of: "")
    }
    let job = jobs[version: jobs[job: slot].current].definition
    return job.module.isEmpty && !job.handler.isEmpty ? .nothing : rights(ofHandlersOf: job.module)
  }

  /// Whether the rights cover a whole team whose flows may run the job.
  func mayUseThroughTeam(_ rights: AccessRights, job: String, only team: String? = nil) -> Bool {
    rights.grants.contains {
      $0.isOverWholeTeam && ($0.role == .operator || $0.role == .syncer)
        && team ?? $0.team == $0.team
        && permits(JobEffect(.job, job), in: $0.team)
    }
  }
}
