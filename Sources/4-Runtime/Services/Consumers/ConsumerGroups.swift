internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// The leader's consumer groups: one for each consumer that has waiting calls.
final class ConsumerGroups {
  private let node: Node
  private var groups: [RecordID: ConsumerGroup] = [:]

  static let busy = Failure(
    .resourceExhausted, .quotaExceeded,
    """
    too many clients are waiting for events (the limit is \(ConsumerGroup.maxMembers) per \
    consumer): close some, or try again later
    """,
    retryAfter: .seconds(1))
  private static let leaderChanged = Failure(
    .unavailable, .leaderChanged, "this node is no longer the leader: try again",
    retryAfter: .milliseconds(20))

  init(_ node: Node) {
    self.node = node
    node.onChange { [weak self] in self?.endUnlessLeading() }
  }

  var count: Int { groups.count }

  func join(_ member: any GroupMember, consumer name: String) throws(Failure) -> ConsumerGroup {
    let id = try consumer(name, for: member)
    let group =
      if let group = groups[id] { group } else {
        try ConsumerGroup(id, named: name, node, in: self)
      }
    groups[id] = group
    try group.add(member)
    return group
  }

  func remove(_ id: RecordID) { groups[id] = nil }

  /// Returns the consumer's ID. Throws unless the member may receive the consumer's events from
  /// this node.
  func consumer(_ name: String, for member: any GroupMember) throws(Failure) -> RecordID {
    if let refusal = member.call.refusal { throw refusal }
    let (principal, method) = (member.call.requester.principal.name, String(member.method.name))
    guard node.isLeading,
      let found = node.readMachine({ $0.consumer(name, for: principal, method: method) })
    else { throw ConsumerGroups.leaderChanged }
    return try found.mapError(\.clientFailure).get()
  }

  private func endUnlessLeading() {
    guard !node.isLeading || !node.isServing else { return }
    for group in Array(groups.values) { group.failAll(ConsumerGroups.leaderChanged) }
  }
}
