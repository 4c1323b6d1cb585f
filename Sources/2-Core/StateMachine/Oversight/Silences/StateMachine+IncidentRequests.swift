import Messages
import Units

/// Lists and acknowledges the open incidents, as far as the caller may see them.
extension StateMachine {
  private static let maxJobNamesPerIncident = 100

  mutating func acknowledgeIncident(
    _ request: AcknowledgeIncidentRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let (id, principal) = (request.incident, command.principal)
    guard !id.isEmpty else { throw .required("incident") }
    try Bounds.check(text: request.note, "note", StateMachine.maxAlertNote)
    guard let incident = openIncident(id), shows(incident, to: principal),
      var state = notificationState.incidents.states[IncidentID(id).key]
    else { throw .notFound(.incident, name: id) }
    state.acknowledgement =
      request.undo ? nil : Acknowledgement(time: time, author: principal, note: request.note)
    notificationState.incidents.set(state, &output)
    // The leader sets the time at which a job's delay outgrows the acknowledgement.
    if request.undo || state.id.kind == .job {
      checkSoon(sources: notificationState.incidents.byIncident[state.id.key], &output)
    }
    return answer(output) {
      var reader = HealthReader(at: time)
      return view(of: openIncident(id) ?? incident, visibility(for: principal), &reader).encoded()
    }
  }

  /// An acknowledgement stops the reminders of all recipients, so it needs the role over the
  /// incident's subject, and not only over one of the affected jobs.
  func scope(of request: AcknowledgeIncidentRequest) -> CommandScope {
    let subject = request.incident + (request.undo ? " undo=true" : "")
    let id = IncidentID(request.incident)
    var item = CommandScope.Item(kind: .incident, name: request.incident, target: .cluster)
    switch id.kind {
    case .job: item.target = target(ofJob: id.subject)
    case .module: (item.target, item.isLookedUp) = (AccessTarget(module: id.subject), false)
    case .queue: (item.target, item.isLookedUp) = (AccessTarget(queue: id.subject), false)
    default: return .cluster(subject)
    }
    return CommandScope([item], subject: subject)
  }

  func listIncidents(_ request: ListIncidentsRequest, _ principal: String?) throws(Failure)
    -> QueryStep
  {
    let page = try Page(
      of: "incidents", request.pageSize, request.pageToken, "", "", fields: [],
      path: "\(request.job) \(request.host)")
    let visibility = visibility(for: principal)
    let job = jobs.slot(nameOrID: request.job).map { jobs[job: $0].id } ?? RecordID.none
    var reader = HealthReader(at: time)
    var matching: [(key: UInt64, incident: OpenIncident)] = []
    for incident in openIncidents {
      guard request.job.isEmpty || incident.jobs.contains(job) && visibility.shows(job: job),
        request.host.isEmpty || request.host == affectedHost(of: incident, &reader)
      else { continue }
      // The hash gives the incidents of one second an order that is the same on every page.
      let hash = Hash128(of: Bytes(incident.id.utf8)).low
      matching.append((UInt64(clamping: incident.start.seconds) << 31 | hash >> 33, incident))
    }
    let found = page.select(
      matching.sorted { $0.key < $1.key }, key: { $0.key },
      isShown: { shows($0.incident, to: principal) },
      { view(of: $0.incident, visibility, &reader) }, { _, _ in .none })
    return .answer(
      ListIncidentsResponse(incidents: found.messages, nextPageToken: found.token).encoded())
  }

  private func shows(_ incident: OpenIncident, to principal: String?) -> Bool {
    // Only admins may list tokens.
    let role: Access.Role =
      ["tokens", "authors"].contains(incident.finding?.check ?? "") ? .admin : .viewer
    let visibility = visibility(for: principal, as: role)
    return !visibility.isLimited || incident.jobs.contains { visibility.shows(job: $0) }
  }

  private func affectedHost(of incident: OpenIncident, _ reader: inout HealthReader) -> String {
    guard let slot = jobs.slot(of: incident.job) else { return incident.host }
    return reader.problems(of: slot, in: self).first?.host ?? ""
  }

  func view(
    of incident: OpenIncident, _ visibility: Visibility, _ reader: inout HealthReader
  ) -> Incident {
    let slots = incident.jobs.filter { visibility.shows(job: $0) }.compactMap { jobs.slot(of: $0) }
    let host = affectedHost(of: incident, &reader)
    var shown = Incident(
      id: incident.id, job: jobs.directory.target(of: incident.job).name, host: host,
      check: incident.finding?.check ?? "", summary: incident.cause,
      jobs: slots.prefix(StateMachine.maxJobNamesPerIncident).map { jobs[job: $0].name },
      jobCount: UInt32(slots.count), startTime: incident.start,
      silenceEndTime: silenceEnd(job: incident.job, host: host))
    if let acknowledgement = incident.acknowledgement {
      shown.acknowledgeTime = acknowledgement.time
      (shown.acknowledgedBy, shown.note) = (acknowledgement.author, acknowledgement.note)
    }
    if let finding = incident.finding, !visibility.isLimited {
      let isOpen =
        notificationState.incidents.openFindings[IncidentID(finding.key).findingID] != nil
      (shown.summary, shown.nextStep) = isOpen ? (finding.message, finding.nextStep) : ("", "")
    } else if let slot = slots.first {
      let problem = reader.problems(of: slot, in: self).first
      let health = Rendering.health(self, of: slot, problem, visibility)
      shown.nextStep = health.nextStep
      // The text of a finding may name records that the caller cannot see.
      if shown.summary.isEmpty || incident.finding != nil { shown.summary = health.message }
    }
    if shown.summary.isEmpty { shown.summary = "The problem is gone for now." }
    if incident.isFlapping { shown.summary += " (It keeps returning.)" }
    return shown
  }
}
