/// A difference between machine versions. Code asks for it by name, as in
/// `version.follows(.requeueKeepsKey)`, so that a search finds all branches that belong together.
///
/// Each sentence says what holds from the rule's version on. The rules of a released version never
/// change. The versions of single fields are declared in `proto/` and in the field tables instead.
public struct VersionRule: Sendable {
  public let since: MachineVersion

  // MARK: Version 3

  /// A range in a cron expression may wrap around, as in `FRI-MON`.
  public static let wrappingCronRanges = VersionRule(since: .v3)
  /// A request with an unknown field is rejected.
  public static let unknownFieldsAreRejected = VersionRule(since: .v3)
  /// A requeue can be a dry run, keep the definition, or select only failures.
  public static let requeueOptions = VersionRule(since: .v3)
  /// A manifest may write a timeout as text with a unit.
  public static let durationsInManifests = VersionRule(since: .v3)
  /// The state names the release that raised the machine version.
  public static let storedVersionSource = VersionRule(since: .v3)
  /// One entry cancels a limited number of a job's executions.
  public static let boundedJobCancellations = VersionRule(since: .v3)

  // MARK: Version 4

  /// Large batches are created, and many schedules removed, over several entries.
  public static let longWorkInSteps = VersionRule(since: .v4)
  /// A refusal that asks for a retry does not use up its idempotency key.
  public static let retriableRefusalsAreNotStored = VersionRule(since: .v4)
  /// A long error of an attempt is truncated without the toolchain's Unicode tables.
  public static let errorsAreCutByBytes = VersionRule(since: .v4)
  /// The limits on queues and schedules cover those that are created implicitly.
  public static let indirectCreationsAreLimited = VersionRule(since: .v4)

  // MARK: Version 5

  /// The cluster has tokens, bindings and audit events, and sessions have owners.
  public static let accessControl = VersionRule(since: .v5)
  /// A bundle that nothing uses can be removed.
  public static let abandonedBundlesAreRemoved = VersionRule(since: .v5)

  // MARK: Version 6

  /// Ended executions are indexed by state and label, and counted in statistics.
  public static let executionIndex = VersionRule(since: .v6)
  /// A job's payload schema and indexed labels are validated.
  public static let payloadSchemas = VersionRule(since: .v6)
  /// A page token names the list that it belongs to.
  public static let namedPageTokens = VersionRule(since: .v6)
  /// A requeue by filter runs as an operation in the background.
  public static let operations = VersionRule(since: .v6)

  // MARK: Version 7

  /// Schedules and queues can be frozen.
  public static let freezes = VersionRule(since: .v7)
  /// A schedule keeps a history of its skipped runs.
  public static let skipHistory = VersionRule(since: .v7)

  // MARK: Version 8

  /// The leader may request a smaller step of a large batch.
  public static let smallBatchSteps = VersionRule(since: .v8)

  // MARK: Version 9

  /// A job may have a command or steps instead of a handler.
  public static let commandJobs = VersionRule(since: .v9)
  /// A job's message keeps its zone and limits, and `retries` alone keeps the default backoff.
  public static let completeJobMessages = VersionRule(since: .v9)
  /// A job can run when a host boots, and its message is normalized before it is stored.
  public static let bootJobs = VersionRule(since: .v9)
  /// A job's outcomes are counted for each day.
  public static let dailyJobHistory = VersionRule(since: .v9)
  /// Responses show a job's owner, and an apply reports a change of the owner.
  public static let jobOwnersAreShown = VersionRule(since: .v9)
  /// Responses say whether the next run is skipped, and a disabled job has no next run.
  public static let skippedNextRunsAreShown = VersionRule(since: .v9)
  /// A job that names a module runs the module's current files.
  public static let attachedJobs = VersionRule(since: .v9)
  /// A module states which of its handlers are functions.
  public static let functionHandlers = VersionRule(since: .v9)
  /// Jobs have rules for deduplication and approval, and executions name their requester.
  public static let deduplicationAndApproval = VersionRule(since: .v9)
  /// An update with an expected version fails if the job was deleted and created again.
  public static let expectedVersionChecksID = VersionRule(since: .v9)
  /// A change of the default schedule creates a version of its job.
  public static let defaultScheduleIsVersioned = VersionRule(since: .v9)
  /// An execution can have children, steps or target hosts, which need rights and capacity.
  public static let flows = VersionRule(since: .v9)
  /// A deploy merges and compares jobs through `FieldTable.job`.
  public static let deploysMergeEveryField = VersionRule(since: .v9)
  /// A module's emitters declare event types.
  public static let eventTypes = VersionRule(since: .v9)
  /// A manifest may write null for an absent value, 1.0 for 1, and a size with a unit.
  public static let lenientManifestValues = VersionRule(since: .v9)
  /// A deploy that changes the zone of a handler without a schedule changes no schedule.
  public static let zoneAloneKeepsSchedule = VersionRule(since: .v9)
  /// Schedules have calendars, queues and priorities, and a default schedule takes its job's zone.
  public static let scheduleOptions = VersionRule(since: .v9)
  /// Buffered runs are skipped beyond a schedule's number of runs, or once one cannot start.
  public static let bufferedRunsAreChecked = VersionRule(since: .v9)
  /// A triggered run keeps its payload while it is buffered.
  public static let triggersKeepPayloads = VersionRule(since: .v9)
  /// The pause of a schedule or a queue may have an end time.
  public static let pausesCanEnd = VersionRule(since: .v9)
  /// A freeze may have a filter, or cover modules.
  public static let partialFreezes = VersionRule(since: .v9)
  /// The scheduled runs that a freeze skipped are counted, and can be run afterwards.
  public static let frozenRunsCanBeRun = VersionRule(since: .v9)
  /// An execution of a backfill records whether it may run in parallel.
  public static let backfillRoles = VersionRule(since: .v9)
  /// Pools, rates and per-key limits apply to jobs and queues.
  public static let startLimits = VersionRule(since: .v9)
  /// A worker can report that work must be held for a time.
  public static let holds = VersionRule(since: .v9)
  /// A worker states its capabilities, and gets only work whose requirements it meets.
  public static let workerCapabilities = VersionRule(since: .v9)
  /// A host is remembered after its last worker has left.
  public static let departedHosts = VersionRule(since: .v9)
  /// A failed attempt may have a result and publish events.
  public static let failuresHaveOutput = VersionRule(since: .v9)
  /// A completion may contain whole enqueue requests, which are checked against the limits.
  public static let followUpsAreRequests = VersionRule(since: .v9)
  /// A returned lease that has written a log keeps its attempt number.
  public static let loggedAttemptsCount = VersionRule(since: .v9)
  /// An attempt records what the worker reported, its handler's build and its retry delay.
  public static let attemptDetails = VersionRule(since: .v9)
  /// A job decides how long its attempts outlast a lost contact, and whether they run again.
  public static let lossPolicies = VersionRule(since: .v9)
  /// A closed session has a reason, and a drain keeps its note and deadline.
  public static let workerNotes = VersionRule(since: .v9)
  /// The settings cover retention by volume, masking, flows, consumers and confined roles.
  public static let extendedSettings = VersionRule(since: .v9)
  /// Earlier versions of the settings are kept.
  public static let settingsHistory = VersionRule(since: .v9)
  /// Releasing a restored cluster has a dry run, lists what was running, and can run missed runs.
  public static let releaseOptions = VersionRule(since: .v9)
  /// Stale timers do not count toward the deadlines that one entry enforces.
  public static let staleTimersAreFree = VersionRule(since: .v9)
  /// An idempotency key may have a shorter lifetime, and a full table has a reserve.
  public static let keyLifetimes = VersionRule(since: .v9)
  /// A stored response does not count the executions that wait ahead.
  public static let storedAnswersOmitPosition = VersionRule(since: .v9)
  /// Adjacent idempotency keys of an entry share their records.
  public static let keysShareRecords = VersionRule(since: .v9)
  /// Clients cannot imitate the events or the source of the runtime.
  public static let runtimeEventsAreProtected = VersionRule(since: .v9)
  /// An event may be published at a later time.
  public static let delayedEvents = VersionRule(since: .v9)
  /// A new event is checked against its type, and against the limits of what it causes.
  public static let publishingIsChecked = VersionRule(since: .v9)
  /// A stored event includes its chain of listeners.
  public static let eventsStoreTheirChain = VersionRule(since: .v9)
  /// The filters of a manifest's listeners are validated.
  public static let listenerFilters = VersionRule(since: .v9)
  /// Consumers read and acknowledge events.
  public static let consumers = VersionRule(since: .v9)
  /// The role `publisher` can be limited to modules.
  public static let publishersOfModules = VersionRule(since: .v9)
  /// Changing what a job runs, or weakening its protection, needs further rights.
  public static let codeNeedsRights = VersionRule(since: .v9)
  /// An audit event includes the note of its request.
  public static let auditNotes = VersionRule(since: .v9)
  /// A requeued execution still shows the schedule or event that first caused it.
  public static let requeueKeepsCause = VersionRule(since: .v9)
  /// The items of a batch may have options, which are decided when the batch is accepted.
  public static let batchOptions = VersionRule(since: .v9)
  /// A completion event without listeners is found through its execution instead of an index.
  public static let finishedRecordNamesEvent = VersionRule(since: .v9)
  /// A cancelled execution keeps the reason that was given.
  public static let cancelReasons = VersionRule(since: .v9)
  /// Retention works from a ledger instead of scanning the executions.
  public static let retentionLedger = VersionRule(since: .v9)
  /// A schema may use the features that `firstNewFeature` finds.
  public static let extendedSchemas = VersionRule(since: .v9)

  // MARK: Version 10

  /// Alerts follow from a job's health, which includes its missed runs.
  public static let jobHealth = VersionRule(since: .v10)
  /// A new recipient is notified of the problems that a job already has.
  public static let newRecipientsAreNotified = VersionRule(since: .v10)
  /// Pausing a job does not end its alert about a missing success.
  public static let pauseKeepsAlert = VersionRule(since: .v10)
  /// The time at which a restored cluster was released is stored even if no job is watched.
  public static let releaseTimeIsAlwaysStored = VersionRule(since: .v10)
  /// A worker's silence is recorded before any of its leases is revoked.
  public static let silentSessions = VersionRule(since: .v10)
  /// Channels and the notification settings have the fields in their `newerFields`.
  public static let notificationOptions = VersionRule(since: .v10)
  /// A message describes its jobs, what changed before a failure, and which part of a log it quotes.
  public static let notificationDetails = VersionRule(since: .v10)
  /// A message that its recipient rejects does not block later messages.
  public static let rejectedMessages = VersionRule(since: .v10)
  /// A calendar rejects a new range of days that is written with spaces.
  public static let spacedDayRangesAreRejected = VersionRule(since: .v10)
  /// A payload schema can declare parameters, which have defaults and become variables.
  public static let parameters = VersionRule(since: .v10)
  /// A listener may have a payload schema.
  public static let listenerSchemas = VersionRule(since: .v10)
  /// A flow's payloads are checked against the schemas of its steps' jobs.
  public static let stepSchemas = VersionRule(since: .v10)
  /// Responses warn about the jobs that steps use.
  public static let stepWarnings = VersionRule(since: .v10)
  /// Each version of a job is stored in a history.
  public static let jobRevisions = VersionRule(since: .v10)
  /// An ended execution records its context, and is indexed by host and by ignored failures.
  public static let runContexts = VersionRule(since: .v10)
  /// A job's name may contain capital letters.
  public static let capitalsInJobNames = VersionRule(since: .v10)
  /// The names and patterns of events may contain colons.
  public static let colonsInEventNames = VersionRule(since: .v10)
  /// An unnamed schedule gets a name if its job already has a default one.
  public static let furtherSchedulesAreNamed = VersionRule(since: .v10)
  /// A hook's event keeps the headers that its route selects.
  public static let hookHeaders = VersionRule(since: .v10)
  /// The requester is kept through buffered triggers, listeners and replaced runs.
  public static let indirectRequesters = VersionRule(since: .v10)
  /// A run reports the approvals that its parts wait for or never reached.
  public static let approvalsOfParts = VersionRule(since: .v10)
  /// A requeue can keep a definition that is no longer the job's newest.
  public static let requeueKeepsEarlierDefinition = VersionRule(since: .v10)
  /// A requeue keeps the deduplication key, and its unfinished children count toward the limits.
  public static let requeueKeepsKey = VersionRule(since: .v10)
  /// A duplicate replaces a waiting execution only if both ask for the same hosts.
  public static let replacementNeedsSameHosts = VersionRule(since: .v10)
  /// A host stays listed without a session, and its attempts name it.
  public static let listedHosts = VersionRule(since: .v10)
  /// Waiting executions follow a change of their job's placement.
  public static let waitingWorkMoves = VersionRule(since: .v10)
  /// A completed attempt records its exit code.
  public static let successExitCodes = VersionRule(since: .v10)
  /// A worker can report that its launcher failed to stop an attempt.
  public static let launchers = VersionRule(since: .v10)
  /// A restarted worker can report that its earlier attempts are gone.
  public static let crashReports = VersionRule(since: .v10)
  /// Executions that are lost repeatedly run apart, so that only the culprit fails.
  public static let suspectExecutions = VersionRule(since: .v10)
  /// The start deadline applies only until a run first starts.
  public static let startDeadlineEndsAtStart = VersionRule(since: .v10)
  /// Memory holds only fingerprints of idempotency keys, and a new cluster allows more keys.
  public static let keyFingerprints = VersionRule(since: .v10)
  /// The cluster stores the time of its last backup.
  public static let backupTime = VersionRule(since: .v10)
  /// A consumer has `lagging_after`, and records the time of its last delivery.
  public static let consumerLag = VersionRule(since: .v10)
  /// An event that is repeatedly not acknowledged becomes a suspect.
  public static let suspectEvents = VersionRule(since: .v10)
  /// A consumer can extend a delivery or hand it back.
  public static let deliveriesCanBeExtended = VersionRule(since: .v10)
  /// Access control has issuers, their principals, and the roles `runner` and `backup`.
  public static let singleSignOn = VersionRule(since: .v10)
  /// A worker's token is renewed while it is in use, unless its expiry is fixed.
  public static let tokenRenewal = VersionRule(since: .v10)
  /// A run keeps the definitions and the target that it had when it was approved or began.
  public static let fixedRuns = VersionRule(since: .v10)
  /// An approval is tied to the run's plan, including its hosts.
  public static let approvedPlans = VersionRule(since: .v10)
  /// A job with steps can run on several hosts.
  public static let stepsOnHosts = VersionRule(since: .v10)
  /// A step can run once for each item of a list in an earlier step's result.
  public static let fanOuts = VersionRule(since: .v10)
  /// The size of a wave may be a percentage.
  public static let wavePercentages = VersionRule(since: .v10)
  /// Responses warn about options that have no effect on a flow.
  public static let runOptionWarnings = VersionRule(since: .v10)
  /// A run with the default priority leaves its parts the priorities of their own jobs.
  public static let partsKeepPriority = VersionRule(since: .v10)
  /// A run keeps its parts' errors and rejections, and names the part that caused its failure.
  public static let failedPartIsNamed = VersionRule(since: .v10)
  /// An ended run keeps its key until its parts have stopped and its cleanup steps have run.
  public static let endedRunsCleanUp = VersionRule(since: .v10)
  /// The reason and the grace period of a cancellation apply to the run's parts.
  public static let cancellationReachesParts = VersionRule(since: .v10)
  /// Flows that wait for their job's limit begin in the order of their priorities.
  public static let flowsWaitByPriority = VersionRule(since: .v10)
  /// A pause or a freeze also holds back the parts of a run that has begun.
  public static let pausesStopFlows = VersionRule(since: .v10)
  /// A run on several hosts fails if no host has completed.
  public static let fleetRunsNeedOneSuccess = VersionRule(since: .v10)
  /// A job's counts cover whole runs instead of their parts.
  public static let jobsCountWholeRuns = VersionRule(since: .v10)
  /// Cancelling or purging by filter treats a run and its parts as a whole.
  public static let operationsCoverWholeRuns = VersionRule(since: .v10)
  /// Retention removes the parts of a run together with the run.
  public static let partsAreKeptWithRun = VersionRule(since: .v10)
  /// The logs of a flow's parts are indexed as one log.
  public static let jointLogs = VersionRule(since: .v10)
  /// A command can run once, with a temporary job.
  public static let oneOffCommands = VersionRule(since: .v10)

  // MARK: Version 11

  /// Problems with one cause form an incident, whose notifications are limited and repeated daily.
  public static let incidents = VersionRule(since: .v11)
  /// The operators are notified of the cluster's findings, and a withheld heartbeat is recorded.
  public static let operators = VersionRule(since: .v11)
  /// Left-out hosts, runs that skip their work, and dropped events are recorded and reported.
  public static let omittedWork = VersionRule(since: .v11)
  /// Logs can move to a bucket.
  public static let logBuckets = VersionRule(since: .v11)
  /// A job keeps a limited number of dead letters of scheduled runs.
  public static let scheduledDeadLetters = VersionRule(since: .v11)
  /// A principal can be locked out, and an issuer's user can have tokens and confirm browser logins.
  public static let people = VersionRule(since: .v11)
  /// Hooks know Stripe, Slack and Svix, and find duplicates by message IDs and headers.
  public static let hookSenders = VersionRule(since: .v11)
  /// Null and the empty string do not identify a hook's call, just as a missing value does not.
  public static let blankHookIDs = VersionRule(since: .v11)
  /// A launcher can handle background processes, and its attempts can end without their worker.
  public static let launcherTraits = VersionRule(since: .v11)
  /// The name of a deleted channel does not become an email address.
  public static let deletedChannels = VersionRule(since: .v11)
  /// The time for which a window or a stop held a run back does not make its schedule overdue.
  public static let heldRunsAreNotOverdue = VersionRule(since: .v11)
  /// A scheduled run that is created after its job's `notify.start_within` causes an alert.
  public static let lateRunsAreReported = VersionRule(since: .v11)
  /// Audit events record values, and each changed job has an event of its own.
  public static let auditValues = VersionRule(since: .v11)
  /// An operator can confirm the clocks, and thereby set the cluster's time back.
  public static let timeCanBeSetBack = VersionRule(since: .v11)
  /// A scheduled run and its parts store idempotency keys that survive a restore.
  public static let runKeys = VersionRule(since: .v11)
  /// The missed runs of the catch-up policy `each` run in turn, unless they may overlap.
  public static let missedRunsTakeTurns = VersionRule(since: .v11)
  /// A release can skip the runs that were scheduled before the old cluster was lost.
  public static let lossTime = VersionRule(since: .v11)
  /// ApplyJobs warns about the missing jobs of steps only after it has created all jobs of the set.
  public static let stepWarningsCoverTheSet = VersionRule(since: .v11)
  /// The roles `syncer` and `approver`, admin-only secrets, commits, and a viewer's check of jobs exist.
  public static let syncing = VersionRule(since: .v11)
  /// A step with `for_each` finds its list in the payload of the event that started the run.
  public static let listsInEvents = VersionRule(since: .v11)
  /// A rejected report never repeats its handler, and a lease that is dropped again counts as lost.
  public static let rejectedReports = VersionRule(since: .v11)
  /// The leases that a worker had not received when it said goodbye count as not started.
  public static let unreceivedLeases = VersionRule(since: .v11)
  /// A refused command does not use up its idempotency key.
  public static let refusalsAreNotStored = VersionRule(since: .v11)
  /// Readers get time to extend their deliveries after an outage.
  public static let deliveriesOutlastOutages = VersionRule(since: .v11)
  /// The leader's watchdog reports missing successes and forgotten stops, and a stop can be permanent.
  public static let watchdog = VersionRule(since: .v11)
  /// An attempt records its host even if the worker reports no boot and the job has no placement.
  public static let hostsOfAllAttempts = VersionRule(since: .v11)
  /// A job and all its schedules are applied, versioned and rolled back together.
  public static let jobUnits = VersionRule(since: .v11)
  /// Whoever chose a run's time or values is its requester, and needs the rights for all that it causes.
  public static let rightsFollowWork = VersionRule(since: .v11)
  /// An omitted job with an approval rule is never deleted to make space, which would free its name.
  public static let omittedApprovalsAreKept = VersionRule(since: .v11)
  /// A new secret that the cluster itself already refers to is closed to jobs.
  public static let ownSecretsAreReserved = VersionRule(since: .v11)
  /// A new run owns its host, its limits and its outcome. See `FlowRules`.
  public static let wholeRuns = VersionRule(since: .v11)
  /// A requeue plans and fixes its flow at once, and respects its schedule's overlap policy.
  public static let plannedRequeues = VersionRule(since: .v11)
  /// An execution records that its request or schedule chose its queue, and a requeue keeps that queue.
  public static let requeueKeepsQueue = VersionRule(since: .v11)
  /// A cancellation of waiting work skips a flow that has started since the leader selected it.
  public static let cancellationSparesFlows = VersionRule(since: .v11)
  /// Rejected output is retried with each daily warning about it, and discarded after three days.
  public static let rejectedOutputExpires = VersionRule(since: .v11)
  /// The cluster's outcomes per minute omit the parts of a run, as those of each job do.
  public static let clusterCountsWholeRuns = VersionRule(since: .v11)
  /// A change to a job's keys warns about the live executions, which keep their old keys.
  public static let keyChangesWarn = VersionRule(since: .v11)

  // MARK: Version 12

  /// A new run follows the six rules of flows, and a requeue is planned by them. See `FlowRules`.
  public static let sixRules = VersionRule(since: .v12)
  /// A job has an edition, which a change keeps unless it names another one.
  public static let editions = VersionRule(since: .v12)
  /// A manifest accepts the keys of a job file, and a job of any origin can be a listener.
  public static let oneDefinitionLanguage = VersionRule(since: .v12)
  /// A backfill waits for its runs, and counts those that fail.
  public static let backfillsReportRuns = VersionRule(since: .v12)
  /// The scheduled time and the backfill of a run pass to its events, and to the runs that it causes.
  public static let scheduledTimeFollows = VersionRule(since: .v12)
  /// A listener that is stopped in its own chain raises an alert, unless the stop is to be expected.
  public static let reentryAlerts = VersionRule(since: .v12)
  /// A requeue by host runs only the named hosts of a fleet run.
  public static let requeuesSingleHosts = VersionRule(since: .v12)
  /// A coalescing listener's execution cannot be requeued once its key has had a newer event.
  public static let supersededEvents = VersionRule(since: .v12)
  /// A run on all hosts records the hosts that it omits, and a one-off command fails on the absent ones.
  public static let namedOmissions = VersionRule(since: .v12)
  /// An added host keeps its labels when it gets a worker, shares its maintenance with the other names
  /// of its machine, and has its key recorded.
  public static let oneHostPerMachine = VersionRule(since: .v12)
  /// A launcher can report that it was interrupted from outside.
  public static let outsideInterruptions = VersionRule(since: .v12)
  /// Teams exist. Holds, a run's hosts, a manifest's schedules and new jobs of a synced set follow the
  /// rights of whoever causes them.
  public static let teams = VersionRule(since: .v12)
  /// The reporter role exists, for the runs of watched jobs.
  public static let watchedJobs = VersionRule(since: .v12)
  /// Only the listeners whose filters match count against the limit, and each one beyond it alerts.
  public static let matchingListeners = VersionRule(since: .v12)
  /// An approval can name its approvers, and can exclude the last editor, whom each job records.
  public static let namedApprovers = VersionRule(since: .v12)
  /// ID tokens are ordered by their own times, an unknown address can be locked out, a revocation covers
  /// all issuers of a provider, and their admins may create tokens for workers.
  public static let providerTimes = VersionRule(since: .v12)
  /// An audit record never holds a job's unmasked definition.
  public static let maskedAuditRecords = VersionRule(since: .v12)
  /// The scheduled runs that a drained host or worker holds up do not count as missed.
  public static let drainsExcuseRuns = VersionRule(since: .v12)
  /// The problems of an imported job say that it is imported, a forgotten stop of a job names its author,
  /// and the failure of a lost attempt keeps the worker's reason.
  public static let importAdvice = VersionRule(since: .v12)
  /// A consumer counts the dead letters that retention deletes, until somebody discards them.
  public static let expiredDeadLetters = VersionRule(since: .v12)
  /// A call of a hook that lacks one of the values of `dedup.by` is also compared in the default way.
  public static let partialHookIDs = VersionRule(since: .v12)
  /// `ApplyJobs` checks the expected versions of its jobs.
  public static let expectedJobVersions = VersionRule(since: .v12)
  /// When several late runs are due together, the newest starts instead of the oldest.
  public static let newestLateRun = VersionRule(since: .v12)
  /// A cluster that is recovered from a data directory still owns its objects in the log buckets.
  public static let recoveryKeepsLogObjects = VersionRule(since: .v12)
  /// Apply only records what is wrong, and the leader decides who is notified. See `AlertPlanner`.
  public static let leaderDecidesAlerts = VersionRule(since: .v12)
  /// The scheduled runs that are skipped behind a run within its `longer_than` do not count as missed.
  public static let allowedRunsExcuseSkips = VersionRule(since: .v12)
  /// An attempt continues for `max_overrun` if its worker cannot stop the timed-out handler.
  public static let overruns = VersionRule(since: .v12)
  /// The waiting executions of a job that a library applied start with its newest version, and a prune
  /// that orphans them warns or is refused.
  public static let libraryDeploys = VersionRule(since: .v12)
  /// The rule `unreceivedLeases` also holds for the unary `CloseSession`.
  public static let unreceivedPolls = VersionRule(since: .v12)
  /// An ephemeral worker can finish its runs before it stops, and fleet runs do not wait for it.
  public static let disposableWorkers = VersionRule(since: .v12)
  /// A worker can accept only the commands that use its launchers.
  public static let launcherWorkers = VersionRule(since: .v12)
  /// A dead letter that somebody discards is marked, so that a requeue by filter can leave it out.
  public static let markedDismissals = VersionRule(since: .v12)
  /// An alert about missed runs names their schedule.
  public static let missesNameSchedule = VersionRule(since: .v12)
  /// A job warns about a schedule that passes a value which is not one of its parameters.
  public static let strayScheduleValues = VersionRule(since: .v12)
  /// A run makes up for the runs that were skipped before it could start, and an outage remains the cause
  /// of the runs that it has made a job miss.
  public static let lateRunsEndMisses = VersionRule(since: .v12)
  /// A scheduled run's dead letter is replaced only by those of its own schedule, and never if each date
  /// has work of its own.
  public static let deadLettersPerSchedule = VersionRule(since: .v12)
  /// A fleet run does not wait for a forgotten host, nor for any at the cost of its next run.
  public static let shortHostWaits = VersionRule(since: .v12)
  /// New work for an added host that is away tests its connection.
  public static let workTestsHosts = VersionRule(since: .v12)
  /// An added host keeps the labels by which a run in progress has selected it.
  public static let runsKeepLabels = VersionRule(since: .v12)
  /// A scheduled run waits behind a requeue if each date has work of its own.
  public static let requeuesSpareDates = VersionRule(since: .v12)

  // MARK: Version 13

  /// Every job has the defaults of edition 2027, and the raise converts the stored ones. See
  /// `JobMigration`.
  public static let oneSetOfDefaults = VersionRule(since: .v13)
  /// Steps run in the listed order if none of them says what it needs.
  static let listedOrder = VersionRule(since: .v13)
  /// A command without retries starts at most once, and running out of memory is an ordinary failure.
  public static let commandsStartOnce = VersionRule(since: .v13)
  /// A team's boundary also holds for the form of a batch that only versions without teams propose.
  public static let boundedEarlyBatches = VersionRule(since: .v13)
  /// The leader rejects new recipients whom it cannot reach, and an admin can declare that there are no
  /// operators.
  public static let reachableRecipients = VersionRule(since: .v13)
  /// A run on several hosts starts no further wave after a failure, unless `stop_after` allows more.
  public static let wavesStopByDefault = VersionRule(since: .v13)
  /// The default deduplication key is the whole payload.
  public static let payloadKeys = VersionRule(since: .v13)
  /// A schedule's overlap policy also sees the job's other runs with the same values.
  public static let overlapSeesOtherRuns = VersionRule(since: .v13)
  /// A job runs only on the workers that enforce the resource limits that it sets.
  public static let limitsAreRequired = VersionRule(since: .v13)
  /// A request that replaces a disabled job or schedule, and omits `enabled`, leaves it disabled.
  public static let omissionKeepsDisabled = VersionRule(since: .v13)
  /// A credential can belong to a machine, and a ticket enrols a machine's key.
  public static let enrolment = VersionRule(since: .v13)
  /// The settings name a destination and a recovery key for backups, and a released cluster does not
  /// repeat the runs that its predecessor may have started.
  public static let backups = VersionRule(since: .v13)
  /// A worker with the label `only-selected=true` takes only the jobs that select it.
  static let onlySelectedWorkers = VersionRule(since: .v13)
}

extension UInt32 {
  /// Returns whether a rule holds under this machine version.
  @inlinable
  public func follows(_ rule: VersionRule) -> Bool { self >= rule.since }
}
