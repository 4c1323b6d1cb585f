import Messages
import Units

/// Detects unknown keywords that were probably meant as constraints. JSON Schema treats every
/// unknown keyword as an annotation, which would silently drop a constraint that the author expects
/// to be enforced.
enum UnknownKeyword {
  private static let enforced = [
    "type", "enum", "const", "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum",
    "multipleOf", "minLength", "maxLength", "pattern", "items", "prefixItems", "additionalItems",
    "minItems", "maxItems", "uniqueItems", "contains", "minContains", "maxContains", "properties",
    "patternProperties", "additionalProperties", "propertyNames", "required", "dependentRequired",
    "dependentSchemas", "dependencies", "minProperties", "maxProperties", "allOf", "anyOf", "oneOf",
    "not", "if", "then", "else", "$ref", "$defs",
  ].map { (name: $0, letters: letters(of: $0)) }

  /// The supported replacements for keywords of other drafts and dialects.
  private static let replacements = [
    "unevaluatedProperties": "additionalProperties", "unevaluatedItems": "items",
    "nullable": "\"null\" as one of the values of type", "$dynamicRef": "$ref",
    "$recursiveRef": "$ref",
    "divisibleBy": "multipleOf", "extends": "allOf", "disallow": "not", "regex": "pattern",
    "regexp": "pattern", "min": "minimum, minLength or minItems",
    "max": "maximum, maxLength or maxItems", "length": "minLength and maxLength",
    "unique": "uniqueItems",
  ].map { (letters: letters(of: $0.key), replacement: $0.value) }.sorted {
    $0.replacement < $1.replacement
  }

  /// Returns advice for a keyword that was probably meant as a constraint, or nil if it looks like
  /// an annotation.
  static func remedy(for keyword: String, _ value: JSON) -> String? {
    let orNote = ", or prefix it with 'x-' if it is an annotation"
    let given = letters(of: keyword)
    let meant =
      enforced.first { $0.letters == given } ?? enforced.first { isTypo(given, of: $0.letters) }
    if let meant { return "use \(meant.name)\(orNote)" }
    if let other = replacements.first(where: { isTypo(given, of: $0.letters) }) {
      return "use \(other.replacement)\(orNote)"
    }
    let isSchema = value["$ref"] != nil || Types.table.contains { $0.name == value["type"]?.text }
    return isSchema ? "move it into 'properties' if it describes a property\(orNote)" : nil
  }

  /// Normalizes a keyword, so that `min_length` and `MinLength` both become `minlength`.
  private static func letters(of keyword: String) -> Bytes {
    keyword.prefix(bytes: 64).lowercased().utf8.filter { !"$_- ".utf8.contains($0) }
  }

  /// Whether `given` looks like a misspelling of `known`. Short keywords allow fewer edits, because
  /// ordinary words resemble them.
  private static func isTypo(_ given: Bytes, of known: Bytes) -> Bool {
    differ(
      given[...], known[...],
      byAtMost: known.count < 4 ? 0 : known.count < 8 ? 1 : known.count < 16 ? 2 : 3)
  }

  /// Whether the edit distance is at most `edits`. An edit inserts, deletes or replaces a letter,
  /// or swaps two adjacent letters.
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
