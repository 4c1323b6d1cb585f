internal import ArgumentParser
internal import Messages
internal import Units

struct AuditCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "audit", abstract: "Show the audit log of changes and denied requests.",
    subcommands: [AuditList.self, AuditRetention.self], defaultSubcommand: AuditList.self)
}

struct AuditList: WatchableCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List audit events, newest first.",
    discussion: """
      The audit log records who changed what, and which requests were denied.

      Examples:
        clusterctl audit --since 1d --who night-shift
        clusterctl audit --refused -o json
      """, aliases: ["ls"])

  @OptionGroup var watching: WatchOption
  @OptionGroup var global: GlobalOptions
  @Option(
    help: ArgumentHelp(
      """
      List only events after this time. Give a duration before now, such as 24h, or a time, which \
      is local unless it has Z or an offset.
      """, valueName: "time"))
  var since: String?
  @Option(
    help: ArgumentHelp(
      "List only events before this time, in the same format as --since.", valueName: "time"))
  var until: String?
  @Option(
    help: ArgumentHelp(
      "List only the requests of this principal, or of the user with this email address.",
      valueName: "name"))
  var who: String?
  @Option(help: "List only calls of this API method, such as DeleteJob.") var method: String?
  @Option(
    help: ArgumentHelp(
      "List only events whose subject (the resource that the call was about) contains this text.",
      valueName: "text"))
  var subject: String?
  @Flag(help: "List only requests that were refused.") var refused = false
  @Option(
    name: [.customShort("n"), .long],
    help: ArgumentHelp("The maximum number of events to list.", valueName: "n"))
  var limit = 100

  func run(on cluster: Cluster) async throws {
    try Problem.check(rows: limit)
    let now = TimeText.now()
    let filter = try filter(now: now, principals: await principals(on: cluster))
    let events = try await Listing<AuditEvent>(limit: limit) { size, token in
      let page: ListAuditEventsResponse = try await cluster.read(
        Methods.AccessService.listAuditEvents,
        ListAuditEventsRequest(pageSize: size, pageToken: token, filter: filter))
      return (page.events, page.nextPageToken)
    }
    Printer(format: cluster.output).list(events.items, names: \.id) { events, isWide in
      var table = Table(
        ["TIME", "PRINCIPAL", "FROM", "METHOD", "RESULT", "SUBJECT"].map { .init($0) },
        width: isWide ? nil : Terminal.width)
      for event in events {
        let time = event.time ?? .epoch
        table.add([
          isWide ? time.description : TimeText.moment(time, now: now),
          AccessText.person(event.principal, event.displayName), event.peer,
          event.method, AuditList.result(event),
          event.note.isEmpty ? event.subject : "\(event.subject) (\(event.note))",
        ])
        table.addDetails(AuditList.details(event, isWide: isWide))
      }
      return table
    }
    events.reportTruncation("-n")
  }

  /// Returns the people who have the address in `--who`, whose earlier events may show another address.
  private func principals(on cluster: Cluster) async -> [String] {
    guard let who, who.contains("@"), !who.contains(":") else { return [] }
    // The address itself is still searched for if the caller cannot list people.
    let people = (try? await cluster.people(matching: who)) ?? []
    return people.prefix(10).map(\.principal)
  }

  private func filter(now: Instant, principals: [String]) throws(Problem) -> String {
    var terms = refused ? ["code != 0"] : []
    for case (let text?, let comparison) in [(since, ">="), (until, "<=")] {
      guard let time = DurationText.moment(text, now: now) else {
        throw Problem(
          "invalid time '\(text)'",
          hint: "use a duration such as 24h, or a time such as 2027-03-27T06:00:00Z", status: .usage
        )
      }
      terms.append(FilterText.term("time", "\(time.local)", by: comparison))
    }
    if let method {
      // Reject a misspelled method, because an empty list would suggest that nothing happened.
      // Token renewals are audited although they have no API method.
      let names = Methods.all.map { String($0.name) } + ["RenewToken"]
      guard names.contains(method) else {
        let hint = Suggestion.nearest(to: method, in: names).map { "did you mean '\($0)'?" }
        throw Problem(
          "unknown API method '\(method)'", hint: hint ?? "use a name such as DeleteJob",
          status: .usage)
      }
      terms.append(FilterText.term("method", method))
    }
    if let who {
      let field = who.contains("@") && !who.contains(":") ? "display_name" : "principal"
      let any = [FilterText.term(field, who)] + principals.map { FilterText.term("principal", $0) }
      // OR binds more tightly than AND.
      terms.append(any.joined(separator: " OR "))
    }
    if let subject { terms.append(FilterText.term("subject", subject, by: ":")) }
    return terms.joined(separator: " AND ")
  }

  private static func details(_ event: AuditEvent, isWide: Bool) -> [String] {
    let lines = event.changes.map { change in
      let value = change.after.isEmpty ? "(not set)" : change.after
      return "\(change.field): "
        + (change.before.isEmpty ? value : change.summary(maxBytes: isWide ? .max : 80))
    }
    var shown =
      isWide || lines.count <= 9
      ? lines : lines.prefix(8) + ["and \(lines.count - 8) more: use -o wide"]
    if !event.subject.hasPrefix(event.execution) {
      shown.insert("execution: \(event.execution)", at: 0)
    }
    return shown + (event.truncated ? ["some values are shortened or missing"] : [])
  }

  private static func result(_ event: AuditEvent) -> String {
    let times = event.count > 1 ? " \(NumberText.grouped(event.count)) times" : ""
    if event.code != 0 { return "refused\(times) (\(event.reason))" }
    return (event.reason.isEmpty ? "done" : event.reason.lowercased()) + times
  }
}

struct AuditRetention: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "retention", abstract: "Show or set how long audit events are kept.",
    discussion: """
      Examples:
        clusterctl audit retention
        clusterctl audit retention 400d
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The new retention period, from 1h to 3660d. Omit it to show the current one.")
  var period: String?

  func run(on cluster: Cluster) async throws {
    let settings: Settings
    if let period {
      guard let age = DurationText.parse(period), age >= .hours(1), age <= .hours(24 * 3_660) else {
        throw Problem(
          "invalid retention period '\(period)'",
          hint: "use a duration from 1h to 3660d, such as 400d", status: .usage)
      }
      settings = try await cluster.write(
        Methods.SettingsService.updateSettings,
        UpdateSettingsRequest(settings: Settings(auditAge: age), updateMask: ["audit_age"]))
    } else {
      settings = try await cluster.read(Methods.SettingsService.getSettings, GetSettingsRequest())
    }
    guard let age = settings.auditAge.map(TimeText.duration) else {
      throw Problem("the cluster did not report how long audit events are kept", status: .software)
    }
    Printer(format: cluster.output).object(Settings(auditAge: settings.auditAge), name: age) {
      ["audit events are kept for \(age)"]
    }
  }
}
