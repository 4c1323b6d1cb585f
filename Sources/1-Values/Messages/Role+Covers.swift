extension Access.Role {
  /// Returns whether this role includes the permissions of `minimum`. Apply depends on this function,
  /// so a change needs a new machine version.
  public func covers(_ minimum: Access.Role) -> Bool {
    switch (self, minimum) {
    // Health checks, reflection and calls between nodes require no role, because callers without
    // credentials must reach them. Nodes verify each other in their handshake.
    case (_, .unspecified), (.admin, _): true
    case (.unspecified, _): false
    case (_, .anyone): true
    case (.operator, .viewer), (.operator, .operator), (.operator, .publisher): true
    case (.viewer, .viewer), (.publisher, .publisher), (.worker, .worker): true
    case (.operator, .runner), (.runner, .runner), (.backup, .backup): true
    case (.operator, .approver), (.approver, .approver), (.approver, .viewer): true
    case (.operator, .reporter), (.reporter, .reporter): true
    case (.syncer, .syncer), (.syncer, .viewer): true
    default: false
    }
  }

  /// The roles that a binding can grant, from the most to the least powerful.
  public static let grantable: [Access.Role] = [
    .admin, .operator, .syncer, .worker, .publisher, .backup, .approver, .runner, .reporter,
    .viewer,
  ]

  /// The role's name in lower case, such as `operator`.
  public var name: String {
    self == .unspecified ? "none" : protoName?.lowercased() ?? "\(rawValue)"
  }
}

extension Method {
  private static let ofRunners: Set<Substring> = [
    "ExecuteJob", "Enqueue", "CancelExecution", "GetJob", "ListJobs", "GetExecution",
    "ListExecutions", "AwaitExecution", "FollowExecution", "ListLogs", "SearchLogs", "GetFlow",
  ]

  /// Whether runners may call the method although they lack its role. The state machine then limits
  /// them to their jobs and their own runs.
  public var admitsRunners: Bool { Method.ofRunners.contains(name) }
}
