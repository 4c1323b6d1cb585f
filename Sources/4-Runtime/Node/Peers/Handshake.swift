import GRPC
import Units

/// Metadata of a stream between nodes: which node opened it, and which node it is meant for.
struct Handshake: Hashable, Sendable {
  /// The version of the messages between nodes. Nodes with another version are refused.
  static let version: UInt32 = 3
  /// A node of release 0.6.0 sends pulses only to a peer that accepts its stream with this header.
  static let pulsesHeader = "carillon-pulses"

  var cluster: ClusterID
  var from: NodeID
  var incarnation: Incarnation
  var to: NodeID
  /// The sender's own address, since the configuration here may not contain the sender yet.
  var address: String
  /// The sender's `Node.addressIndex`.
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
    metadata.add(PeerVersions.machineHeader, String(versions.machineVersion))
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
