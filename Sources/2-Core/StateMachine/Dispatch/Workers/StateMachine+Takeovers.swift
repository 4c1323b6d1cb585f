import Definitions
import Messages
import Units

/// Lets other workers stop the orphans of a lost worker. An orphan keeps its lease. `stop` may be called
/// any number of times, so the state does not record which worker was asked.
extension StateMachine {
  mutating func setOrphan(_ slot: Int32, _ isOrphan: Bool, _ output: inout ApplyOutput) {
    guard executions[slot].launch?.isOrphan == !isOrphan else { return }
    if hasCommandEnded(slot) { executions[slot].launch?.hasEnded = true }
    executions[slot].launch?.isOrphan = isOrphan
    // The error came from a worker that is no longer trying.
    executions[slot].stopFailure = nil
    countFreedSlots(of: executions[slot].session)
    let id = executions[slot].id
    if isOrphan { sessions.orphans.insert(id) } else { sessions.orphans.remove(id) }
    putLive(slot, &output)
  }

  /// Returns the slot of an orphan if the session may stop it.
  func orphan(_ lease: LeaseID, for session: RecordID) -> Int32? {
    guard let slot = self.lease(lease.execution, lease.token, .none),
      let index = sessions.index(of: session), mayStop(slot, index)
    else { return nil }
    return slot
  }

  /// Whether the attempt is an orphan that the worker could have run, and can reach. Nothing is stopped
  /// during the hold after a restore, because the original cluster may still be running the attempt.
  package func mayStop(_ slot: Int32, _ index: Int) -> Bool {
    guard let launch = executions[slot].launch, launch.isOrphan, heldSince == nil,
      sessions[index].silentSince == nil
    else { return false }
    let trait: LauncherName.Trait = launch.has(.stopAnywhere) ? .stopAnywhere : .stopOnHost
    guard sessions[index].traits(ofLauncher: launch.launcher).contains(trait.rawValue),
      trait == .stopAnywhere ? sessions[index].takesWork : sharesMachine(index, with: slot)
    else { return false }
    if let host = hosts.added[executions[slot].addedHost] { return serves(sessions[index], host) }
    let job = jobs[version: executions[slot].version]
    let (module, handler) = (job.definition.module, job.definition.handler)
    let kind = ReadyIndex.KindName(
      queue: executions[slot].queue, module: module, handler: handler, runtime: nil,
      requirements: job.requirements(
        with: unboundPlacement(of: slot) ?? executions[slot].placement),
      selectsEveryWorker: sharesMachine(index, with: slot))
    let queue = queues[kind.queue].name
    return sessions[index].canRun(kind, from: queue, at: version)
      && access.rights(of: sessions[index].principal)
        .serves(queue: queue, module: module, handler: handler)
      && (permits(hostOf: sessions[index], in: module) || sharesMachine(index, with: slot))
  }

  /// Host names are not unique, containers share their host's boot ID, and each user has separate
  /// containers, so all three must be equal.
  package func sharesMachine(_ index: Int, with slot: Int32) -> Bool {
    func identity(_ worker: SessionState) -> [Bytes] {
      [worker.host, worker.capabilities.bootId, worker.capabilities.users.first ?? ""]
        .map { Bytes($0.utf8) }
    }
    guard let owner = sessions.index(of: executions[slot].session) else { return false }
    return !sessions[index].capabilities.bootId.isEmpty
      && identity(sessions[index]) == identity(sessions[owner])
  }

  /// Ends an orphan as lost. Returns nil unless the report confirms a stop that the session may make.
  mutating func confirmStop(
    _ given: FailureReport, by session: RecordID, _ output: inout ApplyOutput
  )
    -> ReportResult?
  {
    let lease = LeaseID(execution: given.execution, token: given.token)
    guard given.details.reason == LauncherName.stopConfirmed, let slot = orphan(lease, for: session)
    else { return nil }
    let owner = executions[slot].session
    let report = FailureReport(
      execution: lease.execution, token: lease.token, outcome: .lost, error: given.error,
      details: AttemptDetails(nil, reason: LauncherName.stopConfirmed))
    output.leaderEffects.append(
      .leaseEnded(session: owner, execution: lease.execution, token: lease.token))
    defer { endIfSilentAndIdle(owner, &output) }
    return fail(report, session: owner, &output)
  }
}
