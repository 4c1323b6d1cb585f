internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// What the leader tells a worker about its session, alike over a stream and by calls.
extension Node {
  /// Leases that the worker names and does not own any more are left out, and it must kill them.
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
        "\($0) has no effect: a session keeps what it was opened with, so open another one"
      }
    }
    return welcome
  }

  /// Nil while the machine version in force has none.
  func capabilities(of session: RecordID) -> Capabilities? {
    guard machineVersion >= .v9 else { return nil }
    return readMachine { $0.session(session)?.capabilities } ?? Capabilities()
  }

  /// Nil unless the session drains.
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

  /// The attempts that the worker is asked to end, without those that it says have ended.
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
    var warnings = ignoredFieldWarnings()
    if let ttl, let inForce = welcome.ttl, ttl != inForce {
      warnings.append(
        "ttl has no effect: the session's is \(inForce), the cluster's setting session_ttl")
    }
    if !session.isEmpty, RecordID(text: session) != RecordID(text: welcome.session) {
      warnings.append(
        "the session that was named is over, and this is a new one: kill what it held")
    }
    return warnings
  }
}

extension CancelReason {
  fileprivate var text: String {
    switch self {
    case .requested: "cancelled"
    case .timeout: "timeout"
    case .terminatedByOverlap: "another run of its schedule took over"
    case .jobDeleted: "its job was deleted"
    }
  }
}
