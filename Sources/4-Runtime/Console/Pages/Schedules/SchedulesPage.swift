import Messages
import Units

extension Schedule {
  var path: String { "\(job)/\(name)" }
  var link: Link { .schedule(job, name) }

  /// The name in lists. Most jobs have only the schedule `default`, so that name is omitted.
  var title: String { name == "default" ? job : path }

  /// Returns the schedule without its next run if its job is disabled, because that run would be skipped.
  func forJob(isDisabled: Bool) -> Schedule {
    var schedule = self
    if isDisabled { (schedule.nextRunTime, schedule.nextRunSkipped) = (nil, false) }
    return schedule
  }

  /// The reason why the schedule is not running, or empty if it is active.
  var standstill: HTML {
    let end: HTML = pause?.untilTime.map { " until \(HTML.time($0))" } ?? ""
    if pause != nil { return "\(Badge.html(state: "PAUSED"))\(end) \(HTML.author(of: pause))" }
    return enabled == false ? Badge.html(state: "DISABLED") : ""
  }
}

extension RequestContext {
  var schedulePath: String { names.joined(separator: "/") }
  var scheduleLink: Link { Link(segments: ["schedules"] + names) }

  func schedule() async throws -> Schedule {
    try await read(Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedulePath))
  }
}

/// `/schedules`: the list of schedules.
enum SchedulesPage {
  static let example = "Search, such as backup 02:00, or enter a filter"

  static func render(_ context: RequestContext) async throws -> Page {
    let catalog = try await ScheduleCatalog(context)
    let groups: [(key: String, title: String, schedules: [Schedule])] = [
      ("", "All", catalog.schedules),
      (
        "failing", "Failing", catalog.schedules.filter { catalog.jobs[$0.job]?.failingSince != nil }
      ),
      (
        "stopped", "Paused or disabled",
        catalog.schedules.filter {
          !$0.standstill.isEmpty || catalog.jobs[$0.job]?.disabled == true
        }
      ),
    ]
    let group = groups.first { $0.key == context.input["only"] } ?? groups[0]
    let tabs = groups.map { one -> (HTML, Link, Bool) in
      (
        "\(one.title) \(HTML.muted(.text(one.schedules.count.grouped)))",
        context.here.with("page", "").with("only", one.key), one.key == group.key
      )
    }
    let order = context.input["order"].isEmpty ? "name" : context.input["order"]
    let schedules = group.schedules.map {
      $0.forJob(isDisabled: catalog.jobs[$0.job]?.disabled == true)
    }
    let all = sorted(schedules, Table.Order(order), catalog.jobs)
    let shown = all.dropFirst(max(0, Int(catalog.listing.pageToken) ?? 0)).prefix(
      Int(Listing.pageSize))
    var table = table(Array(shown), context, jobs: catalog.jobs)
    table.order = (order, context.here)
    table.ticks(
      name: TickedSchedules.parameter,
      actions: [("Pause…", .schedules / "-" / "pause"), ("Resume…", .schedules / "-" / "resume")],
      kept: [Parameters.Pair(name: Form.backName, value: context.here.text)])
    let nothing = catalog.listing.nothing(
      "schedule",
      otherwise: group.key.isEmpty
        ? "No schedules yet." : "No schedules are \(group.title.lowercased()).")
    let search = HTML.tabs("States", tabs) + catalog.listing.box(example: example)
    return Page(
      "Schedules", refresh: 5,
      [
        heading(context),
        #"<div class="schedule-search">\#(search)</div>"#,
        .warnings(catalog.remarks), table.html(ifEmpty: nothing),
        pager(shown.indices, of: all.count, context),
      ])
  }

  /// Sorts the schedules. Those without a value come last in both directions.
  private static func sorted(
    _ schedules: [Schedule], _ order: Table.Order, _ jobs: [String: JobSummary]
  )
    -> [Schedule]
  {
    let paths = schedules.map(\.path)
    var places = paths.indices.sorted { paths[$0] < paths[$1] }
    let last: Instant = order.isDescending ? .epoch : .distantFuture
    switch order.key {
    case "module": order.sort(&places) { jobs[schedules[$0].job]?.module ?? "" }
    case "last_run_time": order.sort(&places) { schedules[$0].lastRunTime ?? last }
    case "next_run_time": order.sort(&places) { schedules[$0].nextRunTime ?? last }
    default: if order.isDescending { places.reverse() }
    }
    return places.map { schedules[$0] }
  }

  /// `51 to 100 of 460 schedules`.
  static func extent(_ rows: Range<Int>, of total: Int, _ noun: String) -> HTML {
    rows.isEmpty
      ? ""
      : .muted(
        "\((rows.lowerBound + 1).grouped) to \(rows.upperBound.grouped) of \(total.of(noun))")
  }

  private static func pager(_ rows: Range<Int>, of total: Int, _ context: RequestContext) -> HTML {
    func page(_ first: Int) -> Link { context.here.with("page", first > 0 ? String(first) : "") }
    return """
      <p class="pager" id="pager">\(extent(rows, of: total, "schedule"))\
      \(if: rows.lowerBound > 0, .link("Previous page", page(rows.lowerBound - Int(Listing.pageSize))))\
      \(if: rows.upperBound < total, .link("Next page", page(rows.upperBound)))</p>
      """
  }

  static func heading(_ context: RequestContext) -> HTML {
    let isForecast = context.here.segments == Link.forecast.segments
    let new = context.button("New schedule…", .schedules / "-" / "new", isMain: true)
    return .heading("Schedules", actions: [new, FreezePages.button(context)])
      + tabs(isForecast ? .forecast : .schedules)
  }

  static func tabs(_ current: Link) -> HTML {
    let views: [(HTML, Link)] = [
      ("All schedules", .schedules), ("Next 24 hours", .forecast), ("Calendars", .calendars),
    ]
    return .tabs("Views", views.map { ($0, $1, $1 == current) })
  }

  static func table(
    _ schedules: [Schedule], _ context: RequestContext, jobs: [String: JobSummary] = [:]
  )
    -> Table
  {
    var table = Table(
      "schedules",
      [
        Table.Column("Schedule", .plain).sorted(by: "name"),
        Table.Column("Module", .minor).sorted(by: "module"),
        .init("Frequency", .wide), "Recent job runs",
        Table.Column("Last run", .minor).sorted(by: "last_run_time", descendingFirst: true),
        Table.Column("Next run", .named).sorted(by: "next_run_time"), .actions,
      ])
    for schedule in schedules {
      let job = jobs[schedule.job]
      let context = context.over(job: schedule.job, job)
      let skips = Int(schedule.skipNext) + schedule.skippedTimes.count
      let remarks = HTML.line(
        schedule.when, schedule.standstill,
        job?.failingSince == nil ? nil : Badge.html("FAILING", .failed),
        job?.watched == true ? Badge.html(state: "WATCHED") : nil,
        job?.disabled == true ? Badge.html("Job disabled", .paused) : nil,
        skips == 0 ? nil : "will skip \(skips.of("run"))",
        HTML(schedule.warnings.map { .excerpt(DisplayName.message($0)) }),
        .muted(.excerpt(schedule.description)))
      let last = schedule.lastRunTime.map {
        HTML.link(markup: .time($0), .execution(schedule.lastExecution))
      }
      table.add(
        schedule.path,
        [
          .link(schedule.title, schedule.link), .text(job?.module ?? ""), remarks,
          job.map { RunBars.html($0.runs) } ?? "", last ?? "",
          .nextRun(schedule.nextRunTime, isSkipped: schedule.nextRunSkipped),
          pauseButton(schedule, context),
        ], canTick: context.may(.operator))
    }
    return table
  }

  static func pauseButton(_ schedule: Schedule, _ context: RequestContext) -> HTML {
    schedule.pause == nil
      ? context.formButton("Pause…", schedule.link / "pause")
      : context.post("Resume", schedule.link / "resume")
  }
}
