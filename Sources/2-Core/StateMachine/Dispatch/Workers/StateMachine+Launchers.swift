import Messages
import Units

/// The failure of a launcher to stop an attempt, as last reported by a worker.
struct StopFailure: Hashable, Sendable {
  /// The time of the first failure.
  var since: Instant
  var error: String
}

/// The work of an attempt with a launcher can outlive its worker, so no timeout shows that it has
/// stopped. Such an attempt ends only when a worker reports its end, or an operator abandons it.
extension StateMachine {
  /// Always false before machine version 10, which added launchers.
  func usesLauncher(_ slot: Int32) -> Bool {
    let version = executions[slot].version
    guard !jobs[version: version].definition.policy.usesLauncher else { return true }
    guard jobs[version: version].definition.policy.hasStepLaunchers else { return false }
    let step = jobs[version: version].definition.commandStep(of: executions[slot].options)
    return step?.launcher.isEmpty == false
  }

  /// Returns how long the cluster keeps the attempt's lease after its session's time to live.
  func leaseExtension(of slot: Int32) -> TimeSpan {
    usesLauncher(slot) ? .hours(100 * 365 * 24) : rules(of: slot).withoutContact
  }

  /// Whether the command failed by itself, and only its launcher's `stop` lasted beyond the deadline.
  func endedInTime(_ slot: Int32, as outcome: AttemptOutcome) -> Bool {
    usesLauncher(slot) && executions[slot].cancelling == .timeout
      && executions[slot].cancelNote == nil && (outcome == .failed || outcome == .snoozed)
  }

  /// Keeps waiting for the report of an attempt whose end is overdue. Every running execution needs a
  /// timer, so this one is postponed.
  mutating func keepWaitingForStop(_ slot: Int32, _ output: inout ApplyOutput) {
    executions[slot].notBefore = time + .hours(24)
    setEndTimer(slot)
    putLive(slot, &output)
  }

  /// - Returns: whether the worker has been asked to end the attempt, or nil if the lease has ended.
  mutating func reportStopFailure(
    _ lease: LeaseID, error: String, session: RecordID, _ output: inout ApplyOutput
  ) -> Bool? {
    guard let slot = self.lease(lease.execution, lease.token, session) else { return nil }
    let before = executions[slot].stopFailure
    if before?.error.utf8.elementsEqual(error.utf8) != true {
      executions[slot].stopFailure = StopFailure(since: before?.since ?? time, error: error)
      putLive(slot, &output)
      output.leaderEffects.append(.changed(execution: lease.execution))
      if before == nil { checkSoon(executions[slot].job, &output) }
    }
    return executions[slot].cancelling != nil
  }
}
