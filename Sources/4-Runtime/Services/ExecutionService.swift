internal import GRPC
internal import JSONSchema
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `carillon.v1.ExecutionService`: executions, their progress and their logs.
struct ExecutionService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.ExecutionService
    enqueue(&router)
    context.registerConvertedWrite(&router, Method.enqueueBatch, .enqueueBatch) {
      body throws(Failure) in
      try BatchConversion.convert(body)
    }
    ExecutionRead(context: context).register(&router, Method.getExecution)
    list(&router, Method.listExecutions)
    context.registerRead(&router, Method.listLogs, .listLogs)
    LogSearch.register(&router, context)
    context.registerRead(&router, Method.getFlow, .getFlow)
    context.registerRead(&router, Method.listOutcomes, .listOutcomes)
    context.registerRead(&router, Method.getRunPlan, .getRunPlan)
    RunPreview(context: context).register(&router, Method.previewRun)
    context.registerConvertedWrite(&router, Method.runCommand, .runCommand) {
      body throws(Failure) in
      let request = try RunCommandRequest(decoding: body)
      try UnusableValues.check(request)
      return ServiceContext.ConvertedRequest(
        kind: .runCommand, body: body, ignoredFields: IgnoredFields.check(request))
    }
    context.registerWrite(&router, Method.approveExecution, .approveExecution)
    context.registerWrite(&router, Method.refuseExecution, .refuseExecution)
    context.registerWrite(&router, Method.cancelExecution, .cancelExecution)
    context.registerWrite(&router, Method.abandonExecution, .abandonExecution)
    delete(&router, Method.deleteExecution)
    let node = context.node
    node.serve(into: &router, Method.awaitExecution, .read) { call in
      do throws(Failure) {
        let request = try AwaitExecutionRequest(decoding: call.request)
        Waiter.await(request.execution, call, context)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
    node.serve(into: &router, Method.followExecution, .read) { call in
      do throws(Failure) {
        ExecutionFollower.start(try FollowExecutionRequest(decoding: call.request), call, context)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
    requeue(&router, Method.requeueExecutions)
  }

  /// Lists are read from the store. The worker of a running execution and the reason why one is
  /// waiting exist only in memory, so they are added here.
  private func list(_ router: inout Router, _ method: Messages.Method) {
    let node = context.node
    node.serve(into: &router, method, .read, isForwardable: true) { call in
      do throws(Failure) {
        let query = Query(.listExecutions, call.request)
        node.query(query, try context.freshness(call), for: call) { answer in
          guard case .success(let bytes) = answer.result,
            var page = try? ListExecutionsResponse(decoding: bytes)
          else { return call.finish(answer) }
          for index in page.executions.indices where !page.executions[index].hasEnded {
            guard let id = RecordID(text: page.executions[index].id),
              let live = node.liveExecution(id)
            else { continue }
            page.executions[index].worker = live.worker
            page.executions[index].workerHost = live.workerHost
            page.executions[index].workerLostTime = live.workerLostTime
            page.executions[index].waiting = live.waiting
            page.executions[index].cancelling = live.cancelling
            page.executions[index].maxAttempts = live.maxAttempts
          }
          call.respond(page.encoded(), at: answer.position)
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  /// Registers the most frequently called method. A request is read once for validation and once in
  /// apply.
  private func enqueue(_ router: inout Router) {
    let method = Methods.ExecutionService.enqueue
    context.node.serve(into: &router, method, .write, checksLargeRequests: true) { call in
      if needsNoMoreChecks(call.request), let header = try? context.header(.enqueue, call, method) {
        return context.node.submit(Command(header, body: call.request), answering: call)
      }
      context.handle(call, method, .enqueue, proceed: nil) {
        body throws(Failure) -> ServiceContext.ConvertedRequest? in
        let request = try EnqueueRequest(decoding: body)
        try Checks.json(request.payload, request.contentType, at: "payload")
        if !request.children.isEmpty { try Checks.children(of: request, at: "") }
        var ignored = IgnoredFields.Enqueues()
        try ignored.add(request, at: "")
        return ServiceContext.ConvertedRequest(
          kind: .enqueue, body: body, payloads: Payloads(request, size: body.count),
          warnings: AnswerWarnings(request.warnings, in: \EnqueueResponse.warnings),
          ignoredFields: ignored.check)
      }
    }
  }

  /// Whether the request is a small `PlainEnqueue` with valid JSON, for a job without a schema.
  private func needsNoMoreChecks(_ request: Bytes) -> Bool {
    guard !ServiceContext.isExpensive(request, .enqueue), let plain = PlainEnqueue(request[...]),
      context.payloadRules(of: .nameOrID(plain.job)).isEmpty
    else { return false }
    return plain.payload.isEmpty || JSON.isValid(plain.payload)
  }

  private func delete(_ router: inout Router, _ method: Messages.Method) {
    let node = context.node
    node.serve(into: &router, method, .write) { call in
      do throws(Failure) {
        let request = try DeleteExecutionRequest(decoding: call.request)
        let header = try context.header(.deleteExecution, call, method)
        ExecutionDeletion(context: context, call: call, run: request.execution, header: header)
          .start()
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  /// The maximum number of executions that one call may requeue.
  static let requeueLimit = 1_000

  /// Apply does not read the store, so the executions are read first, at the leader's applied
  /// index. Apply rejects any that have changed since.
  private func requeue(_ router: inout Router, _ method: Messages.Method) {
    let node = context.node
    node.serve(into: &router, method, .write) { call in
      do throws(Failure) {
        let request = try RequeueExecutionsRequest(decoding: call.request)
        try request.checkDoneSteps()
        try IgnoredFields.check(request)
        if request.selection?.ids.isEmpty != false {
          let (spec, isDryRun) = try OperationRequests.requeue(request)
          return try OperationStart(.requeue, call, method, context).run(spec, isDryRun: isDryRun)
        }
        guard let ids = request.selection?.ids, !ids.isEmpty else {
          throw Failure.field(
            "selection.ids", .fieldInvalid,
            """
            execution IDs are required, because requeuing by filter is unavailable until all \
            nodes are upgraded
            """)
        }
        guard ids.count <= ExecutionService.requeueLimit else {
          throw Failure.field(
            "selection.ids", .fieldInvalid,
            "too many executions (\(ids.count)): the limit is 1000 per request")
        }
        guard request.fingerprints.count <= ExecutionService.requeueLimit,
          request.fingerprints.allSatisfy({ $0.utf8.count <= 32 })
        else {
          throw Failure.field(
            "fingerprints", .fieldInvalid,
            "invalid fingerprints: copy them from a dry run, at most 1000")
        }
        try Checks.json(request.payload, request.contentType, at: "payload")
        let header = try context.header(.requeue, call, method)
        gather(ids[...], [], request, header, call)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  private func gather(
    _ ids: ArraySlice<String>, _ found: [RequeueCandidate], _ request: RequeueExecutionsRequest,
    _ header: CommandHeader, _ call: NodeCall
  ) {
    guard let id = ids.first else {
      return RequeueFilter.apply(of: request, call, context.node) { result in
        switch result {
        case .success(let filter): submit(found, filter, request, header, call)
        case .failure(let failure): context.finish(call, .failure(failure), header)
        }
      }
    }
    let get = GetExecutionRequest(execution: id)
    context.node.query(Query(.requeueSource, get.encoded()), for: call) { answer in
      guard case .success(let bytes) = answer.result else {
        return context.finish(call, answer, header)
      }
      guard var finding = RequeueCandidate(bytes[...]) else {
        return call.fail(
          Failure(
            .dataLoss, .internalError,
            "cannot requeue execution \(id): its stored record is unreadable"),
          at: answer.position)
      }
      if !request.payload.isEmpty {
        let source = finding.source
        finding.source.labels =
          context.node.readMachine { $0.ownLabels(of: source) } ?? source.labels
        finding.source.payload = request.payload
        finding.source.restartsFlow = request.changes(payload: source.payload)
        finding.source.contentType = request.contentType
      }
      gather(ids.dropFirst(), found + [finding], request, header, call)
    }
  }

  private func submit(
    _ found: [RequeueCandidate], _ filter: RequeueFilter, _ request: RequeueExecutionsRequest,
    _ header: CommandHeader, _ call: NodeCall
  ) {
    let command = ExecutionService.command(found, filter, request)
    // An unedited payload is not validated again, because it was already accepted.
    let jobs = request.payload.isEmpty ? [] : Set(command.sources.map(\.job)).sorted()
    let payload = Payload(bytes: request.payload, contentType: request.contentType)
    func submit(_ body: Bytes) {
      context.submit(
        Command(header, body: body), call, Payloads(payload, for: jobs.map { .id($0) }),
        warnings: filter.warnings(about: request))
    }
    guard request.keepDefinition else { return submit(command.encoded()) }
    context.node.query(Query(.keptDefinitions, command.encoded()), for: call) { answer in
      guard case .success(let body) = answer.result else {
        return context.finish(call, answer, header)
      }
      submit(body)
    }
  }

  private static func command(
    _ found: [RequeueCandidate], _ filter: RequeueFilter, _ request: RequeueExecutionsRequest
  ) -> RequeueCommand {
    var command = RequeueCommand(sources: [])
    var options = RequeueCommand.Options(
      isDryRun: request.validateOnly, keepsDefinition: request.keepDefinition)
    (options.fromStep, options.fingerprints) = (request.fromStep, request.fingerprints)
    (options.doneSteps, options.note) = (request.doneSteps, request.note)
    for finding in found {
      if request.failedOnly && !finding.hasFailed || !filter.keeps(finding.source.execution) {
        options.leftOut.append(
          RequeueCommand.Options.SkippedExecution(
            execution: finding.source.execution, state: finding.state))
      } else {
        command.sources.append(finding.source)
        options.origins.append(
          RequeueCommand.Options.Origin(jobVersion: finding.jobVersion, before: finding.before))
      }
    }
    command.options = options
    return command
  }
}

extension RequeueExecutionsRequest {
  /// Apply checks that the steps exist and have failed. A dry run needs no note.
  func checkDoneSteps() throws(Failure) {
    guard !doneSteps.isEmpty else {
      return try require(note.isEmpty, "note", "a note requires a step that is treated as done")
    }
    try require(
      selection?.ids.isEmpty == false, "done_steps",
      "this option cannot be used with a filter: select the executions by ID instead")
    try require(
      doneSteps.count <= 100, "done_steps", "too many steps (\(doneSteps.count)): the limit is 100")
    try require(
      doneSteps.allSatisfy { (1...1_024).contains($0.utf8.count) }, "done_steps",
      "invalid step: use a path of 1 to 1024 bytes, such as check or deploy/check")
    try require(
      validateOnly || !note.allSatisfy(\.isWhitespace), "note",
      "a note is required: say why the failed step counts as done")
    try require(
      note.utf8.count <= 1_024, "note",
      "the note is too long (\(note.utf8.count) bytes): the limit is 1024")
  }

  /// JSON payloads are compared by value, so that reformatting one does not restart a flow.
  fileprivate func changes(payload old: Bytes) -> Bool {
    guard payload != old else { return false }
    guard contentType.isEmpty || contentType == "application/json",
      let before = try? JSON(parsing: old), let after = try? JSON(parsing: payload)
    else { return true }
    return before.canonicalForm != after.canonicalForm
  }
}
