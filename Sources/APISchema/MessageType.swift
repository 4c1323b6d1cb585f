package import Units

/// A field of a message, as its descriptor declares it.
package final class Field: Sendable {
  package enum Kind: Hashable, Sendable {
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

    package var wireType: UInt64 {
      switch self {
      case .bool, .int32, .uint32, .int64, .uint64, .enumeration: 0
      case .fixed64: 1
      case .fixed32: 5
      case .string, .bytes, .json, .timestamp, .duration, .mask, .map, .message: 2
      }
    }
  }

  package struct Options: Sendable {
    package var isRepeated = false
    package var isSealed = false
    package var isOutputOnly = false
    /// The index of its `oneof`.
    package var group: Int?
    /// The number of the field whose value says whether this one holds JSON.
    package var contentType: Int?
    /// Whether a JSON null is the field's value, and not its absence.
    package var holdsNull = false
    /// Whether a default that the caller wrote is sent, because the node answers it with a warning.
    package var sendsDefault = false
    /// Whether it has the option `since`, without which no write acts on it.
    package var hasSince = false
    package var isDeprecated = false
    /// Whether the field is a number of bytes.
    package var isSize = false
    /// The placeholder for the value of the field's flag.
    package var valueName: String?
    // `FieldInfo` adds the defaults of these options.
    var label: String?
    var flag: String?
    var clearFlag: String?
    var fieldGroup: String?
    var hasNoFlag = false
  }

  package let name: String
  package let jsonName: String
  package let number: Int
  package let kind: Kind
  package let options: Options
  /// `"jsonName":`
  package let key: Bytes

  init(name: String, jsonName: String, number: Int, kind: Kind, options: Options) {
    self.name = name
    self.jsonName = jsonName
    self.number = number
    self.kind = kind
    self.options = options
    key = Bytes("\"\(jsonName)\":".utf8)
  }

  /// Whether a request may set the field.
  package var isWritable: Bool { options.hasSince && !options.isOutputOnly }

  /// Whether a zero or an empty value differs from an absent one.
  package var hasPresence: Bool {
    switch kind {
    case .timestamp, .duration, .message: true
    default: options.isRepeated || options.group != nil || options.sendsDefault
    }
  }
}

/// A name by which JSON, a path or a query may refer to a field.
package final class Spelling: Sendable {
  package let name: String
  /// The messages that contain the field, from the outermost one; empty for a message's own field.
  package let parents: [Field]
  package let field: Field
  /// Whether a duration is written as a number of milliseconds.
  package let isMilliseconds: Bool
  /// `"name":`
  package let key: Bytes

  package init(_ name: String, parents: [Field] = [], field: Field, isMilliseconds: Bool = false) {
    self.name = name
    self.parents = parents
    self.field = field
    self.isMilliseconds = isMilliseconds
    key = Bytes("\"\(name)\":".utf8)
  }
}

package final class MessageType: Sendable {
  /// `carillon.v1.Job`
  package let name: String
  /// In the order of their numbers.
  package let fields: [Field]
  /// In the order of their declarations.
  package let declaredFields: [Field]
  /// The short names of `ShortNames`.
  package let aliases: [Spelling]
  /// By JSON name, name in the proto, and short name.
  package let spellings: [String: Spelling]
  /// The list of a page, which answers show even when it is empty.
  package let pageItems: Field?
  /// Whether clients read it, change it and write it back; see `ReadValues`.
  package let hasReadValues: Bool
  /// By number: the fields that answers show under their own names.
  package let shown: [Field?]

  init(name: String, fields: [Field], aliases: [Spelling]) {
    declaredFields = fields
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
  package subscript(name: String) -> Field? { fields.first { $0.name == name } }

  /// `Job`, `Execution.State`
  package var shortName: String { Schema.shortName(name) }
}

package struct EnumType: Sendable {
  package var name: String
  package var values: [(name: String, number: Int32)]
  /// The values besides the default that lack the option `value_since`.
  package var valuesWithoutSince: [String]
  package var deprecatedValues: [String]
  /// The option `value_label`, by the value's name.
  var labels: [String: String] = [:]

  /// The values besides the default that a request may set.
  package var writableValues: [(name: String, number: Int32)] {
    values.filter { $0.number != 0 && !valuesWithoutSince.contains($0.name) }
  }
}
