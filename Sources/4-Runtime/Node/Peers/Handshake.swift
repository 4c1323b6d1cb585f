import GRPC
import StateMachine
import Units

/// Metadata of a stream between nodes: which node opened it, and which node it is meant for.
struct Handshake: Hashable, Sendable {
  /// The version of the messages between nodes. Nodes with another version are refused.
  static let version: UInt32 = 3
  /// The response header with which a node announces that it accepts pulses. Releases before 0.4.0 do not
  /// send it.
  static let pulsesHeader = "carillon-pulses"

  var cluster: ClusterID
  var from: NodeID
  var incarnation: Incarnation
  var to: NodeID
  /// The sender's own address, since the configuration here may not contain the sender yet.
  var address: String
  /// The sender's `Node.addressIndex`. Zero if it runs release 0.5.0 or older.
  var addressIndex: LogIndex
  var versions: PeerVersions

  init(
    cluster: ClusterID, from: NodeID, incarnation: Incarnation, to: NodeID, address: String,
    addressIndex: LogIndex = .zero, versions: PeerVersions = PeerVersions()
  ) {
    self.cluster = cluster
    self.from = from
    self.incarnation = incarnation
    self.to = to
    self.address = address
    self.addressIndex = addressIndex
    self.versions = versions
  }

  var metadata: Metadata {
    var metadata = Metadata()
    metadata.add("carillon-peer-version", String(versions.protocolVersion))
    metadata.add("carillon-machine-version", String(versions.machineVersion))
    metadata.add("carillon-cluster", cluster.description)
    metadata.add("carillon-from", String(from.rawValue))
    metadata.add("carillon-incarnation", incarnation.description)
    metadata.add("carillon-to", String(to.rawValue))
    metadata.add("carillon-address", address)
    metadata.add("carillon-address-index", String(addressIndex.rawValue))
    return metadata
  }

  /// Returns nil if a field is missing or malformed.
  init?(_ metadata: Metadata) {
    guard let versions = PeerVersions(metadata),
      let cluster = metadata["carillon-cluster"], cluster.utf8.count == 26,
      let high = RecordID(text: String(cluster.prefix(13))),
      let low = RecordID(text: String(cluster.suffix(13))),
      let from = metadata["carillon-from"].flatMap({ UInt64($0) }),
      let incarnation = metadata["carillon-incarnation"].flatMap({ RecordID(text: $0) }),
      let to = metadata["carillon-to"].flatMap({ UInt64($0) }),
      let address = metadata["carillon-address"], address.utf8.count <= 255
    else { return nil }
    self.init(
      cluster: ClusterID(high: high.rawValue, low: low.rawValue), from: NodeID(from),
      incarnation: Incarnation(incarnation.rawValue), to: NodeID(to),
      address: address,
      addressIndex: LogIndex(metadata["carillon-address-index"].flatMap { UInt64($0) } ?? 0),
      versions: versions)
  }

  /// Returns the reason why this node rejects the stream, or nil if it accepts it.
  ///
  /// - Parameter known: the incarnation of `from` in the current configuration. Nil if `from` is
  ///   not in it, for example a leader that this node has not heard of yet.
  func rejection(cluster own: ClusterID, id: NodeID, known: Incarnation?) -> String? {
    if cluster != own {
      return """
        node \(from) of cluster \(cluster) connected to node \(id) of cluster \(own): give the \
        nodes of each cluster their own addresses
        """
    }
    if to != id {
      return "the connection was meant for node \(to), but its address now belongs to node \(id)"
    }
    if from == id { return "the connecting node has the same ID as this node (\(from))" }
    if let known, known != incarnation {
      return """
        node \(from) has a different data directory (\(incarnation)) than the one it joined \
        with (\(known)): a wiped node must join again as a new member
        """
    }
    return nil
  }
}

/// The versions that a node supports. Nodes with different protocol versions do not talk to each
/// other. A node that cannot read the state version that the cluster writes cannot be a member.
struct PeerVersions: Hashable, Sendable {
  /// The version of the messages between nodes.
  var protocolVersion = Handshake.version
  /// The newest version of the state that the node can read and write.
  var machineVersion = StateMachine.newestVersion

  init(
    protocolVersion: UInt32 = Handshake.version,
    machineVersion: UInt32 = StateMachine.newestVersion
  ) {
    self.protocolVersion = protocolVersion
    self.machineVersion = machineVersion
  }

  /// Returns nil if a field is missing or not a number.
  init?(_ metadata: Metadata) {
    guard let protocolVersion = metadata["carillon-peer-version"].flatMap({ UInt32($0) }),
      let machineVersion = metadata["carillon-machine-version"].flatMap({ UInt32($0) })
    else { return nil }
    self.init(protocolVersion: protocolVersion, machineVersion: machineVersion)
  }

  /// Returns the reason why a node with these versions cannot talk to a node with the versions
  /// `own`, whose cluster writes machine version `inForce`. Returns nil if it can.
  func rejection(own: PeerVersions, inForce: UInt32) -> String? {
    if protocolVersion != own.protocolVersion {
      let age = protocolVersion < own.protocolVersion ? "older" : "newer"
      return
        """
        the connecting node is \(age): it uses peer protocol version \(protocolVersion), but \
        the receiving node uses version \(own.protocolVersion); run the same release on both \
        nodes
        """
    }
    if machineVersion < inForce {
      return """
        the connecting node is too old: it supports machine versions up to \(machineVersion), \
        but the cluster uses version \(inForce); upgrade it to the cluster's release
        """
    }
    return nil
  }
}
