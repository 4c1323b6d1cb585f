import Messages
import Units

/// `/`: what needs a person. What is well stays quiet.
enum OverviewPage {
  static func render(_ visit: Visit) async throws -> Page {
    let status = try await visit.status()
    let attention = try await Attention(visit)
    let summary = attention.summary
    let jobs = Int(clamping: summary.count("NEEDS_ATTENTION"))
    let down = status.members.filter { !$0.up && $0.role != .announced }.map { member in
      HTML.callout(
        .failed, "<b>\(member.name)</b> does not answer at \(HTML.code(member.address)).",
        actions: visit.button("Cluster", .cluster, for: .viewer))
    }
    let isClusterWell =
      down.isEmpty && status.warnings.isEmpty && !status.held && !status.leader.isEmpty
    let troubled = try await ConsumerPages.troubled(visit)
    // A loss cannot be mended, so it is shown, and does not call for a person for ever.
    let consumers = troubled.count { $0.deadLetters > 0 }
    let needy = [(jobs, "job"), (consumers, "consumer")].filter { $0.0 > 0 }.map { $0.of($1) }
    let approvals = try await ApprovalPages.waiting(visit)
    let calm =
      approvals?.executions.isEmpty == false
      ? "Approval is wanted"
      : visit.module.isEmpty ? "Nothing needs you" : "Nothing in \(visit.module) needs you"
    let verdict =
      !needy.isEmpty && !status.leader.isEmpty
      ? "\(needy.joined(separator: " and ")) need\(jobs + consumers == 1 ? "s" : "") you"
      : !isClusterWell
        ? "The cluster needs you" : calm
    let operations: ListOperationsResponse? = try await visit.readIfServed(
      Methods.OperationService.listOperations,
      ListOperationsRequest(pageSize: 5, filter: "state = RUNNING"))
    let underWay = OperationPages.table(operations?.operations ?? [])
    let days: ListJobDaysResponse = try await visit.read(
      Methods.JobService.listJobDays, ListJobDaysRequest(module: visit.module))
    // Minutes are counted for the cluster and for each job, but not for a set of jobs.
    let isWhole = visit.module.isEmpty && visit.overCluster.may(.viewer)
    // The figures read every job and its days.
    let refresh = min(Page.slowRefresh, 1 + Int(clamping: summary.count("JOBS") / 200))
    return Page(
      verdict, refresh: summary.note == nil ? refresh : Page.slowRefresh,
      [
        .heading(.text(verdict), actions: [FreezePages.button(visit)]),
        HTML(down),
        .warnings(status.warnings), summary.cutWarning, tiles(summary, isWhole ? status : nil),
        ApprovalPages.section(approvals, visit), attention.html,
        ConsumerPages.attention(troubled, visit), welcome(status, visit),
        try await OutcomeChart.section(days, scope: "", minutesOf: isWhole ? "" : nil, visit),
        .columns(try await next(visit), try await longest(of: summary.count("RUNNING"), visit)),
        .section(
          "Operations under way",
          aside: operations?.nextPageToken.isEmpty == false ? .link("All", .operations) : "",
          underWay.isEmpty ? "" : underWay.html),
      ])
  }

  /// - Parameter status: nil if the page is about a part of the jobs.
  private static func tiles(_ summary: SummarizeJobsResponse, _ status: ClusterStatus?) -> HTML {
    func tile(_ title: String, _ value: String, _ target: Link, look: String = "") -> HTML {
      #"<a class="card \#(value == "0" ? "" : look)" href="\#(target)">\#(title) <b>\#(value)</b></a>"#
    }
    func count(_ name: String) -> String { summary.count(name).grouped }
    var tiles = [
      tile("Jobs", count("JOBS"), .jobs),
      tile("Failing", count("FAILING"), Link.jobs.with("only", "failing"), look: "failed"),
      tile("Stuck", count("STUCK"), Link.jobs.with("only", "stuck"), look: "warning"),
      tile("Running", count("RUNNING"), .executions(where: "state = RUNNING")),
      tile("Waiting", count("WAITING"), .executions(where: FilterText.waiting)),
      // The cluster's count has those of deleted jobs too.
      tile("Dead letters", status?.deadLetters.grouped ?? count("DEAD_LETTERS"), .deadLetters),
    ]
    if let status { tiles.append(tile("Workers", status.workers.grouped, .workers)) }
    if let late = status?.lateP99 { tiles.append(tile("99 % start in", late.brief, .queues)) }
    return #"<nav class="tiles" id="tiles" aria-label="Figures">\#(tiles)</nav>"#
  }

  private static func welcome(_ status: ClusterStatus, _ visit: Visit) -> HTML {
    guard status.jobs == 0, !status.executions.isEmpty else { return "" }
    return .callout(
      .running, "There are no jobs yet. Schedule a command, or upload a module with its handlers.",
      actions: visit.button("New job…", .jobs / "-" / "new", isMain: true)
        + visit.button("Upload a module…", .modules / "-" / "apply"))
  }

  private static func next(_ visit: Visit) async throws -> HTML {
    var firsts: [ForecastResponse.Item] = []
    for _ in 0..<3 where firsts.count < 5 {
      let forecast: ForecastResponse? = try await visit.readIfServed(
        Methods.ScheduleService.forecast,
        ForecastRequest(
          filter: FilterText.all([visit.moduleTerm] + firsts.map(\.others)), pageSize: 20))
      for item in forecast?.items ?? []
      where !firsts.contains(where: { $0.schedule == item.schedule }) {
        firsts.append(item)
      }
      if forecast?.nextPageToken.isEmpty != false { break }
    }
    var table = Table("next", ["Due", .init("Schedule", .wide)])
    for item in firsts.prefix(5) {
      table.add(
        item.schedule, [.time(item.dueTime), .line(item.link, .muted(.excerpt(item.note)))])
    }
    return .section(
      "Next", aside: .link("Next 24 hours", .forecast),
      table.html(ifEmpty: "Nothing is due within a day."))
  }

  private static func longest(of running: UInt64, _ visit: Visit) async throws -> HTML {
    var table = Table("longest", ["Job", .init("Progress", .wide), .init("For", .number)])
    for execution in try await visit.executions(
      "state = RUNNING", visit.moduleTerm, most: 5, oldestFirst: true
    )
    .executions {
      table.add(
        execution.id,
        [
          .link(execution.job, .execution(execution.id)), execution.why,
          .span(execution.age(at: visit.now)),
        ])
    }
    let all = HTML.link(
      running > 5 ? "All \(running.grouped)" : "", .executions(where: "state = RUNNING"))
    return .section(
      "Running longest", aside: all, table.html(ifEmpty: "Nothing runs at the moment."))
  }
}
