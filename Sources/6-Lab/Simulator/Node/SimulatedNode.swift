import Journal
import Queries
import Raft
import Replica
import StateMachine
import Units

/// A simulated machine: a disk, clocks, and a replica while its process runs. It is a class so that
/// reading it copies nothing.
final class SimulatedNode {
  /// Zero until a new or wiped node has joined. A wiped node gets a new ID.
  var id: NodeID
  var incarnation: Incarnation
  /// The name that operators use. It stays the same after a wipe.
  let name: String
  var disk: SimulatedDisk
  var clock = NodeClock()
  /// Nil while no process runs, or while the process opens its disk or waits to join.
  var replicaBox: ReplicaBox?
  var isRunning = false
  /// The recovered log and state, while the log is being opened.
  var opening: (log: RecoveredLog, machine: StateMachine)?
  /// Whether the node has an empty directory and is asking to join.
  var isJoining = false
  /// Whether the node was permanently removed from the cluster.
  var isRetired = false
  /// The node stays down until this time.
  var downUntil = Monotonic.zero
  /// The node is paused until this time.
  var pausedUntil = Monotonic.zero
  /// The latest pause that affected only the event loop.
  var blockedLoop: BlockedLoop?
  /// A stall between turns that the node has not noticed yet.
  var unreportedStall: TimeSpan?
  /// The additional time that each slow kind of disk operation takes, in milliseconds.
  var diskDelays: [FaultKind: ClosedRange<UInt64>] = [:]
  /// Increases whenever the process starts or dies. Events of an earlier generation are ignored.
  var generation = 0
  /// The time of the next alarm, on the node's own clock.
  var alarm: Monotonic?
  /// The number of alarms that have fired since `since`. Normally there are a few per heartbeat.
  var wakeUps = (since: Monotonic.zero, count: 0)
  /// The time of the first queued event that checks the alarm.
  var wakesAt = Monotonic.distantFuture
  /// Whether the log's thread is busy.
  var logIsBusy = false
  /// Counts the log's write cycles. The log settles if there was none for a while.
  var logCycles: UInt64 = 0
  var syncFails = false
  /// How full the node's disk is. The level lasts until `fullUntil`.
  var diskLevel = DiskLevel.normal
  var fullUntil = Monotonic.zero
  var slowUntil = Monotonic.zero
  var stalledUntil = Monotonic.zero
  var turnIsOpen = false
  /// When the state's thread will have finished its queued work.
  var stateFree = Monotonic.zero
  /// A snapshot or a converted state whose store is installed, until the replica is told.
  var installing: (position: LogPosition, machine: StateMachine)?
  /// The store that is installed after the log's reset. Used only with a known bug.
  var lateStore: SimulatedStore?
  /// Increases when the store is replaced or opened again, which makes earlier reads invalid.
  var storeGeneration = 0
  /// Client calls that wait at this node, with their numbers in `Clients.asks`.
  var calls: [CallID: Int] = [:]
  /// Calls of the simulation itself that wait at this node.
  var operatorCalls: [CallID: OperatorCall] = [:]
  /// Entries whose bodies recovery found damaged and that have not been repaired since.
  var damagedEntries: [LogIndex] = []
  /// The commit index at the time when the node's disk was lost or damaged. Nil once the node has
  /// recovered.
  var lostDataAt: LogIndex?
  var stopped: StopReason?
  /// The newest machine version that the node's build knows.
  var build = StateMachine.newestVersion
  /// Whether the node was started with the older build after it had run the newer one.
  var isDowngraded = false
  /// Maps the index of each other node whose build this process knows to that node's generation.
  var knownBuilds: [Int: Int] = [:]
  /// The node's state when the oracle last checked it.
  var summary: ReplicaSummary?
  /// The applied index at which the node's state was last compared.
  var lastCompared = LogIndex.zero
  /// The node's commit index before the step whose effects are being run.
  var commitBefore = LogIndex.zero

  /// The machine version that the newer of the two simulated builds knows. The older build is the
  /// current one.
  static let newestBuild = StateMachine.newestVersion + 1

  init(id: NodeID, incarnation: Incarnation, name: String, disk: SimulatedDisk) {
    self.id = id
    self.incarnation = incarnation
    self.name = name
    self.disk = disk
  }
}

/// Work for the threads of the state's store.
enum StateWork {
  case write(UInt64, [Change], applied: LogIndex)
  case flush(UInt64)
  case checkpoint(CheckpointID)
  case read(StoreReadID, [StoreRead], generation: Int)
  case install(ReceivedSnapshotID, SnapshotMeta, keepsLog: Bool)
  case conversion(ConversionStep)
}

/// A call that the simulation itself makes, as an operator or as a node that joins.
enum OperatorCall {
  case join(nodeIndex: Int, incarnation: Incarnation)
  case record(nodeIndex: Int)
  case remove(nodeIndex: Int)
  case replace(Int)
}
