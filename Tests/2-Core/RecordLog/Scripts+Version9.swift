import Messages
import StateMachine
import Units

/// The logs of release 0.3.0.
extension Scripts {
  static let version9 = [
    // Version 9 also applies many requests of earlier releases differently.
    atVersion9("requests", [withoutExpectations(everything)]),
    atVersion9("access", [tokens, bindings, permissions, sessionOwners, signIns, audit]),
    atVersion9("operations", [operations, backfills, freezes, skips, payloadFields]),
    atVersion9("modules", [withoutExpectations(jobsOfModules), deployments, eventSources]),
    atVersion9("jobs", [launchFields, attemptRules, manifestKeys, placement, boots]),
    atVersion9("flows", [flowDefinitions, flowSteps, children, fleets]),
    atVersion9("throttling", [pools, rates, holds, deduplication, approval]),
    atVersion9("events", [eventTypes, consumers, consumerJobs, hooks, listenerOptions]),
    atVersion9("secrets-and-notifications", [secrets, notifications]),
    atVersion9("calendars-and-retention", [calendars, pauses, retention, restore]),
    atVersion9("limits", [featureLimits]),
    atVersion9("random", [{ featureRandom(&$0, seed: 9, steps: 900) }]),
    atVersion9("random-with-roles", [roles, { featureRandom(&$0, seed: 19, steps: 400) }]),
    Script(name: "upgrade-from-8") { upgrade(&$0, from: 8, to: 9, steps: 200) },
    Script(name: "upgrade-from-2") { upgrade(&$0, from: 2, to: 9, steps: 60) },
  ]

  private static func atVersion9(_ name: String, _ parts: [Change<Leader>]) -> Script {
    script(name, at: 9, parts)
  }

  static func script(_ name: String, at version: UInt32, _ parts: [Change<Leader>]) -> Script {
    Script(name: name) { leader in
      leader.repeatInterval = 16
      leader.raiseVersion(to: version)
      leader.clean()
      for part in parts { part(&leader) }
    }
  }

  /// For a script that expects the results of an earlier version, such as the refusal of a newer field.
  static func withoutExpectations(_ part: @escaping Change<Leader>) -> Change<Leader> {
    { leader in
      let before = leader.unexpected
      part(&leader)
      leader.unexpected = before
    }
  }

  /// Raises the version in the middle of an entry, with attempts that run, history that retention
  /// has to count, and modules whose events have no types yet.
  static func upgrade(_ leader: inout Leader, from version: UInt32, to next: UInt32, steps: Int) {
    leader.raiseVersion(to: version)
    let emitter = #"{"event":"vm.up","description":"started"}"#
    let handler = #"{"name":"old-own","handler":"own.ts","schedule":"@daily","retries":2}"#
    let old = manifest("old", handlers: handler, emitters: emitter)
    leader.deploy(old, bundle: 1)
    leader.job("attached") { ($0.module, $0.handler) = ("old", "run.py#main") }
    mixedRandom(&leader, seed: 90 + UInt64(version), steps: steps)
    leader.job("across") { ($0.queue, $0.retry) = ("across", RetryPolicy(retries: 0)) }
    leader.pass(.minutes(1))
    let session = leader.session("across")
    let grants = ["across", "across", "attached", "old-own"].compactMap {
      leader.offer(leader.enqueue($0), to: session)
    }
    guard grants.count == 4 else { return leader.check(false) }
    leader.fail(grants[0])
    leader.enqueue("attached") { ($0.delay, $0.dedupKey) = (.minutes(1), "k") }
    if version >= .v6 { leader.start(.requeue) { $0.failedOnly = true } }

    let enqueue = Leader.command(.enqueue, EnqueueRequest(job: "across").encoded(), key: "across")
    let later = Leader.command(.enqueue, enqueue.body, key: "later")
    leader.apply([enqueue, Leader.raise(to: next), enqueue, later])
    leader.expectAccepted(.setCapabilities, Leader.capabilities, session: session)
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

  // MARK: Shorthands

  static func json(_ text: String) -> Bytes { Bytes(text.utf8) }

  static func set(_ leader: inout Leader, _ settings: Settings, _ paths: String...) {
    leader.expectAccepted(
      .updateSettings, UpdateSettingsRequest(settings: settings, updateMask: paths))
  }

  /// Sends jobs that apply must refuse, each by the named rule.
  static func refuseJobs(
    _ leader: inout Leader, _ cases: [(String, Change<Job>)], line: UInt = #line
  ) {
    for (index, (rule, change)) in cases.enumerated() {
      var job = Job(name: "refused", handler: "run")
      change(&job)
      leader.expect(rule, .createJob, CreateJobRequest(job: job), file: "job \(index)", line: line)
    }
  }

  /// Creates `first`, updates each path from `second` and deletes the resource, with the dry runs and
  /// the refusals that all resources have in common.
  static func lifeCycle<Resource>(
    _ leader: inout Leader, _ name: String, _ kinds: [CommandKind], _ first: Resource,
    _ second: Resource, paths: String, create: (Resource?, Bool) -> some WireMessage,
    update: (Resource?, [String], UInt64, Bool) -> some WireMessage,
    delete: (String, UInt64, Bool) -> some WireMessage
  ) {
    leader.expect("required", kinds[0], create(nil, false))
    for isDryRun in [true, false] { leader.expectAccepted(kinds[0], create(first, isDryRun)) }
    leader.expect("exists", kinds[0], create(first, false))
    leader.expect("required", kinds[1], update(nil, [], 0, false))
    leader.expect("versionMismatch", kinds[1], update(second, [], 99, false))
    leader.expect("notUpdatable", kinds[1], update(second, ["creator"], 0, false))
    leader.expectAccepted(kinds[1], update(second, [], 1, true))
    for path in paths.split(separator: " ") {
      leader.expectAccepted(kinds[1], update(second, [String(path)], 0, false))
    }
    for _ in 0..<2 { leader.expectAccepted(kinds[1], update(first, [], 0, false)) }
    leader.expect("versionMismatch", kinds[2], delete(name, 99, false))
    for isDryRun in [true, false] { leader.expectAccepted(kinds[2], delete(name, 0, isDryRun)) }
    leader.expect("notFound", kinds[2], delete(name, 0, false))
  }
}
