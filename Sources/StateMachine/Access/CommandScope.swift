import Messages
import Units

/// The records that a command touches, as they are before it and as they would be after it.
/// Permission is checked for each, and the audit event names them.
struct CommandScope {
  struct Item {
    var kind: Refusal.ResourceKind
    /// As the request has it.
    var name: String
    var target: AccessTarget
    /// Whether the request takes it to exist. Who may not see it is then told that it does not.
    var isLookedUp = true
    /// If it needs another role than the command.
    var role: Access.Role?
  }

  var items: [Item]
  /// For the audit event; nil if the command gets none.
  var subject: String?

  init(_ items: [Item], subject: String?) {
    self.items = items
    self.subject = subject
  }

  /// The subject is the names of the first items.
  init(_ items: [Item]) {
    var names: [String] = []
    for item in items where names.count <= 3 {
      let name = item.kind == .job && !item.target.name.isEmpty ? item.target.name : item.name
      if !name.isEmpty, !names.contains(name) { names.append(names.count < 3 ? name : "…") }
    }
    self.init(items, subject: names.count == 1 ? names[0] : names.joined(separator: ", "))
  }

  /// With further items, which the subject does not name.
  func adding(_ more: [Item]) -> CommandScope { CommandScope(items + more, subject: subject) }

  /// Of a command that no narrowed binding permits.
  static func cluster(_ subject: String = "") -> CommandScope {
    CommandScope(
      [Item(kind: .settings, name: "", target: .cluster, isLookedUp: false)], subject: subject)
  }
}
