import Messages
import Units

/// What a summary of jobs counts and sorts one job by.
struct JobStanding {
  enum Group: String, CaseIterable {
    case jobs = "JOBS"
    case failing = "FAILING"
    case stuck = "STUCK"
    case needsAttention = "NEEDS_ATTENTION"
    case disabled = "DISABLED"
  }

  enum Order: String, CaseIterable {
    case name, module, urgency
    case lastRun = "last_run_time"
    case nextRun = "next_run_time"
    case usualDuration = "usual_duration"
    case failingSince = "failing_since"
  }

  let slot: Int32
  let failingSince: Instant?
  let deadLetters: Int
  let isDisabled: Bool
  /// The slot of the execution that does not get its turn.
  private(set) var stuck: Int32?

  /// A shorter wait for a free worker is a queue at work.
  private static let longWait = Timeout.minutes(5)

  /// - Parameter served: whether any worker runs a kind of work, as far as that was asked before.
  init(_ slot: Int32, in machine: StateMachine, served: inout [Int32: Bool], work: inout Int) {
    self.slot = slot
    failingSince = machine.jobs[job: slot].counts.figures.failingSince
    deadLetters = machine.deadLetters.count(ofJob: machine.jobs[job: slot].id)
    isDisabled = !machine.jobs[version: machine.jobs[job: slot].current].definition.isEnabled
    // A freeze and a hold are the cluster's state, and no job's trouble.
    guard machine.jobs[job: slot].live > machine.jobs[job: slot].running,
      Admission.waitReason(ofAllIn: machine) == nil
    else { return }
    for group in machine.jobs[job: slot].versions.flatMap({ machine.jobs[version: $0].allGroups }) {
      guard let next = machine.jobs.ready[group: group].items.first?.slot else { continue }
      let kind = machine.jobs.ready[group: group].kind
      if served[kind] == nil {
        served[kind] = Admission.hasWorker(for: next, in: machine, work: &work)
      }
      let reason = Admission.waitReason(of: next, in: machine)
      if served[kind] == false || [.queuePaused, .jobDisabled, .jobOutOfService].contains(reason)
        || machine.time - machine.executions[next].notBefore > JobStanding.longWait
          && reason != .window && reason != .frozen
      {
        stuck = next
        return
      }
    }
  }

  func isIn(_ group: Group) -> Bool {
    switch group {
    case .jobs: true
    case .failing: failingSince != nil
    case .stuck: stuck != nil
    case .needsAttention: failingSince != nil || stuck != nil || deadLetters > 0
    case .disabled: isDisabled
    }
  }

  /// Nil if the job has no such value.
  func sortKey(_ order: Order, in machine: StateMachine) -> (number: Int64, text: String)? {
    let number: Int64?
    switch order {
    case .name: return (0, machine.jobs[job: slot].name)
    case .module:
      let module = machine.jobs[version: machine.jobs[job: slot].current].definition.module
      return module.isEmpty ? nil : (0, module)
    case .urgency: number = stuck != nil ? 0 : failingSince != nil ? 1 : deadLetters > 0 ? 2 : 3
    case .lastRun: number = Rendering.time(machine.jobs[job: slot].counts.lastStarted)?.microseconds
    case .usualDuration: number = machine.jobs[job: slot].counts.figures.usualDuration?.microseconds
    case .failingSince: number = failingSince?.microseconds
    case .nextRun:
      let places =
        isDisabled ? [] : machine.jobs[job: slot].schedules.compactMap(machine.schedules.place(of:))
      let times = places.compactMap {
        machine.schedules[$0].isActive ? machine.schedules[$0].nextRun : nil
      }
      number = times.filter { $0 != .distantFuture }.min()?.microseconds
    }
    return number.map { ($0, "") }
  }
}
