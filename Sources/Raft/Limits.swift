public import Units

/// Timeouts and bounds of the core. All nodes of a cluster use the same by convention, but need
/// not. Timeouts: thesis, section 3.9 (why an election takes longer than a broadcast); windows and
/// batches: section 10.2.
public struct Limits: Hashable, Sendable {
  /// How long a follower keeps following a silent leader, and how long a leader without a quorum
  /// keeps leading.
  public var electionTimeout = TimeSpan.milliseconds(300)
  /// Upper bound of the random part of an election timeout. That part is always above zero, so that
  /// the voters have given up the old leader when a candidate asks them.
  public var electionJitter = TimeSpan.milliseconds(300)
  public var heartbeat = TimeSpan.milliseconds(50)
  /// How long the leader waits for an append to carry a new commit index before it sends a
  /// heartbeat.
  public var commitDelay = TimeSpan.milliseconds(5)
  /// Lower bound of the unit of delay; followers that suspect the leader wait one unit per rank.
  public var suspicionUnit = TimeSpan.milliseconds(5)
  /// Append messages in flight to one follower.
  public var inflightMessages = 256
  /// Payload bytes in flight to one follower; exceeded by at most one message.
  public var inflightBytes = ByteCount.mebibytes(16)
  /// Payload bytes in one append message; one entry at least.
  public var appendBytes = ByteCount.mebibytes(1)
  public var appendEntries = 4_096
  /// Bytes of uncommitted proposals, counted as payload plus 64 for each entry. Beyond it proposals
  /// are rejected.
  public var uncommittedBytes = ByteCount.mebibytes(64)
  /// Reads waiting at one node; further ones fail at once.
  public var waitingReads = 65_536
  /// How many entries a learner may be behind the commit index and still count as caught up.
  public var catchUpEntries = 64

  public init() {}
}
