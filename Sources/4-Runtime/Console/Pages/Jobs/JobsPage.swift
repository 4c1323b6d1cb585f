import Messages
import Units

/// `/jobs`: the health, schedule and recent runs of each job.
enum JobsPage {
  private static let filterFields = [
    "name", "module", "queue", "handler", "command", "user", "owner", "enabled", "failing",
    "last_state", "create_time", "labels", "host", "event", "team", "watched",
  ]
  private static let views = [
    ("", "All"), ("failing", "Failing"), ("overdue", "Overdue"), ("stuck", "Stuck"),
    ("stale", "Stale"), ("disabled", "Disabled"),
  ]

  static func render(_ context: RequestContext) async throws -> Page {
    let search = TypedSearch(context.input["filter"], fields: filterFields)
    var listing = Listing(
      context, at: context.here, typed: search.isFilter ? search.filter() : "", within: [],
      problem: nil
    )
    let (pager, only) = (SummaryPager(context), context.input["only"].lowercased())
    let order = context.input["order"].isEmpty ? "name" : context.input["order"]
    let list: SummarizeJobsResponse = try await listing.read(
      Methods.JobService.summarizeJobs,
      SummarizeJobsRequest(
        pageSize: Listing.pageSize, skip: pager.skip, filter: listing.filter,
        orderBy: order, module: context.module,
        words: search.isFilter ? "" : search.words.joined(separator: " "),
        only: only.uppercased(), compareDurations: true), context)
    let teams =
      context.showsTeams || context.overCluster.may(.viewer) ? try await context.teamNames() : []
    var table = try await table(list.jobs, teams: teams, isOfFailing: only == "failing", context)
    table.order = (order, context.here)
    let tabs = views.map { key, title -> (HTML, Link, Bool) in
      let count =
        listing.isRefused ? "" : list.count(key.isEmpty ? "JOBS" : key.uppercased()).grouped
      return (
        "\(title) \(HTML.muted(.text(count)))", context.here.with("page", "").with("only", key),
        key == only
      )
    }
    return Page(
      "Jobs", refresh: list.note == nil ? 1 : Page.slowRefresh,
      [
        .heading(
          "Jobs",
          actions: [
            context.button("New job…", .jobs / "-" / "new", isMain: true),
            context.button("New flow…", .jobs / "-" / "new-flow"),
          ]),
        .tabs("Views", tabs),
        listing.box(example: #"Search, or filter: queue = "backups""#, more: shortcuts(teams)),
        list.cutWarning, table.html(ifEmpty: nothing(list, listing, only: only, context)),
        pager.html(shown: list.jobs.count, of: list.total),
      ])
  }

  /// Returns a menu of the filters that users would not guess.
  private static func shortcuts(_ teams: [String]) -> HTML {
    var filters = [("Watched jobs", "watched = true")]
    filters += teams.prefix(30).map { ("Team \($0)", FilterText.term("team", $0)) }
    return .menu("Show", HTML(filters.map { .link($0, Link.jobs.with("filter", $1)) }))
  }

  /// - Parameter teams: the teams that the table may name.
  static func table(
    _ jobs: [JobSummary], teams: [String] = [], isOfFailing: Bool = false, _ context: RequestContext
  ) async throws -> Table {
    var table = Table(
      "jobs", changes: .held,
      [
        Table.Column("Job", .wide).sorted(by: "name"),
        Table.Column("Team", .named), Table.Column("Module", .minor).sorted(by: "module"),
        Table.Column("Trigger", .wide), Table.Column("Recent runs", .plain),
        Table.Column("Typical duration", .minor).sorted(
          by: "usual_duration", descendingFirst: true),
        isOfFailing
          ? Table.Column("Failing since", .named).sorted(by: "failing_since")
          : Table.Column("Last run", .named).sorted(by: "last_run_time", descendingFirst: true),
        Table.Column("Next run", .named).sorted(by: "next_run_time"), .actions,
      ])
    table.ticks(
      name: TickedJobs.parameter,
      actions: TickedJobs.allCases.map { ($0.title + "…", .jobs / "-" / $0.rawValue) },
      kept: [Parameters.Pair(name: Form.backName, value: context.here.text)])
    for job in jobs {
      let (rights, owner) = (job.rights(context), TeamName.owning(job.module))
      let team = teams.contains(owner) ? owner : ""
      table.add(
        job.name,
        [
          try await title(job, context), .link(team, .teams / team),
          context.module.isEmpty && job.module != team ? .text(job.module) : "", job.triggers,
          RunBars.html(job.runs), .duration(job.usualDuration),
          .time(isOfFailing ? job.failingSince : job.lastRunTime),
          .nextRun(job.nextRunTime, isSkipped: job.nextRunSkipped),
          job.disabled ? rights.formButton("Enable…", job.link / "enable") : job.runButton(rights),
        ], canTick: rights.may(.operator))
    }
    return table
  }

  /// Returns the job's name and health. The line below shows why the job is disabled or unhealthy,
  /// or else its description.
  private static func title(_ job: JobSummary, _ context: RequestContext) async throws -> HTML {
    var (parts, about) = ([HTML.link(job.name, job.link)], HTML.excerpt(job.description))
    if job.watched { parts.append(Badge.html(state: "WATCHED")) }
    if let slowdown = job.slowdown {
      parts.append(Badge.html("Slower", .warning))
      about = slowdown
    }
    if let health = job.health, health.isUnhealthy {
      parts.append(
        health.execution.isEmpty
          ? health.badge : .link(markup: health.badge, .execution(health.execution)))
      if health.state != .failing {
        if job.failingSince != nil { parts.append(Badge.html("FAILING", .failed)) }
        about = .excerpt(DisplayName.error(health.message), bytes: 200)
      }
    }
    if job.disabled {
      parts.append(Badge.html(state: "DISABLED"))
      let whole: Job? = try await context.readIfServed(
        Methods.JobService.getJob, GetJobRequest(job: job.name))
      if let pause = whole?.disabled { about = "Disabled \(HTML.author(of: pause, bytes: 160))" }
    }
    return #"\#(HTML(parts + [job.liveCounts], separator: " "))<p class="hint">\#(about)</p>"#
  }

  private static func nothing(
    _ list: SummarizeJobsResponse, _ listing: Listing, only: String, _ context: RequestContext
  ) -> HTML {
    if listing.isRefused || list.total > 0 { return listing.nothing("job", otherwise: "") }
    let subject = context.module.isEmpty ? "No jobs" : "No jobs in module \(context.module)"
    if list.count("JOBS") > 0 {
      return "\(subject)\(listing.typed.isEmpty ? "" : " that match") are \(only)."
    }
    if !listing.typed.isEmpty { return "\(subject) match. \(HTML.link("Show all", .jobs))" }
    if !context.module.isEmpty { return "Module \(context.module) has no jobs." }
    return "No jobs yet. Create a job, or \(HTML.link("upload a module", .modules))."
  }
}
