import Definitions
package import Messages
package import Units

/// The failure of a launcher or a library to stop an attempt, as last reported by a worker.
package struct StopFailure: Hashable, Sendable {
  /// The time of the first failure.
  package var since: Instant
  package var error: String
}

/// The work of an attempt with a launcher can outlive its worker, so no timeout shows that it has
/// stopped. Such an attempt ends only when a worker reports its end, its launcher's own time limit
/// passes, or an operator abandons it.
extension StateMachine {
  func usesLauncher(_ slot: Int32) -> Bool {
    // A connection test leaves nothing to stop.
    if !executions[slot].addedHost.isEmpty { return !isHostTest(slot) }
    let version = executions[slot].version
    guard !jobs[version: version].definition.policy.usesLauncher else { return true }
    guard jobs[version: version].definition.policy.hasStepLaunchers else { return false }
    let step = jobs[version: version].definition.commandStep(of: executions[slot].options)
    return step?.launcher.isEmpty == false
  }

  /// Returns a version of the job with the launcher, options and secrets that apply to this execution.
  package func process(of slot: Int32, version: Int32) -> Job {
    var job = jobs[version: version].definition.message
    if let flow = executions[slot].options.flow, flow.isCommandStep {
      job = job.running(step: flow.step)
    }
    hosts.added[executions[slot].addedHost]?.connect(&job)
    return job
  }

  @inline(never)
  mutating func recordLaunch(_ slot: Int32, on index: Int) {
    guard version.follows(settled: .launcherTraits), usesLauncher(slot) else { return }
    let job = process(of: slot, version: executions[slot].version)
    var generator = entry.generator()
    let halves = [generator.next(), generator.next() ^ (time - .epoch).microseconds.magnitude]
    executions[slot].launch = LaunchRecord(
      id: halves.map { String($0 | 1 << 63, radix: 16) }.joined(), launcher: job.launcher,
      options: job.launcherOptions, traits: sessions[index].traits(ofLauncher: job.launcher),
      hostKey: hosts.added[executions[slot].addedHost]?.status.hostKey ?? "")
  }

  /// Returns how long the cluster keeps the attempt's lease after its session's time to live.
  func leaseExtension(of slot: Int32) -> TimeSpan {
    guard usesLauncher(slot) else {
      return isLeftBehind(slot) ? .zero : rules(of: slot).withoutContact
    }
    return executions[slot].launch?.endsWithin.map { rules(of: slot).withoutContact + $0 }
      ?? .hours(100 * 365 * 24)
  }

  /// Returns how long after its session's time to live the attempt ends or becomes an orphan. For the
  /// latter it is never zero, because the leader would then expect the session to end.
  func toleratedSilence(of slot: Int32) -> TimeSpan {
    guard executions[slot].launch?.canBecomeOrphan == true else { return leaseExtension(of: slot) }
    return max(rules(of: slot).withoutContact, .microseconds(1))
  }

  /// Whether the command failed by itself, and only its launcher's `stop` lasted beyond the deadline.
  func endedInTime(_ slot: Int32, as outcome: AttemptOutcome) -> Bool {
    guard usesLauncher(slot), executions[slot].cancelling == .timeout,
      executions[slot].cancelNote == nil
    else { return false }
    if outcome == .failed || outcome == .snoozed { return true }
    // As a timeout, a lost attempt could be retried although its job must not start twice.
    return version.follows(settled: .launcherTraits) && (outcome == .lost || outcome == .memory)
      && !isOutOfTime(slot, at: time)
  }

  /// Whether the attempt's own worker has called `stop`, so that a later loss interrupted nothing.
  func hasCommandEnded(_ slot: Int32) -> Bool {
    guard let launch = executions[slot].launch else { return false }
    return launch.hasEnded || !launch.isOrphan && executions[slot].stopFailure != nil
  }

  /// The command may have finished, or cut its own connection as `reboot` does, so a repeat uses a retry.
  mutating func endWithUnknownOutcome(
    _ slot: Int32, _ attempt: AttemptRecord, retryAfter: TimeSpan? = nil, isFinal: Bool = false,
    _ output: inout ApplyOutput
  ) {
    if failIfNotRepeatable(slot, attempt, &output) { return }
    let isFinal = isFinal || hasFinalExitCode(slot, attempt)
    endAttempt(
      slot, attempt, retryAfter: retryAfter, isFinal: isFinal,
      reason: isFinal ? "NOT_TO_BE_RETRIED" : "OUT_OF_RETRIES", &output)
  }

  /// Earlier releases reported some lost attempts as failures, so jobs list their exit codes as final.
  private func hasFinalExitCode(_ slot: Int32, _ attempt: AttemptRecord) -> Bool {
    let (launcher, codes) = (
      executions[slot].launch?.launcher, rules(of: slot).policy.finalExitCodes
    )
    if launcher == "ssh" { return codes.contains(255) }
    return version.follows(settled: .outsideInterruptions) && codes.contains(attempt.exitCode)
      && (launcher == "http" || attempt.details.reason == LauncherName.interrupted)
  }

  /// Handles a launcher that was interrupted from outside like a lost worker, if the job allows that.
  mutating func endInterruptedLaunch(
    _ slot: Int32, _ attempt: AttemptRecord, _ output: inout ApplyOutput
  ) {
    var job = jobs[version: executions[slot].version].definition.message
    if executions[slot].options.attempts?.retry?.onLost == .repeat {
      job.retry.orEmpty.onLost = .repeat
    }
    if job.withEditionDefaults.interruptionUsesRetry == true || hasFinalExitCode(slot, attempt) {
      endWithUnknownOutcome(slot, attempt, &output)
    } else {
      endLost(slot, attempt, waits: true, &output)
    }
  }

  /// Keeps waiting for the report of an attempt whose end is overdue. Every running execution needs a
  /// timer, so this one is postponed.
  mutating func keepWaitingForStop(_ slot: Int32, _ output: inout ApplyOutput) {
    executions[slot].notBefore = time + .hours(24)
    setEndTimer(slot)
    putLive(slot, &output)
  }

  /// Frees the slots of remote attempts that cannot be stopped, so that dead hosts do not keep a worker
  /// from serving the others. Their number is limited, because the worker keeps calling `stop` for each.
  @inline(never)
  mutating func countFreedSlots(of session: RecordID) {
    guard let index = sessions.index(of: session) else { return }
    let count = sessions[index].leases.compactMap(executions.slot(of:)).count {
      executions[$0].stopFailure != nil && executions[$0].launch?.has(.stopAnywhere) == true
    }
    sessions[index].freedSlots = UInt8(min(count, 100))
  }

  /// - Returns: whether the worker has been asked to end the attempt, or nil if the lease has ended.
  mutating func reportStopFailure(
    _ lease: LeaseID, error: String, session: RecordID, _ output: inout ApplyOutput
  ) -> Bool? {
    guard
      let slot = self.lease(lease.execution, lease.token, session) ?? orphan(lease, for: session)
    else { return nil }
    let before = executions[slot].stopFailure
    if before?.error.utf8.elementsEqual(error.utf8) != true {
      executions[slot].stopFailure = StopFailure(since: before?.since ?? time, error: error)
      if executions[slot].isCutOffByReboot { limitRebootWait(slot) }
      if before == nil { beginOverrun(slot) }
      putLive(slot, &output)
      output.leaderEffects.append(.changed(execution: lease.execution))
      countFreedSlots(of: executions[slot].session)
      if before == nil { doubtHost(of: slot, &output) }
      if before == nil { checkSoon(executions[slot].job, &output) }
    }
    return executions[slot].cancelling != nil
  }
}

extension SessionState {
  func traits(ofLauncher name: String) -> [String] {
    let prefix = LauncherName.traitPrefix(of: name).utf8
    return capabilities.features.filter { $0.utf8.starts(with: prefix) }
      .map { String(decoding: $0.utf8.dropFirst(prefix.count), as: UTF8.self) }
  }
}
