package import Definitions
import Messages
public import Units

/// Whether a principal may act in a worker's session.
public enum SessionStanding: Hashable, Sendable {
  case permitted
  /// The session was opened without credentials, and the principal may take it over. This lets a
  /// worker keep its leases when its token becomes known or access control is turned on.
  case claimable
  case foreign
}

/// A session belongs to the principal that opened it.
extension StateMachine {
  /// Returns `permitted` for a session that does not exist, because nothing can be done in it.
  public func standing(of principal: String, in session: RecordID) -> SessionStanding {
    guard let index = sessions.index(of: session), sessions[index].principal != principal
    else { return .permitted }
    if sessions[index].principal == BuiltInPrincipal.anonymous, mayHoldLeases(principal, index) {
      return .claimable
    }
    return access.isOn ? .foreign : .permitted
  }

  private func mayHoldLeases(_ principal: String, _ index: Int) -> Bool {
    let rights = access.grantedRights(of: principal)
    return rights.has(.worker)
      && sessions[index].leases.allSatisfy { id in
        executions.slot(of: id).map { Admission.permits(rights, $0, in: self) } ?? true
      }
  }

  mutating func claimSession(
    _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let id = command.item.session
    switch standing(of: command.principal, in: id) {
    case .permitted: break
    case .foreign: throw .foreignSession
    case .claimable:
      let index: Int = try session(id)
      sessions[index].principal = command.principal
      output.put(Keys.key(.session, id), sessions[index].encoded())
    }
    return .success([])
  }

  /// Refuses a worker up front if it names a queue that it is not allowed to serve.
  func checkQueues(of hello: Hello, _ command: Invocation) throws(Refusal) {
    let rights = access.rights(of: command.principal)
    for queue in hello.queues where rights.grant(serving: queue) == nil {
      throw .denied(
        Denial(command.principal, rights, method: "Work", needs: .worker, for: .queue, named: queue)
      )
    }
  }

  /// Checks a report's follow-ups. A worker may start the jobs that it may serve or operate.
  package func checkJobs(of followUps: [FollowUp], _ command: Invocation) throws(Refusal) {
    let rights = access.rights(of: command.principal)
    guard !rights.hasEverywhere(.worker) else { return }
    func check(job name: String, in queue: String = "") throws(Refusal) {
      guard let slot = jobs.slot(nameOrID: name) else { return }
      var job = jobs[version: jobs[job: slot].current].definition
      if !queue.isEmpty { job.queue = queue }
      guard
        rights.serves(queue: job.queue, module: job.module, handler: job.handler)
          || rights.has(.operator, over: job.target)
      else {
        throw .denied(
          Denial(
            command.principal, rights, method: "Enqueue", needs: .worker, for: .job, named: name))
      }
    }
    for followUp in followUps {
      try check(job: followUp.job)
      if !followUp.queue.isEmpty { try check(job: followUp.job, in: followUp.queue) }
    }
    for item in flowItems(of: followUps.map(\.job), followUps.compactMap { $0.draft?.options.flow })
    {
      // A parent may run in a queue other than its job's queue.
      let parent = item.kind == .execution ? RecordID(text: item.name) : nil
      let queue = parent.flatMap { executions.slot(of: $0) }.map {
        queues[executions[$0].queue].name
      }
      try check(job: item.target.name, in: queue ?? item.target.queue)
    }
  }
}
