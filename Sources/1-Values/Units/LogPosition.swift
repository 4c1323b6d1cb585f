/// A log index together with the term. A term has one leader, and a leader uses an index only once,
/// so the two identify one entry (Raft thesis, section 3.5).
public struct LogPosition: Hashable, Sendable, CustomStringConvertible {
  public var term: Term
  public var index: LogIndex

  public init(term: Term, index: LogIndex) {
    self.term = term
    self.index = index
  }

  /// The position before the first entry.
  public static let zero = LogPosition(term: .zero, index: .zero)

  /// The position as `index/term`, which is the form in scripts and logs.
  public var description: String { "\(index)/\(term)" }
}
