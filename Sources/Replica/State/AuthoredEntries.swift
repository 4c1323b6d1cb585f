import Raft
package import StateMachine
package import Units

/// What the entries did that this process wrote as the leader. A term has one leader, and a restarted
/// node never leads in an old term, so no entry is reported twice in a cluster.
struct AuthoredEntries: Sendable {
  /// The terms that this process has led, and of which entries may still be applied.
  var terms: [Term] = []
  var report = EntryReport()

  /// Terms must be asked for in the order of the log.
  mutating func includes(_ term: Term) -> Bool {
    while let first = terms.first, first < term { terms.removeFirst() }
    return terms.first == term
  }
}

/// What metrics read. None of it has an effect on a step.
extension Replica {
  /// Call it before the first step, and empty the report with `takeReport` after each turn.
  package mutating func reportAuthoredEntries() { authored = AuthoredEntries() }

  /// Exchanges the report with an empty one, so that the memory of both is used again.
  package mutating func takeReport(into empty: inout EntryReport) {
    guard var taken = authored.take() else { return }
    swap(&taken.report, &empty)
    authored = taken
  }

  package var commitIndex: LogIndex { committed.index }

  /// At the leader: a voter's clock minus the median of the voters' clocks, if both are known.
  package func clockOffset(of voter: NodeID) -> TimeSpan? {
    var clocks = leadership.clock
    guard isLeader, let own = read(&clocks)?.offset else { return nil }
    if voter == identity.node { return own }
    return clocks.time(of: voter, now: now, age: limits.clockSampleAge).map { $0 - clock + own }
  }
}
