import Definitions
import Messages
import Units

extension StateMachine {
  // MARK: Enqueue

  /// Converts a request into a planned execution, without changing the state.
  func plan(
    _ request: EnqueueRequest, _ command: Invocation, path: String
  ) throws(Refusal) -> NewExecution {
    var new = NewExecution(job: try job(request.job, "\(path)job"))
    try fill(&new, from: request, command, path: path)
    return new
  }

  @inline(never)
  private func fill(
    _ new: inout NewExecution, from request: EnqueueRequest, _ command: Invocation, path: String
  ) throws(Refusal) {
    guard UInt64(request.payload.count) <= settings.payloadLimit else {
      throw .tooLarge(
        "\(path)payload", bytes: UInt64(request.payload.count), maximum: settings.payloadLimit)
    }
    new.payload = request.payload
    let draft = try ExecutionDraft(request, path)
    if let rule = draft.placement { try executions.placements.checkRoom(for: [rule]) }
    new.apply(draft, at: time)
    if !new.options.isEmpty { try checkDedupRule(of: new, path) }
    if !draft.queue.isEmpty { new.queue = queues.slot(named: draft.queue) }
    setCaller(of: &new, command)
  }

  @inline(never)
  func setCaller(of new: inout NewExecution, _ command: Invocation) {
    if !command.item.principal.isEmpty { new.principal = command.principal }
    if access.isOn { new.isByRunner = mayOnlyRun(new.job, new.principal) }
    if !command.item.trace.isEmpty { new.trace = command.trace }
  }

  func id(_ text: String, _ field: @autoclosure () -> String) throws(Refusal) -> RecordID {
    try Bounds.id(text, field())
  }

  /// Creates the queue that a request names, if it does not exist yet.
  package mutating func resolveQueue(
    of new: NewExecution, named name: String, _ output: inout ApplyOutput
  ) -> NewExecution {
    guard !name.isEmpty, new.queue == nil else { return new }
    var new = new
    new.queue = queue(named: name, &output)
    return new
  }

  /// Returns the live execution that holds a new execution's deduplication key.
  func holder(of new: NewExecution) -> RecordID? {
    new.dedupKey.isEmpty ? nil : dedup[dedupHash(new.job, new.dedupKey)]
  }

  func refuseDuplicate(_ request: EnqueueRequest, _ holder: RecordID) throws(Refusal) {
    guard request.deduplication?.conflict == .refuse else { return }
    throw .duplicateExecution(holder)
  }

  mutating func enqueue(
    _ request: EnqueueRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    var new = try plan(request, command, path: "")
    if request.manual { new.origin = .manual }
    let decision = deduplicate(&new)
    guard decision.creates else {
      try absorb(new, as: decision, isDryRun: request.validateOnly, &output)
      return answer(output) {
        self.response(naming: decision.other, decision.disposition).encoded()
      }
    }
    try checkCreation(of: new, in: request.queue)
    if request.validateOnly { return answer(output) { EnqueueResponse().encoded() } }
    if !request.queue.isEmpty { new = resolveQueue(of: new, named: request.queue, &output) }
    let (job, rule, hasOptions) = (new.job, new.placement, !new.options.isEmpty)
    let id = carryOut(decision, for: consume new, &output)
    if request.manual { noteManualRun(id, of: job, &output) }
    let children = hasOptions ? createChildren(of: id, &output) : []
    guard output.wantsAnswers else { return .success([]) }
    var response = response(naming: id, decision.disposition)
    response.children = children
    if rule != nil || request.target != nil || hasFlow(job: job) {
      response.warnings = warnings(.enqueued(id, job: job, request, rule), output).map(\.message)
    }
    return .success(response.encoded())
  }

  /// Handles a request that creates no execution because its deduplication key is taken.
  mutating func absorb(
    _ new: NewExecution, as decision: DedupDecision, isDryRun: Bool, _ output: inout ApplyOutput
  ) throws(Refusal) {
    delayAnswer(naming: decision.other, &output)
    if decision.isRefused { throw .duplicateExecution(decision.other) }
    // A runner may neither see nor change the run of another principal.
    // The response about an ended run contains only its id.
    let hasEnded = decision.disposition == .throttled && executions.slot(of: decision.other) == nil
    if new.isByRunner, !hasEnded, runner(of: decision.other) != new.principal {
      throw .duplicateExecution(decision.other)
    }
    if decision.replaces, !isDryRun { replacePayload(as: decision, by: new, &output) }
  }

  func checkCreation(of new: NewExecution, in queue: String) throws(Refusal) {
    if access.isOn { try checkEffects(of: new, in: queue, by: .principal(new.principal)) }
    if let refusal = checkCapacity(new.job, queue: new.queue) { throw refusal }
    if !queue.isEmpty && new.queue == nil { try checkLimits(queues: [queue]) }
    guard mayHaveFlow(new) || jobs[job: new.job].limits != nil else { return }
    try checkLimits(of: [new])
    try checkFlows(of: [new])
  }

  /// Builds the response for an execution. The execution that opened a throttle window may already
  /// have ended, and apply does not know its final state.
  func response(naming id: RecordID, _ disposition: EnqueueResponse.Disposition) -> EnqueueResponse
  {
    let unknown: Execution.State = disposition == .throttled ? .unspecified : .pending
    let state = liveState(of: id).map { Rendering.state($0) } ?? unknown
    return EnqueueResponse(execution: id.text, disposition: disposition, state: state)
  }

  func createdResponse(_ id: RecordID) -> EnqueueResponse { response(naming: id, .created) }

  func keptResponse(_ id: RecordID) -> EnqueueResponse { response(naming: id, .kept) }

  // MARK: Existing executions

  mutating func cancelExecution(
    _ request: CancelExecutionRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    try Bounds.check(text: request.reason, "reason")
    let grace = try Bounds.check(span: request.grace, "grace", AttemptCheck.maxGrace)
    let id = try id(request.execution, "execution")
    guard let slot = executions.slot(of: id) else { throw notLive(id, request.execution) }
    let before = view(ofExecution: id, &output)
    cancel(slot, because: request.reason, grace: grace, &output)
    return answer(
      .cancelled(id, before: before, reason: request.reason, principal: command.principal), &output)
  }

  func notLive(_ id: RecordID, _ text: String) -> Refusal {
    if id.index > index || batches.contains(where: { $0.isUncreated(id) }) {
      return .notFound(.execution, name: text)
    }
    return .executionEnded(id)
  }

  /// Deletes an ended execution and everything stored for it. The leader has read its job and its
  /// keys.
  mutating func deleteExecution(
    _ command: RetainCommand, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard !command.executions.isEmpty else {
      throw .executionGone
    }
    for item in command.executions {
      if let slot = executions.slot(of: item.execution) {
        throw .executionLive(item.execution, state: executions[slot].state(at: time))
      }
    }
    for item in command.executions.prefix(RetainCommand.maxExecutions) {
      discard(item.execution, &output)
      deleteRecords(of: item, &output)
    }
    return answer(output) { Empty().encoded() }
  }

  mutating func discardExecutions(
    _ request: DiscardExecutionsRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let selection = request.selection ?? Selection()
    guard selection.filter.isEmpty else {
      throw .unsupportedHere("selection.filter", instead: ["selection.ids"])
    }
    guard (1...RequeueCommand.maximum).contains(selection.ids.count) else {
      throw .outOfRange(
        "selection.ids", value: Int64(selection.ids.count), minimum: 1,
        maximum: Int64(RequeueCommand.maximum))
    }
    var found: [RecordID] = []
    for (index, text) in selection.ids.enumerated() {
      let id = try id(text, "selection.ids[\(index)]")
      guard deadLetters.job(of: id) != nil else { throw .notFound(.deadLetter, name: text) }
      found.append(id)
    }
    if !request.validateOnly { for id in found { dismiss(id, &output) } }
    var operation = Operation(kind: .discard, state: request.validateOnly ? .dryRun : .succeeded)
    operation.total = UInt64(found.count)
    operation.done = request.validateOnly ? 0 : UInt64(found.count)
    operation.createTime = time
    operation.endTime = time
    return answer(output) { operation.encoded() }
  }

  mutating func requeueExecutions(
    _ command: RequeueCommand, _ invocation: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let (created, plans) = try requeue(command, principal: invocation.principal, &output)
    var response = RequeueExecutionsResponse()
    let options = command.options
    for (index, source) in command.sources.enumerated() {
      var item = RequeueExecutionsResponse.Item(execution: source.execution.text)
      if created.indices.contains(index) { item.requeuedAs = created[index].text }
      item.plan = plans[index]
      item.newJobVersion = jobs.slot(of: source.job).map { jobs[job: $0].number } ?? 0
      if let options, options.origins.indices.contains(index) {
        item.oldJobVersion = options.origins[index].jobVersion
        if options.keepsDefinition { item.newJobVersion = item.oldJobVersion }
        item.requeuedBefore = Rendering.text(options.origins[index].before)
      }
      response.items.append(item)
    }
    for left in options?.leftOut ?? [] {
      response.items.append(
        RequeueExecutionsResponse.Item(
          execution: left.execution.text,
          error: ItemError(
            code: UInt32(StatusCode.failedPrecondition.rawValue), reason: "EXECUTION_NOT_FAILED",
            message: """
              the execution ended as \(left.state.name), and the request requeues only failed \
              executions
              """)))
    }
    if options?.isDryRun == true { response.wouldTouch = UInt64(command.sources.count) }
    return answer(output) { response.encoded() }
  }
}
