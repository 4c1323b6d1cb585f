public import Units

/// Entries with an intact header and a damaged body. The idea of repairing them from other nodes is
/// from "Protocol-Aware Recovery for Consensus-Based Storage" (FAST 2018).
///
/// A node with damage keeps its identity and its vote, because votes compare logs by headers. It
/// does not lead and acknowledges nothing at or after the first damaged entry. It reports that
/// index to the leader, which then lowers the node's match index (`Peer.lower`), whatever the node
/// acknowledged before it restarted.
struct DamagedEntries: Sendable {
  /// The indexes of the damaged entries, ascending.
  private(set) var indexes: [LogIndex]

  init(_ indexes: [LogIndex]) { self.indexes = indexes }

  var first: LogIndex? { indexes.first }

  /// Records that these bodies were fetched from other nodes and are durable.
  mutating func repair(_ repaired: [LogIndex]) {
    indexes.removeAll { repaired.contains($0) }
  }

  /// Forgets the damage from `index` on. The leader, which was elected by voters with intact
  /// headers, has different entries there or none.
  mutating func truncate(from index: LogIndex) { indexes.removeAll { $0 >= index } }

  /// Forgets the damage up to `index`, because the state already contains the effects of these
  /// entries.
  mutating func compact(upTo index: LogIndex) { indexes.removeAll { $0 <= index } }
}

extension Raft {
  /// The first entry with a damaged body, or nil if there is none.
  public var firstDamaged: LogIndex? { damage.first }

  /// All entries with damaged bodies, ascending.
  public var damaged: [LogIndex] { damage.indexes }

  mutating func repaired(_ indexes: [LogIndex]) {
    let before = persistedIndex
    damage.repair(indexes)
    guard persistedIndex > before, role == .follower, let leader, matched > .zero,
      installing == nil
    else { return }
    answerAppend(acceptance, to: leader)
  }

  /// The first damaged entry, which a follower reports in each response, or zero if there is none.
  /// Entries that a snapshot is currently replacing are omitted, so that the leader does not send a
  /// second snapshot.
  var damagedFrom: LogIndex {
    guard let installing else { return damage.first ?? .zero }
    return damage.indexes.first { $0 > installing.position.index } ?? .zero
  }
}

extension Peer {
  /// Whether the peer has lost entries that the leader's log, which begins after `base`, can no
  /// longer restore.
  func needsSnapshot(base: LogIndex) -> Bool { damagedFrom > .zero && damagedFrom <= base }

  /// Records that a snapshot replaced the peer's known damage. The peer's next response reports any
  /// damage that remains.
  mutating func repaired(upTo index: LogIndex) {
    if damagedFrom <= index { damagedFrom = .zero }
  }

  /// Returns whether the indexes in a response can be trusted. The first report of a peer's damage,
  /// and any report of damage at or below its match index, starts a new epoch. Responses that the
  /// peer sent before that, perhaps before it restarted, carry an older epoch and are ignored even
  /// if they arrive late.
  mutating func accept(_ report: FollowerReport) -> Bool {
    guard report.epoch == epoch else { return false }
    let isNews = damagedFrom == .zero
    damagedFrom = report.damagedFrom
    guard damagedFrom > .zero, isNews || damagedFrom <= match else { return true }
    lower(below: damagedFrom)
    return false
  }

  private mutating func lower(below index: LogIndex) {
    epoch += 1
    match = min(match, index.previous())
    guard state != .snapshot else { return }
    probe(next: next)
  }
}
