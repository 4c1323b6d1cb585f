public import Messages

/// All that a principal may do: whatever one of its grants permits.
public struct AccessRights: Hashable, Sendable {
  public internal(set) var grants: [AccessGrant] = []

  /// Of everybody while access control is off.
  public static let all = AccessRights(grants: [AccessGrant(role: .admin)])
  public static let nothing = AccessRights()
  /// Of a node's own worker.
  static let node = AccessRights(grants: [AccessGrant(role: .worker)])
  /// Only calls of hooks are made under such a principal, and each is checked against its route.
  static let signer = AccessRights(grants: [AccessGrant(role: .publisher)])

  /// Whether it has the role over some records.
  public func has(_ role: Access.Role) -> Bool { grants.contains { $0.role.covers(role) } }

  /// Whether it has the role over all records, and over the cluster itself.
  public func hasEverywhere(_ role: Access.Role) -> Bool {
    grants.contains { $0.role.covers(role) && !$0.isNarrowed }
  }

  /// The first grant that gives the role over a record.
  func grant(_ role: Access.Role, over target: AccessTarget) -> AccessGrant? {
    grants.first { $0.role.covers(role) && $0.covers(target) }
  }

  func has(_ role: Access.Role, over target: AccessTarget) -> Bool {
    grant(role, over: target) != nil
  }

  /// Whether its workers may get such executions.
  func serves(queue: String, module: String, handler: String) -> Bool {
    grants.contains { grant in
      // The patterns of an admin are about jobs, and say nothing about handlers.
      let name = grant.role == .worker ? handler : ""
      return grant.role.covers(.worker)
        && grant.covers(AccessTarget(module: module, queue: queue, name: name))
    }
  }

  /// The first grant under which its workers may get anything from a queue.
  func grant(serving queue: String) -> AccessGrant? {
    grants.first { $0.role.covers(.worker) && ($0.queues.isEmpty || $0.queues.contains(queue)) }
  }
}

/// Principals that need no binding. Names that users choose have no colon.
public enum BuiltInPrincipal {
  /// Whoever has shown no valid credentials.
  public static let anonymous = "anonymous"
  static let nodePrefix = "node:"
  static let ownerPrefix = "owner:"
  static let signerPrefix = "signer:"

  /// A node's own worker.
  public static func node(_ name: String) -> String { nodePrefix + name }
  /// Whoever can write to a node's data directory.
  public static func owner(_ node: String) -> String { ownerPrefix + node }
  /// Whoever has signed the call of a hook with this secret.
  public static func signer(_ secret: String) -> String { signerPrefix + secret }
}
