internal import ArgumentParser
internal import Messages
internal import Units

/// The flags for rates, pools and keys.
enum LimitFlags {
  static let ofJob: [FlagRow] = [
    FlagRow(
      "concurrency.limit_per_key", "concurrency-per-key",
      "The most executions at a time with one key; 0 is no limit."),
    FlagRow(
      "concurrency.key_pointer", "concurrency-pointer",
      "Where the payload has that key, as in /host.", valueName: "pointer"),
    rate, burst,
    FlagRow(
      "rate.key_pointer", "rate-pointer",
      "Where the payload has a key; each key has the whole rate.", valueName: "pointer"),
    pools,
    FlagRow(
      "fairness_pointer", "fairness-pointer",
      "Where the payload has the key by which starts are shared, as in /tenant.",
      valueName: "pointer"),
    FlagRow(
      "fairness_weight", "fairness-weight",
      "The share of a key without another weight, 1 to 1000 (default: 1)."),
  ]

  static let ofExecution: [FlagRow] = [
    FlagRow(
      "concurrency_key", "concurrency-key",
      "For the job's limit per key, instead of the payload's.", valueName: "key"),
    FlagRow(
      "fairness_key", "fairness-key", "For fair shares, instead of the payload's.", valueName: "key"
    ),
    FlagRow("fairness_weight", "fairness-weight", "The share of that key, 1 to 1000."),
    pools,
  ]

  static let rate = FlagRow(
    "rate", "rate", "The most starts, evenly spaced, as in 10/s or 100/5m.", valueName: "rate"
  ) {
    let limit = try ScheduleBackfill.rate($0[0])
    return [
      "rate.permits": .number(UInt64(limit.permits)),
      "rate.period": .duration(limit.period ?? .seconds(1)),
    ]
  }

  static let burst = FlagRow(
    "rate.burst", "burst", "With a rate: how many may start at once after a quiet time.")

  static let weights = FlagRow(
    "weights", "weight", "The share of a fairness key, 1 to 1000; may be repeated.",
    valueName: "key=n", clearFlag: "no-weights"
  ) { ["weights": try list($0, "weight", example: "acme=3", Queue.FairnessWeight.init(text:))] }

  private static let pools = FlagRow(
    "pools", "pool", "What each attempt takes of a pool (default: 1 unit); may be repeated.",
    valueName: "name[=units]", completion: Pool.completion, clearFlag: "no-pools"
  ) { ["pools": try list($0, "pool", example: "database or database=2", PoolClaim.init(text:))] }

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
