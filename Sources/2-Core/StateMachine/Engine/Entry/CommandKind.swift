/// The kind of a command. Its number is stored in the log, so the meaning of a number never
/// changes.
///
/// The body of a command is the client's request, byte for byte, unless the case's comment names a
/// type of this module. The server creates those types, and they have their own encoding.
public enum CommandKind: UInt16, Hashable, Sendable, CaseIterable {
  // Jobs.
  case createJob = 1
  case updateJob = 2
  case deleteJob = 3
  case enableJob = 4
  case disableJob = 5
  case executeJob = 6
  case applyJobs = 7
  /// `JobRollback`, proposed by `Services` after it has read the version to restore.
  case rollbackJob = 331
  case renameJob = 332

  // Schedules.
  case createSchedule = 20
  case updateSchedule = 21
  case deleteSchedule = 22
  case pauseSchedule = 23
  case resumeSchedule = 24
  case triggerSchedule = 25
  /// `FireCommand`, proposed by the leader.
  case fire = 26
  /// `NextDueCommand`, proposed by the leader.
  case setNextDue = 27
  case skipDueTimes = 28
  case dismissTimes = 29
  /// `FillGapsCommand` and `SeedTimesCommand`, proposed by the leader.
  case fillGaps = 30
  case seedTimes = 31

  // Executions.
  case enqueue = 40
  case enqueueBatch = 41
  case cancelExecution = 42
  /// `RetainCommand`, proposed by `Services` after it has read the stored records with
  /// `QueryKind.deletion`.
  case deleteExecution = 43
  /// `RequeueCommand`, proposed by `Services` after it has read the executions to requeue.
  case requeue = 44
  case discardExecutions = 45
  /// `EnqueueItemsCommand`, a batch of executions, proposed by `Services`.
  case enqueueItems = 46

  // Leases. The leader proposes these.
  /// `GrantCommand`.
  case grant = 60
  /// `ReturnCommand`, which takes back grants that never reached their worker.
  case returnLeases = 61
  /// `TimeoutCommand`.
  case timeoutAttempts = 62
  /// `RetainCommand`.
  case retain = 63
  /// Has no body. Advances the cluster's time, so that expired timers are processed.
  case tick = 64

  // Workers. All except the first carry their session in the header.
  case openSession = 80
  case closeSession = 81
  /// `SessionLostCommand`, proposed by the leader.
  case sessionLost = 82
  case complete = 83
  case fail = 84
  case appendLogs = 85
  case reportProgress = 86
  case extendLease = 87
  case drainWorker = 88
  /// Has no body. The principal takes over a session that was opened without credentials.
  case claimSession = 89
  /// The `Capabilities` message from a worker's stream.
  case setCapabilities = 90
  /// Has no body. Records that a silent worker has renewed the session in the header.
  case endSilence = 99

  // Events.
  case publishEvents = 100
  case createEventType = 101
  case updateEventType = 102
  case deleteEventType = 103
  case cancelEvent = 110
  case callHook = 111

  // Modules.
  /// `BundleChunkCommand`, proposed by `Services`.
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
  /// `ZonesCommand`, proposed by `Services` or when the cluster is founded.
  case setZones = 161
  /// `MemberCommand`, which stores everything about a member except its vote.
  case setMember = 162
  /// `RecoverCommand`, the first entry of a log that continues another log.
  case recover = 163
  case release = 164
  /// `CheckCommand`, which changes nothing.
  case check = 165
  /// `RaiseVersionCommand`, proposed by the leader.
  case raiseVersion = 166
  /// The barrier of a conversion, alone in its entry and without a body. Only its author converts the
  /// state up to this entry. The other nodes get the result as a snapshot.
  case convert = 167

  // Access control.
  case createToken = 180
  case rotateToken = 181
  case revokeToken = 182
  case createBinding = 183
  case deleteBinding = 184
  case enableAccess = 185
  case disableAccess = 186
  /// `AuditCommand`, proposed by any node.
  case recordAudit = 187
  /// `MaskAuditCommand`, proposed by the leader.
  case maskAudit = 450
  /// Both `signIn` and `signOut` are a `SignInCommand`, proposed by `Services`.
  case signIn = 188
  case signOut = 189
  /// `RenewTokenCommand`, proposed by the leader.
  case renewToken = 190
  /// `EnrolCommand`, proposed by the leader from machine version 13 on.
  case enrol = 195
  case createIssuer = 191
  case updateIssuer = 192
  case deleteIssuer = 193
  case setLockOut = 197
  /// `ExchangeTokenCommand`, proposed by `Services`.
  case exchangeToken = 194

  // Operations. Each `start…` kind is a `StartOperationCommand`, proposed by `Services`.
  case startCancel = 200
  case startDiscard = 201
  case startRequeue = 202
  case startPurge = 203
  case startReprioritize = 204
  case startBackfill = 205
  case cancelOperation = 206
  /// `OperationStepCommand`, proposed by the leader.
  case operationStep = 207
  case startReplay = 208
  case startRequeueEvents = 209
  case startDiscardEvents = 210

  /// `CleanCommand`, one step of retention, proposed by the leader.
  case clean = 220
  /// A command of a `LogRound`, proposed by the leader.
  case archiveLogs = 470

  // Consumers. In a creation or a seek, `Services` replaces a time with the corresponding offset.
  case createConsumer = 230
  case updateConsumer = 231
  case deleteConsumer = 232
  case pauseConsumer = 233
  case resumeConsumer = 234
  case seekConsumer = 235
  case acknowledge = 236
  case reject = 237
  case releaseDeliveries = 380
  case extendDeliveries = 381
  /// `DeliverCommand`, proposed by the leader.
  case deliver = 238
  /// `BacklogCommand`, proposed by the leader.
  case countBacklog = 239

  // Secrets. In a creation or an update, `Services` encrypts the value first.
  case createSecret = 240
  case updateSecret = 241
  case deleteSecret = 242
  case resolveSecrets = 243
  /// `ResealCommand`, proposed by `Services`.
  case resealSecrets = 244

  // Notifications.
  case updateNoticeSettings = 250
  case createNoticeChannel = 251
  case updateNoticeChannel = 252
  case deleteNoticeChannel = 253
  case discardNotices = 254
  /// `SealNotificationsCommand` and `SettleNotificationsCommand`, proposed by the leader.
  case sealNotices = 255
  case settleNotices = 256
  /// `RecordHeartbeatCommand`, proposed by the leader.
  case recordHeartbeat = 257

  /// `RecordFindingsCommand`, proposed by the leader.
  case recordFindings = 270
  /// `AlertDecisions`, proposed by the leader.
  case decideAlerts = 271

  // Incidents and silences.
  case acknowledgeIncident = 260
  case createSilence = 261
  case deleteSilence = 262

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
  case drainHost = 322
  case resumeHost = 323

  // Hosts without a worker.
  case addHost = 330

  // One-off commands.
  case runCommand = 361

  // The cluster's time.
  case confirmTime = 420

  // The watchdog, and the health of jobs.
  case recordVerdicts = 440
  /// `RecordHealthCommand`, proposed by the leader.
  case recordHealth = 441

  /// `RejectionCommand`, proposed by the leader.
  case recordRejection = 460

  // Teams.
  case createTeam = 480
  case updateTeam = 481
  case deleteTeam = 482
  case recordSync = 483
  case assignHost = 484

  // Watched jobs. `Services` masks the log first.
  case reportRun = 490
}
