import Messages
import StateMachine
import Units

/// Release 0.1.0 logged every request, and rejected the fields that it did not support in apply.
extension EarlierRefusals {
  func rejectsInFirstRelease(_ kind: CommandKind, in machine: StateMachine) -> Bool {
    setsUnsupportedField(kind) || namesDeletedJob(kind, machine) || exceedsEntry(kind, machine)
  }

  private func setsUnsupportedField(_ kind: CommandKind) -> Bool {
    // Some of the fields have since been deleted from the messages, so only their numbers remain.
    func sets(_ numbers: [Int], in views: [WireView]) -> Bool {
      views.joined().contains {
        numbers.contains($0.number) && ($0.content != nil || $0.value != 0)
      }
    }
    let body = WireView(Bytes(item.body))
    return switch kind {
    case .enqueue: request(EnqueueRequest.self, isUnsupported)
    case .enqueueBatch:
      request(EnqueueBatchRequest.self) { $0.requests.contains(where: isUnsupported) }
    case .executeJob: request(ExecuteJobRequest.self) { isUnsupported($0.placement, $0.target) }
    case .cancelExecution:
      request(CancelExecutionRequest.self) { $0.grace != nil } || sets([4], in: [body])
    case .createJob: request(CreateJobRequest.self) { $0.job.map(isUnsupported) ?? false }
    case .updateJob: request(UpdateJobRequest.self) { $0.job.map(isUnsupported) ?? false }
    case .applyJobs: request(ApplyJobsRequest.self) { $0.jobs.contains(where: isUnsupported) }
    case .createSchedule:
      request(CreateScheduleRequest.self) { $0.schedule.map(isUnsupported) ?? false }
    case .updateSchedule:
      request(UpdateScheduleRequest.self) { $0.schedule.map(isUnsupported) ?? false }
    case .pauseSchedule: request(PauseScheduleRequest.self) { $0.untilTime != nil }
    case .updateQueue:
      request(UpdateQueueRequest.self) { $0.queue.map(isUnsupported) ?? false }
        || sets([12], in: body.messages(1))
    case .pauseQueue: request(PauseQueueRequest.self) { $0.untilTime != nil }
    case .updateSettings:
      request(UpdateSettingsRequest.self) { $0.settings.map(isUnsupported) ?? false }
        || sets([7, 8, 9, 10, 24, 29, 30, 31, 33, 34, 35, 36, 37, 41], in: body.messages(1))
    case .release: request(ReleaseRequest.self) { $0.validateOnly || $0.makeUp != .unspecified }
    case .publishEvents: request(PublishEventsRequest.self) { isDelayed($0.events) }
    case .complete: request(CompleteExecutionRequest.self) { isDelayed($0.complete?.events ?? []) }
    case .fail:
      request(FailExecutionRequest.self) {
        $0.fail.map { !$0.result.isEmpty || !$0.events.isEmpty } ?? false
      }
    case .appendLogs:
      request(AppendLogsRequest.self) {
        $0.chunk.map { $0.compression != .unspecified && $0.compression != .none } ?? false
      }
    default: false
    }
  }

  private func isDelayed(_ events: [EventDraft]) -> Bool {
    events.contains { $0.notBeforeTime != nil }
  }

  private func isUnsupported(_ placement: Placement?, _ target: Target?) -> Bool {
    placement ?? Placement() != Placement() || ![.unspecified, .one].contains(target?.mode ?? .one)
  }

  private func isUnsupported(_ request: EnqueueRequest) -> Bool {
    let rule = request.deduplication ?? Deduplication()
    return [
      !request.concurrencyKey.isEmpty, !request.fairnessKey.isEmpty, request.fairnessWeight != 0,
      request.finishByTime != nil, request.retry != nil, request.timeouts != nil,
      !request.pools.isEmpty, !request.parent.isEmpty, !request.children.isEmpty,
      isUnsupported(request.placement, request.target), rule.window != nil,
      !rule.keyPointer.isEmpty,
      ![.unspecified, .keep, .refuse].contains(rule.conflict),
    ].contains(true)
  }

  private func isUnsupported(_ job: Job) -> Bool {
    let (timeouts, retry) = (job.timeouts ?? Timeouts(), job.retry ?? RetryPolicy())
    return [
      job.rate != nil, job.deduplication != nil, isUnsupported(job.placement, job.target),
      !job.payloadSchema.isEmpty, job.approval != nil, job.retention != nil, !job.secrets.isEmpty,
      !job.pools.isEmpty, !job.fairnessPointer.isEmpty, job.fairnessWeight != 0, job.logs != nil,
      job.concurrency?.limitPerKey ?? 0 != 0, timeouts.total != nil, timeouts.progress != nil,
      timeouts.finishWithin != nil, timeouts.killGrace != nil, retry.multiplierPermille != 0,
      retry.lostLimit != 0, !retry.finalExitCodes.isEmpty,
    ].contains(true)
  }

  private func isUnsupported(_ schedule: Schedule) -> Bool {
    !schedule.exclusions.isEmpty || !schedule.calendars.isEmpty || schedule.pauseOnFailure
      || !schedule.queue.isEmpty || schedule.priority != 0
  }

  private func isUnsupported(_ queue: Queue) -> Bool {
    queue.rate != nil || !queue.weights.isEmpty || !queue.windows.isEmpty
      || queue.depthLimitPerKey != 0 || queue.concurrencyPerKey != 0
  }

  private func isUnsupported(_ settings: Settings) -> Bool {
    let counts = [
      settings.retention?.completed, settings.retention?.failed, settings.eventRetention,
    ]
    return [
      settings.flowDepth != 0, settings.flowWidth != 0, settings.consumers != 0,
      counts.contains { $0?.count ?? 0 != 0 }, settings.retention?.cancelled != nil,
      settings.auditAge != nil, !settings.redactionRules.isEmpty, settings.eventsMustBeDeclared,
    ].contains(true)
  }

  /// A deleted job that still had live executions could not be changed or deleted again.
  private func namesDeletedJob(_ kind: CommandKind, _ machine: StateMachine) -> Bool {
    [.enableJob, .disableJob, .deleteJob].contains(kind)
      && machine.outline(ofJob: WireView(Bytes(item.body)).text(1))?.isDeleting == true
  }

  /// The release reserved more record IDs for a change of many jobs than today's rules do.
  private func exceedsEntry(_ kind: CommandKind, _ machine: StateMachine) -> Bool {
    let body = WireView(Bytes(item.body))
    var events = 0
    switch kind {
    case .applyJobs: events = 4 * ((try? ApplyJobsRequest(decoding: item.body))?.jobs.count ?? 0)
    case .deleteJob: events = machine.outline(ofJob: body.text(1))?.schedules ?? 0
    case .enableModule, .disableModule:
      guard let module = machine.outline(ofModule: body.text(1)),
        module.isEnabled == (kind == .disableModule)
      else { return false }
      events = 4 * (module.isEnabled ? module.jobs : module.declared)
    case .applyModule:
      guard let request = try? ApplyModuleRequest(decoding: item.body),
        let (name, jobs) = machine.handlers(declaredBy: request)
      else { return false }
      let module = machine.outline(ofModule: name)
      if request.enable || module?.isEnabled == true {
        events = 4 * (jobs.count + (module?.jobs ?? 0))
      }
    default: return false
    }
    return !machine.hasRoom(forEvents: events)
  }
}
