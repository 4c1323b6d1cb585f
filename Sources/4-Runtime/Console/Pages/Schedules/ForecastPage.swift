import Messages
import Units

extension ForecastResponse.Item {
  /// The schedule's own name. `schedule` has the form `job/name`.
  var name: String { String(schedule.drop { $0 != "/" }.dropFirst()) }
  var due: Instant { dueTime ?? .epoch }
  var link: HTML { .link(name == "default" ? job : schedule, .schedule(job, name)) }

  /// A filter for all other schedules.
  var others: String { "NOT (\(FilterText.term("job", job)) AND \(FilterText.term("name", name)))" }

  private var isExcluded: Bool { outlook == .excluded }

  var badge: HTML {
    if isExcluded { return Badge.html("EXCLUDED", .quiet) }
    return skipped
      ? Badge.html("SKIPPED", .quiet) : Badge.html("DUE", note.isEmpty ? .coming : .warning)
  }

  func skipButton(_ context: RequestContext) -> HTML {
    if isExcluded { return "" }
    let target = (Link.schedule(job, name) / "skip").with("due", dueTime?.stamp ?? "")
    return skipped
      ? context.post("Undo skip", target.with("undo", "true"))
      : context.formButton("Skip…", target)
  }
}

extension HTML {
  /// Returns a formatter that includes seconds if any of the times has them, so that runs within
  /// one minute look different.
  static func timeStyle(for times: [Instant]) -> (Instant) -> HTML {
    let hasSeconds = times.contains { $0.seconds % 60 != 0 }
    return { hasSeconds ? exactTime($0) : time($0) }
  }
}

/// `/schedules/-/coming`: the runs in the next 24 hours. `from` sets the start of the period, and
/// `at` sets the start of the list within it.
enum ForecastPage {
  private static let maxFrequentRows = 100
  private static let maxDaysAhead: Int64 = 1_000

  static func render(_ context: RequestContext) async throws -> Page {
    var catalog = try await ScheduleCatalog(context)
    let from = (try? context.input.moment("from")).flatMap {
      $0 < context.now + .hours(24 * maxDaysAhead) ? $0 : nil
    }
    let day = try await ForecastDay(from: max(from ?? context.now, context.now), &catalog, context)
    let chosen = Instant(stamp: context.input["at"])
    let whole = context.here.with("page", "").with("at", "")
    let timeline = Timeline(day: day, jobs: catalog.jobs, chosen: chosen) { time in
      whole.with(time < day.cutTime ?? .distantFuture ? "at" : "from", time.stamp)
    }
    let cut = day.cutTime.map { time -> HTML in
      let rest = HTML.link("Continue from there", whole.with("from", time.stamp))
      return """
        There are too many scheduled runs for one page. This page ends at \(HTML.time(time)). \
        \(rest)
        """
    }
    return Page(
      "Next 24 hours", refresh: 10,
      [
        SchedulesPage.heading(context), controls(catalog.listing, from: from, context),
        .warnings(catalog.remarks), .callout(.warning, cut ?? ""), summary(day), timeline.html,
        list(day, from: chosen, whole, catalog, context), frequent(day, catalog, whole),
      ])
  }

  private static func controls(_ listing: Listing, from: Instant?, _ context: RequestContext)
    -> HTML
  {
    let isWrong = from == nil && !context.input["from"].isEmpty
    let problem: HTML =
      #"<p class="problem">Enter a start time within \#(maxDaysAhead.grouped) days.</p>"#
    return """
      <form class="filter" id="filter" action="\(Link.forecast)" \
      data-keep>\(listing.input(example: SchedulesPage.example))\(HTML.timePicker("from", "Start time", from ?? Instant(seconds: context.now.seconds / 3_600 * 3_600)))<button>Show</button>\(if: from != nil, .link("Now", Link.forecast.with("filter", listing.typed)))</form>\(listing.refusal)\(if: isWrong, problem)
      """
  }

  private static func summary(_ day: ForecastDay) -> HTML {
    let more: HTML =
      ", not counting <a href=\"#frequent\">\(day.frequent.count.of("frequent schedule"))</a>"
    return """
      <p id="total"><b>\(day.items.count.of("scheduled run"))</b> from \(HTML.time(day.start)) \
      to \(HTML.time(day.cutTime ?? day.end))\(if: !day.frequent.isEmpty, more).</p>
      """
  }

  /// Returns one page of the list. A page starts at a given time and schedule, so it does not shift
  /// as earlier runs pass.
  private static func list(
    _ day: ForecastDay, from chosen: Instant?, _ whole: Link, _ catalog: ScheduleCatalog,
    _ context: RequestContext
  ) -> HTML {
    let rest = day.items.drop {
      ($0.due, $0.schedule) < (chosen ?? .epoch, catalog.listing.pageToken)
    }
    let shown = rest.prefix(Int(Listing.pageSize))
    var table = Table(
      "forecast",
      [
        "Time", .init("Schedule", .wide), .init("Module", .minor),
        .init("Typical duration", .number),
        .actions,
      ])
    let time = HTML.timeStyle(for: shown.map(\.due))
    for item in shown {
      let job = catalog.jobs[item.job]
      let remarks: [HTML] = [
        item.link, item.skipped ? item.badge : "",
        job?.failingSince == nil ? "" : Badge.html("FAILING", .failed),
        item.note.isEmpty
          ? .muted(.excerpt(job?.description ?? "", bytes: 80)) : .excerpt(item.note, bytes: 300),
      ]
      table.add(
        "\(item.schedule) \(item.due.stamp)",
        [
          time(item.due), HTML(remarks, separator: " "), .text(job?.module ?? ""),
          .duration(item.usualDuration), item.skipButton(context.over(job: item.job, job)),
        ])
    }
    let later = rest.dropFirst(shown.count).first.map {
      HTML.link("Next page", whole.with("at", $0.due.stamp).with("page", $0.schedule))
    }
    let next = HTML.link(
      "Following 24 hours", whole.with("from", (day.cutTime ?? day.end).stamp))
    let nothing: HTML =
      catalog.schedules.isEmpty || catalog.listing.isRefused
      ? catalog.listing.nothing("schedule", otherwise: "No schedules yet.")
      : "No other runs are scheduled before \(HTML.time(day.cutTime ?? day.end))."
    return """
      \(table.html(ifEmpty: nothing))<p class="pager" \
      id="pager">\(SchedulesPage.extent(shown.indices, of: day.items.count, "scheduled run"))\(if: rest.startIndex > 0, .link("First page", whole))\(later ?? next)</p>
      """
  }

  private static func frequent(_ day: ForecastDay, _ catalog: ScheduleCatalog, _ whole: Link)
    -> HTML
  {
    var table = Table(
      "frequent",
      [
        "Schedule", .init("Frequency", .wide), .init("Module", .minor), .init("Next run", .named),
        .actions,
      ])
    for schedule in day.frequent.prefix(maxFrequentRows) {
      let own = FilterText.all([
        FilterText.term("job", schedule.job), FilterText.term("name", schedule.name),
      ])
      table.add(
        schedule.path,
        [
          .link(schedule.title, schedule.link), schedule.when,
          .text(catalog.jobs[schedule.job]?.module ?? ""),
          .nextRun(schedule.nextRunTime, isSkipped: schedule.nextRunSkipped),
          .link("View runs", whole.with("filter", own)),
        ])
    }
    let cut: HTML =
      """
      Showing the first \(maxFrequentRows) of \(day.frequent.count.grouped). Use the search to \
      find the others.
      """
    return .section(
      "Frequent schedules (24 or more runs a day)",
      aside: day.frequent.count > maxFrequentRows ? cut : "",
      table.isEmpty ? "" : table.html)
  }
}
