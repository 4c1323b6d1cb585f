public import Definitions
import Messages
import Units

/// The changes that the runner role permits: starting a job as it is defined, and cancelling such a
/// run. A flow's steps need no further rights, because the flow's author had them.
extension StateMachine {
  /// Returns whether the runner role permits the command. If not, the principal's other roles decide.
  func permitsRunner(_ command: Invocation, in scope: CommandScope, _ method: String)
    throws(Refusal) -> Bool
  {
    let rights = access.rights(of: command.principal)
    guard let item = scope.items.first, rights.isRunner(over: item.target) else { return false }
    if command.kind == .cancelExecution {
      let id = RecordID(text: item.name) ?? .none
      guard runner(of: id) == command.principal else {
        // A runner sees the parts of its own run, so "not found" would be misleading.
        guard !rights.has(.operator, over: item.target), isPart(id, ofRunBy: command.principal)
        else { return false }
        throw .denied(
          Denial(
            command.principal, rights, method: method, needs: .operator, for: .execution,
            named: item.name))
      }
    }
    var denial = Denial(command.principal, rights, method: method, needs: .operator)
    if version.follows(settled: .rightsFollowWork), let payload = try onlyChoice(of: command),
      let job = jobs.slot(named: item.target.name)
    {
      denial.undeclaredValue = jobs[version: jobs[job: job].current].definition.undeclaredValue(
        in: payload)
    }
    if denial.undeclaredValue == nil, try command.overridesNothing { return true }
    if rights.has(.operator, over: item.target) { return false }
    throw .denied(denial)
  }

  func mayOnlyRun(_ job: Int32, _ principal: String) -> Bool {
    let rights = access.rights(of: principal)
    return rights.isRunner
      && !rights.has(.operator, over: jobs.directory.target(of: jobs[job: job].id))
  }

  /// Returns the runner that started a live execution, or nil if no runner did.
  func runner(of execution: RecordID) -> String? {
    executions.slot(of: execution).flatMap { executions[$0].options.runner }
  }

  private func isPart(_ execution: RecordID, ofRunBy principal: String) -> Bool {
    let parent = executions.slot(of: execution).flatMap { executions[$0].options.flow?.parent }
    return parent.flatMap { flows[$0] }?.source.principal == principal
  }

  /// Returns the grant of the runner role over a job, or over any job if `job` is empty.
  public func runnerGrant(of rights: AccessRights, for job: String) -> AccessGrant? {
    let own = AccessRights(grants: rights.grants.filter { $0.role == .runner })
    return job.isEmpty ? own.grants.first : grant(of: own, .runner, for: .job, named: job)
  }
}

extension CommandKind {
  var admitsRunners: Bool { self == .executeJob || self == .enqueue || self == .cancelExecution }
}

extension Invocation {
  /// Whether the request sets only the fields that runners may set. Listing those, instead of the
  /// forbidden ones, keeps a field that is added later from being open to runners by accident.
  var overridesNothing: Bool {
    get throws(Refusal) {
      switch kind {
      case .executeJob:
        var rest: ExecuteJobRequest = try request()
        (rest.job, rest.payload, rest.contentType, rest.labels) = ("", [], "", [])
        (rest.wait, rest.validateOnly) = (false, false)
        return rest == ExecuteJobRequest()
      case .enqueue:
        var rest: EnqueueRequest = try request()
        (rest.job, rest.payload, rest.contentType, rest.labels) = ("", [], "", [])
        rest.validateOnly = false
        return rest == EnqueueRequest()
      case .cancelExecution:
        var rest: CancelExecutionRequest = try request()
        (rest.execution, rest.reason) = ("", "")
        return rest == CancelExecutionRequest()
      default: return false
      }
    }
  }
}
