import Messages
import StateMachine
import Units

extension Rendering {
  /// Beyond this number of live executions, the warning states the rule instead of examining each
  /// execution.
  private static let maxExaminedForMove = 1_000

  /// Describes the effect of a new required placement on the job's live executions. Call it before
  /// the change.
  static func warnings(aboutMoving job: Int32, to new: Job, in machine: StateMachine) -> [Warning] {
    let old = machine.jobs[version: machine.jobs[job: job].current].placement.required
    let required = new.placement?.required ?? ""
    let (live, running) = (machine.jobs[job: job].live, machine.jobs[job: job].running)
    guard live > 0, !old.utf8.elementsEqual(required.utf8) else { return [] }
    let target = required.isEmpty ? "any worker" : "'\(required)'"
    func runs(_ count: Int, _ singular: String, _ plural: String) -> String {
      count == 1 ? "1 waiting run \(singular)" : "\(count) waiting runs \(plural)"
    }
    var lines: [String] = []
    if live > maxExaminedForMove {
      lines.append(
        runs(live - running, "moves", "move")
          + " to \(target), except those that have been approved, have begun "
          + "or have a placement of their own")
    } else {
      let (moved, approved, begun, placed) = waitingRuns(of: job, in: machine)
      if moved > 0 { lines.append(runs(moved, "moves", "move") + " to \(target)") }
      for (ids, why) in [
        (approved, "has been approved"), (begun, "has begun"), (placed, "has its own placement"),
      ]
      where !ids.isEmpty {
        let shown = ids.prefix(3).map(\.text) + (ids.count > 3 ? ["…"] : [])
        lines.append(
          runs(ids.count, "does", "do")
            + """
             not move (\(shown.joined(separator: ", "))), because a run that \(why) keeps its \
            hosts. To move such a run, cancel it and run the job again
            """)
      }
    }
    if running > 0 {
      lines.append(
        running == 1
          ? "1 running attempt continues on its current host"
          : "\(running) running attempts continue on their current hosts")
    }
    return lines.map { Warning(.placementChanged, message: $0) }
  }

  private static func waitingRuns(of job: Int32, in machine: StateMachine)
    -> (moved: Int, approved: [RecordID], begun: [RecordID], placed: [RecordID])
  {
    var (moved, approved, begun, placed) = (0, [RecordID](), [RecordID](), [RecordID]())
    // The waiting executions of a module's job use its newest definition in full.
    let isInModule = machine.jobs[job: job].module != .none
    var next = machine.executions.first(ofJob: job)
    while let slot = next {
      next = machine.executions.next(after: slot)
      let live = machine.executions[slot]
      guard live.phase == .waiting, !live.options.isOwnPart else { continue }
      let isParent = machine.flows[live.id]?.source.kind ?? .children != .children
      if live.options.approval?.decision == .approved {
        approved.append(live.id)
      } else if live.isFixed {
        begun.append(live.id)
      } else if live.placement?.required != nil, !isInModule, !isParent {
        placed.append(live.id)
      } else {
        moved += 1
      }
    }
    return (moved, approved, begun, placed)
  }
}
