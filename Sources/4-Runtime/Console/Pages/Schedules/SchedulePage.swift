import Masking
import Messages
import Units

/// `/schedules/JOB/NAME`: the past and upcoming runs of a schedule, with the outcome of each past
/// run.
enum SchedulePage {
  private static let maxPast: UInt32 = 15

  /// The outcome of one past scheduled time, or of a range of them.
  struct Decision {
    var key: String
    var time: Instant
    var badge: HTML
    var story: HTML
    var action = HTML()
  }

  static func render(_ context: RequestContext) async throws -> Page {
    let schedule = try await context.schedule()
    let job: Job? = try await context.readIfServed(
      Methods.JobService.getJob, GetJobRequest(job: schedule.job))
    let context = context.over(module: job?.module, queue: job?.queue, name: schedule.job)
    let payload = try await context.passwords(ofJob: schedule.job).hiding(in: schedule.payload)
    let past = try await past(schedule, context)
    let coming = try await coming(schedule, maximum: 10, context)
    let preview: PreviewScheduleResponse? = try? await context.read(
      Methods.ScheduleService.previewSchedule,
      PreviewScheduleRequest(schedule: schedule.id, count: 1))
    let time = HTML.timeStyle(for: coming.map(\.due))
    var ahead = Table("coming", ["Time", "State", .init("Details", .wide), .actions])
    for item in coming {
      ahead.add(
        item.dueTime?.stamp ?? "",
        [time(item.due), item.badge, .text(item.note), item.skipButton(context)])
    }
    var behind = Table("past", ["Time", "State", .init("Details", .wide), .actions])
    for decision in past {
      let action = job?.watched == true ? "" : decision.action
      behind.add(decision.key, [time(decision.time), decision.badge, decision.story, action])
    }
    let (isActive, isWatched) = (schedule.pause == nil, job?.watched == true)
    let actions = [
      context.button("Edit…", schedule.link / "edit", isMain: isActive),
      isWatched ? "" : context.button("Run now…", schedule.link / "trigger"),
      isActive ? SchedulesPage.pauseButton(schedule, context) : "",
    ]
    let menu = [
      isWatched ? "" : context.button("Backfill…", schedule.link / "backfill"),
      context.button("Delete…", schedule.link / "delete"),
    ]
    let calendar = try await TimeCalendar(of: schedule, context)
    let owed: HTML = schedule.owedTimes == 0 ? "" : "\(schedule.owedTimes.of("time")) owed"
    let runs = Link.executions(
      where: FilterText.term("job", schedule.job), FilterText.term("schedule", schedule.name))
    return Page(
      schedule.path,
      [
        .heading(
          "\(HTML.link(schedule.job, .job(schedule.job)))/\(schedule.name)",
          about: .line(
            preview.map { .text(schedule.words(in: $0)) } ?? schedule.when,
            isWatched ? Badge.html(state: "WATCHED") : nil,
            .excerpt(schedule.description, bytes: 1_000)
          ),
          actions: actions, menu: menu),
        .callout(
          .paused, schedule.standstill,
          actions: isActive
            ? ""
            : context.post("Resume", schedule.link / "resume", isMain: true)
              + context.permanenceButton(schedule.pause, form: schedule.link / "pause")),
        .warnings(schedule.warnings),
        calendar.map {
          .section("Scheduled times", aside: owed, $0.html(isRunnable: !isWatched, context))
        } ?? "",
        .columns(
          .section(
            "History", aside: .link("View all executions", runs),
            behind.html(ifEmpty: "No runs yet.")),
          .section("Upcoming runs", ahead.html(ifEmpty: "No upcoming runs."))),
        .section("Definition", definition(schedule)),
        .fold("Payload", Payload(payload).html()),
      ])
  }

  static func coming(_ schedule: Schedule, maximum: UInt32, _ context: RequestContext) async throws
    -> [ForecastResponse.Item]
  {
    // A forecast omits paused and disabled schedules, unless the filter selects them explicitly.
    let filter = FilterText.all([
      FilterText.term("job", schedule.job), FilterText.term("name", schedule.name),
      "paused = \(schedule.pause != nil)", "enabled = \(schedule.enabled != false)",
    ])
    let forecast: ForecastResponse? = try await context.readIfServed(
      Methods.ScheduleService.forecast,
      ForecastRequest(
        range: TimeRange(endTime: context.now + .hours(24 * 1_000)), filter: filter,
        pageSize: maximum
      ))
    return forecast?.items ?? []
  }

  /// Returns the past runs and skips, newest first.
  private static func past(_ schedule: Schedule, _ context: RequestContext) async throws
    -> [Decision]
  {
    let runs = try await context.executions(
      FilterText.term("job", schedule.job), FilterText.term("schedule", schedule.name),
      maximum: maxPast)
    let skips: ListSkipsResponse? = try await context.readIfServed(
      Methods.ScheduleService.listSkips, ListSkipsRequest(pageSize: maxPast, schedule: schedule.id)
    )
    var backfills: [String] = []
    if skips?.skips.contains(where: { !$0.madeUpBy.isEmpty }) == true {
      let list: ListOperationsResponse? = try await context.readIfServed(
        Methods.OperationService.listOperations,
        ListOperationsRequest(pageSize: 100, filter: FilterText.term("subject", schedule.path)))
      backfills = list?.operations.map(\.id) ?? []
    }
    let all =
      runs.executions.map(decision)
      + (skips?.skips ?? []).map { decision($0, of: schedule, backfills: backfills, context) }
    return Array(all.sorted { $0.time > $1.time }.prefix(Int(maxPast)))
  }

  static func decision(_ execution: Execution) -> Decision {
    let due = execution.due?.dueTime ?? execution.dueTime ?? .epoch
    // A run that has taken over a later time was created before that time.
    var how: HTML? = execution.due?.fireTime.flatMap {
      $0 < due ? nil : "started \(HTML.duration($0 - due)) late"
    }
    if execution.origin == .manual {
      how = "started manually by \(HTML.person(execution.creator))"
    }
    if let backfill = execution.due?.backfill, !backfill.isEmpty {
      how = "started by backfill \(HTML.id(backfill, .operation(backfill)))"
    }
    if execution.origin == .requeue { how = execution.source }
    let missed = execution.due?.standsFor ?? 0
    let story = HTML.line(
      .execution(execution.id), execution.duration.map { "took \(HTML.duration($0))" }, how,
      missed > 1 ? "covers \(missed.of("scheduled run"))" : nil, execution.why)
    return Decision(key: execution.id, time: due, badge: execution.badge, story: story)
  }

  static func decision(
    _ skip: Skip, of schedule: Schedule, backfills: [String] = [], _ context: RequestContext
  ) -> Decision {
    let start = skip.range?.startTime ?? .epoch
    let end = skip.range?.endTime ?? start
    let because: HTML =
      switch skip.reason {
      case .overlap:
        "\(skip.on.isEmpty ? "an execution" : HTML.execution(skip.on)) was still active"
      case .bufferFull: "too many runs were already queued"
      case .queueFull: "the queue was full"
      case .alreadyRan: "it had already run, before a restore or while the clocks were ahead"
      case .paused: "the schedule was paused until \(HTML.time(end))"
      case .missed: "the cluster could not start the run in time"
      case .frozen: "of a \(HTML.link("freeze", .freezes))"
      case .excluded where skip.on.isEmpty: "the schedule excludes this time"
      case .excluded: "of a \(HTML.link("calendar", .calendars / skip.on))"
      case .asked: "a user skipped it"
      case .disabled: "the job was disabled"
      case .held: "the cluster was on hold after a restore"
      default: .text(DisplayName.of(skip.reason.word).lowercased())
      }
    let last = end - .microseconds(1)
    let maker: HTML =
      backfills.contains(skip.madeUpBy)
      ? .id(skip.madeUpBy, .operation(skip.madeUpBy)) : .execution(skip.madeUpBy)
    let story = HTML.line(
      "because \(because)",
      skip.count > 1
        ? "\(skip.count.of("scheduled run")) until \(HTML.time(last))" : nil,
      skip.madeUpBy.isEmpty ? nil : "run later by \(maker)")
    let range = (schedule.link / "backfill").with("range.start_time", FormValues.text(of: start))
      .with("range.end_time", FormValues.text(of: last + .seconds(1)))
    let backfill =
      [.excluded, .asked, .alreadyRan].contains(skip.reason)
      ? (schedule.link / "backfill").with("skip", skip.id) : range
    return Decision(
      key: "skip \(start.stamp)", time: start,
      badge: skip.reason == .missed
        ? Badge.html("MISSED", .warning) : Badge.html("SKIPPED", .quiet), story: story,
      action: skip.madeUpBy.isEmpty ? context.button("Run missed…", backfill) : "")
  }

  private static func definition(_ schedule: Schedule) -> HTML {
    func exact(_ duration: TimeSpan?) -> HTML? { duration.map { .text($0.exact) } }
    return .facts([
      ("Cron expression", .code(schedule.expression)), ("Run once at", .time(schedule.onceTime)),
      ("Time zone", .text(schedule.zone)), ("Interval anchor", .time(schedule.anchorTime)),
      ("Calendars", CalendarPages.links(schedule.calendars)),
      ("Excluded times", CalendarPages.windows(schedule.exclusions)),
      ("Queue", schedule.queue.isEmpty ? nil : .link(schedule.queue, .queue(schedule.queue))),
      ("Priority", .nonzero(schedule.priority)),
      ("If a run fails", schedule.pauseOnFailure ? .text("Pause the schedule") : nil),
      ("If the previous run is active", .text(ScheduleFields.label(of: schedule.overlap))),
      (
        "Max queued runs",
        schedule.overlap == .bufferAll || schedule.catchUp == .each
          ? .text(schedule.bufferLimit.grouped) : nil
      ),
      ("If runs were missed", .text(ScheduleFields.label(of: schedule.catchUp))),
      ("Count as missed after", exact(schedule.lateness)),
      ("Catch-up window", exact(schedule.catchUpWindow)),
      ("Max catch-up runs", schedule.catchUp == .each ? .text(schedule.catchUpLimit.grouped) : nil),
      (
        "Totals",
        "\(schedule.runs.of("run")), \(schedule.skips.grouped) skipped, \(schedule.missed.grouped) missed"
      ),
      ("Queued", schedule.buffered == 0 ? nil : .text(schedule.buffered.of("run"))),
      ("Max number of runs", schedule.maxRuns == 0 ? nil : .text(schedule.maxRuns.of("run"))),
      ("Start time", .time(schedule.startTime)), ("End time", .time(schedule.endTime)),
      ("Jitter", exact(schedule.jitter)), ("Spread", exact(schedule.spread)),
      ("Content type", .code(schedule.contentType)), ("Labels", .labels(schedule.labels)),
      ("Authors", HTML(schedule.authors.map { HTML.person($0) }, separator: ", ")),
      ("Created", "\(HTML.time(schedule.createTime)) by \(HTML.person(schedule.creator))"),
    ])
  }
}
