public import Units

/// A marker in the log: after this entry every node compares its state with that of the others.
public struct CheckCommand: Hashable, Sendable {
  /// Whether the nodes compare the full contents of their stores, and not only the digest of
  /// applied entries.
  public var isFull: Bool

  public init(isFull: Bool) { self.isFull = isFull }

  public func encoded() -> Bytes { [1, isFull ? 1 : 0] }

  /// Returns nil if the bytes are not a valid encoding of this command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    guard bytes.count == 2, bytes.first == 1 else { return nil }
    isFull = bytes.last == 1
  }
}
