public import Messages
public import StateMachine

/// The step "may they call this": compares a principal's roles with the one that the proto demands.
/// Whether a role covers the record in question is decided where the record is.
public struct Permission: Sendable {
  let role: Access.Role
  /// Whether the method is about the cluster itself, which no narrowed binding covers.
  public let isClusterWide: Bool
  private let method: String

  public init(_ method: Messages.Method) {
    role = method.role
    self.method = String(method.name)
    // Of the methods that become no command, those for admins are about the cluster.
    isClusterWide = CommandKind(method: method.name)?.has(.clusterWide) ?? (role == .admin)
  }

  /// Why the principal may not call the method; nil if it may.
  public func denial(of principal: String, _ rights: AccessRights) -> Denial? {
    if role == .unspecified || role == .anyone { return nil }
    if isClusterWide ? rights.hasEverywhere(role) : rights.has(role) { return nil }
    return Denial(principal, rights, method: method, needs: role)
  }
}
