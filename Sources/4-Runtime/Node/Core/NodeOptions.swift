public import Certificates
public import CoreMetrics
public import GRPC
import Raft
public import Replica
import StateMachine
import Storage
public import Telemetry
public import Units

/// The configuration of a node. Settings that affect how entries are applied are replicated, and
/// never belong here.
public struct NodeOptions: Sendable {
  /// The node's name, such as `n1`. 1 to 128 bytes.
  public var name: String
  /// The address to listen on; port 0 asks the system for a free one.
  public var listen: Address
  /// The address that peers connect to; `listen` if nil.
  public var advertise: Address?
  /// The directory of the log, the state and the identity. Created if it is missing.
  public var dataDirectory: String
  /// The addresses that a node with an empty directory contacts to join a cluster. They do not
  /// define the membership.
  public var join: [Address]
  /// Founds a cluster if the directory is empty; has no effect otherwise.
  public var founds: Bool
  /// The certificates for connections with clients and other nodes, or nil for plaintext.
  public var tls: NodeTLS?
  /// The file with the keys that encrypt secrets.
  public var keyFile: String?
  /// Where the node keeps the keys that it makes or receives. Nil if it does neither.
  public var machineDirectory: MachineDirectory?
  /// Where the node keeps its daily backups, and how many. Nil if it takes none.
  public var backups: (directory: String, keep: Int)?
  /// Whether the operator has asked for a cluster that may be open to everybody.
  public var isInsecure = true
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
  /// Creates the node's instruments. Nil turns metrics off.
  public var metrics: (any MetricsFactory)?
  /// Creates the node's spans. Nil turns tracing off.
  public var tracer: Tracer?

  public init(name: String, listen: Address, dataDirectory: String) {
    self.name = name
    self.listen = listen
    self.dataDirectory = dataDirectory
    advertise = nil
    join = []
    founds = false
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
  /// A follower starts an election after its leader has been silent for one to two times this duration.
  /// Setting it also extends the waits that have to outlast an election. The heartbeat interval stays
  /// the same, so the nodes of a cluster may use different values.
  public var electionTimeout: TimeSpan {
    get { replica.raft.electionTimeout }
    set {
      replica.raft.electionTimeout = newValue
      replica.raft.electionJitter = newValue
      // This leaves time for a second election after a split vote.
      let failover = newValue * 4
      replica.readTimeout = max(replica.readTimeout, failover)
      replica.replaceAfter = max(replica.replaceAfter, failover)
      limits.leaderWait = max(limits.leaderWait, failover)
    }
  }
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

  /// Whether the machine version rises only once `Services` has agreed.
  public var awaitsConsentToRaise: Bool {
    get { replica.awaitsConsentToRaise }
    set { replica.awaitsConsentToRaise = newValue }
  }

  /// Whether a large jump of the system clock is ignored at first.
  public var guardsClock: Bool {
    get { replica.guardsClock }
    set { replica.guardsClock = newValue }
  }
}

extension NodeOptions {
  /// Moves the data of an earlier member aside, so that the node can join any cluster as a new one.
  /// Blocks.
  public func setDataAside() throws(NodeEnd) {
    guard !StartCheck(self).isEmpty else { return }
    do {
      try DataDirectory.leave(
        path: dataDirectory, incarnation: Incarnation(.random(in: 1...UInt64.max)))
    } catch { throw NodeEnd(error) }
  }

  /// Tells the operator how a node that has left its cluster becomes a member again.
  var rejoinAdvice: String {
    tls?.ownHosts == nil
      ? "move \(dataDirectory) aside, and start it with --join"
      : "run what 'clusterctl member join-command \(name)' prints, which moves its data aside"
  }

  var versions: PeerVersions {
    PeerVersions(protocolVersion: peerVersion, machineVersion: machineVersion)
  }
}

/// Limits on a node's queues, disk use and background work.
public struct NodeLimits: Sendable, Hashable {
  /// The maximum number and total size of calls that wait for a leader. Further calls fail
  /// immediately with UNAVAILABLE.
  public var waitingCalls = 10_000
  public var waitingBytes = ByteCount.mebibytes(64)
  /// The maximum time that a call waits for a leader. A call never waits longer than 90% of its
  /// timeout.
  public var leaderWait = TimeSpan.seconds(5)
  /// The maximum number of calls open in the replica. Further calls fail with RESOURCE_EXHAUSTED.
  public var openCalls = 65_536
  /// The maximum number of bytes queued for one peer. Further messages are dropped, and the leader
  /// probes the peer.
  public var peerBytes = ByteCount.mebibytes(32)
  /// The maximum number of execution and event watchers on this node. Further ones fail with
  /// RESOURCE_EXHAUSTED.
  public var watchers = 100_000
  /// The low threshold for free space on the data directory's disk. Below it, a leader rejects
  /// every write that grows the state with DISK_FULL. Finishing, deleting and pausing still work.
  /// The default is 1 GiB, but at most 1/8 of the file system. The threshold is raised if one
  /// compaction of the state may need more (`DiskGauge`).
  public var diskLow: ByteCount?
  /// The critical threshold for free space. Below it, only votes and writes that free space are
  /// accepted. The default is 256 MiB, but at most 1/32 of the file system.
  public var diskCritical: ByteCount?
  /// The size of the reserve: disk space that is kept allocated, and released in steps below the
  /// critical threshold. The default is 64 MiB, but at most 1/32 of the file system.
  public var diskReserve: ByteCount?
  /// The number of bytes of the state that are verified against their checksums per second. A pass
  /// over the whole state begins at startup and then once a day. Zero turns verification off.
  public var scrubRate = ByteCount.mebibytes(4)
  /// The size of a log segment. No entry may be larger than a segment; entries have up to 8 MiB.
  public var logSegment = ByteCount.mebibytes(64)
  /// The rate at which a snapshot is sent to one node, in bytes per second. Zero means no limit.
  public var snapshotRate = ByteCount.mebibytes(64)
  /// Turns of the event loop that take longer than this are counted as slow.
  public var slowTurn = TimeSpan.milliseconds(10)

  public init() {}
}
