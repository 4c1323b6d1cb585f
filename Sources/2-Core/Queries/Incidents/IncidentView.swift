import Definitions
import Messages
import StateMachine
import Units

/// Lists the open incidents and the silences, as far as the caller may see them.
extension StateMachine {
  private static let maxJobNamesPerIncident = 100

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

  /// Every viewer sees the silences of hosts, because they may hide alerts about the viewer's jobs.
  func listSilences(_ request: ListSilencesRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    let page = try Page(
      of: "silences", request.pageSize, request.pageToken, "", "", fields: [],
      path: "\(request.job) \(request.host)")
    let job = jobs.slot(nameOrID: request.job).map { jobs[job: $0].id }
    func isShown(_ silence: SilenceState) -> Bool {
      guard request.job.isEmpty || job == silence.job,
        request.host.isEmpty || request.host == silence.host
      else { return false }
      return silence.end > time && (silence.job == .none || visibility.shows(job: silence.job))
    }
    let found = page.select(
      notificationState.silences.all, key: { $0.id.rawValue }, isShown: isShown,
      { message(of: $0) },
      { _, _ in .none })
    return .answer(
      ListSilencesResponse(silences: found.messages, nextPageToken: found.token).encoded())
  }
}
