import Messages
import Units

/// The overview's table of jobs that need attention. It shows the first few jobs of each group, or
/// one group with pagination.
struct FailingJobsTable {
  /// The values of the query parameter `only`.
  enum Group: String, CaseIterable {
    case failing, overdue, stuck, stale
    /// The job is healthy again, but has dead letters.
    case recovered

    var title: String { rawValue.prefix(1).uppercased() + rawValue.dropFirst() }
    var maxInDigest: Int { self == .failing ? 8 : 3 }

    var request: SummarizeJobsRequest {
      switch self {
      case .failing: SummarizeJobsRequest(orderBy: "failing_since desc", only: "FAILING")
      // The response also includes unhealthy jobs, at the end.
      case .recovered: SummarizeJobsRequest(orderBy: "urgency desc", only: "NEEDS_ATTENTION")
      default: SummarizeJobsRequest(only: rawValue.uppercased())
      }
    }

    func total(in summary: SummarizeJobsResponse) -> UInt64 {
      guard self == .recovered else { return summary.count(rawValue.uppercased()) }
      let all = summary.count("NEEDS_ATTENTION")
      return all - min(all, summary.count("UNHEALTHY"))
    }
  }

  /// Up to this many jobs are listed in full. If there are more, the summary shows the first few of
  /// each group.
  private static let maxInFull = 20

  private let context: RequestContext
  private let chosen: Group?
  private var table = Table(
    "attention",
    [
      "State", "Job", "Execution", .init("Details", .wide), .init("Recent runs", .minor),
      .init("Since", .named),
      .actions,
    ])
  private var sizes: [(group: Group, shown: Int, total: UInt64)] = []
  /// The counts of all jobs that the user can see in the selected module.
  private(set) var summary = SummarizeJobsResponse()

  init(_ context: RequestContext) async throws {
    (self.context, chosen) = (context, Group(rawValue: context.input["only"]))
    var (listed, rows) = (Set<String>(), [(key: String, job: JobSummary)]())
    for group in Group.allCases {
      // Each call scans all jobs, so the counts from the first call decide which other calls are
      // needed.
      let isShown = chosen == nil || chosen == group
      var jobs: [JobSummary] = []
      if group == .failing || isShown && group.total(in: summary) > 0 {
        let list = try await read(group)
        if group == .failing { summary = list }
        jobs = list.jobs.filter { group != .recovered || $0.health?.isUnhealthy != true }
      }
      if chosen == nil, summary.count("NEEDS_ATTENTION") > FailingJobsTable.maxInFull {
        jobs = Array(jobs.prefix(group.maxInDigest))
      }
      sizes.append((group, jobs.count, group.total(in: summary)))
      // A job with several problems is in several groups, but gets only one row.
      for job in jobs where isShown && listed.insert(job.name).inserted {
        rows.append(("\(group.rawValue) \(job.name)", job))
      }
    }
    let notes = try await IncidentPages.acknowledgements(jobs: rows.map(\.job.name), context)
    for (key, job) in rows {
      var cells = try await row(job)
      cells[3] += notes["job/\(job.name)"].map { #"<p class="hint">\#($0)</p>"# } ?? ""
      table.add(key, cells)
    }
  }

  private func read(_ group: Group) async throws -> SummarizeJobsResponse {
    var request = group.request
    (request.module, request.pageSize) = (context.module, UInt32(FailingJobsTable.maxInFull))
    if group == chosen {
      (request.pageSize, request.skip) = (Listing.pageSize, SummaryPager(context).skip)
    }
    return try await context.read(Methods.JobService.summarizeJobs, request)
  }

  var html: HTML {
    guard summary.count("NEEDS_ATTENTION") > 0 else { return "" }
    let start = context.here.with("page", "")
    var tabs: [(HTML, Link, Bool)] = [("Summary", start.with("only", ""), chosen == nil)]
    var (rest, pager) = ([HTML](), HTML())
    for (group, shown, total) in sizes where total > 0 || group == chosen {
      let target = start.with("only", group.rawValue)
      tabs.append(("\(group.title) \(HTML.muted(.text(total.grouped)))", target, group == chosen))
      if group == chosen { pager = SummaryPager(context).html(shown: shown, of: total) }
      if total > shown {
        let kind = group == .recovered ? "recovered" : group.rawValue
        rest.append(.link("\((total - UInt64(shown)).grouped) more \(kind)", target))
      }
    }
    if chosen == nil { pager = #"<p class="pager" id="pager">\#(HTML(rest, separator: " "))</p>"# }
    return HTML([
      chosen == nil && rest.isEmpty ? "" : .tabs("Jobs that need attention", tabs),
      table.html(ifEmpty: "No jobs on this page."), pager,
    ])
  }

  private func row(_ job: JobSummary) async throws -> [HTML] {
    guard let health = job.health, health.isUnhealthy,
      health.state != .failing || health.reason == .timesOwed
    else {
      return try await failed(job)
    }
    let execution = try await context.executionIfStored(health.execution)
    let details = HTML.line(
      job.failingSince == nil || health.state == .failing ? nil : Badge.html("FAILING", .failed),
      job.waiting > 1 ? job.liveCounts : nil,
      job.deadLetterLink)
    return [
      health.badge, .job(job.name), .execution(execution?.id ?? ""),
      health.explanation(details, job, context), bars(job), .time(health.sinceTime),
      health.button(job, context),
    ]
  }

  /// Returns the row of a job that is failing or has dead letters. It omits the suggested next step,
  /// because the row's link and buttons already lead to the log and the rerun.
  private func failed(_ job: JobSummary) async throws -> [HTML] {
    let (rights, failing) = (job.rights(context), job.health?.state == .failing ? job.health : nil)
    var last = try await context.executionIfStored(job.lastFailure?.execution)
    // The row shows a rerun in progress with its state.
    if failing?.rerun.isEmpty == false { last?.requeuedAs = "" }
    var dead: Execution?
    if job.deadLetters > 0 {
      dead = try await context.executions(job.deadLetterFilter, maximum: 1).executions.first
    }
    // Only GetJob says whether the dead letters of a healthy job are still owed.
    var undone: JobHealth?
    if failing == nil {
      let whole: Job? = try await context.readIfServed(
        Methods.JobService.getJob, GetJobRequest(job: job.name))
      undone = whole?.health.flatMap { $0.isUnhealthy || $0.nextStep.isEmpty ? nil : $0 }
    }
    let shown =
      try await context.executionIfStored(undone?.execution) ?? (failing == nil ? dead : last)
    let dismiss = rights.button(
      "Dismiss…", (.executions / "-" / "discard").with("filter", job.deadLetterFilter))
    var actions = ((failing ?? undone)?.button(job, context) ?? "") + (dead == nil ? "" : dismiss)
    // The job has recovered, so repeating an old failure is rarely right and comes second.
    if failing == nil, undone == nil, let dead {
      let label = dead.failedPart == nil ? "Run again…" : "Run failed parts again…"
      actions += rights.button(label, Link.execution(dead.id) / "requeue")
    } else if let failing, !failing.subject.isEmpty {
      let resume = rights.formButton(
        "Resume schedule…", .schedule(job.name, failing.subject) / "resume")
      actions =
        failing.button(job, context) + (dead == nil ? resume : .menu("More", resume + dismiss))
    }
    let rerun = try await context.executionIfStored(failing?.rerun)
    let resolved =
      job.lastSuccess == nil || undone != nil
      ? Badge.html("Unresolved", .quiet) : Badge.html("Recovered", .done)
    // The failed part of a flow says more than the message of its health.
    let message = shown?.failedPart == nil ? failing : nil
    let details = HTML.line(
      job.disabled ? Badge.html(state: "DISABLED") : nil,
      message == nil ? shown?.why : message?.details(of: shown),
      rerun.map { "Rerun \(HTML.execution($0.id)) \($0.badge)" },
      shown?.dismissed == true
        ? "Dismissed. The job stays failing until a run succeeds." : nil,
      message == nil && job.failuresInARow > 1
        ? "\(job.failuresInARow.grouped) failures in a row" : nil,
      failing != nil && job.deadLetters == 1 && shown?.id == dead?.id ? nil : job.deadLetterLink
    )
    return [
      failing?.badge ?? resolved,
      .job(job.name), .execution(shown?.id ?? ""),
      message?.problem(details) ?? details, bars(job),
      .time(job.failingSince ?? shown?.endTime), actions,
    ]
  }

  private func bars(_ job: JobSummary) -> HTML {
    job.runs.isEmpty ? "" : .link(markup: RunBars.html(job.runs), job.link)
  }
}

extension RequestContext {
  /// Returns nil if the ID is empty or the execution was deleted.
  func executionIfStored(_ id: String?) async throws -> Execution? {
    guard let id, !id.isEmpty else { return nil }
    return try await readIfServed(
      Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id, omitPayload: true))
  }
}
