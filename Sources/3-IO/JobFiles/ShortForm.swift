internal import Messages

/// The values of the short keys in `JobKeys.paths` that have a syntax of their own.
package enum ShortForm {
  /// Parses a value that has a syntax of its own. Returns nil if it is written like its field.
  package static func values(_ text: String, forKey key: String) throws -> FieldValues? {
    switch key {
    case "on": ["placement.required": .text(try selector([text], key))]
    case "target": try target(text)
    case "every": try every(text)
    case "cpuMilliseconds" where UInt32(text) != nil:
      ["cpu_time": try FieldValue(text + "ms", as: .duration, for: key)]
    default: nil
    }
  }

  package static func target(_ text: String) throws(Problem) -> FieldValues {
    guard let target = Target(hosts: text) else {
      throw Problem(
        "invalid value '\(PrintableText.cut(text, to: 80))' for --target",
        hint: "use all, one, or a number of hosts; to choose which hosts, use --on", status: .usage)
    }
    return [
      "target.mode": .number(UInt64(target.mode.rawValue)),
      "target.count": .number(UInt64(target.count)),
    ]
  }

  package static func every(_ text: String) throws -> FieldValues {
    var schedule = Schedule()
    schedule.timing = .interval(try Timing.interval(every: text))
    return FieldValues(of: schedule)
  }

  package static func selector(_ texts: [String], _ flag: String) throws(Problem) -> String {
    for text in texts {
      guard !text.allSatisfy(\.isWhitespace), !text.hasSuffix("=") else {
        throw Problem(
          "--\(flag) '\(text)' has no value",
          hint: "use a host name such as db1, or a label such as rack=b4", status: .usage)
      }
    }
    return HostSelector.text(texts)
  }
}
