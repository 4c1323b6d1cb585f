import Messages
import Units

/// The overview's table of jobs that need a person: the first few of each group, or one group in pages.
struct Attention {
  /// The parameter `only`.
  enum Group: String, CaseIterable {
    case failing, stuck
    /// It has dead letters, and is neither failing nor stuck.
    case recovered

    var title: String {
      self == .failing ? "Failing" : self == .stuck ? "Stuck" : "Succeeded since"
    }
    var maxInDigest: UInt32 { self == .failing ? 8 : 3 }

    var request: SummarizeJobsRequest {
      switch self {
      case .failing: SummarizeJobsRequest(orderBy: "failing_since desc", only: "FAILING")
      case .stuck: SummarizeJobsRequest(only: "STUCK")
      // Stuck jobs are in this answer too, at its end.
      case .recovered:
        SummarizeJobsRequest(
          filter: "failing = false", orderBy: "urgency desc", only: "NEEDS_ATTENTION")
      }
    }
  }

  private let visit: Visit
  private let chosen: Group?
  private var table = Table(
    "attention",
    [
      "State", "Job", .init("Why", .wide), .init("Last runs", .minor), .init("Since", .named),
      .actions,
    ])
  private var sizes: [(group: Group, shown: Int, total: UInt64)] = []
  /// Has the counts of all jobs that the visitor sees in the chosen module.
  private(set) var summary = SummarizeJobsResponse()

  init(_ visit: Visit) async throws {
    (self.visit, chosen) = (visit, Group(rawValue: visit.input["only"]))
    for group in Group.allCases where group == .failing || summary.count("NEEDS_ATTENTION") > 0 {
      var request = group.request
      (request.module, request.pageSize) = (visit.module, group.maxInDigest)
      if group == chosen {
        (request.pageSize, request.skip) = (Listing.pageSize, SummaryPager(visit).skip)
      }
      var list: SummarizeJobsResponse = try await visit.read(
        Methods.JobService.summarizeJobs, request)
      if group == .failing { summary = list }
      if group == .recovered {
        list.jobs.removeAll { $0.stuck != nil }
        list.total -= min(list.total, list.count("STUCK"))
      }
      sizes.append((group, list.jobs.count, list.total))
      for job in list.jobs where chosen == nil || chosen == group {
        table.add(
          "\(group.rawValue) \(job.name)", try await group == .stuck ? stuck(job) : failed(job))
      }
    }
  }

  var html: HTML {
    guard summary.count("NEEDS_ATTENTION") > 0 else { return "" }
    let start = visit.here.with("page", "")
    var tabs: [(HTML, Link, Bool)] = [("Summary", start.with("only", ""), chosen == nil)]
    var (rest, pager) = ([HTML](), HTML())
    for (group, shown, total) in sizes where total > 0 || group == chosen {
      let target = start.with("only", group.rawValue)
      tabs.append(("\(group.title) \(HTML.muted(.text(total.grouped)))", target, group == chosen))
      if group == chosen { pager = SummaryPager(visit).html(shown: shown, of: total) }
      if total > shown {
        let kind = group == .recovered ? "with dead letters" : group.rawValue
        rest.append(.link("\((total - UInt64(shown)).grouped) more \(kind)", target))
      }
    }
    if chosen == nil { pager = #"<p class="pager" id="pager">\#(HTML(rest, separator: " "))</p>"# }
    return HTML([
      chosen == nil && rest.isEmpty ? "" : .tabs("Jobs that need you", tabs),
      table.html(ifEmpty: "No job is in this part of the list."), pager,
    ])
  }

  private func failed(_ job: JobSummary) async throws -> [HTML] {
    let (rights, isFailing) = (job.rights(visit), job.failingSince != nil)
    let last = try await visit.executionIfStored(job.lastFailure?.execution)
    var dead = last?.deadLetter == true ? last : nil
    if dead == nil, job.deadLetters > 0 {
      dead = try await visit.executions(job.deadLetterFilter, most: 1).executions.first
    }
    var actions = job.disabled ? "" : rights.button("Run…", job.link / "run")
    if job.deadLetters > 0 {
      func all(_ verb: String) -> Link {
        (.executions / "-" / verb).with("filter", job.deadLetterFilter)
      }
      let one = job.deadLetters == 1 ? dead.map { Link.execution($0.id) / "requeue" } : nil
      actions =
        rights.button("Requeue…", one ?? all("requeue")) + rights.button("Discard…", all("discard"))
    }
    let shown = isFailing ? last : dead
    let hasSucceeded = !isFailing && job.lastSuccess != nil
    return [
      isFailing ? Badge.html("FAILING", .failed) : Badge.html("DEAD LETTER", .quiet),
      .link(job.name, shown.map { .execution($0.id) } ?? job.link),
      .line(
        hasSucceeded ? Badge.html("has succeeded since", .done) : nil,
        job.disabled ? Badge.html(state: "DISABLED") : nil, shown?.why,
        job.failuresInARow > max(1, job.deadLetters)
          ? .muted("\(job.failuresInARow.grouped) in a row") : nil,
        job.deadLetters == 1 && shown?.deadLetter == true ? nil : job.deadLetterLink),
      bars(job), .time(job.failingSince ?? shown?.endTime), actions,
    ]
  }

  private func stuck(_ job: JobSummary) async throws -> [HTML] {
    // Only a single execution's answer says why it waits.
    let next = try await visit.executionIfStored(job.stuck?.id) ?? job.stuck ?? Execution()
    return [
      Badge.html("STUCK", .warning), .link(job.name, .execution(next.id)),
      .line(next.why, job.waiting > 1 ? job.liveCounts : nil, job.deadLetterLink), bars(job),
      .time(next.dueTime), WayOut.button(next, visit),
    ]
  }

  private func bars(_ job: JobSummary) -> HTML {
    job.runs.isEmpty ? "" : .link(markup: RunBars.html(job.runs), job.link)
  }
}

extension Visit {
  /// Nil if retention or a person has removed it.
  func executionIfStored(_ id: String?) async throws -> Execution? {
    guard let id else { return nil }
    return try await readIfServed(
      Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id, omitPayload: true))
  }
}
