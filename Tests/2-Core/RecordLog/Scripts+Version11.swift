import Messages
import StateMachine
import Units

/// The logs of release 0.5.0.
extension Scripts {
  static let version11 =
    repeatedScripts + featureScripts + pairedScripts + runScripts + mixedScripts

  /// The requests of earlier releases, with workers of release 0.4.0.
  private static let repeatedScripts = [
    repeated("requests", [everything]),
    repeated("access", [tokens, bindings, permissions, sessionOwners, signIns, audit]),
    repeated("operations", [operations, backfills, freezes, skips, payloadFields]),
    repeated("modules", [jobsOfModules, deployments, eventSources]),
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

  private static let featureScripts = [
    current("incidents", [incidents, silences, findings, verdicts]),
    current("added-hosts", [addedHosts, maintenance, orphanedLaunches]),
    current("step-values", [stepDefinitions, stepValues, workspaces, requeuePlans, runLimits]),
    current("rights", [roles, people, syncers, adminOnlySecrets, causedWork, auditValues]),
    current("job-sets", [jobUnits, renames]),
    current("time-and-log-buckets", [logBuckets, rewinds]),
  ]

  /// These logs come in pairs, which send the same requests under both versions.
  private static let pairedScripts = [
    ("changed-work", changedWork), ("changed-oversight", changedOversight),
  ].flatMap { name, parts in [current(name, parts), current("\(name)-at-10", at: 10, parts)] }

  /// The same runs end in each way, once as whole runs and once as runs that began under version 10.
  private static let runScripts = RunEnding.allCases.flatMap { ending in
    [
      current("runs-\(ending.rawValue)", [{ runs(&$0, ending) }]),
      current("runs-from-10-\(ending.rawValue)", at: 10, [{ runs(&$0, ending) }]),
    ]
  }

  private static let mixedScripts = [
    current("random", [{ operatorRandom(&$0, seed: 11, steps: 600) }]),
    current("random-with-roles", [roles, { operatorRandom(&$0, seed: 21, steps: 200) }]),
    current("random-from-10", at: 10, [{ operatorRandom(&$0, seed: 31, steps: 600) }]),
    current("upgrade-from-10", at: 10, [{ upgradeWithOpenAlerts(&$0, to: 11) }]),
    Script(name: "upgrade-from-8") { upgrade(&$0, from: 8, to: 11, steps: 40) },
    Script(name: "upgrade-from-2") { upgrade(&$0, from: 2, to: 11, steps: 40) },
  ]

  private static func repeated(_ name: String, _ parts: [Change<Leader>]) -> Script {
    script(name, at: 11, parts.map(withoutExpectations))
  }

  /// A script whose workers are of release 0.5.0.
  private static func current(_ name: String, at version: UInt32 = 11, _ parts: [Change<Leader>])
    -> Script
  {
    let features = ["outputs", "workspace", LauncherName.feature(of: "ssh"), "ssh/stop-anywhere"]
    return script(name, at: version, [{ $0.workerFeatures = features }] + parts)
  }

  /// Raises the version in the middle of an entry, with open and lapsed alerts of each kind,
  /// undelivered notifications, a request to skip a run, and a stored refusal.
  static func upgradeWithOpenAlerts(_ leader: inout Leader, to version: UInt32) {
    watchedJobs(&leader)
    flowJobs(&leader)
    for name in ["lapsed", "plain"] {
      leader.job(name) {
        $0.retry = RetryPolicy(retries: 0)
        $0.notify = NotifyPolicy(to: ["a@example.org"], longerThan: .seconds(30))
      }
      leader.enqueue(name)
    }
    for name in ["failing", "chain", "fleet"] { leader.enqueue(name) }
    leader.work(failing: ["failing", "b", "fleet", "plain", "lapsed"])
    leader.pass(.minutes(1))
    leader.notify()
    leader.enqueue("lapsed")
    leader.work()
    let slow = leader.enqueue("lapsed")
    for name in ["slow", "stuck", "asks"] { leader.enqueue(name) }
    leader.dispatch()
    for _ in 0..<4 { leader.fire(job: "stuck") }
    leader.pass(.minutes(11))
    leader.cancel(slow)
    for grant in leader.running where grant.execution == slow { leader.fail(grant) }
    let silent = leader.worker(on: "silent", boot: "1")
    _ = leader.begin("slow", on: silent)
    leader.lose(silent)
    leader.pass(.minutes(6))
    leader.notify(error: "timed out")
    leader.expectAccepted(.skipDueTimes, SkipDueTimesRequest(schedule: "stale/default", count: 2))

    let keyed = ["a", "missing"].map {
      Leader.command(.enqueue, EnqueueRequest(job: $0).encoded(), key: $0)
    }
    let later = Leader.command(.enqueue, keyed[1].body, key: "later")
    leader.apply(keyed + [Leader.raise(to: version)] + keyed + [later, later])
    leader.pass(.seconds(30))
    leader.check(leader.incidents.count >= 5)
    leader.notify()
    leader.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: leader.incidents[0]))
    for name in ["failing", "plain"] { leader.enqueue(name) }
    leader.work(failing: ["failing", "plain"])
    for hours: Int64 in [1, 25] {
      leader.pass(.hours(hours))
      leader.notify()
    }
    leader.edit("stuck", "placement") { _ in }
    leader.approve(leader.blocked)
    for name in ["failing", "slow", "stale", "plain", "lapsed", "chain"] { leader.enqueue(name) }
    leader.finishRuns()
    for hours: Int64 in [1, 24 * 100] {
      leader.pass(.hours(hours))
      leader.notify()
    }
    leader.clean()
  }
}
