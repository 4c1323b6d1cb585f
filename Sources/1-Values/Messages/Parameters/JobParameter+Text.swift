internal import Units

/// Converts between a parameter and its short form, `NAME[:TYPE][=DEFAULT]` or `NAME[:TYPE]=A|*B|C`, and
/// between values and text.
extension JobParameter {
  public struct TextError: Error, CustomStringConvertible {
    public let description: String
  }

  public static let syntaxHelp = """
    NAME is required text, NAME=VALUE has a default, and NAME= is optional. NAME=A|B is a required \
    choice, and NAME=*A|B makes A its default. NAME:integer=30 has a type; the other types are number, \
    boolean, array and object.
    """

  private static let examples = [
    "string": "text", "integer": "a whole number, such as 30", "number": "a number, such as 0.5",
    "boolean": "true or false", "array": #"a JSON list, such as ["a","b"]"#,
    "object": #"a JSON object, such as {"a":1}"#,
  ]

  public init(text: String) throws(TextError) {
    let (head, rest) = Self.split(text, at: "=")
    let (name, stated) = Self.split(head, at: ":")
    let type = stated ?? "string"
    guard !name.isEmpty, Self.examples[type] != nil else {
      throw TextError(
        description: """
          invalid parameter '\(head.prefix(bytes: 80))': use NAME or NAME:TYPE, where the type is \
          string, integer, number, boolean, array or object
          """)
    }
    let typed = Self(name: name, schema: .object([.init("type", .string(type))]), isRequired: false)
    var keywords = typed.schema.objectMembers ?? []
    if let rest, !rest.isEmpty {
      let items = typed.takesJSON ? [(text: rest, isStarred: false)] : Self.items(of: rest)
      let values = try items.map { item throws(TextError) in try typed.value(of: item.text) }
      let defaults = zip(items, values).filter { $0.0.isStarred || items.count == 1 }.map(\.1)
      guard defaults.count <= 1, Set(values).count == values.count else {
        throw TextError(
          description: """
            invalid choices for parameter '\(name.prefix(bytes: 80))': list each choice once, and \
            mark at most one with * as the default
            """)
      }
      keywords.set("enum", to: values.count > 1 ? .array(values) : nil)
      keywords.set("default", to: defaults.first)
    }
    keywords.set(JobParameters.mark, to: .bool(true))
    self.init(
      name: name, schema: .object(keywords),
      isRequired: rest != "" && keywords.value(named: "default") == nil)
  }

  /// The short form on one line. It omits the keywords that it cannot express, such as `pattern`.
  public var text: String {
    func escaped(_ value: JSON) -> String {
      guard let text = value.text else { return value.encoded }
      let escapes: [Unicode.Scalar: String] = ["\\": #"\\"#, "|": #"\|"#, "\n": "␊", "\r": "␍"]
      return text.unicodeScalars.map { escapes[$0] ?? String($0) }.joined()
    }
    let head = type == "string" ? name : "\(name):\(type)"
    guard choices.count > 1 else {
      return defaultValue.map { "\(head)=\(escaped($0))" } ?? (isRequired ? head : "\(head)=")
    }
    let list = choices.map { choice -> String in
      let text = escaped(choice)
      return (choice == defaultValue ? "*" : text.hasPrefix("*") ? "\\" : "") + text
    }
    return "\(head)=\(list.joined(separator: "|"))"
  }

  /// The type that text is read as. Generated schemas write an optional value as a type or null.
  public var type: String {
    var types = [schema["type"]]
    if case .array(let items)? = schema["type"] { types = items }
    if case .array(let items)? = schema["anyOf"] { types += items.map { $0["type"] } }
    let names = types.compactMap { $0?.text }.filter { $0 != "null" }
    return names.contains("string") ? "string" : names.first ?? "string"
  }

  public var choices: [JSON] {
    if case .array(let values)? = schema["enum"] { values } else { [] }
  }

  /// Reads a value as a user types it. The schema's other rules are not checked.
  public func value(of text: String) throws(TextError) -> JSON {
    if let choice = choices.first(where: { ($0.text ?? $0.encoded) == text }) { return choice }
    if type == "string" { return .string(text) }
    let value = (try? JSON(parsing: text)) ?? .null
    switch (type, value) {
    case ("integer", .number(let digits)) where digits.allSatisfy({ !".eE".contains($0) }):
      return value
    case ("number", .number), ("boolean", .bool), ("array", .array), ("object", .object):
      return value
    default:
      throw TextError(
        description: """
          invalid value '\(text.prefix(bytes: 80))' for parameter '\(name.prefix(bytes: 80))': use \
          \(Self.examples[type] ?? "JSON")
          """)
    }
  }

  /// Returns a string as it is, null as empty text, and any other value as JSON. Programs write the
  /// integer 30 as `30.0`, with which a shell cannot calculate.
  public func variableText(of value: JSON) -> String {
    if case .number(let text) = value, type == "integer" {
      let (whole, fraction) = Self.split(text, at: ".")
      if fraction?.allSatisfy({ $0 == "0" }) == true { return whole }
    }
    return value == .null ? "" : value.text ?? value.encoded
  }

  private var takesJSON: Bool { type == "array" || type == "object" }

  private static func split(_ text: String, at sign: Unicode.Scalar) -> (String, String?) {
    let scalars = text.unicodeScalars
    guard let index = scalars.firstIndex(of: sign) else { return (text, nil) }
    return (String(scalars[..<index]), String(scalars[index...].dropFirst()))
  }

  /// Splits at `|`. A backslash escapes `|`, `*` and itself, and is otherwise an ordinary character.
  private static func items(of text: String) -> [(text: String, isStarred: Bool)] {
    var items: [(text: String, isStarred: Bool)] = []
    var (item, isStarred, rest) = ("", false, text.unicodeScalars[...])
    while let scalar = rest.popFirst() {
      if scalar == "\\", let next = rest.first, #"\|*"#.unicodeScalars.contains(next) {
        item.unicodeScalars.append(rest.removeFirst())
      } else if scalar == "|" {
        items.append((item, isStarred))
        (item, isStarred) = ("", false)
      } else if scalar == "*", item.isEmpty, !isStarred {
        isStarred = true
      } else {
        item.unicodeScalars.append(scalar)
      }
    }
    // Without choices, a star is part of the default, as in `*.log`.
    items.append((items.isEmpty && isStarred ? "*" + item : item, isStarred))
    return items
  }
}
