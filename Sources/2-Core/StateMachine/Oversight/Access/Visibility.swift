import Definitions
public import Messages
package import Units

/// Decides which records a principal may see. A hidden record is treated as if it did not exist.
///
/// The value does not refer to the state machine, so queries can use it on any thread. Do not keep
/// one for long, or the next change to a job has to copy the directory.
public struct Visibility: Sendable {
  private let rights: AccessRights
  private let jobs: JobDirectory
  private let role: Access.Role
  fileprivate var teams = TeamTable()
  private var showsRunnableJobs = false
  package let renamed: RenamedJobs
  /// Whether any records are hidden from the principal.
  public let isLimited: Bool
  /// Whether the principal may see session ids and fencing tokens.
  public let showsSessions: Bool

  package static let all = Visibility(.all, JobDirectory())

  /// - Parameter role: With a role above viewer, only the records that the principal may change are
  ///   shown.
  init(_ rights: AccessRights, _ jobs: JobDirectory, role: Access.Role = .viewer) {
    self.rights = rights
    self.role = role
    renamed = jobs.renamed
    isLimited = !rights.hasEverywhere(role)
    self.jobs = isLimited ? jobs : JobDirectory()
    showsSessions = rights.hasEverywhere(.operator)
  }

  /// Returns a visibility that also shows the jobs that the principal may only run, or nil if there
  /// are none. `RunnerView` removes what a runner must not see of them.
  package var includingRunnableJobs: Visibility? {
    guard isLimited, rights.isRunner else { return nil }
    var wider = self
    wider.showsRunnableJobs = true
    return wider
  }

  private func shows(_ target: @autoclosure () -> AccessTarget) -> Bool {
    !isLimited || rights.has(role, over: target())
      || showsRunnableJobs && rights.isRunner(over: target())
  }

  /// Schedules, executions and logs are visible if their job is.
  package func shows(job: RecordID) -> Bool { shows(jobs.target(of: job)) }
  package func shows(jobNamed name: String, in record: RecordID) -> Bool {
    shows(jobs.target(named: name, in: record))
  }
  package func shows(module: String) -> Bool { shows(AccessTarget(module: module)) }
  public func shows(queue: String) -> Bool { shows(AccessTarget(queue: queue)) }
  /// The visibility of consumers and event types depends on their names.
  package func shows(name: String) -> Bool { shows(AccessTarget(name: name)) }

  package func shows(team: String) -> Bool { shows(AccessTarget(team: team)) }

  /// Whether a host, a worker or a pool of these teams is visible. Everybody sees those of no team.
  package func shows(ownedBy owners: [String]) -> Bool {
    !isLimited || owners.isEmpty
      || rights.grants.contains { $0.role.covers(role) && owners.contains(where: $0.names(team:)) }
  }

  // MARK: Events

  /// Returns the event as the principal sees it, or nil if it is hidden.
  public func view(of event: Event) -> Event? {
    guard !isLimited || shows(event) else { return nil }
    guard redacts(event) else { return event }
    var event = event
    event.payload = Visibility.payload(ofWorker: event.key)
    return event
  }

  /// Whether `view` changes the event.
  public func redacts(_ event: Event) -> Bool {
    !showsSessions && event.system && Visibility.namesSession(event.name)
  }

  /// Returns the event as shown to principals that may not see sessions, or nil if it needs no
  /// redaction.
  public static func redacted(_ event: EventRecord) -> EventRecord? {
    guard event.isSystem, namesSession(event.name) else { return nil }
    var event = event
    event.payload = payload(ofWorker: event.key)
    return event
  }

  private static func namesSession(_ name: String) -> Bool { name.hasPrefix("worker.") }

  private static func payload(ofWorker name: String) -> Bytes {
    var text = JSONText()
    text.member("worker", name)
    return text.closed()
  }

  /// A system event is visible if the resource that it describes is visible. Any other event is
  /// visible if its name or its source job is.
  package func shows(_ event: Event) -> Bool {
    let id = RecordID(text: event.id) ?? .none
    guard event.system else {
      // The source defaults to the publisher's name, and a job may happen to have the same name. A team
      // could choose such a name on purpose.
      guard !shows(AccessTarget(name: event.name)) else { return true }
      let source = jobs.target(named: event.source, in: id)
      return event.source != event.creator && teams.owner(of: event.name) == nil
        && teams.owner(of: source.module) == nil && shows(source)
    }
    return jobs.subject(ofSystemEvent: event.name, event.key, id).map { shows($0) }
      ?? event.name.hasPrefix("freeze.")
  }

  /// Reduces each step that the principal may not see to its position in the tree.
  package func view(of trace: TraceEventResponse) -> TraceEventResponse {
    var trace = trace
    var seen: Set<String> = []
    for (index, node) in trace.nodes.enumerated() {
      switch node.kind {
      case .execution(let run)?
      where shows(jobs.target(named: run.job, in: RecordID(text: node.id) ?? .none)):
        seen.insert(node.id)
      case .event(let event)?
      where seen.contains(node.parent) || shows(AccessTarget(name: event.name)):
        break
      default: trace.nodes[index].kind = nil
      }
    }
    return trace
  }

  // MARK: Sessions

  package func view(of execution: Execution) -> Execution {
    var execution = execution
    for index in execution.attempts.indices where !showsSessions {
      execution.attempts[index].session = ""
      execution.attempts[index].token = 0
    }
    // As in GetFlow, a part of a hidden job shows only its place in this flow and its state.
    guard let part = execution.failedPart, let id = RecordID(text: part.execution) else {
      return execution
    }
    execution.failedPart?.job = renamed.current(part.job, in: id)
    if !shows(jobNamed: part.job, in: id) {
      execution.failedPart = FailedPart(
        path: String(part.path.prefix { $0 != "/" }), state: part.state)
    }
    return execution
  }

  /// Every viewer sees which workers exist, because that explains why executions wait.
  public func view(of worker: Worker) -> Worker {
    guard !showsSessions else { return worker }
    var worker = worker
    worker.id = ""
    worker.leases = isLimited ? [] : worker.leases.map { HeldLease(execution: $0.execution) }
    worker.queues = worker.queues.map { shows(queue: $0) ? $0 : "…" }
    worker.handlers = worker.handlers.map { shows(module: $0.module) ? $0 : HandlerName(name: "…") }
    return worker
  }
}

extension StateMachine {
  /// - Parameter principal: Nil for the node itself, which sees everything.
  public func visibility(for principal: String?, as role: Access.Role = .viewer) -> Visibility {
    guard access.isOn, let principal else { return Visibility(.all, jobs.directory) }
    var visibility = Visibility(access.grantedRights(of: principal), jobs.directory, role: role)
    if visibility.isLimited { visibility.teams = access.teams }
    return visibility
  }

  package func shows(job text: String, to visibility: Visibility) -> Bool {
    visibility.shows(job: jobs.slot(nameOrID: text).map { jobs[job: $0].id } ?? .none)
  }
}
