public import Definitions
public import Messages
import Queries
import StateMachine

/// The authorization step: compares a principal's roles with the role that the proto file requires
/// for the method. Whether a role covers a particular record is checked later, where the record is
/// accessed.
public struct Permission: Sendable {
  let role: Access.Role
  /// Whether the method affects the whole cluster, so that a binding with a limited scope is not
  /// enough.
  public let isClusterWide: Bool
  private let method: String
  private let admitsRunners: Bool

  public init(_ method: Messages.Method) {
    role = method.role
    self.method = String(method.name)
    admitsRunners = method.admitsRunners
    // Among the methods that do not become commands, backups and those that require the admin role
    // are cluster-wide.
    isClusterWide =
      CommandKind(method: method.name)?.has(.clusterWide)
      ?? [.admin, .backup].contains(method.role)
  }

  /// Whether a caller that is denied the method may still validate a request. Apply rejects the rest.
  func admitsCheck(by rights: AccessRights) -> Bool {
    method == "ApplyJobs" && rights.hasEverywhere(.viewer)
  }

  /// Returns the reason why the principal may not call the method, or nil if it may.
  public func denial(of principal: String, _ rights: AccessRights) -> Denial? {
    if role == .unspecified || role == .anyone { return nil }
    if isClusterWide ? rights.hasEverywhere(role) : rights.has(role) { return nil }
    if admitsRunners, rights.isRunner { return nil }
    if let other = Access.Role.specialist(for: method), rights.has(other) { return nil }
    if rights.operatesTeam, Access.Role.isOpenToTeams(method) { return nil }
    return Denial(principal, rights, method: method, needs: role)
  }
}
