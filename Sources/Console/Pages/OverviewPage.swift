import Messages
import Units

/// `/`: what needs a person. What is well stays quiet.
enum OverviewPage {
  static func render(_ visit: Visit) async throws -> Page {
    let status = try await visit.status()
    let attention = try await Attention(visit)
    let (table, jobs) = (attention.table, attention.jobs)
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
    let needy = [(jobs.count, "job"), (consumers, "consumer")].filter { $0.0 > 0 }.map { $0.of($1) }
    let verdict =
      !needy.isEmpty && !status.leader.isEmpty
      ? "\(needy.joined(separator: " and ")) need\(jobs.count + consumers == 1 ? "s" : "") you"
      : isClusterWell && table.isEmpty ? "Nothing needs you" : "The cluster needs you"
    let operations: ListOperationsResponse? = try await visit.readIfServed(
      Methods.OperationService.listOperations,
      ListOperationsRequest(pageSize: 5, filter: "state = RUNNING"))
    let underWay = OperationPages.table(operations?.operations ?? [])
    return Page(
      verdict, refresh: attention.wasCostly ? Page.slowRefresh : 1,
      [
        .heading(.text(verdict), about: counts(status), actions: [FreezePages.button(visit)]),
        HTML(down),
        .warnings(status.warnings), table.isEmpty ? "" : table.html,
        ConsumerPages.attention(troubled, visit), welcome(status, visit),
        try await OutcomeChart.section(visit),
        .columns(try await next(visit), try await longest(visit)),
        .section("Operations under way", underWay.isEmpty ? "" : underWay.html),
      ])
  }

  private static func counts(_ status: ClusterStatus) -> HTML {
    // A narrowed role gets no totals.
    guard !status.executions.isEmpty else { return "" }
    func sum(_ names: String...) -> UInt64 {
      status.executions.filter { names.contains($0.name) }.reduce(0) { $0 + $1.count }
    }
    return .line(
      .link("\(sum("RUNNING").grouped) running", .executions(where: "state = RUNNING")),
      .link(
        "\(sum("WAITING", "PENDING", "DELAYED").grouped) waiting",
        .executions(where: FilterText.waiting)),
      .link(status.deadLetters.of("dead letter"), .deadLetters),
      .link(status.workers.of("worker"), .workers),
      status.lateP99.map { "99&nbsp;% start within \(HTML.span($0))" })
  }

  private static func welcome(_ status: ClusterStatus, _ visit: Visit) -> HTML {
    guard status.jobs == 0, !status.executions.isEmpty else { return "" }
    return .callout(
      .running, "There are no jobs yet. A module brings handlers with their jobs and schedules.",
      actions: visit.button("Upload a module…", .modules / "-" / "apply", isMain: true))
  }

  private static func next(_ visit: Visit) async throws -> HTML {
    var firsts: [ForecastResponse.Item] = []
    for _ in 0..<3 where firsts.count < 5 {
      let forecast: ForecastResponse? = try await visit.readIfServed(
        Methods.ScheduleService.forecast,
        ForecastRequest(filter: FilterText.all(firsts.map(\.others)), pageSize: 20))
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

  private static func longest(_ visit: Visit) async throws -> HTML {
    var table = Table("longest", ["Job", .init("Progress", .wide), .init("For", .number)])
    for execution in try await visit.executions("state = RUNNING", most: 5, oldestFirst: true)
      .executions
    {
      table.add(
        execution.id,
        [
          .link(execution.job, .execution(execution.id)), execution.why,
          .span(execution.age(at: visit.now)),
        ])
    }
    return .section("Running longest", table.html(ifEmpty: "Nothing runs at the moment."))
  }
}
