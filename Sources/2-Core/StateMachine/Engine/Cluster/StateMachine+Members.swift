import Definitions
import Units

extension StateMachine {
  mutating func setMember(_ command: MemberCommand, _ output: inout ApplyOutput) -> CommandOutcome {
    var member = command.member
    let known = members.firstIndex { $0.node == member.node }
    let wasAnnounced = known.map { members[$0].isAnnounced } ?? false
    if command.isRemoved {
      guard let known else { return .success([]) }
      // The newest member's record is kept, so that its node id is never reused.
      guard known < members.count - 1 else {
        return .refused(.newestMember(member.node))
      }
      members.remove(at: known)
      output.delete(Keys.key(.member, member.node.rawValue))
    } else {
      member.since = known.map { members[$0].since } ?? time
      guard known == nil || known.map({ members[$0] }) != member else { return .success([]) }
      guard members.count < 1_000 || known != nil else {
        return .refused(.quota(.member, count: members.count))
      }
      if let known {
        members[known] = member
      } else {
        let index = members.firstIndex { member.node < $0.node } ?? members.endIndex
        members.insert(member, at: index)
      }
      output.put(Keys.key(.member, member.node.rawValue), member.encoded())
      if member.isGone { revokeKey(of: member, &output) }
    }
    // Deleting the record of a node that left long ago publishes no event.
    if command.isRemoved && !member.isAnnounced { return .success([]) }
    var text = JSONText()
    text.member("node", member.node.description)
    text.member("name", member.name)
    text.member("address", member.address)
    let isNew = known == nil || wasAnnounced && !member.isAnnounced
    announce(
      command.isRemoved || member.isGone
        ? "node.removed"
        : isNew ? member.isAnnounced ? "node.announced" : "node.added" : "node.updated",
      key: member.name, text, &output)
    return .success([])
  }
}
