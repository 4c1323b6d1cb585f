extension Access.Role {
  /// Returns whether this role includes the permissions of `minimum`. The roles of publishers and
  /// workers include only their own methods. Apply depends on this function, so a change needs a
  /// new machine version.
  public func covers(_ minimum: Access.Role) -> Bool {
    switch (self, minimum) {
    // Health checks, reflection and calls between nodes require no role, because callers without
    // credentials must reach them. Nodes verify each other in their handshake.
    case (_, .unspecified), (.admin, _): true
    case (.unspecified, _): false
    case (_, .anyone): true
    case (.operator, .viewer), (.operator, .operator), (.operator, .publisher): true
    case (.viewer, .viewer), (.publisher, .publisher), (.worker, .worker): true
    default: false
    }
  }

  /// The roles that a binding can grant, from the most to the least powerful.
  public static let grantable: [Access.Role] = [.admin, .operator, .worker, .publisher, .viewer]

  /// The role's name in lower case, such as `operator`.
  public var name: String {
    self == .unspecified ? "none" : protoName?.lowercased() ?? "\(rawValue)"
  }
}
