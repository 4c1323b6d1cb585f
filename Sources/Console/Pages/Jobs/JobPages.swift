import Messages
import Units

extension Job {
  var link: Link { .job(name) }
  var isEnabled: Bool { enabled ?? true }

  func count(_ state: String) -> UInt64 { counts.first { $0.name == state }?.count ?? 0 }
}

extension Visit {
  func job() async throws -> Job {
    try await read(Methods.JobService.getJob, GetJobRequest(job: name))
  }
}

/// `/jobs`: is it healthy, when does it run next, and Run.
enum JobPages {
  static func list(_ visit: Visit) async throws -> Page {
    var listing = Listing(visit, searching: "name")
    let list: ListJobsResponse = try await listing.read(
      Methods.JobService.listJobs,
      ListJobsRequest(pageToken: listing.pageToken, filter: listing.filter), visit)
    var table = Table(
      "jobs", changes: .held,
      [
        "Job", "Last outcome", .init("About", .wide), .init("Last success", .minor),
        .init("Last failure", .minor), .init("Next run", .named), .actions,
      ])
    for job in listing.sorted(list.jobs, more: list.nextPageToken, by: \.name) {
      let about =
        job.isEnabled ? .line(live(job), .muted(.excerpt(job.description))) : disabled(job)
      table.add(
        job.id,
        [
          .link(job.name, job.link), outcome(job), about, ended(job.lastSuccess),
          ended(job.lastFailure),
          .nextRun(job.nextRunTime, isSkipped: job.nextRunSkipped),
          job.isEnabled ? visit.button("Run…", job.link / "run") : enable(job, visit),
        ])
    }
    let nothing = listing.nothing(
      "job",
      otherwise: "There are no jobs yet. Create one, or \(HTML.link("upload a module", .modules)).")
    return Page(
      "Jobs",
      [
        .heading("Jobs", actions: [visit.button("New job…", .jobs / "-" / "new", isMain: true)]),
        listing.box(example: #"A part of the name, or module = "datacenter""#),
        table.html(ifEmpty: nothing),
        listing.pager(list.nextPageToken, list.note),
      ])
  }

  static func one(_ visit: Visit) async throws -> Page {
    let job = try await visit.job()
    let scope = FilterText.term("job", job.name)
    let recent = try await visit.withReasons(visit.executions(scope, most: 10).executions)
    let schedules: ListSchedulesResponse = try await visit.read(
      Methods.ScheduleService.listSchedules, ListSchedulesRequest(pageSize: 10, job: job.name))
    let actions = [
      job.isEnabled ? visit.button("Run…", job.link / "run", isMain: true) : "",
      visit.button("Edit…", job.link / "edit"),
      job.isEnabled ? visit.button("Disable…", job.link / "disable") : "",
      visit.button("Delete…", job.link / "delete", for: .admin),
    ]
    let more = HTML.line(
      schedules.nextPageToken.isEmpty ? nil : .link("All", Link.schedules.with("filter", scope)),
      visit.button("Add a schedule…", (Link.schedules / "-" / "new").with("job", job.name)))
    return Page(
      job.name,
      [
        .heading(.text(job.name), about: .excerpt(job.description, bytes: 4_000), actions: actions),
        job.isEnabled ? "" : .callout(.paused, disabled(job), actions: enable(job, visit)),
        .warnings(job.warnings), health(job),
        .section(
          "Executions", aside: .link("All", .executions(where: scope)),
          ExecutionsPage.table(recent, within: scope, showsJob: false, visit).html(
            ifEmpty: job.lastExecution.isEmpty
              ? "It has not run yet."
              : "It has run, but its executions are gone: retention or somebody has deleted them."
          )),
        .section(
          "Schedules", aside: more,
          SchedulesPage.table(schedules.schedules, visit).html(
            ifEmpty: job.atBoot
              ? "It runs when a host has booted." : "It runs only when it is asked to.")),
        try await OutcomeChart.section(job: job.name, visit),
        .section("Definition", definition(job)),
        .fold("Configuration", Payload(Passwords().hiding(in: job.config)).html()),
        .fold("Schema of the payload", Payload(job.payloadSchema).html()),
      ])
  }

  private static func health(_ job: Job) -> HTML {
    let facts = HTML.facts([
      ("Last outcome", outcome(job)), ("Last success", ended(job.lastSuccess)),
      ("Last failure", ended(job.lastFailure)),
      ("Next run", .nextRun(job.nextRunTime, isSkipped: job.nextRunSkipped)),
      ("Usually takes", .span(job.usualDuration)), ("Live", live(job)),
    ])
    return #"<div class="figures">\#(facts)</div>"#
  }

  private static func definition(_ job: Job) -> HTML {
    let limit = job.concurrency?.limit ?? 0
    let kind = job.runtime.isEmpty ? "" : ", a \(job.runtime) function"
    let facts: [(String, HTML?)] = [
      ("Handler", "\(HTML.code(job.handler))\(kind)"),
      ("Module", .link(job.module, .module(job.module))),
      ("Queue", "\(HTML.link(job.queue, .queue(job.queue))), priority \(job.priority)"),
      ("Timeout of an attempt", job.timeouts?.attempt.map { .span($0) } ?? "none"),
      ("Retries", "\(job.retry?.retries ?? 0)"),
      ("At a time", limit == 0 ? "any number" : "\(limit)"), ("Labels", .labels(job.labels)),
      ("Indexed labels", .labels(job.indexedLabels.map { Label($0.key, $0.pointer) })),
      ("Retention", .retention(job.retention)),
      ("Version", "\(job.version), of \(HTML.time(job.updateTime))"),
      ("Owner", .excerpt(job.owner)),
    ]
    return .facts(job.isCommand ? job.launchFacts + facts : facts + job.launchFacts)
  }

  private static func outcome(_ job: Job) -> HTML {
    guard job.lastState != .unspecified else { return .muted("none yet") }
    return .link(markup: Badge.html(job.lastState), .execution(job.lastExecution))
  }

  private static func ended(_ execution: EndedExecution?) -> HTML {
    execution.map { .link(markup: .time($0.endTime), .execution($0.execution)) } ?? ""
  }

  private static func live(_ job: Job) -> HTML {
    let scope = FilterText.term("job", job.name)
    func count(_ name: String, _ state: String) -> HTML? {
      let count = job.count(name)
      return count == 0
        ? nil : .link("\(count.grouped) \(name.lowercased())", .executions(where: scope, state))
    }
    return .line(count("RUNNING", "state = RUNNING"), count("WAITING", FilterText.waiting))
  }

  private static func disabled(_ job: Job) -> HTML {
    "\(Badge.html(state: "DISABLED")) \(HTML.author(of: job.disabled))"
  }

  private static func enable(_ job: Job, _ visit: Visit) -> HTML {
    visit.post("Enable", job.link / "enable")
  }
}
