internal import Definitions
internal import Messages
internal import Queries
internal import StateMachine

/// The parts of the messages that depend on which field was rejected.
extension Refusal {
  /// Describes an unknown key of a manifest, or an unknown choice, which has the same refusal.
  static func unknown(_ field: String, among allowed: [String]) -> String {
    let keys = ManifestPart.allCases.flatMap(\.keys)
    let isChoice = keys.contains {
      switch $0.value {
      case .choice(let words), .choices(let words): words.starts(with: allowed)
      default: false
      }
    }
    if isChoice || !field.hasPrefix("manifest") {
      return "invalid value: use one of \(allowed.joined(separator: ", "))"
    }
    let nested = keys.filter { allowed.contains($0.name) }.flatMap { key -> [String] in
      guard case .object(let part) = key.value else { return [] }
      return part.keys.map { "\(key.name).\($0.name)" }
    }
    let key = String(field.split(separator: "/").last ?? "")
    return "unknown key: " + JobKeys.hint(forUnknown: key, among: allowed, nested: nested)
  }

  /// Names the condition under which a field would have an effect, if there is one.
  static func whyMeaningless(_ field: String) -> String {
    switch field.split(whereSeparator: { $0 == "." || $0 == "/" }).last {
    case "on": "this field has no effect unless the channel is subscribed to all jobs or to modules"
    case "format": "the Slack format has no effect on a channel that sends email"
    case "signing_secret": "a signing secret has no effect on an email or Slack channel"
    case "count": "a count has no effect when the target's mode is ALL"
    case "window":
      """
      a deduplication window has no effect unless duplicates are throttled or debounced: remove \
      the window, or set the deduplication rule's 'conflict' (--on-duplicate) to THROTTLE or DEBOUNCE
      """
    case "filter", "coalesce", "reenter", "include_parts", "includeParts":
      "this field has no effect unless the job has an event"
    case "anchorTime": "an anchor time has no effect unless the schedule is an interval ('every')"
    default: "this field has no effect here"
    }
  }

  /// Whether the field is a duration setting. Apply checks those as numbers of milliseconds.
  static func isDurationSetting(_ field: String) -> Bool {
    if field.contains("notify.") || ["settings.digest_window", "settings.timeout"].contains(field) {
      return true
    }
    return field.hasPrefix("settings.")
      && Settings.range(of: String(field.trimmingPrefix("settings.")))?.isSpan == true
  }

  func sentence(_ kind: ResourceKind, notUpdatable path: String) -> String {
    let fields =
      switch kind {
      case .consumer:
        """
        mode, filter, max_in_flight, max_deliveries, acknowledge_timeout, backoff, description, \
        job, coalesce, reenter, labels; to change its position, seek the consumer
        """
      case .noticeChannel:
        "description, addresses, url, url_secret, format, signing_secret, all_jobs, modules, on"
      case .calendar: "description, zone, days, windows, labels"
      case .settings:
        "payload_bytes, result_bytes, event_bytes, log_bytes_per_attempt, queue_depth, sessions, "
          + "schedules, jobs, idempotency_keys, idempotency_age, session_ttl, kill_grace, lateness, "
          + "catch_up_window, chain_depth, chain_budget, retention, event_retention, audit_age, "
          + "consumers, events_must_be_declared, redaction_rules, no_default_masking, confine_roles"
      case .secret: "value, description, modules, no_jobs, labels"
      case .eventType:
        "description, schema, retention, hard_cap_bytes, consumers_win, owner, labels"
      default: kind.updatableFields?.joined(separator: ", ") ?? ""
      }
    return "cannot update field \(quoted(path))"
      + (fields.isEmpty ? "" : ": the fields that can be updated are \(fields)")
  }
}
