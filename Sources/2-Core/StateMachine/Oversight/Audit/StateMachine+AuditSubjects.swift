import Messages
import Units

/// The subjects of the audit events that need more than the names in their scope.
extension StateMachine {
  func subject(token text: String) -> String {
    RecordID(text: text).flatMap { access.token($0) }.map { "\($0.principal) token=\($0.id)" }
      ?? text
  }

  /// Returns an audit subject such as `scope=queues for=7200s`.
  func subject(_ request: FreezeRequest) -> String {
    let scope = request.scope == .queues ? "queues" : request.scope == .schedules ? "schedules" : ""
    let duration = request.untilTime.map { " for=\($0.seconds - time.seconds)s" } ?? ""
    let other = request.scope == .modules ? "modules" : "everything"
    let filter = request.filter.isEmpty ? "" : " \(request.filter.prefix(bytes: 256))"
    return "scope=\(scope.isEmpty ? other : scope)\(duration)\(filter)"
  }

  /// Returns an audit subject such as `night-shift role=operator modules=datacenter`.
  func subject(_ binding: Binding?, holder: String? = nil) -> String {
    guard let binding else { return holder ?? "" }
    var text = "\(binding.principal) role=\(binding.role.name)"
    if binding.role == .syncer, binding.team.isEmpty { text += " owner=\(binding.owner)" }
    if !binding.team.isEmpty { text += " team=\(binding.team)" }
    if let holder, holder != binding.principal { text = "\(holder), \(text)" }
    for (key, list) in [
      ("modules", binding.modules), ("queues", binding.queues), ("names", binding.names),
    ] where !list.isEmpty {
      text += " \(key)=\(list.joined(separator: ","))"
    }
    return text
  }

  /// Returns an audit subject such as `billing operators=alice,bob hosts=db1`.
  func subject(_ team: Team, mask: [String] = []) -> String {
    let lists: KeyValuePairs = [
      "operators": team.operators, "approvers": team.approvers, "viewers": team.viewers,
      "syncers": team.syncers, "hosts": team.hosts, "queues": team.queues, "pools": team.pools,
      "listens": team.listens, "emits": team.emits, "secrets": team.secrets, "jobs": team.jobs,
    ]
    let changed = lists.filter { mask.isEmpty ? !$0.value.isEmpty : mask.contains($0.key) }
    return ([team.name] + changed.map { "\($0)=\($1.joined(separator: ","))" }).joined(
      separator: " ")
  }

  func subject(_ owners: HostOwners) -> String {
    owners.shared ? "shared=true" : "teams=\(owners.teams.joined(separator: ","))"
  }
}
