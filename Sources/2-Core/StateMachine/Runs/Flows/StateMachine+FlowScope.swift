import Messages
import Units

/// Access control for flows: a principal who starts a flow or defines its steps needs permission to
/// run each of its jobs.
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
    case .requeue: options = try command.decode(RequeueCommand.init).sources.map(\.archivedFlow)
    case .executeJob, .triggerSchedule, .createSchedule, .updateSchedule, .startBackfill: break
    default: return CommandScope([])
    }
    let items = flowItems(of: scope.items.map(\.target.name), steps: steps, options)
    return CommandScope(items.filter { !own.contains($0.name) })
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
    return items
      + jobsOfSteps(steps + slots.flatMap { flowDefinition(of: $0)?.steps ?? [] }).map {
        CommandScope.Item(kind: .job, name: $0, target: target(ofJob: $0), isLookedUp: false)
      }
  }

  /// Returns whether the principal may run all jobs of a requeued flow. Operations need this check
  /// because their step commands have no principal.
  func mayRepeatFlow(of source: RequeueSource, _ principal: String) -> Bool {
    guard access.isOn, version.follows(.flows) else { return true }
    let rights = access.rights(of: principal)
    return flowItems(of: [source.job.text], [source.archivedFlow]).allSatisfy {
      rights.has(.operator, over: $0.target)
    }
  }
}

extension RequeueSource {
  fileprivate var archivedFlow: FlowOptions {
    var options = FlowOptions()
    options.plan = FlowArchive.decode(archive) ?? []
    return options
  }
}
