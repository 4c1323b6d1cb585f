import Messages
import StateMachine
import Units

/// The logs of the next release. Those of earlier releases were recorded from their own checkouts.
extension Scripts {
  /// The scripts of each release. Its logs are in a folder of that name.
  static let byRelease = ["0.7.0": all + upgrades]

  /// A script before its machine version is chosen.
  private typealias Outline = (name: String, parts: [Change<Leader>])

  private static let all = (basicScripts + featureScripts + runScripts + randomScripts).map {
    script($0, at: StateMachine.newestVersion)
  }

  /// These scripts have workers of release 0.4.0.
  private static let basicScripts: [Outline] = [
    ("requests", [withoutExpectations(everything)]),
    ("access", [tokens, bindings, permissions, sessionOwners, signIns, audit]),
    ("operations", [operations, backfills, freezes, skips, payloadFields]),
    ("modules", [withoutExpectations(jobsOfModules), deployments, eventSources]),
    ("jobs", [launchFields, attemptRules, manifestKeys, placement, boots]),
    ("flows", [flowDefinitions, flowSteps, children, fleets]),
    ("throttling", [pools, rates, holds, deduplication, approval]),
    ("events", [eventTypes, consumers, consumerJobs, hooks, listenerOptions]),
    ("secrets-and-notifications", [secrets, notifications]),
    ("calendars-and-retention", [calendars, pauses, retention, restore]),
    ("limits", [featureLimits]),
    ("issuers-and-revisions", [roles, issuers, runnersAndRenewal, revisions]),
    ("steps-and-hosts", [launchers, stepRules, plans, oneOffCommands, absentHosts]),
    ("alerts", [alerts, outboxes]),
    ("rules-of-version-10", changedRules),
  ]

  private static let featureScripts: [Outline] = [
    current("incidents", [incidents, silences, findings, verdicts]),
    current("added-hosts", [addedHosts, maintenance, orphanedLaunches]),
    current("step-values", [stepDefinitions, stepValues, workspaces, requeuePlans, runLimits]),
    current("rights", [roles, people, syncers, adminOnlySecrets, causedWork, auditValues]),
    current("job-sets", [jobUnits, renames]),
    current("time-and-log-buckets", [logBuckets, rewinds]),
    current("work-of-version-11", changedWork),
    current("oversight-of-version-11", changedOversight),
    current("teams", teams),
    current("watched-jobs", [roles, reportedRuns]),
    current("editions", separated(editions)),
    current("flow-rules", separated(flowRules)),
    current("reboots", [reboots]),
    current("alert-decisions", separated(alertDecisions)),
    current("changed-schedules", separated(scheduleRules)),
    current("changed-events", separated(eventRules)),
    current("changed-hosts", separated(hostRules)),
    current("changed-workers", separated(workerRules)),
    current("changed-oversight", separated(oversightRules)),
  ]

  private static let runScripts = RunEnding.allCases.map { ending in
    current("runs-\(ending.rawValue)", [{ runs(&$0, ending, at: $0.machine.version) }])
  }

  private static let randomScripts = [
    current("random", [{ teamRandom(&$0, seed: 12, steps: 400) }]),
    current("random-with-teams", [roles, { teamRandom(&$0, seed: 22, steps: 250) }]),
  ]

  /// These logs begin under the previous machine version.
  private static let upgrades: [Script] = {
    let (old, new) = (StateMachine.oldestVersion, StateMachine.newestVersion)
    let endings = RunEnding.allCases.map { ending in
      current("runs-from-\(old)-\(ending.rawValue)", [{ runs(&$0, ending, at: new) }])
    }
    let others = [
      current("random-from-\(old)", [{ teamRandom(&$0, seed: 32, steps: 400, raisingTo: new) }]),
      current("upgrade-from-\(old)", [{ upgrade(&$0, steps: 40) }]),
      current("upgrade-from-\(old)-with-alerts", [upgradeWithOpenAlerts]),
    ]
    return (endings + others).map { script($0, at: old) }
  }()

  private static func script(_ outline: Outline, at version: UInt32) -> Script {
    Script(name: outline.name) { leader in
      leader.repeatInterval = 16
      leader.raiseVersion(to: version)
      leader.clean()
      for part in outline.parts { part(&leader) }
    }
  }

  /// A script whose workers are of release 0.6.0.
  private static func current(_ name: String, _ parts: [Change<Leader>]) -> Outline {
    let features = [
      "outputs", "workspace", "inherited-values", LauncherName.feature(of: "ssh"),
      "ssh/stop-anywhere",
    ]
    return (name, [{ $0.workerFeatures = features }] + parts)
  }

  /// Lets each part begin without the jobs and the workers of the parts before it.
  private static func separated(_ parts: [Change<Leader>]) -> [Change<Leader>] {
    parts.flatMap { part -> [Change<Leader>] in [part, { $0.clear() }] }
  }

  /// For a script that expects the results of an earlier version, such as the refusal of a newer field.
  private static func withoutExpectations(_ part: @escaping Change<Leader>) -> Change<Leader> {
    { leader in
      let before = leader.unexpected
      part(&leader)
      leader.unexpected = before
    }
  }
}
