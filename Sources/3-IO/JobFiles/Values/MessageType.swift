internal import MessageSchema
package import Messages

/// A view of a message of `Schema.api`: the fields that a request may set, by the kind of value that
/// people type for them.
package struct MessageType: Sendable {
  package struct Field: Sendable {
    package enum Kind: Hashable, Sendable {
      case bool, text, texts, json, duration, time, labels
      case number(max: UInt64)
      /// A number of bytes.
      case size
      /// An enum with its supported values, by their names in the proto.
      case choice([Choice])
      /// A list of enum values, which is stored as `texts` with their words.
      case choices([Choice])
      /// A list of small numbers, which is stored as `texts` with their digits.
      case numbers
      case message(String)
      case list(of: String)
      /// A type that is not used by any field with a flag.
      case other
    }

    package struct Choice: Hashable, Sendable {
      package var name: String
      package var number: UInt64
    }

    package var name: String
    package var jsonName: String
    package var number: Int
    package var kind: Kind
    /// The index of the field's `oneof`. Such a field distinguishes zero from absent.
    package var oneof: Int?
  }

  /// A field that holds a value, at any depth.
  package struct Leaf: Sendable {
    /// The path as in an update mask, such as `retry.max_delay`.
    package var path: String
    package var field: Field
  }

  /// The fields that are supported and not output-only.
  package private(set) var fields: [Field] = []
  package let name: String
  /// Both names of each remaining field.
  private(set) var unwritable: Set<String> = []

  package init(_ message: (some WireMessage).Type) { self.init(named: message.typeName) }

  package init(named name: String) {
    guard let index = Schema.api.index(of: name) else {
      preconditionFailure("unknown message \(name)")
    }
    self = MessageType.all[index]
  }

  /// Returns what to use instead of a deleted field, or nil if the key names none.
  func replacement(forDeleted key: String) -> String? {
    Schema.api[name]?.replacement(forDeleted: key)
  }

  private static let all = LazyTable(count: Schema.api.messages.count) {
    MessageType(declared: Schema.api.messages[$0])
  }

  private init(declared: MessageSchema.MessageType) {
    name = declared.name
    for field in declared.declaredFields {
      guard field.isWritable else {
        unwritable.formUnion([field.name, field.jsonName])
        continue
      }
      fields.append(
        Field(
          name: field.name, jsonName: field.jsonName, number: field.number,
          kind: MessageType.kind(of: field), oneof: field.options.group))
    }
  }

  package var leaves: [Leaf] {
    fields.flatMap { field -> [Leaf] in
      guard case .message(let name) = field.kind else {
        return [Leaf(path: field.name, field: field)]
      }
      return MessageType(named: name).leaves.map {
        Leaf(path: "\(field.name).\($0.path)", field: $0.field)
      }
    }
  }

  /// Returns the field at a path, or nil if a request cannot set it.
  package subscript(path: String) -> Field? {
    let parts = path.split(separator: ".", maxSplits: 1)
    let first = String(parts.first ?? "")
    guard let field = fields.first(where: { $0.name == first }) else { return nil }
    guard parts.count == 2 else { return field }
    guard case .message(let name) = field.kind else { return nil }
    return MessageType(named: name)[String(parts[1])]
  }

  private static func kind(of field: MessageSchema.Field) -> Field.Kind {
    let isList = field.options.isRepeated
    if let name = Schema.api.typeName(of: field) {
      return isList ? .list(of: name) : .message(name)
    }
    if let values = Schema.api.enumType(of: field)?.writableValues {
      let choices = values.map { Field.Choice(name: $0.name, number: UInt64($0.number)) }
      return isList ? .choices(choices) : .choice(choices)
    }
    switch (field.kind, isList) {
    case (.string, true): return .texts
    case (.int32, true): return .numbers
    case (.string, false): return .text
    case (.bool, false): return .bool
    case (.uint32, false): return .number(max: UInt64(UInt32.max))
    case (.uint64, false): return field.options.isSize ? .size : .number(max: .max)
    case (.json, false): return .json
    case (.duration, false): return .duration
    case (.timestamp, false): return .time
    case (.map, false): return .labels
    default: return .other
    }
  }
}
