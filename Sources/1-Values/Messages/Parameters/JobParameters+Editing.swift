public import Units

/// Edits schemas and payloads for `clusterctl` and the console.
extension JobParameters {
  public typealias TextError = JobParameter.TextError

  /// The schema of a job before its first parameter. It rejects misspelled names.
  public static let blank: [JSON.Member] = [
    .init("type", .string("object")), .init("additionalProperties", .bool(false)),
  ]

  /// Returns the schema with parameters added, replaced and removed. A replaced parameter keeps the
  /// keywords that the short form cannot express, so that an edit does not drop a `pattern`.
  public static func schema(_ source: Bytes, setting texts: [String], removing names: [String] = [])
    throws(TextError) -> Bytes
  {
    guard !texts.isEmpty || !names.isEmpty else { return source }
    guard var root = source.isEmpty ? blank : members(of: source) else {
      throw TextError(
        description: "cannot edit parameters: the payload schema is not a JSON object")
    }
    var properties = root.value(named: "properties")?.objectMembers ?? []
    var required: [JSON] = []
    if case .array(let listed)? = root.value(named: "required") { required = listed }
    let known = properties.filter(\.isParameter).map(\.key)
    for name in names {
      guard known.contains(name) else { throw unknown(name, among: known) }
      properties.set(name, to: nil)
      required.removeAll { $0 == .string(name) }
    }
    var seen: Set<String> = []
    for text in texts {
      let new = try JobParameter(text: text)
      guard seen.insert(new.name).inserted else { throw repeated(new.name) }
      var keywords = properties.value(named: new.name)?.objectMembers ?? []
      for key in ["type", "enum", "default", mark] { keywords.set(key, to: new.schema[key]) }
      properties.set(new.name, to: .object(keywords))
      if !new.isRequired {
        required.removeAll { $0 == .string(new.name) }
      } else if !required.contains(.string(new.name)) {
        required.append(.string(new.name))
      }
    }
    root.set("properties", to: properties.isEmpty ? nil : .object(properties))
    root.set("required", to: required.isEmpty ? nil : .array(required))
    return Set(root) == Set(blank) ? [] : Bytes(JSON.object(root).encoded.utf8)
  }

  /// Whether the short forms of the parameters express the whole schema.
  public var isWholeSchema: Bool {
    let rebuilt = try? Self.schema([], setting: all.map(\.text))
    return rebuilt.flatMap(Self.members(of:)) == Self.members(of: source)
  }

  /// Returns the payload with these values, each read as its parameter's type.
  public func payload(_ payload: Bytes, setting values: [Label]) throws(TextError) -> Bytes {
    guard var members = Self.members(of: payload) else {
      throw TextError(description: "cannot set parameters: the payload is not a JSON object")
    }
    var seen: Set<String> = []
    for given in values {
      guard let parameter = all.first(where: { $0.name == given.key }) else {
        throw Self.unknown(given.key, among: names)
      }
      guard seen.insert(given.key).inserted else { throw Self.repeated(given.key) }
      members.set(parameter.name, to: try parameter.value(of: given.value))
    }
    return Bytes(JSON.object(members).encoded.utf8)
  }

  private static func unknown(_ name: String, among known: [String]) -> TextError {
    let list = known.isEmpty ? "none" : known.joined(separator: ", ")
    let hint =
      Suggestion.nearest(to: name, in: known).map { "did you mean '\($0)'?" }
      ?? "the job has \(list)"
    return TextError(description: "unknown parameter '\(name.prefix(bytes: 80))': \(hint)")
  }

  private static func repeated(_ name: String) -> TextError {
    TextError(description: "parameter '\(name.prefix(bytes: 80))' is given more than once")
  }
}
