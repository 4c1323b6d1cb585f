import Certificates
import CoreMetrics
import Cron
package import Definitions
public import GRPC
public import Logging
package import Messages
import NIOCore
import NIOPosix
import Queries
import Raft
import Replica
import StateMachine
public import Units

/// A member of a cluster. Its replica, its server and all of its connections run on one event loop,
/// and `Node` is confined to that loop. Use `RunningNode` from other threads.
///
/// `Node` performs I/O and leaves decisions to the replica. It steps the replica with each input
/// and collects the effects. At the end of the loop's turn, the replica receives `endOfTurn`, and
/// the effects of the whole turn run in order.
///
/// Start reading at `Node+Turn` for the loop, `Node+Effects` for the effects, `CallPipeline` for
/// calls, and `Disk` and `PeerLink` for I/O.
public final class Node {
  public let turn: Turn
  public let options: NodeOptions
  /// The reason why this leader does not complete an upgrade, for the status.
  public var upgradeObstacle: String?
  public let logger: Logger
  let started: Monotonic
  /// A single thread for work that may block, such as opening files, transferring snapshots and
  /// closing.
  let pool: NIOThreadPool

  // MARK: Identity: set once the node has founded or joined a cluster

  var cluster = ClusterID.none
  /// This node's ID. Zero until it has founded or joined a cluster.
  public internal(set) var id = NodeID(0)
  public internal(set) var incarnation = Incarnation(0)
  /// The address that peers connect to.
  public internal(set) var address: Address
  /// The URL of this node's console, or empty if it serves none. Set by the code that starts the
  /// console.
  public var consoleURL = ""
  var trialWatch = TrialWatch()
  var keyWatch = KeyWatch()

  // MARK: The loop: inputs step the replica, and its effects run at the end of the turn

  /// The replica; nil until the node has an identity.
  var replicaBox: ReplicaBox?
  var effects = TurnEffects()
  var alarm = Alarm()
  var turnStatistics: TurnStatistics
  /// The total size of the requests that background threads are checking.
  var bytesOffLoop = 0
  var scanPacer = ScanPacer(cores: System.coreCount)

  // MARK: The disk

  var disk: Disk?
  var dataDirectory: SynchronizedDirectory?
  /// Receives the results of the disk's threads.
  private(set) lazy var inbox = Inbox(loop: turn.eventLoop) { [unowned self] in receive($0) }
  var snapshots = SnapshotTransfers()
  var maintenance = DiskMaintenance()

  // MARK: The cluster

  let peers: Peers
  var leadership: KnownLeader
  var membership = Membership()
  /// Set before the node listens. Nil if the node does not use TLS.
  var certificates: CertificateWatch?
  /// Empty unless the console has a certificate of its own.
  var consoleCertificates: [CertificateInUse] = []

  // MARK: Clients and workers

  var server: Server?
  /// Routes every call to its handler, on this node or on the leader.
  private(set) lazy var pipeline = CallPipeline(self)
  /// Converts a refusal into the failure that the client receives. Set by the services.
  package var clientFailure: (Refusal) -> Failure = { $0.failure() }
  var accessWork = AccessWork()
  var loggedClockWarning: Warning.Code?
  var sessions = WorkerSessions()
  var watchers: Watchers
  var listeners = Listeners()

  // MARK: Status and logging

  var lateness = LatenessWindow()
  var stallWatch = StallWatch()
  var zoneCache: (hash: Hash128, bundle: ZoneBundle)?
  var logged = LastLogged()
  let metrics: NodeMetrics?

  // MARK: Shutdown

  /// Whether new work is refused.
  public internal(set) var isStopping = false
  var end: NodeEnd?
  var onEnd: ((NodeEnd) -> Void)?

  init(turn: Turn, options: NodeOptions, pool: NIOThreadPool, logger: Logger) {
    self.turn = turn
    self.pool = pool
    self.options = options
    self.logger = logger
    address = options.advertise ?? options.listen
    started = turn.now
    peers = Peers(pulseInterval: options.replica.raft.heartbeat)
    metrics = options.metrics.map(NodeMetrics.init)
    leadership = KnownLeader(since: turn.now)
    turnStatistics = TurnStatistics(threshold: options.limits.slowTurn)
    watchers = Watchers(limit: options.limits.watchers)
    turn.onEnd { [weak self] elapsed in self?.turnEnded(after: elapsed) }
  }

  /// Whether this node has an identity and takes part in a cluster.
  public var hasJoined: Bool { replicaBox != nil }

  /// Whether this node can serve writes and linearizable reads, because it is the leader or can
  /// reach the leader. Used by health checks.
  public var isServing: Bool {
    guard hasJoined, !isStopping, let leaderID else { return false }
    return leaderID == id ? isLeading : peers.link(leaderID)?.isReachable ?? false
  }

  /// The current applied index and term, for the trailers of responses that this node produces
  /// itself.
  public var appliedPosition: LogPosition {
    LogPosition(term: term, index: replicaBox?.applied ?? .zero)
  }
}
