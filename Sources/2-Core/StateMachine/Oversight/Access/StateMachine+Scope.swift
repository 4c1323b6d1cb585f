package import Definitions
import Messages
package import Units

/// Finds the records that a command touches. An unknown name gets the cluster as its target, which
/// no narrowed binding covers.
extension StateMachine {
  typealias Item = CommandScope.Item

  /// The switch has no default, so a new command kind does not compile until its scope is defined
  /// here.
  func scope(of command: Invocation) throws(Refusal) -> CommandScope {
    func read<Request: WireMessage>(_: Request.Type) throws(Refusal) -> Request {
      try command.request()
    }
    let items: [Item]
    switch command.kind {
    case .createJob:
      let job = try read(CreateJobRequest.self).job ?? Job()
      return CommandScope(defining(job)).adding(codeItems(from: nil, to: job))
    case .updateJob, .rollbackJob:
      var request = try read(UpdateJobRequest.self)
      if command.kind == .rollbackJob { request = converted(rollback: request) }
      return CommandScope(updating(request)).adding(
        codeItems(of: request) + scheduleItems(of: command))
    case .renameJob: return scope(renaming: try read(RenameJobRequest.self))
    case .deleteJob:
      let name = try read(DeleteJobRequest.self).job
      items = [removing(jobs.slot(nameOrID: name).map { [$0] } ?? [], item(job: name))]
    case .enableJob: items = [item(job: try read(EnableJobRequest.self).job)]
    case .disableJob: items = [item(job: try read(DisableJobRequest.self).job)]
    case .applyJobs:
      let request = try read(ApplyJobsRequest.self)
      return CommandScope(applying(request)).adding(
        codeItems(of: request) + scheduleItems(of: command))

    case .createSchedule:
      let schedule = try read(CreateScheduleRequest.self).schedule ?? Schedule()
      return CommandScope(
        running(schedule.job, in: schedule.queue), subject: "\(schedule.job)/\(schedule.name)")
    case .updateSchedule:
      let schedule = try read(UpdateScheduleRequest.self).schedule ?? Schedule()
      return scope(schedule: schedule.reference, movedTo: schedule.queue)
    case .deleteSchedule: return scope(schedule: try read(DeleteScheduleRequest.self).schedule)
    case .pauseSchedule: return scope(schedule: try read(PauseScheduleRequest.self).schedule)
    case .resumeSchedule: return scope(schedule: try read(ResumeScheduleRequest.self).schedule)
    case .triggerSchedule: return scope(schedule: try read(TriggerScheduleRequest.self).schedule)
    case .dismissTimes: return scope(schedule: try read(DismissScheduledTimesRequest.self).schedule)
    case .skipDueTimes: return scope(schedule: try read(SkipDueTimesRequest.self).schedule)

    case .executeJob:
      let request = try read(ExecuteJobRequest.self)
      items = running(request.job, in: request.queue)
    case .enqueue:
      let request = try read(EnqueueRequest.self)
      items = running(request.job, in: request.queue)
    case .enqueueBatch:
      items = try read(EnqueueBatchRequest.self).requests.flatMap { running($0.job, in: $0.queue) }
    case .enqueueItems:
      let shapes = try command.decode(EnqueueItemsCommand.init).shapes
      items = shapes.flatMap { running($0.job, in: $0.queue) }
    case .runCommand: return oneOffScope
    case .approveExecution: return scope(deciding: try read(ApproveExecutionRequest.self).execution)
    case .refuseExecution: return scope(deciding: try read(RefuseExecutionRequest.self).execution)
    case .cancelExecution:
      let text = try read(CancelExecutionRequest.self).execution
      // An execution that is not live gets the same refusal for every caller, whether or not it
      // ever existed.
      items =
        RecordID(text: text).flatMap { job(ofLive: $0) }.map { [item(execution: text, of: $0)] }
        ?? []
    case .abandonExecution:
      let request = try read(AbandonExecutionRequest.self)
      let text = request.execution
      let job = RecordID(text: text).flatMap { self.job(ofLive: $0) }
      return CommandScope(
        job.map { [item(execution: text, of: $0)] } ?? [],
        subject: text + (request.cancel ? " cancel=true" : "")
          + (request.force ? " force=true" : ""))
    case .deleteExecution:
      let ended = try command.decode(RetainCommand.init).executions
      items = ended.map { item(execution: $0.execution.text, of: $0.job) }
    case .requeue:
      let sources = try command.decode(RequeueCommand.init).sources
      let queues = sources.flatMap { running($0.job.text, in: $0.queue).dropFirst() }
      items = sources.map { item(execution: $0.execution.text, of: $0.job) } + queues
    case .discardExecutions:
      let ids = try read(DiscardExecutionsRequest.self).selection?.ids ?? []
      items = ids.prefix(RequeueCommand.maximum).map { text in
        item(execution: text, of: RecordID(text: text).flatMap { deadLetters.job(of: $0) })
      }

    case .startCancel, .startDiscard, .startRequeue, .startPurge, .startReprioritize,
      .startBackfill, .startReplay, .startRequeueEvents, .startDiscardEvents:
      return scope(of: try command.decode(StartOperationCommand.init).spec)
    case .cancelOperation:
      let text = try read(CancelOperationRequest.self).operation
      let isOwn = RecordID(text: text).flatMap { operations[$0] }?.creator == command.principal
      let isForeign = !isOwn && !access.rights(of: command.principal).hasEverywhere(.operator)
      return CommandScope(
        isForeign ? [Item(kind: .operation, name: text, target: .cluster)] : [], subject: text)

    // A worker's permissions follow from its session. See `StateMachine+SessionOwners`.
    case .openSession:
      return CommandScope([], subject: try read(OpenSessionRequest.self).hello?.name)
    case .claimSession: return CommandScope([], subject: workerName(command.item.session))
    case .closeSession:
      let session = try sessionID(command, try read(CloseSessionRequest.self).session)
      return CommandScope([], subject: workerName(session))
    // These need no audit event, because the attempt's record names the worker and the session.
    case .complete, .fail, .appendLogs, .reportProgress, .extendLease, .setCapabilities:
      return CommandScope([], subject: nil)
    case .reportRun:
      // A wrapper discards the reports of a job that is not found, but keeps those that are denied.
      var item = item(job: try read(ReportRunRequest.self).job)
      item.isLookedUp = false
      return CommandScope([item], subject: nil)
    case .resumeHost: return .cluster(try read(ResumeHostRequest.self).host)
    case .drainHost:
      let request = try read(DrainHostRequest.self)
      return .cluster(
        request.host + (request.untilTime.map { " for=\($0.seconds - time.seconds)s" } ?? ""))
    case .addHost:
      let request = try read(AddHostRequest.self)
      return .cluster(request.host + (request.owners.map { " " + subject($0) } ?? ""))
    case .forgetHost:
      let name = try read(ForgetHostRequest.self).host
      var whole = CommandScope.cluster(name)
      if hosts.added[name] != nil { whole.items[0].role = .admin }
      return whole
    case .drainWorker:
      let request = try read(DrainWorkerRequest.self)
      return .cluster(request.worker + (request.undo ? " undo=true" : ""))

    case .cancelEvent: return scope(delayedEvent: try read(CancelEventRequest.self).event)
    case .callHook: return scope(of: try read(CallHookRequest.self))
    case .publishEvents:
      items = try read(PublishEventsRequest.self).events.map {
        Item(kind: .event, name: $0.name, target: AccessTarget(name: $0.name), isLookedUp: false)
      }

    case .createEventType:
      let name = try read(CreateEventTypeRequest.self).eventType?.name ?? ""
      return scope(eventType: name, isNew: true)
    case .updateEventType:
      return scope(eventType: try read(UpdateEventTypeRequest.self).eventType?.nameOrID ?? "")
    case .deleteEventType: return scope(eventType: try read(DeleteEventTypeRequest.self).eventType)

    case .createConsumer:
      return scope(creating: try read(CreateConsumerRequest.self).consumer ?? Consumer())
    case .updateConsumer: return scope(updating: try read(UpdateConsumerRequest.self))
    case .deleteConsumer: return scope(consumer: try read(DeleteConsumerRequest.self).consumer)
    case .pauseConsumer: return scope(consumer: try read(PauseConsumerRequest.self).consumer)
    case .resumeConsumer: return scope(consumer: try read(ResumeConsumerRequest.self).consumer)
    case .seekConsumer: return scope(consumer: try read(SeekConsumerRequest.self).consumer)
    case .acknowledge: return scope(receiving: try read(AcknowledgeRequest.self).consumer)
    case .reject: return scope(receiving: try read(RejectRequest.self).consumer)
    case .releaseDeliveries:
      return scope(receiving: try read(ReleaseDeliveriesRequest.self).consumer)
    case .extendDeliveries: return scope(receiving: try read(ExtendDeliveriesRequest.self).consumer)

    case .acknowledgeIncident:
      return scope(of: try read(AcknowledgeIncidentRequest.self))
    case .createSilence:
      return scope(creating: try read(CreateSilenceRequest.self).silence ?? Silence())
    case .deleteSilence: return scope(silence: try read(DeleteSilenceRequest.self).silence)

    case .updateNoticeSettings:
      return .cluster(try read(UpdateNoticeSettingsRequest.self).updateMask.joined(separator: ", "))
    case .createNoticeChannel:
      return .cluster(try read(CreateNoticeChannelRequest.self).channel?.name ?? "")
    case .updateNoticeChannel:
      return .cluster(try read(UpdateNoticeChannelRequest.self).channel?.name ?? "")
    case .deleteNoticeChannel: return .cluster(try read(DeleteNoticeChannelRequest.self).channel)
    case .discardNotices: return .cluster(try read(DiscardNoticesRequest.self).recipient)
    case .sealNotices, .settleNotices, .recordHeartbeat, .recordFindings, .decideAlerts:
      return .cluster()

    case .createSecret:
      let secret = try read(CreateSecretRequest.self).secret
      return scope(secret: secret?.name ?? "", secret)
    case .updateSecret:
      let request = try read(UpdateSecretRequest.self)
      return scope(secret: request.secret?.name ?? "", request.secret, mask: request.updateMask)
    case .deleteSecret: return scope(secret: secretName(try read(DeleteSecretRequest.self).secret))
    case .resealSecrets:
      return .cluster(try command.decode(ResealCommand.init(decoding:)).key.description)
    // This command requires the caller's own session, and writes its own audit event for each
    // secret.
    case .resolveSecrets: return CommandScope([], subject: nil)

    case .putBundleChunk:
      // A bundle has no effect until a module refers to it.
      let chunk = try command.decode(BundleChunkCommand.init)
      return CommandScope([], subject: chunk.isLast ? chunk.bundle.description : nil)
    case .applyModule:
      let manifest = try manifest(of: read(ApplyModuleRequest.self))
      let module = Item.changing(module: manifest.name)
      let declared = manifest.handlers.map(\.definition) + manifest.subscriptions.map(\.definition)
      return CommandScope(
        [module] + movedJobs(of: manifest.name) + declared.flatMap { replacing($0.name) }
          + scopeItems(emittersOf: manifest)
          + approvalItems(deploying: declared, in: manifest.name),
        subject: "\(manifest.name) version=\(manifest.release)")
    case .enableModule:
      let name = try read(EnableModuleRequest.self).module
      let module = modules.index(nameOrID: name).map { modules.modules[$0] } ?? ModuleState()
      let foreign = module.definitions.filter {
        jobs.slot(named: $0.name).map { jobs[job: $0].isDeclared(by: module.id) } == false
      }
      return scope(module: name, and: module.definitions.flatMap { replacing($0.name) })
        .adding(approvalItems(deploying: foreign, in: module.name))
    case .disableModule: return scope(module: try read(DisableModuleRequest.self).module)
    case .deleteModule: return scope(deletingModule: try read(DeleteModuleRequest.self).module)

    case .updateQueue: items = [item(queue: try read(UpdateQueueRequest.self).queue?.name ?? "")]
    case .pauseQueue: items = [item(queue: try read(PauseQueueRequest.self).queue)]
    case .resumeQueue: items = [item(queue: try read(ResumeQueueRequest.self).queue)]
    case .createCalendar:
      return scope(calendar: try read(CreateCalendarRequest.self).calendar?.name ?? "")
    case .updateCalendar:
      return scope(calendar: try read(UpdateCalendarRequest.self).calendar?.name ?? "")
    case .deleteCalendar: return scope(calendar: try read(DeleteCalendarRequest.self).calendar)
    case .createPool:
      return scope(pool: try read(CreatePoolRequest.self).pool?.name ?? "", isNew: true)
    case .updatePool: return scope(pool: try read(UpdatePoolRequest.self).pool?.name ?? "")
    case .deletePool: return scope(pool: try read(DeletePoolRequest.self).pool)
    case .releaseHold: return scope(hold: try read(ReleaseHoldRequest.self).hold)
    case .freeze: return .cluster(subject(try read(FreezeRequest.self)))
    case .unfreeze: return .cluster(try read(UnfreezeRequest.self).freeze.prefix(bytes: 64))

    case .createToken:
      let request = try read(CreateTokenRequest.self)
      return .cluster(subject(request.binding, holder: request.token?.principal))
    case .createBinding: return .cluster(subject(try read(CreateBindingRequest.self).binding))
    case .rotateToken: return .cluster(subject(token: try read(RotateTokenRequest.self).token))
    case .revokeToken:
      let request = try read(RevokeTokenRequest.self)
      return .cluster(request.token.isEmpty ? request.principal : subject(token: request.token))
    case .renewToken: return .cluster()
    case .enrol:
      switch try command.decode(EnrolCommand.init) {
      case .members(let nodes):
        return CommandScope([], subject: nodes.map(\.name).joined(separator: " "))
      case .ticket(let ticket, let key):
        let name = access.token(.ticket(ticket))?.principal ?? ""
        return CommandScope([], subject: "\(name) \(Credential.subject(ofKey: key))")
      }
    case .signIn, .signOut:
      let request = try command.decode(SignInCommand.init)
      let shown = request.credential.flatMap { access.token($0) }.map { " token=\($0.id)" } ?? ""
      let kind = request.isTicket ? " ticket=true" : request.loginStart == nil ? "" : " login=true"
      return CommandScope([], subject: command.principal + shown + kind)
    case .setLockOut:
      let request = try read(SetLockOutRequest.self)
      return .cluster("\(request.principal) locked=\(request.locked)")
    case .exchangeToken:
      let request = try command.decode(ExchangeTokenCommand.init)
      let groups = request.secretHash.isEmpty ? ["groups=none"] : request.groups
      return CommandScope([], subject: ([command.principal] + groups).joined(separator: ", "))
    case .createIssuer:
      let issuer = try read(CreateIssuerRequest.self).issuer ?? Issuer()
      return .cluster("\(issuer.name) url=\(issuer.url)")
    case .updateIssuer: return .cluster(try read(UpdateIssuerRequest.self).issuer?.name ?? "")
    case .deleteIssuer: return .cluster(try read(DeleteIssuerRequest.self).issuer)
    case .createTeam: return .cluster(subject(try read(CreateTeamRequest.self).team ?? Team()))
    case .updateTeam:
      let request = try read(UpdateTeamRequest.self)
      return .cluster(subject(request.team ?? Team(), mask: request.updateMask))
    case .deleteTeam: return .cluster(try read(DeleteTeamRequest.self).team)
    case .assignHost:
      let request = try read(AssignHostRequest.self)
      return .cluster("\(request.host) \(subject(request.owners.orEmpty))")
    case .recordSync:
      let name = try read(RecordSyncRequest.self).team
      var item = Item(kind: .team, name: name, target: AccessTarget(team: name))
      let grants = access.rights(of: command.principal).grants
      if grants.contains(where: { $0.owner == TeamName.owner(ofFilesOf: name) }) {
        item.role = .syncer
      } else if !access.members(of: name, as: .syncer).isEmpty {
        item.role = .admin
      }
      return CommandScope([item], subject: nil)
    case .deleteBinding: return .cluster(try read(DeleteBindingRequest.self).binding)
    case .enableAccess: return .cluster(try read(EnableAccessRequest.self).principal)
    case .updateSettings:
      let request = try read(UpdateSettingsRequest.self)
      let age =
        request.settings?.auditAge.map { ["audit_age=\($0.milliseconds / 3_600_000)h"] } ?? []
      let others = request.updateMask.filter { age.isEmpty || $0 != "audit_age" }
      return .cluster((age + others).joined(separator: ", "))
    case .confirmTime:
      let target = ConfirmTimeCommand(command.item.body)?.time ?? .epoch
      return .cluster(target == .epoch ? "" : "from=\(time) to=\(target)")
    case .disableAccess, .setZones, .release, .check, .fire, .setNextDue, .planWindow, .grant,
      .fillGaps, .seedTimes, .recordVerdicts, .recordHealth, .recordRejection, .returnLeases,
      .timeoutAttempts, .retain,
      .clean, .tick,
      .sessionLost, .endSilence, .setMember, .recover, .raiseVersion, .convert, .recordAudit,
      .maskAudit, .archiveLogs, .operationStep, .deliver, .countBacklog:
      return .cluster()
    }
    return CommandScope(items)
  }

  // MARK: Jobs

  package func target(ofJob text: String) -> AccessTarget {
    jobs.slot(nameOrID: text).map { jobs.directory.target(of: jobs[job: $0].id) } ?? .cluster
  }

  func item(job text: String) -> Item {
    Item(kind: .job, name: text, target: target(ofJob: text))
  }

  func running(_ job: String, in queue: String) -> [CommandScope.Item] {
    let own = item(job: job)
    guard !queue.isEmpty, queue != own.target.queue else { return [own] }
    var moved = Item(kind: .queue, name: queue, target: own.target, isLookedUp: false)
    moved.target.queue = queue
    return [own, moved]
  }

  func defining(_ job: Job) -> [Item] {
    let target = AccessTarget(
      module: item(module: job.module).target.module,
      queue: job.queue.isEmpty ? JobDefinition().queue : job.queue, name: job.name)
    return [Item(kind: .job, name: job.name, target: target, isLookedUp: false)]
      + replacing(job.name)
  }

  /// Returns the existing job with this name, if any. Even creating a job can change an existing
  /// one, because a suspended job is replaced.
  private func replacing(_ name: String) -> [Item] {
    guard jobs.slot(named: name) != nil else { return [] }
    return [Item(kind: .job, name: name, target: target(ofJob: name), isLookedUp: false)]
  }

  private func updating(_ request: UpdateJobRequest) -> [Item] {
    let new = request.job ?? Job()
    let before = item(job: new.name.isEmpty ? new.id : new.name)
    let old = Job(module: before.target.module, queue: before.target.queue)
    var merged = (try? JobValidation.merge(old, new, request.updateMask, at: version)) ?? old
    merged.name = before.target.name
    return [before] + defining(merged)
  }

  private func applying(_ request: ApplyJobsRequest) -> [Item] {
    let defined = request.jobs.prefix(StateMachine.maxJobs)
    let restored = defined.compactMap { restoredJob(named: $0.name, by: request) }
    return defined.flatMap { defining($0) }
      + (prunedJobs(request) + restored).map { removing([$0], unnamedItem(of: $0, role: .admin)) }
  }

  /// A team's operators may remove its jobs, but must not evade an approval by recreating a job.
  func removing(_ slots: [Int32], _ item: Item) -> Item {
    var item = item
    item.isOpenToTeam = slots.allSatisfy { requestRules(of: $0)?.approval == nil }
    if !item.isOpenToTeam, access.teams.owner(of: item.target.module) != nil {
      item.rule = .approvedJob
    }
    return item
  }

  /// The refusal must not name a job that the caller may not see.
  func unnamedItem(of job: Int32, role: Access.Role? = nil) -> CommandScope.Item {
    let target = jobs.directory.target(of: jobs[job: job].id)
    return Item(kind: .job, name: "", target: target, isLookedUp: false, role: role)
  }

  /// Changing a schedule with its own queue requires the same right as enqueuing into that queue.
  private func scheduleItems(of command: Invocation) -> [Item] {
    guard let set = scheduleSet(of: command) else { return [] }
    let sets = Dictionary(grouping: set, by: \.job)
    let defined =
      command.kind == .applyJobs
      ? (try? ApplyJobsRequest(decoding: command.item.body))?.jobs
      : (try? JobRollback(command))?.update.job.map { [$0] }
    return (defined ?? []).prefix(StateMachine.maxJobs).flatMap { job -> [Item] in
      let ids = jobs.slot(named: job.name).map { jobs[job: $0].schedules } ?? []
      let old = ids.prefix(ScheduleSetPlan.maxSchedules).compactMap { schedule($0)?.options.queue }
      return (sets[job.name, default: []].map(\.queue) + old).filter { !$0.isEmpty }.map { queue in
        var target = defining(job)[0].target
        target.queue = queue
        return Item(kind: .queue, name: queue, target: target, isLookedUp: false)
      }
    }
  }

  // MARK: Other records

  package func job(ofLive execution: RecordID) -> RecordID? {
    executions.slot(of: execution).map { jobs[job: executions[$0].job].id }
  }

  private func item(execution: String, of job: RecordID?) -> Item {
    Item(kind: .execution, name: execution, target: jobs.directory.target(of: job ?? .none))
  }

  /// The scope does not list executions, because each step of the operation checks the rights over
  /// the executions that it touches.
  private func scope(of spec: OperationSpec) -> CommandScope {
    var items: [Item] = []
    if spec.kind == .purge || spec.kind == .reprioritize { items = [item(queue: spec.subject)] }
    if spec.kind == .backfill { items = scope(schedule: spec.backfill.schedule.text).items }
    if let events = spec.events { items = scope(of: events.target, named: spec.subject).items }
    let named = spec.ids.prefix(3).map(\.text) + (spec.ids.count > 3 ? ["…"] : [])
    let parts = [spec.subject, spec.filter.prefix(bytes: 256)].filter { !$0.isEmpty } + named
    return CommandScope(items, subject: parts.joined(separator: ", "))
  }

  private func scope(schedule text: String, movedTo queue: String = "") -> CommandScope {
    let index = try? scheduleIndex(text)
    let target = jobs.directory.target(of: index.map { schedules[$0].job } ?? .none)
    // Giving a schedule its own queue requires the same right as enqueuing into that queue.
    let named = index.map { [schedules[$0].options.queue, queue] } ?? []
    return CommandScope(
      [Item(kind: .schedule, name: text, target: target)]
        + named.flatMap { running(target.name, in: $0).dropFirst() },
      subject: index.map { "\(target.name)/\(schedules[$0].name)" })
  }

  private func scope(module text: String, and others: [Item] = []) -> CommandScope {
    CommandScope([item(module: text)] + movedJobs(of: text) + others, subject: text)
  }

  func scope(deletingModule text: String) -> CommandScope {
    var whole = scope(module: text)
    let own =
      hasTeams ? jobs.order.filter { module(ofJob: $0) == whole.items[0].target.module } : []
    whole.items = whole.items.map { removing(own, $0) }
    return whole
  }

  /// Returns the jobs that a module registered and that an update has since moved to another
  /// module. They are still suspended and deleted with the original module.
  private func movedJobs(of text: String) -> [Item] {
    guard let index = modules.index(nameOrID: text) else { return [] }
    let (id, name) = (modules.modules[index].id, modules.modules[index].name)
    return jobs.order.filter { jobs[job: $0].module == id }
      .map { unnamedItem(of: $0) }.filter { $0.target.module != name }
  }

  private func item(module text: String) -> Item {
    let name = modules.index(nameOrID: text).map { modules.modules[$0].name } ?? text
    return Item(kind: .module, name: text, target: AccessTarget(module: name))
  }

  /// A queue is not looked up, because the first request that names it creates it.
  func item(queue name: String) -> CommandScope.Item {
    Item(kind: .queue, name: name, target: AccessTarget(queue: name), isLookedUp: false)
  }

  private func workerName(_ session: RecordID) -> String? {
    sessions.index(of: session).map { sessions[$0].name }
  }
}
