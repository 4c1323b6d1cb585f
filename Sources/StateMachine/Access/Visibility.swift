public import Messages
import Units

/// What a principal may see. A record that it may not see is answered like one that does not exist.
///
/// A value without the state machine, so that queries can use it on any thread. Do not keep one: the
/// next change of a job would have to copy the directory.
public struct Visibility: Sendable {
  private let rights: AccessRights
  private let jobs: JobDirectory
  private let role: Access.Role
  /// Whether there are records that it may not see.
  public let isLimited: Bool
  /// Whether it sees the ids of sessions and fencing tokens.
  public let showsSessions: Bool

  static let all = Visibility(.all, JobDirectory())

  /// - Parameter role: a higher one shows only the records that the principal may change.
  init(_ rights: AccessRights, _ jobs: JobDirectory, role: Access.Role = .viewer) {
    self.rights = rights
    self.role = role
    isLimited = !rights.hasEverywhere(role)
    self.jobs = isLimited ? jobs : JobDirectory()
    showsSessions = rights.hasEverywhere(.operator)
  }

  private func shows(_ target: @autoclosure () -> AccessTarget) -> Bool {
    !isLimited || rights.has(role, over: target())
  }

  /// Schedules, executions and logs are seen with their job.
  func shows(job: RecordID) -> Bool { shows(jobs.target(of: job)) }
  func shows(jobNamed name: String, in record: RecordID) -> Bool {
    shows(jobs.target(named: name, in: record))
  }
  func shows(module: String) -> Bool { shows(AccessTarget(module: module)) }
  public func shows(queue: String) -> Bool { shows(AccessTarget(queue: queue)) }
  /// Consumers and event types are seen by their names.
  func shows(name: String) -> Bool { shows(AccessTarget(name: name)) }

  // MARK: Events

  /// The event as the principal sees it; nil if it does not.
  public func view(of event: Event) -> Event? {
    guard !isLimited || shows(event) else { return nil }
    guard redacts(event) else { return event }
    var event = event
    event.payload = Visibility.payload(ofWorker: event.key)
    return event
  }

  /// Like `view`. Filters get this, so that neither their verdict nor their cost tells what is hidden.
  public func shown(_ event: EventRecord) -> EventRecord? {
    guard !isLimited || shows(Rendering.event(event)) else { return nil }
    return showsSessions ? event : Visibility.redacted(event) ?? event
  }

  /// Whether `view` changes the event.
  public func redacts(_ event: Event) -> Bool {
    !showsSessions && event.system && Visibility.namesSession(event.name)
  }

  /// The event for those who see no sessions; nil if they see it whole.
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

  /// The runtime's own events are seen with what they are about. Others are seen by their name, or
  /// with the job that is their source.
  private func shows(_ event: Event) -> Bool {
    let id = RecordID(text: event.id) ?? .none
    guard event.system else {
      // By default a publisher's name is the source, and a job may happen to have that name too.
      return shows(AccessTarget(name: event.name))
        || event.source != event.creator && shows(jobs.target(named: event.source, in: id))
    }
    switch event.name.prefix(while: { $0 != "." }) {
    case "job", "execution", "schedule", "listener":
      return shows(jobs.target(named: String(event.key.prefix { $0 != "/" }), in: id))
    case "module": return shows(module: event.key)
    case "queue": return shows(queue: event.key)
    case "consumer": return shows(name: event.key)
    case "freeze": return true
    default: return false
    }
  }

  /// Leaves of each step that the principal may not see only its place in the tree.
  func view(of trace: TraceEventResponse) -> TraceEventResponse {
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

  func view(of execution: Execution) -> Execution {
    var execution = execution
    for index in execution.attempts.indices where !showsSessions {
      execution.attempts[index].session = ""
      execution.attempts[index].token = 0
    }
    return execution
  }

  /// Every viewer sees which workers there are, because that is why executions wait.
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
  /// - Parameter principal: nil for the node itself.
  public func visibility(for principal: String?, as role: Access.Role = .viewer) -> Visibility {
    guard access.isOn, let principal else { return .all }
    return Visibility(access.grantedRights(of: principal), jobs.directory, role: role)
  }
}
