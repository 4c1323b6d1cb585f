import Definitions
import Messages

/// The records that a command touches, both as they are before it and as they would be after it.
/// Permission is checked for each record, and the audit event names them.
package struct CommandScope {
  struct Item {
    var kind: Refusal.ResourceKind
    /// The name as given in the request.
    var name: String
    var target: AccessTarget
    /// Whether the request expects the record to exist. If so, a caller that may not see the record
    /// gets "not found" instead of "permission denied".
    var isLookedUp = true
    /// The role needed for this item, if it differs from the command's role.
    var role: Access.Role?
    var rule: Denial.Rule?
    /// Whether the operators of the target's team need no higher role.
    var isOpenToTeam = false

    static func changing(module: String) -> Item {
      Item(kind: .module, name: module, target: AccessTarget(module: module), isLookedUp: false)
    }
  }

  var items: [Item]
  /// The subject of the audit event, or nil if the command is not audited.
  var subject: String?

  init(_ items: [Item], subject: String?) {
    self.items = items
    self.subject = subject
  }

  /// Uses the names of the first three items as the subject.
  init(_ items: [Item]) {
    var names: [String] = []
    for item in items where names.count <= 3 {
      let name = item.kind == .job && !item.target.name.isEmpty ? item.target.name : item.name
      if !name.isEmpty, !names.contains(name) { names.append(names.count < 3 ? name : "…") }
    }
    self.init(items, subject: names.count == 1 ? names[0] : names.joined(separator: ", "))
  }

  /// Returns the scope with additional items, which the subject does not name.
  func adding(_ more: [Item]) -> CommandScope { CommandScope(items + more, subject: subject) }

  /// The scope of a cluster-wide command, which no narrowed binding permits.
  static func cluster(_ subject: String = "") -> CommandScope {
    CommandScope(
      [Item(kind: .settings, name: "", target: .cluster, isLookedUp: false)], subject: subject)
  }
}
