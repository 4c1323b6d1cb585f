/// A node's number within its cluster, assigned when it is added and never reused.
public struct NodeID: Hashable, Comparable, Sendable, CustomStringConvertible {
  public var rawValue: UInt64

  public init(_ rawValue: UInt64) { self.rawValue = rawValue }

  public static func < (left: NodeID, right: NodeID) -> Bool { left.rawValue < right.rawValue }

  /// The form that operators see, such as `#2`. It is not `n2`, which may be the name of another
  /// node.
  public var description: String { "#\(rawValue)" }

  /// Parses the form that `description` returns. Returns nil for any other text.
  public init?(text: String) {
    guard text.utf8.first == UInt8(ascii: "#"), let number = UInt64(text.dropFirst()) else {
      return nil
    }
    self.init(number)
  }
}

/// Identifies a Raft group. All state is in `GroupID.main`, but every message contains the ID so
/// that more groups can be added.
public struct GroupID: Hashable, Sendable {
  public var rawValue: UInt32

  public init(_ rawValue: UInt32) { self.rawValue = rawValue }

  public static let main = GroupID(1)
}

/// A random ID that is chosen when a cluster is founded. A node refuses to communicate with the
/// nodes of another cluster.
public struct ClusterID: Hashable, Sendable, CustomStringConvertible {
  public var high: UInt64
  public var low: UInt64

  public init(high: UInt64, low: UInt64) {
    self.high = high
    self.low = low
  }

  public static let none = ClusterID(high: 0, low: 0)

  public var description: String { RecordID(high).text + RecordID(low).text }
}

/// A random ID that is chosen when a data directory is created. A wiped node returns with a new
/// incarnation, and may neither vote nor acknowledge entries under its old node ID.
public struct Incarnation: Hashable, Sendable, CustomStringConvertible {
  public var rawValue: UInt64

  public init(_ rawValue: UInt64) { self.rawValue = rawValue }

  public var description: String { RecordID(rawValue).text }
}
