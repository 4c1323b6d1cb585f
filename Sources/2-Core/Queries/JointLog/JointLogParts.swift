import StateMachine
import Units

/// The executions that may have log chunks which the index of a joint log does not list: parts that
/// were kept from before a requeue, the parent before it added its first child, and all parts that ran
/// before machine version 10.
struct JointLogParts: Sendable {
  struct Part: Sendable {
    var execution: RecordID
    var name = ""
    /// The flag of the part's chunks that the index does list. It is empty for a kept part.
    var listing: JointLogIndex.Listing
  }

  /// The members of the live flows at and below the run. Closed flows are in `FlowMember.inner`.
  private var live: [RecordID: [FlowMember]] = [:]

  init(of run: RecordID, in flows: FlowTable) { add(run, flows) }

  init(of run: RecordID, archived members: [FlowMember]) { live[run] = members }

  private mutating func add(_ id: RecordID, _ flows: FlowTable) {
    guard let flow = flows[id] else { return }
    live[id] = flow.progress.hasMembers ? flow.members : flow.source.options.plan
    for member in flow.members where !member.isOver { add(member.execution, flows) }
  }

  /// Returns the run and the parts that the caller may see, ordered by id.
  func list(of run: RecordID, _ visibility: Visibility) -> [Part] {
    var parts = [Part(execution: run, listing: .own)]
    func visit(_ members: [FlowMember], of parent: RecordID, _ path: String, isKept: Bool) {
      for (index, member) in members.enumerated()
      where visibility.shows(jobNamed: member.job, in: max(member.execution, parent)) {
        let (id, name) = (member.execution, path + member.partName(at: index))
        // A plan also has the members of the earlier run that will run again.
        let isKept =
          isKept || member.isKept
          || id != .none && id < run && member.isDone && !member.rule.isCleanup
        if id != .none, isKept || id > run {
          parts.append(Part(execution: id, name: name, listing: id > run ? .enclosing : []))
        }
        visit(live[id] ?? member.inner, of: max(id, parent), name + "/", isKept: isKept)
      }
    }
    visit(live[run] ?? [], of: run, "", isKept: false)
    return parts.sorted { $0.execution < $1.execution }
  }
}
