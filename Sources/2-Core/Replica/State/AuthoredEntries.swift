package import Queries
import StateMachine
package import Units

/// Reports the effects of the entries that this process wrote as the leader. A term has one leader,
/// and a restarted node never leads an old term, so no entry is reported twice in a cluster.
struct AuthoredEntries: Sendable {
  /// The terms that this process has led and whose entries may still be applied.
  var terms: [Term] = []
  var report = EntryReport()

  /// Whether this process led `term`. Terms must be passed in log order.
  mutating func includes(_ term: Term) -> Bool {
    while let first = terms.first, first < term { terms.removeFirst() }
    return terms.first == term
  }
}

/// Accessors for metrics. None of them affects a step.
extension Replica {
  /// Enables the report. Call this before the first step, and empty the report with `takeReport`
  /// after each turn.
  package mutating func reportAuthoredEntries() { authored = AuthoredEntries() }

  /// Swaps the report with an empty one, so that the memory of both is reused.
  package mutating func takeReport(into empty: inout EntryReport) {
    guard var taken = authored.take() else { return }
    swap(&taken.report, &empty)
    authored = taken
  }

  package var commitIndex: LogIndex { committed.index }

  /// Returns a voter's clock minus the time that a majority confirms. Returns nil unless this node
  /// is the leader and knows both.
  package func clockOffset(of voter: NodeID) -> TimeSpan? {
    var clocks = leadership.clock
    guard isLeader, let own = read(&clocks)?.offset else { return nil }
    if voter == identity.node { return own }
    return clocks.time(of: voter, now: now, age: limits.clockSampleAge).map { $0 - clock + own }
  }
}
