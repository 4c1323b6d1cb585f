/// Identifies a call from its input to its response. The caller chooses ids that are unique while
/// the node runs.
public struct CallID: Hashable, Sendable {
  public var rawValue: UInt64
  public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}

/// Identifies a renewal from `ReplicaInput.renew` to `ReplicaEffect.renewed`. Chosen by the caller.
public struct RenewalID: Hashable, Sendable {
  public var rawValue: UInt64
  public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}

/// Identifies a read of the log from `ReplicaEffect.readLog` to `ReplicaInput.logRead`.
public struct LogReadID: Hashable, Sendable {
  public var rawValue: UInt64
  public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}

/// Identifies a read of the store from `ReplicaEffect.read` to `ReplicaInput.storeRead`.
public struct StoreReadID: Hashable, Sendable {
  public var rawValue: UInt64
  public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}

/// Identifies a checkpoint that this node creates. The replica numbers the checkpoints that are
/// streamed to other nodes, and the node numbers those for its own use.
public struct CheckpointID: Hashable, Sendable {
  public var rawValue: UInt64
  public init(_ rawValue: UInt64) { self.rawValue = rawValue }

  /// Returns the id of the node's own checkpoint `number`, which must be below 2^63.
  public static func own(_ number: UInt64) -> CheckpointID { CheckpointID(number | 1 << 63) }

  public var isOwn: Bool { rawValue >> 63 == 1 }
}

/// Identifies a snapshot that another node streams to this one. Chosen by the receiver of the
/// stream.
public struct ReceivedSnapshotID: Hashable, Sendable {
  public var rawValue: UInt64
  public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}
