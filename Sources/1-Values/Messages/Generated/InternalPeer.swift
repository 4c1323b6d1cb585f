// Made by tools/generate from proto/carillon/internal/v1/peer.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

extension Internal {
  /// A sign of life from the node that the stream's handshake names. It acknowledges nothing.
  public struct PulseMessage: WireMessage {
    /// The sender's current term.
    public var term: UInt64 = 0
    /// Whether the sender is the leader of that term. Otherwise, it follows the receiver.
    public var isLeader: Bool = false
    /// The time since the sender's event loop last ended a turn.
    public var busyMilliseconds: UInt32 = 0

    public init(term: UInt64 = 0, isLeader: Bool = false, busyMilliseconds: UInt32 = 0) {
      self.term = term
      self.isLeader = isLeader
      self.busyMilliseconds = busyMilliseconds
    }

    public init() {}
  }

  public struct ProposeRequest: WireMessage {
    /// The name of the calling node.
    public var node: String = ""
    /// An encoded `AuditCommand`.
    public var audit: Bytes = []
    /// The hash of an admin token that the owner of the node's data directory has generated. It is set
    /// instead of `audit`.
    public var adminTokenHash: Bytes = []

    public init(node: String = "", audit: Bytes = [], adminTokenHash: Bytes = []) {
      self.node = node
      self.audit = audit
      self.adminTokenHash = adminTokenHash
    }

    public init() {}
  }

  public struct ProposeResponse: WireMessage {

    public init() {}
  }

  /// Identifies a log entry by its term and index.
  public struct LogPosition: WireMessage {
    public var term: UInt64 = 0
    public var index: UInt64 = 0

    public init(term: UInt64 = 0, index: UInt64 = 0) {
      self.term = term
      self.index = index
    }

    public init() {}
  }

  /// The envelope of every message on the Replicate stream.
  public struct PeerMessage: WireMessage {
    public enum Body: Hashable, Sendable {
      case appendRequest(Internal.AppendRequest)
      case appendResponse(Internal.AppendResponse)
      case heartbeat(Internal.Heartbeat)
      case heartbeatResponse(Internal.HeartbeatResponse)
      case readIndexRequest(Internal.ReadIndexRequest)
      case readIndexResponse(Internal.ReadIndexResponse)
      case preVoteRequest(Internal.PreVoteRequest)
      case preVoteResponse(Internal.PreVoteResponse)
      case voteRequest(Internal.VoteRequest)
      case voteResponse(Internal.VoteResponse)
      case timeoutNow(Internal.TimeoutNow)
      case installSnapshotResponse(Internal.InstallSnapshotResponse)
      /// A message of the Replica module, which Raft does not see.
      case digestReport(Internal.DigestReport)
      /// The first message on every stream.
      case hello(Internal.PeerHello)
      /// Messages of the Replica module, with which a node recovers damaged entries from any peer that has
      /// them.
      case entriesWanted(Internal.EntriesWanted)
      case entriesFound(Internal.EntriesFound)
    }

    /// The ID of the Raft group.
    public var group: UInt32 = 0
    /// The ID of the sending node.
    public var from: UInt64 = 0
    /// The random number that identifies the sender's data directory.
    public var incarnation: UInt64 = 0
    /// The ID of the receiving node.
    public var to: UInt64 = 0
    /// The sender's current term.
    public var term: UInt64 = 0
    public var body: Body?
    /// The CRC-32C checksum of all bytes of the message before this field. It is always present, and
    /// always last.
    public var crc32c: UInt32 = 0

    public init(group: UInt32 = 0, from: UInt64 = 0, incarnation: UInt64 = 0, to: UInt64 = 0, term: UInt64 = 0, body: Body? = nil, crc32c: UInt32 = 0) {
      self.group = group
      self.from = from
      self.incarnation = incarnation
      self.to = to
      self.term = term
      self.body = body
      self.crc32c = crc32c
    }

    public init() {}
  }

  /// Confirms that the receiver has accepted the stream, and identifies the receiver. Individual messages
  /// are not acknowledged.
  public struct PeerAcknowledgement: WireMessage {
    /// The upper and lower 64 bits of the cluster's ID.
    public var clusterHigh: UInt64 = 0
    public var clusterLow: UInt64 = 0
    public var node: UInt64 = 0
    public var incarnation: UInt64 = 0
    public var version: String = ""
    public var machineVersion: UInt64 = 0

    public init(clusterHigh: UInt64 = 0, clusterLow: UInt64 = 0, node: UInt64 = 0, incarnation: UInt64 = 0, version: String = "", machineVersion: UInt64 = 0) {
      self.clusterHigh = clusterHigh
      self.clusterLow = clusterLow
      self.node = node
      self.incarnation = incarnation
      self.version = version
      self.machineVersion = machineVersion
    }

    public init() {}
  }

  /// Identifies the sender of a stream.
  public struct PeerHello: WireMessage {
    /// The upper and lower 64 bits of the cluster's ID.
    public var clusterHigh: UInt64 = 0
    public var clusterLow: UInt64 = 0
    public var node: UInt64 = 0
    public var incarnation: UInt64 = 0
    public var address: String = ""
    /// The version of the sender's software.
    public var version: String = ""
    /// The newest machine version that the sender supports.
    public var machineVersion: UInt64 = 0
    public var clientAddress: String = ""

    public init(clusterHigh: UInt64 = 0, clusterLow: UInt64 = 0, node: UInt64 = 0, incarnation: UInt64 = 0, address: String = "", version: String = "", machineVersion: UInt64 = 0, clientAddress: String = "") {
      self.clusterHigh = clusterHigh
      self.clusterLow = clusterLow
      self.node = node
      self.incarnation = incarnation
      self.address = address
      self.version = version
      self.machineVersion = machineVersion
      self.clientAddress = clientAddress
    }

    public init() {}
  }

  /// A log entry.
  public struct Entry: WireMessage {
    public var term: UInt64 = 0
    public var index: UInt64 = 0
    /// The raw value of `EntryKind`.
    public var kind: UInt32 = 0
    /// The entry's payload. Its length is the `size` in the entry's header.
    public var payload: Bytes = []

    public init(term: UInt64 = 0, index: UInt64 = 0, kind: UInt32 = 0, payload: Bytes = []) {
      self.term = term
      self.index = index
      self.kind = kind
      self.payload = payload
    }

    public init() {}
  }

  /// Raft's AppendEntries request.
  public struct AppendRequest: WireMessage {
    /// The position of the entry before `entries`.
    public var previous: Internal.LogPosition?
    /// The leader's commit index.
    public var commit: UInt64 = 0
    public var entries: [Internal.Entry] = []
    /// A counter that the response repeats. The leader ignores what a follower reported in an earlier
    /// epoch.
    public var epoch: UInt32 = 0

    public init(previous: Internal.LogPosition? = nil, commit: UInt64 = 0, entries: [Internal.Entry] = [], epoch: UInt32 = 0) {
      self.previous = previous
      self.commit = commit
      self.entries = entries
      self.epoch = epoch
    }

    public init() {}
  }

  /// Requests the bodies of entries that are damaged on the sender's disk.
  public struct EntriesWanted: WireMessage {
    public var positions: [Internal.LogPosition] = []

    public init(positions: [Internal.LogPosition] = []) {
      self.positions = positions
    }

    public init() {}
  }

  /// The consecutive requested entries that the sender has. It is empty if the sender has none of them.
  public struct EntriesFound: WireMessage {
    public var entries: [Internal.Entry] = []

    public init(entries: [Internal.Entry] = []) {
      self.entries = entries
    }

    public init() {}
  }

  /// A follower's response to an `AppendRequest`.
  public struct AppendResponse: WireMessage {
    public enum Outcome: Hashable, Sendable {
      case accepted(Internal.AppendResponse.Accepted)
      case rejected(Internal.AppendResponse.Rejected)
    }

    public struct Accepted: WireMessage {
      public var persisted: UInt64 = 0
      public var matched: UInt64 = 0

      public init(persisted: UInt64 = 0, matched: UInt64 = 0) {
        self.persisted = persisted
        self.matched = matched
      }

      public init() {}
    }

    public struct Rejected: WireMessage {
      public var previous: UInt64 = 0
      public var hint: Internal.LogPosition?

      public init(previous: UInt64 = 0, hint: Internal.LogPosition? = nil) {
        self.previous = previous
        self.hint = hint
      }

      public init() {}
    }

    public var outcome: Outcome?
    public var epoch: UInt32 = 0
    /// The index of the first entry whose body is damaged on the sender's disk, or 0 if there is none.
    public var damagedFrom: UInt64 = 0

    public init(outcome: Outcome? = nil, epoch: UInt32 = 0, damagedFrom: UInt64 = 0) {
      self.outcome = outcome
      self.epoch = epoch
      self.damagedFrom = damagedFrom
    }

    public init() {}
  }

  /// The leader's periodic message to a follower.
  public struct Heartbeat: WireMessage {
    public var commit: UInt64 = 0
    /// The number of the heartbeat round. A response confirms every round up to this one, for reads.
    public var round: UInt64 = 0
    /// The leader's monotonic clock when it sent the heartbeat, in nanoseconds.
    public var sentAt: UInt64 = 0
    /// The receiver's rank in the order of succession, counting from 0.
    public var rank: UInt32 = 0
    /// The longest smoothed round-trip time from the leader to an active voter.
    public var roundTripMicroseconds: Int64 = 0
    public var epoch: UInt32 = 0
    /// Whether entries that reach a majority do not reach the receiver.
    public var isCutOff: Bool = false

    public init(commit: UInt64 = 0, round: UInt64 = 0, sentAt: UInt64 = 0, rank: UInt32 = 0, roundTripMicroseconds: Int64 = 0, epoch: UInt32 = 0, isCutOff: Bool = false) {
      self.commit = commit
      self.round = round
      self.sentAt = sentAt
      self.rank = rank
      self.roundTripMicroseconds = roundTripMicroseconds
      self.epoch = epoch
      self.isCutOff = isCutOff
    }

    public init() {}
  }

  /// A follower's response to a `Heartbeat`.
  public struct HeartbeatResponse: WireMessage {
    public var round: UInt64 = 0
    public var sentAt: UInt64 = 0
    public var persisted: UInt64 = 0
    public var matched: UInt64 = 0
    /// The sender's wall clock, in microseconds since 1970.
    public var clockMicroseconds: Int64 = 0
    public var epoch: UInt32 = 0
    public var damagedFrom: UInt64 = 0
    /// How full the sender's disk is: 0 is normal, 1 is low on space, and 2 is critical.
    public var disk: UInt32 = 0
    /// What keeps the sender from making progress: 0 is nothing, 1 its log, 2 writes of its state, 3 reads of
    /// its state, 4 its event loop, and 5 replication.
    public var impairment: UInt32 = 0
    /// Whether the sender could lead: 0 is yes, 1 is yes although it was slow recently, and 2 is no.
    public var fitness: UInt32 = 0
    /// How long the syncs of the sender's log take.
    public var syncMilliseconds: UInt32 = 0
    /// The sender's system clock, including a jump that `clock_microseconds` still ignores. Earlier releases
    /// send 0.
    public var systemClockMicroseconds: Int64 = 0
    /// The first entry that the sender cannot apply, if it waits for a converted state.
    public var stalledBefore: UInt64 = 0

    public init(round: UInt64 = 0, sentAt: UInt64 = 0, persisted: UInt64 = 0, matched: UInt64 = 0, clockMicroseconds: Int64 = 0, epoch: UInt32 = 0, damagedFrom: UInt64 = 0, disk: UInt32 = 0, impairment: UInt32 = 0, fitness: UInt32 = 0, syncMilliseconds: UInt32 = 0, systemClockMicroseconds: Int64 = 0, stalledBefore: UInt64 = 0) {
      self.round = round
      self.sentAt = sentAt
      self.persisted = persisted
      self.matched = matched
      self.clockMicroseconds = clockMicroseconds
      self.epoch = epoch
      self.damagedFrom = damagedFrom
      self.disk = disk
      self.impairment = impairment
      self.fitness = fitness
      self.syncMilliseconds = syncMilliseconds
      self.systemClockMicroseconds = systemClockMicroseconds
      self.stalledBefore = stalledBefore
    }

    public init() {}
  }

  /// Asks the leader for the log index that a linearizable read has to wait for.
  public struct ReadIndexRequest: WireMessage {
    public var number: UInt64 = 0

    public init(number: UInt64 = 0) {
      self.number = number
    }

    public init() {}
  }

  /// The leader's response to a `ReadIndexRequest`.
  public struct ReadIndexResponse: WireMessage {
    public var number: UInt64 = 0
    public var index: UInt64?

    public init(number: UInt64 = 0, index: UInt64? = nil) {
      self.number = number
      self.index = index
    }

    public init() {}
  }

  /// Asks whether the receiver would vote for the sender, without increasing any term.
  public struct PreVoteRequest: WireMessage {
    public var candidateTerm: UInt64 = 0
    public var last: Internal.LogPosition?

    public init(candidateTerm: UInt64 = 0, last: Internal.LogPosition? = nil) {
      self.candidateTerm = candidateTerm
      self.last = last
    }

    public init() {}
  }

  public struct PreVoteResponse: WireMessage {
    public var candidateTerm: UInt64 = 0
    public var granted: Bool = false

    public init(candidateTerm: UInt64 = 0, granted: Bool = false) {
      self.candidateTerm = candidateTerm
      self.granted = granted
    }

    public init() {}
  }

  /// Raft's RequestVote request.
  public struct VoteRequest: WireMessage {
    public var last: Internal.LogPosition?
    /// Whether the leader asked for this election in order to transfer its leadership.
    public var isTransfer: Bool = false

    public init(last: Internal.LogPosition? = nil, isTransfer: Bool = false) {
      self.last = last
      self.isTransfer = isTransfer
    }

    public init() {}
  }

  public struct VoteResponse: WireMessage {
    public var granted: Bool = false

    public init(granted: Bool = false) {
      self.granted = granted
    }

    public init() {}
  }

  /// Tells the receiver to start an election immediately, in order to transfer the leadership.
  public struct TimeoutNow: WireMessage {

    public init() {}
  }

  /// Reports whether a follower has installed a snapshot.
  public struct InstallSnapshotResponse: WireMessage {
    public var persisted: UInt64?

    public init(persisted: UInt64? = nil) {
      self.persisted = persisted
    }

    public init() {}
  }

  /// The digest of the applied state at a log index. A node sends it to every other member after every
  /// 1,024 entries.
  public struct DigestReport: WireMessage {
    public var index: UInt64 = 0
    public var digestHigh: UInt64 = 0
    public var digestLow: UInt64 = 0
    public var machineVersion: UInt64 = 0
    /// If true, the digest covers the full contents of a checkpoint at the index, instead of being the
    /// running digest.
    public var contents: Bool = false

    public init(index: UInt64 = 0, digestHigh: UInt64 = 0, digestLow: UInt64 = 0, machineVersion: UInt64 = 0, contents: Bool = false) {
      self.index = index
      self.digestHigh = digestHigh
      self.digestLow = digestLow
      self.machineVersion = machineVersion
      self.contents = contents
    }

    public init() {}
  }

  /// One file of a snapshot.
  public struct SnapshotFile: WireMessage {
    public var name: String = ""
    public var size: UInt64 = 0
    public var crc32c: UInt32 = 0

    public init(name: String = "", size: UInt64 = 0, crc32c: UInt32 = 0) {
      self.name = name
      self.size = size
      self.crc32c = crc32c
    }

    public init() {}
  }

  /// Describes a snapshot. It is the first message of a transfer.
  public struct SnapshotHeader: WireMessage {
    public var clusterHigh: UInt64 = 0
    public var clusterLow: UInt64 = 0
    public var from: UInt64 = 0
    public var to: UInt64 = 0
    /// The term of the leader that sends the snapshot.
    public var term: UInt64 = 0
    /// The last log entry that the snapshot includes.
    public var position: Internal.LogPosition?
    public var configurationIndex: UInt64 = 0
    /// The membership configuration, as `Configuration.encoded()` returns it.
    public var configuration: Bytes = []
    /// The upper and lower 64 bits of the digest of the state at `position`.
    public var digestHigh: UInt64 = 0
    public var digestLow: UInt64 = 0
    public var files: [Internal.SnapshotFile] = []
    public var machineVersion: UInt64 = 0
    public var incarnation: UInt64 = 0
    public var stampedMicroseconds: Int64 = 0

    public init(clusterHigh: UInt64 = 0, clusterLow: UInt64 = 0, from: UInt64 = 0, to: UInt64 = 0, term: UInt64 = 0, position: Internal.LogPosition? = nil, configurationIndex: UInt64 = 0, configuration: Bytes = [], digestHigh: UInt64 = 0, digestLow: UInt64 = 0, files: [Internal.SnapshotFile] = [], machineVersion: UInt64 = 0, incarnation: UInt64 = 0, stampedMicroseconds: Int64 = 0) {
      self.clusterHigh = clusterHigh
      self.clusterLow = clusterLow
      self.from = from
      self.to = to
      self.term = term
      self.position = position
      self.configurationIndex = configurationIndex
      self.configuration = configuration
      self.digestHigh = digestHigh
      self.digestLow = digestLow
      self.files = files
      self.machineVersion = machineVersion
      self.incarnation = incarnation
      self.stampedMicroseconds = stampedMicroseconds
    }

    public init() {}
  }

  /// A part of one file of a snapshot.
  public struct SnapshotData: WireMessage {
    /// The index of the file in `SnapshotHeader.files`.
    public var file: UInt32 = 0
    public var offset: UInt64 = 0
    public var data: Bytes = []
    public var crc32c: UInt32 = 0

    public init(file: UInt32 = 0, offset: UInt64 = 0, data: Bytes = [], crc32c: UInt32 = 0) {
      self.file = file
      self.offset = offset
      self.data = data
      self.crc32c = crc32c
    }

    public init() {}
  }

  /// A message from the leader on the SendSnapshot stream.
  public struct SnapshotChunk: WireMessage {
    public enum Item: Hashable, Sendable {
      case header(Internal.SnapshotHeader)
      case data(Internal.SnapshotData)
      /// Marks the end of the transfer.
      case end(Internal.SnapshotEnd)
    }

    public var item: Item?

    public init(item: Item? = nil) {
      self.item = item
    }

    public init() {}
  }

  public struct SnapshotEnd: WireMessage {
    public var bytes: UInt64 = 0

    public init(bytes: UInt64 = 0) {
      self.bytes = bytes
    }

    public init() {}
  }

  /// A message from the receiver on the SendSnapshot stream.
  public struct SnapshotProgress: WireMessage {
    public var bytes: UInt64 = 0
    /// Whether the whole snapshot has been received, verified and made durable.
    public var complete: Bool = false
    /// The reason why the snapshot was rejected or the transfer failed.
    public var error: String = ""
    /// The file and offset at which the transfer should resume, because the receiver already has
    /// everything before them.
    public var resumeFile: UInt32 = 0
    public var resumeOffset: UInt64 = 0

    public init(bytes: UInt64 = 0, complete: Bool = false, error: String = "", resumeFile: UInt32 = 0, resumeOffset: UInt64 = 0) {
      self.bytes = bytes
      self.complete = complete
      self.error = error
      self.resumeFile = resumeFile
      self.resumeOffset = resumeOffset
    }

    public init() {}
  }

  /// The identity and address of a member.
  public struct PeerAddress: WireMessage {
    public var node: UInt64 = 0
    public var incarnation: UInt64 = 0
    public var address: String = ""
    public var clientAddress: String = ""
    public var voter: Bool = false

    public init(node: UInt64 = 0, incarnation: UInt64 = 0, address: String = "", clientAddress: String = "", voter: Bool = false) {
      self.node = node
      self.incarnation = incarnation
      self.address = address
      self.clientAddress = clientAddress
      self.voter = voter
    }

    public init() {}
  }

  /// A node's request to join the cluster.
  public struct JoinRequest: WireMessage {
    public var name: String = ""
    public var address: String = ""
    public var incarnation: UInt64 = 0
    /// The upper and lower 64 bits of the cluster's ID, or 0 if the node does not know it yet.
    public var clusterHigh: UInt64 = 0
    public var clusterLow: UInt64 = 0
    public var clientAddress: String = ""
    public var version: String = ""
    /// The node's ID, if it has been a member before.
    public var node: UInt64 = 0
    /// If true, the node joins as a learner and is promoted to a voter automatically.
    public var promote: Bool = false
    public var machineVersion: UInt64 = 0
    /// The version of the protocol between nodes.
    public var `protocol`: UInt32 = 0
    /// If true, the caller only wants to know which cluster the receiver belongs to. Any node responds
    /// immediately, and `node` in the response is 0 if the receiver belongs to no cluster.
    public var onlyAsks: Bool = false
    /// The system clock of a node that is not a member yet, in microseconds since 1970, or 0 if unknown.
    public var clock: Int64 = 0

    public init(name: String = "", address: String = "", incarnation: UInt64 = 0, clusterHigh: UInt64 = 0, clusterLow: UInt64 = 0, clientAddress: String = "", version: String = "", node: UInt64 = 0, promote: Bool = false, machineVersion: UInt64 = 0, protocol: UInt32 = 0, onlyAsks: Bool = false, clock: Int64 = 0) {
      self.name = name
      self.address = address
      self.incarnation = incarnation
      self.clusterHigh = clusterHigh
      self.clusterLow = clusterLow
      self.clientAddress = clientAddress
      self.version = version
      self.node = node
      self.promote = promote
      self.machineVersion = machineVersion
      self.`protocol` = `protocol`
      self.onlyAsks = onlyAsks
      self.clock = clock
    }

    public init() {}
  }

  /// The cluster's identity and members, and the ID that the caller has been given.
  public struct JoinResponse: WireMessage {
    public var clusterHigh: UInt64 = 0
    public var clusterLow: UInt64 = 0
    public var node: UInt64 = 0
    public var peers: [Internal.PeerAddress] = []
    public var leader: UInt64 = 0
    public var term: UInt64 = 0
    public var clusterName: String = ""
    /// In response to `only_asks`: the address that the receiver advertises.
    public var address: String = ""
    /// In response to `only_asks`: a log index at which the cluster records that address for the receiver,
    /// or 0 if it records another one.
    public var addressIndex: UInt64 = 0
    /// In response to `only_asks`: the hash of each enrolled node's public key, by its name.
    public var nodeKeys: [Label] = []
    /// The revision of the access table from which `node_keys` comes.
    public var accessRevision: UInt64 = 0
    /// For a new member that has proved its name over TLS: the cluster's private keys.
    public var keys: Internal.PrivateKeys?

    public init(clusterHigh: UInt64 = 0, clusterLow: UInt64 = 0, node: UInt64 = 0, peers: [Internal.PeerAddress] = [], leader: UInt64 = 0, term: UInt64 = 0, clusterName: String = "", address: String = "", addressIndex: UInt64 = 0, nodeKeys: [Label] = [], accessRevision: UInt64 = 0, keys: Internal.PrivateKeys? = nil) {
      self.clusterHigh = clusterHigh
      self.clusterLow = clusterLow
      self.node = node
      self.peers = peers
      self.leader = leader
      self.term = term
      self.clusterName = clusterName
      self.address = address
      self.addressIndex = addressIndex
      self.nodeKeys = nodeKeys
      self.accessRevision = accessRevision
      self.keys = keys
    }

    public init() {}
  }

  /// The private keys that all nodes have. Backups contain this message too, so it must stay readable.
  public struct PrivateKeys: WireMessage {
    /// The file with the keys for secrets.
    public var secrets: Bytes = []
    /// The file with the key and the certificates of the cluster's own certificate authority (CA).
    public var authority: Bytes = []

    public init(secrets: Bytes = [], authority: Bytes = []) {
      self.secrets = secrets
      self.authority = authority
    }

    public init() {}
  }

  public struct ShareKeysRequest: WireMessage {
    /// The SHA-256 hash of the caller's own `PrivateKeys`.
    public var digest: Bytes = []

    public init(digest: Bytes = []) {
      self.digest = digest
    }

    public init() {}
  }

  public struct ShareKeysResponse: WireMessage {
    /// The receiver's keys, unless they have that digest.
    public var keys: Internal.PrivateKeys?
    /// The hash of the receiver's public key, if the cluster's own CA has issued its certificate.
    public var ownKey: Bytes = []
    /// The fingerprint of that CA.
    public var authority: Bytes = []

    public init(keys: Internal.PrivateKeys? = nil, ownKey: Bytes = [], authority: Bytes = []) {
      self.keys = keys
      self.ownKey = ownKey
      self.authority = authority
    }

    public init() {}
  }

}

extension Internal.PulseMessage: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__PulseMessage
  public static var typeName: String { "carillon.internal.v1.PulseMessage" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__pulse_message()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.term = unsafe c.pointee.term
    self.isLeader = unsafe c.pointee.is_leader != 0
    self.busyMilliseconds = unsafe c.pointee.busy_milliseconds
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__pulse_message__init(c)
    unsafe c.pointee.term = term
    unsafe c.pointee.is_leader = isLeader ? 1 : 0
    unsafe c.pointee.busy_milliseconds = busyMilliseconds
  }
}

extension Internal.ProposeRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__ProposeRequest
  public static var typeName: String { "carillon.internal.v1.ProposeRequest" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__propose_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.node.len > 0 { self.node = try unsafe Reading.text(c.pointee.node, "node") }
    if unsafe c.pointee.audit.len > 0 { self.audit = unsafe Reading.bytes(c.pointee.audit) }
    if unsafe c.pointee.admin_token_hash.len > 0 { self.adminTokenHash = unsafe Reading.bytes(c.pointee.admin_token_hash) }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__propose_request__init(c)
    if !node.isEmpty {
      unsafe c.pointee.node = Writing.bytes(node)
    }
    if !audit.isEmpty {
      unsafe c.pointee.audit = Writing.bytes(audit)
    }
    if !adminTokenHash.isEmpty {
      unsafe c.pointee.admin_token_hash = Writing.bytes(adminTokenHash)
    }
  }
}

extension Internal.ProposeResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__ProposeResponse
  public static var typeName: String { "carillon.internal.v1.ProposeResponse" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__propose_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ _: UnsafePointer<Carrier>) throws(MessageError) {
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__propose_response__init(c)
  }
}

extension Internal.LogPosition: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__LogPosition
  public static var typeName: String { "carillon.internal.v1.LogPosition" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__log_position()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.term = unsafe c.pointee.term
    self.index = unsafe c.pointee.index
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__log_position__init(c)
    unsafe c.pointee.term = term
    unsafe c.pointee.index = index
  }
}

extension Internal.PeerMessage: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__PeerMessage
  public static var typeName: String { "carillon.internal.v1.PeerMessage" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__peer_message()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.group = unsafe c.pointee.group
    self.from = unsafe c.pointee.from
    self.incarnation = unsafe c.pointee.incarnation
    self.to = unsafe c.pointee.to
    self.term = unsafe c.pointee.term
    switch unsafe c.pointee.body_case.rawValue {
    case 6:
      self.body = .appendRequest(try unsafe Reading.message(c.pointee.append_request, "append_request") ?? Internal.AppendRequest())
    case 7:
      self.body = .appendResponse(try unsafe Reading.message(c.pointee.append_response, "append_response") ?? Internal.AppendResponse())
    case 8:
      self.body = .heartbeat(try unsafe Reading.message(c.pointee.heartbeat, "heartbeat") ?? Internal.Heartbeat())
    case 9:
      self.body = .heartbeatResponse(try unsafe Reading.message(c.pointee.heartbeat_response, "heartbeat_response") ?? Internal.HeartbeatResponse())
    case 10:
      self.body = .readIndexRequest(try unsafe Reading.message(c.pointee.read_index_request, "read_index_request") ?? Internal.ReadIndexRequest())
    case 11:
      self.body = .readIndexResponse(try unsafe Reading.message(c.pointee.read_index_response, "read_index_response") ?? Internal.ReadIndexResponse())
    case 12:
      self.body = .preVoteRequest(try unsafe Reading.message(c.pointee.pre_vote_request, "pre_vote_request") ?? Internal.PreVoteRequest())
    case 13:
      self.body = .preVoteResponse(try unsafe Reading.message(c.pointee.pre_vote_response, "pre_vote_response") ?? Internal.PreVoteResponse())
    case 14:
      self.body = .voteRequest(try unsafe Reading.message(c.pointee.vote_request, "vote_request") ?? Internal.VoteRequest())
    case 15:
      self.body = .voteResponse(try unsafe Reading.message(c.pointee.vote_response, "vote_response") ?? Internal.VoteResponse())
    case 16:
      self.body = .timeoutNow(try unsafe Reading.message(c.pointee.timeout_now, "timeout_now") ?? Internal.TimeoutNow())
    case 17:
      self.body = .installSnapshotResponse(try unsafe Reading.message(c.pointee.install_snapshot_response, "install_snapshot_response") ?? Internal.InstallSnapshotResponse())
    case 18:
      self.body = .digestReport(try unsafe Reading.message(c.pointee.digest_report, "digest_report") ?? Internal.DigestReport())
    case 19:
      self.body = .hello(try unsafe Reading.message(c.pointee.hello, "hello") ?? Internal.PeerHello())
    case 20:
      self.body = .entriesWanted(try unsafe Reading.message(c.pointee.entries_wanted, "entries_wanted") ?? Internal.EntriesWanted())
    case 21:
      self.body = .entriesFound(try unsafe Reading.message(c.pointee.entries_found, "entries_found") ?? Internal.EntriesFound())
    default: break
    }
    self.crc32c = unsafe c.pointee.crc32c
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__peer_message__init(c)
    unsafe c.pointee.group = group
    unsafe c.pointee.from = from
    unsafe c.pointee.incarnation = incarnation
    unsafe c.pointee.to = to
    unsafe c.pointee.term = term
    switch body {
    case .appendRequest(let value):
      unsafe c.pointee.body_case = .init(rawValue: 6)
      unsafe c.pointee.append_request = Writing.message(value)
    case .appendResponse(let value):
      unsafe c.pointee.body_case = .init(rawValue: 7)
      unsafe c.pointee.append_response = Writing.message(value)
    case .heartbeat(let value):
      unsafe c.pointee.body_case = .init(rawValue: 8)
      unsafe c.pointee.heartbeat = Writing.message(value)
    case .heartbeatResponse(let value):
      unsafe c.pointee.body_case = .init(rawValue: 9)
      unsafe c.pointee.heartbeat_response = Writing.message(value)
    case .readIndexRequest(let value):
      unsafe c.pointee.body_case = .init(rawValue: 10)
      unsafe c.pointee.read_index_request = Writing.message(value)
    case .readIndexResponse(let value):
      unsafe c.pointee.body_case = .init(rawValue: 11)
      unsafe c.pointee.read_index_response = Writing.message(value)
    case .preVoteRequest(let value):
      unsafe c.pointee.body_case = .init(rawValue: 12)
      unsafe c.pointee.pre_vote_request = Writing.message(value)
    case .preVoteResponse(let value):
      unsafe c.pointee.body_case = .init(rawValue: 13)
      unsafe c.pointee.pre_vote_response = Writing.message(value)
    case .voteRequest(let value):
      unsafe c.pointee.body_case = .init(rawValue: 14)
      unsafe c.pointee.vote_request = Writing.message(value)
    case .voteResponse(let value):
      unsafe c.pointee.body_case = .init(rawValue: 15)
      unsafe c.pointee.vote_response = Writing.message(value)
    case .timeoutNow(let value):
      unsafe c.pointee.body_case = .init(rawValue: 16)
      unsafe c.pointee.timeout_now = Writing.message(value)
    case .installSnapshotResponse(let value):
      unsafe c.pointee.body_case = .init(rawValue: 17)
      unsafe c.pointee.install_snapshot_response = Writing.message(value)
    case .digestReport(let value):
      unsafe c.pointee.body_case = .init(rawValue: 18)
      unsafe c.pointee.digest_report = Writing.message(value)
    case .hello(let value):
      unsafe c.pointee.body_case = .init(rawValue: 19)
      unsafe c.pointee.hello = Writing.message(value)
    case .entriesWanted(let value):
      unsafe c.pointee.body_case = .init(rawValue: 20)
      unsafe c.pointee.entries_wanted = Writing.message(value)
    case .entriesFound(let value):
      unsafe c.pointee.body_case = .init(rawValue: 21)
      unsafe c.pointee.entries_found = Writing.message(value)
    case nil: break
    }
    unsafe c.pointee.crc32c = crc32c
  }
}

extension Internal.PeerAcknowledgement: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__PeerAcknowledgement
  public static var typeName: String { "carillon.internal.v1.PeerAcknowledgement" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__peer_acknowledgement()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.clusterHigh = unsafe c.pointee.cluster_high
    self.clusterLow = unsafe c.pointee.cluster_low
    self.node = unsafe c.pointee.node
    self.incarnation = unsafe c.pointee.incarnation
    if unsafe c.pointee.version.len > 0 { self.version = try unsafe Reading.text(c.pointee.version, "version") }
    self.machineVersion = unsafe c.pointee.machine_version
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__peer_acknowledgement__init(c)
    unsafe c.pointee.cluster_high = clusterHigh
    unsafe c.pointee.cluster_low = clusterLow
    unsafe c.pointee.node = node
    unsafe c.pointee.incarnation = incarnation
    if !version.isEmpty {
      unsafe c.pointee.version = Writing.bytes(version)
    }
    unsafe c.pointee.machine_version = machineVersion
  }
}

extension Internal.PeerHello: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__PeerHello
  public static var typeName: String { "carillon.internal.v1.PeerHello" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__peer_hello()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.clusterHigh = unsafe c.pointee.cluster_high
    self.clusterLow = unsafe c.pointee.cluster_low
    self.node = unsafe c.pointee.node
    self.incarnation = unsafe c.pointee.incarnation
    if unsafe c.pointee.address.len > 0 { self.address = try unsafe Reading.text(c.pointee.address, "address") }
    if unsafe c.pointee.version.len > 0 { self.version = try unsafe Reading.text(c.pointee.version, "version") }
    self.machineVersion = unsafe c.pointee.machine_version
    if unsafe c.pointee.client_address.len > 0 { self.clientAddress = try unsafe Reading.text(c.pointee.client_address, "client_address") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__peer_hello__init(c)
    unsafe c.pointee.cluster_high = clusterHigh
    unsafe c.pointee.cluster_low = clusterLow
    unsafe c.pointee.node = node
    unsafe c.pointee.incarnation = incarnation
    if !address.isEmpty {
      unsafe c.pointee.address = Writing.bytes(address)
    }
    if !version.isEmpty {
      unsafe c.pointee.version = Writing.bytes(version)
    }
    unsafe c.pointee.machine_version = machineVersion
    if !clientAddress.isEmpty {
      unsafe c.pointee.client_address = Writing.bytes(clientAddress)
    }
  }
}

extension Internal.Entry: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__Entry
  public static var typeName: String { "carillon.internal.v1.Entry" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__entry()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.term = unsafe c.pointee.term
    self.index = unsafe c.pointee.index
    self.kind = unsafe c.pointee.kind
    if unsafe c.pointee.payload.len > 0 { self.payload = unsafe Reading.bytes(c.pointee.payload) }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__entry__init(c)
    unsafe c.pointee.term = term
    unsafe c.pointee.index = index
    unsafe c.pointee.kind = kind
    if !payload.isEmpty {
      unsafe c.pointee.payload = Writing.bytes(payload)
    }
  }
}

extension Internal.AppendRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__AppendRequest
  public static var typeName: String { "carillon.internal.v1.AppendRequest" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__append_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.previous != nil {
      self.previous = try unsafe Reading.message(c.pointee.previous, "previous")
    }
    self.commit = unsafe c.pointee.commit
    if unsafe c.pointee.n_entries > 0 {
      self.entries = try unsafe Reading.messages(c.pointee.n_entries, c.pointee.entries, "entries")
    }
    self.epoch = unsafe c.pointee.epoch
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__append_request__init(c)
    if let previous {
      unsafe c.pointee.previous = Writing.message(previous)
    }
    unsafe c.pointee.commit = commit
    if !entries.isEmpty {
      unsafe c.pointee.n_entries = entries.count
      unsafe c.pointee.entries = Writing.messages(entries)
    }
    unsafe c.pointee.epoch = epoch
  }
}

extension Internal.EntriesWanted: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__EntriesWanted
  public static var typeName: String { "carillon.internal.v1.EntriesWanted" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__entries_wanted()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_positions > 0 {
      self.positions = try unsafe Reading.messages(c.pointee.n_positions, c.pointee.positions, "positions")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__entries_wanted__init(c)
    if !positions.isEmpty {
      unsafe c.pointee.n_positions = positions.count
      unsafe c.pointee.positions = Writing.messages(positions)
    }
  }
}

extension Internal.EntriesFound: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__EntriesFound
  public static var typeName: String { "carillon.internal.v1.EntriesFound" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__entries_found()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_entries > 0 {
      self.entries = try unsafe Reading.messages(c.pointee.n_entries, c.pointee.entries, "entries")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__entries_found__init(c)
    if !entries.isEmpty {
      unsafe c.pointee.n_entries = entries.count
      unsafe c.pointee.entries = Writing.messages(entries)
    }
  }
}

extension Internal.AppendResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__AppendResponse
  public static var typeName: String { "carillon.internal.v1.AppendResponse" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__append_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    switch unsafe c.pointee.outcome_case.rawValue {
    case 1:
      self.outcome = .accepted(try unsafe Reading.message(c.pointee.accepted, "accepted") ?? Internal.AppendResponse.Accepted())
    case 2:
      self.outcome = .rejected(try unsafe Reading.message(c.pointee.rejected, "rejected") ?? Internal.AppendResponse.Rejected())
    default: break
    }
    self.epoch = unsafe c.pointee.epoch
    self.damagedFrom = unsafe c.pointee.damaged_from
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__append_response__init(c)
    switch outcome {
    case .accepted(let value):
      unsafe c.pointee.outcome_case = .init(rawValue: 1)
      unsafe c.pointee.accepted = Writing.message(value)
    case .rejected(let value):
      unsafe c.pointee.outcome_case = .init(rawValue: 2)
      unsafe c.pointee.rejected = Writing.message(value)
    case nil: break
    }
    unsafe c.pointee.epoch = epoch
    unsafe c.pointee.damaged_from = damagedFrom
  }
}

extension Internal.AppendResponse.Accepted: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__AppendResponse__Accepted
  public static var typeName: String { "carillon.internal.v1.AppendResponse.Accepted" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__append_response__accepted()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.persisted = unsafe c.pointee.persisted
    self.matched = unsafe c.pointee.matched
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__append_response__accepted__init(c)
    unsafe c.pointee.persisted = persisted
    unsafe c.pointee.matched = matched
  }
}

extension Internal.AppendResponse.Rejected: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__AppendResponse__Rejected
  public static var typeName: String { "carillon.internal.v1.AppendResponse.Rejected" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__append_response__rejected()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.previous = unsafe c.pointee.previous
    if unsafe c.pointee.hint != nil {
      self.hint = try unsafe Reading.message(c.pointee.hint, "hint")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__append_response__rejected__init(c)
    unsafe c.pointee.previous = previous
    if let hint {
      unsafe c.pointee.hint = Writing.message(hint)
    }
  }
}

extension Internal.Heartbeat: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__Heartbeat
  public static var typeName: String { "carillon.internal.v1.Heartbeat" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__heartbeat()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.commit = unsafe c.pointee.commit
    self.round = unsafe c.pointee.round
    self.sentAt = unsafe c.pointee.sent_at
    self.rank = unsafe c.pointee.rank
    self.roundTripMicroseconds = unsafe c.pointee.round_trip_microseconds
    self.epoch = unsafe c.pointee.epoch
    self.isCutOff = unsafe c.pointee.is_cut_off != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__heartbeat__init(c)
    unsafe c.pointee.commit = commit
    unsafe c.pointee.round = round
    unsafe c.pointee.sent_at = sentAt
    unsafe c.pointee.rank = rank
    unsafe c.pointee.round_trip_microseconds = roundTripMicroseconds
    unsafe c.pointee.epoch = epoch
    unsafe c.pointee.is_cut_off = isCutOff ? 1 : 0
  }
}

extension Internal.HeartbeatResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__HeartbeatResponse
  public static var typeName: String { "carillon.internal.v1.HeartbeatResponse" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__heartbeat_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.round = unsafe c.pointee.round
    self.sentAt = unsafe c.pointee.sent_at
    self.persisted = unsafe c.pointee.persisted
    self.matched = unsafe c.pointee.matched
    self.clockMicroseconds = unsafe c.pointee.clock_microseconds
    self.epoch = unsafe c.pointee.epoch
    self.damagedFrom = unsafe c.pointee.damaged_from
    self.disk = unsafe c.pointee.disk
    self.impairment = unsafe c.pointee.impairment
    self.fitness = unsafe c.pointee.fitness
    self.syncMilliseconds = unsafe c.pointee.sync_milliseconds
    self.systemClockMicroseconds = unsafe c.pointee.system_clock_microseconds
    self.stalledBefore = unsafe c.pointee.stalled_before
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__heartbeat_response__init(c)
    unsafe c.pointee.round = round
    unsafe c.pointee.sent_at = sentAt
    unsafe c.pointee.persisted = persisted
    unsafe c.pointee.matched = matched
    unsafe c.pointee.clock_microseconds = clockMicroseconds
    unsafe c.pointee.epoch = epoch
    unsafe c.pointee.damaged_from = damagedFrom
    unsafe c.pointee.disk = disk
    unsafe c.pointee.impairment = impairment
    unsafe c.pointee.fitness = fitness
    unsafe c.pointee.sync_milliseconds = syncMilliseconds
    unsafe c.pointee.system_clock_microseconds = systemClockMicroseconds
    unsafe c.pointee.stalled_before = stalledBefore
  }
}

extension Internal.ReadIndexRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__ReadIndexRequest
  public static var typeName: String { "carillon.internal.v1.ReadIndexRequest" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__read_index_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.number = unsafe c.pointee.number
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__read_index_request__init(c)
    unsafe c.pointee.number = number
  }
}

extension Internal.ReadIndexResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__ReadIndexResponse
  public static var typeName: String { "carillon.internal.v1.ReadIndexResponse" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__read_index_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.number = unsafe c.pointee.number
    if unsafe c.pointee.index_presence_case.rawValue == 2 {
      self.index = unsafe c.pointee.index
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__read_index_response__init(c)
    unsafe c.pointee.number = number
    if let index {
      unsafe c.pointee.index_presence_case = .init(rawValue: 2)
      unsafe c.pointee.index = index
    }
  }
}

extension Internal.PreVoteRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__PreVoteRequest
  public static var typeName: String { "carillon.internal.v1.PreVoteRequest" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__pre_vote_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.candidateTerm = unsafe c.pointee.candidate_term
    if unsafe c.pointee.last != nil {
      self.last = try unsafe Reading.message(c.pointee.last, "last")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__pre_vote_request__init(c)
    unsafe c.pointee.candidate_term = candidateTerm
    if let last {
      unsafe c.pointee.last = Writing.message(last)
    }
  }
}

extension Internal.PreVoteResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__PreVoteResponse
  public static var typeName: String { "carillon.internal.v1.PreVoteResponse" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__pre_vote_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.candidateTerm = unsafe c.pointee.candidate_term
    self.granted = unsafe c.pointee.granted != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__pre_vote_response__init(c)
    unsafe c.pointee.candidate_term = candidateTerm
    unsafe c.pointee.granted = granted ? 1 : 0
  }
}

extension Internal.VoteRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__VoteRequest
  public static var typeName: String { "carillon.internal.v1.VoteRequest" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__vote_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.last != nil {
      self.last = try unsafe Reading.message(c.pointee.last, "last")
    }
    self.isTransfer = unsafe c.pointee.is_transfer != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__vote_request__init(c)
    if let last {
      unsafe c.pointee.last = Writing.message(last)
    }
    unsafe c.pointee.is_transfer = isTransfer ? 1 : 0
  }
}

extension Internal.VoteResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__VoteResponse
  public static var typeName: String { "carillon.internal.v1.VoteResponse" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__vote_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.granted = unsafe c.pointee.granted != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__vote_response__init(c)
    unsafe c.pointee.granted = granted ? 1 : 0
  }
}

extension Internal.TimeoutNow: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__TimeoutNow
  public static var typeName: String { "carillon.internal.v1.TimeoutNow" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__timeout_now()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ _: UnsafePointer<Carrier>) throws(MessageError) {
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__timeout_now__init(c)
  }
}

extension Internal.InstallSnapshotResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__InstallSnapshotResponse
  public static var typeName: String { "carillon.internal.v1.InstallSnapshotResponse" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__install_snapshot_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.persisted_presence_case.rawValue == 1 {
      self.persisted = unsafe c.pointee.persisted
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__install_snapshot_response__init(c)
    if let persisted {
      unsafe c.pointee.persisted_presence_case = .init(rawValue: 1)
      unsafe c.pointee.persisted = persisted
    }
  }
}

extension Internal.DigestReport: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__DigestReport
  public static var typeName: String { "carillon.internal.v1.DigestReport" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__digest_report()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.index = unsafe c.pointee.index
    self.digestHigh = unsafe c.pointee.digest_high
    self.digestLow = unsafe c.pointee.digest_low
    self.machineVersion = unsafe c.pointee.machine_version
    self.contents = unsafe c.pointee.contents != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__digest_report__init(c)
    unsafe c.pointee.index = index
    unsafe c.pointee.digest_high = digestHigh
    unsafe c.pointee.digest_low = digestLow
    unsafe c.pointee.machine_version = machineVersion
    unsafe c.pointee.contents = contents ? 1 : 0
  }
}

extension Internal.SnapshotFile: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__SnapshotFile
  public static var typeName: String { "carillon.internal.v1.SnapshotFile" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__snapshot_file()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    self.size = unsafe c.pointee.size
    self.crc32c = unsafe c.pointee.crc32c
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__snapshot_file__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    unsafe c.pointee.size = size
    unsafe c.pointee.crc32c = crc32c
  }
}

extension Internal.SnapshotHeader: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__SnapshotHeader
  public static var typeName: String { "carillon.internal.v1.SnapshotHeader" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__snapshot_header()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.clusterHigh = unsafe c.pointee.cluster_high
    self.clusterLow = unsafe c.pointee.cluster_low
    self.from = unsafe c.pointee.from
    self.to = unsafe c.pointee.to
    self.term = unsafe c.pointee.term
    if unsafe c.pointee.position != nil {
      self.position = try unsafe Reading.message(c.pointee.position, "position")
    }
    self.configurationIndex = unsafe c.pointee.configuration_index
    if unsafe c.pointee.configuration.len > 0 { self.configuration = unsafe Reading.bytes(c.pointee.configuration) }
    self.digestHigh = unsafe c.pointee.digest_high
    self.digestLow = unsafe c.pointee.digest_low
    if unsafe c.pointee.n_files > 0 {
      self.files = try unsafe Reading.messages(c.pointee.n_files, c.pointee.files, "files")
    }
    self.machineVersion = unsafe c.pointee.machine_version
    self.incarnation = unsafe c.pointee.incarnation
    self.stampedMicroseconds = unsafe c.pointee.stamped_microseconds
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__snapshot_header__init(c)
    unsafe c.pointee.cluster_high = clusterHigh
    unsafe c.pointee.cluster_low = clusterLow
    unsafe c.pointee.from = from
    unsafe c.pointee.to = to
    unsafe c.pointee.term = term
    if let position {
      unsafe c.pointee.position = Writing.message(position)
    }
    unsafe c.pointee.configuration_index = configurationIndex
    if !configuration.isEmpty {
      unsafe c.pointee.configuration = Writing.bytes(configuration)
    }
    unsafe c.pointee.digest_high = digestHigh
    unsafe c.pointee.digest_low = digestLow
    if !files.isEmpty {
      unsafe c.pointee.n_files = files.count
      unsafe c.pointee.files = Writing.messages(files)
    }
    unsafe c.pointee.machine_version = machineVersion
    unsafe c.pointee.incarnation = incarnation
    unsafe c.pointee.stamped_microseconds = stampedMicroseconds
  }
}

extension Internal.SnapshotData: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__SnapshotData
  public static var typeName: String { "carillon.internal.v1.SnapshotData" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__snapshot_data()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.file = unsafe c.pointee.file
    self.offset = unsafe c.pointee.offset
    if unsafe c.pointee.data.len > 0 { self.data = unsafe Reading.bytes(c.pointee.data) }
    self.crc32c = unsafe c.pointee.crc32c
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__snapshot_data__init(c)
    unsafe c.pointee.file = file
    unsafe c.pointee.offset = offset
    if !data.isEmpty {
      unsafe c.pointee.data = Writing.bytes(data)
    }
    unsafe c.pointee.crc32c = crc32c
  }
}

extension Internal.SnapshotChunk: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__SnapshotChunk
  public static var typeName: String { "carillon.internal.v1.SnapshotChunk" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__snapshot_chunk()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    switch unsafe c.pointee.item_case.rawValue {
    case 1:
      self.item = .header(try unsafe Reading.message(c.pointee.header, "header") ?? Internal.SnapshotHeader())
    case 2:
      self.item = .data(try unsafe Reading.message(c.pointee.data, "data") ?? Internal.SnapshotData())
    case 3:
      self.item = .end(try unsafe Reading.message(c.pointee.end, "end") ?? Internal.SnapshotEnd())
    default: break
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__snapshot_chunk__init(c)
    switch item {
    case .header(let value):
      unsafe c.pointee.item_case = .init(rawValue: 1)
      unsafe c.pointee.header = Writing.message(value)
    case .data(let value):
      unsafe c.pointee.item_case = .init(rawValue: 2)
      unsafe c.pointee.data = Writing.message(value)
    case .end(let value):
      unsafe c.pointee.item_case = .init(rawValue: 3)
      unsafe c.pointee.end = Writing.message(value)
    case nil: break
    }
  }
}

extension Internal.SnapshotEnd: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__SnapshotEnd
  public static var typeName: String { "carillon.internal.v1.SnapshotEnd" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__snapshot_end()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.bytes = unsafe c.pointee.bytes
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__snapshot_end__init(c)
    unsafe c.pointee.bytes = bytes
  }
}

extension Internal.SnapshotProgress: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__SnapshotProgress
  public static var typeName: String { "carillon.internal.v1.SnapshotProgress" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__snapshot_progress()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.bytes = unsafe c.pointee.bytes
    self.complete = unsafe c.pointee.complete != 0
    if unsafe c.pointee.error.len > 0 { self.error = try unsafe Reading.text(c.pointee.error, "error") }
    self.resumeFile = unsafe c.pointee.resume_file
    self.resumeOffset = unsafe c.pointee.resume_offset
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__snapshot_progress__init(c)
    unsafe c.pointee.bytes = bytes
    unsafe c.pointee.complete = complete ? 1 : 0
    if !error.isEmpty {
      unsafe c.pointee.error = Writing.bytes(error)
    }
    unsafe c.pointee.resume_file = resumeFile
    unsafe c.pointee.resume_offset = resumeOffset
  }
}

extension Internal.PeerAddress: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__PeerAddress
  public static var typeName: String { "carillon.internal.v1.PeerAddress" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__peer_address()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.node = unsafe c.pointee.node
    self.incarnation = unsafe c.pointee.incarnation
    if unsafe c.pointee.address.len > 0 { self.address = try unsafe Reading.text(c.pointee.address, "address") }
    if unsafe c.pointee.client_address.len > 0 { self.clientAddress = try unsafe Reading.text(c.pointee.client_address, "client_address") }
    self.voter = unsafe c.pointee.voter != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__peer_address__init(c)
    unsafe c.pointee.node = node
    unsafe c.pointee.incarnation = incarnation
    if !address.isEmpty {
      unsafe c.pointee.address = Writing.bytes(address)
    }
    if !clientAddress.isEmpty {
      unsafe c.pointee.client_address = Writing.bytes(clientAddress)
    }
    unsafe c.pointee.voter = voter ? 1 : 0
  }
}

extension Internal.JoinRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__JoinRequest
  public static var typeName: String { "carillon.internal.v1.JoinRequest" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__join_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.address.len > 0 { self.address = try unsafe Reading.text(c.pointee.address, "address") }
    self.incarnation = unsafe c.pointee.incarnation
    self.clusterHigh = unsafe c.pointee.cluster_high
    self.clusterLow = unsafe c.pointee.cluster_low
    if unsafe c.pointee.client_address.len > 0 { self.clientAddress = try unsafe Reading.text(c.pointee.client_address, "client_address") }
    if unsafe c.pointee.version.len > 0 { self.version = try unsafe Reading.text(c.pointee.version, "version") }
    self.node = unsafe c.pointee.node
    self.promote = unsafe c.pointee.promote != 0
    self.machineVersion = unsafe c.pointee.machine_version
    self.`protocol` = unsafe c.pointee.protocol
    self.onlyAsks = unsafe c.pointee.only_asks != 0
    self.clock = unsafe c.pointee.clock
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__join_request__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !address.isEmpty {
      unsafe c.pointee.address = Writing.bytes(address)
    }
    unsafe c.pointee.incarnation = incarnation
    unsafe c.pointee.cluster_high = clusterHigh
    unsafe c.pointee.cluster_low = clusterLow
    if !clientAddress.isEmpty {
      unsafe c.pointee.client_address = Writing.bytes(clientAddress)
    }
    if !version.isEmpty {
      unsafe c.pointee.version = Writing.bytes(version)
    }
    unsafe c.pointee.node = node
    unsafe c.pointee.promote = promote ? 1 : 0
    unsafe c.pointee.machine_version = machineVersion
    unsafe c.pointee.protocol = `protocol`
    unsafe c.pointee.only_asks = onlyAsks ? 1 : 0
    unsafe c.pointee.clock = clock
  }
}

extension Internal.JoinResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__JoinResponse
  public static var typeName: String { "carillon.internal.v1.JoinResponse" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__join_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.clusterHigh = unsafe c.pointee.cluster_high
    self.clusterLow = unsafe c.pointee.cluster_low
    self.node = unsafe c.pointee.node
    if unsafe c.pointee.n_peers > 0 {
      self.peers = try unsafe Reading.messages(c.pointee.n_peers, c.pointee.peers, "peers")
    }
    self.leader = unsafe c.pointee.leader
    self.term = unsafe c.pointee.term
    if unsafe c.pointee.cluster_name.len > 0 { self.clusterName = try unsafe Reading.text(c.pointee.cluster_name, "cluster_name") }
    if unsafe c.pointee.address.len > 0 { self.address = try unsafe Reading.text(c.pointee.address, "address") }
    self.addressIndex = unsafe c.pointee.address_index
    if unsafe c.pointee.n_node_keys > 0 {
      self.nodeKeys = try unsafe Reading.labels(c.pointee.n_node_keys, "node_keys") { place in unsafe (c.pointee.node_keys[place]?.pointee.key, c.pointee.node_keys[place]?.pointee.value) }
    }
    self.accessRevision = unsafe c.pointee.access_revision
    if unsafe c.pointee.keys != nil {
      self.keys = try unsafe Reading.message(c.pointee.keys, "keys")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__join_response__init(c)
    unsafe c.pointee.cluster_high = clusterHigh
    unsafe c.pointee.cluster_low = clusterLow
    unsafe c.pointee.node = node
    if !peers.isEmpty {
      unsafe c.pointee.n_peers = peers.count
      unsafe c.pointee.peers = Writing.messages(peers)
    }
    unsafe c.pointee.leader = leader
    unsafe c.pointee.term = term
    if !clusterName.isEmpty {
      unsafe c.pointee.cluster_name = Writing.bytes(clusterName)
    }
    if !address.isEmpty {
      unsafe c.pointee.address = Writing.bytes(address)
    }
    unsafe c.pointee.address_index = addressIndex
    if !nodeKeys.isEmpty {
      unsafe c.pointee.n_node_keys = nodeKeys.count
      unsafe c.pointee.node_keys = Writing.labels(nodeKeys, Carillon__Internal__V1__JoinResponse__NodeKeysEntry.self) { entry, key, value in
        unsafe carillon__internal__v1__join_response__node_keys_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    unsafe c.pointee.access_revision = accessRevision
    if let keys {
      unsafe c.pointee.keys = Writing.message(keys)
    }
  }
}

extension Internal.PrivateKeys: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__PrivateKeys
  public static var typeName: String { "carillon.internal.v1.PrivateKeys" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__private_keys()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.secrets.len > 0 { self.secrets = unsafe Reading.bytes(c.pointee.secrets) }
    if unsafe c.pointee.authority.len > 0 { self.authority = unsafe Reading.bytes(c.pointee.authority) }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__private_keys__init(c)
    if !secrets.isEmpty {
      unsafe c.pointee.secrets = Writing.bytes(secrets)
    }
    if !authority.isEmpty {
      unsafe c.pointee.authority = Writing.bytes(authority)
    }
  }
}

extension Internal.ShareKeysRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__ShareKeysRequest
  public static var typeName: String { "carillon.internal.v1.ShareKeysRequest" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__share_keys_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.digest.len > 0 { self.digest = unsafe Reading.bytes(c.pointee.digest) }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__share_keys_request__init(c)
    if !digest.isEmpty {
      unsafe c.pointee.digest = Writing.bytes(digest)
    }
  }
}

extension Internal.ShareKeysResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__Internal__V1__ShareKeysResponse
  public static var typeName: String { "carillon.internal.v1.ShareKeysResponse" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__internal__v1__share_keys_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.keys != nil {
      self.keys = try unsafe Reading.message(c.pointee.keys, "keys")
    }
    if unsafe c.pointee.own_key.len > 0 { self.ownKey = unsafe Reading.bytes(c.pointee.own_key) }
    if unsafe c.pointee.authority.len > 0 { self.authority = unsafe Reading.bytes(c.pointee.authority) }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__internal__v1__share_keys_response__init(c)
    if let keys {
      unsafe c.pointee.keys = Writing.message(keys)
    }
    if !ownKey.isEmpty {
      unsafe c.pointee.own_key = Writing.bytes(ownKey)
    }
    if !authority.isEmpty {
      unsafe c.pointee.authority = Writing.bytes(authority)
    }
  }
}
