import Definitions
import Messages
import Units

/// Ends an attempt with `expect_reboot` only when its host is back. The attempt stays RUNNING after its
/// command has ended, so it keeps its limits and its place in a wave, but it leaves its session.
extension StateMachine {
  /// How long a host may take, unless the attempt has a timeout.
  private static let rebootLimit = TimeSpan.minutes(30)
  static let rebootPollInterval = TimeSpan.seconds(5)

  private func expectsReboot(_ slot: Int32) -> Bool {
    let version = jobs.startingVersion(of: executions[slot].version, executions[slot].placement)
    return jobs[version: version].definition.policy.expectsReboots
      && process(of: slot, version: version).expectReboot
  }

  /// Call this when an attempt has been granted to the session at `index`.
  @inline(never)
  mutating func expectReboot(_ slot: Int32, at index: Int) {
    guard expectsReboot(slot) else { return }
    let host = hostLabel(of: slot)
    let boot =
      executions[slot].addedHost.isEmpty
      ? Hash128(of: Bytes(sessions[index].capabilities.bootId.utf8)) : hosts[host]?.boots.last?.id
    executions[slot].reboot = ExpectedReboot(host: host, bootID: boot ?? .zero)
    sessions.rebooting.insert(executions[slot].id)
    sessions.placementsChanged()
  }

  /// Such a worker starts nothing on added hosts, because the reboot would cut its connections.
  func isAboutToReboot(_ session: SessionState) -> Bool {
    !sessions.rebooting.isEmpty && !rebootingAttempts(onHost: session.hostLabel).isEmpty
  }

  /// Delays a reboot while the host's workers carry the commands of the same run to other hosts.
  /// - Returns: whether the execution has to wait.
  @inline(never)
  mutating func postponeReboot(_ slot: Int32, at index: Int, _ output: inout ApplyOutput) -> Bool {
    guard expectsReboot(slot), case let run = top(of: executions[slot].id),
      addedHost(for: slot, at: index) == nil
    else { return false }
    let leases = sessions(onHost: sessions[index].hostLabel).flatMap { sessions[$0].leases }
    let isRelaying = leases.compactMap(executions.slot(of:)).contains {
      !executions[$0].addedHost.isEmpty && top(of: executions[$0].id) == run
    }
    if isRelaying { changeWaiting(slot, &output) { [time] in $0.notBefore = time + .seconds(2) } }
    return isRelaying
  }

  /// Begins the wait for the host. Returns false, and changes nothing, if the attempt expects no reboot.
  @inline(never)
  mutating func awaitReboot(
    _ slot: Int32, after attempt: AttemptRecord, result: FailureResult? = nil,
    _ output: inout ApplyOutput
  ) -> Bool {
    guard var reboot = executions[slot].reboot, executions[slot].cancelling == nil else {
      return false
    }
    reboot.attempt = attempt
    reboot.attempt?.result = nil
    reboot.result = result ?? reboot.result
    leaveSession(executions[slot])
    var live = executions[slot]
    (live.reboot, live.session, live.isSuspect) = (reboot, .none, false)
    (live.launch, live.stopFailure, live.rejection) = (nil, nil, nil)
    executions[slot] = live
    limitRebootWait(slot)
    putLive(slot, &output)
    output.leaderEffects.append(.changed(execution: live.id))
    // The host may be back already, and it must not get new work while it goes down.
    noteBoots(onHost: reboot.host, &output)
    requireTest(ofHost: reboot.host, &output)
    return true
  }

  mutating func limitRebootWait(_ slot: Int32) {
    if rules(of: slot).timeout == JobDefinition.noTimeout {
      executions[slot].deadline = min(executions[slot].deadline, time + Self.rebootLimit)
    }
    setEndTimer(slot)
  }

  private func rebootingAttempts(onHost name: String) -> [Int32] {
    sessions.rebooting.sorted().compactMap(executions.slot(of:)).filter {
      executions[$0].reboot?.host.utf8.elementsEqual(name.utf8) == true
    }
  }

  /// Compares the boots of a host's workers with those that attempts are waiting to see replaced.
  mutating func noteBoots(onHost name: String, _ output: inout ApplyOutput) {
    guard !sessions.rebooting.isEmpty else { return }
    for worker in sessions(onHost: name).map({ sessions[$0] })
    where !worker.capabilities.bootId.isEmpty {
      noteBoot(Bytes(worker.capabilities.bootId.utf8), at: worker.opened, onHost: name, &output)
    }
  }

  /// Lets the timers complete the attempts that have waited for this boot. The time is compared too,
  /// because an added host may have booted unnoticed between its last test and the attempt.
  /// - Returns: whether an attempt is still waiting for the host.
  @discardableResult
  mutating func noteBoot(
    _ id: Bytes, at booted: Instant, onHost name: String, _ output: inout ApplyOutput
  ) -> Bool {
    var isAwaited = false
    for slot in rebootingAttempts(onHost: name) where executions[slot].awaitsReboot {
      guard executions[slot].reboot?.bootID != Hash128(of: id), booted >= executions[slot].granted
      else {
        isAwaited = true
        continue
      }
      executions[slot].reboot?.hasBooted = true
      executions[slot].deadline = time
      setEndTimer(slot)
      putLive(slot, &output)
    }
    return isAwaited
  }

  /// Ends the wait when the attempt's timer fires.
  mutating func endRebootWait(_ slot: Int32, _ output: inout ApplyOutput) {
    let live = executions[slot]
    guard let reboot = live.reboot, var attempt = reboot.attempt else {
      // The launcher has not confirmed the end of the command, so a retry could overlap it.
      output.leaderEffects.append(
        .leaseEnded(session: live.session, execution: live.id, token: live.token))
      endAttempt(
        slot, record(of: slot, .timeout, fault: .noReboot), retryAfter: nil, isFinal: true,
        reason: "NO_REBOOT", &output)
      return endIfSilentAndIdle(live.session, &output)
    }
    attempt.ended = time
    if executions[slot].cancelling != nil { return endCancelled(slot, attempt, &output) }
    guard reboot.hasBooted else {
      (attempt.outcome, attempt.fault) = (.timeout, .noReboot)
      return endAttempt(
        slot, attempt, retryAfter: nil, isFinal: false, reason: "NO_REBOOT", &output)
    }
    if attempt.outcome != .completed {
      (attempt.outcome, attempt.error, attempt.exitCode) = (.completed, "", 0)
      (attempt.details.reason, attempt.details.signal) = ("", 0)
    }
    finish(
      slot, .completed, last: attempt, result: reboot.result.bytes,
      contentType: reboot.result.contentType, &output)
  }
}
