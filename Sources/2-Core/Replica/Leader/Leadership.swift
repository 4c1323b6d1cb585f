import Leader
import Queries
import Raft
import Scheduler
import StateMachine
import Units

/// The state that a leader keeps for one term. Each term starts with a fresh value.
struct Leadership: Sendable {
  /// The value on a node that is not the leader.
  static let none = Leadership()

  private(set) var isLeading = false
  private(set) var term = Term.zero
  private(set) var noop = LogIndex.zero
  private(set) var since = Monotonic.zero
  /// Whether the first entry of the term is applied.
  var isReady = false
  var preparation = Preparation.none
  var progress = LeaderProgress()

  // Time.
  var clock = LeaderClock()
  /// The cluster's time at the last turn, and when it was taken.
  var reading: Reading?
  /// Whether no entry has had the current time since the election, or since a long stall.
  var followsOutage = true
  var handedOverAt: Monotonic?
  /// When to look for a voter with more free disk space.
  var spaceHandoverAt = Monotonic.zero

  // The leader's own work.
  /// When the node last agreed to a raise of the machine version.
  var consent: Monotonic?
  var tasksInProgress: LeaderTasks = []
  var leases = LeaseEncoder()
  /// The pairs of the grant entry in flight.
  var granting: [GrantCommand.Pair] = []
  /// Whether that entry was shortened to spread out a burst.
  var areGrantsSpread = false
  /// When the first session that is pausing after a shortened entry may receive grants again.
  var nextGrantsAt = Monotonic.distantFuture
  /// When to run the scheduler again.
  var wakeAt = Monotonic.zero
  /// The scheduler's last commands, so that the leader does not repeat commands that change
  /// nothing.
  var lastCommands: [Command] = []
  var watchdog = Watchdog()
  var nextWatchdogAt = Monotonic.zero
  var nextRetentionAt = Monotonic.distantFuture
  var isRetentionRunning = false
  var retention = RetentionPlanner()
  /// When to look for the next step of an operation. Nil while no operation is running.
  var nextStepAt: Monotonic?
  var isStepBeingRead = false
  /// The kind of the command that the last step has produced, or is being read for.
  var stepKind = CommandKind.operationStep
  /// The operation that took the last step.
  var lastOperation = RecordID.none
  var consumers = ConsumerPlanner()
  /// When to look for the next step of a consumer. Nil while no step is expected.
  var nextConsumerStepAt: Monotonic?
  var consumerPauseEnd = Monotonic.zero
  var isConsumerStepBeingRead = false

  /// Used only by an injected bug (`ReplicaMutations.skipsMissed`).
  var hasSkipped = false

  // Workers.
  var sessions = SessionTable()
  /// Messages from workers that arrived before this leader was ready.
  var earlyMessages: [EarlyMessage] = []
  var pushes = PushQueue()
  /// Leases in `pushes` whose first record this turn still has to read from the store.
  var unreadPushes: [(number: UInt64, key: Bytes)] = []

  // Members.
  var membership: MembershipWork?
  var catchUps: [CatchUp] = []
  /// Until this time, only full batches are proposed. See `Replica.entryPause`.
  var nextEntryAt = Monotonic.zero
  /// The member records that needed no change under the configuration at this index. They are
  /// remembered so that they are not checked again in every turn.
  var keptRecords: (index: LogIndex, records: [MemberRecord])?
  /// The other nodes. There are only a few, so a linear search is enough.
  private var others: [OtherNode] = []

  struct Reading: Sendable {
    var time: Instant
    var taken: Monotonic
    var isRight: Bool
  }

  enum EarlyMessage: Sendable {
    case attach(RecordID, lastGrant: UInt64, held: [RecordID], isPoll: Bool)
    case credit(RecordID, Int, lastGrant: UInt64)
  }

  /// The maximum number of messages to keep until this leader is ready. Sessions that attach beyond
  /// the limit are told that this node is not the leader.
  static let earlyMessageLimit = 65_536

  private init() {}

  init(term: Term, noop: LogIndex, at now: Monotonic, retention: TimeSpan) {
    isLeading = true
    self.term = term
    self.noop = noop
    since = now
    nextRetentionAt = now + retention
  }

  private func other(_ node: NodeID) -> OtherNode? { others.first { $0.node == node } }

  private mutating func index(of node: NodeID) -> Int {
    if let index = others.firstIndex(where: { $0.node == node }) { return index }
    others.append(OtherNode(node: node))
    return others.count - 1
  }

  mutating func recordDiskLevel(_ level: DiskLevel, of node: NodeID) {
    others[index(of: node)].level = level
  }

  /// Whether another node's disk is nearly full or full.
  var knowsOfFullDisks: Bool { others.contains { $0.level ?? .normal > .normal } }

  /// Returns the node's disk level, or nil if the node has not reported it.
  func level(of node: NodeID) -> DiskLevel? { other(node)?.level }

  mutating func recordMessage(from node: NodeID, at now: Monotonic) {
    others[index(of: node)].lastMessageAt = now
  }

  /// How long a member has been silent, counted from the start of the term at the earliest.
  func silence(of node: NodeID, at now: Monotonic) -> TimeSpan {
    now - (other(node)?.lastMessageAt ?? since)
  }

  mutating func recordAnswer(from node: NodeID, sentAt: Monotonic) {
    let index = index(of: node)
    others[index].answered = max(others[index].answered, sentAt)
  }

  /// Whether the node has answered a heartbeat that was sent at `time` or later.
  func hasAnswered(_ node: NodeID, since time: Monotonic) -> Bool {
    lastAnswer(of: node).map { $0 >= time } ?? false
  }

  /// Returns the send time of the newest heartbeat that the node answered in this term, or nil if
  /// it has answered none.
  func lastAnswer(of node: NodeID) -> Monotonic? {
    other(node).flatMap { $0.answered == .zero ? nil : $0.answered }
  }

  /// Records a snapshot stream that broke or was rejected, for example because of a full disk. Each
  /// snapshot costs this leader a flush and a checkpoint, so the pause before the next one grows
  /// each time.
  mutating func snapshotFailed(to node: NodeID, at now: Monotonic) {
    others[index(of: node)].pause.lengthen(at: now)
  }

  mutating func snapshotArrived(at node: NodeID) {
    guard isLeading else { return }
    others[index(of: node)].pause = SnapshotBackoff()
  }

  func hasSnapshotFailed(to node: NodeID) -> Bool { nextSnapshot(to: node) > .zero }

  /// When a snapshot may be sent to the node again.
  func nextSnapshot(to node: NodeID) -> Monotonic { other(node)?.pause.end ?? .zero }

  /// When the leader next has to act without an input.
  var deadline: Monotonic {
    guard isReady else { return .distantFuture }
    // Work in progress needs no alarm, because it ends with its own input. An overdue alarm that
    // nothing handles would fire again immediately and starve the event loop.
    var next = tasksInProgress.contains(.time) ? Monotonic.distantFuture : wakeAt
    if !isRetentionRunning, !tasksInProgress.contains(.retention) {
      next = min(next, nextRetentionAt)
    }
    if !isStepBeingRead, !tasksInProgress.contains(.operation), let nextStepAt {
      next = min(next, nextStepAt)
    }
    if !tasksInProgress.contains(.watchdog) { next = min(next, nextWatchdogAt) }
    if let nextConsumerStepAt { next = min(next, nextConsumerStepAt) }
    if !sessions.isConfirming, !tasksInProgress.contains(.sessionExpiry) {
      next = min(next, sessions.nextExpiry)
    }
    return next
  }
}

/// The information that a leader has about another node.
private struct OtherNode: Sendable {
  let node: NodeID
  /// The node's disk level in its last heartbeat response.
  var level: DiskLevel?
  /// When the node last sent a message.
  var lastMessageAt: Monotonic?
  /// The send time of the newest heartbeat that the node has answered. The node was alive after
  /// that time.
  var answered = Monotonic.zero
  var pause = SnapshotBackoff()
}

/// The pause after a failed snapshot before the same node is sent another.
struct SnapshotBackoff: Sendable {
  static let first = TimeSpan.milliseconds(50)
  static let maximum = TimeSpan.seconds(2)

  private var duration = TimeSpan.zero
  private(set) var end = Monotonic.zero

  /// Doubles the pause, from `first` up to `maximum`.
  mutating func lengthen(at now: Monotonic) {
    duration = min(max(duration * 2, SnapshotBackoff.first), SnapshotBackoff.maximum)
    end = now + duration
  }
}
