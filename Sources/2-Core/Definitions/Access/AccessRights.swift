public import Messages

/// The rights of a principal: the union of its grants.
public struct AccessRights: Hashable, Sendable {
  public internal(set) var grants: [AccessGrant] = []

  /// The rights of every caller while access control is off.
  public static let all = AccessRights(grants: [AccessGrant(role: .admin)])
  public static let nothing = AccessRights()
  /// The rights of a node's built-in worker.
  package static let node = AccessRights(grants: [AccessGrant(role: .worker)])
  /// The rights of a hook's signer. This principal only calls hooks, and each call is checked
  /// against its route.
  package static let signer = AccessRights(grants: [AccessGrant(role: .publisher)])

  /// Whether any grant gives the role, even if only over some records.
  public func has(_ role: Access.Role) -> Bool { grants.contains { $0.role.covers(role) } }

  /// Whether a grant gives the role over all records and over the cluster itself.
  public func hasEverywhere(_ role: Access.Role) -> Bool {
    grants.contains { $0.role.covers(role) && !$0.isNarrowed }
  }

  /// Whether a grant gives the runner role itself, and not a higher role that includes it.
  public var isRunner: Bool { grants.contains { $0.role == .runner } }

  package var isSyncer: Bool { grants.contains { $0.role == .syncer } }

  public var mayApplyJobs: Bool { isSyncer || has(.operator) }

  /// Whether a grant gives the operator role over a team. Its operators may call some methods of admins.
  public var operatesTeam: Bool { grants.contains { $0.role == .operator && !$0.team.isEmpty } }

  package func operatesTeam(of target: AccessTarget) -> Bool {
    grants.contains { $0.role == .operator && !$0.team.isEmpty && $0.covers(target) }
  }

  /// Returns the teams over which the principal has one of the roles, or nil if there are none or if
  /// it also has such a role elsewhere.
  package func onlyTeams(as roles: [Access.Role]) -> [String]? {
    let teams = Set(grants.filter { roles.contains(where: $0.role.covers) }.map(\.team))
    return teams.isEmpty || teams.contains("") ? nil : teams.sorted()
  }

  package func isRunner(over target: AccessTarget) -> Bool {
    grants.contains { $0.role == .runner && $0.covers(target) }
  }

  /// Returns the first grant that gives the role over a record.
  package func grant(_ role: Access.Role, over target: AccessTarget) -> AccessGrant? {
    grants.first { $0.role.covers(role) && $0.covers(target) }
  }

  package func has(_ role: Access.Role, over target: AccessTarget) -> Bool {
    grant(role, over: target) != nil
  }

  /// Whether the principal's workers may run executions with this queue, module and handler.
  package func serves(queue: String, module: String, handler: String) -> Bool {
    grants.contains { grant in
      // An admin's patterns match job names, so they must not be applied to handler names.
      let name = grant.role == .worker ? handler : ""
      return grant.role.covers(.worker) && (grant.team.isEmpty || !module.isEmpty)
        && grant.covers(AccessTarget(module: module, queue: queue, name: name))
    }
  }

  /// Returns the first grant that lets the principal's workers run anything from a queue.
  package func grant(serving queue: String) -> AccessGrant? {
    grants.first { $0.role.covers(.worker) && ($0.queues.isEmpty || $0.queues.contains(queue)) }
  }

  package init(grants: [AccessGrant] = []) {
    self.grants = grants
  }
}

extension Access.Role {
  /// Returns the role that may call a method of operators, although it may call no other.
  public static func specialist(for method: some StringProtocol) -> Access.Role? {
    switch String(method) {
    case "ApplyJobs", "RecordSync": .syncer
    case "ApproveExecution", "RefuseExecution": .approver
    default: nil
    }
  }

  /// Whether a team's operators may call the method for what the team owns, although it otherwise needs
  /// the admin role or a role for the whole cluster.
  public static func isOpenToTeams(_ method: some StringProtocol) -> Bool {
    switch String(method) {
    case "DeleteJob", "DeleteModule", "CreatePool", "UpdatePool", "DeletePool", "CreateSecret",
      "GetSecret", "ListSecrets", "UpdateSecret", "DeleteSecret":
      true
    default: false
    }
  }
}

/// Principals that need no binding. User-chosen names cannot contain a colon, so they never collide
/// with the prefixed names.
public enum BuiltInPrincipal {
  /// A caller that has presented no valid credentials.
  public static let anonymous = "anonymous"
  package static let nodePrefix = "node:"
  package static let ownerPrefix = "owner:"
  package static let signerPrefix = "signer:"

  /// The principal of a node's built-in worker.
  public static func node(_ name: String) -> String { nodePrefix + name }
  /// The principal of anyone who can write to a node's data directory.
  public static func owner(_ node: String) -> String { ownerPrefix + node }
  /// The principal of anyone who has signed a hook call with this secret.
  public static func signer(_ secret: String) -> String { signerPrefix + secret }
}
