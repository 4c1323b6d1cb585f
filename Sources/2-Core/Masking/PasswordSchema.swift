package import Messages
package import Units

/// A JSON Schema that marks values with `"format": "password"` or `"writeOnly": true`. When in
/// doubt, a value is hidden: every branch and every name pattern is treated as if it applied.
package struct PasswordSchema: Sendable {
  /// The maximum number of keywords and properties to examine for one document. Beyond this limit,
  /// the rest of the document is hidden.
  private static let maxWork = 1_000_000

  private let root: JSON
  /// The keys or indices that lead to the value that the schema describes. Nil matches any key.
  package var path: [String?]

  /// Returns nil if the schema marks no passwords.
  package init?(_ source: Bytes, under path: [String?] = []) {
    guard let root = try? JSON(parsing: source) else { return nil }
    self.init(root: root, under: path)
  }

  init?(root: JSON, under path: [String?] = []) {
    guard Self.marksAny(root) else { return nil }
    (self.root, self.path) = (root, path)
  }

  package func hiding(in json: JSON) -> JSON {
    var work = 0
    func follow(_ json: JSON, _ rest: ArraySlice<String?>) -> JSON {
      guard let step = rest.first else { return hiding(in: json, by: [root], &work) }
      return json.mapChildren { step == nil || step == $0 ? follow($1, rest.dropFirst()) : $1 }
    }
    return follow(json, path[...])
  }

  /// Returns whether the schema marks this property as a password.
  package func marks(_ key: String) -> Bool {
    hiding(in: .object([JSON.Member(key, .null)]))[key] != .null
  }

  /// Hides the passwords in every `default` of the schema itself. A default among the choices of an
  /// `enum` stays, because the choices are visible anyway.
  func hidingDefaults() -> JSON {
    var work = 0
    func visit(_ schema: JSON) -> JSON {
      schema.mapChildren { key, value in
        guard key == "default", schema["enum"] == nil, value != .string("") else {
          return visit(value)
        }
        // This may also be a property with the name "default".
        return hiding(in: visit(value), by: [schema], &work)
      }
    }
    return visit(root)
  }

  private static func marksAny(_ schema: JSON) -> Bool {
    schema.marksPassword || schema.children.contains(where: marksAny)
  }

  private func hiding(in json: JSON, by schemas: [JSON], _ work: inout Int) -> JSON {
    guard !schemas.isEmpty else { return json }
    guard let all = applying(schemas, &work), !all.contains(where: \.marksPassword) else {
      return .string(Masker.marker)
    }
    let cost = all.reduce(0) { $0 + $1.children.count + ($1["properties"]?.children.count ?? 0) }
    return json.mapChildren { key, value in
      work += cost
      guard work < Self.maxWork else { return .string(Masker.marker) }
      return hiding(in: value, by: all.flatMap { Self.parts(of: $0, for: key, in: json) }, &work)
    }
  }

  private static func parts(of schema: JSON, for key: String, in parent: JSON) -> [JSON] {
    guard case .array = parent, let index = Int(key) else {
      let own =
        schema["properties"]?[key] ?? schema["additionalProperties"]
        ?? schema["unevaluatedProperties"]
      return [own].compactMap { $0 } + (schema["patternProperties"]?.children ?? [])
    }
    let own = (schema["prefixItems"] ?? schema["items"])?[index]
    let others = ["items", "additionalItems", "unevaluatedItems"].map { schema[$0] }
    return ((own == nil ? others : [own]) + [schema["contains"]]).compactMap { $0 }
  }

  /// Returns the schemas together with all subschemas that apply to the same value, or nil if they
  /// cannot be determined.
  private func applying(_ schemas: [JSON], _ work: inout Int) -> [JSON]? {
    var (open, all, followed) = (schemas, [JSON](), Set<String>())
    while let schema = open.popLast() {
      work += 1 + schema.children.count
      guard work < Self.maxWork else { return nil }
      all.append(schema)
      open += ["allOf", "anyOf", "oneOf", "dependentSchemas", "dependencies"].flatMap {
        schema[$0]?.children ?? []
      }
      open += ["if", "then", "else"].compactMap { schema[$0] }
      guard let reference = schema["$ref"]?.text, followed.insert(reference).inserted else {
        continue
      }
      guard reference.hasPrefix("#"), let target = root.value(at: String(reference.dropFirst()))
      else { return nil }
      open.append(target)
    }
    return all
  }
}

extension JSON {
  fileprivate var marksPassword: Bool {
    self["format"] == .string("password") || self["writeOnly"] == .bool(true)
  }

  fileprivate var children: [JSON] {
    switch self {
    case .array(let items): items
    case .object(let members): members.map(\.value)
    default: []
    }
  }

  /// Transforms each child. The key of an array item is its index.
  fileprivate func mapChildren(_ change: (String, JSON) -> JSON) -> JSON {
    switch self {
    case .array(let items): .array(items.enumerated().map { change(String($0), $1) })
    case .object(let members): .object(members.map { Member($0.key, change($0.key, $0.value)) })
    default: self
    }
  }
}
