import Leader
import Messages
import Queries
import Raft
import Replica
import StateMachine
import Units

/// The values that a scrape copies from a node in one turn of its event loop. They share no table
/// with the replica, and are formatted on another thread.
struct NodeReading: Sendable {
  var status: NodeStatus
  var clock: Instant
  var isReady: Bool
  var machineVersion: (inForce: UInt32?, newest: UInt32)
  var turns: UInt64
  var unsyncedFor: TimeSpan
  var gauge: DiskGauge
  var outcomes: JobOutcomes
  var namedJobs: [(id: RecordID, name: String)]
  var overloadRejections: UInt64 = 0
  var clockError = TimeSpan.zero
  var members: [MemberReading] = []
  /// This property and the following ones are set only on the leader.
  var work: WorkStatistics?
  var consumers: [ConsumerStatistics] = []
  var alerts = AlertReport()
  var delayedEvents = 0
  var notifications = NotificationStatistics()
  var lastSuccesses: [(job: String, time: Instant)] = []

  struct MemberReading: Sendable {
    var name: String
    var isVoter: Bool
    var isUp: Bool
    var isSelf: Bool
    var impairment: ClusterMember.Impairment
    var lag: UInt64
    var clockOffset: TimeSpan?
    /// False while the member's disk is full, or while it receives a snapshot.
    var storesEntries: Bool
  }
}

extension Node {
  func readMetrics() -> NodeReading {
    let outcomes = metrics?.jobs ?? JobOutcomes()
    let now = Clock.monotonic
    var reading = NodeReading(
      status: status(), clock: wallClock, isReady: whyNotReady == nil,
      machineVersion: (replicaBox?.summary.version, options.machineVersion),
      turns: turnStatistics.turns, unsyncedFor: now - (metrics?.disk.unsyncedSince ?? now),
      gauge: maintenance.gauge, outcomes: outcomes,
      namedJobs: replicaBox?.read { $0.machine.oldestJobs(outcomes.limit) } ?? [])
    reading.clockError = clockError
    reading.overloadRejections = pipeline.overload.total
    reading.members = reading.status.members.map { read($0, in: reading.status) }
    guard isLeading, end == nil, let replicaBox else { return reading }
    reading.work = replicaBox.read { $0.machine.workStatistics() }
    reading.consumers = replicaBox.read { $0.machine.consumerStatistics() }
    reading.alerts = replicaBox.read { [clock = reading.clock] in $0.machine.alerts(at: clock) }
    reading.delayedEvents = replicaBox.read { $0.machine.delayedEventCount }
    reading.notifications = replicaBox.read { $0.machine.notificationStatistics }
    reading.lastSuccesses = replicaBox.read { $0.machine.lastSuccesses(maxCount: 10_000) }
    return reading
  }

  /// A member counts as down after this long without a message, as in the cluster's status.
  private static let silenceOfDownMember = TimeSpan.seconds(3)

  private func read(_ member: MemberStatus, in status: NodeStatus) -> NodeReading.MemberReading {
    let commit = status.commitIndex.rawValue
    // Two series with the same labels would invalidate the scrape, and a replacement may reuse the
    // old member's name.
    let isUnique = status.members.count { $0.name == member.name } == 1 && !member.name.isEmpty
    let disk = replicaBox?.read { $0.level(of: member.id) }
    return NodeReading.MemberReading(
      name: isUnique ? member.name : member.name + member.id.description,
      isVoter: member.role == .voter,
      isUp: member.isConnected && member.silence ?? .zero <= Node.silenceOfDownMember,
      isSelf: member.id == id, impairment: member.impairment,
      lag: commit - min(commit, member.match.rawValue),
      clockOffset: replicaBox?.read { $0.clockOffset(of: member.id) },
      storesEntries: member.snapshotPercent == nil && disk != .critical)
  }
}
