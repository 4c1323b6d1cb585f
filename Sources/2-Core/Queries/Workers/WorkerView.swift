import Definitions
import Messages
public import StateMachine
public import Units

extension StateMachine {
  /// Every session, sorted by id.
  public var allSessions: [SessionState] { sessions.sessions }

  /// Returns the grants that the session's worker did not receive. Their numbers are at or below
  /// `lastGrant`, the last grant that the worker received, but they are not in `held`.
  public func undelivered(
    to session: RecordID, lastGrant: UInt64, held: [RecordID]
  ) -> [LeaseID] {
    let leases = leases(of: session)
    guard leases.contains(where: { $0.number <= lastGrant }) else { return [] }
    let held = Set(held)
    return leases.filter { $0.number <= lastGrant && !held.contains($0.token) }.map(\.name)
  }

  /// Returns the current grant of a running execution exactly as it was sent, for a worker that
  /// needs it again. Returns nil if the execution is not running.
  public func grant(of execution: RecordID) -> Grant? {
    executions.slot(of: execution).flatMap {
      executions[$0].phase == .running ? makeGrant($0) : nil
    }
  }
}

extension Rendering {
  static func worker(_ machine: StateMachine, _ index: Int) -> Worker {
    let session = machine.sessions[index]
    var worker = Worker(name: session.name, id: session.id.text)
    worker.version = 1
    worker.state =
      !session.isOutOfService ? .active : session.leases.isEmpty ? .drained : .draining
    worker.softwareVersion = session.version
    worker.queues = session.queues
    worker.handlers = session.handlers.map { named in
      guard let slash = named.utf8.firstIndex(of: UInt8(ascii: "/")) else {
        return HandlerName(name: named)
      }
      return HandlerName(
        name: String(named[named.utf8.index(after: slash)...]), module: String(named[..<slash]))
    }
    worker.handlers = session.builds.added(to: worker.handlers)
    if session.drain != DrainOrder() { worker.drain = session.drain.message }
    worker.capacity = session.capacity
    worker.busy = UInt32(clamping: session.leases.count)
    worker.leases = machine.leases(of: session.id).map {
      HeldLease(execution: $0.execution.text, token: $0.token.rawValue)
    }
    worker.isolation = session.isolation
    if session.capabilities != Capabilities() { worker.capabilities = session.capabilities }
    worker.createTime = session.opened
    worker.labels = session.allLabels
    worker.creator = session.principal
    worker.host = session.host
    worker.process = session.process
    worker.ttl = machine.settings.ttl
    return worker
  }
}

extension StateMachine {
  func listWorkers(_ request: ListWorkersRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    let shown = sessions.sessions.indices.filter { shows(sessions[$0], to: visibility) }
    let page = try Page(
      of: "workers", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: ["name", .init("draining", .flag), .init("create_time", .time), "labels."])
    let selected = page.select(
      shown, key: { self.sessions[$0].id.rawValue },
      { Rendering.worker(self, $0) },
      { index, field in
        let session = self.sessions[index]
        switch field {
        case "name": return .text(session.name)
        case "draining": return .flag(session.isOutOfService)
        case "create_time": return .time(session.opened)
        case "labels.host": return .text(session.hostLabel)
        default: return label(field, session.allLabels)
        }
      })
    return .answer(
      ListWorkersResponse(
        workers: selected.messages, nextPageToken: selected.token,
        counts: [Count(name: "SESSIONS", count: UInt64(shown.count))],
        note: selected.note
      ).encoded())
  }
}
