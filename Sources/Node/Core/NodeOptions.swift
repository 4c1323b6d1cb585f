public import CoreMetrics
public import GRPC
public import Replica
import StateMachine
public import Telemetry
public import Units

/// The configuration of a node. Settings that affect how entries are applied are replicated and
/// never in here.
public struct NodeOptions: Sendable {
  /// The node's name, such as `n1`. 1 to 128 bytes.
  public var name: String
  /// The address to listen on; port 0 asks the system for a free one.
  public var listen: Address
  /// The address that peers connect to; `listen` if nil.
  public var advertise: Address?
  /// The directory of the log, the state and the identity. Created if it is missing.
  public var dataDirectory: String
  /// The addresses that a node with an empty directory asks to let it join. Never a membership.
  public var join: [Address]
  /// Founds a cluster if the directory is empty; has no effect otherwise.
  public var founds: Bool
  /// If the node was removed or took itself out: sets the old data aside and joins as a new member.
  /// Has no effect otherwise.
  public var rejoins: Bool
  /// Certificates for clients and other nodes; nil for plain text.
  public var tls: NodeTLS?
  /// The file with the keys that seal secrets.
  public var keyFile: String?
  /// The versions that the node claims to support. Only tests change them.
  package var peerVersion = Handshake.version
  package var machineVersion = StateMachine.newestVersion
  /// The release of the software, for the status.
  public var version: String
  /// Worker slots of this node, for the status only.
  public var workerSlots: Int
  /// The directory that zone data is read from when the cluster is founded.
  public var zoneDirectory: String
  public var limits: NodeLimits
  public var replica: ReplicaLimits
  public var server: ServerOptions
  /// Makes the node's instruments; nil if it keeps no metrics.
  public var metrics: (any MetricsFactory)?
  /// Makes the node's spans; nil if it keeps no traces.
  public var tracer: Tracer?

  public init(name: String, listen: Address, dataDirectory: String) {
    self.name = name
    self.listen = listen
    self.dataDirectory = dataDirectory
    advertise = nil
    join = []
    founds = false
    rejoins = false
    version = Release.version
    workerSlots = 0
    zoneDirectory = "/usr/share/zoneinfo"
    limits = NodeLimits()
    replica = ReplicaLimits()
    server = ServerOptions()
  }
}

/// Replica limits that an operator can set.
extension NodeOptions {
  /// How much of the log is kept before the flushed state; the smaller limit applies.
  public var tailBytes: ByteCount {
    get { replica.tailBytes }
    set { replica.tailBytes = newValue }
  }
  public var tailEntries: Int {
    get { replica.tailEntries }
    set { replica.tailEntries = newValue }
  }
  /// The state is flushed after this many bytes of changes, or after this time.
  public var flushBytes: ByteCount {
    get { replica.flushBytes }
    set { replica.flushBytes = newValue }
  }
  public var flushAge: TimeSpan {
    get { replica.flushAge }
    set { replica.flushAge = newValue }
  }
  /// Whether bursts, long queries and compactions yield to small calls.
  public var isPaced: Bool {
    get { replica.pacing.isOn }
    set { replica.pacing.isOn = newValue }
  }
}

extension NodeOptions {
  var versions: PeerVersions {
    PeerVersions(protocolVersion: peerVersion, machineVersion: machineVersion)
  }
}

/// Limits on what a node holds while it waits for others.
public struct NodeLimits: Sendable, Hashable {
  /// Calls that wait for a leader, and the bytes of their requests. Further calls fail at once with
  /// UNAVAILABLE.
  public var waitingCalls = 10_000
  public var waitingBytes = ByteCount.mebibytes(64)
  /// The longest time that a call waits for a leader; never longer than 90 % of its deadline.
  public var leaderWait = TimeSpan.seconds(5)
  /// Open calls at the replica. Further ones fail with RESOURCE_EXHAUSTED.
  public var openCalls = 65_536
  /// Bytes queued for one peer. Beyond it messages are dropped, and the leader probes.
  public var peerBytes = ByteCount.mebibytes(32)
  /// Watchers of executions and events at this node. Further ones fail with RESOURCE_EXHAUSTED.
  public var watchers = 100_000
  /// The low mark: with fewer free bytes on the data directory's disk, a leader refuses with
  /// DISK_FULL every write that makes the state grow. Ending, deleting and pausing still work. Nil:
  /// 1 GiB, at most an eighth of the file system. Raised if one merge of the state may take more
  /// (`DiskGauge`).
  public var diskLow: ByteCount?
  /// The critical mark: with fewer free bytes only votes and writes that free space work. Nil: 256
  /// MiB, at most a 32nd of the file system.
  public var diskCritical: ByteCount?
  /// The reserve: bytes that are kept allocated and released in steps below the critical mark. Nil:
  /// 64 MiB, at most a 32nd of the file system.
  public var diskReserve: ByteCount?
  /// How many bytes of the state are verified against their checksums per second. A pass over the
  /// whole state begins at the start and then once a day. Zero turns it off.
  public var scrubRate = ByteCount.mebibytes(4)
  /// The size of a log segment. No entry may be larger than a segment; entries have up to 8 MiB.
  public var logSegment = ByteCount.mebibytes(64)
  /// Bytes per second of a snapshot sent to one node; zero for no limit.
  public var snapshotRate = ByteCount.mebibytes(64)
  /// Longer turns of the loop are counted as slow.
  public var slowTurn = TimeSpan.milliseconds(10)

  public init() {}
}
