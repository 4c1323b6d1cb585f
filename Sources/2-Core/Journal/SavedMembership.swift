public import Units

/// The members of the cluster as this node last knew them, stored in the file `members` next to the
/// identity.
///
///     0  magic "CARILMEM"          8
///     8  format version         u32
///    12  length of 56..         u32
///    16  cluster id, high, low  u64 u64
///    32  node id                u64
///    40  incarnation            u64
///    48  configuration's index  u64
///    56  configuration              (as the core encodes it)
///     …  CRC32C of the above    u32
///
/// Consensus never uses this file. It tells a node whose other data is unreadable whether another
/// node has the data (a sole voter must not restart empty), and which nodes to contact.
public struct SavedMembership: Hashable, Sendable {
  public var cluster: ClusterID
  public var node: NodeID
  public var incarnation: Incarnation
  public var index: LogIndex
  public var configuration: Bytes

  public static let formatVersion: UInt32 = 1
  static let magic = Array("CARILMEM".utf8)

  public init(
    cluster: ClusterID, node: NodeID, incarnation: Incarnation, index: LogIndex,
    configuration: Bytes
  ) {
    self.cluster = cluster
    self.node = node
    self.incarnation = incarnation
    self.index = index
    self.configuration = configuration
  }

  /// Returns the contents of the file.
  public func encoded() -> Bytes {
    var bytes = SavedMembership.magic
    bytes.append(littleEndian: SavedMembership.formatVersion)
    bytes.append(littleEndian: UInt32(configuration.count))
    bytes.append(littleEndian: cluster.high)
    bytes.append(littleEndian: cluster.low)
    bytes.append(littleEndian: node.rawValue)
    bytes.append(littleEndian: incarnation.rawValue)
    bytes.append(littleEndian: index.rawValue)
    bytes.append(contentsOf: configuration)
    bytes.append(littleEndian: CRC32C(bytes).value)
    return bytes
  }

  public init(decoding bytes: Bytes) throws(DecodingFailure) {
    var reader = ByteReader(bytes)
    var checksum = CRC32C()
    checksum.update(bytes.dropLast(4))
    guard let magic = reader.take(8), magic.elementsEqual(SavedMembership.magic),
      let version = reader.littleEndian(UInt32.self),
      let length = reader.littleEndian(UInt32.self), bytes.count == 60 + Int(length),
      let high = reader.littleEndian(UInt64.self), let low = reader.littleEndian(UInt64.self),
      let node = reader.littleEndian(UInt64.self),
      let incarnation = reader.littleEndian(UInt64.self),
      let index = reader.littleEndian(UInt64.self),
      let configuration = reader.take(Int(length)),
      reader.littleEndian(UInt32.self) == checksum.value
    else { throw DecodingFailure("the members file is damaged or is not a members file") }
    guard version == SavedMembership.formatVersion else {
      throw DecodingFailure(
        """
        the members file has format \(version), but this release only supports format \
        \(SavedMembership.formatVersion)
        """,
        isForeignFormat: true)
    }
    self.init(
      cluster: ClusterID(high: high, low: low), node: NodeID(node),
      incarnation: Incarnation(incarnation), index: LogIndex(index),
      configuration: Array(configuration))
  }
}
