public import Units

/// The timeouts and limits of the core. By convention all nodes of a cluster use the same values,
/// but they need not. See the thesis, section 3.9, for timeouts (why an election takes longer than
/// a broadcast), and section 10.2 for windows and batches.
public struct Limits: Hashable, Sendable {
  /// How long a follower keeps following a silent leader, and how long a leader without a quorum
  /// keeps leading.
  public var electionTimeout = TimeSpan.milliseconds(300)
  /// The upper bound of the random part of an election timeout. That part is always above zero, so
  /// that the voters have given up on the old leader when a candidate asks them.
  public var electionJitter = TimeSpan.milliseconds(300)
  public var heartbeat = TimeSpan.milliseconds(50)
  /// How long the leader waits for an append to carry a new commit index before it sends a
  /// heartbeat.
  public var commitDelay = TimeSpan.milliseconds(5)
  /// The minimum unit of delay. A follower that suspects the leader waits one unit per rank.
  public var suspicionUnit = TimeSpan.milliseconds(5)
  /// The maximum time by which slow syncs extend a leadership transfer.
  public var transferSyncs = TimeSpan.seconds(5)
  /// The maximum number of append messages in flight to one follower.
  public var inflightMessages = 256
  /// The maximum payload bytes in flight to one follower. The limit is exceeded by at most one
  /// message.
  public var inflightBytes = ByteCount.mebibytes(16)
  /// The maximum payload bytes in one append message, except that a message can always carry one
  /// entry.
  public var appendBytes = ByteCount.mebibytes(1)
  public var appendEntries = 4_096
  /// The maximum size of all uncommitted proposals, counted as the payload plus 64 bytes per entry.
  /// Further proposals are rejected.
  public var uncommittedBytes = ByteCount.mebibytes(64)
  /// The maximum number of reads waiting at one node. Further reads fail immediately.
  public var waitingReads = 65_536
  /// How many entries a learner may be behind the commit index and still count as caught up.
  public var catchUpEntries = 64

  public init() {}
}
