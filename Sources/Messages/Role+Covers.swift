extension Access.Role {
  /// Whether this role includes `minimum`. Publishers and workers are programs, which get nothing but
  /// their own methods. Apply decides by it, so a change needs a machine version.
  public func covers(_ minimum: Access.Role) -> Bool {
    switch (self, minimum) {
    // Health, reflection and the calls between nodes have no role: who cannot prove anything yet
    // has to reach them. Nodes check each other's handshake.
    case (_, .unspecified), (.admin, _): true
    case (.unspecified, _): false
    case (_, .anyone): true
    case (.operator, .viewer), (.operator, .operator), (.operator, .publisher): true
    case (.viewer, .viewer), (.publisher, .publisher), (.worker, .worker): true
    default: false
    }
  }

  /// The roles that a binding can give, the strongest first.
  public static let grantable: [Access.Role] = [.admin, .operator, .worker, .publisher, .viewer]

  /// `operator`.
  public var name: String {
    self == .unspecified ? "none" : protoName?.lowercased() ?? "\(rawValue)"
  }
}
