import Messages
import Units

/// The keywords of one schema object. Other schemas are named by their place in `Schema.rules`.
///
/// Names of members are bytes, because Swift takes differently composed texts as equal.
struct Rules: Sendable {
  struct Bound: Sendable {
    enum Kind: Sendable { case minimum, exclusiveMinimum, maximum, exclusiveMaximum, multipleOf }

    var kind: Kind
    var number: DecimalNumber
    /// As the schema writes it.
    var text: String
  }

  /// `enum` or `const`.
  struct Choice: Sendable {
    var canonicalForms: Set<Bytes>
    var message: String
  }

  /// Inclusive. A schema may ask for more than it allows, so this is no range.
  struct Size: Sendable {
    var minimum = 0
    var maximum = Int.max

    var isLimited: Bool { minimum > 0 || maximum < .max }
  }

  /// The schema `false`.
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
  /// The names in `properties`, for a message.
  var propertyList = ""
  var patternProperties: [(pattern: Pattern, schema: Int)] = []
  var additionalProperties: Int?
  var propertyNames: Int?
  var propertyCount = Size()
  var required: [Bytes] = []
  var dependentRequired: [(name: Bytes, required: [Bytes])] = []
  var dependentSchemas: [(name: Bytes, schema: Int)] = []

  /// With the target of `$ref`, which means the same.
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

  /// Every number is `number` here.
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
