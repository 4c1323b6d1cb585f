/// Deliberate bugs in the state machine, each behind a switch. Only the simulator's tests switch
/// them on, to show that the simulator detects every one.
package struct StateMutations: OptionSet, Sendable {
  package let rawValue: UInt64

  package init(rawValue: UInt64) { self.rawValue = rawValue }

  /// A report that ends a lease is accepted regardless of its fencing token.
  package static let takesOldTokens = StateMutations(rawValue: 1 << 0)
  /// A request with a repeated idempotency key is executed again.
  package static let forgetsKeys = StateMutations(rawValue: 1 << 1)
  /// Idempotency keys are forgotten as soon as time advances.
  package static let forgetsKeysEarly = StateMutations(rawValue: 1 << 2)
  /// A scheduled time is decided a second time.
  package static let firesTwice = StateMutations(rawValue: 1 << 3)
  /// A scheduled time is decided although it was computed from an older version of the schedule.
  package static let firesOldVersions = StateMutations(rawValue: 1 << 4)
  /// A paused schedule still fires.
  package static let firesWhilePaused = StateMutations(rawValue: 1 << 5)
  /// A retry does not wait for its backoff.
  package static let retriesAtOnce = StateMutations(rawValue: 1 << 6)
  /// The next attempt reuses the number of the previous attempt.
  package static let reusesAttempts = StateMutations(rawValue: 1 << 7)
  /// A grant is not written, so that the store differs from memory.
  package static let hidesGrants = StateMutations(rawValue: 1 << 8)
  /// An attempt's return to the queue is not written.
  package static let hidesReturns = StateMutations(rawValue: 1 << 9)
  /// Event offsets skip numbers.
  package static let skipsOffsets = StateMutations(rawValue: 1 << 10)
  /// A lost attempt adds its execution to the count of waiting executions twice.
  package static let miscountsLost = StateMutations(rawValue: 1 << 11)
  /// The digest depends on how many entries the process has applied, so it differs after a replay.
  package static let dependsOnLifetime = StateMutations(rawValue: 1 << 12)
  /// A deposed leader can end a session, because its term is not compared.
  package static let takesDeposedLosses = StateMutations(rawValue: 1 << 13)
  /// A lost session keeps its leases.
  package static let keepsLostLeases = StateMutations(rawValue: 1 << 14)
  /// The digest includes the newest version that the build supports instead of the version in
  /// effect.
  package static let actsAsKnown = StateMutations(rawValue: 1 << 15)
  /// The progress of a large batch is not written, so that a restart creates its executions again.
  package static let hidesProgress = StateMutations(rawValue: 1 << 16)
  /// A silent session also loses the leases that are allowed to continue without contact.
  package static let losesLongLeases = StateMutations(rawValue: 1 << 17)
  /// An interrupted attempt is repeated although its job forbids that.
  package static let repeatsLost = StateMutations(rawValue: 1 << 18)
  /// A consumer's cursor moves past the events that were read ahead, without making them pending.
  package static let dropsReadAhead = StateMutations(rawValue: 1 << 19)
  /// An event is delivered although an earlier event with the same key is pending.
  package static let ignoresKeyOrder = StateMutations(rawValue: 1 << 20)
  /// A replay counts the last event in its range but does not deliver it.
  package static let endsReplayEarly = StateMutations(rawValue: 1 << 21)
  /// Starting an execution takes no permit from its rate limits.
  package static let keepsPermits = StateMutations(rawValue: 1 << 22)
  /// A running execution does not count against any pool or per-key limit.
  package static let takesNoUnits = StateMutations(rawValue: 1 << 23)
  /// A queue stays open for the first half second of its exclusion window.
  package static let closesLate = StateMutations(rawValue: 1 << 24)
  /// The steps and hosts of a fixed run use the newest versions of their jobs.
  package static let usesNewestDefinitions = StateMutations(rawValue: 1 << 25)
  /// Purging a queue also cancels the flows that have begun.
  package static let purgesBegunRuns = StateMutations(rawValue: 1 << 26)
  /// A cancelled flow releases its key and its place in its schedule while its parts still run.
  package static let releasesKeysEarly = StateMutations(rawValue: 1 << 27)
  /// A rejected step counts as an ordinary failure, which a policy can ignore.
  package static let passesRejections = StateMutations(rawValue: 1 << 28)
  /// A requester can approve their own execution although its job forbids that.
  package static let approvesOwnRequests = StateMutations(rawValue: 1 << 29)
  /// A job stays healthy although its runs are skipped because of overlap.
  package static let ignoresSkips = StateMutations(rawValue: 1 << 30)
  /// A recipient that is added while a job has a problem is not notified of that problem.
  package static let notifiesOnce = StateMutations(rawValue: 1 << 31)
  /// Executions that were lost repeatedly are granted to the same worker.
  package static let retriesTogether = StateMutations(rawValue: 1 << 32)
  /// A delivery that was handed back counts toward the event's limit.
  package static let countsReleases = StateMutations(rawValue: 1 << 33)
  /// Every failure and recovery of an alternating job is announced.
  package static let announcesEveryFlap = StateMutations(rawValue: 1 << 34)
  /// An acknowledgement lasts however much worse its incident gets.
  package static let keepsAcknowledgements = StateMutations(rawValue: 1 << 35)
  /// A cleanup step is placed like an ordinary step, on any host that matches.
  package static let cleansUpAnywhere = StateMutations(rawValue: 1 << 40)
  /// A run begins although other runs hold its per-key limit or its pools.
  package static let interleavesRuns = StateMutations(rawValue: 1 << 41)
  /// Cancelling a run also cancels its cleanup steps that are already running.
  package static let cancelsCleanup = StateMutations(rawValue: 1 << 42)
  /// A requeue repeats completed work although only cleanup steps failed.
  package static let repeatsCompletedWork = StateMutations(rawValue: 1 << 43)
  /// A step that runs another job leaves the run's host.
  package static let spreadsJobSteps = StateMutations(rawValue: 1 << 44)
  /// A sub-flow with a workspace uses that of the enclosing flow.
  package static let sharesWorkspaces = StateMutations(rawValue: 1 << 45)
  /// The order of the steps in their definition decides between two unordered outputs.
  package static let ordersOutputsByFile = StateMutations(rawValue: 1 << 46)
  /// A cleanup step counts as a need that has run, even if all the steps before it were skipped.
  package static let runsAfterSkippedBranches = StateMutations(rawValue: 1 << 47)
  /// A failure step is skipped if its work was interrupted instead of failing.
  package static let skipsInterruptedRollbacks = StateMutations(rawValue: 1 << 48)
  /// A requeue keeps a completed step although its inputs have changed.
  package static let keepsStaleSteps = StateMutations(rawValue: 1 << 49)
  /// A team's jobs run on every host.
  package static let sharesEveryHost = StateMutations(rawValue: 1 << 50)
  /// Listeners count against the limit of an event before their filters and their teams are considered.
  package static let countsEveryListener = StateMutations(rawValue: 1 << 51)
  /// A handler can hold a queue or a pool that its team only shares.
  package static let holdsSharedQueues = StateMutations(rawValue: 1 << 52)
  /// An event's undeclared values reach the steps of its listeners, whoever sent it.
  package static let trustsEverySender = StateMutations(rawValue: 1 << 53)
  /// A team's listeners receive every event.
  package static let hearsEveryEvent = StateMutations(rawValue: 1 << 54)
  /// A team's handlers can emit every event.
  package static let emitsEveryEvent = StateMutations(rawValue: 1 << 55)
  /// A run's placement can select SSH hosts that its requester could not put into the job.
  package static let widensPlacements = StateMutations(rawValue: 1 << 56)
  /// A team's jobs and schedules can use every queue.
  package static let entersForeignQueues = StateMutations(rawValue: 1 << 57)
  /// A command without retries is repeated after a lost attempt, like a handler.
  package static let repeatsCommands = StateMutations(rawValue: 1 << 58)
  /// A requeue starts beside the live run of its scheduled time.
  package static let sharesTimes = StateMutations(rawValue: 1 << 36)
  /// A backfill repeats the times that are done.
  package static let repeatsDoneTimes = StateMutations(rawValue: 1 << 37)
  /// The times during a pause get no state.
  package static let forgetsPausedTimes = StateMutations(rawValue: 1 << 38)
  /// A job is healthy although it owes a time.
  package static let hidesOwedTimes = StateMutations(rawValue: 1 << 39)
}
