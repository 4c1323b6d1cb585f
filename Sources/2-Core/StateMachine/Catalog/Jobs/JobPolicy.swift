public import Messages
import Units

/// The fields of a job that the record format of `JobDefinition` lacks. They are extracted from the
/// stored message once, so that no decision has to decode it.
public struct JobPolicy: Hashable, Sendable {
  /// How long an attempt keeps running without a renewal, beyond its session's time to live.
  var withoutContact: TimeSpan?
  var onLost = RetryPolicy.OnLost.unspecified
  /// Whether the job or one of its steps runs a user's command, which may not be safe to repeat.
  var runsCommands = false
  public var retention: Retention?
  /// The secrets of the job and of all its steps.
  public var secrets: [SecretReference] = []
  public var notify: NotifyPolicy?
  public var masking: MaskingPolicy?
  /// Whether `clusterctl import` manages the job.
  var isImported = false
  var isWatched = false
  /// Whether an application has declared the job and its handler through a library.
  var isSetByCode = false
  var awaitsWork = false
  var orderGroup = ""
  var usesLauncher = false
  var hasStepLaunchers = false
  var reachesSSHHosts = false
  /// Whether the job's command or one of its steps has `expect_reboot`.
  var expectsReboots = false
  var flow: Boxed<FlowDefinition>?
  var attempts: Boxed<AttemptPolicy>?
  var requests: Boxed<RequestRules>?
  var listener: Boxed<Listener>?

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
