import Definitions
import Messages
import Units

/// The effective attempt settings of one execution: its own values, falling back to its job's.
package struct AttemptRules {
  static let outageOfSingleAttempt = TimeSpan.hours(1)

  package var attempts: UInt32
  var backoff: Backoff
  var timeout: TimeSpan
  private var onLost: RetryPolicy.OnLost
  private var statedOutage: TimeSpan?
  var policy: AttemptPolicy

  var failsOnLost: Bool { onLost == .fail }
  var withoutContact: TimeSpan { statedOutage ?? .zero }

  init(_ definition: JobDefinition, _ own: AttemptOptions?) {
    (attempts, backoff, timeout) = (definition.attempts, definition.backoff, definition.timeout)
    (onLost, statedOutage) = (definition.policy.onLost, definition.policy.withoutContact)
    policy = definition.policy.attempts?.value ?? AttemptPolicy()
    if let own { override(own.retry.orEmpty, own.timeouts.orEmpty) }
    backoff.multiplierPermille = policy.multiplierPermille
  }

  private mutating func override(_ retry: RetryPolicy, _ timeouts: Timeouts) {
    policy.override(retry, timeouts)
    if let retries = retry.retries { attempts = retries + 1 }
    if retry.backoff != .unspecified {
      backoff.kind = retry.backoff == .fixed ? .fixed : .exponential
    }
    backoff.initial = retry.delay ?? backoff.initial
    backoff.cap = retry.maxDelay ?? max(backoff.cap, backoff.initial)
    if retry.jitterPercent != 0 { backoff.jitterPercent = retry.jitterPercent }
    if retry.onLost != .unspecified { onLost = retry.onLost }
    if let attempt = timeouts.attempt, attempt > .zero { timeout = attempt }
    statedOutage = timeouts.withoutContact ?? statedOutage
  }

  /// Nobody has promised that a command without retries is safe to repeat. Because no other attempt could
  /// replace it, it is not killed when its worker loses contact.
  /// - Parameter reboots: whether the loss of contact is expected, and begins the wait for the host.
  fileprivate mutating func protectCommand(isCleanup: Bool, reboots: Bool) {
    guard attempts == 1 else { return }
    if onLost == .unspecified, !isCleanup { onLost = .fail }
    if failsOnLost, !reboots { statedOutage = statedOutage ?? Self.outageOfSingleAttempt }
  }
}

extension StateMachine {
  package func rules(of slot: Int32) -> AttemptRules {
    let own = executions[slot].version
    var rules = AttemptRules(jobs[version: own].definition, executions[slot].options.attempts)
    if jobs[version: own].definition.policy.runsCommands, version.follows(.commandsStartOnce),
      !mutations.contains(.repeatsCommands)
    {
      rules.protectCommand(
        isCleanup: flow(cleanedUpBy: executions[slot].options.flow) != nil,
        reboots: executions[slot].reboot != nil)
    }
    return rules
  }

  /// The time between SIGTERM and SIGKILL.
  func killGrace(of slot: Int32) -> TimeSpan {
    executions[slot].options.attempts?.cancelGrace ?? rules(of: slot).policy.killGrace
      ?? settings.killGracePeriod
  }

  /// Returns the log limit. A job can only lower the cluster's limit, which protects the nodes'
  /// disks.
  @inline(never)
  func logLimit(of slot: Int32) -> UInt64 {
    let own = logPolicy(of: slot)?.limitBytes ?? 0
    return own == 0 ? settings.logLimit : min(own, settings.logLimit)
  }

  /// Returns the fault that prevents the attempt from completing, if any. The cluster checks this
  /// because not every worker stops a handler whose log is too long.
  func logFault(of slot: Int32) -> AttemptFault? {
    guard executions[slot].logDropped > 0, logPolicy(of: slot)?.overflow == .fail else {
      return nil
    }
    let limit = logLimit(of: slot)
    return executions[slot].logged + executions[slot].logDropped > limit
      ? .logTooLarge(max: limit) : nil
  }

  private func logPolicy(of slot: Int32) -> LogPolicy? {
    jobs[version: executions[slot].version].definition.policy.attempts?.value.logs
  }
}
