/// The term and vote of a node. They must be durable before a message that depends on them is sent
/// (Raft thesis, section 3.8).
public struct HardState: Hashable, Sendable {
  public var term: Term
  /// The candidate that this node voted for in `term`.
  public var vote: NodeID?

  public init(term: Term = .zero, vote: NodeID? = nil) {
    self.term = term
    self.vote = vote
  }
}
