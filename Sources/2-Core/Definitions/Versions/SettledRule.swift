/// A rule that holds in every running cluster, because it is older than the previous machine version.
/// To understand or change today's behavior, read `version.follows(settled:)` as `true`.
///
/// It is false only while `Converter` replays the log of a release that lacked the rule. These rules
/// decide which commands are accepted, which IDs and event offsets they take, or which work may start,
/// and the converter cannot reproduce that from outside. Without them, it would lose acknowledged writes.
package struct SettledRule: Sendable {
  package let since: UInt32

  // MARK: Version 3

  /// The jobs of a module survive its deploys with their manual changes, and are suspended instead of
  /// deleted when the module omits them or is disabled.
  package static let suspendedJobs = SettledRule(since: 3)
  /// A job records who disabled it.
  package static let disableRecords = SettledRule(since: 3)
  /// A snoozed execution waits for at least a second.
  package static let minimumSnooze = SettledRule(since: 3)
  /// One entry cancels a limited number of a job's executions.
  package static let boundedJobCancellations = SettledRule(since: 3)

  // MARK: Version 4

  /// Large batches are created, and many schedules removed, over several entries.
  package static let longWorkInSteps = SettledRule(since: 4)
  /// The limits on queues and schedules cover those that are created implicitly.
  package static let indirectCreationsAreLimited = SettledRule(since: 4)

  // MARK: Version 5

  /// A bundle that nothing uses can be removed.
  package static let abandonedBundlesAreRemoved = SettledRule(since: 5)

  // MARK: Version 9

  /// A job's message keeps its zone and limits, and `retries` alone keeps the default backoff.
  static let completeJobMessages = SettledRule(since: 9)
  /// A job that names a module runs the module's current files.
  package static let attachedJobs = SettledRule(since: 9)
  /// An update with an expected version fails if the job was deleted and created again.
  package static let expectedVersionChecksID = SettledRule(since: 9)
  /// A change of the default schedule creates a version of its job.
  package static let defaultScheduleIsVersioned = SettledRule(since: 9)
  /// An execution can have children, steps or target hosts, which need rights and capacity.
  package static let flows = SettledRule(since: 9)
  /// A module's emitters declare event types.
  package static let eventTypes = SettledRule(since: 9)
  /// A deploy that changes the zone of a handler without a schedule changes no schedule.
  package static let zoneAloneKeepsSchedule = SettledRule(since: 9)
  /// Buffered runs are skipped beyond a schedule's number of runs, or once one cannot start.
  package static let bufferedRunsAreChecked = SettledRule(since: 9)
  /// An execution of a backfill records whether it may run in parallel.
  package static let backfillRoles = SettledRule(since: 9)
  /// A returned lease that has written a log keeps its attempt number.
  package static let loggedAttemptsCount = SettledRule(since: 9)
  /// Clients cannot imitate the events or the source of the runtime.
  package static let runtimeEventsAreProtected = SettledRule(since: 9)
  /// A new event is checked against its type, and against the limits of what it causes.
  package static let publishingIsChecked = SettledRule(since: 9)
  /// Changing what a job runs, or weakening its protection, needs further rights.
  package static let codeNeedsRights = SettledRule(since: 9)
  /// A cancelled execution keeps the reason that was given.
  package static let cancelReasons = SettledRule(since: 9)

  // MARK: Version 10

  /// A run with the default priority leaves its parts the priorities of their own jobs.
  package static let partsKeepPriority = SettledRule(since: 10)
  /// Alerts follow from a job's health, which includes its missed runs.
  package static let jobHealth = SettledRule(since: 10)
  /// A calendar rejects a new range of days that is written with spaces.
  package static let spacedDayRangesAreRejected = SettledRule(since: 10)
  /// A payload schema can declare parameters, which have defaults and become variables.
  package static let parameters = SettledRule(since: 10)
  /// An unnamed schedule gets a name if its job already has a default one.
  package static let furtherSchedulesAreNamed = SettledRule(since: 10)
  /// The requester is kept through buffered triggers, listeners and replaced runs.
  package static let indirectRequesters = SettledRule(since: 10)
  /// A run reports the approvals that its parts wait for or never reached.
  package static let approvalsOfParts = SettledRule(since: 10)
  /// A duplicate replaces a waiting execution only if both ask for the same hosts.
  package static let replacementNeedsSameHosts = SettledRule(since: 10)
  /// A host stays listed without a session, and its attempts name it.
  package static let listedHosts = SettledRule(since: 10)
  /// Waiting executions follow a change of their job's placement.
  package static let waitingWorkMoves = SettledRule(since: 10)
  /// Executions that are lost repeatedly run apart, so that only the culprit fails.
  package static let suspectExecutions = SettledRule(since: 10)
  /// The start deadline applies only until a run first starts.
  package static let startDeadlineEndsAtStart = SettledRule(since: 10)
  /// Memory holds only fingerprints of idempotency keys, and a new cluster allows more keys.
  package static let keyFingerprints = SettledRule(since: 10)
  /// An event that is repeatedly not acknowledged becomes a suspect.
  package static let suspectEvents = SettledRule(since: 10)
  /// A run keeps the definitions and the target that it had when it was approved or began.
  package static let fixedRuns = SettledRule(since: 10)
  /// An approval is tied to the run's plan, including its hosts.
  package static let approvedPlans = SettledRule(since: 10)
  /// A job with steps can run on several hosts.
  package static let stepsOnHosts = SettledRule(since: 10)
  /// A run keeps its parts' errors and rejections, and names the part that caused its failure.
  package static let failedPartIsNamed = SettledRule(since: 10)
  /// An ended run keeps its key until its parts have stopped and its cleanup steps have run.
  package static let endedRunsCleanUp = SettledRule(since: 10)
  /// The reason and the grace period of a cancellation apply to the run's parts.
  package static let cancellationReachesParts = SettledRule(since: 10)
  /// Flows that wait for their job's limit begin in the order of their priorities.
  package static let flowsWaitByPriority = SettledRule(since: 10)
  /// A pause or a freeze also holds back the parts of a run that has begun.
  package static let pausesStopFlows = SettledRule(since: 10)
  /// A run on several hosts fails if no host has completed.
  package static let fleetRunsNeedOneSuccess = SettledRule(since: 10)
  /// Cancelling or purging by filter treats a run and its parts as a whole.
  package static let operationsCoverWholeRuns = SettledRule(since: 10)
  /// Retention removes the parts of a run together with the run.
  package static let partsAreKeptWithRun = SettledRule(since: 10)
  /// The logs of a flow's parts are indexed as one log.
  package static let jointLogs = SettledRule(since: 10)

  // MARK: Version 11

  /// A job and all its schedules are versioned together.
  package static let jobUnits = SettledRule(since: 11)
  /// Problems with one cause form an incident, whose notifications are limited and repeated daily.
  package static let incidents = SettledRule(since: 11)
  /// Left-out hosts, runs that skip their work, and dropped events are recorded and reported.
  package static let omittedWork = SettledRule(since: 11)
  /// A job keeps a limited number of dead letters of scheduled runs.
  package static let scheduledDeadLetters = SettledRule(since: 11)
  /// A principal can be locked out, and an issuer's user can have tokens and confirm browser logins.
  package static let people = SettledRule(since: 11)
  /// Hooks know Stripe, Slack and Svix, and find duplicates by message IDs and headers.
  package static let hookSenders = SettledRule(since: 11)
  /// Null and the empty string do not identify a hook's call, just as a missing value does not.
  package static let blankHookIDs = SettledRule(since: 11)
  /// A launcher can handle background processes, and its attempts can end without their worker.
  package static let launcherTraits = SettledRule(since: 11)
  /// The time for which a window or a stop held a run back does not make its schedule overdue.
  package static let heldRunsAreNotOverdue = SettledRule(since: 11)
  /// A scheduled run that is created after its job's `notify.start_within` causes an alert.
  package static let lateRunsAreReported = SettledRule(since: 11)
  /// The missed runs of the catch-up policy `each` run in turn, unless they may overlap.
  package static let missedRunsTakeTurns = SettledRule(since: 11)
  /// A step with `for_each` finds its list in the payload of the event that started the run.
  static let listsInEvents = SettledRule(since: 11)
  /// A rejected report never repeats its handler, and a lease that is dropped again counts as lost.
  package static let rejectedReports = SettledRule(since: 11)
  /// The leader's watchdog reports missing successes and forgotten stops, and a stop can be permanent.
  package static let watchdog = SettledRule(since: 11)
  /// Whoever chose a run's time or values is its requester, and needs the rights for all that it causes.
  package static let rightsFollowWork = SettledRule(since: 11)
  /// An omitted job with an approval rule is never deleted to make space, which would free its name.
  package static let omittedApprovalsAreKept = SettledRule(since: 11)
  /// A scheduled run and its parts store idempotency keys that survive a restore.
  package static let runKeys = SettledRule(since: 11)
  /// A new run owns its host, its limits and its outcome. See `FlowRules`.
  package static let wholeRuns = SettledRule(since: 11)
  /// A requeue plans and fixes its flow at once, and respects its schedule's overlap policy.
  package static let plannedRequeues = SettledRule(since: 11)

  // MARK: Version 12

  /// A new run follows the six rules of flows, and a requeue is planned by them. See `FlowRules`.
  package static let sixRules = SettledRule(since: 12)
  /// A manifest accepts the keys of a job file, and a job of any origin can be a listener.
  static let oneDefinitionLanguage = SettledRule(since: 12)
  /// A backfill waits for its runs, and counts those that fail.
  package static let backfillsReportRuns = SettledRule(since: 12)
  /// The scheduled time and the backfill of a run pass to its events, and to the runs that it causes.
  package static let scheduledTimeFollows = SettledRule(since: 12)
  /// A listener that is stopped in its own chain raises an alert, unless the stop is to be expected.
  package static let reentryAlerts = SettledRule(since: 12)
  /// A coalescing listener's execution cannot be requeued once its key has had a newer event.
  package static let supersededEvents = SettledRule(since: 12)
  /// A run on all hosts records the hosts that it omits, and a one-off command fails on the absent ones.
  package static let namedOmissions = SettledRule(since: 12)
  /// An added host keeps its labels when it gets a worker, shares its maintenance with the other names
  /// of its machine, and has its key recorded.
  package static let oneHostPerMachine = SettledRule(since: 12)
  /// A launcher can report that it was interrupted from outside.
  package static let outsideInterruptions = SettledRule(since: 12)
  /// Teams exist. Holds, a run's hosts, a manifest's schedules and new jobs of a synced set follow the
  /// rights of whoever causes them.
  package static let teams = SettledRule(since: 12)
  /// Only the listeners whose filters match count against the limit, and each one beyond it alerts.
  package static let matchingListeners = SettledRule(since: 12)
  /// ID tokens are ordered by their own times, an unknown address can be locked out, a revocation covers
  /// all issuers of a provider, and their admins may create tokens for workers.
  package static let providerTimes = SettledRule(since: 12)
  /// The scheduled runs that a drained host or worker holds up do not count as missed.
  package static let drainsExcuseRuns = SettledRule(since: 12)
  /// A call of a hook that lacks one of the values of `dedup.by` is also compared in the default way.
  package static let partialHookIDs = SettledRule(since: 12)
  /// When several late runs are due together, the newest starts instead of the oldest.
  package static let newestLateRun = SettledRule(since: 12)
  /// The scheduled runs that are skipped behind a run within its `longer_than` do not count as missed.
  package static let allowedRunsExcuseSkips = SettledRule(since: 12)
  /// An attempt continues for `max_overrun` if its worker cannot stop the timed-out handler.
  package static let overruns = SettledRule(since: 12)
  /// The leases that a worker had not received at a unary `CloseSession` count as not started.
  package static let unreceivedPolls = SettledRule(since: 12)
  /// An ephemeral worker can finish its runs before it stops, and fleet runs do not wait for it.
  package static let disposableWorkers = SettledRule(since: 12)
  /// A run makes up for the runs that were skipped before it could start, and an outage remains the cause
  /// of the runs that it has made a job miss.
  package static let lateRunsEndMisses = SettledRule(since: 12)
  /// A scheduled run's dead letter is replaced only by those of its own schedule, and never if each date
  /// has work of its own.
  package static let deadLettersPerSchedule = SettledRule(since: 12)
  /// A fleet run does not wait for a forgotten host, nor for any at the cost of its next run.
  package static let shortHostWaits = SettledRule(since: 12)
  /// New work for an added host that is away tests its connection.
  package static let workTestsHosts = SettledRule(since: 12)
  /// An added host keeps the labels by which a run in progress has selected it.
  package static let runsKeepLabels = SettledRule(since: 12)
  /// A scheduled run waits behind a requeue if each date has work of its own.
  package static let requeuesSpareDates = SettledRule(since: 12)
}

extension UInt32 {
  /// Returns whether a rule held under this machine version.
  @inline(__always)
  package func follows(settled rule: SettledRule) -> Bool { self >= rule.since }
}
