import Messages

extension CommandKind {
  /// Which fields of the answer each machine version knows; nil if the answer is empty or no client
  /// receives it.
  var answerRules: MessageRules? {
    switch self {
    case .createJob, .updateJob, .enableJob, .disableJob: Job.rules
    case .executeJob, .cancelExecution: Execution.rules
    case .applyJobs: ApplyJobsResponse.rules
    case .createSchedule, .updateSchedule, .pauseSchedule, .resumeSchedule, .skipDueTimes:
      Schedule.rules
    case .triggerSchedule: TriggerScheduleResponse.rules
    case .enqueue: EnqueueResponse.rules
    case .enqueueBatch: EnqueueBatchResponse.rules
    // `BatchAnswer` writes nothing that the rules would remove.
    case .enqueueItems: nil
    case .requeue: RequeueExecutionsResponse.rules
    case .discardExecutions, .startCancel, .startDiscard, .startRequeue, .startPurge,
      .startReprioritize, .startBackfill, .cancelOperation:
      Operation.rules
    case .openSession: OpenSessionResponse.rules
    case .complete: CompleteExecutionResponse.rules
    case .fail: FailExecutionResponse.rules
    case .appendLogs: AppendLogsResponse.rules
    case .reportProgress: ReportProgressResponse.rules
    case .extendLease: ExtendLeaseResponse.rules
    case .drainWorker: Worker.rules
    case .publishEvents: PublishEventsResponse.rules
    case .putBundleChunk: UploadBundleResponse.rules
    case .applyModule: ApplyModuleResponse.rules
    case .enableModule, .disableModule: Module.rules
    case .updateQueue, .pauseQueue, .resumeQueue: Queue.rules
    case .freeze, .unfreeze: FreezeRecord.rules
    case .updateSettings: Settings.rules
    case .release: ReleaseResponse.rules
    case .createToken, .rotateToken: CreateTokenResponse.rules
    case .signIn: Token.rules
    case .createBinding: Binding.rules
    case .enableAccess, .disableAccess: AccessStatus.rules
    case .deleteJob, .deleteSchedule, .deleteExecution, .closeSession, .deleteModule, .fire,
      .setNextDue, .grant, .returnLeases, .timeoutAttempts, .retain, .tick, .sessionLost, .setZones,
      .setMember, .recover, .check, .raiseVersion, .claimSession, .revokeToken, .deleteBinding,
      .recordAudit, .operationStep, .signOut, .setCapabilities:
      nil
    }
  }
}
