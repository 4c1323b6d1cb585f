public import Units

/// The cluster, node and incarnation that a data directory belongs to.
///
///     0  magic "CARILLID"            8
///     8  format version           u32
///    12  1 if wiped, else zero    u32
///    16  cluster id, high, low    u64 u64   (both zero: not yet in a cluster)
///    32  node id                  u64       (zero: not yet assigned)
///    40  incarnation              u64
///    48  CRC32C of bytes 0..<48   u32
///    52  zero                     u32
///
/// Integers are little-endian. The file holds two copies, the second at byte 4096. The first intact
/// copy is used.
public struct NodeIdentity: Hashable, Sendable {
  /// The cluster's id, or `ClusterID.none` until the node has founded or joined a cluster.
  public var cluster: ClusterID
  /// The node's id, or zero until the node has founded or joined a cluster.
  public var node: NodeID
  /// A random number that was chosen when the directory was created.
  public var incarnation: Incarnation
  /// Whether the data of an earlier incarnation was set aside and no cluster has admitted this
  /// incarnation yet. Any other data in the directory is then obsolete. A wiped node never founds a
  /// cluster, and if `cluster` is known, it may join only that cluster.
  public var isWiped: Bool

  /// The version of the data directory's layout. Any other version is rejected.
  ///
  /// In version 2, the log's id is the incarnation of its node, and the state pointer contains that
  /// incarnation too.
  public static let formatVersion: UInt32 = 2
  static let magic = Array("CARILLID".utf8)
  static let copySize = 56
  static let secondCopy = 4_096

  public init(
    cluster: ClusterID, node: NodeID, incarnation: Incarnation, isWiped: Bool = false
  ) {
    self.cluster = cluster
    self.node = node
    self.incarnation = incarnation
    self.isWiped = isWiped
  }

  /// Returns the contents of the file.
  public func encoded() -> Bytes {
    var copy = NodeIdentity.magic
    copy.append(littleEndian: NodeIdentity.formatVersion)
    copy.append(littleEndian: UInt32(isWiped ? 1 : 0))
    copy.append(littleEndian: cluster.high)
    copy.append(littleEndian: cluster.low)
    copy.append(littleEndian: node.rawValue)
    copy.append(littleEndian: incarnation.rawValue)
    copy.append(littleEndian: CRC32C(copy).value)
    copy.append(littleEndian: UInt32(0))
    let gap = Bytes(repeating: 0, count: NodeIdentity.secondCopy - copy.count)
    return copy + gap + copy
  }

  /// - Throws: `DecodingFailure` if both copies are damaged, or if they have an unsupported format.
  public init(decoding bytes: Bytes) throws(DecodingFailure) {
    if let identity = try NodeIdentity.copy(in: bytes, at: 0) {
      self = identity
    } else if let identity = try NodeIdentity.copy(in: bytes, at: NodeIdentity.secondCopy) {
      self = identity
    } else {
      throw DecodingFailure("both copies of the identity are damaged")
    }
  }

  private static func copy(in bytes: Bytes, at start: Int) throws(DecodingFailure) -> NodeIdentity?
  {
    guard bytes.count >= start + copySize else { return nil }
    let copy = bytes[start..<start + copySize]
    var checksum = CRC32C()
    checksum.update(copy.prefix(48))
    var reader = ByteReader(copy)
    guard let magic = reader.take(8), magic.elementsEqual(NodeIdentity.magic),
      let version = reader.littleEndian(UInt32.self), let flags = reader.littleEndian(UInt32.self),
      let high = reader.littleEndian(UInt64.self), let low = reader.littleEndian(UInt64.self),
      let node = reader.littleEndian(UInt64.self),
      let incarnation = reader.littleEndian(UInt64.self),
      let expected = reader.littleEndian(UInt32.self), expected == checksum.value
    else { return nil }
    guard version == formatVersion, flags <= 1 else {
      throw DecodingFailure(
        """
        the node's identity file has format \(version).\(flags), but this release only supports \
        format \(formatVersion)
        """,
        isForeignFormat: true)
    }
    return NodeIdentity(
      cluster: ClusterID(high: high, low: low), node: NodeID(node),
      incarnation: Incarnation(incarnation), isWiped: flags == 1)
  }
}

/// The reason why bytes could not be decoded.
public struct DecodingFailure: Error, Hashable, Sendable, CustomStringConvertible {
  public var reason: String
  /// Whether the bytes are intact, but were written by a release with another format.
  public var isForeignFormat: Bool

  public init(_ reason: String, isForeignFormat: Bool = false) {
    self.reason = reason
    self.isForeignFormat = isForeignFormat
  }

  public var description: String { reason }
}
