import Definitions
public import Units

/// The stored information about a cluster member, apart from whether it votes.
public struct MemberRecord: Hashable, Sendable {
  public var node: NodeID
  public var name: String
  /// `host:port`, for peers and for clients.
  public var address: String
  /// Identifies the data directory that the node id was assigned to. Zero while the node has been
  /// announced but has not joined.
  public var incarnation: Incarnation
  /// Whether the node becomes a voter as soon as it has caught up, rather than staying a learner
  /// until it is promoted manually. Set when the node is announced.
  public var promotes: Bool
  /// The member that this node replaces. Set when the node is announced.
  public var replaces: NodeID?
  /// Whether the node was removed from the cluster. Its record is kept for a while, so that the
  /// node can learn of its removal.
  public var isGone = false
  /// When the node id was assigned.
  public var since: Instant

  public init(
    node: NodeID, name: String, address: String, incarnation: Incarnation = Incarnation(0),
    promotes: Bool = true, replaces: NodeID? = nil, since: Instant = .epoch
  ) {
    self.node = node
    self.name = name
    self.address = address
    self.incarnation = incarnation
    self.promotes = promotes
    self.replaces = replaces
    self.since = since
  }

  /// Whether the node has been announced but has not joined yet.
  public var isAnnounced: Bool { incarnation.rawValue == 0 }

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(2)
    record.text(name)
    record.text(address)
    record.number(incarnation.rawValue)
    record.flag(promotes)
    record.number(replaces?.rawValue ?? 0)
    record.flag(isGone)
    record.time(since)
    return record.bytes
  }

  init?(_ node: NodeID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 2 else { return nil }
    self.init(
      node: node, name: record.text(), address: record.text(),
      incarnation: Incarnation(record.number()), promotes: record.flag())
    let replaces = record.number()
    self.replaces = replaces == 0 ? nil : NodeID(replaces)
    isGone = record.flag()
    since = record.time()
    if record.isDamaged { return nil }
  }
}

/// Stores a member's record, which holds everything about it except its vote, or removes the
/// member.
public struct MemberCommand: Hashable, Sendable {
  public var member: MemberRecord
  public var isRemoved: Bool

  public init(_ member: MemberRecord, isRemoved: Bool = false) {
    self.member = member
    self.isRemoved = isRemoved
  }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(2)
    record.number(member.node.rawValue)
    record.text(member.name)
    record.text(member.address)
    record.number(member.incarnation.rawValue)
    record.flag(member.promotes)
    record.number(member.replaces?.rawValue ?? 0)
    record.flag(member.isGone)
    record.flag(isRemoved)
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid encoding of this command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 2 else { return nil }
    member = MemberRecord(
      node: NodeID(record.number()), name: record.text(), address: record.text(),
      incarnation: Incarnation(record.number()), promotes: record.flag())
    let replaces = record.number()
    member.replaces = replaces == 0 ? nil : NodeID(replaces)
    member.isGone = record.flag()
    isRemoved = record.flag()
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
