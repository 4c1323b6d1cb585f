import Messages
import Units

/// Compiles the JSON of a schema into `Rules`, and rejects anything that would not be enforced.
struct Compiler {
  var rules: [Rules] = []
  /// The location of each subschema. JSON pointers are built only for errors, because long names
  /// would otherwise be copied for every subschema below them.
  var sites: [Site] = []
  /// Maps a parent schema and a relative pointer to the index of the subschema there.
  var children: [Child: Int] = [:]
  var references: [(schema: Int, target: String)] = []
  private var patterns: [Bytes: Pattern] = [:]
  private var patternStates = 0
  private var dialect = Dialect.current
  private(set) var dialectConflict: SchemaError?
  private(set) var misplacedMark: SchemaError?

  /// A location in the schema: a keyword of the schema `parent`, and optionally a name or an index
  /// within that keyword.
  struct Site {
    var parent: Int?
    var keyword = ""
    var name: String?

    func at(_ name: String) -> Site { Site(parent: parent, keyword: keyword, name: name) }
  }

  struct Child: Hashable {
    var parent: Int
    var keyword: String
    var name: Bytes?
  }

  /// Keywords that do not affect validation.
  private static let annotations: Set<String> = [
    "title", "description", "default", "examples", "format", "deprecated", "readOnly", "writeOnly",
    "$comment", "contentEncoding", "contentMediaType", "contentSchema",
  ]

  /// Maps each keyword that has no effect by itself to the keyword that it needs.
  private static let companions = [
    "then": "if", "else": "if", "minContains": "contains", "maxContains": "contains",
    "additionalItems": "items",
  ]

  /// Keywords that may appear next to `$ref` in every draft, because they impose no constraint.
  private static let containers: Set<String> = ["$defs", "definitions"]

  mutating func compile(_ json: JSON) throws(SchemaError) -> [Rules] {
    if let uri = json["$schema"]?.text { dialect = Dialect(uri) }
    _ = try schema(json, Site())
    try resolveReferences()
    return rules
  }

  func error(_ site: Site, _ message: String) -> SchemaError {
    var pointer = ""
    var site = site
    while let parent = site.parent {
      let tokens = [site.keyword] + (site.name.map { [$0] } ?? [])
      pointer = tokens.map { "/" + $0.shortened().pointerToken }.joined() + pointer
      site = sites[parent]
    }
    return SchemaError(pointer: pointer, message: message)
  }

  private mutating func schema(_ json: JSON, _ site: Site) throws(SchemaError) -> Int {
    guard rules.count < Schema.maxSubschemas else {
      throw error(site, "too many subschemas: the limit is \(Schema.maxSubschemas)")
    }
    let index = rules.count
    rules.append(Rules())
    sites.append(site)
    if let parent = site.parent {
      let name = site.name.map { Bytes($0.utf8) }
      children[Child(parent: parent, keyword: site.keyword, name: name)] = index
    }
    switch json {
    case .bool(let allows): rules[index].allowsNothing = !allows
    case .object(let members):
      var own = Rules()
      let isReference = dialect == .draft7 && json["$ref"] != nil
      for member in members {
        let site = Site(parent: index, keyword: member.key)
        if let needed = Compiler.companions[member.key], json[needed] == nil {
          throw error(site, "this keyword has no effect without '\(needed)' in the same schema")
        }
        guard try readRule(member.value, site, in: json, into: &own) else {
          try readOther(member.value, site, of: index)
          continue
        }
        if isReference, !Compiler.containers.contains(member.key), dialectConflict == nil {
          dialectConflict = error(
            site,
            """
            the draft named in $schema ignores this keyword next to $ref: put both in allOf, or \
            use draft 2020-12
            """)
        }
      }
      rules[index] = own
    default: throw error(site, "a schema must be an object, true or false")
    }
    return index
  }

  // MARK: Keywords

  /// Reads a keyword that is enforced. Returns false for any other keyword.
  private mutating func readRule(
    _ value: JSON, _ site: Site, in parent: JSON, into own: inout Rules
  ) throws(SchemaError) -> Bool {
    if try readDraft7(value, site, in: parent, into: &own) { return true }
    if try readSubschemas(value, site, into: &own) { return true }
    return try readAssertion(value, site, into: &own)
  }

  /// Reads a keyword in a form of draft 7 that later drafts write differently. Returns false for
  /// any other keyword.
  private mutating func readDraft7(
    _ value: JSON, _ site: Site, in parent: JSON, into own: inout Rules
  ) throws(SchemaError) -> Bool {
    switch (site.keyword, value) {
    // No draft allows an empty list, but generators write it for the empty tuple.
    case ("prefixItems", .array([])): break
    case ("items", .array(let items)):
      guard parent["prefixItems"] == nil else {
        throw error(
          site, "must be a single schema for the remaining items when prefixItems is present")
      }
      if !items.isEmpty { own.prefixItems = try schemas(value, site) }
    case ("additionalItems", _):
      guard case .array = parent["items"] else {
        throw error(site, "this keyword has no effect unless 'items' is an array of schemas")
      }
      own.items = try schema(value, site)
    case ("dependencies", _):
      for member in try members(value, site) {
        let (name, site) = (Bytes(member.key.utf8), site.at(member.key))
        if case .array = member.value {
          own.dependentRequired.append((name, try names(member.value, site)))
        } else {
          own.dependentSchemas.append((name, try schema(member.value, site)))
        }
      }
    default: return false
    }
    return true
  }

  /// Reads a keyword that contains subschemas. Returns false for any other keyword.
  private mutating func readSubschemas(
    _ value: JSON, _ site: Site, into own: inout Rules
  ) throws(SchemaError) -> Bool {
    switch site.keyword {
    case "items": own.items = try schema(value, site)
    case "prefixItems": own.prefixItems = try schemas(value, site)
    case "contains": own.contains = try schema(value, site)
    case "additionalProperties": own.additionalProperties = try schema(value, site)
    case "propertyNames": own.propertyNames = try schema(value, site)
    case "allOf": own.allOf = try schemas(value, site)
    case "anyOf": own.anyOf = try schemas(value, site)
    case "oneOf": own.oneOf = try schemas(value, site)
    case "not": own.not = try schema(value, site)
    case "if": own.condition = try schema(value, site)
    case "then": own.then = try schema(value, site)
    case "else": own.otherwise = try schema(value, site)
    case "$defs", "definitions": _ = try namedSchemas(value, site)
    case "properties":
      let named = try namedSchemas(value, site)
      for (name, schema) in named { own.properties[Bytes(name.utf8)] = schema }
      own.propertyList = named.map(\.name).joined(separator: ", ").shortened(to: 120)
    case "patternProperties":
      for (name, schema) in try namedSchemas(value, site) {
        own.patternProperties.append((try pattern(name, site.at(name)), schema))
      }
    case "dependentSchemas":
      own.dependentSchemas += try namedSchemas(value, site).map { (Bytes($0.name.utf8), $0.schema) }
    default: return false
    }
    return true
  }

  /// Reads a keyword that constrains the value itself. Returns false for any other keyword.
  private mutating func readAssertion(
    _ value: JSON, _ site: Site, into own: inout Rules
  ) throws(SchemaError) -> Bool {
    switch site.keyword {
    case "type": own.types = try types(value, site)
    case "const": own.choices.append(choice([value]))
    case "enum":
      guard case .array(let values) = value, !values.isEmpty else {
        throw error(site, "must be an array of one or more values")
      }
      own.choices.append(choice(values))
    case "minimum": own.bounds.append(try bound(.minimum, value, site))
    case "maximum": own.bounds.append(try bound(.maximum, value, site))
    case "exclusiveMinimum": own.bounds.append(try bound(.exclusiveMinimum, value, site))
    case "exclusiveMaximum": own.bounds.append(try bound(.exclusiveMaximum, value, site))
    case "multipleOf": own.bounds.append(try bound(.multipleOf, value, site))
    case "minLength": own.length.minimum = try count(value, site)
    case "maxLength": own.length.maximum = try count(value, site)
    case "pattern": own.pattern = try pattern(text(value, site), site)
    case "minItems": own.itemCount.minimum = try count(value, site)
    case "maxItems": own.itemCount.maximum = try count(value, site)
    case "minContains": own.containsCount.minimum = try count(value, site)
    case "maxContains": own.containsCount.maximum = try count(value, site)
    case "uniqueItems":
      guard case .bool(let flag) = value else { throw error(site, "must be true or false") }
      own.hasUniqueItems = flag
    case "minProperties": own.propertyCount.minimum = try count(value, site)
    case "maxProperties": own.propertyCount.maximum = try count(value, site)
    case "required": own.required = try names(value, site)
    case "dependentRequired":
      for member in try members(value, site) {
        own.dependentRequired.append(
          (Bytes(member.key.utf8), try names(member.value, site.at(member.key))))
      }
    default: return false
    }
    return true
  }

  private mutating func readOther(_ value: JSON, _ site: Site, of index: Int) throws(SchemaError) {
    let keyword = site.keyword
    switch keyword {
    case "$ref": references.append((index, try text(value, site)))
    case JobParameters.mark:
      let isProperty = sites[index].parent == 0 && sites[index].keyword == "properties"
      guard misplacedMark == nil, value != .bool(false), value != .bool(true) || !isProperty else {
        return
      }
      misplacedMark = error(
        site,
        isProperty
          ? "must be true or false: the variable always has the name of the property"
          : "only a member of the schema's top-level 'properties' can be a parameter")
    case "$schema", "$id":
      // In a subschema, these keywords would change the meaning of other keywords and of
      // references.
      guard index == 0 else {
        throw error(site, "this keyword is only allowed at the top level of the schema")
      }
      _ = try text(value, site)
      if keyword == "$schema", dialect == .unknown {
        dialectConflict = error(
          site,
          """
          custom metaschemas are not supported: use \
          https://json-schema.org/draft/2020-12/schema
          """)
      }
    default:
      if Compiler.annotations.contains(keyword) || keyword.hasPrefix("x-") { return }
      if let remedy = UnknownKeyword.remedy(for: keyword, value) {
        throw error(site, "unsupported keyword '\(keyword.shortened())': \(remedy)")
      }
    }
  }

  // MARK: Values of keywords

  private mutating func schemas(_ value: JSON, _ site: Site) throws(SchemaError) -> [Int] {
    guard case .array(let items) = value, !items.isEmpty else {
      throw error(site, "must be an array of one or more schemas")
    }
    var indices: [Int] = []
    for (index, item) in items.enumerated() {
      indices.append(try schema(item, site.at("\(index)")))
    }
    return indices
  }

  private mutating func namedSchemas(
    _ value: JSON, _ site: Site
  ) throws(SchemaError) -> [(name: String, schema: Int)] {
    var named: [(name: String, schema: Int)] = []
    for member in try members(value, site) {
      named.append((member.key, try schema(member.value, site.at(member.key))))
    }
    return named
  }

  private func members(_ value: JSON, _ site: Site) throws(SchemaError) -> [JSON.Member] {
    guard case .object(let members) = value else { throw error(site, "must be an object") }
    return members
  }

  private func text(_ value: JSON, _ site: Site) throws(SchemaError) -> String {
    guard let text = value.text else { throw error(site, "must be a string") }
    return text
  }

  private func names(_ value: JSON, _ site: Site) throws(SchemaError) -> [Bytes] {
    guard case .array(let items) = value, items.allSatisfy({ $0.text != nil }) else {
      throw error(site, "must be an array of property names")
    }
    var seen: Set<Bytes> = []
    return items.compactMap(\.text).map { Bytes($0.utf8) }.filter { seen.insert($0).inserted }
  }

  private func count(_ value: JSON, _ site: Site) throws(SchemaError) -> Int {
    guard case .number(let text) = value, let count = DecimalNumber(text).count else {
      throw error(site, "must be a non-negative integer")
    }
    return count
  }

  private func types(_ value: JSON, _ site: Site) throws(SchemaError) -> Types {
    var names = [value]
    if case .array(let items) = value, !items.isEmpty { names = items }
    var types: Types = []
    for name in names {
      guard let known = Types.table.first(where: { $0.name == name.text }) else {
        let all = Types.table.map(\.name).joined(separator: ", ")
        throw error(site, "must be one of \(all), or an array of these types")
      }
      types.insert(known.type)
    }
    return types
  }

  private func choice(_ values: [JSON]) -> Rules.Choice {
    let list = values.prefix(64).map(\.encoded).joined(separator: ", ").shortened(to: 160)
    return Rules.Choice(
      canonicalForms: Set(values.map(\.canonicalForm)),
      message: values.count == 1 ? "must be \(list)" : "must be one of \(list)")
  }

  private func bound(
    _ kind: Rules.Bound.Kind, _ value: JSON, _ site: Site
  ) throws(SchemaError) -> Rules.Bound {
    guard case .number(let text) = value else { throw error(site, "must be a number") }
    let number = DecimalNumber(text)
    guard number.digits.count <= 400, abs(number.exponent) <= 10_000 else {
      throw error(site, "must have at most 400 digits and an exponent of at most 10000")
    }
    let maxDigits = DecimalNumber.maxDivisor
    guard kind != .multipleOf || number.isPositive && number.digits.count <= maxDigits else {
      throw error(
        site, "must be a number greater than 0 with at most \(maxDigits) significant digits")
    }
    return Rules.Bound(kind: kind, number: number, text: text.shortened())
  }

  private mutating func pattern(_ source: String, _ site: Site) throws(SchemaError) -> Pattern {
    if let known = patterns[Bytes(source.utf8)] { return known }
    do throws(PatternError) {
      let pattern = try Pattern(source, maxStates: Pattern.maxStates - patternStates)
      patternStates += pattern.size
      patterns[Bytes(source.utf8)] = pattern
      return pattern
    } catch {
      throw self.error(site, error.message)
    }
  }
}
