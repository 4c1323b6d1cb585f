/// A rule that holds in every running cluster, because it is older than the previous machine version.
/// To understand or change today's behavior, read `version.follows(settled:)` as `true`.
///
/// It is false only while `Converter` replays the log of a release that lacked the rule. These rules
/// decide which commands are accepted, which IDs and event offsets they take, or which work may start,
/// and the converter cannot reproduce that from outside. Without them, it would lose acknowledged writes.
struct SettledRule: Sendable {
  let since: UInt32

  // MARK: Version 3

  /// The jobs of a module survive its deploys with their manual changes, and are suspended instead of
  /// deleted when the module omits them or is disabled.
  static let suspendedJobs = SettledRule(since: 3)
  /// A job records who disabled it.
  static let disableRecords = SettledRule(since: 3)
  /// A snoozed execution waits for at least a second.
  static let minimumSnooze = SettledRule(since: 3)
  /// One entry cancels a limited number of a job's executions.
  static let boundedJobCancellations = SettledRule(since: 3)

  // MARK: Version 4

  /// Large batches are created, and many schedules removed, over several entries.
  static let longWorkInSteps = SettledRule(since: 4)
  /// The limits on queues and schedules cover those that are created implicitly.
  static let indirectCreationsAreLimited = SettledRule(since: 4)

  // MARK: Version 5

  /// A bundle that nothing uses can be removed.
  static let abandonedBundlesAreRemoved = SettledRule(since: 5)

  // MARK: Version 9

  /// A job's message keeps its zone and limits, and `retries` alone keeps the default backoff.
  static let completeJobMessages = SettledRule(since: 9)
  /// A job that names a module runs the module's current files.
  static let attachedJobs = SettledRule(since: 9)
  /// An update with an expected version fails if the job was deleted and created again.
  static let expectedVersionChecksID = SettledRule(since: 9)
  /// A change of the default schedule creates a version of its job.
  static let defaultScheduleIsVersioned = SettledRule(since: 9)
  /// An execution can have children, steps or target hosts, which need rights and capacity.
  static let flows = SettledRule(since: 9)
  /// A module's emitters declare event types.
  static let eventTypes = SettledRule(since: 9)
  /// A deploy that changes the zone of a handler without a schedule changes no schedule.
  static let zoneAloneKeepsSchedule = SettledRule(since: 9)
  /// Buffered runs are skipped beyond a schedule's number of runs, or once one cannot start.
  static let bufferedRunsAreChecked = SettledRule(since: 9)
  /// An execution of a backfill records whether it may run in parallel.
  static let backfillRoles = SettledRule(since: 9)
  /// A returned lease that has written a log keeps its attempt number.
  static let loggedAttemptsCount = SettledRule(since: 9)
  /// Clients cannot imitate the events or the source of the runtime.
  static let runtimeEventsAreProtected = SettledRule(since: 9)
  /// A new event is checked against its type, and against the limits of what it causes.
  static let publishingIsChecked = SettledRule(since: 9)
  /// Changing what a job runs, or weakening its protection, needs further rights.
  static let codeNeedsRights = SettledRule(since: 9)
  /// A cancelled execution keeps the reason that was given.
  static let cancelReasons = SettledRule(since: 9)

  // MARK: Version 10

  /// A run with the default priority leaves its parts the priorities of their own jobs.
  static let partsKeepPriority = SettledRule(since: 10)
  /// Alerts follow from a job's health, which includes its missed runs.
  static let jobHealth = SettledRule(since: 10)
  /// A calendar rejects a new range of days that is written with spaces.
  static let spacedDayRangesAreRejected = SettledRule(since: 10)
  /// A payload schema can declare parameters, which have defaults and become variables.
  static let parameters = SettledRule(since: 10)
  /// An unnamed schedule gets a name if its job already has a default one.
  static let furtherSchedulesAreNamed = SettledRule(since: 10)
  /// The requester is kept through buffered triggers, listeners and replaced runs.
  static let indirectRequesters = SettledRule(since: 10)
  /// A run reports the approvals that its parts wait for or never reached.
  static let approvalsOfParts = SettledRule(since: 10)
  /// A duplicate replaces a waiting execution only if both ask for the same hosts.
  static let replacementNeedsSameHosts = SettledRule(since: 10)
  /// A host stays listed without a session, and its attempts name it.
  static let listedHosts = SettledRule(since: 10)
  /// Waiting executions follow a change of their job's placement.
  static let waitingWorkMoves = SettledRule(since: 10)
  /// Executions that are lost repeatedly run apart, so that only the culprit fails.
  static let suspectExecutions = SettledRule(since: 10)
  /// The start deadline applies only until a run first starts.
  static let startDeadlineEndsAtStart = SettledRule(since: 10)
  /// Memory holds only fingerprints of idempotency keys, and a new cluster allows more keys.
  static let keyFingerprints = SettledRule(since: 10)
  /// An event that is repeatedly not acknowledged becomes a suspect.
  static let suspectEvents = SettledRule(since: 10)
  /// A run keeps the definitions and the target that it had when it was approved or began.
  static let fixedRuns = SettledRule(since: 10)
  /// An approval is tied to the run's plan, including its hosts.
  static let approvedPlans = SettledRule(since: 10)
  /// A job with steps can run on several hosts.
  static let stepsOnHosts = SettledRule(since: 10)
  /// A run keeps its parts' errors and rejections, and names the part that caused its failure.
  static let failedPartIsNamed = SettledRule(since: 10)
  /// An ended run keeps its key until its parts have stopped and its cleanup steps have run.
  static let endedRunsCleanUp = SettledRule(since: 10)
  /// The reason and the grace period of a cancellation apply to the run's parts.
  static let cancellationReachesParts = SettledRule(since: 10)
  /// Flows that wait for their job's limit begin in the order of their priorities.
  static let flowsWaitByPriority = SettledRule(since: 10)
  /// A pause or a freeze also holds back the parts of a run that has begun.
  static let pausesStopFlows = SettledRule(since: 10)
  /// A run on several hosts fails if no host has completed.
  static let fleetRunsNeedOneSuccess = SettledRule(since: 10)
  /// Cancelling or purging by filter treats a run and its parts as a whole.
  static let operationsCoverWholeRuns = SettledRule(since: 10)
  /// Retention removes the parts of a run together with the run.
  static let partsAreKeptWithRun = SettledRule(since: 10)
  /// The logs of a flow's parts are indexed as one log.
  static let jointLogs = SettledRule(since: 10)

  // MARK: Version 11

  /// A job and all its schedules are versioned together.
  static let jobUnits = SettledRule(since: 11)
  /// Problems with one cause form an incident, whose notifications are limited and repeated daily.
  static let incidents = SettledRule(since: 11)
  /// Left-out hosts, runs that skip their work, and dropped events are recorded and reported.
  static let omittedWork = SettledRule(since: 11)
  /// A job keeps a limited number of dead letters of scheduled runs.
  static let scheduledDeadLetters = SettledRule(since: 11)
  /// A principal can be locked out, and an issuer's user can have tokens and confirm browser logins.
  static let people = SettledRule(since: 11)
  /// Hooks know Stripe, Slack and Svix, and find duplicates by message IDs and headers.
  static let hookSenders = SettledRule(since: 11)
  /// Null and the empty string do not identify a hook's call, just as a missing value does not.
  static let blankHookIDs = SettledRule(since: 11)
  /// A launcher can handle background processes, and its attempts can end without their worker.
  static let launcherTraits = SettledRule(since: 11)
  /// The time for which a window or a stop held a run back does not make its schedule overdue.
  static let heldRunsAreNotOverdue = SettledRule(since: 11)
  /// A scheduled run that is created after its job's `notify.start_within` causes an alert.
  static let lateRunsAreReported = SettledRule(since: 11)
  /// The missed runs of the catch-up policy `each` run in turn, unless they may overlap.
  static let missedRunsTakeTurns = SettledRule(since: 11)
  /// A step with `for_each` finds its list in the payload of the event that started the run.
  static let listsInEvents = SettledRule(since: 11)
  /// A rejected report never repeats its handler, and a lease that is dropped again counts as lost.
  static let rejectedReports = SettledRule(since: 11)
  /// The leader's watchdog reports missing successes and forgotten stops, and a stop can be permanent.
  static let watchdog = SettledRule(since: 11)
  /// Whoever chose a run's time or values is its requester, and needs the rights for all that it causes.
  static let rightsFollowWork = SettledRule(since: 11)
  /// An omitted job with an approval rule is never deleted to make space, which would free its name.
  static let omittedApprovalsAreKept = SettledRule(since: 11)
  /// A scheduled run and its parts store idempotency keys that survive a restore.
  static let runKeys = SettledRule(since: 11)
  /// A new run owns its host, its limits and its outcome. See `FlowRules`.
  static let wholeRuns = SettledRule(since: 11)
  /// A requeue plans and fixes its flow at once, and respects its schedule's overlap policy.
  static let plannedRequeues = SettledRule(since: 11)

  // MARK: Version 12

  /// A new run follows the six rules of flows, and a requeue is planned by them. See `FlowRules`.
  static let sixRules = SettledRule(since: 12)
  /// A manifest accepts the keys of a job file, and a job of any origin can be a listener.
  static let oneDefinitionLanguage = SettledRule(since: 12)
  /// A backfill waits for its runs, and counts those that fail.
  static let backfillsReportRuns = SettledRule(since: 12)
  /// The scheduled time and the backfill of a run pass to its events, and to the runs that it causes.
  static let scheduledTimeFollows = SettledRule(since: 12)
  /// A listener that is stopped in its own chain raises an alert, unless the stop is to be expected.
  static let reentryAlerts = SettledRule(since: 12)
  /// A coalescing listener's execution cannot be requeued once its key has had a newer event.
  static let supersededEvents = SettledRule(since: 12)
  /// A run on all hosts records the hosts that it omits, and a one-off command fails on the absent ones.
  static let namedOmissions = SettledRule(since: 12)
  /// An added host keeps its labels when it gets a worker, shares its maintenance with the other names
  /// of its machine, and has its key recorded.
  static let oneHostPerMachine = SettledRule(since: 12)
  /// A launcher can report that it was interrupted from outside.
  static let outsideInterruptions = SettledRule(since: 12)
  /// Teams exist. Holds, a run's hosts, a manifest's schedules and new jobs of a synced set follow the
  /// rights of whoever causes them.
  static let teams = SettledRule(since: 12)
  /// Only the listeners whose filters match count against the limit, and each one beyond it alerts.
  static let matchingListeners = SettledRule(since: 12)
  /// ID tokens are ordered by their own times, an unknown address can be locked out, a revocation covers
  /// all issuers of a provider, and their admins may create tokens for workers.
  static let providerTimes = SettledRule(since: 12)
  /// The scheduled runs that a drained host or worker holds up do not count as missed.
  static let drainsExcuseRuns = SettledRule(since: 12)
  /// A call of a hook that lacks one of the values of `dedup.by` is also compared in the default way.
  static let partialHookIDs = SettledRule(since: 12)
  /// When several late runs are due together, the newest starts instead of the oldest.
  static let newestLateRun = SettledRule(since: 12)
  /// The scheduled runs that are skipped behind a run within its `longer_than` do not count as missed.
  static let allowedRunsExcuseSkips = SettledRule(since: 12)
  /// An attempt continues for `max_overrun` if its worker cannot stop the timed-out handler.
  static let overruns = SettledRule(since: 12)
  /// The leases that a worker had not received at a unary `CloseSession` count as not started.
  static let unreceivedPolls = SettledRule(since: 12)
  /// An ephemeral worker can finish its runs before it stops, and fleet runs do not wait for it.
  static let disposableWorkers = SettledRule(since: 12)
  /// A run makes up for the runs that were skipped before it could start, and an outage remains the cause
  /// of the runs that it has made a job miss.
  static let lateRunsEndMisses = SettledRule(since: 12)
  /// A scheduled run's dead letter is replaced only by those of its own schedule, and never if each date
  /// has work of its own.
  static let deadLettersPerSchedule = SettledRule(since: 12)
  /// A fleet run does not wait for a forgotten host, nor for any at the cost of its next run.
  static let shortHostWaits = SettledRule(since: 12)
  /// New work for an added host that is away tests its connection.
  static let workTestsHosts = SettledRule(since: 12)
  /// An added host keeps the labels by which a run in progress has selected it.
  static let runsKeepLabels = SettledRule(since: 12)
  /// A scheduled run waits behind a requeue if each date has work of its own.
  static let requeuesSpareDates = SettledRule(since: 12)
}

extension UInt32 {
  /// Returns whether a rule held under this machine version.
  @inline(__always)
  func follows(settled rule: SettledRule) -> Bool { self >= rule.since }
}
