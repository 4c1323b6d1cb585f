import Messages
import StateMachine
import Units

/// The logs of release 0.4.0.
extension Scripts {
  static let version10 = [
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
    script("issuers-and-revisions", at: 10, [roles, issuers, runnersAndRenewal, revisions]),
    script("steps-and-hosts", at: 10, [launchers, stepRules, plans, oneOffCommands, absentHosts]),
    // These logs come in pairs, which send the same requests under both versions.
    script("alerts", at: 10, [alerts, outboxes]),
    script("alerts-at-9", at: 9, [alerts, outboxes]),
    script("changed-rules", at: 10, changedRules),
    script("changed-rules-at-9", at: 9, changedRules),
    script("random", at: 10, [{ runRandom(&$0, seed: 10, steps: 700) }]),
    script("random-with-roles", at: 10, [roles, { runRandom(&$0, seed: 20, steps: 200) }]),
    script("random-from-9", at: 9, [{ runRandom(&$0, seed: 30, steps: 600) }]),
    script("upgrade-from-9", at: 9, [upgradeWithOpenWork]),
    Script(name: "upgrade-from-8") { upgrade(&$0, from: 8, to: 10, steps: 80) },
    Script(name: "upgrade-from-2") { upgrade(&$0, from: 2, to: 10, steps: 40) },
  ]

  /// Sends the requests of earlier releases, many of which version 10 applies differently.
  private static func repeated(_ name: String, _ parts: [Change<Leader>]) -> Script {
    script(name, at: 10, parts.map(withoutExpectations))
  }

  /// Raises the version in the middle of an entry, with open alerts, undelivered notifications, flows
  /// in each stage, approvals, a silent worker, a buffered trigger and idempotency keys.
  private static func upgradeWithOpenWork(_ leader: inout Leader) {
    watchedJobs(&leader)
    flowJobs(&leader)
    let ended = leader.enqueue("chain") { $0.dedupKey = "ended" }
    leader.enqueue("failing")
    leader.work(failing: ["b", "failing"])
    leader.pass(.minutes(1))
    leader.notify(error: "timed out")
    for name in ["slow", "stuck"] { leader.enqueue(name) }
    leader.dispatch()
    leader.pass(.minutes(11))
    for name in ["chain", "chain", "fleet", "gated"] { leader.enqueue(name) }
    leader.enqueue("a") { $0.children = [EnqueueRequest(job: "b"), EnqueueRequest(job: "asks")] }
    for _ in 0..<2 {
      leader.send(
        .triggerSchedule, TriggerScheduleRequest(schedule: "stuck/default", overlap: .bufferAll))
    }
    for grant in leader.startReady() { leader.log(grant) }
    let silent = leader.worker(on: "silent", boot: "1")
    _ = leader.begin("slow", on: silent)
    leader.lose(silent)
    leader.pass(.seconds(10))
    leader.approve([
      leader.enqueue("asks"), leader.enqueue("asks") { $0.target = Target(mode: .all) },
    ])
    leader.edit("b", "handler") { $0.handler = "second" }
    let purge = leader.start(.purge) { ($0.subject, $0.filter) = ("default", "job = chain") }
    let requeue = leader.requeue(ended) ?? []

    let keyed = ["a", "b", "missing"].map {
      Leader.command(.enqueue, EnqueueRequest(job: $0).encoded(), key: $0)
    }
    let reused = Leader.command(.enqueue, keyed[1].body, key: "a")
    leader.apply([keyed[0], keyed[2], reused])
    leader.apply(keyed + [Leader.raise(to: 10), reused] + keyed)
    leader.check(Set(leader.running.map(\.jobName)) == ["a", "b", "fleet", "slow"])
    leader.lose(silent)
    for name in ["a", "asks"] { leader.edit(name, "handler") { $0.handler = "third" } }
    leader.rollBack(job: "a", to: 1)
    leader.pass(.seconds(30))
    leader.notify()
    leader.proceed(purge)
    leader.expect(nil, .requeue, bytes: requeue)
    leader.enqueue("failing")
    leader.work(failing: ["failing"])
    leader.edit("stuck", "placement") { _ in }
    for grant in leader.running { leader.log(grant) }
    leader.drain()
    leader.approve(leader.blocked)
    for name in ["failing", "slow", "stale"] { leader.enqueue(name) }
    leader.work()
    leader.pass(.hours(24 * 100))
    leader.notify()
    leader.apply(keyed)
    leader.clean()
  }
}
