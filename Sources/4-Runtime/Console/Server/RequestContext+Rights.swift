import Messages

/// Decides which buttons, links and forms to show. Only the node decides whether an action is
/// permitted.
extension RequestContext {
  func may(_ role: Access.Role) -> Bool {
    !identity.accessEnabled || identity.role.covers(role)
      || identity.bindings.contains { $0.role.covers(role) }
  }

  /// Whether a binding gives the runner role itself, and not a higher role that includes it.
  var isRunner: Bool { identity.accessEnabled && identity.bindings.contains { $0.role == .runner } }

  /// Whether the user sees nothing except the jobs to run and their own runs.
  var isOnlyRunner: Bool { isRunner && !may(.viewer) }

  /// Returns the context with only the roles that cover the given record. Pass an empty string for
  /// an attribute that the record lacks, and nil for one that is not known yet.
  func over(module: String? = "", queue: String? = "", name: String? = "") -> RequestContext {
    keeping { $0.covers(module: module, queue: queue, name: name) }
  }

  /// Returns the context with only the roles that cover a team itself, and so its pools and secrets.
  /// Pass nil for a team that is not known yet.
  func over(team: String?) -> RequestContext {
    keeping { !$0.hasLists && (team == nil || $0.team.isEmpty || $0.team == team) }
  }

  private func keeping(_ applies: (Binding) -> Bool) -> RequestContext {
    guard !identity.bindings.isEmpty else { return self }
    var context = self
    context.identity.role = .unspecified
    context.identity.bindings.removeAll { !applies($0) }
    return context
  }

  /// Throws instead of showing a form that the user could fill in but not submit. A form that was posted
  /// is not checked, because the node decides about it and the response must keep the user's input.
  func requireForForm(_ role: Access.Role) throws(Failure) {
    guard purpose == .view, !may(role) else { return }
    throw Failure(
      .permissionDenied, .permissionDenied,
      "this action requires the \(role.name) role for this resource: ask an admin to grant it")
  }

  func over(_ job: Job) -> RequestContext {
    over(module: job.module, queue: job.queue, name: job.name)
  }

  /// The context with only unscoped roles, which actions on the whole cluster require.
  var overCluster: RequestContext { over() }

  /// The teams for which the user has the operator role.
  var ownTeams: [String] {
    Set(identity.bindings.filter { $0.role == .operator && !$0.team.isEmpty }.map(\.team)).sorted()
  }

  /// The role for deleting jobs and modules, and for managing secrets. Within a team, its operators
  /// do not need an admin for that.
  var managerRole: Access.Role { ownTeams.isEmpty ? .admin : .operator }

  var mayManageSecrets: Bool { overCluster.may(.admin) || !over(team: nil).ownTeams.isEmpty }

  /// Whether the navigation links to the teams, which exist only with access control.
  var showsTeams: Bool {
    guard identity.accessEnabled else { return false }
    return overCluster.may(.admin) || keeping { !$0.team.isEmpty && !$0.hasLists }.may(.viewer)
  }

  /// The modules to which the user's actions are limited, or empty if there is no such limit. A team is
  /// represented by the module with its name.
  var ownModules: [String] {
    let lists = identity.bindings.filter { $0.role.covers(.operator) }.map { binding -> [String] in
      binding.modules.isEmpty && !binding.team.isEmpty ? [binding.team] : binding.modules
    }
    return !identity.accessEnabled || lists.contains([]) ? [] : Set(lists.joined()).sorted()
  }

  func link(queue: String) -> HTML {
    over(queue: queue).may(.viewer) ? .link(queue, .queue(queue)) : .text(queue)
  }

  func link(module: String) -> HTML {
    over(module: module).may(.viewer) ? .link(module, .module(module)) : .text(module)
  }

  /// A key that is equal for all users to whom the node shows the same data.
  var rights: String { identity.rightsKey }
}

extension WhoAmIResponse {
  var rightsKey: String {
    guard accessEnabled else { return "" }
    let isPersonal = bindings.contains { !$0.team.isEmpty || $0.hasLists || $0.role == .runner }
    let roles = ([role] + bindings.map(\.role)).map(\.word).sorted()
    guard isPersonal else { return roles.joined(separator: " ") }
    return principal + " " + bindings.map(\.json).joined()
  }
}

extension Binding {
  fileprivate var hasLists: Bool { !(modules.isEmpty && queues.isEmpty && names.isEmpty) }

  func covers(module: String?, queue: String?, name: String?) -> Bool {
    // A module decides the team by itself. Without one, both of the other attributes must be known.
    if !team.isEmpty, let module, !module.isEmpty || (queue != nil && name != nil) {
      let owner = TeamName.owning(module: module, queue: queue ?? "", name: name ?? "")
      if owner != team { return false }
    }
    if let module, !modules.isEmpty, !modules.contains(module) { return false }
    if let queue, !queues.isEmpty, !queues.contains(queue) { return false }
    guard let name, !names.isEmpty else { return true }
    return !name.isEmpty && names.contains { Binding.matches($0, name) }
  }

  /// Matches a pattern in which `*` is a wildcard.
  private static func matches(_ pattern: String, _ name: String) -> Bool {
    var pieces = pattern.split(separator: "*", omittingEmptySubsequences: false)[...]
    guard let first = pieces.popFirst(), let last = pieces.popLast() else { return pattern == name }
    guard name.hasPrefix(first) else { return false }
    var rest = name.dropFirst(first.count)
    for piece in pieces where !piece.isEmpty {
      guard let found = rest.firstRange(of: piece) else { return false }
      rest = rest[found.upperBound...]
    }
    return rest.hasSuffix(last)
  }
}
