import Messages
import Units

extension Version2 {
  /// Decodes a request as 0.1.0 does. A leader that runs it logs what newer clients send, and ignores
  /// fields that it does not know.
  private func read<Request: WireMessage>(
    _ type: Request.Type, _ body: ArraySlice<UInt8>
  ) throws(Failure) -> Request {
    try Request(decoding: type.rules.known(Bytes(body), at: Version2.last))
  }

  /// Applies a client's request. Its bytes are decoded here, once.
  mutating func performRequest(
    _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Failure) -> CommandOutcome {
    let body = command.item.body
    switch command.kind {
    // The most frequent ones first.
    case .enqueue: return try enqueue(read(EnqueueRequest.self, body), command, &output)
    case .complete:
      return try complete(read(CompleteExecutionRequest.self, body), command, &output)
    case .fail: return try fail(read(FailExecutionRequest.self, body), command, &output)
    case .enqueueBatch:
      return try enqueueBatch(read(EnqueueBatchRequest.self, body), command, &output)
    case .appendLogs: return try appendLogs(read(AppendLogsRequest.self, body), command, &output)
    case .reportProgress:
      return try reportProgress(read(ReportProgressRequest.self, body), command, &output)
    case .extendLease: return try extendLease(read(ExtendLeaseRequest.self, body), command, &output)
    case .publishEvents:
      return try publishEvents(read(PublishEventsRequest.self, body), command, &output)
    case .openSession: return try openSession(read(OpenSessionRequest.self, body), command, &output)
    case .closeSession:
      return try closeSession(read(CloseSessionRequest.self, body), command, &output)
    case .drainWorker: return try drainWorker(read(DrainWorkerRequest.self, body), &output)
    default: return try performDefinition(command, &output)
    }
  }

  private mutating func performDefinition(
    _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Failure) -> CommandOutcome {
    let body = command.item.body
    switch command.kind {
    case .createJob: return try createJob(read(CreateJobRequest.self, body), command, &output)
    case .updateJob: return try updateJob(read(UpdateJobRequest.self, body), command, &output)
    case .deleteJob: return try deleteJob(read(DeleteJobRequest.self, body), command, &output)
    case .enableJob:
      let request = try read(EnableJobRequest.self, body)
      return try setEnabled(request.job, request.expectedVersion, true, command, &output)
    case .disableJob:
      let request = try read(DisableJobRequest.self, body)
      try Bounds.check(text: request.note, "note")
      return try setEnabled(request.job, request.expectedVersion, false, command, &output)
    case .executeJob: return try executeJob(read(ExecuteJobRequest.self, body), command, &output)
    case .applyJobs: return try applyJobs(read(ApplyJobsRequest.self, body), command, &output)
    case .createSchedule:
      return try createSchedule(read(CreateScheduleRequest.self, body), command, &output)
    case .updateSchedule:
      return try updateSchedule(read(UpdateScheduleRequest.self, body), command, &output)
    case .deleteSchedule:
      return try deleteSchedule(read(DeleteScheduleRequest.self, body), command, &output)
    case .pauseSchedule:
      return try pauseSchedule(read(PauseScheduleRequest.self, body), command, &output)
    case .resumeSchedule:
      return try resumeSchedule(read(ResumeScheduleRequest.self, body), command, &output)
    case .triggerSchedule:
      return try triggerSchedule(read(TriggerScheduleRequest.self, body), &output)
    default: return try performAdministration(command, &output)
    }
  }

  private mutating func performAdministration(
    _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Failure) -> CommandOutcome {
    let body = command.item.body
    switch command.kind {
    case .cancelExecution:
      return try cancelExecution(read(CancelExecutionRequest.self, body), command, &output)
    case .deleteExecution:
      return try deleteExecution(unwrap(RetainCommand(body), command.kind), &output)
    case .requeue:
      return try requeueExecutions(unwrap(RequeueCommand(body), command.kind), command, &output)
    case .discardExecutions:
      // 0.1.0 knows every field of it, although it serves no such call.
      return try discardExecutions(DiscardExecutionsRequest(decoding: body), &output)
    case .putBundleChunk:
      return try putBundleChunk(unwrap(BundleChunkCommand(body), command.kind), &output)
    case .applyModule: return try applyModule(read(ApplyModuleRequest.self, body), command, &output)
    case .enableModule:
      let request = try read(EnableModuleRequest.self, body)
      return try setModuleEnabled(request.module, request.expectedVersion, true, command, &output)
    case .disableModule:
      let request = try read(DisableModuleRequest.self, body)
      return try setModuleEnabled(request.module, request.expectedVersion, false, command, &output)
    case .deleteModule:
      return try deleteModule(read(DeleteModuleRequest.self, body), command, &output)
    case .updateQueue: return try updateQueue(read(UpdateQueueRequest.self, body), command, &output)
    case .pauseQueue: return try pauseQueue(read(PauseQueueRequest.self, body), command, &output)
    case .resumeQueue: return try resumeQueue(read(ResumeQueueRequest.self, body), command, &output)
    case .updateSettings:
      // 0.1.0 knows every field of it, and refuses those that later versions act on.
      return try updateSettings(UpdateSettingsRequest(decoding: body), command, &output)
    case .release: return try release(read(ReleaseRequest.self, body), command, &output)
    default:
      throw Failure(
        .unimplemented, .unimplemented, "\(command.kind) is not known to machine version 1")
    }
  }
}
