import Raft
import Replica
import StateMachine

/// The catalogue of deliberate bugs. Each bug is a switch in the target that would contain it, and most
/// have been seen in similar systems.
package struct Bug: Sendable {
  package enum Module: String, Sendable, CaseIterable {
    case raft = "Raft"
    case state = "StateMachine"
    case replica = "Replica"
    case disk = "Journal and disk"
  }

  package var name: String
  package var module: Module
  /// A description of what the bug does.
  package var effect: String
  package var mutations: SimulatorMutations
  /// The faults that are needed to expose the bug.
  package var needs: [FaultKind] = []
  /// Whether only the operators of flows can expose the bug.
  package var needsFlows = false
  /// The check without Raft that finds the bug. Nil if the bug is sought with a whole cluster.
  var check: (@Sendable (_ seed: UInt64, StateMutations) -> GraphCheck.Report)?

  private static func raft(
    _ name: String, _ mutation: RaftMutations, _ effect: String, needs: [FaultKind] = []
  ) -> Bug {
    var mutations = SimulatorMutations()
    mutations.raft = mutation
    return Bug(name: name, module: .raft, effect: effect, mutations: mutations, needs: needs)
  }

  private static func state(
    _ name: String, _ mutation: StateMutations, _ effect: String, needs: [FaultKind] = [],
    replica: ReplicaMutations = []
  ) -> Bug {
    var mutations = SimulatorMutations()
    mutations.state = mutation
    mutations.replica = replica
    return Bug(name: name, module: .state, effect: effect, mutations: mutations, needs: needs)
  }

  private static func flows(_ name: String, _ mutation: StateMutations, _ effect: String) -> Bug {
    var bug = state(name, mutation, effect)
    bug.needsFlows = true
    return bug
  }

  private static func graphs(
    _ name: String, _ mutation: StateMutations, _ effect: String, by check: GraphCheck = .model
  ) -> Bug {
    var bug = state(name, mutation, effect)
    bug.check = { check.run(seed: $0, mutations: $1) }
    return bug
  }

  private static func times(_ name: String, _ mutation: StateMutations, _ effect: String) -> Bug {
    var bug = state(name, mutation, effect)
    bug.check = { TimeCheck.run(seed: $0, mutations: $1) }
    return bug
  }

  private static func replica(
    _ name: String, _ mutation: ReplicaMutations, _ effect: String, needs: [FaultKind] = []
  ) -> Bug {
    var mutations = SimulatorMutations()
    mutations.replica = mutation
    return Bug(name: name, module: .replica, effect: effect, mutations: mutations, needs: needs)
  }

  private static func disk(
    _ name: String, _ mutation: DiskMutations, _ effect: String, needs: [FaultKind] = []
  ) -> Bug {
    var mutations = SimulatorMutations()
    mutations.disk = mutation
    return Bug(name: name, module: .disk, effect: effect, mutations: mutations, needs: needs)
  }

  package static let all: [Bug] = [
    raft(
      "votes-before-sync", .votesBeforeSync,
      "Votes are sent before they are durable (section 3.8)"),
    raft(
      "acknowledges-before-sync", .acknowledgesBeforeSync,
      "Entries are acknowledged before they are durable"),
    raft(
      "commits-earlier-terms", .commitsEarlierTerms,
      "An entry of an earlier term is committed by counting copies (section 3.6.2, figure 3.7)"),
    raft(
      "reads-before-noop", .readsBeforeNoop,
      "A new leader answers reads before its first entry is committed (section 6.4)"),
    raft(
      "reads-without-round", .readsWithoutRound,
      "A leader answers reads without confirming its leadership"),
    raft(
      "reads-by-lease", .readsByLease, "A leader answers reads if its quorum responded recently"),
    raft(
      "reads-by-pulse", .readsByPulse, "A follower's pulse confirms the leader's reads",
      needs: [.latePulse, .isolation]),
    raft(
      "commits-unmatched", .commitsUnmatched,
      "A follower applies the leader's commit index to entries it never compared"),
    raft(
      "ignores-outgoing", .ignoresOutgoing,
      "In a joint configuration only the incoming voters count (section 4.3)",
      needs: [.addMember, .removeMember, .wipe]),
    raft(
      "trusts-old-marks", .trustsOldMarks,
      "A late confirmation for a truncated entry counts for the entry that replaced it",
      needs: [.stall]),
    raft(
      "votes-for-short-logs", .votesForShortLogs,
      "A vote is granted without comparing the logs (section 3.6.1)"),
    raft(
      "changes-in-one-step", .changesInOneStep,
      "Voters change without a joint configuration, and before the term's first entry is committed",
      needs: [.addMember, .removeMember]),
    raft(
      "skips-prevote", .skipsPreVote,
      "An election timeout starts an election without a PreVote (section 9.6)"),
    raft(
      "ignores-stickiness", .ignoresStickiness,
      "A node that hears from a leader still votes for other candidates (section 4.2.3)"),
    raft(
      "counts-foreigners", .countsForeigners,
      """
      The votes and acknowledgements of a wiped node count as those of the member that it used \
      to be
      """,
      needs: [.foreigner]),
    raft(
      "acknowledges-unmatched", .acknowledgesUnmatched,
      "An acknowledgement covers entries that are not known to equal the leader's log"),
    raft(
      "stays-joint", .staysJoint,
      "The leader does not leave a joint configuration automatically",
      needs: [.addMember, .removeMember]),
    raft(
      "keeps-old-match", .keepsOldMatch,
      "A leader keeps a member's match index although its disk has lost some of those entries",
      needs: [.flippedBody, .kill]),
    raft(
      "acknowledges-damaged", .acknowledgesDamaged,
      "A node acknowledges entries whose bodies it lost", needs: [.flippedBody, .kill]),
    raft(
      "campaigns-damaged", .campaignsDamaged,
      "A node leads with entries whose bodies it lost", needs: [.flippedBody, .kill]),
    raft(
      "counts-own-unsynced", .countsOwnUnsynced,
      "A leader counts its own entries before they are durable"),
    raft(
      "counts-matched", .countsMatched,
      "A leader counts the entries that followers have received, durable or not"),
    raft("votes-twice", .votesTwice, "A node votes again in a term for any candidate that asks"),
    raft(
      "leaves-learners", .leavesLearners,
      "A learner that should be promoted stays a learner", needs: [.wipe, .addMember]),

    state(
      "takes-old-tokens", .takesOldTokens,
      "The end of a lease is accepted without checking its token"),
    state("forgets-keys", .forgetsKeys, "A repeated idempotency key does the work again"),
    state(
      "forgets-keys-early", .forgetsKeysEarly,
      "Idempotency keys are forgotten as soon as time advances"),
    state(
      "fires-twice", .firesTwice,
      "A scheduled run is decided although it has been decided before", replica: .schedulesAhead),
    state(
      "fires-old-versions", .firesOldVersions,
      "A scheduled run is decided although it was computed from an older version of the schedule"),
    state("fires-while-paused", .firesWhilePaused, "A paused schedule still fires"),
    state("retries-at-once", .retriesAtOnce, "A retry does not wait for its backoff"),
    state(
      "reuses-attempts", .reusesAttempts, "The next attempt reuses the number of the previous one"),
    state(
      "hides-grants", .hidesGrants,
      "A grant is not written, so that the store differs from memory"),
    state("hides-returns", .hidesReturns, "An attempt's return to the queue is not written"),
    state("skips-offsets", .skipsOffsets, "Event offsets skip numbers"),
    state(
      "miscounts-lost", .miscountsLost,
      "A lost attempt counts its execution as waiting twice"),
    state(
      "depends-on-life", .dependsOnLifetime,
      "The digest depends on how many entries the process has applied, and differs after a replay",
      needs: [.kill]),
    state(
      "acts-as-known", .actsAsKnown,
      "The digest names the newest version that the build knows instead of the one in effect",
      needs: [.upgrade]),
    state("keeps-lost-leases", .keepsLostLeases, "A session that was lost keeps its leases"),
    state(
      "loses-long-leases", .losesLongLeases,
      "A silent session also loses the leases that may continue without contact"),
    state(
      "repeats-lost", .repeatsLost,
      "An interrupted attempt is repeated, although its job forbids that"),
    flows(
      "repeats-commands", .repeatsCommands,
      "A command without retries starts again after a lost attempt"),
    state(
      "hides-progress", .hidesProgress,
      "The progress of a large batch is not written, so that a restart creates its executions again",
      needs: [.kill]),
    state(
      "drops-read-ahead", .dropsReadAhead,
      "A consumer's cursor skips the events that were read ahead, so they never become pending"),
    state(
      "ignores-key-order", .ignoresKeyOrder,
      "An event is delivered although an earlier event with its key is pending"),
    state(
      "ends-replay-early", .endsReplayEarly,
      "A replay counts the last event of its range but does not deliver it"),
    state(
      "keeps-permits", .keepsPermits, "Starting an execution consumes no permit of its rate limits"),
    state(
      "takes-no-units", .takesNoUnits,
      "A running execution does not count against its pools or its concurrency key"),
    state(
      "counts-releases", .countsReleases,
      "A delivery that was handed back counts toward the event's limit"),
    state("closes-late", .closesLate, "A queue stays open for the first half second of its window"),
    state("ignores-skips", .ignoresSkips, "Runs that are skipped for overlap leave a job healthy"),
    state(
      "notifies-once", .notifiesOnce,
      "A recipient that is added during a problem is not notified of it"),
    flows(
      "uses-newest-definitions", .usesNewestDefinitions,
      "The steps and hosts of a fixed run use the newest versions of their jobs"),
    flows(
      "retries-together", .retriesTogether,
      "Executions that were lost twice are retried on the same worker"),
    flows("purges-begun-runs", .purgesBegunRuns, "A purge also cancels the runs that have begun"),
    times(
      "shares-times", .sharesTimes, "A requeue starts beside the live run of its scheduled time"),
    times("repeats-done-times", .repeatsDoneTimes, "A backfill repeats the times that are done"),
    times("forgets-paused-times", .forgetsPausedTimes, "The times during a pause get no state"),
    times("hides-owed-times", .hidesOwedTimes, "A job is healthy although it owes a time"),
    flows(
      "releases-keys-early", .releasesKeysEarly,
      "An ended flow releases its key and its place in its schedule while its parts still run"),
    flows(
      "passes-rejections", .passesRejections,
      "A rejected step counts as an ordinary failure, which a policy can ignore"),
    flows(
      "approves-own-requests", .approvesOwnRequests,
      "A requester can approve their own execution although its job forbids that"),
    graphs("cleans-up-anywhere", .cleansUpAnywhere, "A cleanup step runs on any matching host"),
    graphs("interleaves-runs", .interleavesRuns, "A run begins while other runs hold its limits"),
    graphs("cancels-cleanup", .cancelsCleanup, "Cancelling a run also cancels its cleanup steps"),
    graphs(
      "repeats-completed-work", .repeatsCompletedWork,
      "A requeue repeats completed work although only cleanup steps failed"),
    graphs(
      "spreads-job-steps", .spreadsJobSteps, "A step that runs a job leaves the run's host",
      by: .rewrites),
    graphs("shares-workspaces", .sharesWorkspaces, "A sub-flow uses the outer flow's workspace"),
    graphs(
      "orders-outputs-by-file", .ordersOutputsByFile,
      "The order in the file decides between two unordered outputs", by: .rewrites),
    graphs(
      "runs-after-skipped-branches", .runsAfterSkippedBranches,
      "A cleanup step counts as a need that has run, although the steps before it were skipped"),
    graphs(
      "skips-interrupted-rollbacks", .skipsInterruptedRollbacks,
      "A failure step is skipped if its work was interrupted"),
    graphs(
      "keeps-stale-steps", .keepsStaleSteps, "A requeue keeps a step whose inputs have changed"),

    replica(
      "renews-at-once", .renewsAtOnce, "A renewal is acknowledged without a round to a quorum"),
    replica(
      "reads-before-apply", .readsBeforeApply,
      "A linearizable read is answered before this node has applied the leader's commit index"),
    replica(
      "writes-ahead", .writesAhead,
      "The store is written beyond what this node's log holds durably", needs: [.slowSync]),
    replica(
      "cuts-unflushed", .compactsUnflushed,
      "The log is compacted up to the applied index, even if the store is not flushed",
      needs: [.powerLoss, .kill]),
    replica("loses-deletes", .losesDeletes, "Deletes never reach the store", needs: [.kill]),
    replica(
      "expires-at-once", .expiresAtOnce,
      "A new leader counts the time that sessions were silent before it was elected"),
    replica(
      "keeps-old-changes", .keepsOldChanges,
      "Changes made before a snapshot overwrite the snapshot", needs: [.absence, .kill]),
    replica(
      "credits-twice", .creditsTwice, "Grants in flight to a worker do not use up its credit"),
    replica(
      "applies-damaged", .appliesDamaged,
      "Damaged bodies are read and applied", needs: [.flippedBody, .kill]),
    replica(
      "takes-back-held", .takesBackHeld, "Leases are revoked from a worker that still holds them"),
    replica(
      "skips-missed", .skipsMissed,
      "A new leader continues from the present, and skips the runs that were scheduled earlier"),
    replica(
      "stamps-own-clock", .stampsOwnClock,
      "The leader stamps entries with its own clock, however wrong that clock is",
      needs: [.wrongClocks]),
    replica(
      "ignores-missing-clocks", .ignoresMissingClocks,
      "A leader takes the median of the clocks that it has heard so far", needs: [.wrongClocks]),
    replica(
      "raises-early", .raisesEarly,
      "The machine version is raised without checking which versions the other members know",
      needs: [.upgrade]),
    replica("grants-overlap", .grantsOverlap, "Grants are proposed while others are in flight"),

    disk(
      "skips-sync", .skipsSync,
      "The log reports batches as durable without a sync", needs: [.powerLoss]),
    disk("forgets-hard-state", .forgetsHardState, "Term and vote are not written", needs: [.kill]),
    disk("forgets-truncation", .forgetsTruncation, "A truncation is not recorded", needs: [.kill]),
    disk(
      "believes-bodies", .believesBodies,
      "Bodies are accepted without verifying their checksums",
      needs: [.flippedBody, .powerLoss, .tornSector]),
    disk(
      "cuts-damage", .cutsDamage,
      "Damage to synced data is treated as a torn tail and truncated",
      needs: [.flippedBody, .flippedHeader, .kill]),
    disk(
      "goes-on-after-error", .goesOnAfterError,
      "After a failed sync the process continues as if nothing had happened",
      needs: [.syncError, .powerLoss]),
    disk(
      "keeps-incarnation", .keepsIncarnation,
      "A wiped node comes back under its old incarnation", needs: [.wipe]),
    disk(
      "resets-log-first", .resetsLogFirst,
      "A snapshot resets the log before its state is installed",
      needs: [.absence, .kill, .powerLoss]),
    disk(
      "flushes-apart", .flushesApart,
      "The applied index is flushed separately from the changes that were applied",
      needs: [.powerLoss, .earlyFlush]),
    disk(
      "snapshot-forgets-vote", .snapshotForgetsVote,
      "Installing a snapshot overwrites the hard state, so that the vote is lost",
      needs: [.absence, .kill]),
    disk(
      "believes-names", .believesNames,
      "A starting node does not sync the names of the segments that it found",
      needs: [.kill, .powerLoss]),
    disk(
      "writes-before-name", .writesBeforeName,
      "A new segment is written before its name is on disk", needs: [.powerLoss]),

    raft(
      "ignores-stuck-commits", .ignoresStuckCommits,
      "A leader stays in office although its entries do not reach its followers",
      needs: [.lostLargePackets]),
    raft(
      "fixed-election-timeout", .fixedElectionTimeout,
      "An election is abandoned at its timeout, however long the votes take to become durable",
      needs: [.slowCluster, .kill]),
    replica(
      "ignores-slow-loop", .ignoresSlowLoop,
      "A leader stays in office although its event loop hardly runs",
      needs: [.limpingLoop]),
    replica(
      "ignores-slow-reads", .ignoresSlowStore,
      "A leader stays in office although reads of its state hang",
      needs: [.slowStateRead]),
    replica(
      "ignores-slow-writes", .ignoresSlowStore,
      "A leader stays in office although writes of its state hang",
      needs: [.slowStateWrite]),
    replica(
      "passes-barriers", .passesBarriers,
      "A node continues with a converted state that a later conversion has superseded",
      needs: [.earlierData, .kill]),
  ]

  package init?(named name: String) {
    guard let bug = Bug.all.first(where: { $0.name == name }) else { return nil }
    self = bug
  }

  private init(
    name: String, module: Module, effect: String, mutations: SimulatorMutations, needs: [FaultKind]
  ) {
    self.name = name
    self.module = module
    self.effect = effect
    self.mutations = mutations
    self.needs = needs
  }

  /// The options of a run that has the bug and can expose it.
  var options: SimulatorOptions {
    var options = SimulatorOptions()
    options.mutations = mutations
    options.with = FaultKinds(needs)
    options.hasFlows = needsFlows
    options.checksLiveness = needs.contains(where: \.needsLiveness)
    return options
  }

  /// Runs seeds until one finds the bug. Returns the number of seeds tried, the seed and the
  /// violation.
  package func findSeed(
    from first: UInt64 = 0, through last: UInt64
  ) -> (seeds: Int, seed: UInt64, violation: String)? {
    func run(_ seed: UInt64, _ mutations: SimulatorMutations) -> String? {
      if let check { return check(seed, mutations.state).violation }
      var options = options
      options.mutations = mutations
      return Simulation(seed: seed, options: options).run().violation
    }
    for seed in first...max(first, last) {
      // A seed that also fails without the bug proves nothing.
      if let violation = run(seed, mutations), run(seed, SimulatorMutations()) == nil {
        return (Int(seed - first) + 1, seed, violation)
      }
    }
    return nil
  }
}
