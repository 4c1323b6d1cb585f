import Definitions
import Messages
import Units

/// Treats failed steps as done, before the requeue is planned.
extension RequeuePlanner {
  /// Returns the members of an ended flow without the marks of an earlier requeue, and with the named
  /// steps counted as completed.
  func treating(_ paths: [String], asDoneIn members: [FlowMember], note: String) throws(Refusal)
    -> [FlowMember]
  {
    func unmarked(_ members: [FlowMember]) -> [FlowMember] {
      members.map { old in
        var member = old
        (member.trace.mark, member.inner) = (.none, unmarked(old.inner))
        return member
      }
    }
    var members = unmarked(members)
    for path in paths {
      let names = path.utf8.split(separator: UInt8(ascii: "/")).map {
        String(decoding: $0, as: UTF8.self)
      }
      guard try mark(names[...], in: &members, path, note: note) else {
        throw .flow(FlowRefusal(.notFailed, "done_steps", names: [path.prefix(bytes: 255)]))
      }
    }
    return members
  }

  /// A path that names no host or item applies to all of them.
  /// - Returns: whether the path leads to a part that has failed.
  private func mark(
    _ names: ArraySlice<String>, in members: inout [FlowMember], _ path: String, note: String
  ) throws(Refusal) -> Bool {
    let named = members.indices.filter {
      names.first == (members[$0].name.isEmpty ? "#\($0 + 1)" : members[$0].name)
    }
    let appliesToAll = named.isEmpty && !names.isEmpty && members.first?.kind != .steps
    var isFound = false
    for index in appliesToAll ? Array(members.indices) : named {
      let (member, rest) = (members[index], appliesToAll ? names : names.dropFirst())
      guard member.hasFailed else {
        isFound = isFound || rest.isEmpty && member.trace.mark == .done
        continue
      }
      guard rest.isEmpty else {
        if try below(member).mark(rest, in: &members[index].inner, path, note: note) {
          isFound = true
        }
        continue
      }
      guard !member.isRejected, member.hasStarted || !needsApproval(member) else {
        throw .flow(FlowRefusal(.lacksApproval, "done_steps", names: [path.prefix(bytes: 255)]))
      }
      isFound = true
      if below(member).hasRolledBack(member.inner) { continue }
      (members[index].state, members[index].reason) = (.completed, FlowReason.treatedAsDone)
      (members[index].error, members[index].trace.mark) = (note.prefix(bytes: 200), .done)
      (members[index].hasFailedCleanup, members[index].trace.keptInputs) = (false, 0)
    }
    return isFound
  }

  private func needsApproval(_ member: FlowMember) -> Bool {
    guard !member.rule.isCommand else { return false }
    return machine.jobsOfSteps([FlowStep(name: member.job)]).contains {
      machine.gate(named: $0) != nil
    }
  }

  /// Returns whether a failure step has undone work inside a part, which then has to run again.
  private func hasRolledBack(_ members: [FlowMember]) -> Bool {
    members.contains {
      $0.rule.when == .failure
        ? $0.hasStarted && definition?[step: $0.name].undoesNothing != true
        : !$0.inner.isEmpty && below($0).hasRolledBack($0.inner)
    }
  }
}

extension StateMachine {
  /// Returns the ID of a job if it requires approval.
  func gate(named name: String) -> RecordID? {
    jobs.slot(nameOrID: name).flatMap {
      requestRules(of: $0)?.approval == nil ? nil : jobs[job: $0].id
    }
  }
}
