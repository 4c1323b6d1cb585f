import Messages

extension CommandKind {
  /// The method that becomes this command, and its least role; nil if only nodes propose it.
  ///
  /// It repeats the roles in `proto/`, which a test compares. Apply must not read them there: an
  /// edit of that file would change how old logs are applied.
  var method: (name: String, role: Access.Role)? {
    switch self {
    case .createJob: ("CreateJob", .operator)
    case .updateJob: ("UpdateJob", .operator)
    case .deleteJob: ("DeleteJob", .admin)
    case .enableJob: ("EnableJob", .operator)
    case .disableJob: ("DisableJob", .operator)
    case .executeJob: ("ExecuteJob", .operator)
    case .applyJobs: ("ApplyJobs", .operator)
    case .createSchedule: ("CreateSchedule", .operator)
    case .updateSchedule: ("UpdateSchedule", .operator)
    case .deleteSchedule: ("DeleteSchedule", .operator)
    case .pauseSchedule: ("PauseSchedule", .operator)
    case .resumeSchedule: ("ResumeSchedule", .operator)
    case .triggerSchedule: ("TriggerSchedule", .operator)
    case .skipDueTimes: ("SkipDueTimes", .operator)
    case .enqueue: ("Enqueue", .operator)
    case .enqueueBatch, .enqueueItems: ("EnqueueBatch", .operator)
    case .cancelExecution: ("CancelExecution", .operator)
    case .deleteExecution: ("DeleteExecution", .operator)
    case .requeue, .startRequeue: ("RequeueExecutions", .operator)
    case .discardExecutions, .startDiscard: ("DiscardExecutions", .operator)
    case .startCancel: ("CancelExecutions", .operator)
    case .startPurge: ("PurgeQueue", .operator)
    case .startReprioritize: ("ReprioritizeQueue", .operator)
    case .startBackfill: ("BackfillSchedule", .operator)
    case .cancelOperation: ("CancelOperation", .operator)
    case .openSession, .claimSession, .setCapabilities: ("OpenSession", .worker)
    case .closeSession: ("CloseSession", .worker)
    case .complete: ("CompleteExecution", .worker)
    case .fail: ("FailExecution", .worker)
    case .appendLogs: ("AppendLogs", .worker)
    case .reportProgress: ("ReportProgress", .worker)
    case .extendLease: ("ExtendLease", .worker)
    case .drainWorker: ("DrainWorker", .operator)
    case .publishEvents: ("PublishEvents", .publisher)
    case .putBundleChunk: ("UploadBundle", .operator)
    case .applyModule: ("ApplyModule", .operator)
    case .enableModule: ("EnableModule", .operator)
    case .disableModule: ("DisableModule", .operator)
    case .deleteModule: ("DeleteModule", .admin)
    case .updateQueue: ("UpdateQueue", .operator)
    case .pauseQueue: ("PauseQueue", .operator)
    case .resumeQueue: ("ResumeQueue", .operator)
    case .freeze: ("Freeze", .operator)
    case .unfreeze: ("Unfreeze", .operator)
    case .updateSettings: ("UpdateSettings", .admin)
    case .setZones: ("UpdateZones", .admin)
    case .release: ("Release", .admin)
    case .check: ("CheckConsistency", .admin)
    case .createToken: ("CreateToken", .admin)
    case .rotateToken: ("RotateToken", .admin)
    case .revokeToken: ("RevokeToken", .admin)
    case .createBinding: ("CreateBinding", .admin)
    case .deleteBinding: ("DeleteBinding", .admin)
    case .enableAccess: ("EnableAccess", .admin)
    case .disableAccess: ("DisableAccess", .admin)
    case .signIn: ("SignIn", .anyone)
    case .signOut: ("SignOut", .anyone)
    case .fire, .setNextDue, .grant, .returnLeases, .timeoutAttempts, .retain, .tick, .sessionLost,
      .setMember, .recover, .raiseVersion, .recordAudit, .operationStep:
      nil
    }
  }

  /// Such commands are audited even while access control is off.
  public var changesAccess: Bool {
    (CommandKind.createToken.rawValue...CommandKind.disableAccess.rawValue).contains(rawValue)
      || self == .signIn || self == .signOut
  }
}
