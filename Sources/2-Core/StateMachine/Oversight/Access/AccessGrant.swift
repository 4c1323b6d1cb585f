public import Messages
import Units

/// The attributes of a record that bindings match against. An attribute that the record lacks is
/// empty.
public struct AccessTarget: Hashable, Sendable {
  var module = ""
  var queue = ""
  var name = ""

  /// The target of records that belong to no module, queue or name. No narrowed binding covers it.
  static let cluster = AccessTarget()
}

/// The permission that one binding gives: a role over the records that match every non-empty list.
public struct AccessGrant: Hashable, Sendable {
  public internal(set) var binding = ""
  public internal(set) var role: Access.Role
  public internal(set) var modules: [String] = []
  public internal(set) var queues: [String] = []
  /// Name patterns, in which `*` matches any text.
  public internal(set) var names: [String] = []
  /// The owner whose jobs a syncer may apply. It is empty for all other roles.
  public internal(set) var owner = ""

  public var isNarrowed: Bool { !(modules.isEmpty && queues.isEmpty && names.isEmpty) }

  func covers(_ target: AccessTarget) -> Bool {
    guard modules.isEmpty || modules.contains(target.module),
      queues.isEmpty || queues.contains(target.queue)
    else { return false }
    return names.isEmpty
      || !target.name.isEmpty && names.contains { Glob.matches($0, target.name) }
  }
}

extension AccessGrant {
  func write(to record: inout RecordWriter) {
    record.text(binding)
    record.number(Int(role.rawValue))
    for list in [modules, queues, names] {
      record.number(list.count)
      for item in list { record.text(item) }
    }
    if role == .syncer { record.text(owner) }
  }

  init(from record: inout RecordReader) {
    binding = record.text()
    role = Access.Role(rawValue: Int32(truncatingIfNeeded: record.number()))
    modules = record.texts()
    queues = record.texts()
    names = record.texts()
    if role == .syncer { owner = record.text() }
  }
}
