/// How full a node's disk is.
public enum DiskLevel: UInt8, Hashable, Sendable, Comparable, CaseIterable {
  case normal = 0
  /// Free space is below the low threshold, so requests that grow the state are rejected.
  case low = 1
  /// Free space is below the critical threshold, so every command is rejected. Reads, votes and the
  /// compaction of the log and state continue.
  case critical = 2

  public static func < (left: DiskLevel, right: DiskLevel) -> Bool {
    left.rawValue < right.rawValue
  }
}
