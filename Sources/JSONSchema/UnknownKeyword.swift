import Messages
import Units

/// JSON Schema takes a keyword that it does not know for a note. That would hide a rule which the
/// author expects to be enforced, so those that look like one are refused.
enum UnknownKeyword {
  private static let enforced = [
    "type", "enum", "const", "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum",
    "multipleOf", "minLength", "maxLength", "pattern", "items", "prefixItems", "additionalItems",
    "minItems", "maxItems", "uniqueItems", "contains", "minContains", "maxContains", "properties",
    "patternProperties", "additionalProperties", "propertyNames", "required", "dependentRequired",
    "dependentSchemas", "dependencies", "minProperties", "maxProperties", "allOf", "anyOf", "oneOf",
    "not", "if", "then", "else", "$ref", "$defs",
  ].map { (name: $0, letters: letters(of: $0)) }

  /// What to write instead of rules from other drafts and dialects.
  private static let replacements = [
    "unevaluatedProperties": "additionalProperties", "unevaluatedItems": "items",
    "nullable": "\"null\" in the list of type", "$dynamicRef": "$ref", "$recursiveRef": "$ref",
    "divisibleBy": "multipleOf", "extends": "allOf", "disallow": "not", "regex": "pattern",
    "regexp": "pattern", "min": "minimum, minLength or minItems",
    "max": "maximum, maxLength or maxItems", "length": "minLength and maxLength",
    "unique": "uniqueItems",
  ].map { (letters: letters(of: $0.key), replacement: $0.value) }.sorted {
    $0.replacement < $1.replacement
  }

  /// What to do about a keyword that is probably meant as a rule; nil for a note.
  static func remedy(for keyword: String, _ value: JSON) -> String? {
    let orNote = ", or begin it with 'x-' if it is a note"
    let given = letters(of: keyword)
    let meant =
      enforced.first { $0.letters == given } ?? enforced.first { isTypo(given, of: $0.letters) }
    if let meant { return "write \(meant.name)\(orNote)" }
    if let other = replacements.first(where: { isTypo(given, of: $0.letters) }) {
      return "use \(other.replacement)\(orNote)"
    }
    let isSchema = value["$ref"] != nil || Types.table.contains { $0.name == value["type"]?.text }
    return isSchema ? "the schema of a member belongs into properties\(orNote)" : nil
  }

  /// `min_length` and `MinLength` both become `minlength`.
  private static func letters(of keyword: String) -> Bytes {
    keyword.prefix(bytes: 64).lowercased().utf8.filter { !"$_- ".utf8.contains($0) }
  }

  /// Short keywords allow fewer mistakes, because ordinary words are close to them.
  private static func isTypo(_ given: Bytes, of known: Bytes) -> Bool {
    differ(
      given[...], known[...],
      byAtMost: known.count < 4 ? 0 : known.count < 8 ? 1 : known.count < 16 ? 2 : 3)
  }

  /// An edit adds, drops or replaces a letter, or swaps two neighbours.
  private static func differ(
    _ left: ArraySlice<UInt8>, _ right: ArraySlice<UInt8>, byAtMost edits: Int
  ) -> Bool {
    guard abs(left.count - right.count) <= edits else { return false }
    var (left, right) = (left, right)
    while let first = left.first, first == right.first {
      (left, right) = (left.dropFirst(), right.dropFirst())
    }
    if left.isEmpty || right.isEmpty { return true }
    guard edits > 0 else { return false }
    let isSwap = left.prefix(2).elementsEqual(right.prefix(2).reversed())
    return ([(1, 0), (0, 1), (1, 1)] + (isSwap ? [(2, 2)] : [])).contains {
      differ(left.dropFirst($0), right.dropFirst($1), byAtMost: edits - 1)
    }
  }
}
