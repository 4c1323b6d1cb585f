import Messages

extension JSON {
  /// Returns an object with these members, omitting those whose value is nil.
  static func of(_ members: KeyValuePairs<String, JSON?>) -> JSON {
    .object(members.compactMap { key, value in value.map { Member(key, $0) } })
  }

  static func strings(_ texts: [String]) -> JSON { .array(texts.map(JSON.string)) }
  static func whole(_ value: some BinaryInteger) -> JSON { .number(String(value)) }

  static func reference(_ kind: String, _ name: String) -> JSON {
    .of(["$ref": .string("#/components/\(kind)/\(name)")])
  }

  /// Returns this object with additional members.
  func adding(_ more: KeyValuePairs<String, JSON?>) -> JSON {
    guard case .object(let own) = self, case .object(let added) = JSON.of(more) else { return self }
    return .object(own + added)
  }
}
