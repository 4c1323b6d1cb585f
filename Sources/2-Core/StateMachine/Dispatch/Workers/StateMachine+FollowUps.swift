import Definitions
import Messages
import Units

/// Creates follow-ups: the executions that a worker enqueues when it completes an attempt.
extension StateMachine {
  func followUps(_ requests: [EnqueueRequest]) throws(Refusal) -> [FollowUp] {
    guard requests.count <= StateMachine.maxEvents else {
      throw .tooMany("complete.enqueues", count: requests.count, maximum: StateMachine.maxEvents)
    }
    return try requests.enumerated().map { index, request throws(Refusal) in
      var followUp = FollowUp(
        job: request.job, payload: request.payload, contentType: request.contentType,
        dedupKey: request.dedupKey)
      var rest = request
      (rest.job, rest.payload, rest.contentType, rest.dedupKey) = ("", [], "", "")
      guard rest != EnqueueRequest() else { return followUp }
      let path = "complete.enqueues[\(index)]"
      // A follow-up's cause is always the completed execution, so that the limits of its chain
      // apply to the executions that handlers start.
      if !request.causation.isEmpty { throw .meaningless("\(path).causation") }
      if !request.correlation.isEmpty { throw .meaningless("\(path).correlation") }
      if request.validateOnly { throw .meaningless("\(path).validate_only") }
      followUp.draft = try ExecutionDraft(request, "\(path).")
      return followUp
    }
  }

  /// Builds the follow-up executions, and makes the checks that `refuse(events:followUps:)` does
  /// not make.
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
      new.otherRequesters = execution.options.requesters
      new.inherited = execution.scheduledTime.map { ExecutionCause(following: $0, at: time) }
      let decision = deduplicate(&new)
      // The completing execution releases its own deduplication key, so a follow-up may take it.
      let isFreed = decision.other == execution.id
      if decision.isRefused, !isFreed { throw .duplicateExecution(decision.other) }
      if decision.creates || isFreed { created.append(new) }
      planned.append(new)
    }
    if access.isOn { try checkEffects(of: planned, followUps, after: execution) }
    try checkLimits(queues: followUps.map(\.queue))
    try executions.placements.checkRoom(for: created.compactMap(\.placement))
    try checkLimits(of: created)
    try checkFlows(of: created)
    return planned
  }

  /// Whether a follow-up may exceed a depth limit, because waiting might never help: the completion may
  /// have more follow-ups than the limit allows, or occupy a slot that the queue needs to get shorter.
  @inline(never)
  func mayExceed(_ limit: UInt64, waiting: Int, _ job: Int32, _ queue: Int32) -> Bool {
    guard let slot = entry.completing, waiting - 1_000_000 < limit else { return false }
    if waiting < limit || executions[slot].queue == queue { return true }
    let kind = jobs.kindName(jobs[job: job].current, queue, nil)
    return sessions.index(of: executions[slot].session).map { mayRun(kind, on: sessions[$0]) }
      == true
  }

  /// Starts a follow-up, and returns the execution that represents it. The deduplication key is
  /// looked up again, because the report's events or an earlier follow-up may have taken it.
  mutating func start(followUp: NewExecution, in queue: String, _ output: inout ApplyOutput)
    -> RecordID
  {
    var new = followUp
    let decision = deduplicate(&new)
    if decision.creates { new = resolveQueue(of: new, named: queue, &output) }
    return carryOut(decision, for: new, &output)
  }
}
