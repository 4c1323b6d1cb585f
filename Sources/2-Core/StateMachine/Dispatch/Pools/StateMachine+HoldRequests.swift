import Definitions
import Messages

extension StateMachine {
  mutating func endHold(
    _ request: ReleaseHoldRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard !request.hold.isEmpty else { throw .required("hold") }
    guard let hold = activeHold(request.hold), releaseHold(hold.id, &output) else {
      throw .notFound(.hold, name: request.hold)
    }
    return answer(.hold(hold, principal: command.principal), &output)
  }

  /// Releasing a hold requires the role over the job, queue or pool that is held.
  func scope(hold id: String) -> CommandScope {
    var item = CommandScope.Item(kind: .hold, name: id, target: .cluster)
    guard let hold = activeHold(id) else { return CommandScope([item]) }
    switch hold.scope {
    case .pool: return scope(pool: hold.name)
    case .queue:
      // The caller may see the hold through one of its jobs, so "not found" would be misleading.
      (item.target, item.isLookedUp) = (AccessTarget(queue: hold.queue), false)
    default: item.target = target(ofJob: hold.job)
    }
    return CommandScope(
      [item], subject: hold.scope == .key ? "\(hold.job) key=\(hold.name)" : hold.name)
  }

  private func activeHold(_ id: String) -> ActiveHold? {
    holds.first { $0.id.utf8.elementsEqual(id.utf8) }
  }
}
