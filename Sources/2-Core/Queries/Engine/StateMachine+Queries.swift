import Definitions
import Messages
public import StateMachine
public import Units

extension StateMachine {
  /// Answers a query from memory, or returns the reads that it needs.
  ///
  /// - Parameter now: the time on the node's clock. The state's own time does not advance while
  ///   nothing is written, but a job can still become overdue.
  public func begin(_ query: Query, now: Instant = .epoch) -> QueryStep {
    do throws(Failure) {
      let (visibility, now) = (visibility(for: query.principal), max(now, time))
      let first =
        if let runner = RunnerView(query.principal, visibility) {
          try step(query, for: runner, now: now)
        } else { try step(query, visibility, now: now) }
      guard let blocks = query.logBlocks else { return first }
      return first.withMovedLogs(logArchive.buckets.isEmpty ? nil : blocks)
    } catch {
      return .failure(error)
    }
  }

  func step(_ query: Query, _ visibility: Visibility, now: Instant) throws(Failure) -> QueryStep {
    switch query.kind {
    case .getJob:
      let request = try GetJobRequest(decoding: query.body)
      try checkNotRenamed(request.job, visibility.includingRunnableJobs ?? visibility)
      guard shows(job: request.job, to: visibility) else {
        return .refused(.notFound(.job, name: request.job))
      }
      return found({ () throws(Refusal) in try shownJob(request.job) }) {
        var reader = HealthReader(at: now)
        var job = reader.job($0, in: self, visibility)
        job.usedBy = users(ofJob: job.name, visibility)
        return job.encoded()
      }
    case .listJobs: return try listJobs(ListJobsRequest(decoding: query.body), visibility, now: now)
    case .summarizeJobs:
      return try summarizeJobs(SummarizeJobsRequest(decoding: query.body), visibility, now: now)
    case .listJobDays: return try listJobDays(ListJobDaysRequest(decoding: query.body), visibility)
    case .listJobVersions:
      return try listJobVersions(ListJobVersionsRequest(decoding: query.body), visibility)
    case .getJobVersion:
      let request = try GetJobVersionRequest(decoding: query.body)
      return unlessRefused { () throws(Refusal) in try getJobVersion(request, visibility) }
    case .jobRollback:
      let request = try RollbackJobRequest(decoding: query.body)
      return unlessRefused { () throws(Refusal) in try planRollback(request, visibility) }
    case .executionChanges:
      let request = try GetExecutionChangesRequest(decoding: query.body)
      return try ifVisible(execution: request.execution, to: visibility) { () throws(Failure) in
        try executionChanges(request, visibility)
      }
    case .executionDefinition:
      let execution = try Execution(decoding: query.body)
      return try ifVisible(execution: execution.id, to: visibility) { () throws(Failure) in
        try executionDefinition(execution)
      }
    // `Services` has read each source with the caller's permissions.
    case .keptDefinitions: return addKeptDefinitions(to: query.body)
    case .getSchedule:
      let request = try GetScheduleRequest(decoding: query.body)
      guard shows(schedule: request.schedule, to: visibility) else {
        return .refused(.notFound(.schedule, name: request.schedule))
      }
      return found({ () throws(Refusal) in try scheduleIndex(request.schedule) }) {
        Rendering.schedule(self, $0).encoded()
      }
    case .listSchedules:
      return try listSchedules(ListSchedulesRequest(decoding: query.body), visibility)
    case .listSkips: return try listSkips(ListSkipsRequest(decoding: query.body), visibility)
    case .getExecution:
      let request = try GetExecutionRequest(decoding: query.body)
      let step = try ifVisible(execution: request.execution, to: visibility) { () throws(Failure) in
        try getExecution(request)
      }
      return visibility.showsSessions && visibility.renamed.latest.isEmpty
        ? step : step.map { visibility.view(of: $0 as Execution) }
    case .getFlow:
      let request = try GetFlowRequest(decoding: query.body)
      return try ifVisible(execution: request.execution, to: visibility) { () throws(Failure) in
        try getFlow(request, visibility)
      }
    case .getRunPlan:
      return try getRunPlan(GetRunPlanRequest(decoding: query.body), visibility, now: now)
    case .previewRun:
      let request = try PreviewRunRequest(decoding: query.body)
      // A one-off command belongs to no team, so its plan and its errors name every team's hosts.
      if request.command != nil, hasTeams, visibility.isLimited, let caller = query.principal {
        let denial = Denial(caller, access.rights(of: caller), method: "PreviewRun", needs: .viewer)
        return .refused(.denied(denial))
      }
      return previewRun(request, visibility, now: now)
    case .checkWorkspaces:
      return try checkWorkspaces(CheckWorkspacesRequest(decoding: query.body), query.principal)
    case .listChildResults:
      return try listChildResults(ListChildResultsRequest(decoding: query.body), query.principal)
    case .listExecutions:
      return try listExecutions(ListExecutionsRequest(decoding: query.body), visibility)
    case .listOutcomes:
      return try listOutcomes(ListOutcomesRequest(decoding: query.body), visibility)
    case .getOperation:
      return try getOperation(GetOperationRequest(decoding: query.body), query.principal)
    case .listOperations:
      return try listOperations(ListOperationsRequest(decoding: query.body), query.principal)
    case .operationCount: return try countOperation(query.body, principal: query.principal)
    case .listLogs:
      let request = try ListLogsRequest(decoding: query.body)
      return try ifVisible(execution: request.execution, to: visibility) { () throws(Failure) in
        try request.parts ? listJointLog(request, visibility) : listLogs(request)
      }
    case .jointLog:
      let request = try ListLogsRequest(decoding: query.body)
      return try ifVisible(execution: request.execution, to: visibility) { () throws(Failure) in
        try readJointLog(request, visibility) { $0.page.encoded() }
      }
    case .requeueSource, .deletion:
      let request = try GetExecutionRequest(decoding: query.body)
      return try ifVisible(execution: request.execution, to: visibility) { () throws(Failure) in
        try query.kind == .deletion ? deletion(request) : requeueSource(request)
      }
    case .matchingExecutions:
      return try matchingExecutions(Selection(decoding: query.body), visibility)
    case .getQueue:
      let request = try GetQueueRequest(decoding: query.body)
      guard let slot = queues.slot(named: request.queue), visibility.shows(queue: request.queue)
      else { throw .notFound("queue", request.queue) }
      return .answer(QueueDepths.adding(to: [Rendering.queue(self, slot)], in: self)[0].encoded())
    case .listQueues: return try listQueues(ListQueuesRequest(decoding: query.body), visibility)
    case .getCalendar: return getCalendar(try GetCalendarRequest(decoding: query.body), visibility)
    case .listCalendars: return try listCalendars(ListCalendarsRequest(decoding: query.body))
    case .getPool: return getPool(try GetPoolRequest(decoding: query.body), visibility)
    case .listPools: return try listPools(ListPoolsRequest(decoding: query.body), visibility)
    case .listHolds: return try listHolds(ListHoldsRequest(decoding: query.body), visibility)
    case .listFreezes: return try listFreezes(ListFreezesRequest(decoding: query.body))
    // `Services` uses the session ids to add details that only the leader knows, and hides the ids
    // afterwards.
    case .listWorkers: return try listWorkers(ListWorkersRequest(decoding: query.body), visibility)
    case .getWorker:
      let request = try GetWorkerRequest(decoding: query.body)
      return found({ () throws(Refusal) in try workerIndex(request.worker, visibility) }) {
        visibility.view(of: Rendering.worker(self, $0)).encoded()
      }
    case .listHosts: return try listHosts(ListHostsRequest(decoding: query.body), visibility)
    case .getHost: return getHost(try GetHostRequest(decoding: query.body), visibility)
    case .getEvent: return try getAnyEvent(GetEventRequest(decoding: query.body), visibility)
    case .listEvents:
      let request = try ListEventsRequest(decoding: query.body)
      if request.delayed { return try listDelayedEvents(request, visibility) }
      return try listEvents(request, visibility)
    // Subscribers share one read of a range, so each checks the events' visibility before sending
    // them.
    case .eventRange: return try eventRange(query.body)
    case .storedEvents: return StoredEvents.read(query.body, events)
    case .traceEvent: return try trace(TraceEventRequest(decoding: query.body), visibility)
    case .earlyRuns: return findEarlyRuns(query.body)
    case .weeklySummary:
      return weeklySummary(certificates: String(decoding: query.body, as: UTF8.self), at: now)
    case .eventOffsets: return eventOffsets(query.body)
    case .getEventType:
      return getEventType(try GetEventTypeRequest(decoding: query.body), visibility)
    case .listEventTypes:
      return try listEventTypes(ListEventTypesRequest(decoding: query.body), visibility)
    case .getConsumer:
      return getConsumer(try GetConsumerRequest(decoding: query.body), visibility, now: now)
    case .listConsumers:
      return try listConsumers(ListConsumersRequest(decoding: query.body), visibility, now: now)
    case .listDeadEvents:
      return try listDeadEvents(ListDeadLettersRequest(decoding: query.body), visibility)
    case .deliveryPlan: return planDelivery(try FetchRequest(decoding: query.body))
    case .getSecret: return getSecret(try GetSecretRequest(decoding: query.body), query.principal)
    case .listSecrets:
      return try listSecrets(ListSecretsRequest(decoding: query.body), query.principal)
    case .getNoticeSettings: return .answer(notificationState.settings.encoded())
    case .getNoticeChannel:
      return getNoticeChannel(try GetNoticeChannelRequest(decoding: query.body), query.principal)
    case .listNoticeChannels:
      return try listNoticeChannels(
        ListNoticeChannelsRequest(decoding: query.body), query.principal)
    case .listIncidents:
      return try listIncidents(ListIncidentsRequest(decoding: query.body), query.principal)
    case .listSilences:
      return try listSilences(ListSilencesRequest(decoding: query.body), visibility)
    case .listNotices:
      return try listNotices(ListNoticesRequest(decoding: query.body), query.principal)
    case .getModule:
      let request = try GetModuleRequest(decoding: query.body)
      guard shows(module: request.module, to: visibility) else {
        return .refused(.notFound(.module, name: request.module))
      }
      return found({ () throws(Refusal) in try moduleIndex(request.module) }) {
        Rendering.module(modules.modules[$0]).encoded()
      }
    case .rollback:
      let request = try RollbackModuleRequest(decoding: query.body)
      return shows(module: request.module, to: visibility)
        ? rollback(request) : .refused(.notFound(.module, name: request.module))
    case .keyedAnswer: return keyedAnswer(query.body)
    case .knownKeys: return knownKeys(query.body)
    case .listModules: return try listModules(ListModulesRequest(decoding: query.body), visibility)
    case .listTokens: return try listTokens(ListTokensRequest(decoding: query.body))
    case .getIssuer: return getIssuer(try GetIssuerRequest(decoding: query.body))
    case .listIssuers: return try listIssuers(ListIssuersRequest(decoding: query.body))
    case .getTeam: return getTeam(try GetTeamRequest(decoding: query.body), visibility)
    case .listTeams: return try listTeams(ListTeamsRequest(decoding: query.body), visibility)
    case .listBindings: return try listBindings(ListBindingsRequest(decoding: query.body))
    case .logSurvey:
      return LogRound(self)?.survey(settled: Keys.number(query.body) ?? 1, now: now) ?? .answer([])
    case .unmaskedAudit: return MaskAuditCommand.plan()
    case .listAudit:
      return try AuditList.begin(ListAuditEventsRequest(decoding: query.body), auditMasking())
    case .barrier: return .answer([])
    // Uploads and deploys read bundles that no module has yet. `Services` asks `mayDownload` before
    // it sends any contents to a caller.
    case .getBundle:
      let request = try GetBundleRequest(decoding: query.body)
      guard let hash = ContentHash(text: request.hash), let index = modules.bundle(hash) else {
        throw Failure(.notFound, .bundleUnknown, "there is no bundle '\(request.hash)'")
      }
      return .answer(Rendering.bundle(modules.bundles[index]).encoded())
    case .bundleChunk: return try bundleChunk(query.body)
    case .listSettingsHistory:
      return try listSettingsHistory(ListSettingsHistoryRequest(decoding: query.body))
    case .getSettings: return .answer(Rendering.settings(settings).encoded())
    }
  }

  /// Responds with the object that `find` looks up. An unknown name gets the same refusal as in a
  /// command.
  private func found<Found>(
    _ find: () throws(Refusal) -> Found, _ answer: (Found) -> Bytes
  ) -> QueryStep {
    unlessRefused { () throws(Refusal) in .answer(answer(try find())) }
  }

  private func unlessRefused(_ begin: () throws(Refusal) -> QueryStep) -> QueryStep {
    do throws(Refusal) {
      return try begin()
    } catch {
      return .refused(error)
    }
  }

  /// Parses an id in a query. If the id was never assigned, the error quotes the text as it was
  /// written, because the text may be a 13-letter name that only looks like an id.
  func queriedID(_ text: String, _ field: String, _ kind: String) throws(Failure) -> RecordID {
    guard let id = RecordID(text: text), id != .none else {
      throw .field(
        field, .idInvalid, "invalid ID '\(text.prefix(40))': must be 13 characters from 0-9 and A-Z"
      )
    }
    guard id.index <= index else { throw .notFound(kind, text) }
    return id
  }

  func label(_ field: String, _ labels: [Label]) -> Filter.Value {
    let key = field.dropFirst("labels.".count)
    return labels.first { $0.key == key }.map { .text($0.value) } ?? .none
  }
}
