/// The number of a Raft term. It only increases, and a term has at most one leader (Raft thesis,
/// section 3.3).
public struct Term: Hashable, Comparable, Sendable, CustomStringConvertible {
  public var rawValue: UInt64

  public init(_ rawValue: UInt64) { self.rawValue = rawValue }

  /// The term before any election; no entry has it.
  @inlinable public static var zero: Term { Term(0) }

  public func next() -> Term { Term(rawValue + 1) }

  public static func < (left: Term, right: Term) -> Bool { left.rawValue < right.rawValue }

  public var description: String { "\(rawValue)" }
}
