import Messages
import Units

/// `/cluster/settings`: the limits and retention rules of the whole cluster.
enum SettingsPages {
  typealias Row = FormRow<Settings>

  static let link = Link.cluster / "settings"

  private static let groups = [
    ("Retention", retention), ("Limits", limits), ("Timeouts", times), ("Security", protection),
    ("Storage", bucket), ("Backups", backups),
  ]
  static let rows = groups.flatMap { $1.under($0) }

  static func show(_ context: RequestContext) async throws -> Page {
    let stored = try await stored(context)
    let sections = groups.map { title, rows -> HTML in
      var table = Table(
        "settings-" + title.lowercased(), ["Setting", "Value", .init("Name in clusterctl", .minor)])
      for field in rows.map({ $0.field(stored) }) {
        table.add(field.name, [.text(field.label), value(field), .muted(.code(field.name))])
      }
      let edit = context.overCluster.button(
        "Edit \(title.lowercased())…", (link / "edit").with("group", title), for: .admin)
      return .section(title, aside: edit, table.html)
    }
    let author = HTML.author(of: Pause(author: stored.author, startTime: stored.updateTime))
    let about: HTML = author.isEmpty ? "" : "Settings were last changed \(author)."
    let changes = try await changes(context)
    return Page(
      "Settings", refresh: 5, [ClusterPage.heading(about: about, context)] + sections + [changes])
  }

  private static func changes(_ context: RequestContext) async throws -> HTML {
    let history: ListSettingsHistoryResponse? = try await context.readIfServed(
      Methods.SettingsService.listSettingsHistory, ListSettingsHistoryRequest(pageSize: 21))
    guard let history, history.settings.count > 1 else { return "" }
    var table = Table(
      "settings-changes",
      ["Time", .init("Changed by", .minor), "Setting", "Old value", "New value"])
    for (later, earlier) in zip(history.settings, history.settings.dropFirst()) {
      for (new, old) in rows.map({ ($0.field(later), $0.field(earlier)) })
      where new.initial != old.initial {
        table.add(
          "\(later.version)-\(new.name)",
          [
            .time(later.updateTime), .person(later.author), .text(new.label), value(old),
            value(new),
          ])
      }
    }
    return .section("Recent changes", table.html)
  }

  static func edit(_ context: RequestContext) async throws -> Form {
    let stored = try await stored(context)
    let fields = rows.map { row in
      var field = row.field(stored)
      field.opensGroup = field.group == context.input["group"]
      return field
    }
    var form = Form("Edit settings", fields, context, back: link)
    form.about = """
      Enter durations like 90s or 7d, and sizes like 512MiB. Clear a field to restore its \
      default. Reducing a retention limit deletes the data beyond the new limit.
      """
    (form.version, form.command) = (stored.version, command(form.values))
    return form.submits("Save") { values in
      // An empty mask would mean every field.
      guard !values.changed.isEmpty else { return .done("No changes to save.", at: link) }
      try await context.perform(
        Methods.SettingsService.updateSettings,
        UpdateSettingsRequest(
          settings: try read(values), updateMask: values.changed, expectedVersion: values.version))
      return .done("Saved.", at: link)
    }
  }

  static func read(_ values: FormValues) throws(Failure) -> Settings {
    let settings = try rows.read(values, into: Settings())
    for name in values.changed
    where !["retention.keep_last", "redaction_rules", "log_bucket.move_after"].contains(name) {
      let isZero =
        (try? values.size(name)) == 0 || (try? values.duration(name)).map { $0.milliseconds } == 0
      guard isZero else { continue }
      throw .field(
        name, .fieldInvalid,
        "zero is not allowed: enter a larger value, or clear the field to use the default")
    }
    return settings
  }

  static func command(_ values: FormValues) -> CLICommand? {
    let emptied = values.changed.filter { values.text($0).isEmpty }
    let assigned = values.changed.flatMap { name in values.lines(name).map { "\(name)=\($0)" } }
    let reset = emptied.isEmpty ? nil : CLICommand(noun: "settings", "reset", emptied)
    return assigned.isEmpty ? reset : CLICommand(noun: "settings", "set", assigned).after(reset)
  }

  private static func stored(_ context: RequestContext) async throws -> Settings {
    try await context.read(Methods.SettingsService.getSettings, GetSettingsRequest())
  }

  private static func value(_ field: Field) -> HTML {
    let unset = [
      "retention.cancelled.age": "same as failed executions",
      "retention.keep_last": "3 in most cases",
      "log_bucket.region": "us-east-1", "log_bucket.move_after": "1h",
      "backups.region": "us-east-1",
      "backups.keep": "14",
    ]
    switch field.kind {
    case .checkbox: return field.initial.isEmpty ? "no" : "yes"
    case _ where field.initial.isEmpty: return .muted(.text(unset[field.name] ?? "not set"))
    case .lines:
      return HTML(field.initial.split(separator: "\n").map { .code(String($0)) }, separator: "<br>")
    default: return .text(UInt64(field.initial)?.grouped ?? field.initial)
    }
  }

  private static let retention: [Row] = [
    rule("retention.completed", \.retention.orEmpty.completed, "completed executions"),
    rule("retention.failed", \.retention.orEmpty.failed, "failed executions"),
    rule("retention.cancelled", \.retention.orEmpty.cancelled, "cancelled executions"),
    [
      .count(
        "retention.keep_last", \.retention.orEmpty.keepLast, "",
        "Min executions kept per job and outcome")
    ],
    rule("event_retention", \.eventRetention, "events"),
    [.duration("audit_age", \.auditAge, "", "Keep audit events for")],
    [.duration("idempotency_age", \.idempotencyAge, "", "Keep idempotency keys for")],
  ].flatMap { $0 }

  private static let limits: [Row] = [
    .size("payload_bytes", \.payloadBytes, "", "Max payload size"),
    .size("result_bytes", \.resultBytes, "", "Max result size"),
    .size("event_bytes", \.eventBytes, "", "Max event size"),
    .size("log_bytes_per_attempt", \.logBytesPerAttempt, "", "Max log size per attempt"),
    .number("queue_depth", \.queueDepth, "", "Max executions per queue"),
    .number("jobs", \.jobs, "", "Max jobs"),
    .number("schedules", \.schedules, "", "Max schedules"),
    .number("consumers", \.consumers, "", "Max consumers"),
    .number("sessions", \.sessions, "", "Max workers"),
    .number("idempotency_keys", \.idempotencyKeys, "", "Max idempotency keys"),
    .number("chain_depth", \.chainDepth, "", "Max length of an event chain"),
    .number("chain_budget", \.chainBudget, "", "Max executions per event chain"),
    .number("flow_depth", \.flowDepth, "", "Max flow depth"),
    .number("flow_width", \.flowWidth, "", "Max children, steps or hosts per parent"),
  ]

  private static let bucket: [Row] = [
    .text("log_bucket.url", \.logBucket.orEmpty.url, "", "URL of the S3 bucket for finished logs"),
    .text("log_bucket.region", \.logBucket.orEmpty.region, "", "Region"),
    .text("log_bucket.secret", \.logBucket.orEmpty.secret, "", "Name of the credentials secret"),
    .duration("log_bucket.move_after", \.logBucket.orEmpty.moveAfter, "", "Move logs after"),
    .flag(
      "log_bucket.delete_inherited", \.logBucket.orEmpty.deleteInherited, "",
      "After a restore, also delete the original cluster's expired logs"),
  ]

  private static let backups: [Row] = [
    .text(
      "backups.destination", \.backups.orEmpty.destination, "",
      "Directory or S3 bucket for daily backups"),
    .text("backups.region", \.backups.orEmpty.region, "", "Region of that bucket"),
    .text("backups.secret", \.backups.orEmpty.secret, "", "Name of its credentials secret"),
    .number("backups.keep", \.backups.orEmpty.keep, "", "Backups to keep there"),
    .text(
      "backups.recovery_public_key", \.backups.orEmpty.recoveryPublicKey, "",
      "Public half of the recovery key"),
  ]

  private static let times: [Row] = [
    .duration("session_ttl", \.sessionTtl, "", "Worker heartbeat timeout"),
    .duration("kill_grace", \.killGrace, "", "Grace period between SIGTERM and SIGKILL"),
    .duration("lateness", \.lateness, "", "Default delay before a scheduled run is missed"),
    .duration("catch_up_window", \.catchUpWindow, "", "Default catch-up window for schedules"),
  ]

  private static let protection: [Row] = [
    .flag(
      "confine_roles", \.confineRoles, "", "Restrict scoped roles to their own events and queues"),
    .flag(
      "events_must_be_declared", \.eventsMustBeDeclared, "", "Reject events without a declared type"
    ),
    .flag(
      "no_default_masking", \.noDefaultMasking, "",
      "Disable default masking of tokens and passwords"),
    .lines(
      "redaction_rules", \.redactionRules, "", "Additional patterns to mask in all logs",
      hint: "Enter one regular expression per line.", text: { $0 }, parse: { $0 }),
  ]

  private static func rule(_ path: String, _ rule: any Row.Path<Retention.Rule?>, _ noun: String)
    -> [Row]
  {
    [
      .duration("\(path).age", \.[rule: rule].age, "", "Keep \(noun) for"),
      .number("\(path).count", \.[rule: rule].count, "", "Max number of \(noun)"),
      .size("\(path).bytes", \.[rule: rule].bytes, "", "Max size of \(noun)"),
    ]
  }
}

extension Settings {
  fileprivate subscript(
    rule path: any WritableKeyPath<Settings, Retention.Rule?> & Sendable
  ) -> Retention.Rule {
    get { self[keyPath: path].orEmpty }
    set { self[keyPath: path].orEmpty = newValue }
  }
}
