/// The index of an entry in the replicated log. The first entry has index 1, and 0 is the position
/// before it.
public struct LogIndex: Hashable, Comparable, Sendable, CustomStringConvertible {
  public var rawValue: UInt64

  public init(_ rawValue: UInt64) { self.rawValue = rawValue }

  @inlinable public static var zero: LogIndex { LogIndex(0) }

  public func next() -> LogIndex { LogIndex(rawValue + 1) }

  /// Returns the index before this one, or zero if this index is zero.
  public func previous() -> LogIndex { LogIndex(rawValue == 0 ? 0 : rawValue - 1) }

  public func advanced(by count: Int) -> LogIndex { LogIndex(rawValue + UInt64(count)) }

  /// Returns the number of entries in `other + 1 ... self`, which is negative if `self` is before
  /// `other`.
  public func distance(from other: LogIndex) -> Int {
    Int(Int64(bitPattern: rawValue &- other.rawValue))
  }

  public static func < (left: LogIndex, right: LogIndex) -> Bool { left.rawValue < right.rawValue }

  public var description: String { "\(rawValue)" }
}
