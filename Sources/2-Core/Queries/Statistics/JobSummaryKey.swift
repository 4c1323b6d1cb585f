import Definitions
import Messages
import StateMachine
import Units

/// The values by which a summary of jobs counts and sorts one job.
struct JobSummaryKey {
  enum Group: String, CaseIterable {
    case jobs = "JOBS"
    case failing = "FAILING"
    case stuck = "STUCK"
    case needsAttention = "NEEDS_ATTENTION"
    case disabled = "DISABLED"
    case overdue = "OVERDUE"
    case stale = "STALE"
    case unhealthy = "UNHEALTHY"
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
  /// The job's problems, most urgent first.
  let problems: [JobProblem]
  /// Whether the job failed as a part of a flow, whose job is counted instead.
  var isReportedByFlow = false

  init(_ slot: Int32, _ problems: [JobProblem], in machine: StateMachine) {
    self.slot = slot
    self.problems = problems
    failingSince = problems.first { $0.state == .failing }?.since
    deadLetters = machine.deadLetters.count(ofJob: machine.jobs[job: slot].id)
    isDisabled = !machine.jobs[version: machine.jobs[job: slot].current].definition.isEnabled
  }

  func isIn(_ group: Group) -> Bool {
    switch group {
    case .jobs: true
    case .failing: failingSince != nil && !isReportedByFlow
    case .stuck: problems.contains { $0.state == .stuck }
    case .overdue: problems.contains { $0.state == .overdue }
    case .stale: problems.contains { $0.state == .stale }
    case .unhealthy: !problems.isEmpty && !isReportedByFlow
    case .needsAttention: isIn(.unhealthy) || deadLetters > 0
    case .disabled: isDisabled
    }
  }

  /// Returns the value to sort the job by, or nil if the job has no value for this order.
  func sortKey(_ order: Order, in machine: StateMachine) -> (number: Int64, text: String)? {
    let number: Int64?
    switch order {
    case .name: return (0, machine.jobs[job: slot].name)
    case .module:
      let module = machine.jobs[version: machine.jobs[job: slot].current].definition.module
      return module.isEmpty ? nil : (0, module)
    case .urgency: number = Int64(problems.first?.rank ?? (deadLetters > 0 ? 100 : 101))
    case .lastRun: number = Rendering.time(machine.jobs[job: slot].counts.lastStarted)?.microseconds
    case .usualDuration:
      number = machine.jobs[job: slot].counts.statistics.usualDuration?.microseconds
    case .failingSince: number = failingSince?.microseconds
    case .nextRun:
      let indexes =
        isDisabled ? [] : machine.jobs[job: slot].schedules.compactMap(machine.schedules.index(of:))
      let times = indexes.compactMap {
        machine.schedules[$0].isActive ? machine.schedules[$0].nextRun : nil
      }
      number = times.filter { $0 != .distantFuture }.min()?.microseconds
    }
    return number.map { ($0, "") }
  }
}
