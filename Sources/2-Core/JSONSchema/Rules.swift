import Messages
import Units

/// The compiled keywords of one schema object. Subschemas are referenced by their index in
/// `Schema.rules`.
///
/// Property names are stored as bytes, because Swift treats strings with different Unicode
/// composition as equal.
struct Rules: Sendable {
  struct Bound: Sendable {
    enum Kind: Sendable { case minimum, exclusiveMinimum, maximum, exclusiveMaximum, multipleOf }

    var kind: Kind
    var number: DecimalNumber
    /// The number as it is written in the schema.
    var text: String
  }

  /// The values that an `enum` or a `const` allows.
  struct Choice: Sendable {
    var canonicalForms: Set<Bytes>
    var message: String
  }

  /// Inclusive bounds. This is not a `ClosedRange`, because a schema's minimum may exceed its
  /// maximum.
  struct Size: Sendable {
    var minimum = 0
    var maximum = Int.max

    var isLimited: Bool { minimum > 0 || maximum < .max }
  }

  /// Whether this is the schema `false`.
  var allowsNothing = false
  var types = Types.all
  var choices: [Choice] = []

  var bounds: [Bound] = []

  var length = Size()
  var pattern: Pattern?

  var prefixItems: [Int] = []
  var items: Int?
  var itemCount = Size()
  var hasUniqueItems = false
  var contains: Int?
  var containsCount = Size(minimum: 1)

  var properties: [Bytes: Int] = [:]
  /// The names in `properties`, formatted for an error message.
  var propertyList = ""
  var patternProperties: [(pattern: Pattern, schema: Int)] = []
  var additionalProperties: Int?
  var propertyNames: Int?
  var propertyCount = Size()
  var required: [Bytes] = []
  var dependentRequired: [(name: Bytes, required: [Bytes])] = []
  var dependentSchemas: [(name: Bytes, schema: Int)] = []

  /// The schemas of `allOf`, plus the target of `$ref`, which has the same meaning.
  var allOf: [Int] = []
  var anyOf: [Int] = []
  var oneOf: [Int] = []
  var not: Int?
  var condition: Int?
  var then: Int?
  var otherwise: Int?

  /// The schemas that apply to the same value as this one.
  var inPlace: [Int] {
    let single: [Int?] = [not, condition, then, otherwise]
    return [allOf, anyOf, oneOf, dependentSchemas.map(\.schema), single.compactMap { $0 }]
      .flatMap { $0 }
  }
}

/// The values of the keyword `type`.
struct Types: OptionSet, Sendable {
  let rawValue: UInt8

  static let null = Types(rawValue: 1)
  static let boolean = Types(rawValue: 2)
  static let integer = Types(rawValue: 4)
  static let number = Types(rawValue: 8)
  static let string = Types(rawValue: 16)
  static let array = Types(rawValue: 32)
  static let object = Types(rawValue: 64)
  static let all = Types(rawValue: 127)

  static let table: [(type: Types, name: String, words: String)] = [
    (.object, "object", "an object"), (.array, "array", "an array"),
    (.string, "string", "a string"), (.integer, "integer", "an integer"),
    (.number, "number", "a number"), (.boolean, "boolean", "a boolean"), (.null, "null", "null"),
  ]

  /// Returns the type of a value. Every number is reported as `number`, never as `integer`.
  static func of(_ value: JSON) -> Types {
    switch value {
    case .null: .null
    case .bool: .boolean
    case .number: .number
    case .string: .string
    case .array: .array
    case .object: .object
    }
  }

  var words: String {
    Types.table.filter { contains($0.type) }.map(\.words).joined(separator: " or ")
  }
}
