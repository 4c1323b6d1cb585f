import Definitions
package import Messages
package import StateMachine
import Units

extension Rendering {
  /// Explains to users why an execution is waiting. If no rule keeps it from starting, it is
  /// waiting for its turn.
  package static func waiting(_ machine: StateMachine, _ slot: Int32) -> Waiting {
    let live = machine.executions[slot]
    if live.isWatched {
      return Waiting(
        reason: .report, detail: "the job is watched, and this run has not been reported yet")
    }
    if live.blocks.contains(.approval) { return waitingForApproval(machine, slot) }
    if live.blocks.contains(.predecessor) { return waitingForPredecessor(machine, slot) }
    if live.blocks.contains(.overlap), let other = machine.occupant(ofSchedule: live.schedule)?.text
    {
      return Waiting(
        reason: .predecessor,
        detail:
          "execution \(other) has not ended yet, and the schedule does not allow overlapping runs",
        on: [other])
    }
    if !live.blocks.isEmpty, let waiting = waitingInFlow(machine, slot) { return waiting }
    let job = machine.jobs[job: live.job]
    let queue = machine.queues[live.queue]
    var workers = Admission.Workers()
    var reason = Admission.waitReason(of: slot, in: machine)
    if reason == nil {
      if machine.hasGates(slot), let waiting = machine.waitingAtGate(slot) { return waiting }
      workers = Admission.workers(for: slot, in: machine)
      reason = workers.waitReason
      if reason != .noWorker, let waiting = waitingInOrder(machine, slot) { return waiting }
    }
    switch reason {
    case .notBefore: return waiting(until: live.notBefore)
    case .held:
      let backup = machine.heldSince.map { " of \($0)" } ?? ""
      return Waiting(
        reason: .held,
        detail: "the cluster was restored from a backup\(backup) and is held: "
          + "run 'clusterctl release' to let executions start")
    case .frozen:
      return machine.freeze(stopping: live.job, in: live.queue)?.waiting ?? Waiting(reason: .frozen)
    case .window: return machine.waitingForWindow(ofQueue: queue.name)
    case .queuePaused:
      let why = queue.note.isEmpty ? "" : ": \(queue.note)"
      return Waiting(
        reason: .queuePaused, detail: "queue '\(queue.name)' is paused\(why)", on: [queue.name],
        subject: .queue)
    case .jobDisabled:
      let state = machine.isWatched(job: live.job) ? "watched" : "disabled"
      return Waiting(
        reason: .jobDisabled, detail: "job '\(job.name)' is \(state)", on: [job.name],
        subject: .job)
    case .jobOutOfService:
      let module = machine.moduleName(of: live.job)
      return Waiting(
        reason: .jobDisabled,
        detail: job.deletion == .moduleDisabled
          ? "job '\(job.name)' belongs to module '\(module)', which is disabled"
          : "job '\(job.name)' has been deleted, so this execution will be cancelled",
        on: [job.name], subject: job.deletion == .moduleDisabled ? .module : .job)
    case .jobLimit:
      let limit = Int(machine.jobs[version: job.current].definition.concurrency)
      return Waiting(
        reason: .jobLimit, detail: atLimit("job '\(job.name)'", limit, running: job.running),
        on: [job.name], subject: .job)
    case .queueLimit:
      return Waiting(
        reason: .queueLimit,
        detail: atLimit("queue '\(queue.name)'", Int(queue.concurrency), running: queue.running),
        on: [queue.name], subject: .queue)
    case .noWorker:
      return Waiting(reason: .noWorker, detail: noWorker(machine, live, workers))
    case .workersBusy where live.isSuspect && workers.busy.contains(where: { $0.room > 0 }):
      return Waiting(
        reason: .noCapacity,
        detail:
          "this execution was lost with its worker, and is waiting for another lost execution: "
          + "a worker retries them one at a time, in case one of them caused a crash")
    case .workersBusy, .gate, nil:
      let behind = machine.jobs.readyBefore(live, at: slot)
      if behind > 0 {
        let (noun, verb) = behind == 1 ? ("execution", "is") : ("executions", "are")
        return Waiting(
          reason: .behind,
          detail: "\(behind) \(noun) of job '\(job.name)' \(verb) ahead of this one",
          behind: UInt64(behind))
      }
      return Waiting(reason: .noCapacity, detail: noCapacity(machine, live, workers))
    }
  }

  private static func waitingInOrder(_ machine: StateMachine, _ slot: Int32) -> Waiting? {
    var order = StartOrder(at: machine.time)
    guard let wait = order.wait(of: slot, in: machine), wait.until > machine.time,
      let other = machine.executions.slot(of: wait.predecessor)
    else { return nil }
    let isRunning = machine.executions[other].phase == .running
    return Waiting(
      reason: .predecessor,
      detail: "late runs start in their scheduled order, so this run waits for execution "
        + wait.predecessor.text + (isRunning ? ", at most until \(wait.until)" : ""),
      on: [wait.predecessor.text], untilTime: isRunning ? wait.until : nil)
  }

  static func waiting(until time: Instant) -> Waiting {
    Waiting(reason: .notBefore, detail: "delayed until \(time)", untilTime: time)
  }

  /// More executions than the limit can be running after the limit has been lowered.
  private static func atLimit(_ subject: String, _ limit: Int, running: Int) -> String {
    running > limit
      ? "\(subject) is over its concurrency limit (\(limit)), with \(running) executions running"
      : "\(subject) is at its concurrency limit (\(limit))"
  }

  /// Lists up to three workers, as in `worker 'a'` or `workers 'a', 'b', 'c' and 2 more`.
  /// - Precondition: `names` is not empty.
  private static func workerList(_ names: [String]) -> String {
    guard names.count > 1 else { return "worker \(names[0])" }
    var shown = Array(names.prefix(3))
    let last = names.count > 3 ? "\(names.count - 3) more" : shown.removeLast()
    return "workers \(shown.joined(separator: ", ")) and \(last)"
  }

  /// A worker with free capacity normally takes an execution within this time.
  private static let usualStartDelay = TimeSpan.seconds(5)

  private static func noCapacity(
    _ machine: StateMachine, _ live: LiveExecution, _ workers: Admission.Workers
  ) -> String {
    let busy = workers.busy.count
    if workers.free.isEmpty {
      return busy == 1
        ? "the only worker that can run this execution is busy"
        : "the \(busy) workers that can run this execution are all busy"
    }
    // The cluster's time does not advance while nothing is written, so the execution may have
    // waited longer than it appears to have.
    guard machine.time - max(live.due, live.notBefore) > usualStartDelay else {
      return "the execution will start as soon as a free worker requests work"
    }
    let free = workerList(workers.free.map { "'\($0.name)'" })
    let (has, verb, logs) =
      workers.free.count == 1
      ? ("has", "is", "the worker's log") : ("have", "are", "the workers' logs")
    let others = busy == 1 ? "1 other worker is" : "\(busy) other workers are"
    return "\(free) \(has) free capacity but \(verb) not requesting work"
      + (busy == 0 ? "" : ", and \(others) busy") + ": check 'clusterctl worker list' and \(logs)"
  }

  /// Explains what has to change before a worker can run the execution.
  private static func noWorker(
    _ machine: StateMachine, _ live: LiveExecution, _ workers: Admission.Workers
  ) -> String {
    let draining = workers.draining
    let own = draining.lazy.compactMap { machine.hosts.maintenance[$0.hostLabel] }.first
    if let one = workers.maintenance ?? own {
      let end = one.until.map { "until \($0)" } ?? "until you run 'clusterctl host resume'"
      return "host '\(one.host)' is in maintenance \(end)"
    }
    if let first = draining.first {
      return draining.count == 1
        ? "the only worker that can run this execution, '\(first.name)', is draining"
        : "the \(draining.count) workers that can run this execution are all draining"
    }
    let kind = machine.jobs.kindName(live.version, live.queue, live.placement)
    if let first = workers.forbidden.first {
      if Admission.dedicatedModules(for: kind, in: machine) != nil {
        return "module '\(kind.module)' has an admin-only secret: start a worker whose role is "
          + "limited to that module and permits this job"
      }
      if let team = machine.access.rights(of: first.principal).onlyTeams(as: [.worker])?.first {
        return "a matching worker runs only the jobs of its own team"
          + (machine.isClustersOwn(kind.module) ? ": put the job into module '\(team)'" : "")
      }
      return "worker '\(first.name)' could run this execution, "
        + "but its principal '\(first.principal)' has no binding that permits it"
    }
    if let unmet = unmet(kind, in: machine) {
      let current = machine.jobs[job: live.job].current
      guard machine.jobs.kindName(current, live.queue, live.placement) != kind else { return unmet }
      return unmet + ". The job has changed since this execution was created: "
        + "cancel the execution and run the job again"
    }
    if machine.sessions.sessions.allSatisfy({ $0.silentSince != nil }) {
      return "no worker is connected: start one with 'clusterd worker', "
        + "or start a node with 'clusterd --workers 4'"
    }
    let version = machine.jobs[
      version: machine.jobs.startingVersion(of: live.version, live.placement)]
    let definition = version.definition
    if let runtime = version.runtime, !workers.unable.isEmpty {
      let names = workers.unable.map {
        "'\($0.name)'" + ($0.version.isEmpty ? "" : " (\($0.version))")
      }
      return
        "handler '\(definition.handler)' is a \(runtime.rawValue) function and needs one of "
        + "clusterd's workers with \(runtime.programs) in its handlers' PATH; "
        + "\(workerList(names)) \(names.count == 1 ? "does" : "do") not meet these requirements"
    }
    let queue = machine.queues[live.queue].name
    let all = "no worker both serves queue '\(queue)' and runs handler '\(definition.handler)'"
    guard definition.module.isEmpty else { return all }
    return all + ". The handler is not part of a module, "
      + "so a worker must list it by name or be started with --handlers"
  }
}
