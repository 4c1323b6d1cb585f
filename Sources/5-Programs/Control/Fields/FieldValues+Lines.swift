internal import MessageSchema
internal import Messages

extension FieldValues {
  /// Returns an aligned line for each field that has a value, such as `max retry delay  1m`.
  func lines(
    of type: MessageType, except shown: Set<String>,
    adding more: KeyValuePairs<String, String> = [:]
  ) -> [String] {
    // Only the fields of a job have labels that are clear without their parents. A consumer shares some.
    let infos =
      type.name == Job.typeName
      ? FieldInfo.job : FieldInfo.all(of: type.name).filter { $0.path.isOrIsIn("backoff") }
    var rows = type.leaves.compactMap { leaf -> (label: String, text: String)? in
      guard !shown.contains(leaf.path), let value = self[leaf.path] else { return nil }
      let info = infos.first { $0.path == leaf.path && $0.isEditable }
      let label = Self.label(
        of: leaf, declared: info?.label)
      switch value {
      case .number(let number) where leaf.path.hasSuffix("_permille"):
        return (label, Thousandths.text(number))
      case .number(let number) where leaf.field.kind == .bool:
        return (label, number == 0 ? "no" : "yes")
      default: return (label, value.text(as: leaf.field.kind))
      }
    }
    for (label, text) in more where !text.isEmpty { rows.append((label, text)) }
    let width = rows.map(\.label.count).max() ?? 0
    return rows.map { FieldLine.text($0.label, $0.text, width: width + 2) }
  }

  /// Returns the field's label from `proto/` in lower case, or else the words of its path.
  private static func label(of leaf: MessageType.Leaf, declared: String?) -> String {
    switch leaf.field.name {
    case "cpu_permille": return "CPU"
    case "multiplier_permille": return "backoff multiplier"
    case "reenter": return "max reentries"
    case "consumers_win": return "keep for consumers"
    default: break
    }
    guard let declared else {
      let words = leaf.path.split { $0 == "." || $0 == "_" }
      return words.map { $0 == "bytes" ? "size" : $0 }.joined(separator: " ")
    }
    let isAcronym = declared.dropFirst().first?.isUppercase == true
    return isAcronym ? declared : declared.prefix(1).lowercased() + declared.dropFirst()
  }
}
