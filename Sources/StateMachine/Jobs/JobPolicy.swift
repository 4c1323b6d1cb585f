public import Messages
public import Units

/// The fields of a job that its definition's record has no place for. They are read from the stored
/// message once, so that no decision decodes it.
public struct JobPolicy: Hashable, Sendable {
  /// How much longer than its session's time to live an attempt goes on without a renewal.
  public var withoutContact = TimeSpan.zero
  /// Whether an attempt that was cut off ends its execution.
  public var failsOnLost = false
  public var retention: Retention?
  public var secrets: [SecretReference] = []
  public var notify: NotifyPolicy?
  public var masking: MaskingPolicy?
  /// Whether `clusterctl import` manages the job. False before machine version 10, which added the
  /// record.
  var isImported = false
  var flow: Boxed<FlowDefinition>?
  var attempts: Boxed<AttemptPolicy>?
  var requests: Boxed<RequestRules>?

  init() {}

  init(_ job: Job) {
    withoutContact = job.timeouts?.withoutContact ?? .zero
    failsOnLost = job.retry?.onLost == .fail
    retention = job.retention
    secrets = job.secrets
    notify = job.notify
    masking = job.masking
    isImported = !job.importRecord.isEmpty
    flow = FlowDefinition(job).map(Boxed.init)
    attempts = AttemptPolicy.of(job)
    requests = RequestRules(job).map(Boxed.init)
  }
}
