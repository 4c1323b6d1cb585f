import Definitions
import Messages
import Units

extension StateMachine {
  /// The maximum number of records that a command may create in addition to those that it requests:
  /// the end of an execution with its event, the executions that this starts, and a scheduled run
  /// that was waiting for the end.
  static let margin = 4 * recordsPerEvent

  /// Applies one command. A refused command changes nothing.
  mutating func perform(_ command: Invocation, _ output: inout ApplyOutput) -> CommandOutcome {
    guard entry.room >= StateMachine.margin else { return .refused(.entryFull) }
    entry.versionedJob = .none
    defer { if !entry.revisions.isEmpty { writeRevisions(of: command, &output) } }
    defer { if events.isStale { rebuildListeners() } }
    do throws(Refusal) {
      guard access.isOn || command.kind.has(.changesAccess) else {
        return try dispatch(command, &output)
      }
      let command = try withTeamDefaults(command)
      var audit = try authorize(command)
      if hasTeams, !command.kind.has(.floods) { try checkDefinitions(in: command) }
      // The command may remove the caller's own issuer. A sign-in brings a newer name.
      if command.kind != .exchangeToken {
        audit?.displayName = access.displayName(of: command.principal)
      }
      let start = audit == nil ? nil : auditStart(of: command)
      let before = output.changes.count
      let outcome = try dispatch(command, &output)
      if let audit, output.changes.count > before {
        if let start { addAudit(audit, of: command, since: start) } else { entry.audit.add(audit) }
      }
      return outcome
    } catch {
      return .refused(error)
    }
  }

  /// The switch has no default, so a forgotten kind does not compile.
  private mutating func dispatch(
    _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    switch command.kind {
    case .createJob: try createJob(command.request(), command, &output)
    case .updateJob: try updateJob(command.request(), command, &output)
    case .renameJob: try renameJob(command.request(), command, &output)
    case .rollbackJob: try rollbackJob(command, &output)
    case .deleteJob: try deleteJob(command.request(), command, &output)
    case .enableJob: try enableJob(command.request(), command, &output)
    case .disableJob: try disableJob(command.request(), command, &output)
    case .executeJob: try executeJob(command.request(), command, &output)
    case .applyJobs: try applyJobs(command.request(), command, &output)

    case .createSchedule: try createSchedule(command.request(), command, &output)
    case .updateSchedule: try updateSchedule(command.request(), command, &output)
    case .deleteSchedule: try deleteSchedule(command.request(), command, &output)
    case .pauseSchedule: try pauseSchedule(command.request(), command, &output)
    case .resumeSchedule: try resumeSchedule(command.request(), command, &output)
    case .triggerSchedule: try triggerSchedule(command.request(), command, &output)
    case .skipDueTimes: try skipDueTimes(command.request(), command, &output)
    case .dismissTimes: try dismissTimes(command.request(), &output)
    case .fillGaps: fillGaps(try command.decode(FillGapsCommand.init(_:)), &output)
    case .seedTimes: seedTimes(try command.decode(SeedTimesCommand.init(_:)), &output)
    case .fire: fire(try command.decode(FireCommand.init), &output)
    case .setNextDue: setNextDue(try command.decode(NextDueCommand.init), &output)

    case .enqueue:
      if let outcome = enqueuePlain(command, &output) {
        outcome
      } else {
        try enqueue(command.request(), command, &output)
      }
    case .enqueueBatch: try enqueueBatch(command, &output)
    case .enqueueItems:
      try enqueueItems(command.decode(EnqueueItemsCommand.init), command, &output)
    case .runCommand: try runCommand(command.request(), command, &output)
    case .approveExecution: try approveExecution(command.request(), command, &output)
    case .refuseExecution: try refuseExecution(command.request(), command, &output)
    case .cancelExecution: try cancelExecution(command.request(), command, &output)
    case .abandonExecution: try abandonExecution(command.request(), command, &output)
    case .deleteExecution: try deleteExecution(command.decode(RetainCommand.init), &output)
    case .requeue: try requeueExecutions(command.decode(RequeueCommand.init), command, &output)
    case .discardExecutions: try discardExecutions(command.request(), &output)

    case .grant: grant(try command.decode(GrantCommand.init), &output)
    case .returnLeases: returnLeases(try command.decode(ReturnCommand.init), &output)
    case .timeoutAttempts: timeoutAttempts(try command.decode(TimeoutCommand.init), &output)
    case .retain: retain(try command.decode(RetainCommand.init), &output)
    case .clean: clean(try command.decode(CleanCommand.init), &output)
    case .tick: .success([])

    case .openSession: try openSession(command.request(), command, &output)
    case .closeSession: try closeSession(command.request(), command, &output)
    case .endSilence: endSilence(of: command.item.session, &output)
    case .sessionLost: loseSession(try command.decode(SessionLostCommand.init), &output)
    case .forgetHost: try forgetHost(command.request(), &output)
    case .complete: try complete(command, &output)
    case .fail: try fail(command.request(), command, &output)
    case .recordRejection: recordRejection(try command.decode(RejectionCommand.init(_:)), &output)
    case .appendLogs: try appendLogs(command.request(), command, &output)
    case .reportProgress: try reportProgress(command.request(), command, &output)
    case .extendLease: try extendLease(command.request(), command, &output)
    case .reportRun: try reportRun(command.request(), command, &output)
    case .drainHost: try drainHost(command.request(), command, &output)
    case .resumeHost: try resumeHost(command.request(), &output)
    case .drainWorker: try drainWorker(command.request(), &output)
    case .addHost: try addHost(command.request(), command, &output)
    case .claimSession: try claimSession(command, &output)
    case .setCapabilities: try setCapabilities(command.request(), command, &output)

    case .publishEvents: try publishEvents(command.request(), command, &output)
    case .cancelEvent: try cancelEvent(command.request(), &output)
    case .callHook: try callHook(command.request(), command, &output)

    case .createEventType: try createEventType(command.request(), command, &output)
    case .updateEventType: try updateEventType(command.request(), command, &output)
    case .deleteEventType: try deleteEventType(command.request(), &output)

    case .createConsumer: try createConsumer(command.request(), command, &output)
    case .updateConsumer: try updateConsumer(command.request(), command, &output)
    case .deleteConsumer: try deleteConsumer(command.request(), command, &output)
    case .pauseConsumer: try pauseConsumer(command.request(), command, &output)
    case .resumeConsumer: try resumeConsumer(command.request(), command, &output)
    case .seekConsumer: try seekConsumer(command.request(), command, &output)
    case .acknowledge: try acknowledge(command.request(), &output)
    case .reject: try reject(command.request(), &output)
    case .releaseDeliveries: try releaseDeliveries(command.request(), &output)
    case .extendDeliveries: try extendDeliveries(command.request(), &output)
    case .deliver: deliver(try command.decode(DeliverCommand.init), &output)
    case .countBacklog: countBacklog(try command.decode(BacklogCommand.init), &output)

    case .acknowledgeIncident: try acknowledgeIncident(command.request(), command, &output)
    case .createSilence: try createSilence(command.request(), command, &output)
    case .deleteSilence: try deleteSilence(command.request(), &output)

    case .updateNoticeSettings: try updateNoticeSettings(command.request(), &output)
    case .createNoticeChannel: try createNoticeChannel(command.request(), command, &output)
    case .updateNoticeChannel: try updateNoticeChannel(command.request(), &output)
    case .deleteNoticeChannel: try deleteNoticeChannel(command.request(), &output)
    case .discardNotices: try discardNotices(command.request(), &output)
    case .sealNotices: sealNotices(try command.decode(SealNotificationsCommand.init(_:)), &output)
    case .settleNotices:
      settleNotices(try command.decode(SettleNotificationsCommand.init(_:)), &output)
    case .recordFindings:
      recordFindings(try command.decode(RecordFindingsCommand.init(_:)), &output)
    case .decideAlerts: record(try command.decode(AlertDecisions.init(_:)), &output)
    case .recordHeartbeat:
      recordHeartbeat(try command.decode(RecordHeartbeatCommand.init(_:)), &output)

    case .createSecret: try createSecret(command.request(), command, &output)
    case .updateSecret: try updateSecret(command.request(), &output)
    case .deleteSecret: try deleteSecret(command.request(), &output)
    case .resolveSecrets: try resolveSecrets(command.request(), command, &output)
    case .resealSecrets: try reseal(command.decode(ResealCommand.init(decoding:)), &output)

    case .putBundleChunk: try putBundleChunk(command.decode(BundleChunkCommand.init), &output)
    case .applyModule: try applyModule(command.request(), command, &output)
    case .enableModule: try enableModule(command.request(), command, &output)
    case .disableModule: try disableModule(command.request(), command, &output)
    case .deleteModule: try deleteModule(command.request(), command, &output)

    case .updateQueue: try updateQueue(command.request(), command, &output)
    case .pauseQueue: try pauseQueue(command.request(), command, &output)
    case .resumeQueue: try resumeQueue(command.request(), command, &output)
    case .createCalendar: try createCalendar(command.request(), command, &output)
    case .updateCalendar: try updateCalendar(command.request(), &output)
    case .deleteCalendar: try deleteCalendar(command.request(), &output)
    case .recordVerdicts: recordVerdicts(try command.decode(VerdictsCommand.init(_:)), &output)
    case .recordHealth: recordHealth(try command.decode(RecordHealthCommand.init(_:)), &output)
    case .planWindow: planWindow(try command.decode(PlanWindowCommand.init), &output)
    case .createPool: try createPool(command.request(), command, &output)
    case .updatePool: try updatePool(command.request(), &output)
    case .deletePool: try deletePool(command.request(), &output)
    case .releaseHold: try endHold(command.request(), command, &output)
    case .freeze: try freeze(command.request(), command, &output)
    case .unfreeze: try unfreeze(command.request(), command, &output)

    case .updateSettings: try updateSettings(command.request(), command, &output)
    case .setZones: setZones(try command.decode(ZonesCommand.init), &output)
    case .setMember: setMember(try command.decode(MemberCommand.init), &output)
    case .recover: recover(try command.decode(RecoverCommand.init), &output)
    case .release: try release(command.request(), command, &output)
    case .confirmTime: confirmTime(try command.decode(ConfirmTimeCommand.init(_:)), &output)
    case .check: check(try command.decode(CheckCommand.init), &output)
    case .raiseVersion:
      raiseVersion(to: try command.decode(RaiseVersionCommand.init).version, command, &output)
    case .convert: raiseVersion(to: StateMachine.oldestVersion, command, &output)

    case .createToken: try createToken(command.request(), command, &output)
    case .rotateToken: try rotateToken(command.request(), command, &output)
    case .revokeToken: try revokeToken(command.request(), &output)
    case .createBinding: try createBinding(command.request(), command, &output)
    case .deleteBinding: try deleteBinding(command.request(), &output)
    case .enableAccess: try enableAccess(command.request(), command, &output)
    case .disableAccess: try disableAccess(command.request(), &output)
    case .signIn: try signIn(command.decode(SignInCommand.init), command, &output)
    case .enrol: try enrol(command.decode(EnrolCommand.init), &output)
    case .signOut: try signOut(command.decode(SignInCommand.init), &output)
    case .createIssuer: try createIssuer(command.request(), command, &output)
    case .updateIssuer: try updateIssuer(command.request(), &output)
    case .setLockOut: try setLockOut(command.request(), &output)
    case .deleteIssuer: try deleteIssuer(command.request(), &output)
    case .exchangeToken:
      try exchangeToken(command.decode(ExchangeTokenCommand.init), command, &output)
    case .createTeam: try createTeam(command.request(), command, &output)
    case .updateTeam: try updateTeam(command.request(), command, &output)
    case .deleteTeam: try deleteTeam(command.request(), &output)
    case .recordSync: try recordSync(command.request(), &output)
    case .assignHost: try assignHost(command.request(), &output)
    case .renewToken: try renewToken(command.decode(RenewTokenCommand.init), command, &output)
    case .archiveLogs: try archiveLogs(command.decode(StoreRecord.list), &output)
    case .maskAudit: try command.decode(MaskAuditCommand.init(_:)).apply(&output)
    case .recordAudit: try recordAudit(command.decode(AuditCommand.init(decoding:)))

    case .startCancel, .startDiscard, .startRequeue, .startPurge, .startReprioritize,
      .startBackfill, .startReplay, .startRequeueEvents, .startDiscardEvents:
      try startOperation(command.decode(StartOperationCommand.init), command, &output)
    case .cancelOperation: try cancelOperation(command.request(), command, &output)
    case .operationStep: try stepOperation(command.decode(OperationStepCommand.init), &output)
    }
  }

  /// Requests that the state after this entry be compared with that of the other nodes.
  private func check(_ command: CheckCommand, _ output: inout ApplyOutput) -> CommandOutcome {
    output.check = command
    return .success([])
  }
}
