import Messages
import StateMachine
import Units

/// The logs of release 0.6.0.
extension Scripts {
  static let version12 =
    repeatedScripts + scriptsOfVersion11 + featureScripts + pairedScripts + runScripts
    + mixedScripts

  /// The requests of the releases up to 0.4.0, with workers of that release.
  private static let repeatedScripts = [
    repeated("requests", [withoutExpectations(everything)]),
    repeated("access", [tokens, bindings, permissions, sessionOwners, signIns, audit]),
    repeated("operations", [operations, backfills, freezes, skips, payloadFields]),
    repeated("modules", [withoutExpectations(jobsOfModules), deployments, eventSources]),
    repeated("jobs", [launchFields, attemptRules, manifestKeys, placement, boots]),
    repeated("flows", [flowDefinitions, flowSteps, children, fleets]),
    repeated("throttling", [pools, rates, holds, deduplication, approval]),
    repeated("events", [eventTypes, consumers, consumerJobs, hooks, listenerOptions]),
    repeated("secrets-and-notifications", [secrets, notifications]),
    repeated("calendars-and-retention", [calendars, pauses, retention, restore]),
    repeated("limits", [featureLimits]),
    repeated("issuers-and-revisions", [roles, issuers, runnersAndRenewal, revisions]),
    repeated("steps-and-hosts", [launchers, stepRules, plans, oneOffCommands, absentHosts]),
    repeated("alerts", [alerts, outboxes]),
    repeated("rules-of-version-10", changedRules),
  ]

  /// The requests of release 0.5.0.
  private static let scriptsOfVersion11 = [
    current("incidents", [incidents, silences, findings, verdicts]),
    current("added-hosts", [addedHosts, maintenance, orphanedLaunches]),
    current("step-values", [stepDefinitions, stepValues, workspaces, requeuePlans, runLimits]),
    current("rights", [roles, people, syncers, adminOnlySecrets, causedWork, auditValues]),
    current("job-sets", [jobUnits, renames]),
    current("time-and-log-buckets", [logBuckets, rewinds]),
    current("work-of-version-11", changedWork),
    current("oversight-of-version-11", changedOversight),
  ]

  private static let featureScripts = [
    current("teams", teams),
    current("watched-jobs", [roles, reportedRuns]),
    current("editions", separated(editions)),
    current("flow-rules", separated(flowRules)),
    current("reboots", [reboots]),
    current("alert-decisions", separated(alertDecisions)),
  ]

  /// These logs come in pairs, which send the same requests under both versions. Only the requests with
  /// a new field are missing under version 11.
  private static let pairedScripts = [
    ("changed-schedules", scheduleRules), ("changed-events", eventRules),
    ("changed-hosts", hostRules), ("changed-workers", workerRules),
    ("changed-oversight", oversightRules),
  ].flatMap { name, parts in
    [current(name, separated(parts)), current("\(name)-at-11", at: 11, separated(parts))]
  }

  /// A run keeps the rules of the version under which it began, so the same runs end in each way under
  /// the rules of versions 12 and 11. Those of version 10 have fewer differences left to pin.
  private static let runScripts =
    RunEnding.allCases.flatMap { [endings($0, from: 12), endings($0, from: 11)] }
    + [endings(.failure, from: 10), endings(.lostHost, from: 10)]

  private static let mixedScripts = [
    current("random", [{ teamRandom(&$0, seed: 12, steps: 400) }]),
    current("random-with-teams", [roles, { teamRandom(&$0, seed: 22, steps: 250) }]),
    current("random-from-11", at: 11, [{ teamRandom(&$0, seed: 32, steps: 400) }]),
    current("upgrade-from-11", at: 11, [upgradeWithHostsAndBackfill]),
    current("upgrade-from-11-with-alerts", at: 11, [{ upgradeWithOpenAlerts(&$0, to: 12) }]),
    current("upgrade-from-10", at: 10, [{ upgradeWithOpenAlerts(&$0, to: 12) }]),
    Script(name: "upgrade-from-8") { upgrade(&$0, from: 8, to: 12, steps: 40) },
    Script(name: "upgrade-from-2") { upgrade(&$0, from: 2, to: 12, steps: 40) },
  ]

  private static func repeated(_ name: String, _ parts: [Change<Leader>]) -> Script {
    script(name, at: 12, parts)
  }

  /// A script whose workers are of release 0.6.0.
  private static func current(_ name: String, at version: UInt32 = 12, _ parts: [Change<Leader>])
    -> Script
  {
    let features = [
      "outputs", "workspace", "inherited-values", LauncherName.feature(of: "ssh"),
      "ssh/stop-anywhere",
    ]
    return script(name, at: version, [{ $0.workerFeatures = features }] + parts)
  }

  /// Lets each part begin without the jobs and the workers of the parts before it.
  private static func separated(_ parts: [Change<Leader>]) -> [Change<Leader>] {
    parts.flatMap { part -> [Change<Leader>] in [part, { $0.clear() }] }
  }

  private static func endings(_ ending: RunEnding, from version: UInt32) -> Script {
    let origin = version == 12 ? "" : "from-\(version)-"
    return current("runs-\(origin)\(ending.rawValue)", at: version, [{ runs(&$0, ending, at: 12) }])
  }

  /// Raises the version with a drained machine that has two names, an added host that has a worker, a
  /// backfill in progress, a dead letter of a schedule, a library's waiting work, and an unmasked audit
  /// record.
  private static func upgradeWithHostsAndBackfill(_ leader: inout Leader) {
    roles(&leader)
    set(&leader, Settings(scheduledDeadLetters: 1), "scheduled_dead_letters")
    let session = leader.worker(on: "gate", boot: "1")
    for (name, address) in [("db", "10.0.0.5"), ("db-alias", "10.0.0.5"), ("web", "10.0.0.6")] {
      var request = sshHost(name)
      request.connection?.options = [Label("host", address)]
      leader.expectAccepted(.addHost, request)
    }
    leader.passHostTests()
    leader.worker(on: "web", boot: "1") { $0.labels = [] }
    leader.expectAccepted(.drainHost, DrainHostRequest(host: "db"))
    leader.command("aliased", on: "host = db-alias")
    leader.command("labelled", on: "rack = far AND host = web")
    leader.command("fill") { $0.notify = NotifyPolicy(to: ["a@example.org"]) }
    var range = OperationSpec.Backfill()
    (range.schedule, range.start) = (everyMinute(&leader, "fill"), Instant(seconds: 1_700_000_040))
    range.end = range.start + .minutes(3)
    leader.fire(range.schedule)
    leader.work(failing: ["fill"])
    let backfill = leader.start(.backfill) { ($0.subject, $0.backfill) = ("fill/s", range) }
    leader.proceed(backfill)
    leader.dispatch()
    leader.job("remind") { $0.labels = [Label("set-by-code", "name")] }
    let ids = ["remind", "aliased", "labelled"].map { leader.enqueue($0) }
    leader.edit("remind", "handler") { $0.handler = "send" }

    leader.raiseVersion(to: 12)
    leader.check(leader.offer(ids[0], to: session)?.handler, is: "send")
    for _ in 0..<4 {
      leader.finishRuns { $0.job == "fill" }
      leader.proceed(backfill)
    }
    leader.check(ids.map { leader.state(of: $0) }, is: [.completed, .pending, .completed])
    leader.check(leader.operation(backfill).done, is: 3)
    leader.fire(range.schedule)
    leader.work(failing: ["fill"])
    leader.notify()
    guard var command = MaskAuditCommand((leader.query(.unmaskedAudit, []) ?? [])[...]) else {
      return leader.check(false)
    }
    command.mask { $0 }
    leader.propose(.maskAudit, command.encoded())
    leader.expectAccepted(.resumeHost, ResumeHostRequest(host: "db"))
    leader.passHostTests()
    leader.finishRuns()
    leader.check(leader.state(of: ids[1]), is: .completed)
  }
}
