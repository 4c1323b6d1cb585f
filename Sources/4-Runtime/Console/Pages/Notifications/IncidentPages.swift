import Messages
import Units

extension Link {
  static let incidents = Link("incidents")
  static let silences = Link("silences")
}

/// `/incidents` and `/silences`: the open incidents, and the jobs and hosts that send no alerts.
enum IncidentPages {
  private static let maxNamedJobs = 5

  static func list(_ context: RequestContext) async throws -> Page {
    let listing = Listing(context, searching: "")
    let list: ListIncidentsResponse = try await context.read(
      Methods.NoticeService.listIncidents,
      ListIncidentsRequest(pageSize: Listing.pageSize, pageToken: listing.pageToken))
    let incidents = try await table(list.incidents, context)
    return Page(
      "Incidents", refresh: 2,
      [
        .heading("Incidents", actions: [silenceButton(context)]),
        NotificationPages.tabs(.incidents),
        incidents.html(ifEmpty: "No incidents are open. Only jobs with recipients have incidents."),
        listing.pager(list.nextPageToken),
        try await NotificationPages.oversight(context),
      ])
  }

  static func silences(_ context: RequestContext) async throws -> Page {
    let listing = Listing(context, searching: "")
    let list: ListSilencesResponse = try await context.read(
      Methods.NoticeService.listSilences,
      ListSilencesRequest(pageSize: Listing.pageSize, pageToken: listing.pageToken))
    var table = Table(
      "silences", ["Job or host", .init("Until", .named), .init("Note", .wide), .actions])
    for silence in list.silences {
      let rights = try await context.over(jobNamed: silence.job)
      table.add(
        silence.id,
        [
          silence.job.isEmpty ? "Host \(HTML.excerpt(silence.host))" : .job(silence.job),
          .time(silence.untilTime), author(of: silence), endButton(silence, rights),
        ])
    }
    return Page(
      "Silences", refresh: 2,
      [
        .heading("Silences", actions: [silenceButton(context)]), NotificationPages.tabs(.silences),
        table.html(ifEmpty: "No job or host is silenced."), listing.pager(list.nextPageToken),
      ])
  }

  /// Returns the silence and the open incidents of a job or a host, for the top of its page.
  static func callouts(job: String = "", host: String = "", _ context: RequestContext) async throws
    -> HTML
  {
    let silences: ListSilencesResponse? = try await context.readIfServed(
      Methods.NoticeService.listSilences, ListSilencesRequest(job: job, host: host))
    let open: ListIncidentsResponse? = try await context.readIfServed(
      Methods.NoticeService.listIncidents, ListIncidentsRequest(job: job, host: host))
    var all = HTML()
    for silence in silences?.silences ?? [] {
      all += .callout(
        .paused, "<b>Silenced until \(HTML.time(silence.untilTime))</b> \(author(of: silence))",
        actions: endButton(silence, try await context.over(jobNamed: job)))
    }
    // A host's page omits the incidents of jobs that merely failed there.
    for incident in open?.incidents ?? [] where host.isEmpty || incident.job.isEmpty {
      let rights = try await context.over(incident)
      let isStateShown =
        incident.silenceEndTime == nil ? incident.acknowledgeTime != nil : silences?.silences != []
      all += .callout(
        .warning,
        .line(
          "\(HTML.link("Incident", .incidents)) \(HTML.code(incident.id))",
          isStateShown ? nil : state(of: incident),
          incident.job.isEmpty && host.isEmpty ? summary(of: incident) : nil,
          affectedJobs(of: incident), acknowledgement(of: incident)),
        actions: acknowledgeButton(incident, rights))
    }
    return all
  }

  /// Returns the overview's table of the cluster's own problems, or nothing if there are none. It
  /// omits the checks that the overview shows in other ways.
  static func findings(_ context: RequestContext) async throws -> HTML {
    let list: ListIncidentsResponse? = try await context.readIfServed(
      Methods.NoticeService.listIncidents, ListIncidentsRequest(pageSize: Listing.pageSize))
    let omitted = ["", "member", "dead-letters"] + ClusterAlerts.kinds.map(\.check)
    let found = (list?.incidents ?? []).filter { !omitted.contains($0.check) }
    let shown: HTML = found.isEmpty ? "" : try await table(found, context).html
    guard list?.nextPageToken.isEmpty == false else { return shown }
    return shown
      + "<p>\(HTML.link("More than \(Listing.pageSize) incidents are open", .incidents))</p>"
  }

  static func silenceButton(job: String = "", host: String = "", _ rights: RequestContext) -> HTML {
    let form = (Link.silences / "-" / "new").with("job", job).with("host", host)
    return rights.button("Silence…", form.with(Form.backName, rights.here.text))
  }

  private static func table(_ incidents: [Incident], _ context: RequestContext) async throws
    -> Table
  {
    var table = Table(
      "incidents", ["State", "Incident", .init("Details", .wide), .init("Since", .named), .actions])
    for incident in incidents {
      let rights = try await context.over(incident)
      let host = incident.job.isEmpty ? incident.host : ""
      var actions = acknowledgeButton(incident, rights)
      if incident.silenceEndTime == nil, !incident.job.isEmpty || !host.isEmpty {
        actions += silenceButton(job: incident.job, host: host, rights)
      }
      let details = HTML.line(
        summary(of: incident), affectedJobs(of: incident), acknowledgement(of: incident))
      table.add(
        incident.id,
        [
          state(of: incident), incident.job.isEmpty ? .excerpt(incident.id) : .job(incident.job),
          .explanation(details, nextStep: nextStep(of: incident)), .time(incident.startTime),
          actions,
        ])
    }
    return table
  }

  /// Links to the page whose buttons resolve the incident, if there is one.
  private static func nextStep(of incident: Incident) -> HTML {
    if !incident.job.isEmpty { return .link("View the job", .job(incident.job)) }
    let subject = String(incident.id.drop { $0 != "/" }.dropFirst())
    let pages: [String: Link] = [
      "hosts": .host(subject), "queue": .queue(subject), "module": .module(subject),
      "freeze": .freezes, "notices": .notifications, "heartbeat": .noticeSettings,
      "dead-letters": .consumer(subject), "consumers": .consumers, "tokens": .access,
      "authors": .schedules, "workers": .workers,
    ]
    let page = pages[String(incident.id.prefix { $0 != "/" })]
    return page.map { .link("View and resolve", $0) } ?? .advice(incident.nextStep)
  }

  static func summary(of incident: Incident) -> HTML {
    let text =
      incident.check == "notices" ? DisplayName.problem(incident.summary) : incident.summary
    return .excerpt(DisplayName.error(text), bytes: 400)
  }

  static func affectedJobs(of incident: Incident) -> HTML {
    guard incident.job.isEmpty, !incident.jobs.isEmpty else { return "" }
    let named = incident.jobs.prefix(maxNamedJobs).map { HTML.link($0, .job($0)) }
    let more = Int(incident.jobCount) - named.count
    return "Affects \(HTML(named, separator: ", "))\(if: more > 0, " and \(more.of("more job"))")"
  }

  private static func state(of incident: Incident) -> HTML {
    if let end = incident.silenceEndTime {
      return Badge.html("Silenced", .paused) + " until \(HTML.time(end))"
    }
    return incident.acknowledgeTime == nil
      ? Badge.html("Open", .warning) : Badge.html("Acknowledged", .quiet)
  }

  static func acknowledgement(of incident: Incident) -> HTML {
    guard let time = incident.acknowledgeTime else { return "" }
    let record = Pause(note: incident.note, author: incident.acknowledgedBy, startTime: time)
    return "Acknowledged \(HTML.author(of: record))"
  }

  static func author(of silence: Silence) -> HTML {
    var pause = Pause(note: silence.note, author: silence.creator, startTime: silence.createTime)
    pause.untilTime = silence.untilTime
    return .author(of: pause)
  }

  private static func acknowledgeButton(_ incident: Incident, _ rights: RequestContext) -> HTML {
    // The ID has a slash, which a reverse proxy might decode if it were in the path.
    let form = (Link.incidents / "-" / "acknowledge").with("incident", incident.id)
      .with(Form.backName, rights.here.text)
    return incident.acknowledgeTime == nil
      ? rights.button("Acknowledge…", form)
      : rights.button("Resume reminders…", form.with("undo", "true"))
  }

  private static func endButton(_ silence: Silence, _ rights: RequestContext) -> HTML {
    let form = Link.silences / silence.id / "end"
    return rights.button("End silence…", form.with(Form.backName, rights.here.text))
  }
}

extension RequestContext {
  /// Returns the context with the roles that cover a job, or the whole cluster if the name is empty.
  fileprivate func over(jobNamed name: String) async throws -> RequestContext {
    // The job's module and queue matter only to an operator whose role is limited.
    guard !name.isEmpty, may(.operator), !overCluster.may(.operator) else { return overCluster }
    let job: Job? = try await readIfServed(Methods.JobService.getJob, GetJobRequest(job: name))
    return job.map { over($0) } ?? overCluster
  }

  fileprivate func over(_ incident: Incident) async throws -> RequestContext {
    let subject = String(incident.id.drop { $0 != "/" }.dropFirst())
    if incident.id.hasPrefix("queue/") { return over(queue: subject) }
    if incident.id.hasPrefix("module/") { return over(module: subject) }
    return try await over(jobNamed: incident.job)
  }
}
