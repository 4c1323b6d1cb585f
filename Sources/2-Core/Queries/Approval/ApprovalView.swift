import Definitions
import Messages
import StateMachine
import Units

extension Rendering {
  static func waitingForApproval(_ machine: StateMachine, _ slot: Int32) -> Waiting {
    let state = machine.executions[slot].options.approval.orEmpty
    let names = state.requesters.map { "'\($0)'" }.joined(separator: " and ")
    // The principal of an issuer's user is often an opaque ID.
    let people = state.requesters.map(machine.access.displayName).filter { !$0.isEmpty }
    let excluded = people.count == state.requesters.count ? "the requester" : names
    let others = state.notSelf && !names.isEmpty ? " other than \(excluded)" : ""
    let origin = people.isEmpty ? "" : " (requested by '\(people.joined(separator: "' and '"))')"
    let isForApprovers = state.role != .admin && machine.teamWithApprovers(of: slot) != nil
    let who =
      state.approvers.isEmpty
      ? isForApprovers ? "one of the team's approvers" : "an \(state.role.name)"
      : state.approvers.joined(separator: " or ")
    let lockOuts = machine.lockOutWarnings(of: slot).map { "; \($0)" }.joined()
    return Waiting(
      reason: .approval,
      detail: "the execution needs approval from \(who)\(others)\(origin)\(lockOuts)")
  }
}

extension StateMachine {
  /// Returns the locked-out authors of schedules that will run again, sorted by name. O(schedules).
  var lockedOutAuthors: [AlertReport.LockedOutAuthor] {
    var found: [String: [String]] = [:]
    for index in schedules.schedules.indices {
      guard let authors = schedules[index].authors?.value, schedules[index].isActive,
        schedules[index].next != .distantFuture
      else { continue }
      for name in authors.names where access.isLockedOut(name) {
        found[name, default: []].append(scheduleKey(index))
      }
    }
    return found.sorted { $0.key < $1.key }.map {
      AlertReport.LockedOutAuthor(
        name: access.shownName(of: $0.key), since: access.lockOutTime(of: $0.key),
        schedules: $0.value)
    }
  }
}
