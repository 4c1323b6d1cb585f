package import Units

/// A field of a message, as its descriptor declares it.
package final class Field: Sendable {
  package enum Kind: Hashable, Sendable {
    case bool, int32, uint32, fixed32, int64, uint64, fixed64
    case string, bytes
    /// A `bytes` field with the option `json`.
    case json
    case timestamp, duration, mask
    /// A `map<string, string>`.
    case map
    /// An enum. The associated value is its index in `Schema.enums`.
    case enumeration(Int)
    /// A message. The associated value is its index in `Schema.messages`.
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
    /// The index of the `oneof` that contains the field.
    package var group: Int?
    /// The number of the content type field that determines whether this field holds JSON.
    package var contentType: Int?
    /// Whether a JSON null is a value of the field, instead of meaning that the field is absent.
    package var holdsNull = false
    /// Whether an explicit default value is sent to the node, so that the node can warn about it.
    package var sendsDefault = false
    /// Whether the field has the option `not_stored`, which means that no write acts on it.
    package var isNotStored = false
    /// Whether the field has the option `until`. It is declared only for the apply of an earlier
    /// machine version, so nothing offers it to people.
    package var isDeleted = false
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
  /// The encoded JSON key with its quotes and colon, such as `"jobVersion":`.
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
  package var isWritable: Bool {
    !options.isNotStored && !options.isOutputOnly && !options.isDeleted
  }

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
  /// The fields that lead to this field, outermost first. It is empty for a message's own field.
  package let parents: [Field]
  package let field: Field
  /// Whether a duration is written as a number of milliseconds.
  package let isMilliseconds: Bool
  /// The encoded JSON key with its quotes and colon.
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
  /// The full name, such as `carillon.v1.Job`.
  package let name: String
  /// The fields, ordered by number.
  package let fields: [Field]
  /// The fields, in the order of their declarations.
  package let declaredFields: [Field]
  /// The alternative field names that `ShortNames` defines.
  package let aliases: [Spelling]
  /// Maps each JSON name, proto name and short name to its field.
  package let spellings: [String: Spelling]
  /// The list field of a paginated response. Responses include it even when it is empty.
  package let pageItems: Field?
  /// Whether clients read, modify and write back this message. See `ReadValues`.
  package let hasReadValues: Bool
  /// The fields that responses show under their own names, indexed by field number.
  package let shown: [Field?]
  /// The index of each field in `declaredFields`, indexed by field number.
  package let declarationOrder: [Int?]

  init(name: String, fields: [Field], aliases: [Spelling]) {
    declaredFields = fields
    var order = [Int?](repeating: nil, count: (fields.map(\.number).max() ?? 0) + 1)
    for (index, field) in fields.enumerated() { order[field.number] = index }
    declarationOrder = order
    let fields = fields.sorted { $0.number < $1.number }
    var spellings: [String: Spelling] = [:]
    var shown = [Field?](repeating: nil, count: order.count)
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

  /// Returns the field that has this name in the proto.
  package subscript(name: String) -> Field? { fields.first { $0.name == name } }

  /// Returns what to use instead of a deleted field, in whole sentences, or nil if `key` is not the
  /// proto name or the JSON name of a deleted field.
  package func replacement(forDeleted key: String) -> String? {
    guard let field = spellings[key]?.field, field.options.isDeleted else { return nil }
    return Comments.paragraphs(on: "\(name).\(field.name)").first
  }

  /// The name without its package, such as `Job` or `Execution.State`.
  package var shortName: String { Schema.shortName(name) }
}

package struct EnumType: Sendable {
  package var name: String
  package var values: [(name: String, number: Int32)]
  /// The values that have the option `value_not_stored`.
  package var unsupportedValues: [String]
  /// The values that have the option `value_until`.
  package var deletedValues: [String]
  /// Maps a value's name to its option `value_label`.
  var labels: [String: String] = [:]

  /// The non-default values that a request may set.
  package var writableValues: [(name: String, number: Int32)] {
    values.filter {
      $0.number != 0 && !unsupportedValues.contains($0.name) && !deletedValues.contains($0.name)
    }
  }
}
