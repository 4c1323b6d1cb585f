import Definitions
package import Units

/// Decides which runs of an order group wait for its earlier, late runs (decision 0091). It stores
/// nothing, so every leader reaches the same result. An instance serves one state at one instant.
package struct StartOrder {
  /// An earlier run, and the time until which a late run waits for it. That time may have passed.
  package struct Wait: Sendable {
    package var predecessor: RecordID
    package var until: Instant
  }

  private struct Group {
    /// The scheduled runs that have started, or that are about to. The latter have no `start`.
    var runs: [(id: RecordID, due: Instant, start: Instant?, hasStartedLate: Bool)] = []
    /// The earliest scheduled time that the scheduler has not decided yet.
    var undecided = Instant.distantFuture
    var lastEnd = Instant.epoch
  }

  /// How long a run waits for the scheduler to create the earlier runs.
  private static let schedulerGrace = TimeSpan.minutes(1)

  package let now: Instant
  /// The keys of these two are the module and the name of a group.
  private var jobs: [[String]: [Int32]]?
  private var groups: [[String]: Group] = [:]

  package init(at now: Instant) { self.now = now }

  /// Returns the longest wait of an execution, or nil if it has none. The first call for a run in a
  /// group takes O(jobs).
  package mutating func wait(of slot: Int32, in machine: StateMachine) -> Wait? {
    guard let (group, limit, isLate) = group(of: slot, in: machine) else { return nil }
    let due = Self.newestTime(of: machine.executions[slot], in: machine)
    var waits = group.runs.filter { $0.due < due && (isLate || $0.hasStartedLate) }.map {
      Wait(predecessor: $0.id, until: ($0.start ?? now) + (due - $0.due))
    }
    // A job that is due again within the wait has always run beside the earlier one.
    guard isLate else { return waits.filter { $0.until <= limit }.max { $0.until < $1.until } }
    if group.undecided < due {
      let until = machine.executions[slot].created + Self.schedulerGrace
      waits.append(Wait(predecessor: .none, until: until))
    }
    return waits.max { $0.until < $1.until }.map {
      Wait(predecessor: $0.predecessor, until: min($0.until, limit))
    }
  }

  /// Returns the time up to which an execution's wait is no reason for an alert. A run whose
  /// predecessor has just ended needs a moment to start.
  package mutating func excusedUntil(_ slot: Int32, in machine: StateMachine) -> Instant {
    guard let (group, _, _) = group(of: slot, in: machine) else { return .epoch }
    let released = Self.isAboutToStart(slot, in: machine) ? group.lastEnd : .epoch
    return max(released, wait(of: slot, in: machine)?.until ?? .epoch)
  }

  /// Returns the group of a scheduled run, and the time at which its wait ends at the latest. A
  /// run that waited any longer would make its schedule skip or delay a run that is on time.
  private mutating func group(of slot: Int32, in machine: StateMachine) -> (
    Group, Instant, isLate: Bool
  )? {
    guard machine.executions[slot].schedule != .none,
      let key = Self.key(of: machine.executions[slot].job, in: machine),
      case let live = machine.executions[slot], live.role.isRegular, live.attempt == 0,
      let index = machine.schedules.index(of: live.schedule),
      case let schedule = machine.schedules[index]
    else { return nil }
    if jobs == nil {
      let members = machine.jobs.order.compactMap { job in
        Self.key(of: job, in: machine).map { ($0, [job]) }
      }
      jobs = Dictionary(members, uniquingKeysWith: +)
    }
    let group = groups[key] ?? Self.group(ofJobs: jobs?[key] ?? [], in: machine)
    groups[key] = group
    let next = schedule.isActive ? schedule.nextRun : nil
    let isLate = now > live.due + schedule.jitter + schedule.lateness
    return (group, (next ?? .distantFuture) - schedule.lateness, isLate)
  }

  package static func key(of job: Int32, in machine: StateMachine) -> [String]? {
    let current = machine.jobs[job: job].current
    guard current >= 0, !machine.jobs[version: current].definition.policy.orderGroup.isEmpty
    else { return nil }
    let definition = machine.jobs[version: current].definition
    return [definition.module, definition.policy.orderGroup]
  }

  private static func group(ofJobs jobs: [Int32], in machine: StateMachine) -> Group {
    var group = Group()
    for job in jobs {
      let statistics = machine.jobs[job: job].counts.statistics
      group.lastEnd = max(group.lastEnd, statistics.lastCompletion, statistics.lastFailure.time)
      for schedule in machine.scheduleIndexes(of: job).map({ machine.schedules[$0] }) {
        if schedule.isActive, let next = schedule.next {
          group.undecided = min(group.undecided, next)
        }
        for slot in schedule.live.compactMap({ machine.executions.slot(of: $0) }) {
          let live = machine.executions[slot]
          guard live.role.isRegular else { continue }
          // A retry does not extend the wait.
          if live.phase == .running, live.attempt == 1 {
            let isLate = live.granted > live.due + schedule.jitter + schedule.lateness
            group.runs.append((live.id, newestTime(of: live, in: machine), live.granted, isLate))
          } else if live.attempt == 0, isAboutToStart(slot, in: machine) {
            group.runs.append((live.id, newestTime(of: live, in: machine), nil, false))
          }
        }
      }
    }
    return group
  }

  /// A run makes up for the runs that were skipped before it could start, and takes the place of the
  /// newest. Otherwise an outage of a day would put yesterday's 22:00 after today's 06:00.
  private static func newestTime(of live: LiveExecution, in machine: StateMachine) -> Instant {
    guard let index = machine.schedules.index(of: live.schedule),
      machine.schedules[index].overlap == .skip, machine.schedules[index].buffered.isEmpty,
      case let decided = machine.schedules[index].decided
    else { return live.due }
    return max(live.due, live.attempt == 0 ? decided : min(decided, live.granted))
  }

  /// Whether only the order keeps a run from starting. A run that waits for anything else holds
  /// nothing back, because nothing limits that wait.
  private static func isAboutToStart(_ slot: Int32, in machine: StateMachine) -> Bool {
    machine.executions[slot].isReady && Admission.waitReason(of: slot, in: machine) == nil
      && (!machine.hasGates(slot) || machine.firstClosed(of: machine.allGates(of: slot)) == nil)
      && !Admission.workers(for: slot, in: machine).free.isEmpty
  }
}
