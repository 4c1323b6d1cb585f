import Raft
import StateMachine
package import Units

/// A member for which the leader keeps its log, from the checkpoint of the member's snapshot until the
/// member has caught up (docs/internals/decisions/0079-catching-up.md).
struct CatchUp: Sendable {
  static let maxSilence = TimeSpan.minutes(5)

  let peer: NodeID
  let since: Monotonic
  /// The member needs the entries after this index, and (below) `StoreProgress.logged` at the index.
  var index: LogIndex
  var logged: UInt64
  var countdown = Countdown()
}

/// Estimates when an amount of work reaches zero, from its average decline since it was largest.
package struct Countdown: Sendable {
  private var peak: (bytes: UInt64, at: Monotonic) = (0, .zero)
  private var left: UInt64 = 0

  package init() {}

  package mutating func record(left: UInt64, at now: Monotonic) {
    self.left = left
    if left >= peak.bytes { peak = (left, now) }
  }

  /// Returns whole seconds, or nil until the work has been declining for a second.
  package func remaining(at now: Monotonic) -> TimeSpan? {
    let milliseconds = (now - peak.at).microseconds / 1_000
    guard milliseconds >= 1_000, left > 0 else { return nil }
    let rate = (peak.bytes - left) * 1_000 / UInt64(milliseconds)
    guard rate > 0, left / rate < 30 * 86_400 else { return nil }
    return .seconds(Int64((left + rate - 1) / rate))
  }
}

extension Replica {
  /// The members for which this leader keeps its log. A snapshot is of no use to any other member.
  package var catchingUp: [NodeID] { leadership.catchUps.map(\.peer) }

  /// The estimated time until a member that has installed its snapshot has caught up.
  package func catchUpTime(of peer: NodeID) -> TimeSpan? {
    leadership.catchUps.first { $0.peer == peer }?.countdown.remaining(at: now)
  }

  mutating func keepLog(after checkpoint: Snapshots.Checkpoint, for peer: NodeID) {
    leadership.catchUps.removeAll { $0.peer == peer }
    leadership.catchUps.append(
      CatchUp(
        peer: peer, since: now, index: checkpoint.meta.position.index, logged: checkpoint.logged))
  }

  /// Releases the entries that the members have received, or for which the leader waits no longer.
  mutating func sampleCatchUps() {
    let before = exchange(&leadership.catchUps, with: [])
    for var catchUp in before {
      guard let peer = raft.peers.first(where: { $0.id == catchUp.peer }) else { continue }
      advance(&catchUp, to: min(peer.match, machine.index))
      if keeps(catchUp, peer) { leadership.catchUps.append(catchUp) }
    }
    if leadership.catchUps.count < before.count { compactLog() }
  }

  private func advance(_ catchUp: inout CatchUp, to index: LogIndex) {
    guard catchUp.index < index else { return }
    while catchUp.index < index, let header = raft.header(at: catchUp.index.next()) {
      catchUp.index = header.index
      if header.kind == .command { catchUp.logged += UInt64(header.size) }
    }
    catchUp.countdown.record(left: missingBytes(catchUp), at: now)
  }

  private func missingBytes(_ catchUp: CatchUp) -> UInt64 {
    store.logged - min(store.logged, catchUp.logged)
  }

  private func keeps(_ catchUp: CatchUp, _ peer: PeerStatus) -> Bool {
    let (bytes, entries) = (missingBytes(catchUp), machine.index.distance(from: catchUp.index))
    guard catchUp.index >= raft.base.index, bytes <= space.spare.rawValue else { return false }
    // From here on, the usual tail of the log is enough.
    let isStalled = leadership.progress.followers[peer.id]?.stalledAt != nil
    if peer.replication == .replicate, !isStalled, entries <= tail.entries / 2,
      bytes <= tail.bytes / 2
    {
      return false
    }
    // A silent member may be restarting. It gets as much time as it would cost to start again.
    let silence = leadership.silence(of: peer.id, at: now)
    let minimum = peer.replication == .snapshot ? limits.progressTimeout : .zero
    return peer.isAlive
      || silence <= min(max(now - catchUp.since - silence, minimum), CatchUp.maxSilence)
  }

  /// How long the leader collects commands for its next entry. Each kept entry costs memory, however few
  /// commands it holds. The pause grows with their number, which therefore grows only with the square
  /// root of the catch-up's duration.
  var entryPause: TimeSpan {
    let kept = leadership.catchUps.reduce(0) { max($0, machine.index.distance(from: $1.index)) }
    guard kept > limits.retainedEntries else { return .zero }
    return .microseconds(Int64((kept - limits.retainedEntries) * 2_000 / limits.retainedEntries))
  }

  /// Limits one compaction after a long catch-up. The log's thread syncs nothing while it deletes
  /// segments, and gigabytes of them would delay commits.
  func compactionStep(toward index: LogIndex) -> LogIndex {
    var (end, bytes) = (raft.base.index, UInt64(0))
    while end < index, bytes < 512 << 20, let header = raft.header(at: end.next()) {
      (end, bytes) = (header.index, bytes + UInt64(header.size))
    }
    return end
  }
}
