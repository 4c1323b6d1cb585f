/// The nodes that must agree: a majority of the voters and, in a joint configuration, also one of
/// the outgoing voters (thesis, section 4.3). Nodes are identified by their slots in the tracker.
struct Quorum: Equatable, Sendable {
  var voters: [Int]
  var outgoing: [Int]

  init(voters: [Int], outgoing: [Int] = []) {
    self.voters = voters
    self.outgoing = outgoing
  }

  /// Whether the slots for which `agrees` is true form a quorum. An empty set of voters never does.
  func isReached(_ agrees: (Int) -> Bool) -> Bool {
    Quorum.isMajority(of: voters, agrees)
      && (outgoing.isEmpty || Quorum.isMajority(of: outgoing, agrees))
  }

  /// The greatest value that a quorum of slots has reached; nil without voters.
  ///
  /// It counts instead of sorting, which needs no allocation and is as fast for the three to seven
  /// voters of a cluster. O(n²).
  func agreed<Value: Comparable>(_ value: (Int) -> Value) -> Value? {
    guard let incoming = Quorum.agreed(of: voters, value) else { return nil }
    guard let leaving = Quorum.agreed(of: outgoing, value) else { return incoming }
    return min(incoming, leaving)
  }

  private static func isMajority(of slots: [Int], _ agrees: (Int) -> Bool) -> Bool {
    var count = 0
    for slot in slots where agrees(slot) { count += 1 }
    return count > slots.count / 2
  }

  private static func agreed<Value: Comparable>(of slots: [Int], _ value: (Int) -> Value) -> Value?
  {
    var best: Value?
    for slot in slots {
      let candidate = value(slot)
      if let best, candidate <= best { continue }
      if isMajority(of: slots, { value($0) >= candidate }) { best = candidate }
    }
    return best
  }
}
