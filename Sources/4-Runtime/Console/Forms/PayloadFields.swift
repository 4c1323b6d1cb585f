import Masking
import Messages
import Units

/// The form fields for a payload, one for each property in the job's JSON Schema. The fields only
/// build the payload; the node validates it.
struct PayloadFields: Sendable {
  private enum Kind: Sendable {
    case string
    /// The text is JSON: a number, one of the choices, or any value that has no simpler field.
    case json
  }

  private struct Property: Sendable {
    let key: String
    let kind: Kind
    var field: Field
    /// Whether empty text is a value. Otherwise a parameter that the user cleared would get its default.
    var keepsEmpty = false
    /// The value of an empty field, if the page must not contain it and the node does not apply it.
    var hiddenDefault: JSON?
  }

  /// The maximum number of fields. Together with their fingerprints, they must stay below the limit
  /// on a request's parameters.
  private static let maximum = 100

  /// The maximum total size of the properties' schemas with references resolved. Many properties
  /// may refer to the same long list.
  private static let maxBytes = 128 << 10

  private let properties: [Property]
  /// The payload that the fields edit, or nil if they build a new one.
  private let stored: [JSON.Member]?

  var fields: [Field] { properties.map(\.field) }

  /// Returns nil unless the schema describes an object by its properties and is small enough for a
  /// form, and the fields can show every value in `stored`.
  init?(schema bytes: Bytes, stored: [JSON.Member]? = nil) {
    guard let root = try? JSON(parsing: bytes) else { return nil }
    let schema = root.resolvingReference(in: root)
    guard case .object(let members)? = schema["properties"],
      (1...PayloadFields.maximum).contains(members.count),
      members.allSatisfy({ $0.key.utf8.count <= 100 && !$0.key.contains(where: \.isNewline) }),
      (stored ?? []).allSatisfy({ members.value(named: $0.key) != nil })
    else { return nil }
    var required: [JSON] = []
    if case .array(let names)? = schema["required"] { required = names }
    var (properties, room) = ([Property](), PayloadFields.maxBytes)
    let passwords = PasswordSchema(bytes)
    for member in members {
      var schema = member.value.resolvingReference(in: root)
      // The node adds only the defaults of parameters to a stored payload.
      if stored != nil, schema[JobParameters.mark] != .bool(true) {
        schema = .object((schema.objectMembers ?? []).filter { $0.key != "default" })
      }
      room -= schema.encoded.utf8.count
      guard room > 0 else { return nil }
      let isRequired = required.contains(.string(member.key))
      let isPassword = passwords?.marks(member.key) == true || PasswordName(member.key) != nil
      var property = PayloadFields.property(
        member.key, schema, isRequired: isRequired, isPassword: isPassword)
      let given = stored?.value(named: member.key)
      if let given {
        guard let text = property.kind == .string ? given.text : given.encoded else { return nil }
        property.field.initial = text.withPlainLineEnds
        if text.isEmpty { property.field.isRequired = false }
      }
      // A default may also contain a password, as a URL or an object can.
      let showsDefault = !isPassword && schema["enum"] == nil && schema["const"] == nil
      if let value = given ?? (showsDefault ? schema["default"] : nil) {
        let payload = JSON.object([JSON.Member(member.key, value)])
        let shown = Masker().mask(passwords?.hiding(in: payload) ?? payload)[member.key] ?? value
        let text = property.kind == .string ? shown.text : shown.encoded
        property.field = property.field.hiding { text?.withPlainLineEnds ?? $0 }
      }
      if given != nil, case .choice(let choices) = property.field.kind {
        guard choices.map(\.value).contains(property.field.initial) else { return nil }
      }
      properties.append(property)
    }
    (self.properties, self.stored) = (properties, stored)
  }

  /// Builds the payload. An empty field usually produces no property.
  func payload(_ values: FormValues) throws(Failure) -> Bytes {
    var members = stored ?? []
    let changed = values.changed
    for property in properties where stored == nil || changed.contains(property.field.name) {
      let text = values[property.field.name]
      guard property.keepsEmpty || !(property.kind == .string ? text : text.trimmed).isEmpty else {
        members.set(property.key, to: property.hiddenDefault)
        continue
      }
      do {
        let value = property.kind == .string ? .string(text) : try JSON(parsing: text)
        members.set(property.key, to: value)
      } catch {
        guard case .lines = property.field.kind else {
          throw .field(property.field.name, .fieldInvalid, "enter a number, such as 12 or 0.5")
        }
        throw error.failure(field: property.field.name)
      }
    }
    return Bytes(JSON.object(members).encoded.utf8)
  }

  private static func property(_ key: String, _ schema: JSON, isRequired: Bool, isPassword: Bool)
    -> Property
  {
    let type = schema["type"]?.text
    let appliesDefault = schema[JobParameters.mark] == .bool(true) && schema["default"] != nil
    var choices: [JSON]?
    if type == "boolean" { choices = [.bool(true), .bool(false)] }
    if let only = schema["const"] { choices = [only] }
    if case .array(let values)? = schema["enum"] { choices = values }
    var (kind, control) = (Kind.json, Field.Kind.lines(3))
    if let choices {
      let blank: [(String, String)] = appliesDefault ? [] : [("", "")]
      control = .choice(blank + choices.map { ($0.encoded, $0.text ?? $0.encoded) })
    } else if type == "string" {
      // An <input> would turn pasted line breaks into spaces.
      (kind, control) = (.string, isPassword ? .password : .lines(1))
    } else if type == "integer" || type == "number" {
      control = .text
    }
    if isPassword, case .text = control { control = .password }
    var hints = [schema["description"]?.text]
    for (word, name) in [("minimum", "Minimum:"), ("maximum", "Maximum:"), ("pattern", "Pattern:")]
    {
      hints.append(schema[word].map { "\(name) \($0.text ?? $0.encoded)." })
    }
    if kind == .json, case .lines = control { hints.append("Enter JSON.") }
    let initial = kind == .string ? schema["default"]?.text : schema["default"]?.encoded
    let hidesDefault = isPassword && choices == nil && initial?.isEmpty == false
    if hidesDefault { hints.append("Leave it empty to use the default.") }
    // The field's name is the JSON pointer that a violation reports.
    let pointer = key.replacing("~", with: "~0").replacing("/", with: "~1")
    var field = Field(
      "payload/" + pointer, schema["title"]?.text ?? key, control,
      hidesDefault ? "" : initial ?? "",
      hint: hints.compactMap { $0 }.joined(separator: " "))
    field.isRequired = isRequired && !hidesDefault
    return Property(
      key: key, kind: kind, field: field,
      keepsEmpty: appliesDefault && kind == .string && !isPassword,
      hiddenDefault: hidesDefault && !appliesDefault ? schema["default"] : nil)
  }
}
