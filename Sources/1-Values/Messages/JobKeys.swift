import Units

/// The keys of a job in job files and manifests. Each field has its name in the API, in either case
/// style, and some also have a short key. A job file is read into the API's fields, and a manifest is
/// rewritten to the short keys before it is logged. Both use this table.
public enum JobKeys {
  /// Maps each message to its short keys and the paths of their fields.
  public static let paths: [String: [String: String]] = [
    Job.typeName: [
      "timezone": "zone", "retries": "retry.retries", "timeout": "timeouts.attempt",
      "startWithin": "timeouts.start_within", "withoutContact": "timeouts.without_contact",
      "totalTimeout": "timeouts.total", "progressTimeout": "timeouts.progress",
      "finishWithin": "timeouts.finish_within", "killGrace": "timeouts.kill_grace",
      "concurrency": "concurrency.limit", "concurrencyPerKey": "concurrency.limit_per_key",
      "concurrencyPointer": "concurrency.key_pointer", "on": "placement.required",
      "target": "target.mode", "maxOverrun": "timeouts.max_overrun",
    ],
    Schedule.typeName: [
      "timezone": "zone", "every": "interval.every", "anchorTime": "interval.anchor_time",
      "at": "at_time",
    ],
    ResourceLimits.typeName: ["cpuMilliseconds": "cpu_time"],
    ExclusionWindow.typeName: ["timezone": "zone"],
  ]

  /// Maps keys to the words that other tools and clusterctl's flags have for them, in lower case.
  private static let synonyms: KeyValuePairs<String, String> = [
    "needs": "dependson dependencies requires after upstream", "condition": "if",
    "environment": "env vars variables", "command": "run script cmd exec", "steps": "tasks",
    "schedule": "cron", "cron": "schedule", "timezone": "zone tz", "labels": "tags",
    "on": "runson host hosts nodeselector", "placement": "runson host hosts nodeselector",
    "directory": "cwd workdir workingdir workingdirectory", "launcher": "via",
    "launcherOptions": "with", "retries": "maxretries attempts maxattempts",
    "timeout": "timeoutminutes timeoutseconds", "allowFailure": "continueonerror ignoreerrors",
    "forEach": "matrix withitems loop", "job": "uses", "event": "events listener listeners trigger",
    "filter": "predicate", "resources.memoryBytes": "memory",
  ]

  /// Converts `max_delay` to `maxDelay`.
  public static func camelCase(_ name: String) -> String {
    guard name.utf8.contains(UInt8(ascii: "_")) else { return name }
    let words = name.split(separator: "_", omittingEmptySubsequences: false)
    guard !words.contains("") else { return name }
    return words.dropFirst().reduce(String(words[0])) {
      $0 + $1.prefix(1).uppercased() + $1.dropFirst()
    }
  }

  /// Says what to write instead of an unknown key.
  ///
  /// - Parameter nested: the keys of inner objects, such as `retry.maxDelay`.
  public static func hint(forUnknown key: String, among names: [String], nested: [String] = [])
    -> String
  {
    func plain(_ text: some StringProtocol) -> String {
      text.lowercased().filter { !"_-".contains($0) }
    }
    let word = plain(key.prefix(80))
    if ["param", "params", "parameters"].contains(word), names.contains("payloadSchema") {
      return #"define each parameter in payloadSchema, as a property with "x-variable": true"#
    }
    var meanings: [String: String] = [:]
    for path in nested.reversed() {
      meanings[plain(path)] = path
      meanings[plain(path.split(separator: ".").last ?? "")] = path
    }
    for (name, words) in synonyms.reversed() where (names + nested).contains(name) {
      for other in words.split(separator: " ") { meanings[String(other)] = name }
    }
    for name in names { meanings[plain(name)] = name }
    let nearest =
      meanings[word] ?? Suggestion.nearest(to: word, in: names)
      ?? Suggestion.nearest(to: word, in: Array(meanings.keys)).flatMap { meanings[$0] }
    guard let nearest else {
      return names.count > 15
        ? "the manual lists the valid keys in reference/job-fields.md"
        : "the valid keys are \(names.joined(separator: ", "))"
    }
    guard let dot = nearest.lastIndex(of: ".") else { return "did you mean \(nearest)?" }
    return "set it as \(nearest[dot...].dropFirst()) inside the object \(nearest[..<dot])"
  }
}

extension Interval.Unit {
  /// The unit's suffix, such as the `m` in `@every 90m`. Nil for an unspecified or unknown unit.
  public var ending: String? {
    switch self {
    case .second: "s"
    case .minute: "m"
    case .hour: "h"
    case .day: "d"
    case .week: "w"
    case .month: "mo"
    case .year: "y"
    case .unspecified, .unrecognized: nil
    }
  }
}
