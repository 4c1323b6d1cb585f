import Messages
import Units

extension Link {
  static let hosts = Link("hosts")

  static func host(_ name: String) -> Link { hosts / name }
}

/// `/hosts`: which hosts are online, and what ran on each.
enum HostPages {
  private static let maxAbsentShown: UInt32 = 20

  static func tabs(_ current: Link) -> HTML {
    let all: [(HTML, Link)] = [("Workers", .workers), ("Hosts", .hosts)]
    return .tabs("Workers and hosts", all.map { ($0, $1, $1 == current) })
  }

  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "name")
    let list: ListHostsResponse = try await listing.read(
      Methods.HostService.listHosts,
      ListHostsRequest(pageToken: listing.pageToken, filter: listing.filter), context)
    let counts = list.counts.map { "\($0.count.grouped) \(DisplayName.of($0.name).lowercased())" }
    return Page(
      "Hosts",
      [
        .heading(
          "Hosts", about: .text(counts.joined(separator: ", ")),
          actions: [
            JoinForm.button(isMain: true, context),
            context.overCluster.button("Add SSH host…", HostForm.link, for: .admin),
            OneOffForm.button(context),
          ]
        ), tabs(.hosts),
        listing.box(example: "Search by name, or filter: state = ONLINE"),
        table(list.hosts, context).html(
          ifEmpty: listing.nothing("host", otherwise: "No worker has connected yet.")),
        listing.pager(list.nextPageToken, list.note),
      ])
  }

  private static let absentFilter = "state = AWAY"

  static func readAbsent(_ context: RequestContext) async throws -> ListHostsResponse {
    try await context.readIfServed(
      Methods.HostService.listHosts,
      ListHostsRequest(pageSize: maxAbsentShown, filter: absentFilter))
      ?? ListHostsResponse()
  }

  /// Returns the section of the Workers page that lists offline hosts, or nothing if there are
  /// none.
  static func section(absent list: ListHostsResponse, _ context: RequestContext) -> HTML {
    guard !list.hosts.isEmpty else { return "" }
    let count = list.counts.first { $0.name == "AWAY" }?.count ?? 0
    let all = HTML.link("View all \(count.grouped)", Link.hosts.with("filter", absentFilter))
    return .section(
      "Offline hosts", aside: count > list.hosts.count ? all : "",
      table(list.hosts, context).html(ifEmpty: ""))
  }

  static func one(_ context: RequestContext) async throws -> Page {
    let host = try await find(context)
    let term = FilterText.term("host", host.name)
    let workers: ListWorkersResponse = try await context.read(
      Methods.WorkerService.listWorkers,
      ListWorkersRequest(pageSize: 100, filter: FilterText.term("labels.host", host.name)))
    let running = try await context.executions(
      term, "state = RUNNING", maximum: 20, oldestFirst: true)
    let ended = try await context.executions(term, "state != RUNNING", maximum: 20)
    let facts = HTML.facts([
      ("Teams", HostTeams.html(host.owners, context)),
      ("Jobs that target this host", HTML.list(host.jobs, as: HTML.job)),
      (
        "Recent workers",
        workers.workers.isEmpty ? .list(host.workers, maximum: 3) { .excerpt($0) } : nil
      ),
      ("Labels", .labels(host.labels)), ("Version", .excerpt(host.softwareVersion)),
      ("Last boot", .time(host.bootTime)), ("First seen", .time(host.createTime)),
      ("Launcher", host.connection.map { HTML.line(.text($0.launcher), .labels($0.options)) }),
      ("Allowed users", host.connection.map { .text($0.users.joined(separator: ", ")) }),
      ("Recorded host key", .code(host.connectionTest?.hostKey ?? "")),
      ("Shares its maintenance with", .list(host.aliases) { .link($0, .host($0)) }),
      ("Will be removed", .time(host.expireTime)),
    ])
    let workerTable = try await WorkerPages.table(
      workers.workers, hosts: [host], showsFeatures: true, context)
    let all = HTML.link("View all", .executions(where: term, "state = RUNNING"))
    let assign = try await HostTeams.button(host, context)
    let history = ExecutionsPage.table(ended.executions, within: term, context)
    let nothing: HTML =
      ended.nextPageToken.isEmpty
      ? "No stored executions ran on this host." : "No recent executions ran on this host."
    return Page(
      "Host \(host.name)", refresh: ended.note?.stoppedEarly == true ? Page.slowRefresh : 2,
      [
        .heading(
          "\(HTML.link("Host", .hosts)) \(HTML.excerpt(host.name))",
          actions: [
            HostMaintenancePages.buttons(host, context),
            IncidentPages.silenceButton(host: host.name, context.overCluster),
          ], menu: [HostForm.editButton(host, context), assign, forgetButton(host, context)]),
        "<p>\(HTML.line(state(of: host) + HostMaintenancePages.badge(host), reason(of: host)))</p>",
        try await IncidentPages.callouts(host: host.name, context), facts,
        .section(
          "Work that needs this host",
          aside: .link("All runs in the next 24 hours", Link.forecast.with("filter", term)),
          try await HostMaintenancePages.preview(for: nil, context)),
        .section("Workers", workers.workers.isEmpty ? "" : workerTable.html(ifEmpty: "")),
        .section(
          "Running executions", aside: running.nextPageToken.isEmpty ? "" : all,
          runningTable(running.executions, context)),
        .section(
          "Recent executions", aside: .link("View all", .executions(where: term)),
          history.html(ifEmpty: nothing)),
      ])
  }

  static func forget(_ context: RequestContext) async throws -> Form {
    let host = try await find(context)
    var form = Form("Remove host \(host.name)", [], context, back: .host(host.name))
    let stays = host.definition != nil && host.connection == nil
    form.about =
      stays
      ? "The host loses its added labels and its connection, but stays, because it has a worker."
      : """
      The host is removed from the list, and future fleet runs do not wait for it. Its \
      executions are kept, and it reappears if one of its workers reconnects.
      """
    if !host.jobs.isEmpty {
      form.about += " These jobs still target it: \(HTML.list(host.jobs, as: HTML.job))."
    }
    form.command = CLICommand("host forget", host.name)
    return form.submits("Remove") { _ in
      try await context.perform(Methods.HostService.forgetHost, ForgetHostRequest(host: host.name))
      return .done(
        "Removed \(stays ? "the added labels and the connection of " : "")host \(host.name).",
        at: .hosts)
    }
  }

  static func find(_ context: RequestContext) async throws -> Host {
    try await context.read(Methods.HostService.getHost, GetHostRequest(host: context.name))
  }

  private static func table(_ hosts: [Host], _ context: RequestContext) -> Table {
    var table = Table(
      "hosts",
      [
        "Host", "State", .init("Details", .wide), .init("Teams", .named), .init("Workers", .minor),
        .actions,
      ])
    for host in hosts {
      let remove = forgetButton(host, context)
      let load: HTML = "\(host.running) of \(host.capacity) slots busy"
      table.add(
        host.name,
        [
          .link(markup: .excerpt(host.name), .host(host.name)),
          state(of: host) + HostMaintenancePages.badge(host),
          host.state == .online ? load : reason(of: host), HostTeams.html(host.owners, context),
          .list(host.workers, maximum: 3) { .excerpt($0) },
          host.state == .away && host.maintenance == nil
            ? absenceActions(host.name, remove: remove, context) : .menu("More", remove),
        ])
    }
    return table
  }

  /// Returns the buttons for an absent host. Most hosts return, so removing one is the last choice.
  static func absenceActions(_ host: String, remove: HTML, _ context: RequestContext) -> HTML {
    IncidentPages.silenceButton(host: host, context.overCluster)
      + .menu("More", context.overCluster.formButton("Drain host…", .host(host) / "drain") + remove)
  }

  private static func runningTable(_ executions: [Execution], _ context: RequestContext) -> HTML {
    guard !executions.isEmpty else { return "" }
    var table = Table(
      "running", ["State", "Job", .init("Execution", .wide), .init("Duration", .number), .actions])
    for execution in executions {
      table.add(
        execution.id,
        [
          execution.badge, .link(execution.job, .job(execution.job)), .execution(execution.id),
          .duration(execution.age(at: context.now)), AbandonForm.button(execution, context),
        ])
    }
    return table.html(ifEmpty: "")
  }

  private static func forgetButton(_ host: Host, _ context: RequestContext) -> HTML {
    let (isAdded, hasWorker) = (host.definition != nil, host.connection == nil)
    guard host.state == .away || isAdded, host.running == 0 || isAdded && hasWorker else {
      return ""
    }
    return context.overCluster.button(
      "Remove…", Link.host(host.name) / "forget", for: isAdded ? .admin : .operator)
  }

  private static func state(of host: Host) -> HTML {
    if host.awayReason == .noWorker { return Badge.html("AWAY", .warning) }
    guard let since = host.awayTime else { return Badge.html("ONLINE", .done) }
    return Badge.html("AWAY", .warning) + " since \(HTML.time(since))"
  }

  private static func reason(of host: Host) -> HTML {
    switch host.awayReason {
    case .disconnected: "The worker was stopped."
    case .lost: "The worker stopped responding."
    case .silent: "The worker stopped responding while running \(host.running.of("attempt"))."
    case .unreachable where host.connectionTest?.error.isEmpty == false:
      .text(host.connectionTest?.error ?? "")
    case .unreachable: "The connection is being tested."
    case .noWorker: "No connected worker can serve the host."
    case .unspecified, .unrecognized: ""
    }
  }
}
