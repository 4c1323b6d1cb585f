import Messages
import Units

/// Makes waiting executions follow changes to their job's placement, although they keep the rest of
/// their definition.
///
/// An edit changes the job's older versions rather than its executions. Its cost therefore does not
/// grow with the number of waiting executions, and it also applies to running ones that return to
/// the queue. Two kinds of execution do not follow:
/// - An execution with its own required placement, which was meant to narrow the old placement and
///   might contradict the new one. `at_boot` runs are of this kind.
/// - A fixed execution, which has been approved or is part of a flow that has begun.
extension StateMachine {
  /// Gives the job's older versions the placement of `definition`, and returns the versions that
  /// changed. Call it before `definition` becomes the newest one.
  mutating func moveVersions(of job: Int32, to definition: JobDefinition) -> [Int32] {
    guard version.follows(settled: .waitingWorkMoves), jobs[job: job].live > 0 else { return [] }
    let placement = definition.message.placement.orEmpty
    guard !placement.hasSameBytes(as: jobs[version: jobs[job: job].current].placement) else {
      return []
    }
    let moved = jobs[job: job].versions.filter {
      jobs[version: $0].live > 0
        && jobs[version: $0].definition.policy.requests?.value.approval == nil
    }
    for version in moved { jobs[version: version].move(to: placement) }
    return moved.sorted { jobs[version: $0].number < jobs[version: $1].number }
  }
}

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

extension Placement {
  /// Compares bytes, because strings that are equivalent in Unicode can still select different
  /// workers.
  func hasSameBytes(as other: Placement) -> Bool {
    required.utf8.elementsEqual(other.required.utf8)
      && preferred.utf8.elementsEqual(other.preferred.utf8)
  }

  func write(to record: inout RecordWriter) {
    record.text(required)
    record.text(preferred)
  }

  init(from record: inout RecordReader) {
    self.init(required: record.text(), preferred: record.text())
  }
}
