internal import Messages

/// The shorter ways to write a field in a job file: the keys of a manifest, and the values of the flags
/// `--on` and `--target`.
enum ShortForm {
  /// Maps each message to its short keys and the paths of their fields.
  static let paths: [String: [String: String]] = [
    Job.typeName: [
      "timezone": "zone", "retries": "retry.retries", "timeout": "timeouts.attempt",
      "startWithin": "timeouts.start_within", "withoutContact": "timeouts.without_contact",
      "totalTimeout": "timeouts.total", "progressTimeout": "timeouts.progress",
      "finishWithin": "timeouts.finish_within", "killGrace": "timeouts.kill_grace",
      "concurrency": "concurrency.limit", "concurrencyPerKey": "concurrency.limit_per_key",
      "concurrencyPointer": "concurrency.key_pointer", "on": "placement.required",
      "target": "target.mode",
    ],
    Schedule.typeName: [
      "timezone": "zone", "every": "interval.every", "anchorTime": "interval.anchor_time",
      "at": "at_time",
    ],
    ResourceLimits.typeName: ["cpuMilliseconds": "cpu_time"],
    ExclusionWindow.typeName: ["timezone": "zone"],
  ]

  /// Parses a value that has a syntax of its own. Returns nil if it is written like its field.
  static func values(_ text: String, forKey key: String) throws -> FieldValues? {
    switch key {
    case "on": ["placement.required": .text(try PlacementFlags.selector([text], key))]
    case "target": try FlowFlags.target(text)
    case "every": try ScheduleOptions.rows.first { $0.flag == key }?.read?([text])
    case "cpuMilliseconds" where UInt32(text) != nil:
      ["cpu_time": try FieldValue(text + "ms", as: .duration, for: key)]
    default: nil
    }
  }
}
