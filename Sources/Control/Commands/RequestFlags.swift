internal import ArgumentParser
internal import Messages

/// The flags for deduplication and approval.
enum RequestFlags {
  static let ofJob: [FlagRow] = [conflict, pointer, window] + approval
  static let ofExecution = [pointer, window]

  private static let conflict = rule(
    "deduplication", "conflict", "on-duplicate", "If an execution's key is taken.",
    [Deduplication.Conflict.keep, .replace, .after, .refuse, .throttle, .debounce])
  private static let pointer = FlagRow(
    "deduplication.key_pointer", "dedup-pointer",
    "Where the payload has the dedup key, as in /host.",
    valueName: "pointer")
  private static let window = FlagRow(
    "deduplication.window", "dedup-window", "For --on-duplicate throttle and debounce.")

  private static let approval: [FlagRow] = [
    rule(
      "approval", "by", "approval",
      "Each execution waits until somebody with this role approves it.",
      [Access.Role.operator, .admin]),
    FlagRow(
      "approval.not_self", "approval-not-self", "Who asked for an execution cannot approve it."),
    FlagRow(
      "approval.expires_after", "approval-expires-after",
      "Without a decision, an execution expires this long after its due time."),
  ]

  /// Sets one field of a message, and with an empty value removes the whole message.
  private static func rule<Value: WireEnum>(
    _ path: String, _ field: String, _ flag: String, _ help: String, _ choices: [Value]
  ) -> FlagRow {
    let words = choices.map { FieldValue.word($0.protoName ?? "") }
    let (list, numbers) = (words.joined(separator: ", "), choices.map { UInt64($0.rawValue) })
    return FlagRow(
      path, flag, "\(help) One of \(list).", valueName: "choice", completion: .list(words)
    ) {
      guard let index = words.firstIndex(of: $0[0].lowercased()) else {
        throw Problem("--\(flag): '\(Table.cut($0[0], to: 80))' is none of \(list)", status: .usage)
      }
      return ["\(path).\(field)": .number(numbers[index])]
    }
  }
}
