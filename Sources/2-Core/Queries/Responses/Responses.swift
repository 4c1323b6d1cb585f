import Definitions
import Messages
public import StateMachine
import Units

extension ApplyOutput {
  public init(wantsAnswers: Bool = true) {
    self.init(wantsAnswers: wantsAnswers, responder: Responses())
  }
}

/// Renders the responses to commands, with the same views that queries use.
struct Responses: Responder {
  func job(_ slot: Int32, in machine: StateMachine) -> Job { Rendering.job(machine, slot) }

  func execution(_ id: RecordID, in machine: StateMachine) -> Execution {
    Rendering.live(machine, id)
  }

  func warnings(about concern: Concern, in machine: StateMachine) -> [Warning] {
    machine.warnings(about: concern)
  }

  func diagnosis(of job: Int32, isAfterFailure: Bool, in machine: StateMachine) -> JobDiagnosis {
    var reader = HealthReader(at: machine.time)
    return machine.diagnosis(
      of: job, machine.healthHistory(of: job), isAfterFailure: isAfterFailure, &reader)
  }

  func response(to receipt: Receipt, in machine: StateMachine) -> Bytes {
    machine.message(for: receipt).encoded()
  }
}

extension StateMachine {
  fileprivate func message(for receipt: Receipt) -> any WireMessage {
    switch receipt {
    case .job(let slot, let warnings):
      var job = Rendering.job(self, slot)
      job.codedWarnings += warnings
      return job
    case .renamedJob(let changed, let old, let new): return renamedJob(changed, from: old, to: new)
    case .schedule(let index, let isEnabledByOmission):
      return Rendering.schedule(self, index).warning(isEnabledByOmission)
    case .plannedSchedule(let index, let new, let mask, let isEnabledByOmission):
      let shown = try? ScheduleValidation.merge(
        Rendering.schedule(self, index), new, mask, at: version)
      return (shown ?? new).warning(isEnabledByOmission)
    case .calendar(let calendar): return calendar.message
    case .bundle(let state): return UploadBundleResponse(bundle: Rendering.bundle(state))
    case .appliedModule(let module, let changes, let warnings):
      var response = ApplyModuleResponse()
      (response.module, response.changes) = (Rendering.module(module), changes)
      response.codedWarnings += warnings
      return response
    case .switchedModule(let state, let changes):
      var module = Rendering.module(state)
      module.changes = changes
      return module

    case .execution(let id): return Rendering.live(self, id)
    case .manualRun(let id, let job, let request, let decision, let principal):
      return manualRun(id, of: job, request, decision, by: principal)
    case .oneOffCommand(let id, let target):
      var execution = id.map { Rendering.live(self, $0) } ?? Execution()
      execution.warnings += target?.warnings ?? []
      if let id { execution.warnings += Rendering.unknownHosts(of: id, self) }
      return execution
    case .cancelled(let id, let before, let reason, let principal):
      return visibility(for: principal).view(of: cancelled(id, before, because: reason))
    case .rejected(var execution, let reason):
      (execution.state, execution.waiting) = (.cancelled, nil)
      (execution.endTime, execution.endReason) = (time, reason)
      return execution
    case .abandoned(let facts): return visibility(for: facts.principal).view(of: abandoned(facts))
    case .operation(let operation): return Rendering.operation(operation)

    case .queue(let slot): return Rendering.queue(self, slot)
    case .freeze(let freeze): return freeze.message
    case .hold(let hold, let principal):
      return view(of: hold, visibility(for: principal)) ?? HoldRecord(id: hold.id)
    case .worker(let index): return Rendering.worker(self, index)
    case .maintenance(let host): return hosts.maintenance[host]?.message ?? Empty()
    case .addedHost(let host, let test, let key, let isNew, let warnings):
      return AddHostResponse(
        testExecution: test?.text ?? "",
        warnings: Rendering.warnings(aboutAdding: host, reserving: key, isNew: isNew, in: self)
          + warnings.map(\.message))
    case .forgottenHost(let name, let labels):
      return ForgetHostResponse(
        warnings: labels.map { Rendering.warnings(aboutKeeping: name, without: $0, self) }
          ?? Rendering.warnings(aboutForgetting: name, in: self))
    case .assignedHost(let name, let warnings):
      let unknown = knows(host: name) ? [] : ["no host is named '\(name)' yet"]
      return AssignHostResponse(warnings: unknown + warnings.map(\.message))

    case .consumer(let consumer): return Rendering.consumer(self, consumer)
    case .eventType(let type, let principal):
      return EventTypeView(self, visibility(for: principal)).message(type)

    case .incident(let incident, let principal):
      var reader = HealthReader(at: time)
      return view(of: incident, visibility(for: principal), &reader)
    case .silence(let silence): return message(of: silence)
    case .lockOut(let principal, let isLocked):
      var person = access.person(principal)
      if isLocked { person.leftBehind = leftBehind(by: access.aliases(of: principal)) }
      return person
    case .createdTeam(let name, let change, let warnings):
      return team(name, after: change, warnings.map(\.message))
    case .updatedTeam(let new, let old, let change, let losses):
      let moved = Set(old.hosts).symmetricDifference(new.hosts).sorted()
      let others = Rendering.warnings(aboutWorkersOn: moved, after: change.table, in: self)
      return team(new.name, after: change, Rendering.warnings(about: losses) + others)
    case .settings(let settings): return Rendering.settings(settings)
    }
  }

  private func renamedJob(_ changed: [Int32], from old: String, to new: String) -> Job {
    var job = Rendering.job(self, changed[0])
    job.name = new
    job.warnings += changed.dropFirst().prefix(20).map {
      "the rename also changes the steps of flow '\(jobs[job: $0].name)'"
    }
    let owners = Set(changed.map { jobs[job: $0].owner }).subtracting([""]).sorted()
    job.warnings += owners.prefix(20).map {
      "the files or code of owner '\($0)' cannot be applied until you change '\(old)' to '\(new)' there"
    }
    job.warnings.append(
      "programs and job files that use the name '\(old)' must be changed to '\(new)'")
    return job
  }

  private func manualRun(
    _ id: RecordID, of job: Int32, _ request: EnqueueRequest, _ decision: DedupDecision,
    by principal: String
  ) -> Execution {
    var execution = Rendering.live(self, id)
    if let target = request.target { execution.warnings += warnings(about: target, of: job) }
    execution.warnings += warnings(aboutOptionsOf: request, job: job)
    if decision.creates { execution.warnings += Rendering.unknownHosts(of: id, self) }
    guard decision.disposition != .created else { return execution }
    (execution.job, execution.disposition) = (jobs[job: job].name, decision.disposition)
    return visibility(for: principal).view(of: execution)
  }

  private func cancelled(_ id: RecordID, _ before: Execution, because reason: String) -> Execution {
    if var live = liveExecution(id) {
      live.warnings += Rendering.warnings(aboutCancelling: live)
      return live
    }
    var ended = before
    if ended.watched { ended.warnings.append("the job is watched, so its command is not stopped") }
    (ended.state, ended.endTime, ended.cancelReason) = (.cancelled, time, reason)
    return ended
  }

  private func abandoned(_ facts: Receipt.Abandonment) -> Execution {
    let (attempt, live) = (facts.attempt, liveExecution(facts.execution))
    var shown = live ?? facts.before
    if live == nil {
      shown.state = Rendering.state(facts.state)
      (shown.endTime, shown.error) = (time, Rendering.error(of: attempt))
      (shown.cancelling, shown.cancelReason) = (false, facts.cancelReason)
      (shown.attempts, shown.workerLostTime, shown.stopError) = ([], nil, "")
    }
    shown.warnings.append(
      facts.isLaunched
        ? """
        the command of attempt \(attempt.number) may still be running where its launcher started \
        it: check there, and stop it by hand
        """
        : """
        the process of attempt \(attempt.number) may still be running on worker \
        '\(attempt.worker)'. The worker will kill it after reconnecting to the cluster, and its \
        result will be ignored
        """)
    return shown
  }

  private func team(_ name: String, after change: AccessChange, _ warnings: [String]) -> Team {
    var team = change.table.completed(change.table.teams.all[name] ?? Team())
    team.warnings = warnings
    return team
  }
}

extension Schedule {
  fileprivate func warning(_ isEnabledByOmission: Bool) -> Schedule {
    var schedule = self
    if isEnabledByOmission { schedule.warnings.append(Rendering.enabledByOmission("schedule")) }
    return schedule
  }
}
