public import Messages

/// A field's expected type, which decides how plain scalars are read. Quoted scalars and blocks are
/// always strings. The shape of a list applies to its elements.
public enum YAMLShape: Sendable {
  /// Free-form data: `true`, `false` and the numbers of JSON have their types, and the rest is text.
  case any
  /// Text, at any depth.
  case text
  /// Text in which even `null` is a word.
  case word
  /// A boolean, which may also be written as `yes`, `no`, `on` or `off`.
  case flag
  /// A JSON Schema, whose keywords decide.
  case schema
  /// A mapping, with a function that returns the shape of each member.
  case fields(@Sendable (_ key: String, _ mapping: YAMLNode) -> YAMLShape)

  /// - Parameter type: The value of the keyword `type` in the same schema.
  static func keyword(_ key: String, type: JSON?) -> YAMLShape {
    switch key {
    case "type", "required": return .word
    case "title", "description", "pattern", "format", "$comment", "dependentRequired": return .text
    case "default", "const", "enum", "examples":
      var types = [type ?? .null]
      if case .array(let several)? = type { types = several.filter { $0 != .string("null") } }
      return types == [.string("string")] ? .text : types == [.string("boolean")] ? .flag : .any
    case "uniqueItems", "readOnly", "writeOnly", "deprecated", "x-variable": return .flag
    case "properties", "patternProperties", "dependentSchemas", "$defs", "definitions":
      return .fields { _, _ in .schema }
    case "items", "prefixItems", "contains", "additionalProperties", "propertyNames", "allOf",
      "anyOf", "oneOf", "not", "if", "then", "else":
      return .schema
    default: return .any
    }
  }
}

extension YAMLNode {
  /// Converts the value to JSON. A value that does not fit the shape is converted anyway, so that
  /// the reader of the field refuses it in its own words.
  public func json(as shape: YAMLShape) -> JSON {
    switch content {
    case .scalar(let text, let isPlain): return isPlain ? plain(text, as: shape) : .string(text)
    case .list(let items): return .array(items.map { $0.json(as: shape) })
    case .mapping(let members):
      var type: JSON?
      if case .schema = shape { type = self["type"]?.json(as: .word) }
      return .object(
        members.map { member in
          let inner: YAMLShape =
            switch shape {
            case .fields(let field): field(member.key, self)
            // A schema that is pasted as JSON keeps its exact meaning.
            case .schema: member.isKeyPlain ? .keyword(member.key, type: type) : .any
            default: shape
            }
          return JSON.Member(member.key, member.value.json(as: inner))
        })
    }
  }

  private func plain(_ text: String, as shape: YAMLShape) -> JSON {
    if case .word = shape, !text.isEmpty { return .string(text) }
    if isNull { return .null }
    switch (shape, text.lowercased()) {
    case (.text, _): return .string(text)
    case (_, "true"), (.flag, "yes"), (.flag, "on"), (.schema, "yes"): return .bool(true)
    case (_, "false"), (.flag, "no"), (.flag, "off"), (.schema, "no"): return .bool(false)
    default:
      guard text.first?.isLetter == false, case .number? = try? JSON(parsing: text) else {
        return .string(text)
      }
      return .number(text)
    }
  }
}
