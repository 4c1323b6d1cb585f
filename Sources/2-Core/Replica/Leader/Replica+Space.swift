import Messages
import Queries
import Raft
import StateMachine
public import Units

/// The disk levels that this node knows.
struct DiskLevels: Sendable {
  /// The level of this node's disk.
  var level = DiskLevel.normal
  /// On a leader, the best level that a majority of the voters reaches.
  var common = DiskLevel.normal
  /// The level that restricts a leader, which is the worse of its own level and the majority's.
  var bound: DiskLevel { max(level, common) }
  /// The bytes of entries accepted from the leader since this node's disk became critical.
  var acceptedBytes = 0
  /// See `ReplicaInput.spareSpace`.
  var spare = ByteCount.gibibytes(1)
}

/// Handles full disks. Below the first threshold of free space, a leader rejects commands that make
/// the state grow, fires no schedule, and hands over to a voter with more free space. Commands that
/// end, delete or release something still work. Below the second threshold, the leader proposes
/// nothing, and a follower accepts only the few entries that a new leader needs. Reads, renewals,
/// votes, membership changes and compaction continue.
extension Replica {
  /// How full this node's disk is, as last reported.
  public var diskLevel: DiskLevel { space.level }

  /// Whether the disk of this node, or those of a majority, are too full for it to fire schedules.
  package var isShortOfSpace: Bool { space.bound > .normal }

  mutating func disk(_ level: DiskLevel) {
    guard level != space.level else { return }
    // Wait for the levels of the other disks first, because they usually all fill up at the same
    // time.
    if level > space.level { leadership.spaceHandoverAt = now + limits.raft.heartbeat * 4 }
    space.level = level
    space.acceptedBytes = 0
    // More of the flushed log may be compacted at the new level.
    compactLog()
  }

  /// A voter that has not reported its level counts as normal.
  package func level(of voter: NodeID) -> DiskLevel {
    voter == identity.node ? space.level : leadership.level(of: voter) ?? .normal
  }

  /// Updates the level that a majority of the voters reaches. Called in every turn of a leader.
  mutating func updateCommonDiskLevel() {
    guard space.level > .normal || leadership.knowsOfFullDisks else {
      space.common = .normal
      return
    }
    let levels = raft.configuration.configuration.voters.map { level(of: $0.id) }.sorted()
    // A majority of the voters is at this level or a better one.
    space.common = levels.isEmpty ? .normal : levels[levels.count / 2]
  }

  /// Hands over leadership if this node's disk is filling up. This is retried, because a voter with
  /// more free space may be down or behind at first.
  mutating func handOverIfDiskIsFull() {
    guard isLeader, space.level > .normal, now >= leadership.spaceHandoverAt else { return }
    let roomier = raft.peers.filter { leadership.level(of: $0.id) ?? .critical < space.level }
    guard let best = successor(among: roomier) else { return }
    leadership.spaceHandoverAt = now + .seconds(5)
    raftStep(.transferLeadership(to: best))
  }

  /// Returns the failure for a command that is rejected for lack of disk space, or nil if the
  /// command is accepted.
  func spaceFailure(for command: Command) -> Failure? {
    guard space.bound == .critical || space.bound == .low && command.header.kind.has(.grows) else {
      return nil
    }
    let what =
      space.bound == .critical
      ? """
      is full, so all writes are rejected: free up space on that file system; reads still \
      work, and retention keeps deleting old data until the reserved disk space runs out
      """
      : """
      is nearly full, so writes that add data are rejected: free up space on that file \
      system, or cancel and delete what you no longer need
      """
    return Failure(
      .resourceExhausted, .diskFull, "the disk of \(fullNodes) \(what)",
      // If only this node's disk is full, another node will take over shortly.
      retryAfter: space.common == .normal ? .milliseconds(250) : .seconds(2))
  }

  /// The names of the voters whose disks restrict this leader, such as `n1, n3`.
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
  /// leader needs to reach its first entry. The leader resends the rest when space is available.
  mutating func hasRoom(for payloads: [Bytes]) -> Bool {
    guard space.level == .critical else { return true }
    let bytes = payloads.reduce(0) { $0 + $1.count }
    guard bytes == 0 || space.acceptedBytes + bytes <= Int(limits.criticalBytes.rawValue) else {
      return false
    }
    space.acceptedBytes += bytes
    return true
  }

  /// The amount of log that is kept behind a flush, which shrinks as the disk fills up.
  var tail: (entries: Int, bytes: UInt64) {
    switch space.level {
    case .normal: (limits.tailEntries, limits.tailBytes.rawValue)
    case .low: (limits.tailEntries / 8, limits.tailBytes.rawValue / 8)
    case .critical: (0, 0)
    }
  }

  /// The maximum time between flushes of the state. It is shorter on a full disk, because the log
  /// cannot be compacted before a flush.
  var flushAge: TimeSpan {
    space.level == .normal ? limits.flushAge : min(limits.flushAge, .seconds(2))
  }
}
