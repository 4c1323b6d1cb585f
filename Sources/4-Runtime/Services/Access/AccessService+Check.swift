internal import Definitions
internal import Messages
internal import Node
internal import Queries
internal import StateMachine

/// Implements `CheckAccess`, using the same rules as the call pipeline and apply.
extension AccessService {
  func check(_ request: CheckAccessRequest, _ call: NodeCall) throws(Failure) -> CheckAccessResponse
  {
    let caller = call.requester.principal
    var principal =
      request.principal.isEmpty ? node.identity(of: call).principal : request.principal
    guard principal == caller.name || caller.rights.hasEverywhere(.admin) else {
      let denial = Denial(caller.name, caller.rights, method: "asking for others", needs: .admin)
      throw Refusal.denied(denial).clientFailure
    }
    principal = try self.principal(named: principal)
    let method = try AccessService.method(named: request.method)
    let rights = node.access.grantedRights(of: principal)
    let permission = Permission(method)
    let kind = permission.isClusterWide ? .settings : AccessService.resourceKind(of: method)
    var denial = permission.denial(of: principal, rights)
    var grant = rights.grants.first { $0.role.covers(method.role) }
    if denial == nil, let kind, kind == .settings || !request.resource.isEmpty {
      grant = node.grant(of: rights, method.role, for: kind, named: request.resource)
      if grant == nil {
        denial = Denial(
          principal, rights, method: String(method.name), needs: method.role, for: kind,
          named: request.resource)
      } else if (AccessService.startsOneJob + AccessService.startsRuns).contains(method),
        let job = node.readMachine({
          $0.stepJob(
            of: request.resource, with: AccessService.startsOneJob.contains(method) ? [] : nil,
            beyond: rights, method.role)
        })
      {
        denial = Denial(
          principal, rights, method: String(method.name), needs: method.role, for: .job, named: job)
      }
    }
    if method.admitsRunners, denial != nil || grant == nil,
      let own = node.readMachine({ $0.runnerGrant(of: rights, for: request.resource) })
    {
      (grant, denial) = (own, nil)
    }
    if let role = Access.Role.specialist(for: method.name), denial != nil || grant == nil,
      let own = request.resource.isEmpty
        ? rights.grants.first(where: { $0.role == role })
        : node.grant(of: rights, role, for: .job, named: request.resource)
    {
      (grant, denial) = (own, nil)
    }
    if Access.Role.isOpenToTeams(method.name), denial != nil || grant == nil,
      let own = node.readMachine({
        $0.teamGrant(of: rights, method: String(method.name), named: request.resource)
      })
    {
      (grant, denial) = (own, nil)
    }
    return CheckAccessResponse(
      allowed: denial == nil, binding: denial == nil ? grant?.binding ?? "" : "",
      reason: denial?.sentence ?? "", accessEnabled: node.access.isOn)
  }

  /// The methods that also need their role over the jobs of a flow's steps.
  private static let startsRuns = [
    Methods.ExecutionService.enqueueBatch, Methods.ExecutionService.requeueExecutions,
    Methods.ScheduleService.backfillSchedule,
  ]
  /// The methods that need that role only for overrides and undeclared values.
  private static let startsOneJob = [
    Methods.JobService.executeJob, Methods.ExecutionService.enqueue,
    Methods.ScheduleService.createSchedule, Methods.ScheduleService.updateSchedule,
    Methods.ScheduleService.triggerSchedule,
  ]

  private static func method(named name: String) throws(Failure) -> Messages.Method {
    let found = Methods.all.first { method in
      method.role != .unspecified
        && (method.name == name || "\(method.service).\(method.name)" == "carillon.v1.\(name)")
    }
    guard let found else {
      throw .field(
        "method", .fieldInvalid,
        "unknown API method '\(name.prefix(80))': use a method name such as ExecuteJob")
    }
    return found
  }

  /// Returns the kind of resource that the method acts on, or nil if the role alone decides.
  private static func resourceKind(of method: Messages.Method) -> Refusal.ResourceKind? {
    switch String(method.service) {
    case Methods.JobService.name, Methods.ScheduleService.name, Methods.ExecutionService.name: .job
    case Methods.QueueService.name: .queue
    case Methods.NoticeService.name where method.name.hasSuffix("Silence"): .job
    case Methods.NoticeService.name where method.name == "AcknowledgeIncident": .incident
    case Methods.WorkerService.name where method.role == .worker: .queue
    case Methods.ModuleService.name where method.name.contains("Module"): .module
    case Methods.ModuleService.name where method == Methods.ModuleService.callHook: .route
    case Methods.EventService.name where method.name.hasSuffix("EventType"): .eventType
    case Methods.ConsumerService.name: .consumer
    case Methods.EventService.name where method == Methods.EventService.replayEvents: .consumer
    case Methods.EventService.name: .event
    default: nil
    }
  }
}
