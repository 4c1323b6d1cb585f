import Messages

extension IncidentPages {
  /// Returns who has acknowledged or silenced each incident, by the incident's ID. A job in a shared
  /// incident also has an entry under `job/NAME`.
  ///
  /// - Parameter jobs: the jobs that must be found even in an incident that is too large to name all.
  static func acknowledgements(jobs: [String] = [], _ context: RequestContext) async throws
    -> [String: HTML]
  {
    func attended(job: String) async throws -> [Incident] {
      let list: ListIncidentsResponse? = try await context.readIfServed(
        Methods.NoticeService.listIncidents, ListIncidentsRequest(pageSize: 1_000, job: job))
      return (list?.incidents ?? []).filter { $0.acknowledgeTime ?? $0.silenceEndTime != nil }
    }
    var incidents = try await attended(job: "")
    guard !incidents.isEmpty else { return [:] }
    if incidents.contains(where: { $0.jobCount > $0.jobs.count }) {
      for job in jobs {
        for var incident in try await attended(job: job) {
          incident.jobs = [job]
          incidents.append(incident)
        }
      }
    }
    let list: ListSilencesResponse? = try await context.readIfServed(
      Methods.NoticeService.listSilences, ListSilencesRequest(pageSize: 1_000))
    var notes: [String: HTML] = [:]
    for incident in incidents {
      let silence = list?.silences.first {
        $0.job.isEmpty ? $0.host == incident.host : $0.job == incident.job
      }
      let note = HTML.line(
        incident.silenceEndTime.map { "Silenced until \(HTML.time($0)) \(silence.map(author))" },
        acknowledgement(of: incident))
      notes[incident.id] = note
      for job in incident.jobs where notes["job/\(job)"] == nil {
        notes["job/\(job)"] = "\(note) (incident \(HTML.code(incident.id)))"
      }
    }
    return notes
  }
}
