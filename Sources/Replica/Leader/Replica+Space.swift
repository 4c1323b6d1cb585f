import Messages
import Raft
import StateMachine
public import Units

/// How full disks are, as far as this node knows.
struct DiskLevels: Sendable {
  /// The level of this node's disk.
  var level = DiskLevel.normal
  /// On a leader: the level that a majority of the voters has, or a better one.
  var common = DiskLevel.normal
  /// The level that restricts a leader: that of its own disk or of a majority, whichever is worse.
  var bound: DiskLevel { max(level, common) }
  /// Bytes of entries accepted from the leader since this node's disk became critical.
  var acceptedBytes = 0
}

/// Handles full disks. Below the first threshold of free space a leader refuses commands that make
/// the state grow, fires nothing, and hands over to a voter with more room; commands that end,
/// delete or release something still work. Below the second it proposes nothing, and a follower
/// accepts only the little that a new leader needs. Reads, renewals, votes, membership changes and
/// compaction continue.
extension Replica {
  /// How full this node's disk is, as last reported.
  public var diskLevel: DiskLevel { space.level }

  mutating func disk(_ level: DiskLevel) {
    guard level != space.level else { return }
    // Wait for the levels of the other disks first: usually all fill up at the same time.
    if level > space.level { leadership.spaceHandoverAt = now + limits.raft.heartbeat * 4 }
    space.level = level
    space.acceptedBytes = 0
    // More of the flushed log may be compacted at the new level.
    compactLog()
  }

  /// A voter that has not reported its level counts as normal.
  private func level(of voter: NodeID) -> DiskLevel {
    voter == identity.node ? space.level : leadership.level(of: voter) ?? .normal
  }

  /// Finds out whether a majority of the voters has room. Called in every turn of a leader.
  mutating func updateCommonDiskLevel() {
    guard space.level > .normal || leadership.knowsOfFullDisks else {
      space.common = .normal
      return
    }
    let levels = raft.configuration.configuration.voters.map { level(of: $0.id) }.sorted()
    // A majority of the voters is at this level or a better one.
    space.common = levels.isEmpty ? .normal : levels[levels.count / 2]
  }

  /// Tried again and again, because a voter with more room may be down or behind at first.
  mutating func handOverIfDiskIsFull() {
    guard isLeader, space.level > .normal, now >= leadership.spaceHandoverAt else { return }
    var best: PeerStatus?
    for peer in raft.peers
    where mayTakeOver(peer) && leadership.level(of: peer.id) ?? .critical < space.level {
      if let best, best.match >= peer.match { continue }
      best = peer
    }
    guard let best else { return }
    leadership.spaceHandoverAt = now + .seconds(5)
    raftStep(.transferLeadership(to: best.id))
  }

  /// Why the command is refused for lack of disk space; nil if it is accepted.
  func spaceFailure(for command: Command) -> Failure? {
    guard space.bound == .critical || space.bound == .low && command.header.kind.has(.grows) else {
      return nil
    }
    let what =
      space.bound == .critical
      ? "is full: nothing is written until there is room. Make some on its file system; retention "
        + "goes on by itself as far as the reserve allows, and so do reads"
      : "is nearly full: what makes the state grow is refused until there is room. Make some on its "
        + "file system, or end and delete what is not needed, which goes on"
    return Failure(
      .resourceExhausted, .diskFull, "the disk of \(fullNodes) \(what)",
      // If only this node's disk is full, another node leads in a moment.
      retryAfter: space.common == .normal ? .milliseconds(250) : .seconds(2))
  }

  /// The voters whose disks restrict this leader: `n1, n3`.
  private var fullNodes: String {
    let voters = raft.configuration.configuration.voters.map(\.id).filter {
      level(of: $0) >= space.bound
    }
    let names = voters.prefix(5).map { node in
      machine.allMembers.first { $0.node == node }?.name ?? "\(node)"
    }
    return names.joined(separator: ", ") + (voters.count > 5 ? " and others" : "")
  }

  /// Whether a follower accepts these entries. On a critical disk it accepts only as much as a new
  /// leader needs to reach its first entry; the leader sends the rest again when there is room.
  mutating func hasRoom(for payloads: [Bytes]) -> Bool {
    guard space.level == .critical else { return true }
    let bytes = payloads.reduce(0) { $0 + $1.count }
    guard bytes == 0 || space.acceptedBytes + bytes <= Int(limits.criticalBytes.rawValue) else {
      return false
    }
    space.acceptedBytes += bytes
    return true
  }

  /// How much log is kept behind a flush: less on a disk with little room.
  var tail: (entries: Int, bytes: UInt64) {
    switch space.level {
    case .normal: (limits.tailEntries, limits.tailBytes.rawValue)
    case .low: (limits.tailEntries / 8, limits.tailBytes.rawValue / 8)
    case .critical: (0, 0)
    }
  }

  /// The longest time between flushes of the state: the log cannot be compacted before a flush.
  var flushAge: TimeSpan {
    space.level == .normal ? limits.flushAge : min(limits.flushAge, .seconds(2))
  }
}
