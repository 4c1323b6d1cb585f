import MessageSchema
import Messages

/// The JSON Schemas of the messages that the routes use. Each message has one schema for responses,
/// and one named `…Input` for requests, which also accepts null and both forms of a 64-bit number.
struct SchemaCatalog {
  enum Use { case body, parameter, answer }

  private let schema: Schema
  private var made: [String: JSON] = [:]
  /// The messages that occur in write requests. Only in these does a node reject unsupported values.
  private var written: Set<String> = []

  init(_ schema: Schema, routes: [Route]) {
    self.schema = schema
    var pending = routes.filter { $0.method.since != nil }.map(\.request)
    while let type = pending.popLast() {
      guard written.insert(type.name).inserted else { continue }
      pending += type.fields.filter(\.isWritable).compactMap(schema.type)
    }
  }

  var members: [JSON.Member] {
    made.sorted { $0.key < $1.key }.map { JSON.Member($0.key, $0.value) }
  }

  func comment(on name: String) -> JSON? {
    let paragraphs = Comments.paragraphs(on: name)
    return paragraphs.isEmpty ? nil : .string(paragraphs.joined(separator: " "))
  }

  /// Adds a field's description to its schema, with a note if the node rejects the field or some of
  /// its values.
  func describe(_ value: JSON, as field: Field, of type: MessageType, _ text: JSON?) -> JSON {
    guard written.contains(type.name) else { return value.adding(["description": text]) }
    guard case .enumeration(let index) = field.kind,
      case let names = schema.enums[index].unsupportedValues, !names.isEmpty
    else { return value.adding(["description": text]) }
    let note = "Unsupported values: \(names.joined(separator: ", "))."
    return value.adding([
      "description": .string([text?.text, note].compactMap { $0 }.joined(separator: " "))
    ])
  }

  /// Marks fields as required. A field that has a short name is required only if the short name is
  /// absent, which needs a conditional schema.
  static func requiring(_ fields: [Field], of type: MessageType, in object: JSON) -> JSON {
    func alias(_ field: Field) -> Spelling? {
      type.aliases.first { $0.parents.first ?? $0.field === field }
    }
    let plain = fields.filter { alias($0) == nil }.map(\.jsonName)
    let object = object.adding(["required": plain.isEmpty ? nil : .strings(plain)])
    let aliased = fields.filter { alias($0) != nil }
    guard !aliased.isEmpty else { return object }
    return object.adding([
      "if": .of(["not": .of(["required": .strings(aliased.compactMap { alias($0)?.name })])]),
      "then": .of(["required": .strings(aliased.map(\.jsonName))]),
    ])
  }

  /// Returns the schema of one line of a stream: a response with its position, an empty heartbeat,
  /// or an error.
  mutating func line(of route: Route) -> JSON {
    let name = route.response.shortName + "Line"
    let addsPosition = route.hasPositions && route.response["position"] == nil
    let own = object(route.response, .answer)["properties"] ?? .of([:])
    let properties = own.adding([
      "position": addsPosition ? .of(["type": .string("string")]) : nil,
      "error": SharedParts.error["properties"]?["error"],
    ])
    made[name] = .of(["type": .string("object"), "properties": properties])
    return .reference("schemas", name)
  }

  mutating func reference(to type: MessageType, _ use: Use) -> JSON {
    let name = type.shortName + (use == .answer ? "" : "Input")
    if made[name] == nil {
      // Insert a placeholder first, because a message may contain itself.
      made[name] = .null
      let definition = object(type, use)
      made[name] = definition
    }
    return .reference("schemas", name)
  }

  /// - Parameter omitted: The fields that are taken from the path.
  mutating func object(_ type: MessageType, _ use: Use, without omitted: [Field] = []) -> JSON {
    var properties: [JSON.Member] = []
    for field in type.fields where !omitted.contains(where: { $0 === field }) {
      guard let spelling = type.spellings[field.jsonName], !spelling.isMilliseconds,
        !field.options.isDeleted, use != .answer || !field.options.isSealed
      else { continue }
      let text = comment(on: "\(type.name).\(field.name)")
      properties.append(JSON.Member(field.jsonName, property(spelling, of: type, use, text)))
    }
    for alias in type.aliases {
      let path = (alias.parents + [alias.field]).map(\.jsonName).joined(separator: ".")
      let text = "An alias for `\(path)`" + (alias.isMilliseconds ? ", in milliseconds." : ".")
      let isOwn = alias.name == path
      properties.append(
        JSON.Member(
          alias.name,
          property(alias, of: type, use, .string(isOwn ? "The duration in milliseconds." : text))))
    }
    if type.hasReadValues {
      let text = """
        An opaque value to send back unchanged in an update. It lets the server detect whether \
        you changed a field or its alias.
        """
      let types = use == .answer ? JSON.string("string") : .strings(["string", "null"])
      properties.append(
        JSON.Member(ReadValues.name, .of(["type": types, "description": .string(text)])))
    }
    let object = JSON.of([
      "type": .string("object"), "description": comment(on: type.name),
      "properties": .object(properties),
      "additionalProperties": use == .answer ? nil : .bool(false),
    ])
    let required =
      use == .answer ? type.pageItems.map { [$0] } ?? [] : NodeFacts.requiredFields(of: type)
    return SchemaCatalog.requiring(required, of: type, in: object)
  }

  private mutating func property(
    _ spelling: Spelling, of type: MessageType, _ use: Use, _ description: JSON?
  ) -> JSON {
    var (value, description) = (value(of: spelling, use), description)
    let field = spelling.field
    guard use == .body else { return value.adding(["description": description]) }
    let isRequired = NodeFacts.requiredFields(of: type).contains { $0 === field }
    let alias = type.aliases.first { $0.parents.first ?? $0.field === field }
    if isRequired, let alias, alias !== spelling {
      let note = "Required, unless `\(alias.name)` is given."
      description = .string([note, description?.text].compactMap { $0 }.joined(separator: " "))
    }
    if field.kind != .json, !isRequired || alias != nil {
      value = .of(["anyOf": .array([value, .of(["type": .string("null")])])])
    }
    guard field.options.isOutputOnly else {
      return describe(value, as: field, of: type, description)
    }
    let note = "Output only. A request may send the value back unchanged."
    return value.adding(["description": .string(note)])
  }

  mutating func value(of spelling: Spelling, _ use: Use) -> JSON {
    let element = element(of: spelling, use)
    guard spelling.field.options.isRepeated else { return element }
    return .of(["type": .string("array"), "items": element])
  }

  private mutating func element(of spelling: Spelling, _ use: Use) -> JSON {
    let string = JSON.of(["type": .string("string")])
    switch spelling.field.kind {
    case .bool: return .of(["type": .string("boolean")])
    case .int32: return SchemaCatalog.integer(Int32.min, Int32.max)
    case .uint32, .fixed32: return SchemaCatalog.integer(0, UInt32.max)
    case .int64: return SchemaCatalog.long(Int64.min, Int64.max, use)
    case .uint64, .fixed64: return SchemaCatalog.long(0, UInt64.max, use)
    case .string, .mask: return string
    case .bytes: return string.adding(["format": .string("byte")])
    case .json: return .of([:])
    case .timestamp: return string.adding(["format": .string("date-time")])
    case .duration where spelling.isMilliseconds:
      let maximum = ScalarText.maxDurationSeconds * 1_000
      return SchemaCatalog.integer(use == .answer ? -maximum : 0, maximum)
    case .duration:
      return string.adding([
        "pattern": .string(#"^-?[0-9]+(\.[0-9]+)?s$"#), "maxLength": .whole(24),
      ])
    case .map: return .of(["type": .string("object"), "additionalProperties": string])
    case .enumeration(let index):
      let type = schema.enums[index]
      let name = Schema.shortName(type.name)
      let names = type.values.map(\.name).filter { !type.deletedValues.contains($0) }
      made[name] = string.adding(["enum": .strings(names)])
      return .reference("schemas", name)
    case .message(let index): return reference(to: schema.messages[index], use)
    }
  }

  private static func integer<Value: BinaryInteger>(_ minimum: Value, _ maximum: Value) -> JSON {
    .of(["type": .string("integer"), "minimum": .whole(minimum), "maximum": .whole(maximum)])
  }

  /// Returns the schema of a 64-bit number. Responses use strings, because JavaScript would round
  /// large numbers.
  private static func long<Value: BinaryInteger>(_ minimum: Value, _ maximum: Value, _ use: Use)
    -> JSON
  {
    let text = JSON.of([
      "type": .string("string"), "pattern": .string(minimum < 0 ? "^-?[0-9]+$" : "^[0-9]+$"),
      "maxLength": use == .answer ? .whole(20) : nil,
    ])
    return switch use {
    case .answer: text
    case .parameter: integer(minimum, maximum)
    case .body: .of(["anyOf": .array([text, integer(minimum, maximum)])])
    }
  }
}
