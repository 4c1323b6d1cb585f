public import Messages

/// The details of a call that was denied because the principal lacks a role.
public struct Denial: Hashable, Sendable {
  /// A reason for which a call needs more than the usual role of its method.
  public enum Rule: Hashable, Sendable {
    case otherOwner, jobOutsideSet, stepOutsideSet, moduleNotGranted, ownerChange, adminOnlyModule
    case furtherHost, teamSecret, approvedJob
  }

  public var rule: Rule?
  public var principal: String
  public var rights: AccessRights
  /// The name of the API method, such as `DeleteJob`.
  public var method: String
  public var role: Access.Role
  /// The resource for which the role is needed. `name` is empty unless the resource is a single
  /// record.
  public var kind: Refusal.ResourceKind
  public var name: String
  /// The value that a runner chose although the job does not declare it. Empty for the whole payload.
  public var undeclaredValue: String?

  public init(
    _ principal: String, _ rights: AccessRights, method: String, needs role: Access.Role,
    for kind: Refusal.ResourceKind = .settings, named name: String = "", rule: Rule? = nil
  ) {
    self.rule = rule
    self.principal = principal
    self.rights = rights
    self.method = method
    self.role = role
    self.kind = kind
    self.name = name
  }
}
