public import Units

/// Tracks silent sessions. A session stays open after its worker falls silent for as long as it has
/// attempts with `without_contact`. The state records the silence, so that every node reports the
/// affected jobs as unhealthy.
extension StateMachine {
  public func isSilent(session id: RecordID) -> Bool {
    sessions.index(of: id).map { sessions[$0].silentSince != nil } ?? false
  }

  mutating func markSilent(at index: Int, _ output: inout ApplyOutput) {
    guard sessions[index].silentSince == nil else { return }
    sessions[index].silentSince = time
    if !hosts.added.all.isEmpty { sessions.placementsChanged() }
    output.put(Keys.key(.session, sessions[index].id), sessions[index].encoded())
    for slot in sessions[index].leases.compactMap(executions.slot(of:)) {
      checkSoon(executions[slot].job, &output)
    }
  }

  /// Clears a session's silence after the leader has heard from its worker again.
  mutating func endSilence(of id: RecordID, _ output: inout ApplyOutput) -> CommandOutcome {
    guard let index = sessions.index(of: id), sessions[index].silentSince != nil else {
      return .success([])
    }
    sessions[index].silentSince = nil
    if !hosts.added.all.isEmpty { sessions.placementsChanged() }
    for slot in sessions[index].leases.compactMap(executions.slot(of:)) {
      setOrphan(slot, false, &output)
    }
    output.put(Keys.key(.session, id), sessions[index].encoded())
    return .success([])
  }
}
