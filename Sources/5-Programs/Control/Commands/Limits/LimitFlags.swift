internal import ArgumentParser
internal import Messages
internal import Units

/// The flags for rates, pools and keys.
enum LimitFlags {
  static let ofExecution: [FlagRow] = [
    FlagRow(
      "concurrency_key", "concurrency-key",
      "The key for the job's per-key concurrency limit. Overrides the key in the payload.",
      valueName: "key"),
    FlagRow(
      "fairness_key", "fairness-key",
      "The key by which executions share a queue fairly. Overrides the key in the payload.",
      valueName: "key"
    ),
    FlagRow(
      "fairness_weight", "fairness-weight", "The weight of the fairness key, from 1 to 1000."),
    JobOptions.row("pools"),
  ]

  /// Parses the value of `--rate`.
  static func rate(_ text: String) throws -> FieldValues {
    let limit = try ScheduleBackfill.rate(text)
    return [
      "rate.permits": .number(UInt64(limit.permits)),
      "rate.period": .duration(limit.period ?? .seconds(1)),
    ]
  }

  static let weights = FlagRow(
    "weights", "weight", "The weight of a fairness key, from 1 to 1000. Can be repeated.",
    valueName: "key=n", clearFlag: "no-weights"
  ) { ["weights": try list($0, "weight", example: "acme=3", Queue.FairnessWeight.init(text:))] }

  /// Parses the values of `--pool`.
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
            "invalid value '\(Table.cut(text, to: 80))' for --\(flag)",
            hint: "use a name and a positive number, such as \(example)", status: .usage)
        }
        return FieldValues(of: item)
      })
  }
}
