internal import ArgumentParser
internal import Messages
internal import Units

/// The flags for rates, pools and keys.
enum LimitFlags {
  static let ofExecution: [FlagRow] = [
    FlagRow(
      "concurrency_key", "concurrency-key",
      "For the job's limit per key, instead of the payload's.", valueName: "key"),
    FlagRow(
      "fairness_key", "fairness-key", "For fair shares, instead of the payload's.", valueName: "key"
    ),
    FlagRow("fairness_weight", "fairness-weight", "The share of that key, 1 to 1000."),
    JobOptions.row("pools"),
  ]

  /// Reads the value of `--rate`.
  static func rate(_ text: String) throws -> FieldValues {
    let limit = try ScheduleBackfill.rate(text)
    return [
      "rate.permits": .number(UInt64(limit.permits)),
      "rate.period": .duration(limit.period ?? .seconds(1)),
    ]
  }

  static let weights = FlagRow(
    "weights", "weight", "The share of a fairness key, 1 to 1000; may be repeated.",
    valueName: "key=n", clearFlag: "no-weights"
  ) { ["weights": try list($0, "weight", example: "acme=3", Queue.FairnessWeight.init(text:))] }

  /// Reads the values of `--pool`.
  static func pools(_ texts: [String]) throws -> FieldValues {
    ["pools": try list(texts, "pool", example: "database or database=2", PoolClaim.init(text:))]
  }

  private static func list<Item: WireMessage>(
    _ texts: [String], _ flag: String, example: String, _ parse: (String) -> Item?
  ) throws -> FieldValue {
    .list(
      try texts.map { text in
        guard let item = parse(text) else {
          throw Problem(
            "--\(flag): '\(Table.cut(text, to: 80))' is no name with a number above 0",
            hint: "as in \(example)", status: .usage)
        }
        return FieldValues(of: item)
      })
  }
}
