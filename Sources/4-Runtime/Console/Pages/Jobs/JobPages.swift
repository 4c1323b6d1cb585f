import Masking
import Messages
import Units

extension Job {
  var link: Link { .job(name) }
  var isEnabled: Bool { enabled ?? true }

  func count(_ state: String) -> UInt64 { counts.first { $0.name == state }?.count ?? 0 }
}

extension RequestContext {
  func job() async throws -> Job {
    try await read(Methods.JobService.getJob, GetJobRequest(job: name))
  }
}

/// `/jobs/NAME`: a job's health, triggers, executions and definition.
enum JobPages {
  static func one(_ context: RequestContext) async throws -> Page {
    let job = try await context.job()
    let (scope, rights) = (FilterText.term("job", job.name), context.over(job))
    let summaries: SummarizeJobsResponse = try await context.read(
      Methods.JobService.summarizeJobs,
      SummarizeJobsRequest(
        filter: FilterText.term("name", job.name), module: job.module, compareDurations: true))
    let summary =
      summaries.jobs.first
      ?? JobSummary(name: job.name, running: job.count("RUNNING"), waiting: job.count("WAITING"))
    let days: ListJobDaysResponse = try await context.read(
      Methods.JobService.listJobDays, ListJobDaysRequest(job: job.name))
    let stored: ListExecutionsResponse = try await context.read(
      Methods.ExecutionService.listExecutions,
      ListExecutionsRequest(pageSize: 24, filter: scope, omitParts: true))
    let recent = Array(stored.executions.prefix(10))
    // A team's operators could otherwise evade an approval rule by creating the job again.
    let remover: Access.Role = job.approval == nil ? rights.managerRole : .admin
    let next = job.health?.button(summary, context, isMain: true) ?? ""
    let isRunNext = job.health?.nextCommand == "clusterctl run \(job.name)"
    let hasStep = job.health?.nextStep.isEmpty == false
    let run = rights.button("Run…", job.link / "run", isMain: !hasStep)
    let enable = rights.button(
      "Enable…", (job.link / "enable").with(Form.backName, context.here.text), isMain: !hasStep)
    let isEnableNext = job.health?.nextCommand == "clusterctl job enable \(job.name)"
    let actions = [
      next, !job.isEnabled ? (isEnableNext ? "" : enable) : job.watched || isRunNext ? "" : run,
      rights.button("Edit…", job.link / "edit"),
    ]
    let menu = [
      rights.button("Search logs", Link("logs").with("job", job.name), for: .viewer),
      rights.button("Versions", job.link / "versions", for: .viewer),
      rights.button("Export", job.link / "export", for: .viewer),
      rights.button("Copy…", job.link / "copy"),
      job.watched ? "" : rights.button("Rename…", job.link / "rename"),
      IncidentPages.silenceButton(job: job.name, rights),
      job.isEnabled ? rights.button("Disable…", job.link / "disable") : "",
      rights.button("Delete…", job.link / "delete", for: remover),
    ]
    let hasTrigger = summary.scheduleCount > 0 || !summary.events.isEmpty || summary.atBoot
    let team = TeamName.owning(job.module)
    let hasTeam = team.isEmpty ? false : try await context.teamNames().contains(team)
    let about = HTML.line(
      .excerpt(job.description, bytes: 4_000), hasTrigger ? "Runs \(summary.triggers)" : nil,
      job.watched
        ? "\(Badge.html(state: "WATCHED")) Cron or another scheduler starts this job" : nil,
      hasTeam ? "Team \(HTML.link(team, .teams / team))" : nil)
    return Page(
      job.name,
      [
        .heading(.text(job.name), about: about, actions: actions, menu: menu),
        try await alerts(job, summary, context),
        try await IncidentPages.callouts(job: job.name, context),
        context.callouts(job.codedWarnings), statistics(job, summary),
        try await StepGrid.section(job, runs: recent, context),
        .section("Command", job.commandBlock), StepsSection.html(job),
        .section(
          "Recent executions", aside: .link("View all", .executions(where: scope)),
          ExecutionsPage.table(recent, within: scope, showsJob: false, context).html(
            ifEmpty: job.lastExecution.isEmpty
              ? "This job has not run yet."
              : "This job has run, but its executions have expired or were deleted."
          )),
        try await schedules(job, summary, context),
        .columns(
          DurationCharts.runs(summary.runs, stored: stored.executions.map(\.id)),
          DurationCharts.days(days.days, scope: scope, context)),
        OutcomeChart.isUniform(days.days)
          ? "" : try await OutcomeChart.section(days, scope: scope, minutesOf: job.name, context),
        .section("Definition", job.definition(context)),
        .fold("Configuration", Payload(Passwords().hiding(in: job.config)).html()),
        .fold("Payload schema", Payload(Passwords().hiding(in: job.payloadSchema)).html()),
      ])
  }

  private static func alerts(_ job: Job, _ summary: JobSummary, _ context: RequestContext)
    async throws -> HTML
  {
    var callouts = HTML()
    if !job.isEnabled {
      callouts += .callout(
        .paused, "\(Badge.html(state: "DISABLED")) \(HTML.author(of: job.disabled))",
        actions: context.over(job).permanenceButton(job.disabled, form: job.link / "disable"))
    }
    if let slowdown = summary.slowdown {
      callouts += .callout(.warning, "<b>This job has become much slower.</b> \(slowdown)")
    }
    guard let health = job.health, !health.nextStep.isEmpty else { return callouts }
    guard health.isUnhealthy else {
      return callouts + .callout(.warning, health.advice(summary, context))
    }
    let execution = try await context.executionIfStored(health.execution)
    callouts += .callout(
      health.look,
      .line(
        headline(health.state, since: health.sinceTime),
        health.explanation(
          .line(health.details(of: execution), execution.map { .execution($0.id) }), summary,
          context)))
    // The health describes only the most urgent problem.
    guard health.state != .failing, let since = summary.failingSince else { return callouts }
    let last = try await context.executionIfStored(job.lastFailure?.execution)
    return callouts + .callout(.failed, .line(headline(.failing, since: since), last?.why))
  }

  private static func headline(_ state: JobHealth.State, since: Instant?) -> HTML {
    "<b>\(DisplayName.of(state.word))\(if: since != nil, " since \(HTML.time(since))")</b>"
  }

  private static func schedules(_ job: Job, _ summary: JobSummary, _ context: RequestContext)
    async throws
    -> HTML
  {
    let list: ListSchedulesResponse = try await context.read(
      Methods.ScheduleService.listSchedules, ListSchedulesRequest(pageSize: 10, job: job.name))
    let all = Link.schedules.with("filter", FilterText.term("job", job.name))
    let more = HTML.line(
      list.nextPageToken.isEmpty ? nil : .link("View all", all),
      context.over(job).button(
        "Add schedule…", (Link.schedules / "-" / "new").with("job", job.name)))
    let otherwise: HTML =
      !summary.events.isEmpty
      ? "This job has no schedule. It is triggered by \(summary.eventList)."
      : job.atBoot
        ? "This job runs when a host boots." : "This job has no schedule. It runs only on demand."
    return .section(
      "Schedules", aside: more,
      SchedulesPage.table(
        list.schedules.map { $0.forJob(isDisabled: !job.isEnabled) }, context.over(job)
      ).html(ifEmpty: otherwise))
  }

  private static func statistics(_ job: Job, _ summary: JobSummary) -> HTML {
    let dead = HTML.count(summary.deadLetters, .executions(where: summary.deadLetterFilter))
    let facts = HTML.facts([
      // The callout above describes an unhealthy job and its last failure.
      ("Health", job.health?.isUnhealthy == true ? nil : job.health?.badge),
      ("Last success", job.lastSuccess == nil ? .muted("none yet") : ended(job.lastSuccess)),
      ("Last failure", summary.failingSince == nil ? ended(job.lastFailure) : nil),
      ("Next run", .nextRun(job.nextRunTime, isSkipped: job.nextRunSkipped)),
      ("Typical duration", .duration(job.usualDuration)), ("Active", summary.liveCounts),
      ("Unresolved failures", summary.deadLetters == 0 ? nil : dead),
    ])
    return #"<div class="figures">\#(facts)</div>"#
  }

  private static func ended(_ execution: EndedExecution?) -> HTML {
    execution.map { .link(markup: .time($0.endTime), .execution($0.execution)) } ?? ""
  }
}
