import Messages
import Units

/// A table of a module's jobs as they are now, with any differences from the manifest.
struct ModuleJobTable {
  private static let pageSize: UInt32 = 250
  private static let maxSchedulePages = 4
  private static let maxShownSchedules = 3

  private let handlers: [String: Module.Handler]
  private let listeners: [String: [Module.Listener]]
  /// The manifest's entries, by job.
  private var entries: [String: JSON] = [:]
  private var schedules: [String: [Schedule]] = [:]
  private var hasAllSchedules = false
  /// The queue that replaces `default` in the manifest, if the module belongs to a team.
  private var teamQueue: String?

  private init(_ module: Module) {
    handlers = Dictionary(module.handlers.map { ($0.job, $0) }) { $1 }
    listeners = Dictionary(grouping: module.listeners, by: \.job)
    let parts = (try? JSON(parsing: module.manifest))?["capabilities"]
    for (list, jobs) in [
      (parts?["events"]?["listeners"], module.listeners.map(\.job)),
      (parts?["jobs"]?["handlers"], module.handlers.map(\.job)),
    ] {
      guard case .array(let items)? = list else { continue }
      for (item, job) in zip(items, jobs) { entries[item["name"]?.text ?? job] = item }
    }
  }

  static func html(_ module: Module, _ context: RequestContext) async throws -> HTML {
    let listing = Listing(context, searching: "name")
    let list: ListJobsResponse = try await context.read(
      Methods.JobService.listJobs,
      ListJobsRequest(pageSize: pageSize, pageToken: listing.pageToken, module: module.name))
    var all = ModuleJobTable(module)
    let team = TeamName.owning(module.name)
    if list.jobs.contains(where: { $0.queue == team }), try await context.teamNames().contains(team)
    {
      all.teamQueue = team
    }
    try await all.readSchedules(module.name, context)
    var rows = list.jobs.map { (name: $0.name, cells: all.cells($0, context)) }
    let isEnabled = module.state == .enabled
    if listing.pageToken.isEmpty, list.nextPageToken.isEmpty {
      for name in Set(all.handlers.keys).union(all.listeners.keys).subtracting(rows.map(\.name)) {
        let why = Badge.html(isEnabled ? "Only in manifest" : "Inactive", .paused)
        rows.append((name, [.text(name), .code(all.declaredHandler(name) ?? ""), "", why, ""]))
      }
    }
    var table = Table(
      "handlers",
      [
        "Job", "Handler", .init("Trigger", .wide), .init("Differences from manifest", .wide),
        .actions,
      ])
    // Jobs that differ from the manifest come first.
    rows.sort { ($0.cells[3].isEmpty ? 1 : 0, $0.name) < ($1.cells[3].isEmpty ? 1 : 0, $1.name) }
    for row in rows { table.add(row.name, row.cells) }
    let note: HTML = """
      <p class="hint">\(rows.count.of("job")) on this page. These settings are compared with \
      the manifest: handler, command, schedules, queue, priority, timeout, retries, \
      concurrency, hosts and \
      configuration.\(if: !all.hasAllSchedules, " The module has too many schedules to show or compare them all.")</p>
      """
    return rows.isEmpty
      ? table.html(ifEmpty: "This module has no jobs.")
      : table.html + note + listing.pager(list.nextPageToken)
  }

  private mutating func readSchedules(_ module: String, _ context: RequestContext) async throws {
    var request = ListSchedulesRequest(pageSize: 500, filter: FilterText.term("module", module))
    for _ in 0..<Self.maxSchedulePages where !hasAllSchedules {
      let page: ListSchedulesResponse = try await context.read(
        Methods.ScheduleService.listSchedules, request)
      for schedule in page.schedules { schedules[schedule.job, default: []].append(schedule) }
      (request.pageToken, hasAllSchedules) = (page.nextPageToken, page.nextPageToken.isEmpty)
    }
  }

  private func cells(_ job: Job, _ context: RequestContext) -> [HTML] {
    let (own, events) = (schedules[job.name] ?? [], listeners[job.name] ?? [])
    var runs = own.prefix(Self.maxShownSchedules).map { schedule -> HTML in
      let isOff = schedule.pause != nil || schedule.enabled == false
      return "\(schedule.when)\(if: isOff, " \(Badge.html(state: "PAUSED"))")"
    }
    if own.count > runs.count { runs.append(.link("and \(own.count - runs.count) more", job.link)) }
    runs += events.map { listener in
      .line(
        "on \(HTML.selection(EventFilter(names: [listener.event], predicate: listener.predicate)))",
        listener.coalesce ? "coalesced by key" : nil,
        listener.reenter > 0 ? "can be re-entered \(listener.reenter.of("time"))" : nil)
    }
    if job.atBoot { runs.append("at host boot") }
    if runs.isEmpty, hasAllSchedules { runs = [.muted("on demand")] }
    return [
      .link(job.name, job.link),
      job.handler.isEmpty ? .muted(job.isCommand ? "command" : "steps") : .code(job.handler),
      "\(if: !job.isEnabled, "\(Badge.html(state: "DISABLED")) ")\(HTML(runs, separator: "; "))",
      differences(job),
      events.isEmpty || !job.isEnabled
        ? "" : context.over(job).button("Replay…", Link.replay.with("job", job.name)),
    ]
  }

  private func declaredHandler(_ job: String) -> String? {
    handlers[job]?.path ?? listeners[job]?.first?.handler
  }

  private func differences(_ job: Job) -> HTML {
    guard let handler = declaredHandler(job.name) else {
      return Badge.html("Added manually", .warning)
    }
    var found: [HTML] = []
    func compare(_ name: String, _ actual: String, _ declared: String) {
      guard actual != declared else { return }
      found.append(
        declared.isEmpty ? "no \(name)" : "\(name) <code>\(HTML.excerpt(declared))</code>")
    }
    compare("handler", job.handler, handler)
    if let declared = handlers[job.name] {
      compare("timeout", job.timeouts?.attempt?.exact ?? "", declared.timeout?.exact ?? "")
      compare("retries", "\(job.retry?.retries ?? 0)", "\(declared.retries ?? 0)")
    }
    if let entry = entries[job.name] {
      let queue = entry["queue"]?.text ?? "default"
      if queue != "default" || job.queue != teamQueue { compare("queue", job.queue, queue) }
      compare("priority", "\(job.priority)", "\(entry["priority"]?.integer ?? 5)")
      compare(
        "concurrency", "\(job.concurrency?.limit ?? 0)", "\(entry["concurrency"]?.integer ?? 0)")
      compare("hosts", job.placement?.required ?? "", entry["placement"]?["required"]?.text ?? "")
      // The values are not shown, because they may contain passwords.
      if job.command != entry["command"]?.text ?? "" { found.append("a different command") }
      if (try? JSON(parsing: job.config)) ?? .null != entry["config"] ?? .null {
        found.append("a different configuration")
      }
      if hasAllSchedules { found += Self.differences(schedules[job.name] ?? [], from: entry) }
    }
    guard !found.isEmpty else { return "" }
    return "\(Badge.html("Modified", .warning)) The manifest has \(HTML(found, separator: ", "))"
  }

  private static func differences(_ actual: [Schedule], from entry: JSON) -> [HTML] {
    var declared: [String: JSON] = [:]
    if let cron = entry["schedule"], !["", Job.bootSchedule].contains(cron.text ?? "") {
      declared["default"] = .object([JSON.Member("cron", cron)])
    }
    if case .array(let items)? = entry["schedules"] {
      for item in items { declared[item["name"]?.text ?? "default"] = item }
    }
    var found = actual.filter { declared[$0.name] == nil }.map { "no schedule \($0.name)" as HTML }
    for (name, item) in declared.sorted(by: { $0.key < $1.key }) {
      let timing = item["cron"] ?? item["every"] ?? item["at"] ?? .null
      let schedule = actual.first { $0.name == name }
      if schedule?.has(timing) != true {
        found.append("the schedule \(HTML.code(timing.text ?? "every \(timing.encoded) ms"))")
      }
      let zone = [item, entry].compactMap { $0["timezone"]?.text }.first { !$0.isEmpty } ?? "UTC"
      if let schedule, zone != (schedule.zone.isEmpty ? "UTC" : schedule.zone) {
        found.append("the time zone \(zone)")
      }
    }
    return found
  }
}

extension Schedule {
  /// Returns whether the schedule matches a manifest's `cron`, `every` or `at`. Formats that only
  /// the node can parse count as a match.
  fileprivate func has(_ declared: JSON) -> Bool {
    let text = (declared.text ?? "\(declared.encoded)ms").trimmed
    switch timing {
    case .cron(let own)?: return own.trimmed == text
    case .interval(let own)?:
      let units: [Interval.Unit: Int64] = [
        .second: 1, .minute: 60, .hour: 3_600, .day: 86_400, .week: 604_800,
      ]
      guard let duration = TimeSpan(text: text.replacing("@every ", with: "")) else {
        return text.split(separator: " ").count < 5
      }
      return units[own.unit].map { $0 * Int64(own.every) } == duration.milliseconds / 1_000
    case .atTime(let own)?: return Instant(stamp: text).map { $0 == own } ?? text.contains(":")
    case nil: return false
    }
  }
}
