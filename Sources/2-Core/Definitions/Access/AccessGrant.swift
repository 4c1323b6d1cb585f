public import Messages
import Units

/// The attributes of a record that bindings match against. An attribute that the record lacks is
/// empty.
public struct AccessTarget: Hashable, Sendable {
  package var module = ""
  package var queue = ""
  package var name = ""
  /// Set for a team and for its pools and secrets, which no other kind of narrowed binding covers.
  package var team = ""

  /// The target of records that belong to no module, queue or name. No narrowed binding covers it.
  package static let cluster = AccessTarget()

  package init(module: String = "", queue: String = "", name: String = "", team: String = "") {
    self.module = module
    self.queue = queue
    self.name = name
    self.team = team
  }
}

/// The permission that one binding gives: a role over the records that match every non-empty list.
public struct AccessGrant: Hashable, Sendable {
  public internal(set) var binding = ""
  public internal(set) var role: Access.Role
  public package(set) var modules: [String] = []
  public internal(set) var queues: [String] = []
  /// Name patterns, in which `*` matches any text.
  public internal(set) var names: [String] = []
  /// The owner whose jobs a syncer may apply. It is empty for all other roles.
  public internal(set) var owner = ""

  public package(set) var team = ""

  public var isNarrowed: Bool { !team.isEmpty || hasLists }
  package var isOverWholeTeam: Bool { !team.isEmpty && !hasLists }
  private var hasLists: Bool { !(modules.isEmpty && queues.isEmpty && names.isEmpty) }

  /// Whether the grant is limited to a team, or to some of its modules.
  package func names(team name: String) -> Bool {
    team == name || modules.contains { TeamName.owning($0) == name }
  }

  package func covers(_ target: AccessTarget) -> Bool {
    if !team.isEmpty, team != target.team,
      team != TeamName.owning(module: target.module, queue: target.queue, name: target.name)
    {
      return false
    }
    guard modules.isEmpty || modules.contains(target.module),
      queues.isEmpty || queues.contains(target.queue)
    else { return false }
    return names.isEmpty
      || !target.name.isEmpty && names.contains { Glob.matches($0, target.name) }
  }

  package init(
    binding: String = "", role: Access.Role, modules: [String] = [], queues: [String] = [],
    names: [String] = [], owner: String = "", team: String = ""
  ) {
    self.binding = binding
    self.role = role
    self.modules = modules
    self.queues = queues
    self.names = names
    self.owner = owner
    self.team = team
  }
}

extension AccessGrant {
  /// The bit in the stored role that indicates that the name of a team follows.
  private static let teamBit: UInt64 = 64

  package func write(to record: inout RecordWriter) {
    record.text(binding)
    record.number(UInt64(role.rawValue) | (team.isEmpty ? 0 : Self.teamBit))
    if !team.isEmpty { record.text(team) }
    for list in [modules, queues, names] {
      record.number(list.count)
      for item in list { record.text(item) }
    }
    if role == .syncer { record.text(owner) }
  }

  package init(from record: inout RecordReader) {
    binding = record.text()
    let stored = record.number()
    role = Access.Role(rawValue: Int32(truncatingIfNeeded: stored & ~Self.teamBit))
    if stored & Self.teamBit != 0 { team = record.text() }
    modules = record.texts()
    queues = record.texts()
    names = record.texts()
    if role == .syncer { owner = record.text() }
  }
}
