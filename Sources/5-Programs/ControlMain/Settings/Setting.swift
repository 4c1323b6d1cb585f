internal import Control
internal import Definitions
internal import Messages
internal import Queries
internal import StateMachine
internal import Units

/// A replicated setting of the cluster. There is one for each supported field of `Settings`.
struct Setting {
  /// The setting's path in an update mask.
  let name: String
  let field: MessageType.Field

  static let all = MessageType(Settings.self).leaves.map { Setting(name: $0.path, field: $0.field) }
  private static let defaults = FieldValues(of: Settings.defaults)

  /// Returns the setting with this name, or all settings in a group such as `retention`. Names may
  /// also be written in camel case or with dashes.
  static func named(_ typed: String) throws(Problem) -> [Setting] {
    func plain(_ name: String) -> String { name.lowercased().filter { $0 != "_" && $0 != "-" } }
    let found = all.filter { plain($0.name).isOrIsIn(plain(typed)) }
    guard found.isEmpty else { return found }
    let containing = all.map(\.name).filter { typed.count > 2 && plain($0).contains(plain(typed)) }
    let near = Suggestion.nearest(to: typed, in: all.map(\.name)).map { [$0] } ?? containing
    let question = near.isEmpty ? "" : "did you mean \(near.prefix(4).joined(separator: " or "))? "
    throw Problem(
      "unknown setting '\(typed)'", hint: question + "'clusterctl settings' lists all settings",
      status: .usage)
  }

  /// Parses `NAME=VALUE…` or `NAME VALUE`. Each assignment to a list adds one item.
  static func assignments(_ words: [String]) throws(Problem) -> FieldValues {
    let isPair = words.count == 2 && !words[0].contains("=")
    var values = FieldValues()
    for word in isPair ? [words.joined(separator: "=")] : words {
      let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      guard parts.count == 2 else {
        throw Problem(
          "missing value for '\(word)'", hint: "use NAME=VALUE, such as retention.failed.age=7d",
          status: .usage)
      }
      let found = try named(String(parts[0]))
      guard found.count == 1, let setting = found.first else {
        throw Problem(
          "\(parts[0]) is a group of settings, not a single setting",
          hint: "use one of \(found.map(\.name).joined(separator: ", "))", status: .usage)
      }
      if setting.field.kind == .texts {
        var items = [String(parts[1])]
        if case .texts(let earlier)? = values[setting.name] { items = earlier + items }
        values[setting.name] = .texts(items)
        continue
      }
      guard values.updateValue(try setting.value(String(parts[1])), forKey: setting.name) == nil
      else { throw Problem("\(setting.name) is given more than once", status: .usage) }
    }
    return values
  }

  /// Parses a value. Rejects zero where the cluster would interpret it as the default.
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
      "\(name) cannot be \(text), because zero means the default (\(defaultText))",
      hint:
        """
        use \(smallest.text(as: field.kind)) or more, or run 'clusterctl settings reset \(name)'
        """,
      status: .usage)
  }

  func text(in values: FieldValues) -> String {
    values[name]?.text(as: field.kind) ?? Setting.unset[name] ?? "none"
  }

  var defaultText: String { text(in: Setting.defaults) }

  var meaning: String { Setting.meanings[name] ?? "" }

  /// The text to show for settings that have no default value and are not limits.
  private static let unset = [
    "retention.cancelled.age": "same as failed", "retention.keep_last": "auto",
    "events_must_be_declared": "false", "no_default_masking": "false", "confine_roles": "false",
    "log_bucket.region": "us-east-1", "log_bucket.move_after": "1h",
    "log_bucket.delete_inherited": "false", "backups.region": "us-east-1", "backups.keep": "14",
  ]

  private static let meanings: [String: String] = {
    var all = [
      "payload_bytes": "maximum payload size of an execution",
      "result_bytes": "maximum result size of an execution",
      "event_bytes": "maximum payload size of an event",
      "idempotency_keys": "maximum number of stored idempotency keys",
      "idempotency_age": "how long an idempotency key is kept",
      "queue_depth": "depth limit of queues that set no limit",
      "log_bytes_per_attempt": "maximum log size of an attempt",
      "chain_depth": "maximum length of an event-execution chain",
      "chain_budget": "maximum number of executions in one chain",
      "flow_depth": "maximum nesting depth of a flow",
      "flow_width": "maximum children, steps or hosts per parent",
      "sessions": "maximum number of workers",
      "schedules": "maximum number of schedules",
      "jobs": "maximum number of jobs",
      "consumers": "maximum number of consumers",
      "events_must_be_declared": "reject events that have no declared type",
      "redaction_rules": "regular expressions to mask in all job logs",
      "no_default_masking": "do not mask tokens and passwords in logs",
      "confine_roles": "confine scoped roles to their events and queues",
      "session_ttl": "time until a silent worker is considered lost",
      "kill_grace": "time between SIGTERM and SIGKILL",
      "lateness": "delay until a run is missed, for new schedules",
      "catch_up_window": "how far back new schedules catch up",
      "retention.keep_last": "runs always kept per job and outcome (auto: 3)",
      "event_retention.age": "how long events are kept",
      "event_retention.count": "maximum number of events to keep",
      "event_retention.bytes": "maximum total size of events",
      "log_bucket.url": "S3 bucket that finished logs move to",
      "log_bucket.region": "region of the log bucket",
      "log_bucket.secret": "secret that holds KEY_ID:SECRET_KEY",
      "log_bucket.move_after": "time until a finished log moves",
      "log_bucket.delete_inherited": "also delete objects from before a restore",
      "backups.destination": "directory or S3 bucket for daily backups",
      "backups.region": "region of the backups' bucket",
      "backups.secret": "secret that holds KEY_ID:SECRET_KEY",
      "backups.keep": "number of backups kept at the destination",
      "backups.recovery_public_key": "public half of the recovery key",
      "audit_age": "how long audit events are kept",
    ]
    for outcome in ["completed", "failed", "cancelled"] {
      all["retention.\(outcome).age"] = "how long \(outcome) executions are kept"
      all["retention.\(outcome).count"] = "maximum number of \(outcome) executions to keep"
      all["retention.\(outcome).bytes"] = "maximum total size of \(outcome) executions"
    }
    return all
  }()
}
