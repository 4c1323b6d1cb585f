internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Builds the leader's messages to a worker about its session, for both streams and unary calls.
extension Node {
  /// Omits the leases that the worker lists but no longer owns. The worker must kill those
  /// attempts.
  func welcome(to id: RecordID, _ hello: Hello) -> Welcome {
    let owned = Set(leases(of: id).map(\.token.rawValue))
    var welcome = Welcome(session: id.text, ttl: settings?.ttl)
    welcome.killGrace = settings?.killGracePeriod ?? .zero
    welcome.node = self.id.description
    welcome.leader = leaderAddress ?? ""
    welcome.stillHeld = hello.held.filter { owned.contains($0.token) }
    welcome.capabilities = capabilities(of: id)
    welcome.draining = isDraining(session: id)
    welcome.warnings = hello.warnings(beside: welcome)
    if RecordID(text: hello.session) == id, let session = readMachine({ $0.session(id) }) {
      welcome.warnings += session.differences(from: hello).map {
        """
        \($0) has no effect: a session keeps the values that it was opened with; open a new \
        session to change them
        """
      }
    }
    return welcome
  }

  func capabilities(of session: RecordID) -> Capabilities {
    readMachine { $0.session(session)?.capabilities } ?? Capabilities()
  }

  func stopOrders(for session: RecordID) -> [StopOrder] {
    let now = wallClock
    return readMachine { $0.stopOrders(for: session, at: now) } ?? []
  }

  func mayLeave(_ session: RecordID) -> Bool { readMachine { $0.mayLeave(session) } ?? false }

  /// Returns nil unless the session is draining.
  func drainMessage(for session: RecordID) -> WorkResponse.Drain? {
    readMachine { $0.session(session).flatMap { $0.isDraining ? $0.drain.message : nil } }
  }

  func cancelMessage(
    _ execution: RecordID, _ token: RecordID, _ reason: CancelReason, grace: TimeSpan?
  ) -> WorkResponse.Cancel {
    let note = reason == .timeout ? "" : readMachine { $0.cancelNote(of: execution) } ?? ""
    return WorkResponse.Cancel(
      execution: execution.text, token: token.rawValue,
      reason: note.isEmpty ? reason.text : "\(reason.text): \(note)", grace: grace)
  }

  /// Returns the attempts that the worker must stop, except those that it reports as ended.
  func cancelMessages(for session: RecordID, held: [HeldLease]) -> [WorkResponse.Cancel] {
    let ended = Set(held.filter(\.ended).map(\.token))
    return leases(of: session).compactMap { lease in
      guard let reason = lease.cancelling, !ended.contains(lease.token.rawValue) else { return nil }
      return cancelMessage(lease.execution, lease.token, reason, grace: lease.grace)
    }
  }
}

extension Hello {
  func warnings(beside welcome: Welcome) -> [String] {
    var warnings: [String] = []
    // The workers of release 0.6.0 send this field and `ttl`, so neither can be rejected.
    if !unanswered.isEmpty {
      warnings.append(
        """
        unanswered has no effect: send those messages again instead; none of them will be applied \
        twice
        """)
    }
    if let ttl, let inForce = welcome.ttl, ttl != inForce {
      warnings.append(
        """
        ttl has no effect: the session uses the cluster's session_ttl setting, which is \
        \(inForce)
        """)
    }
    if !session.isEmpty, RecordID(text: session) != RecordID(text: welcome.session) {
      warnings.append(
        """
        the requested session has ended, so a new one was opened: kill the old session's \
        attempts
        """)
    }
    return warnings
  }
}

extension CancelReason {
  fileprivate var text: String {
    switch self {
    case .requested: "cancelled"
    case .timeout: "timeout"
    case .terminatedByOverlap: "replaced by a newer run of its schedule"
    case .jobDeleted: "its job was deleted"
    }
  }
}
