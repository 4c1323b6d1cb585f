import Messages

extension CommandKind {
  private typealias Spec = CommandSpec

  /// Describes each kind. The switch has no default, so a new kind does not compile without its row.
  func describe() -> CommandSpec {
    switch self {
    case .createJob: Spec("CreateJob", .operator, Job.rules, [.grows, .changesDefinitions])
    case .updateJob: Spec("UpdateJob", .operator, Job.rules, [.grows, .changesDefinitions])
    case .renameJob: Spec("RenameJob", .operator, Job.rules, [.grows, .changesDefinitions])
    case .rollbackJob: Spec("RollbackJob", .operator, Job.rules, [.grows, .changesDefinitions])
    case .deleteJob: Spec("DeleteJob", .admin, nil, .changesDefinitions)
    case .enableJob: Spec("EnableJob", .operator, Job.rules, [])
    case .disableJob: Spec("DisableJob", .operator, Job.rules, [])
    case .executeJob: Spec("ExecuteJob", .operator, Execution.rules, [.grows, .floods])
    case .applyJobs:
      Spec("ApplyJobs", .operator, ApplyJobsResponse.rules, [.grows, .changesDefinitions])

    case .createSchedule:
      Spec("CreateSchedule", .operator, Schedule.rules, [.grows, .changesDefinitions])
    case .updateSchedule:
      Spec("UpdateSchedule", .operator, Schedule.rules, [.grows, .changesDefinitions])
    case .deleteSchedule: Spec("DeleteSchedule", .operator, nil, .changesDefinitions)
    case .pauseSchedule: Spec("PauseSchedule", .operator, Schedule.rules, [])
    case .resumeSchedule: Spec("ResumeSchedule", .operator, Schedule.rules, [])
    case .triggerSchedule: Spec("TriggerSchedule", .operator, TriggerScheduleResponse.rules, .grows)
    case .skipDueTimes: Spec("SkipDueTimes", .operator, Schedule.rules, [])
    case .dismissTimes:
      Spec("DismissScheduledTimes", .operator, DismissScheduledTimesResponse.rules, [])

    case .enqueue:
      Spec("Enqueue", .operator, EnqueueResponse.rules, [.grows, .floods, .namesNewExecutions])
    case .enqueueBatch:
      Spec(
        "EnqueueBatch", .operator, EnqueueBatchResponse.rules,
        [.grows, .floods, .namesNewExecutions])
    case .runCommand:
      Spec("RunCommand", .operator, Execution.rules, [.grows, .clusterWide, .changesAccess])
    case .approveExecution: Spec("ApproveExecution", .operator, Execution.rules, [])
    case .refuseExecution: Spec("RefuseExecution", .operator, Execution.rules, [])
    case .cancelExecution: Spec("CancelExecution", .operator, Execution.rules, [])
    case .abandonExecution: Spec("AbandonExecution", .operator, Execution.rules, .changesAccess)
    case .deleteExecution: Spec("DeleteExecution", .operator, nil, [])
    case .requeue: Spec("RequeueExecutions", .operator, RequeueExecutionsResponse.rules, .grows)
    case .discardExecutions: Spec("DiscardExecutions", .operator, Operation.rules, [])
    // This kind needs no rules, because `BatchAnswer` writes nothing that they would remove.
    case .enqueueItems:
      Spec("EnqueueBatch", .operator, nil, [.grows, .floods, .namesNewExecutions])

    case .openSession: Spec("OpenSession", .worker, OpenSessionResponse.rules, .grows)
    case .closeSession: Spec("CloseSession", .worker, nil, [])
    case .complete: Spec("CompleteExecution", .worker, CompleteExecutionResponse.rules, .floods)
    case .fail: Spec("FailExecution", .worker, FailExecutionResponse.rules, .floods)
    case .appendLogs: Spec("AppendLogs", .worker, AppendLogsResponse.rules, [.grows, .floods])
    case .reportProgress: Spec("ReportProgress", .worker, ReportProgressResponse.rules, .floods)
    case .extendLease: Spec("ExtendLease", .worker, ExtendLeaseResponse.rules, .floods)
    case .reportRun: Spec("ReportRun", .reporter, ReportRunResponse.rules, [.grows, .floods])
    case .drainHost: Spec("DrainHost", .operator, Pause.rules, .clusterWide)
    case .resumeHost: Spec("ResumeHost", .operator, nil, .clusterWide)
    case .drainWorker: Spec("DrainWorker", .operator, Worker.rules, .clusterWide)
    case .forgetHost: Spec("ForgetHost", .operator, ForgetHostResponse.rules, .clusterWide)
    case .claimSession: Spec("OpenSession", .worker, nil, [])
    case .addHost:
      Spec("AddHost", .admin, AddHostResponse.rules, [.grows, .clusterWide, .changesAccess])
    case .setCapabilities: Spec("OpenSession", .worker, nil, [])

    case .publishEvents:
      Spec("PublishEvents", .publisher, PublishEventsResponse.rules, [.grows, .floods])
    case .cancelEvent: Spec("CancelEvent", .operator, nil, [])
    case .callHook: Spec("CallHook", .publisher, PublishEventsResponse.rules, [.grows, .floods])

    case .createEventType:
      Spec("CreateEventType", .operator, EventType.rules, [.grows, .changesDefinitions])
    case .updateEventType: Spec("UpdateEventType", .operator, EventType.rules, .changesDefinitions)
    case .deleteEventType: Spec("DeleteEventType", .operator, nil, .changesDefinitions)

    case .createConsumer:
      Spec("CreateConsumer", .operator, Consumer.rules, [.grows, .changesDefinitions])
    case .updateConsumer: Spec("UpdateConsumer", .operator, Consumer.rules, .changesDefinitions)
    case .deleteConsumer: Spec("DeleteConsumer", .operator, nil, .changesDefinitions)
    case .pauseConsumer: Spec("PauseConsumer", .operator, Consumer.rules, [])
    case .resumeConsumer: Spec("ResumeConsumer", .operator, Consumer.rules, [])
    case .seekConsumer: Spec("SeekConsumer", .operator, Consumer.rules, [])
    case .acknowledge: Spec("Acknowledge", .operator, AcknowledgeResponse.rules, .floods)
    case .reject: Spec("Reject", .operator, RejectResponse.rules, .floods)
    case .releaseDeliveries:
      Spec("ReleaseDeliveries", .operator, ReleaseDeliveriesResponse.rules, .floods)
    case .extendDeliveries:
      Spec("ExtendDeliveries", .operator, ExtendDeliveriesResponse.rules, .floods)

    case .createSecret:
      Spec("CreateSecret", .admin, Secret.rules, [.grows, .clusterWide, .changesAccess])
    case .updateSecret: Spec("UpdateSecret", .admin, Secret.rules, [.clusterWide, .changesAccess])
    case .deleteSecret:
      Spec("DeleteSecret", .admin, DeleteSecretResponse.rules, [.clusterWide, .changesAccess])
    case .resolveSecrets:
      Spec("ResolveSecrets", .worker, ResolveSecretsResponse.rules, [.floods, .changesAccess])
    case .resealSecrets:
      Spec(
        "RotateSecretKey", .admin, RotateSecretKeyResponse.rules, [.clusterWide, .changesAccess])

    case .acknowledgeIncident: Spec("AcknowledgeIncident", .operator, Incident.rules, [])
    case .createSilence: Spec("CreateSilence", .operator, Silence.rules, [])
    case .deleteSilence: Spec("DeleteSilence", .operator, nil, [])

    case .updateNoticeSettings:
      Spec("UpdateNoticeSettings", .admin, NoticeSettings.rules, .clusterWide)
    case .createNoticeChannel:
      Spec("CreateNoticeChannel", .admin, NoticeChannel.rules, [.grows, .clusterWide])
    case .updateNoticeChannel:
      Spec("UpdateNoticeChannel", .admin, NoticeChannel.rules, .clusterWide)
    case .deleteNoticeChannel: Spec("DeleteNoticeChannel", .admin, nil, .clusterWide)
    case .discardNotices: Spec("DiscardNotices", .admin, DiscardNoticesResponse.rules, .clusterWide)
    case .sealNotices, .settleNotices, .recordHeartbeat: Spec(proposedByNodes: [])

    case .putBundleChunk: Spec("UploadBundle", .operator, UploadBundleResponse.rules, .grows)
    case .applyModule: Spec("ApplyModule", .operator, ApplyModuleResponse.rules, .grows)
    case .enableModule: Spec("EnableModule", .operator, Module.rules, .grows)
    case .disableModule: Spec("DisableModule", .operator, Module.rules, [])
    case .deleteModule: Spec("DeleteModule", .admin, nil, [])

    case .updateQueue: Spec("UpdateQueue", .operator, Queue.rules, .grows)
    case .pauseQueue: Spec("PauseQueue", .operator, Queue.rules, [])
    case .resumeQueue: Spec("ResumeQueue", .operator, Queue.rules, [])
    case .createCalendar: Spec("CreateCalendar", .operator, Calendar.rules, [.grows, .clusterWide])
    case .updateCalendar: Spec("UpdateCalendar", .operator, Calendar.rules, .clusterWide)
    case .deleteCalendar: Spec("DeleteCalendar", .operator, nil, .clusterWide)
    case .createPool: Spec("CreatePool", .operator, Pool.rules, [.grows, .clusterWide])
    case .updatePool: Spec("UpdatePool", .operator, Pool.rules, .clusterWide)
    case .deletePool: Spec("DeletePool", .operator, nil, .clusterWide)
    case .releaseHold: Spec("ReleaseHold", .operator, HoldRecord.rules, [])
    case .freeze: Spec("Freeze", .operator, FreezeRecord.rules, .clusterWide)
    case .unfreeze: Spec("Unfreeze", .operator, FreezeRecord.rules, .clusterWide)

    case .updateSettings: Spec("UpdateSettings", .admin, Settings.rules, .clusterWide)
    case .setZones: Spec("UpdateZones", .admin, nil, [.grows, .clusterWide])
    case .recover: Spec(proposedByNodes: .needsFinishedBatches)
    case .release:
      Spec("Release", .admin, ReleaseResponse.rules, [.clusterWide, .needsFinishedBatches])
    case .confirmTime: Spec("ConfirmTime", .admin, nil, [.clusterWide, .needsFinishedBatches])
    case .check: Spec("CheckConsistency", .admin, nil, .clusterWide)
    case .raiseVersion, .convert: Spec(proposedByNodes: .needsFinishedBatches)

    case .createToken:
      Spec("CreateToken", .admin, CreateTokenResponse.rules, [.clusterWide, .changesAccess])
    case .rotateToken:
      Spec("RotateToken", .admin, CreateTokenResponse.rules, [.clusterWide, .changesAccess])
    case .revokeToken: Spec("RevokeToken", .admin, nil, [.clusterWide, .changesAccess])
    case .createBinding:
      Spec("CreateBinding", .admin, Binding.rules, [.clusterWide, .changesAccess])
    case .deleteBinding: Spec("DeleteBinding", .admin, nil, [.clusterWide, .changesAccess])
    case .enableAccess:
      Spec("EnableAccess", .admin, AccessStatus.rules, [.clusterWide, .changesAccess])
    case .disableAccess:
      Spec("DisableAccess", .admin, AccessStatus.rules, [.clusterWide, .changesAccess])
    case .signIn: Spec("SignIn", .anyone, Token.rules, .changesAccess)
    case .enrol: Spec("Enrol", .anyone, nil, .changesAccess)
    case .signOut: Spec("SignOut", .anyone, nil, .changesAccess)
    case .createIssuer: Spec("CreateIssuer", .admin, Issuer.rules, [.clusterWide, .changesAccess])
    case .updateIssuer: Spec("UpdateIssuer", .admin, Issuer.rules, [.clusterWide, .changesAccess])
    case .setLockOut: Spec("SetLockOut", .admin, Person.rules, [.clusterWide, .changesAccess])
    case .deleteIssuer: Spec("DeleteIssuer", .admin, nil, [.clusterWide, .changesAccess])
    case .exchangeToken: Spec("ExchangeToken", .anyone, Token.rules, .changesAccess)
    case .createTeam:
      Spec("CreateTeam", .admin, Team.rules, [.grows, .clusterWide, .changesAccess])
    case .updateTeam: Spec("UpdateTeam", .admin, Team.rules, [.clusterWide, .changesAccess])
    case .deleteTeam: Spec("DeleteTeam", .admin, nil, [.clusterWide, .changesAccess])
    case .recordSync: Spec("RecordSync", .operator, nil, [])
    case .assignHost:
      Spec("AssignHost", .admin, AssignHostResponse.rules, [.clusterWide, .changesAccess])
    case .recordFindings, .decideAlerts, .maskAudit, .archiveLogs: Spec(proposedByNodes: [])
    case .renewToken: Spec(proposedByNodes: .changesAccess)

    case .startCancel: Spec("CancelExecutions", .operator, Operation.rules, [])
    case .startDiscard: Spec("DiscardExecutions", .operator, Operation.rules, [])
    case .startRequeue: Spec("RequeueExecutions", .operator, Operation.rules, .grows)
    case .startPurge: Spec("PurgeQueue", .operator, Operation.rules, [])
    case .startReprioritize: Spec("ReprioritizeQueue", .operator, Operation.rules, [])
    case .startBackfill: Spec("BackfillSchedule", .operator, Operation.rules, .grows)
    case .startReplay: Spec("ReplayEvents", .operator, Operation.rules, .grows)
    case .startRequeueEvents: Spec("RequeueDeadLetters", .operator, Operation.rules, [])
    case .startDiscardEvents: Spec("DiscardDeadLetters", .operator, Operation.rules, [])
    case .cancelOperation: Spec("CancelOperation", .operator, Operation.rules, [])

    case .fire, .setNextDue, .planWindow, .grant, .returnLeases, .timeoutAttempts, .retain, .clean,
      .tick, .fillGaps, .seedTimes, .recordVerdicts, .recordHealth, .recordRejection,
      .sessionLost, .endSilence, .setMember, .recordAudit, .operationStep, .deliver, .countBacklog:
      Spec(proposedByNodes: [])
    }
  }
}
