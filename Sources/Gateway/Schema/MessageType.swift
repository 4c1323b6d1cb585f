import Units

/// A field of a message, with what transcoding needs to know about it.
final class Field: Sendable {
  enum Kind: Hashable {
    case bool, int32, uint32, fixed32, int64, uint64, fixed64
    case string, bytes
    /// Bytes with the option `json`.
    case json
    case timestamp, duration, mask
    /// `map<string, string>`
    case map
    /// With the index in `Schema.enums`.
    case enumeration(Int)
    /// With the index in `Schema.messages`.
    case message(Int)

    var wireType: UInt64 {
      switch self {
      case .bool, .int32, .uint32, .int64, .uint64, .enumeration: 0
      case .fixed64: 1
      case .fixed32: 5
      case .string, .bytes, .json, .timestamp, .duration, .mask, .map, .message: 2
      }
    }
  }

  struct Options {
    var isRepeated = false
    var isSealed = false
    var isOutputOnly = false
    /// The index of its `oneof`.
    var group: Int?
    /// The number of the field whose value says whether this one holds JSON.
    var contentType: Int?
    /// Whether a JSON null is the field's value, and not its absence.
    var holdsNull = false
    /// Whether a default that the caller wrote is sent, because the node answers it with a warning.
    var sendsDefault = false
    /// Whether it has the option `since`, without which no write acts on it.
    var hasSince = false
    var isDeprecated = false
  }

  let name: String
  let jsonName: String
  let number: Int
  let kind: Kind
  let options: Options
  /// `"jsonName":`
  let key: Bytes

  init(name: String, jsonName: String, number: Int, kind: Kind, options: Options) {
    self.name = name
    self.jsonName = jsonName
    self.number = number
    self.kind = kind
    self.options = options
    key = Bytes("\"\(jsonName)\":".utf8)
  }

  /// Whether a zero or an empty value differs from an absent one.
  var hasPresence: Bool {
    switch kind {
    case .timestamp, .duration, .message: true
    default: options.isRepeated || options.group != nil || options.sendsDefault
    }
  }
}

/// A name by which JSON, a path or a query may refer to a field.
final class Spelling: Sendable {
  let name: String
  /// The messages that contain the field, from the outermost one; empty for a message's own field.
  let parents: [Field]
  let field: Field
  /// Whether a duration is written as a number of milliseconds.
  let isMilliseconds: Bool
  /// `"name":`
  let key: Bytes

  init(_ name: String, parents: [Field] = [], field: Field, isMilliseconds: Bool = false) {
    self.name = name
    self.parents = parents
    self.field = field
    self.isMilliseconds = isMilliseconds
    key = Bytes("\"\(name)\":".utf8)
  }
}

final class MessageType: Sendable {
  /// `carillon.v1.Job`
  let name: String
  /// In the order of their numbers.
  let fields: [Field]
  /// The short names of `ShortNames`.
  let aliases: [Spelling]
  /// By JSON name, name in the proto, and short name.
  let spellings: [String: Spelling]
  /// The list of a page, which answers show even when it is empty.
  let pageItems: Field?
  /// Whether clients read it, change it and write it back; see `ReadValues`.
  let hasReadValues: Bool
  /// By number: the fields that answers show under their own names.
  let shown: [Field?]

  init(name: String, fields: [Field], aliases: [Spelling]) {
    let fields = fields.sorted { $0.number < $1.number }
    var spellings: [String: Spelling] = [:]
    var shown = [Field?](repeating: nil, count: (fields.last?.number ?? 0) + 1)
    for field in fields {
      for name in [field.name, field.jsonName] { spellings[name] = Spelling(name, field: field) }
      let isReplaced = aliases.contains { $0.name == field.jsonName }
      if !field.options.isSealed, !isReplaced { shown[field.number] = field }
    }
    for alias in aliases { spellings[alias.name] = alias }
    self.name = name
    self.fields = fields
    self.aliases = aliases
    self.spellings = spellings
    self.shown = shown
    hasReadValues = name == "carillon.v1.Job" || name == "carillon.v1.Schedule"
    pageItems = spellings["next_page_token"] == nil ? nil : fields.first { $0.options.isRepeated }
  }

  /// A field by its name in the proto.
  subscript(name: String) -> Field? { fields.first { $0.name == name } }

  /// `Job`, `Execution.State`
  var shortName: String { Schema.shortName(name) }
}

struct EnumType: Sendable {
  var name: String
  var values: [(name: String, number: Int32)]
  /// The values besides the default that lack the option `value_since`.
  var valuesWithoutSince: [String]
  var deprecatedValues: [String]
}
