public import Messages
package import Units

/// The fields of a job that the record format of `JobDefinition` lacks. They are extracted from the
/// stored message once, so that no decision has to decode it.
public struct JobPolicy: Hashable, Sendable {
  /// How long an attempt keeps running without a renewal, beyond its session's time to live.
  package var withoutContact: TimeSpan?
  package var onLost = RetryPolicy.OnLost.unspecified
  /// Whether the job or one of its steps runs a user's command, which may not be safe to repeat.
  package var runsCommands = false
  public var retention: Retention?
  /// The secrets of the job and of all its steps.
  public var secrets: [SecretReference] = []
  public var notify: NotifyPolicy?
  public var masking: MaskingPolicy?
  /// Whether `clusterctl import` manages the job.
  package var isImported = false
  package var isWatched = false
  /// Whether an application has declared the job and its handler through a library.
  package var isSetByCode = false
  package var awaitsWork = false
  package var orderGroup = ""
  package var usesLauncher = false
  package var hasStepLaunchers = false
  package var reachesSSHHosts = false
  /// Whether the job's command or one of its steps has `expect_reboot`.
  package var expectsReboots = false
  package var flow: Boxed<FlowDefinition>?
  package var attempts: Boxed<AttemptPolicy>?
  package var requests: Boxed<RequestRules>?
  package var listener: Boxed<Listener>?

  init() {}

  init(_ job: Job) {
    (withoutContact, onLost) = (job.timeouts?.withoutContact, job.retry.orEmpty.onLost)
    runsCommands = job.runsCommands && job.handler.isEmpty
    retention = job.retention
    secrets = job.allSecrets
    notify = job.notify
    masking = job.masking
    isImported = !job.importRecord.isEmpty
    isWatched = job.watched
    isSetByCode = !job.handler.isEmpty && job.isSetByCode
    awaitsWork = !job.handler.isEmpty && job.withEditionDefaults.awaitWork == true
    orderGroup = job.orderGroup
    usesLauncher = !job.launcher.isEmpty
    hasStepLaunchers = job.steps.contains { !$0.launcher.isEmpty }
    reachesSSHHosts = job.withEditionDefaults.sshHosts == true
    expectsReboots = job.expectReboot || job.steps.contains(where: \.expectReboot)
    flow = FlowDefinition(job).map(Boxed.init)
    attempts = AttemptPolicy.of(job)
    requests = RequestRules(job).map(Boxed.init)
    listener = Listener(job).map(Boxed.init)
  }
}

/// The attempt settings that few jobs use. A duration of zero means no limit.
package struct AttemptPolicy: Hashable, Sendable {
  package static let defaultOverrun = TimeSpan.hours(1)

  package var multiplierPermille = Backoff.usualMultiplierPermille
  package var lostLimit: UInt32 = 3
  package var finalExitCodes: [Int32] = []
  package var total = TimeSpan.zero
  package var finishWithin = TimeSpan.zero
  package var killGrace: TimeSpan?
  package var maxOverrun = AttemptPolicy.defaultOverrun
  package var logs = LogPolicy()

  /// Returns nil if the job uses none of these settings.
  static func of(_ job: Job) -> Boxed<AttemptPolicy>? {
    var policy = AttemptPolicy(logs: job.logs.orEmpty)
    policy.override(job.retry.orEmpty, job.timeouts.orEmpty)
    return policy == AttemptPolicy() ? nil : Boxed(policy)
  }

  package mutating func override(_ retry: RetryPolicy, _ timeouts: Timeouts) {
    if retry.multiplierPermille != 0 { multiplierPermille = retry.multiplierPermille }
    if retry.lostLimit != 0 { lostLimit = retry.lostLimit }
    if !retry.finalExitCodes.isEmpty { finalExitCodes = retry.finalExitCodes }
    total = timeouts.total ?? total
    finishWithin = timeouts.finishWithin ?? finishWithin
    killGrace = timeouts.killGrace ?? killGrace
    maxOverrun = timeouts.maxOverrun ?? maxOverrun
  }

  package init(
    multiplierPermille: UInt32 = Backoff.usualMultiplierPermille, lostLimit: UInt32 = 3,
    finalExitCodes: [Int32] = [], total: TimeSpan = TimeSpan.zero,
    finishWithin: TimeSpan = TimeSpan.zero, killGrace: TimeSpan? = nil,
    maxOverrun: TimeSpan = AttemptPolicy.defaultOverrun, logs: LogPolicy = LogPolicy()
  ) {
    self.multiplierPermille = multiplierPermille
    self.lostLimit = lostLimit
    self.finalExitCodes = finalExitCodes
    self.total = total
    self.finishWithin = finishWithin
    self.killGrace = killGrace
    self.maxOverrun = maxOverrun
    self.logs = logs
  }
}

/// The deduplication and approval rules that a job applies to every new execution, whatever its
/// origin.
package struct RequestRules: Hashable, Sendable {
  package let deduplication: Deduplication?
  package let approval: Approval?

  package init?(_ job: Job) {
    deduplication = job.deduplication == Deduplication() ? nil : job.deduplication
    approval = job.approval == Approval() ? nil : job.approval
    if deduplication == nil, approval == nil { return nil }
  }
}
