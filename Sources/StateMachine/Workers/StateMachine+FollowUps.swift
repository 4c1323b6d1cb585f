import Messages
import Units

/// The executions that a completion starts.
extension StateMachine {
  func followUps(_ requests: [EnqueueRequest]) throws(Refusal) -> [FollowUp] {
    guard requests.count <= StateMachine.maxEvents else {
      throw .tooMany("complete.enqueues", count: requests.count, maximum: StateMachine.maxEvents)
    }
    return try requests.enumerated().map { place, request throws(Refusal) in
      var followUp = FollowUp(
        job: request.job, payload: request.payload, contentType: request.contentType,
        dedupKey: request.dedupKey)
      var rest = request
      (rest.job, rest.payload, rest.contentType, rest.dedupKey) = ("", [], "", "")
      guard rest != EnqueueRequest() else { return followUp }
      let path = "complete.enqueues[\(place)]"
      guard version >= .v9 else {
        throw .unsupportedHere(path, instead: ["job", "payload", "content_type", "dedup_key"])
      }
      // Its cause is the completed execution, whose chain bounds what handlers start.
      if !request.causation.isEmpty { throw .meaningless("\(path).causation") }
      if !request.correlation.isEmpty { throw .meaningless("\(path).correlation") }
      if request.validateOnly { throw .meaningless("\(path).validate_only") }
      followUp.draft = try ExecutionDraft(request, "\(path).")
      return followUp
    }
  }

  /// Makes the checks that `refuse(events:followUps:)` leaves.
  func plan(_ followUps: [FollowUp], after execution: LiveExecution) throws(Refusal)
    -> [NewExecution]
  {
    var (planned, created) = ([NewExecution](), [NewExecution]())
    for (index, followUp) in followUps.enumerated() {
      guard let job = jobs.slot(nameOrID: followUp.job) else {
        throw .notFound(.job, name: followUp.job)
      }
      var new = NewExecution(job: job)
      (new.origin, new.payload) = (.followUp, followUp.payload)
      (new.contentType, new.dedupKey) = (followUp.contentType, followUp.dedupKey)
      if let draft = followUp.draft {
        new.apply(draft, at: time)
        new.queue = queues.slot(named: draft.queue)
        try checkDedupRule(of: new, "complete.enqueues[\(index)].")
      }
      (new.cause, new.root, new.chain) = (execution.id, execution.root, execution.chain)
      let decision = deduplicate(&new)
      // The completion frees its own key.
      let isFreed = decision.other == execution.id
      if decision.isRefused, !isFreed { throw .duplicateExecution(decision.other) }
      if decision.creates || isFreed { created.append(new) }
      planned.append(new)
    }
    guard version >= .v9 else { return planned }
    try checkLimits(queues: followUps.map(\.queue))
    try executions.placements.checkRoom(for: created.compactMap(\.placement))
    try checkLimits(of: created)
    try checkFlows(of: created)
    return planned
  }

  /// Returns the execution that stands for the follow-up. Its key is looked up again, because
  /// the report's events and earlier follow-ups may have taken it.
  mutating func start(followUp: NewExecution, in queue: String, _ output: inout ApplyOutput)
    -> RecordID
  {
    var new = followUp
    let decision = deduplicate(&new)
    if decision.creates { new = resolveQueue(of: new, named: queue, &output) }
    return carryOut(decision, for: new, &output)
  }
}
