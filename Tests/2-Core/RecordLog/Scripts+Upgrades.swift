import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// Logs that begin under the previous machine version, and are raised while work is in progress.
extension Scripts {
  /// Raises the version in the middle of an entry, with attempts that run, an operation and a module.
  static func upgrade(_ leader: inout Leader, steps: Int) {
    let version = leader.machine.version
    let emitter = #"{"event":"vm.up","description":"started"}"#
    let handler = #"{"name":"old-own","handler":"own.ts","schedule":"@daily","retries":2}"#
    let old = manifest("old", handlers: handler, emitters: emitter)
    leader.deploy(old, bundle: 1)
    leader.job("attached") { ($0.module, $0.handler) = ("old", "run.py#main") }
    mixedRandom(&leader, seed: 90 + UInt64(version), steps: steps)
    leader.job("across") { ($0.queue, $0.retry) = ("across", RetryPolicy(retries: 0)) }
    leader.pass(.minutes(1))
    let session = leader.session("across")
    leader.expectAccepted(.setCapabilities, Leader.capabilities, session: session)
    let grants = ["across", "across", "attached", "old-own"].compactMap {
      leader.offer(leader.enqueue($0), to: session)
    }
    guard grants.count == 4 else { return leader.check(false) }
    leader.fail(grants[0])
    leader.enqueue("attached") { ($0.delay, $0.dedupKey) = (.minutes(1), "k") }
    leader.start(.requeue) { $0.failedOnly = true }

    let enqueue = Leader.command(.enqueue, EnqueueRequest(job: "across").encoded(), key: "across")
    let later = Leader.command(.enqueue, enqueue.body, key: "later")
    leader.apply([enqueue, Leader.raise(to: StateMachine.newestVersion), enqueue, later])
    leader.complete(grants[1])
    leader.fail(grants[2])
    leader.enqueue("attached") {
      ($0.dedupKey, $0.deduplication) = ("k", Deduplication(conflict: .replace))
    }
    for id in leader.machine.operations.running { leader.proceed(id) }
    leader.expect(nil, .requeue, bytes: leader.requeue(grants[1].execution) ?? [])
    leader.clean()
    leader.deploy(old, bundle: 2)
    leader.fail(grants[3])
    leader.rollBack("old")
    mixedRandom(&leader, seed: 91, steps: steps / 2)
    featureRandom(&leader, seed: UInt64(version), steps: steps / 2)
  }

  /// Raises the version in the middle of an entry, with open and lapsed alerts of each kind,
  /// undelivered notifications, a request to skip a run, and a refused request.
  static func upgradeWithOpenAlerts(_ leader: inout Leader) {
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
    leader.apply(keyed + [Leader.raise(to: StateMachine.newestVersion)] + keyed + [later, later])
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
