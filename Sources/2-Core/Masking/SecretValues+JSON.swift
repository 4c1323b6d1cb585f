import Messages
public import Units

extension SecretValues {
  /// Whether JSON contains a secret, either as it is written or in one of its decoded strings.
  public func occur(inJSON bytes: Bytes) -> Bool {
    guard !isEmpty else { return false }
    return occur(in: bytes)
      || bytes.contains(.backslash) && occur(in: (try? JSON(parsing: bytes)) ?? .null)
  }

  private func occur(in json: JSON) -> Bool {
    switch json {
    case .string(let text): occur(in: Bytes(text.utf8))
    case .array(let items): items.contains(where: occur)
    case .object(let members):
      members.contains { occur(in: .string($0.key)) || occur(in: $0.value) }
    default: false
    }
  }

  private func occur(in bytes: Bytes) -> Bool {
    var text = MarkedText(bytes: bytes, ending: .complete)
    _ = scan(&text, from: 0)
    return !text.hidden.isEmpty
  }
}
