public import Units

/// A session outlives its worker's silence while it has attempts with `without_contact`. The state
/// records that silence, so that every node reports the jobs concerned as unhealthy.
extension StateMachine {
  public func isSilent(session id: RecordID) -> Bool {
    sessions.place(of: id).map { sessions[$0].silentSince != nil } ?? false
  }

  mutating func markSilent(at place: Int, _ output: inout ApplyOutput) {
    guard version >= .v10, sessions[place].silentSince == nil else { return }
    sessions[place].silentSince = time
    output.put(Keys.key(.session, sessions[place].id), sessions[place].encoded())
    for slot in sessions[place].leases.compactMap(executions.slot(of:)) {
      checkSoon(executions[slot].job, &output)
    }
  }

  /// The leader has heard from the worker of a silent session again.
  mutating func endSilence(of id: RecordID, _ output: inout ApplyOutput) -> CommandOutcome {
    guard let place = sessions.place(of: id), sessions[place].silentSince != nil else {
      return .success([])
    }
    sessions[place].silentSince = nil
    output.put(Keys.key(.session, id), sessions[place].encoded())
    return .success([])
  }
}
