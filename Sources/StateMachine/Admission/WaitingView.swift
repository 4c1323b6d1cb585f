import Messages
import Units

extension Rendering {
  /// Why an execution waits, for users. If nothing keeps it from starting, it waits for its turn.
  static func waiting(_ machine: StateMachine, _ slot: Int32) -> Waiting {
    let live = machine.executions[slot]
    if live.blocks.contains(.approval) { return waitingForApproval(machine, slot) }
    if live.blocks.contains(.predecessor) { return waitingForPredecessor(machine, slot) }
    if !live.blocks.isEmpty, let waiting = waitingInFlow(machine, slot) { return waiting }
    let job = machine.jobs[job: live.job]
    let queue = machine.queues[live.queue]
    var workers = Admission.Workers()
    var reason = Admission.waitReason(of: slot, in: machine)
    if reason == nil {
      if machine.hasGates(slot), let waiting = machine.waitingAtGate(slot) { return waiting }
      workers = Admission.workers(for: slot, in: machine)
      reason = workers.waitReason
    }
    switch reason {
    case .notBefore: return waiting(until: live.notBefore)
    case .held:
      let backup = machine.heldSince.map { " of \($0)" } ?? ""
      return Waiting(
        reason: .held,
        detail: "the cluster was restored from a backup\(backup) and is held: clusterctl release")
    case .frozen:
      return machine.freeze(stopping: live.job, in: live.queue)?.waiting ?? Waiting(reason: .frozen)
    case .window: return machine.waitingForWindow(ofQueue: queue.name)
    case .queuePaused:
      let why = queue.note.isEmpty ? "" : ": \(queue.note)"
      return Waiting(
        reason: .queuePaused, detail: "the queue '\(queue.name)' is paused\(why)", on: [queue.name],
        subject: .queue)
    case .jobDisabled:
      return Waiting(
        reason: .jobDisabled, detail: "the job '\(job.name)' is disabled", on: [job.name],
        subject: .job)
    case .jobOutOfService:
      let module = machine.moduleName(of: live.job)
      return Waiting(
        reason: .jobDisabled,
        detail: job.deletion == .moduleDisabled
          ? "the module '\(module)' of the job '\(job.name)' is disabled"
          : "the job '\(job.name)' is deleted, and this will be cancelled",
        on: [job.name], subject: job.deletion == .moduleDisabled ? .module : .job)
    case .jobLimit:
      return Waiting(
        reason: .jobLimit, detail: "\(job.running) of '\(job.name)' run, as many as may at a time",
        on: [job.name], subject: .job)
    case .queueLimit:
      return Waiting(
        reason: .queueLimit,
        detail: "\(queue.running) of the queue '\(queue.name)' run, as many as may at a time",
        on: [queue.name], subject: .queue)
    case .noWorker:
      return Waiting(reason: .noWorker, detail: noWorker(machine, live, workers))
    case .workersBusy, .gate, nil:
      let behind = machine.jobs.readyBefore(live, at: slot)
      if behind > 0 {
        return Waiting(
          reason: .behind, detail: "\(behind) of '\(job.name)' are before it",
          behind: UInt64(behind))
      }
      return Waiting(reason: .noCapacity, detail: noCapacity(machine, live, workers))
    }
  }

  static func waiting(until time: Instant) -> Waiting {
    Waiting(reason: .notBefore, detail: "not before \(time)", untilTime: time)
  }

  /// A worker with room would have taken the execution within this time.
  private static let usualStartDelay = TimeSpan.seconds(5)

  private static func noCapacity(
    _ machine: StateMachine, _ live: LiveExecution, _ workers: Admission.Workers
  ) -> String {
    let count = workers.free.count + workers.busy.count
    if workers.free.isEmpty {
      return count == 1
        ? "one worker could run it, and is busy" : "\(count) workers could run it, and are busy"
    }
    // The cluster's time stands still while nothing is written, so the execution may have waited
    // longer than it seems.
    guard machine.time - max(live.due, live.notBefore) > usualStartDelay else {
      return "it starts as soon as a worker with room asks for work"
    }
    let names = workers.free.prefix(3).map(\.name).joined(separator: ", ")
    return "\(count) workers could run it; with room, and asking for no work: \(names)"
      + "\(workers.free.count > 3 ? " and others" : "") (see 'clusterctl worker list' and their logs)"
  }

  /// Explains what would have to change for a worker to run it.
  private static func noWorker(
    _ machine: StateMachine, _ live: LiveExecution, _ workers: Admission.Workers
  ) -> String {
    let draining = workers.draining
    if let first = draining.first {
      return draining.count == 1
        ? "the worker '\(first.name)' could run it, and drains"
        : "\(draining.count) workers could run it, and drain"
    }
    if let first = workers.forbidden.first {
      return
        "the worker '\(first.name)' could run it, and no binding of \(first.principal) permits that"
    }
    let kind = machine.jobs.kindName(live.version, live.queue, live.placement)
    if let unmet = unmet(kind, in: machine) {
      let current = machine.jobs[job: live.job].current
      guard machine.jobs.kindName(current, live.queue, live.placement) != kind else { return unmet }
      return unmet + ". Its job has changed since: cancel this execution, and run the job again"
    }
    if machine.sessions.sessions.allSatisfy({ $0.silentSince != nil }) {
      return "no worker is connected: start one with clusterd --workers 4, or clusterd worker"
    }
    let version = machine.jobs[version: machine.jobs.startingVersion(of: live.version)]
    let definition = version.definition
    if let runtime = version.runtime, !workers.unable.isEmpty {
      let names = workers.unable.prefix(3).map {
        $0.name + ($0.version.isEmpty ? "" : " (\($0.version))")
      }
      return
        "'\(definition.handler)' is a \(runtime.rawValue) function, and needs a worker of release "
        + "0.3.0 or later with \(runtime.programs) in its handlers' PATH; without that: "
        + names.joined(separator: ", ") + (workers.unable.count > 3 ? " and others" : "")
    }
    let queue = machine.queues[live.queue].name
    let all = "no worker serves the queue '\(queue)' and runs '\(definition.handler)'"
    return definition.module.isEmpty
      ? all + ", which belongs to no module: a worker has to name it, or to have --handlers" : all
  }
}
