internal import Messages
internal import StateMachine
internal import Units

/// A replicated setting of the cluster. There is one for each served field of `Settings`.
struct Setting {
  /// Its path in an update mask.
  let name: String
  let field: MessageType.Field

  static let all = MessageType(Settings.self).leaves.map { Setting(name: $0.path, field: $0.field) }
  private static let defaults = FieldValues(of: Settings.defaults)

  /// The setting of that name, or those of a group such as `retention`. Names may be spelt as in
  /// JSON, or with dashes.
  static func named(_ typed: String) throws(Problem) -> [Setting] {
    func plain(_ name: String) -> String { name.lowercased().filter { $0 != "_" && $0 != "-" } }
    let found = all.filter { plain($0.name).isOrIsIn(plain(typed)) }
    guard found.isEmpty else { return found }
    let containing = all.map(\.name).filter { typed.count > 2 && plain($0).contains(plain(typed)) }
    let near = Suggestion.nearest(to: typed, in: all.map(\.name)).map { [$0] } ?? containing
    let question = near.isEmpty ? "" : "did you mean \(near.prefix(4).joined(separator: " or "))? "
    throw Problem(
      "there is no setting '\(typed)'", hint: question + "'clusterctl settings' lists them",
      status: .usage)
  }

  /// Reads `NAME=VALUE…` or `NAME VALUE`. A list gets one item from each assignment.
  static func assignments(_ words: [String]) throws(Problem) -> FieldValues {
    let isPair = words.count == 2 && !words[0].contains("=")
    var values = FieldValues()
    for word in isPair ? [words.joined(separator: "=")] : words {
      let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      guard parts.count == 2 else {
        throw Problem(
          "'\(word)' has no value", hint: "write NAME=VALUE, as in retention.failed.age=7d",
          status: .usage)
      }
      let found = try named(String(parts[0]))
      guard found.count == 1, let setting = found.first else {
        throw Problem(
          "\(parts[0]) is a group of settings",
          hint: "name one of \(found.map(\.name).joined(separator: ", "))", status: .usage)
      }
      if setting.field.kind == .texts {
        var items = [String(parts[1])]
        if case .texts(let earlier)? = values[setting.name] { items = earlier + items }
        values[setting.name] = .texts(items)
        continue
      }
      guard values.updateValue(try setting.value(String(parts[1])), forKey: setting.name) == nil
      else { throw Problem("\(setting.name) is given twice", status: .usage) }
    }
    return values
  }

  /// Refuses a zero that the cluster would take for the default.
  private func value(_ text: String) throws(Problem) -> FieldValue {
    let value = try FieldValue(text, as: field.kind, for: name)
    let isZero =
      switch value {
      case .duration(let duration): duration < .milliseconds(1)
      default: value == .number(0) && field.oneof == nil
      }
    guard isZero, Setting.defaults[name] != nil else { return value }
    let minimum = max(1, Settings.range(of: name)?.values.lowerBound ?? 1)
    let smallest: FieldValue =
      field.kind == .duration
      ? .duration(.milliseconds(Int64(clamping: minimum))) : .number(minimum)
    throw Problem(
      "\(name) cannot be \(text): zero stands for its default, \(defaultText)",
      hint:
        "write \(smallest.text(as: field.kind)) or more, or: clusterctl settings reset \(name)",
      status: .usage)
  }

  func text(in values: FieldValues) -> String {
    values[name]?.text(as: field.kind) ?? Setting.unset[name] ?? "none"
  }

  var defaultText: String { text(in: Setting.defaults) }

  var meaning: String { Setting.meanings[name] ?? "" }

  /// What holds for the settings that have no value by default, and are no bounds.
  private static let unset = [
    "retention.cancelled.age": "as failed", "retention.keep_last": "auto",
    "events_must_be_declared": "false", "no_default_masking": "false", "confine_roles": "false",
  ]

  private static let meanings: [String: String] = {
    var all = [
      "payload_bytes": "the largest payload of an execution",
      "result_bytes": "the largest result of an execution",
      "event_bytes": "the largest payload of an event",
      "idempotency_keys": "the most idempotency keys that are kept",
      "idempotency_age": "how long an idempotency key is kept",
      "queue_depth": "the most executions in a queue without a limit",
      "log_bytes_per_attempt": "the most log that an attempt keeps",
      "chain_depth": "the longest chain of events and executions",
      "chain_budget": "the most executions that one cause leads to",
      "flow_depth": "the most levels of children in a flow",
      "flow_width": "the most children, steps or hosts of one parent",
      "sessions": "the most workers",
      "schedules": "the most schedules",
      "jobs": "the most jobs",
      "consumers": "the most consumers",
      "events_must_be_declared": "whether an event without a type is refused",
      "redaction_rules": "regular expressions to mask in all jobs' logs",
      "no_default_masking": "whether tokens and passwords stay in logs",
      "confine_roles": "keeps narrowed roles to own events and queues",
      "session_ttl": "a worker that is silent for this long is lost",
      "kill_grace": "the time between SIGTERM and SIGKILL",
      "lateness": "for new schedules: a later due time is missed",
      "catch_up_window": "for new schedules: how far back they catch up",
      "retention.keep_last": "the newest of each job and outcome stay; auto: 3",
      "event_retention.age": "how long events are kept",
      "event_retention.count": "the most events that are kept",
      "event_retention.bytes": "the most space that events take",
      "audit_age": "how long audit events are kept",
    ]
    for outcome in ["completed", "failed", "cancelled"] {
      all["retention.\(outcome).age"] = "how long \(outcome) executions are kept"
      all["retention.\(outcome).count"] = "the most \(outcome) executions that are kept"
      all["retention.\(outcome).bytes"] = "the most space that \(outcome) executions take"
    }
    return all
  }()
}
