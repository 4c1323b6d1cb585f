import Definitions
import Messages
import Units

/// Access control for flows: a principal who defines steps, or chooses more for them than their flow
/// declares, needs permission to run each of their jobs.
extension StateMachine {
  /// Returns the records that a command touches through flows, in addition to those that
  /// `scope(of:)` lists.
  func flowScope(of command: Invocation, beside scope: CommandScope) throws(Refusal) -> CommandScope
  {
    func read<Request: WireMessage>(_: Request.Type) throws(Refusal) -> Request {
      try command.request()
    }
    var (steps, options, own) = ([FlowStep](), [FlowOptions](), [String]())
    switch command.kind {
    case .createJob: steps = try read(CreateJobRequest.self).job?.steps ?? []
    case .updateJob, .rollbackJob: steps = try read(UpdateJobRequest.self).job?.steps ?? []
    case .applyJobs: steps = try read(ApplyJobsRequest.self).jobs.flatMap(\.steps)
    case .applyModule:
      let manifest = try manifest(of: read(ApplyModuleRequest.self))
      let declared = manifest.handlers.map(\.definition) + manifest.subscriptions.map(\.definition)
      (steps, own) = (declared.flatMap(\.steps), declared.map(\.name))
    case .enqueue: options = try FlowOptions(read(EnqueueRequest.self), "").map { [$0] } ?? []
    case .enqueueBatch:
      options = try read(EnqueueBatchRequest.self).requests.compactMap { try? FlowOptions($0, "") }
    case .enqueueItems: options = try command.decode(EnqueueItemsCommand.init).flowOptions
    case .requeue: options = try command.decode(RequeueCommand.init).sources.map(archivedFlow)
    case .executeJob, .triggerSchedule, .createSchedule, .updateSchedule, .startBackfill: break
    case .createConsumer, .updateConsumer, .seekConsumer, .startReplay, .startRequeueEvents:
      guard version.follows(settled: .rightsFollowWork) else { return CommandScope([]) }
      return CommandScope(
        flowItems(of: scope.items.filter { $0.kind == .job }.map(\.target.name), []))
    case .enableModule where version.follows(settled: .rightsFollowWork):
      // Enabling creates the jobs that were declared while the module was disabled.
      let index = modules.index(nameOrID: try read(EnableModuleRequest.self).module)
      let declared = index.map { modules.modules[$0].definitions } ?? []
      steps = declared.filter { jobs.slot(named: $0.name) == nil }.flatMap(\.steps)
      return CommandScope(flowItems(of: [], steps: steps, []))
    default: return CommandScope([])
    }
    if version.follows(settled: .rightsFollowWork),
      let job = scope.items.first.flatMap({ jobs.slot(named: $0.target.name) }), hasFlow(job: job),
      let payload = try onlyChoice(of: command),
      jobsCaused(byStarting: jobs[version: jobs[job: job].current].definition, with: payload)
        .isEmpty
    {
      return CommandScope([])
    }
    let items = flowItems(of: scope.items.map(\.target.name), steps: steps, options)
    // The team's boundary decides which jobs its flows may run, but a request cannot start them directly.
    let teams = Set(scope.items.compactMap { access.teams.owner(of: $0.target.module) })
    let rights = access.rights(of: command.principal)
    return CommandScope(
      items.filter {
        !own.contains($0.name)
          && !(teams.count == 1 && $0.kind == .job && !$0.isLookedUp
            && mayUseThroughTeam(rights, job: $0.name, only: teams.first))
      })
  }

  /// Returns the payload of a command that starts one job, or nil if it also chooses how the job runs.
  func onlyChoice(of command: Invocation) throws(Refusal) -> Bytes? {
    var schedule: Schedule?
    switch command.kind {
    case .executeJob, .enqueue:
      guard try command.overridesNothing else { return nil }
      if command.kind == .enqueue { return try (command.request() as EnqueueRequest).payload }
      return try (command.request() as ExecuteJobRequest).payload
    case .triggerSchedule:
      let request: TriggerScheduleRequest = try command.request()
      guard request.payload.isEmpty else { return request.payload }
      return (try? scheduleIndex(request.schedule)).map { schedules[$0].payload }
    case .createSchedule: schedule = try (command.request() as CreateScheduleRequest).schedule
    case .updateSchedule:
      let request: UpdateScheduleRequest = try command.request()
      guard let new = request.schedule, let index = try? scheduleIndex(new.reference) else { break }
      schedule = try? ScheduleValidation.merge(
        Rendering.definition(of: schedules[index]), new, request.updateMask, at: version)
    default: break
    }
    return schedule.flatMap { $0.priority == 0 && $0.queue.isEmpty ? $0.payload : nil }
  }

  /// Returns the parents and children that `options` name, and all jobs that run as steps of those
  /// children, of the `started` jobs, or of `steps`.
  func flowItems(of started: [String], steps: [FlowStep] = [], _ options: [FlowOptions])
    -> [CommandScope.Item]
  {
    var (items, started) = ([CommandScope.Item](), started)
    var members = options.flatMap(\.plan)
    while let member = members.popLast() {
      members += member.inner
      guard member.kind == .children, let request = try? EnqueueRequest(decoding: member.input)
      else { continue }
      items += running(request.job, in: request.queue)
      started.append(request.job)
    }
    for parent in options.map(\.parent) {
      guard let job = job(ofLive: parent) else { continue }
      items.append(
        CommandScope.Item(
          kind: .execution, name: parent.text, target: jobs.directory.target(of: job)))
    }
    var seen: Set<Int32> = []
    let slots = started.compactMap { jobs.slot(nameOrID: $0) }.filter { seen.insert($0).inserted }
    let steps = steps + slots.flatMap { flowDefinition(of: $0)?.steps ?? [] }
    return items
      + jobsOfSteps(steps).map {
        CommandScope.Item(kind: .job, name: $0, target: target(ofJob: $0), isLookedUp: false)
      }
  }

  /// Returns whether the principal may use a requeue's queue and run all jobs of its flow. Operations
  /// need this check because their step commands have no principal.
  func mayRepeatFlow(of source: RequeueSource, _ principal: String) -> Bool {
    guard access.isOn else { return true }
    let rights = access.rights(of: principal)
    var items = flowItems(of: [source.job.text], [archivedFlow(of: source)])
    items += running(source.job.text, in: source.queue).dropFirst()
    let team = access.teams.owner(of: jobs.directory.target(of: source.job).module) ?? ""
    return items.allSatisfy {
      rights.has(.operator, over: $0.target)
        || $0.kind == .job && mayUseThroughTeam(rights, job: $0.name, only: team)
    }
  }

  func archivedFlow(of source: RequeueSource) -> FlowOptions {
    var options = FlowOptions()
    options.plan = jobs.directory.renamed.current(
      FlowArchive.decode(source.archive) ?? [], in: source.execution)
    return options
  }
}
