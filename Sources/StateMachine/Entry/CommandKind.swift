/// The kind of a command. Its number is in the log and never changes its meaning.
///
/// The body is the request that the client sent, byte for byte, unless the case names a type of
/// this module: the server creates those, and they encode themselves.
public enum CommandKind: UInt16, Hashable, Sendable, CaseIterable {
  // Jobs.
  case createJob = 1
  case updateJob = 2
  case deleteJob = 3
  case enableJob = 4
  case disableJob = 5
  case executeJob = 6
  case applyJobs = 7

  // Schedules.
  case createSchedule = 20
  case updateSchedule = 21
  case deleteSchedule = 22
  case pauseSchedule = 23
  case resumeSchedule = 24
  case triggerSchedule = 25
  /// `FireCommand`, by the leader.
  case fire = 26
  /// `NextDueCommand`, by the leader.
  case setNextDue = 27
  case skipDueTimes = 28

  // Executions.
  case enqueue = 40
  case enqueueBatch = 41
  case cancelExecution = 42
  /// `RetainCommand`, by Services after it has read what is stored: `QueryKind.deletion`.
  case deleteExecution = 43
  /// `RequeueCommand`, by Services after it has read what is requeued.
  case requeue = 44
  case discardExecutions = 45
  /// `EnqueueItemsCommand`, by Services: a batch from machine version 4 on.
  case enqueueItems = 46

  // Leases, by the leader.
  /// `GrantCommand`.
  case grant = 60
  /// `ReturnCommand`: grants that never arrived.
  case returnLeases = 61
  /// `TimeoutCommand`.
  case timeoutAttempts = 62
  /// `RetainCommand`.
  case retain = 63
  /// No body: advances the stamped time, so that what became due is ready.
  case tick = 64

  // Workers. All but the first carry their session in the header.
  case openSession = 80
  case closeSession = 81
  /// `SessionLostCommand`, by the leader.
  case sessionLost = 82
  case complete = 83
  case fail = 84
  case appendLogs = 85
  case reportProgress = 86
  case extendLease = 87
  case drainWorker = 88
  /// No body: a session that was opened without credentials becomes the principal's.
  case claimSession = 89
  /// The message `Capabilities`, from a worker's stream.
  case setCapabilities = 90
  /// The worker of the header's session, which was silent, has renewed it. The body is empty.
  case endSilence = 99

  // Events.
  case publishEvents = 100
  case createEventType = 101
  case updateEventType = 102
  case deleteEventType = 103
  case cancelEvent = 110
  case callHook = 111

  // Modules.
  /// `BundleChunkCommand`, by Services.
  case putBundleChunk = 120
  case applyModule = 121
  case enableModule = 122
  case disableModule = 123
  case deleteModule = 124

  // Queues.
  case updateQueue = 140
  case pauseQueue = 141
  case resumeQueue = 142
  case freeze = 143
  case unfreeze = 144

  // The cluster.
  case updateSettings = 160
  /// `ZonesCommand`, by Services or at the founding.
  case setZones = 161
  /// `MemberCommand`: what is stored about a member besides its vote.
  case setMember = 162
  /// `RecoverCommand`: the first entry of a log that continues another one.
  case recover = 163
  case release = 164
  /// `CheckCommand`: changes nothing.
  case check = 165
  /// `RaiseVersionCommand`, by the leader.
  case raiseVersion = 166

  // Access control.
  case createToken = 180
  case rotateToken = 181
  case revokeToken = 182
  case createBinding = 183
  case deleteBinding = 184
  case enableAccess = 185
  case disableAccess = 186
  /// `AuditCommand`, by any node.
  case recordAudit = 187
  /// Both are a `SignInCommand`, by Services.
  case signIn = 188
  case signOut = 189
  /// `RenewTokenCommand`, by the leader.
  case renewToken = 190

  // Operations. Each start is a `StartOperationCommand`, by Services.
  case startCancel = 200
  case startDiscard = 201
  case startRequeue = 202
  case startPurge = 203
  case startReprioritize = 204
  case startBackfill = 205
  case cancelOperation = 206
  /// `OperationStepCommand`, by the leader.
  case operationStep = 207
  case startReplay = 208
  case startRequeueEvents = 209
  case startDiscardEvents = 210

  /// `CleanCommand`, by the leader: retention from machine version 9 on.
  case clean = 220

  // Consumers. `Services` replaces a time in a creation or a seek by its offset.
  case createConsumer = 230
  case updateConsumer = 231
  case deleteConsumer = 232
  case pauseConsumer = 233
  case resumeConsumer = 234
  case seekConsumer = 235
  case acknowledge = 236
  case reject = 237
  /// `DeliverCommand`, by the leader.
  case deliver = 238
  /// `BacklogCommand`, by the leader.
  case countBacklog = 239

  // Secrets. `Services` seals the value of a creation or an update.
  case createSecret = 240
  case updateSecret = 241
  case deleteSecret = 242
  case resolveSecrets = 243
  /// `ResealCommand`, by Services.
  case resealSecrets = 244

  // Notices.
  case updateNoticeSettings = 250
  case createNoticeChannel = 251
  case updateNoticeChannel = 252
  case deleteNoticeChannel = 253
  case discardNotices = 254
  /// `SealNoticesCommand` and `SettleNoticesCommand`, by the leader.
  case sealNotices = 255
  case settleNotices = 256
  /// `RecordHeartbeatCommand`, by the leader, from machine version 10 on.
  case recordHeartbeat = 257

  // Pools and holds.
  case createPool = 280
  case updatePool = 281
  case deletePool = 282
  case releaseHold = 283

  // Approval.
  case approveExecution = 290
  case refuseExecution = 291

  // Calendars and windows.
  case createCalendar = 300
  case updateCalendar = 301
  case deleteCalendar = 302
  case planWindow = 303

  // Hosts.
  case forgetHost = 320
  case abandonExecution = 321
}
