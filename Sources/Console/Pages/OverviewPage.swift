import Messages
import Units

/// `/`: what needs a person. What is well stays quiet.
enum OverviewPage {
  private static let deadLettersRead: UInt32 = 200
  private static let mostRows = 8
  /// A shorter wait for a free worker is a queue at work.
  private static let longWait = Timeout.minutes(5)

  static func render(_ visit: Visit) async throws -> Page {
    let status = try await visit.status()
    var table = Table("attention", ["State", "Job", .init("Why", .wide), "Since", .actions])
    let jobs = try await addDeadLetters(to: &table, visit).union(addStuck(to: &table, visit))
    let down = status.members.filter { !$0.up && $0.role != .announced }.map { member in
      HTML.callout(
        .failed, "<b>\(member.name)</b> does not answer at \(HTML.code(member.address)).",
        actions: visit.button("Cluster", .cluster, for: .viewer))
    }
    let isClusterWell =
      down.isEmpty && status.warnings.isEmpty && !status.held && !status.leader.isEmpty
    let verdict =
      !jobs.isEmpty && !status.leader.isEmpty
      ? "\(jobs.count.of("job")) need\(jobs.count == 1 ? "s" : "") you"
      : isClusterWell ? "Nothing needs you" : "The cluster needs you"
    let operations: ListOperationsResponse? = try await visit.readIfServed(
      Methods.OperationService.listOperations,
      ListOperationsRequest(pageSize: 5, filter: "state = RUNNING"))
    let underWay = OperationPages.table(operations?.operations ?? [])
    return Page(
      verdict,
      [
        .heading(.text(verdict), about: counts(status), actions: [FreezePages.button(visit)]),
        HTML(down),
        .warnings(status.warnings), table.isEmpty ? "" : table.html, welcome(status, visit),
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

  /// One row for each job, with its newest dead letter.
  private static func addDeadLetters(to table: inout Table, _ visit: Visit) async throws -> Set<
    String
  > {
    var (jobs, others) = (Set<String>(), [String]())
    // One job's flood must not hide the others, so the next list leaves out the jobs that are known.
    for _ in 0..<3 where jobs.count < mostRows {
      let list = try await visit.executions(
        "dead_letter = true", FilterText.all(others), most: deadLettersRead)
      for newest in list.executions where jobs.count < mostRows && jobs.insert(newest.job).inserted
      {
        others.append(FilterText.term("job", newest.job, "!="))
        let count = list.executions.count { $0.job == newest.job }
        let isAll = list.nextPageToken.isEmpty
        let filter = FilterText.all([FilterText.term("job", newest.job), "dead_letter = true"])
        let all = HTML.link(
          count.of("dead letter") + (isAll ? "" : " or more"), .executions(where: filter))
        let isOnly = count == 1 && isAll
        let requeue =
          isOnly
          ? Link.execution(newest.id) / "requeue"
          : (.executions / "-" / "requeue").with("filter", filter)
        let discard = (Link.executions / "-" / "discard").with("filter", filter)
        table.add(
          "dead " + newest.job,
          [
            newest.badge, .link(newest.job, .execution(newest.id)),
            .line(newest.why, isOnly ? nil : all),
            .time(newest.endTime),
            visit.button("Requeue…", requeue) + visit.button("Discard…", discard),
          ])
      }
      if list.nextPageToken.isEmpty { break }
    }
    return jobs
  }

  /// One row for each job whose oldest execution does not get its turn.
  private static func addStuck(to table: inout Table, _ visit: Visit) async throws -> Set<String> {
    var (seen, oldest) = (Set<String>(), [Execution]())
    for _ in 0..<3 where seen.count < mostRows {
      let others = FilterText.all(oldest.map { FilterText.term("job", $0.job, "!=") })
      let list = try await visit.executions("state = PENDING", others, most: 50, oldestFirst: true)
      oldest += list.executions.filter { seen.count < mostRows && seen.insert($0.job).inserted }
      if list.nextPageToken.isEmpty { break }
    }
    var jobs = Set<String>()
    for execution in try await visit.withReasons(oldest) {
      // A freeze and a hold stand above every page.
      guard let reason = execution.waiting?.reason, reason != .frozen, reason != .held,
        WayOut.needPerson.contains(reason) || execution.age(at: visit.now) ?? .zero > longWait
      else { continue }
      jobs.insert(execution.job)
      table.add(
        "stuck " + execution.job,
        [
          execution.badge, .link(execution.job, .execution(execution.id)), execution.why,
          .time(execution.dueTime), WayOut.button(execution, visit),
        ])
    }
    return jobs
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
