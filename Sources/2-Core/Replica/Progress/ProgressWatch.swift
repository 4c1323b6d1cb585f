import Raft
import Units

/// Measures how long numbered work waits. It follows one item at a time by periodic samples, so the work
/// itself costs nothing extra.
struct Probe: Sendable {
  private(set) var target: UInt64 = 0
  private(set) var age = TimeSpan.zero

  /// - Parameters:
  ///   - done: All items up to this number are done.
  ///   - next: The item to follow once the current one is done.
  mutating func sample(done: UInt64, next: UInt64, after elapsed: TimeSpan) {
    if done < target { age = age + elapsed } else { (target, age) = (next, .zero) }
  }

  /// Measures how long `index` has stood still below `goal`.
  mutating func sample(_ index: LogIndex, toward goal: LogIndex, after elapsed: TimeSpan) {
    sample(done: index.rawValue, next: min(index.next(), goal).rawValue, after: elapsed)
  }
}

/// Compares the time that the event loop loses in long stalls with the time for which it runs. A call
/// needs several turns, so a loop can be useless although each of its stalls would be tolerable.
struct LoopGauge: Sendable {
  /// The time lost, minus the time that the loop has run since then.
  private(set) var debt = TimeSpan.zero
  /// Whether the debt comes from more than one stall.
  private(set) var isRepeated = false

  mutating func sample(ran: TimeSpan, thenLost lost: TimeSpan, maximum: TimeSpan) {
    debt = max(.zero, debt - ran)
    guard lost > .zero else { return }
    isRepeated = debt > .zero
    debt = min(debt + lost, maximum)
  }
}

/// The measurements by which a node judges its own progress.
struct ProgressWatch: Sendable {
  static let interval = TimeSpan.milliseconds(100)
  /// How long a node counts as recovering after it was slow.
  static let recovery = TimeSpan.seconds(30)

  var sampledAt = Monotonic.zero
  var nextSampleAt = Monotonic.zero
  var logRead = Probe()
  var apply = Probe()
  var stateRead = Probe()
  var stateWrite = Probe()
  var flush = Probe()
  var loop = LoopGauge()

  var health = NodeHealth()
  /// The last operation that was overdue. It counts for a while, so that a series of slow operations is
  /// one impairment.
  var overdue: (cause: Impairment, until: Monotonic)?
  var recoversAt = Monotonic.zero
  /// Until this time, the machine counts as overloaded because the loop has stalled.
  var overloadedUntil = Monotonic.zero
  /// The term whose leader reports that its entries do not reach this node.
  var cutOffIn: Term?
  /// The commit index in the last heartbeat, and (below) how long this node takes to apply it.
  var leaderCommit = LogIndex.zero
  var lag = Probe()
  var isBehind = false
}

/// The measurements by which a leader judges replication in its term.
struct LeaderProgress: Sendable {
  struct Follower: Sendable {
    /// Nil until the follower has answered a heartbeat.
    var health: NodeHealth?
    /// The follower has received the entries up to this index, but may still be syncing them.
    var received = LogIndex.zero
    /// The index of its state, while it waits for a converted one.
    var stalledAt: LogIndex?
    var snapshotArrivedAt = Monotonic.zero
    /// Whether its last pulse came from within a long turn.
    var isBusy = false
    /// Its match index at the last sample.
    var match = LogIndex.zero
    var replication = Probe()
    /// The longest sync time that it has reported since the leader's log fell behind. When shared storage
    /// recovers, a follower's syncs can be fast again while the leader still waits for its last slow one.
    var syncTime = TimeSpan.zero

    mutating func record(_ response: HeartbeatResponse) {
      (health, received, stalledAt) = (response.health, response.matched, response.stalledAt)
    }
  }

  var followers: [NodeID: Follower] = [:]
  /// The followers that committed entries do not reach.
  var cutOff: [NodeID] = []
  var commit = Probe()
  /// How long the leader's own log has stood still behind a majority's.
  var ownLog = Probe()
  var impairedSince: Monotonic?
  var nextTransferAt = Monotonic.zero
}
