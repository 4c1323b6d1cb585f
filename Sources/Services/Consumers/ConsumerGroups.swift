internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// The groups of the consumers that calls wait for at this node, while it leads.
final class ConsumerGroups {
  private let node: Node
  private var groups: [RecordID: ConsumerGroup] = [:]

  static let busy = Failure(
    .resourceExhausted, .quotaExceeded,
    "too many calls wait for events, and a consumer serves up to \(ConsumerGroup.maxMembers): close some",
    retryAfter: .seconds(1))
  private static let leaderChanged = Failure(
    .unavailable, .leaderChanged, "this node has stopped leading: ask again",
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

  /// Throws unless the member may have the consumer's events from this node.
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
