import Definitions
import Messages

extension StateMachine {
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
    return answer(.incident(openIncident(id) ?? incident, principal: principal), &output)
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

  package func shows(_ incident: OpenIncident, to principal: String?) -> Bool {
    // Only admins may list tokens.
    let role: Access.Role =
      ["tokens", "authors"].contains(incident.finding?.check ?? "") ? .admin : .viewer
    let visibility = visibility(for: principal, as: role)
    return !visibility.isLimited || incident.jobs.contains { visibility.shows(job: $0) }
  }
}
