import Messages
import Testing
import Units

@testable import StateMachine

/// The changes to a job that require the right to apply its module. Machine version 12 is released, so a
/// failure here means that an option in `proto/` must be restored.
@Suite struct ReleasedCodeRulesTests {
  private typealias Edit = (inout Job) -> Void

  private let handler = Job(handler: "a.sh")
  private let command = Job(command: "x")
  private let jobFlow = Job(steps: [FlowStep(name: "s")])
  private let commandFlow = Job(steps: [FlowStep(name: "s", command: "x")])
  private let placedFlow = Job(steps: [FlowStep(name: "s", on: "host = h")])
  private var all: [Job] { [handler, command, jobFlow, commandFlow, placedFlow] }

  /// Returns the versions at which the change requires the right.
  private func versions(from old: Job, to new: Job) -> [UInt32] {
    [12, 13].filter { !SingleNode(version: $0).machine.codeItems(from: old, to: new).isEmpty }
  }

  /// Checks each edit and its reversal on each job.
  private func check(_ edits: [Edit], guarded: [Job], free: [Job]) {
    for (index, edit) in edits.enumerated() {
      for old in guarded + free {
        var new = old
        edit(&new)
        let expected: [UInt32] = guarded.contains(old) ? [12, 13] : []
        #expect(versions(from: old, to: new) == expected, "edit \(index) of \(old.json)")
        #expect(versions(from: new, to: old) == expected, "reversal \(index) of \(old.json)")
      }
    }
  }

  @Test func processSettingsAreAlwaysGuarded() {
    let edits: [Edit] = [
      { $0.command = "y" }, { $0.shell = "y" }, { $0.input = "y" }, { $0.directory = "y" },
      { $0.user = "y" }, { $0.launcher = "y" }, { $0.writablePaths = ["y"] },
      { $0.environment = [Label("k", "v")] }, { $0.launcherOptions = [Label("k", "v")] },
      { $0.secrets = [SecretReference(name: "y")] },
      { $0.steps.append(FlowStep(command: "y")) }, { $0.steps.append(FlowStep(on: "y")) },
    ]
    check(edits, guarded: all, free: [])
  }

  @Test func handlerAndPlacementAreGuardedInAJobWithCode() {
    let edits: [Edit] = [
      { $0.module = "y" }, { $0.handler = "y" }, { $0.placement = Placement(required: "y") },
      { $0.placement = Placement(preferred: "y") },
    ]
    check(edits, guarded: [command, commandFlow, placedFlow], free: [handler, jobFlow])
  }

  @Test func stepsAndTargetAreGuardedIfAStepHasCode() {
    let steps = [
      FlowStep(name: "y"), FlowStep(job: "y"), FlowStep(needs: ["y"]), FlowStep(payload: [0x31]),
      FlowStep(when: .always), FlowStep(allowFailure: true), FlowStep(forEach: "y"),
      FlowStep(timeout: .seconds(1)), FlowStep(retries: 0), FlowStep(parallel: 1),
    ]
    let targets = [
      Target(mode: .all), Target(count: 1), Target(wave: 1), Target(wavePause: .seconds(1)),
      Target(stopAfter: 1), Target(waitForHost: .seconds(1)), Target(seenWithin: .seconds(1)),
      Target(wavePercent: 1), Target(canary: 1),
    ]
    var edits: [Edit] = []
    for step in steps { edits.append { $0.steps.append(step) } }
    for target in targets { edits.append { $0.target = target } }
    check(edits, guarded: [commandFlow, placedFlow], free: [handler, command, jobFlow])
  }

  @Test func protectionIsGuardedOnlyWhenItWeakens() {
    let sandboxed = Job(isolation: .sandbox)
    let pairs = [
      (Job(), Job(keepBackground: true)), (Job(), Job(reuse: true)), (sandboxed, Job()),
      (sandboxed, Job(resources: ResourceLimits(network: true), isolation: .sandbox)),
      (Job(approval: Approval(by: .admin, notSelf: true, expiresAfter: .seconds(1))), Job()),
      (Job(), Job(masking: MaskingPolicy(defaults: false))),
      (Job(masking: MaskingPolicy(defaults: true)), Job()),
      (Job(masking: MaskingPolicy(rules: ["a"])), Job()),
    ]
    for (strong, weak) in pairs {
      #expect(versions(from: strong, to: weak) == [12, 13], "\(strong.json) \(weak.json)")
      #expect(versions(from: weak, to: strong) == [], "\(strong.json) \(weak.json)")
    }
  }

  @Test func parametersAreGuarded() {
    let job = Job(payloadSchema: Bytes(#"{"properties":{"p":{"x-variable":true}}}"#.utf8))
    #expect(
      versions(from: Job(), to: job) == [12, 13] && versions(from: job, to: Job()) == [12, 13])
  }

  @Test func allOtherFieldsAreFree() {
    let time = TimeSpan.seconds(1)
    let rule = Retention.Rule(age: time, count: 1, bytes: 1)
    func edit(_ job: inout Job) {
      (job.name, job.description, job.queue, job.schedule, job.zone) = ("y", "y", "y", "y", "y")
      (job.enabled, job.waitForBackground, job.atBoot) = (true, true, true)
      (job.priority, job.fairnessWeight, job.fairnessPointer, job.importRecord) = (1, 1, "y", "y")
      (job.config, job.payloadSchema) = (Bytes("{}".utf8), Bytes("{}".utf8))
      (job.labels, job.successExitCodes, job.childPolicy) = ([Label("k", "v")], [1], .failParent)
      (job.placement, job.target) = (Placement(), Target())
      job.retry = RetryPolicy(
        retries: 1, backoff: .fixed, delay: time, maxDelay: time, jitterPercent: 1,
        multiplierPermille: 1, lostLimit: 1, finalExitCodes: [1], onLost: .fail)
      job.timeouts = Timeouts(
        attempt: time, total: time, progress: time, startWithin: time, finishWithin: time,
        killGrace: time, withoutContact: time)
      job.concurrency = Concurrency(limit: 1, limitPerKey: 1, keyPointer: "y")
      job.rate = RateLimit(permits: 1, period: time, burst: 1, keyPointer: "y")
      job.deduplication = Deduplication(conflict: .keep, keyPointer: "y", window: time)
      job.resources = ResourceLimits(
        memoryBytes: 1, cpuTime: time, processes: 1, openFiles: 1, fileBytes: 1, scratchBytes: 1,
        cpuPermille: 1, network: true, strict: true)
      job.retention = Retention(completed: rule, failed: rule, cancelled: rule, keepLast: 1)
      job.pools = [PoolClaim(pool: "y", units: 1)]
      job.logs = LogPolicy(limitBytes: 1, overflow: .fail)
      job.indexedLabels = [IndexedLabel(key: "y", pointer: "y")]
      job.notify = NotifyPolicy(
        to: ["y"], on: [.failed], longerThan: time, startWithin: time, successWithin: time,
        remindEvery: time)
    }
    check([edit], guarded: [], free: all)
  }
}
