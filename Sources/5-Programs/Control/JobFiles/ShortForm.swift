internal import Messages

/// The values of the short keys in `JobKeys.paths` that have a syntax of their own.
enum ShortForm {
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
