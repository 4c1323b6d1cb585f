internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Masks the values of audit events: those of requests before they are logged, and those of jobs when
/// they are read.
extension ServiceContext {
  /// Like `Node.submit`, but attaches the request's values if the command is audited.
  func submitAudited(_ command: Command, for call: NodeCall?, completion: @escaping NodeCompletion)
  {
    let kind = command.header.kind
    guard let call,
      let type = kind == .enqueue ? EnqueueRequest.self : AuditValues.requestType(of: kind),
      kind.has(.changesAccess) || kind == .runCommand
        || node.readMachine({ $0.access.isOn }) == true,
      let request = try? type.init(decoding: call.request),
      let values = values(of: request, command)
    else { return node.submit(command, for: call, completion: completion) }
    guard !values.execution.isEmpty else {
      return attach(values, request, to: command, call, completion)
    }

    // Apply cannot read the payload, which is in the store.
    let body = GetExecutionRequest(execution: values.execution).encoded()
    node.query(Query(.getExecution, body), for: call) { found in
      if case .failure(let failure) = found.result,
        ![.notFound, .invalidArgument].contains(failure.code)
      {
        return completion(found)
      }
      let run = (try? Execution(decoding: found.result.get())) ?? Execution()
      let query = Query(.getRunPlan, GetRunPlanRequest(execution: values.execution).encoded())
      node.query(query, .stale, for: nil) { planned in
        let plan = (try? RunPlan(decoding: planned.result.get())) ?? RunPlan(truncated: true)
        var values = values
        values.add(
          run, plan,
          requesters: (run.approval?.requesters ?? []).map { node.access.shownName(of: $0) })
        values.isIncomplete = plan.truncated
        // Apply accepts only the request's revision, so the payload of another must not be recorded.
        if let approval = request as? ApproveExecutionRequest,
          approval.revision != run.approval?.revision
        {
          (values.payload, values.isIncomplete) = ([], true)
        }
        attach(values, request, to: command, call, completion)
      }
    }
  }

  /// Finds a request's job and payload. Returns nil if the request is only counted.
  private func values(of request: any WireMessage, _ command: Command) -> AuditValues? {
    switch request {
    case let run as ExecuteJobRequest: return AuditValues(job: run.job, payload: run.payload)
    case let run as EnqueueRequest:
      return node.readMachine { $0.parameters(ofJob: run.job) }.map { _ in
        AuditValues(job: run.job, payload: run.payload)
      }
    case let run as TriggerScheduleRequest:
      return node.readMachine { $0.schedule(named: run.schedule) }.map {
        AuditValues(job: $0.job.text, payload: run.payload.isEmpty ? $0.payload : run.payload)
      }
    case is RequeueExecutionsRequest:
      let sources = RequeueCommand(command.body[...])?.sources ?? []
      return sources.count == 1
        ? AuditValues(job: sources[0].job.text, payload: sources[0].payload) : AuditValues()
    case let decision as ApproveExecutionRequest: return AuditValues(execution: decision.execution)
    case let decision as RefuseExecutionRequest: return AuditValues(execution: decision.execution)
    default: return AuditValues()
    }
  }

  private func attach(
    _ values: AuditValues, _ request: any WireMessage, to command: Command, _ call: NodeCall,
    _ completion: @escaping NodeCompletion
  ) {
    guard
      var masking = node.readMachine({
        $0.auditMasking(ofJobs: [values.job], execution: values.execution)
      })
    else { return node.submit(command, for: call, completion: completion) }
    let parameters =
      values.execution.isEmpty ? node.readMachine { $0.parameters(ofJob: values.job) } : nil
    if node.hasEventTypes, let name = (try? JSON(parsing: values.payload))?["event"]?.text,
      let schema = node.readMachine({ $0.schema(ofEvent: name) })
    {
      masking.schemas.append(schema.source)
    }
    let work: @Sendable () -> Bytes = { [masking] in
      if let run = request as? RunCommandRequest {
        return AuditMasker(masking).event(ofCommand: run.command).encoded()
      }
      var values = values
      values.payload = parameters?.addingDefaults(to: values.payload) ?? values.payload
      values.add(request: request)
      return AuditMasker(masking).event(of: values).encoded()
    }
    func submit(_ bytes: Bytes) {
      var command = command
      command.attach(auditValues: bytes)
      node.submit(command, for: call, completion: completion)
    }
    let size = masking.schemas.reduce(call.request.count + values.payload.count) { $0 + $1.count }
    if size <= 4_096, masking.rules.isEmpty, values.execution.isEmpty { return submit(work()) }
    checkOffLoop(
      bytes: size, refused: { completion(.failure($0, at: node.appliedPosition)) }, then: submit,
      work: work)
  }

  func registerAuditList(_ router: inout Router) {
    JobVersionService(context: self).read(
      &router, Methods.AccessService.listAuditEvents, .listAudit
    ) {
      (page: inout ListAuditEventsResponse) in
      var maskers: [AuditMasking: AuditMasker] = [:]
      for index in page.events.indices {
        let masking = AuditMasking(takingRowsFrom: &page.events[index])
        let masker = maskers[masking] ?? AuditMasker(masking)
        maskers[masking] = masker
        page.events[index] = masker.shown(page.events[index])
      }
    }
  }
}
