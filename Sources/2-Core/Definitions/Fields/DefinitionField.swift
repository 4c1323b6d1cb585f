package import Messages

/// Describes a field that clients can set in a job or a schedule. Update masks, comparisons,
/// manifests and deploys are all implemented as loops over a table of these descriptions.
package struct DefinitionField<Message: WireMessage>: Sendable {
  /// The path as it is written in an update mask, such as `retry.delay`.
  package let path: String
  /// The first machine version in which an update mask may name the field.
  package let since: MachineVersion
  package let copy: @Sendable (_ from: Message, _ to: inout Message) -> Void
  let isSame: @Sendable (Message, Message) -> Bool
  /// Throws a refusal if the value is invalid. `field` is the value's path in the request.
  var check: @Sendable (Message, _ field: String) throws(Refusal) -> Void = { _, _ in }
  package var manifest: InManifest?

  /// The location of the field in a manifest.
  package struct InManifest: Sendable {
    /// The keys of the enclosing objects, outermost first.
    let objects: [String]
    package let key: ManifestKey
    /// Reads the value into the message. Changes nothing if the innermost object lacks the key.
    let read: @Sendable (ManifestObject, inout Message) throws(Refusal) -> Void
  }

  /// Whether the field belongs to the message itself rather than to a nested message.
  package var isTopLevel: Bool { !path.utf8.contains(UInt8(ascii: ".")) }

  func contains(_ other: Self) -> Bool { other.path.utf8.starts(with: "\(path).".utf8) }
}

extension DefinitionField {
  package init<Value: Equatable & Sendable>(
    _ path: String, _ member: any WritableKeyPath<Message, Value> & Sendable,
    since: MachineVersion = .v12, manifest: ManifestEntry<Value>? = nil,
    check: (@Sendable (Value, _ field: String) throws(Refusal) -> Void)? = nil
  ) {
    self.init(
      path: path, since: since, copy: { $1[keyPath: member] = $0[keyPath: member] },
      isSame: { $0[keyPath: member] == $1[keyPath: member] })
    if let check {
      self.check = { message, field throws(Refusal) in try check(message[keyPath: member], field) }
    }
    guard let manifest else { return }
    self.manifest = InManifest(objects: manifest.objects, key: manifest.key) {
      object, message throws(Refusal) in
      guard object.has(manifest.key.name),
        let value = try manifest.value.read(object, manifest.key.name)
      else { return }
      message[keyPath: member] = value
    }
  }
}

/// The updatable fields of one kind of definition, such as a job or a schedule.
package struct FieldTable<Message: WireMessage>: Sendable {
  /// The fields, in the order in which responses list them.
  package let fields: [DefinitionField<Message>]
  /// The fields that have no nested fields.
  let leaves: [DefinitionField<Message>]

  package init(_ fields: [DefinitionField<Message>]) {
    self.fields = fields
    leaves = fields.filter { field in !fields.contains { field.contains($0) } }
  }

  /// Returns `base` with the fields in `mask` copied from `new`, or all of `new` if the mask is
  /// empty.
  /// - Parameter keys: the paths that identify the record, and therefore never change.
  package func merge(
    _ base: Message, _ new: Message, _ mask: [String], keys: [String],
    of kind: Refusal.ResourceKind, at version: UInt32
  ) throws(Refusal) -> Message {
    if mask.isEmpty { return new }
    var merged = base
    for path in mask where !keys.contains(path) {
      guard let field = fields.first(where: { $0.path == path && version >= $0.since }) else {
        throw .notUpdatable(kind, path: path)
      }
      field.copy(new, &merged)
    }
    return merged
  }

  /// Returns `current` with every value that changed from `base` to `new`. All other values are
  /// kept, because an operator may have changed them.
  package func deploy(_ new: Message, over current: Message, since base: Message) -> Message {
    var merged = current
    for field in leaves where !field.isSame(new, base) { field.copy(new, &merged) }
    return merged
  }

  /// Returns the paths of the top-level fields in which two definitions differ.
  package func differences(_ left: Message, _ right: Message, at version: UInt32) -> [String] {
    fields.filter { $0.isTopLevel && version >= $0.since && !$0.isSame(left, right) }.map(\.path)
  }

  /// Like `differences`, but an absent message equals an empty one.
  package func differencesInValues(_ left: Message, _ right: Message) -> [String] {
    let differing = leaves.filter { !$0.isSame(left, right) }
    return fields.filter { field in
      field.isTopLevel && differing.contains { $0.path == field.path || field.contains($0) }
    }.map(\.path)
  }

  package func check(_ message: Message, _ path: String, at version: UInt32) throws(Refusal) {
    for field in fields where version >= field.since {
      try field.check(message, "\(path).\(field.path)")
    }
  }

  /// Returns the keys of the manifest object at the path `objects`.
  func manifestKeys(in objects: [String]) -> [ManifestKey] {
    fields.compactMap { $0.manifest?.objects == objects ? $0.manifest?.key : nil }
  }
}

extension Optional where Wrapped: WireMessage {
  /// The message, or an empty message if it is nil. Lets a key path pass through an optional
  /// message.
  package var orEmpty: Wrapped {
    get { self ?? Wrapped() }
    set { self = newValue }
  }
}
