import Messages
import Synchronization

/// Keeps two people who repair the same failure from running its work twice.
enum SeenReruns {
  static let name = "_reruns"
  static let notice =
    "Nothing more was started, because a rerun was created after you opened the form."

  /// The executions that this node's console is requeuing. An idempotency key cannot replace this set,
  /// because each principal has its own keys.
  private static let claimed = Mutex<Set<String>>([])

  static func field(_ executions: [Execution]) -> Field {
    .hidden(name, FormValues.fingerprint(executions.map(\.requeuedAs).joined()))
  }

  /// Calls `requeue` unless one of the executions has a rerun that the form did not show.
  static func ifUnchanged(
    _ executions: [Execution], _ visit: RequestContext, requeue: () async throws -> Form.Outcome
  ) async throws -> Form.Outcome {
    let ids = executions.map(\.id)
    // The timeouts of the other submission's calls limit this wait.
    while !claim(ids) { try await Task.sleep(for: .milliseconds(20)) }
    defer { claimed.withLock { $0.subtract(ids) } }
    var (fresh, current) = (visit, [Execution]())
    fresh.node.hasCaughtUp = false
    for id in ids { current.append(try await fresh.execution(id)) }
    guard let seen = visit.input.value(name), seen != field(current).initial else {
      return try await requeue()
    }
    return .done(notice, at: ids.count == 1 ? .execution(current[0].requeuedAs) : .executions)
  }

  private static func claim(_ ids: [String]) -> Bool {
    claimed.withLock {
      guard $0.isDisjoint(with: ids) else { return false }
      $0.formUnion(ids)
      return true
    }
  }
}
