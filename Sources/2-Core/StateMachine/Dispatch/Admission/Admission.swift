package import Definitions
package import Units

/// Decides whether a waiting execution may start on a worker and, if not, why.
///
/// The leader's matching (`Dispatch`), the check of its grants in apply, and the reason that users
/// see (`Rendering.waiting`) all use these rules, so they cannot disagree. The result depends only
/// on the replicated state.
package enum Admission {
  /// Why an execution waits.
  package enum WaitReason: Hashable, Sendable {
    /// The execution's `notBefore` time is still in the future.
    case notBefore
    /// The cluster was restored from a backup, and no operator has released it.
    case held
    case frozen
    case queuePaused
    case window
    case jobDisabled
    /// The job has been deleted, or its module is disabled.
    case jobOutOfService
    case jobLimit
    case queueLimit
    /// Used only in `ReadyIndex`: a closed `Gate` holds back all executions of the job.
    case gate
    /// No worker can run the execution, or all that can are draining.
    case noWorker
    case workersBusy
  }

  // MARK: Rules
  // Each grant calls these functions several times. They are inlined because a call would first
  // copy the fields of the table that is passed in.

  /// Returns the reason that stops all executions in the cluster, if there is one.
  @inline(__always)
  package static func waitReason(ofAllIn machine: StateMachine) -> WaitReason? {
    machine.heldSince != nil ? .held : machine.freezes.stopsQueues ? .frozen : nil
  }

  /// Returns the reason why no execution of a job may start, or nil if one more may start in
  /// addition to the running ones and `planned` others.
  @inline(__always)
  package static func waitReason(
    ofJob job: Int32, in table: JobTable, planned: Int = 0
  ) -> WaitReason? {
    let current = table.jobs[Int(job)].current
    guard current >= 0 else { return .jobOutOfService }
    // Nobody can enable a deleted job, so its cleanup steps do not wait for that.
    if !table.versions[Int(current)].definition.isEnabled,
      !table.jobs[Int(job)].deletion.isCleaningUp
    {
      // An imported job that was created disabled can still be run by hand, unless a user has also
      // disabled it explicitly.
      guard table.versions[Int(current)].definition.policy.isImported,
        table.jobs[Int(job)].disableRecord == nil
      else { return .jobDisabled }
    }
    // This holds back the executions from before the job was watched, and their retries.
    if table.versions[Int(current)].definition.policy.isWatched { return .jobDisabled }
    guard table.jobs[Int(job)].deletion.allowsStarts else { return .jobOutOfService }
    if table.jobs[Int(job)].isFrozen { return .frozen }
    let limit = table.versions[Int(current)].runLimit
    return limit == 0 || table.jobs[Int(job)].running + planned < limit ? nil : .jobLimit
  }

  /// Returns the reason why no execution in a queue may start, or nil if one more may start in
  /// addition to the running ones and `planned` others.
  @inline(__always)
  package static func waitReason(
    ofQueue queue: Int32, in table: QueueTable, planned: Int = 0,
    ignoresWindows: @autoclosure () -> Bool = false
  ) -> WaitReason? {
    if table[queue].isPaused { return .queuePaused }
    if table[queue].isFrozen { return .frozen }
    if table[queue].isInWindow, !ignoresWindows() { return .window }
    let limit = Int(table[queue].concurrency)
    return limit == 0 || table[queue].running + planned < limit ? nil : .queueLimit
  }

  // MARK: One execution

  /// Returns the reason why a waiting execution would not start even if every worker were free. If
  /// several apply, returns the first in the order of `WaitReason`.
  @inline(__always)
  package static func waitReason(of slot: Int32, in machine: StateMachine) -> WaitReason? {
    if machine.executions[slot].notBefore > machine.time { return .notBefore }
    if let reason = waitReason(ofAllIn: machine) { return reason }
    let ofQueue = waitReason(
      ofQueue: machine.executions[slot].queue, in: machine.queues,
      ignoresWindows: machine.executions[slot].share.ignoresWindows)
    if ofQueue == .queuePaused || ofQueue == .frozen || ofQueue == .window { return ofQueue }
    return waitReason(ofJob: machine.executions[slot].job, in: machine.jobs) ?? ofQueue
  }

  /// Whether an execution may start now on the worker whose session is at `index`.
  static func allows(_ slot: Int32, at index: Int, in machine: StateMachine) -> Bool {
    guard machine.executions[slot].phase == .waiting, machine.executions[slot].isReady,
      machine.sessions[index].room > 0, waitReason(of: slot, in: machine) == nil
    else { return false }
    if meetsSuspect(slot, at: index, in: machine) { return false }
    if machine.hasGates(slot), machine.firstClosed(of: machine.allGates(of: slot)) != nil {
      return false
    }
    if machine.access.isOn,
      !permits(machine.access.rights(of: machine.sessions[index].principal), slot, in: machine)
    {
      return false
    }
    let version = machine.jobs.startingVersion(
      of: machine.executions[slot].version, machine.executions[slot].placement)
    if machine.jobs[version: version].requirements?.isEmpty(at: machine.version) == false
      || machine.executions[slot].placement != nil || machine.sessions[index].availability != .open
      || machine.sessions[index].takesOnlySelected(at: machine.version)
    {
      let kind = kind(of: slot, in: machine)
      guard machine.remoteMaintenance(holding: kind) == nil else { return false }
      return canRun(kind, at: index, in: machine) || machine.addedHost(for: slot, at: index) != nil
    }
    if machine.hasTeams,
      !machine.permits(
        hostOf: machine.sessions[index], in: machine.jobs[version: version].definition.module)
    {
      return false
    }
    // Reading individual fields avoids copying the session and the definition.
    let queues = machine.sessions[index].queues
    let handlers = machine.sessions[index].handlers
    if let runtime = machine.jobs[version: version].runtime,
      !machine.sessions[index].calls(
        runtime, module: machine.jobs[version: version].definition.module,
        handler: machine.jobs[version: version].definition.handler)
    {
      return false
    }
    if queues.isEmpty && handlers.isEmpty { return true }
    return SessionState.runs(
      queues, handlers, queue: machine.queues[machine.executions[slot].queue].name,
      module: machine.jobs[version: version].definition.module,
      handler: machine.jobs[version: version].definition.handler)
  }

  // MARK: Workers

  /// Whether the execution is a suspect, and the worker is already running another.
  @inline(__always)
  private static func meetsSuspect(_ slot: Int32, at index: Int, in machine: StateMachine) -> Bool {
    machine.executions[slot].isSuspect
      && machine.sessions.suspects.hasSuspect(on: machine.sessions[index].id)
  }

  package static func kind(of slot: Int32, in machine: StateMachine) -> ReadyIndex.KindName {
    var kind = machine.jobs.kindName(
      machine.executions[slot].version, machine.executions[slot].queue,
      machine.executions[slot].placement)
    kind.outlastsDrain = machine.executions[slot].share.outlastsDrain
    return kind
  }

  package static func canRun(_ kind: ReadyIndex.KindName, at index: Int, in machine: StateMachine)
    -> Bool
  {
    machine.sessions[index].isOpen(to: kind)
      && machine.sessions[index].canRun(
        kind, from: machine.queues[kind.queue].name, at: machine.version)
      && (!machine.hasTeams || machine.permits(hostOf: machine.sessions[index], in: kind.module))
  }

  /// Returns the modules to which an admin-only secret limits the workers of this kind of work, if any.
  @inline(__always)
  package static func dedicatedModules(
    for kind: @autoclosure () -> ReadyIndex.KindName, in machine: StateMachine
  ) -> [String]? {
    guard machine.access.isOn, machine.secrets.activeKey != nil, case let kind = kind(),
      !kind.module.isEmpty,
      kind.requirements?.needsSecrets == true
    else { return nil }
    return machine.secrets.modules(allowedBeside: kind.module)
  }

  /// Whether a worker with these rights may run an execution.
  package static func permits(_ rights: AccessRights, _ slot: Int32, in machine: StateMachine)
    -> Bool
  {
    let version = machine.jobs.startingVersion(
      of: machine.executions[slot].version, machine.executions[slot].placement)
    if let modules = dedicatedModules(for: kind(of: slot, in: machine), in: machine),
      !rights.servesOnly(modules)
    {
      return false
    }
    return rights.serves(
      queue: machine.queues[machine.executions[slot].queue].name,
      module: machine.jobs[version: version].definition.module,
      handler: machine.jobs[version: version].definition.handler)
  }

  /// The workers that match an execution, by their state. Each list is in session order.
  package struct Workers {
    package var free: [SessionState] = []
    package var busy: [SessionState] = []
    package var draining: [SessionState] = []
    /// Workers whose principals are not allowed to run the execution.
    package var forbidden: [SessionState] = []
    /// Workers that lack the handler's runtime.
    package var unable: [SessionState] = []
    /// The maintenance of the host to which the workers would connect.
    package var maintenance: HostMaintenance?

    /// The reason why no worker can take the execution, or nil if one can.
    package var waitReason: WaitReason? {
      if !free.isEmpty { return nil }
      return busy.isEmpty ? .noWorker : .workersBusy
    }

    package init(
      free: [SessionState] = [], busy: [SessionState] = [], draining: [SessionState] = [],
      forbidden: [SessionState] = [], unable: [SessionState] = [],
      maintenance: HostMaintenance? = nil
    ) {
      self.free = free
      self.busy = busy
      self.draining = draining
      self.forbidden = forbidden
      self.unable = unable
      self.maintenance = maintenance
    }
  }

  /// Whether `workers(for:in:)` would find a free or busy worker. Adds the cost of the search to
  /// `work`.
  package static func hasWorker(for slot: Int32, in machine: StateMachine, work: inout Int) -> Bool
  {
    let kind = kind(of: slot, in: machine)
    guard machine.remoteMaintenance(holding: kind) == nil else { return false }
    let hasStandIn =
      !machine.hosts.added.all.isEmpty
      && machine.standIns(for: kind).contains {
        work += 1
        return $0.requestsWork && $0.isOpen(to: kind) && machine.mayRun(kind, on: $0)
          && permits(machine.access.rights(of: $0.principal), slot, in: machine)
      }
    if hasStandIn { return true }
    return machine.sessions.candidates(for: kind.requirements).contains { index in
      work += 1 + machine.sessions[index].handlers.count / 4
      return machine.sessions[index].requestsWork && canRun(kind, at: index, in: machine)
        && permits(machine.access.rights(of: machine.sessions[index].principal), slot, in: machine)
    }
  }

  /// Takes O(sessions), so it is called only for responses to users.
  package static func workers(for slot: Int32, in machine: StateMachine) -> Workers {
    let kind = kind(of: slot, in: machine)
    let queue = machine.queues[kind.queue].name
    var workers = Workers(maintenance: machine.remoteMaintenance(holding: kind))
    for session in machine.workers(for: kind) {
      guard session.silentSince == nil, session.runs(kind, from: queue, at: machine.version),
        kind.requirements?.gap(of: session, at: machine.version) == nil
      else { continue }
      if !session.calls(kind.runtime, module: kind.module, handler: kind.handler) {
        workers.unable.append(session)
      } else if machine.access.isOn,
        !permits(machine.access.rights(of: session.principal), slot, in: machine)
      {
        workers.forbidden.append(session)
      } else if session.isDraining || !session.isOpen(to: kind) || workers.maintenance != nil {
        workers.draining.append(session)
      } else if session.room > 0,
        !machine.executions[slot].isSuspect || !machine.sessions.suspects.hasSuspect(on: session.id)
      {
        workers.free.append(session)
      } else {
        workers.busy.append(session)
      }
    }
    return workers
  }
}

extension SessionState {
  /// The number of additional executions that the worker may start.
  @inline(__always)
  package var room: Int { isDraining ? 0 : Int(capacity) &+ Int(freedSlots) &- leases.count }

  /// Whether the worker will request more work, which it does unless it is draining or silent.
  package var requestsWork: Bool { !isDraining && silentSince == nil }

  /// Whether the worker requests work, and its host is in service.
  package var takesWork: Bool { requestsWork && availability == .open }

  /// Whether the worker or its host has been drained.
  package var isOutOfService: Bool { isDraining || availability != .open }

  package func isOpen(to kind: ReadyIndex.KindName) -> Bool {
    availability == .open || availability == .finishingRuns && kind.outlastsDrain
  }

  /// Whether the worker accepts a handler from a queue. `*` matches every handler in a module's
  /// bundle. It does not match a handler without a module, which is a file on the worker's own
  /// disk.
  public func runs(queue: String, module: String, handler: String) -> Bool {
    SessionState.runs(queues, handlers, queue: queue, module: module, handler: handler)
  }

  /// A command without a module is self-contained, so the worker's list of handlers does not apply
  /// to it. Nor does the list of a worker that runs only launchers, which matches nothing.
  package func runs(_ kind: ReadyIndex.KindName, from queue: String, at version: UInt32) -> Bool {
    if ignores(kind, at: version) { return false }
    let isLoose = kind.requirements?.isCommand == true && (kind.module.isEmpty || runsOnlyLaunchers)
    return SessionState.runs(
      queues, isLoose ? [] : handlers, queue: queue, module: kind.module, handler: kind.handler)
  }

  /// Whether the worker could run this kind of work, given free capacity and permission.
  package func canRun(_ kind: ReadyIndex.KindName, from queue: String, at version: UInt32) -> Bool {
    runs(kind, from: queue, at: version)
      && calls(kind.runtime, module: kind.module, handler: kind.handler)
      && kind.requirements?.gap(of: self, at: version) == nil && (isStandIn || !kind.isHostTest)
  }

  /// Whether the worker can call a handler that needs `runtime`. A worker that lists the handler by
  /// name is assumed to have its own way of running it.
  func calls(_ runtime: HandlerRuntime?, module: String, handler: String) -> Bool {
    SessionState.calls(runtimes, handlers, runtime, module: module, handler: handler)
  }

  package static func calls(
    _ runtimes: [String], _ handlers: [String], _ runtime: HandlerRuntime?, module: String,
    handler: String
  ) -> Bool {
    guard let runtime, !runtimes.contains(runtime.rawValue) else { return true }
    return handlers.contains(module.isEmpty ? handler : "\(module)/\(handler)")
  }

  static func runs(
    _ queues: [String], _ handlers: [String], queue: String, module: String, handler: String
  ) -> Bool {
    guard queues.isEmpty || queues.contains(queue) else { return false }
    guard !handlers.isEmpty else { return true }
    return handlers.contains { named in
      module.isEmpty
        ? named == handler
        : named == "*" || named == "\(module)/*" || named == "\(module)/\(handler)"
    }
  }
}
