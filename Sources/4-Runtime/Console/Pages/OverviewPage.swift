import Gateway
import Messages
import Units

/// `/`: lists the jobs and other resources that need attention. Healthy ones are omitted.
enum OverviewPage {
  /// Loads the sections of the page separately, so that an error in one does not hide the others.
  private struct Parts {
    private(set) var failures = HTML()

    mutating func load<Value>(_ name: String, _ make: () async throws -> Value) async throws
      -> Value?
    {
      do {
        return try await make()
      } catch let problem as HTTPProblem where problem.failure.code != .unauthenticated {
        failures += .callout(
          .warning, "<p><b>\(name) could not be loaded.</b></p>\(HTML.failure(problem.failure))")
        return nil
      }
    }
  }

  private static let clusterVerdict = "The cluster needs attention"

  static func render(_ context: RequestContext) async throws -> Page {
    let status = try await context.status()
    // The sections would each wait for the disk, and so hold back the alert about that disk.
    if status.members.contains(where: { $0.name == status.node && $0.impairment == .stateRead }) {
      let advice = HTML.callout(
        .warning, "The overview is unavailable on this node. Open the console on another node.",
        actions: context.button("View cluster", .cluster, for: .viewer))
      return Page(clusterVerdict, [.heading(.text(clusterVerdict)), advice])
    }
    var parts = Parts()
    let attention = try await parts.load("Job health") { try await FailingJobsTable(context) }
    let alerts = try await parts.load("Alerts") { try await ClusterAlerts(context) }
    let findings =
      try await parts.load("Incidents") { try await IncidentPages.findings(context) } ?? ""
    let notes = try await parts.load("Silences") {
      try await IncidentPages.acknowledgements(context)
    }
    let withAlerts =
      try await parts.load("Consumers") { try await ConsumerPages.withAlerts(context) } ?? []
    let approvals =
      try await parts.load("Approvals") { try await ApprovalPages.waiting(context) }
    let summary = attention?.summary ?? SummarizeJobsResponse()
    let down = status.members.filter { !$0.up && $0.role != .announced }.map { member in
      let (name, address) = (member.name, HTML.code(member.address))
      return HTML.callout(
        .failed, "Node <b>\(name)</b> is not responding at \(address). \(notes?["member/" + name])",
        actions: context.button("View cluster", .cluster, for: .viewer))
    }
    // Lost events cannot be recovered, so they are shown but do not count as needing attention.
    let withDeadLetters = withAlerts.count {
      $0.hasDeadLetterAlert && (alerts == nil || !$0.lagging)
    }
    func count(_ kind: Alert.Kind) -> UInt64 { alerts?.count(of: kind) ?? 0 }
    let needy = sentence(about: [
      (summary.count("NEEDS_ATTENTION"), "job"), (count(.absentHost), "host"),
      (count(.unreachableRecipient), "unreachable recipient"),
      (count(.laggingConsumer) + UInt64(withDeadLetters), "consumer"),
      (count(.expiringToken), "token"), (count(.lockedOutAuthor), "locked-out author"),
      (count(.failingLogBucket), "log bucket"),
    ])
    // The alerts about absent hosts report the same problem.
    let warnings = status.codedWarnings.filter { alerts == nil || $0.code != .workersOnAbsentHosts }
      .filter { !StatusStrip.shows($0) }
    let isClusterWell =
      down.isEmpty && status.warnings.isEmpty && !status.held && !status.leader.isEmpty
    let verdict: String
    if let needy, !status.leader.isEmpty, !status.codedWarnings.contains(where: StatusStrip.shows) {
      verdict = needy
    } else if !isClusterWell || !findings.isEmpty || context.node.isStale {
      verdict = clusterVerdict
    } else if approvals?.executions.isEmpty == false {
      verdict = "Executions are waiting for approval"
    } else if !parts.failures.isEmpty || summary.note != nil {
      verdict = "Some checks could not be completed"
    } else {
      verdict =
        context.module.isEmpty
        ? "Nothing needs attention" : "Nothing in \(context.module) needs attention"
    }
    // Per-minute counts exist for the cluster and for each job, but not for a set of jobs.
    let isWhole = context.module.isEmpty && context.overCluster.may(.viewer)
    let recent = try await parts.load("Recent activity") {
      try await activity(running: summary.count("RUNNING"), isWhole: isWhole, context)
    }
    let checklist = try await parts.load("Setup") { try await SetupChecklist.html(status, context) }
    // The statistics read every job and its daily counts, so larger clusters refresh less often.
    let refresh = min(Page.slowRefresh, 1 + Int(clamping: summary.count("JOBS") / 200))
    return Page(
      verdict, refresh: summary.note == nil ? refresh : Page.slowRefresh,
      [
        .heading(
          .text(verdict),
          actions: [
            context.button("Incidents", .incidents, for: .viewer), FreezePages.button(context),
          ]),
        HTML(down), context.callouts(warnings), parts.failures, summary.cutWarning,
        findings, alerts?.html(notes: notes ?? [:]) ?? "", attention?.html ?? "",
        ConsumerPages.attention(withAlerts, notes: notes ?? [:], context),
        ApprovalPages.section(approvals, context),
        attention == nil ? "" : tiles(summary, isWhole ? status : nil), checklist ?? "",
        recent ?? "",
      ])
  }

  /// Returns a sentence such as `2 jobs, 1 host and 1 consumer need attention`, or nil if all
  /// counts are zero.
  private static func sentence(about needy: [(count: UInt64, noun: String)]) -> String? {
    let named = needy.filter { $0.count > 0 }.map { $0.count.of($0.noun) }
    guard let last = named.last else { return nil }
    let list = named.count == 1 ? last : "\(named.dropLast().joined(separator: ", ")) and \(last)"
    return "\(list) need\(needy.reduce(0) { $0 + $1.count } == 1 ? "s" : "") attention"
  }

  private static func activity(running: UInt64, isWhole: Bool, _ context: RequestContext)
    async throws -> HTML
  {
    let operations: ListOperationsResponse? = try await context.readIfServed(
      Methods.OperationService.listOperations,
      ListOperationsRequest(pageSize: 5, filter: "state = RUNNING"))
    let underWay = OperationPages.table(operations?.operations ?? [])
    let days: ListJobDaysResponse = try await context.read(
      Methods.JobService.listJobDays, ListJobDaysRequest(module: context.module))
    return HTML([
      try await OutcomeChart.section(days, scope: "", minutesOf: isWhole ? "" : nil, context),
      .columns(try await next(context), try await longest(of: running, context)),
      .section(
        "Operations in progress",
        aside: operations?.nextPageToken.isEmpty == false ? .link("View all", .operations) : "",
        underWay.isEmpty ? "" : underWay.html),
    ])
  }

  /// - Parameter status: nil if the page covers only some of the jobs.
  private static func tiles(_ summary: SummarizeJobsResponse, _ status: ClusterStatus?) -> HTML {
    func tile(_ title: String, _ value: String, _ target: Link, look: String = "") -> HTML {
      #"<a class="card \#(value == "0" ? "" : look)" href="\#(target)">\#(title) <b>\#(value)</b></a>"#
    }
    func count(_ name: String) -> String { summary.count(name).grouped }
    var tiles = [
      tile("Jobs", count("JOBS"), .jobs),
      tile("Failing", count("FAILING"), Link.jobs.with("only", "failing"), look: "failed"),
      tile("Overdue", count("OVERDUE"), Link.jobs.with("only", "overdue"), look: "warning"),
      tile("Stuck", count("STUCK"), Link.jobs.with("only", "stuck"), look: "warning"),
      tile("Stale", count("STALE"), Link.jobs.with("only", "stale"), look: "warning"),
      tile("Running", count("RUNNING"), .executions(where: "state = RUNNING")),
      tile("Waiting", count("WAITING"), .executions(where: FilterText.waiting)),
      // The cluster's count also includes the dead letters of deleted jobs.
      tile(
        "Unresolved failures", status?.deadLetters.grouped ?? count("DEAD_LETTERS"), .deadLetters),
    ]
    if let status { tiles.append(tile("Workers", status.workers.grouped, .workers)) }
    if let late = status?.lateP99 { tiles.append(tile("Start delay (p99)", late.brief, .queues)) }
    return #"<nav class="tiles" id="tiles" aria-label="Statistics">\#(tiles)</nav>"#
  }

  private static func next(_ context: RequestContext) async throws -> HTML {
    var firsts: [ForecastResponse.Item] = []
    for _ in 0..<3 where firsts.count < 5 {
      let forecast: ForecastResponse? = try await context.readIfServed(
        Methods.ScheduleService.forecast,
        ForecastRequest(
          filter: FilterText.all([context.moduleTerm] + firsts.map(\.others)), pageSize: 20))
      for item in forecast?.items ?? []
      where !firsts.contains(where: { $0.schedule == item.schedule }) {
        firsts.append(item)
      }
      if forecast?.nextPageToken.isEmpty != false { break }
    }
    var table = Table("next", ["Time", .init("Schedule", .wide)])
    for item in firsts.prefix(5) {
      table.add(
        item.schedule, [.time(item.dueTime), .line(item.link, .muted(.excerpt(item.note)))])
    }
    return .section(
      "Upcoming runs", aside: .link("Next 24 hours", .forecast),
      table.html(ifEmpty: "No runs are scheduled in the next 24 hours."))
  }

  private static func longest(of running: UInt64, _ context: RequestContext) async throws -> HTML {
    var table = Table(
      "longest", ["Job", "Execution", .init("Progress", .wide), .init("Duration", .number)])
    for execution in try await context.executions(
      "state = RUNNING", context.moduleTerm, maximum: 5, oldestFirst: true
    )
    .executions {
      table.add(
        execution.id,
        [
          .job(execution.job), .execution(execution.id), execution.why,
          .duration(execution.age(at: context.now)),
        ])
    }
    let all = HTML.link(
      running > 5 ? "View all \(running.grouped)" : "", .executions(where: "state = RUNNING"))
    return .section(
      "Longest running", aside: all, table.html(ifEmpty: "No executions are running."))
  }
}
