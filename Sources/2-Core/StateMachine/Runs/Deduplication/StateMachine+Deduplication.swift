import Definitions
package import Messages
import Units

/// The result of deduplicating a request for an execution.
package struct DedupDecision {
  /// The progress of the newest execution with the same key.
  enum Stage {
    case replaceable
    /// The execution has not started, but its payload cannot be replaced, because it belongs to a
    /// scheduled run, a requeue, a parent with children or a pending batch, or because it runs on other
    /// hosts than the request asks for.
    case fixed
    /// The execution has started or has been approved.
    case started
  }

  package var disposition = EnqueueResponse.Disposition.created
  /// The existing execution that has the same key as the request.
  var other = RecordID.none
  var isRefused = false
  /// The length of the throttle window that the new execution opens.
  var window = TimeSpan.zero

  package var creates: Bool { disposition == .created || disposition == .after }
  var replaces: Bool { disposition == .replaced || disposition == .debounced }

  static func disposition(
    of new: NewExecution, _ conflict: Deduplication.Conflict, meeting stage: Stage
  ) -> EnqueueResponse.Disposition {
    guard conflict == .replace || conflict == .after || conflict == .debounce else { return .kept }
    if stage == .started { return conflict == .replace ? .kept : .after }
    // Scheduled runs must not pile up behind a waiting execution.
    if new.schedule != .none { return .kept }
    if stage == .fixed || new.hasChildren { return .after }
    return conflict == .debounce ? .debounced : .replaced
  }
}

extension NewExecution {
  var hasChildren: Bool { options.flow?.plan.isEmpty == false }

  /// Returns whether the request has the same required placement and target as that of `live` had.
  func asksForSameHosts(as live: LiveExecution) -> Bool {
    placement?.required?.text == live.placement?.required?.text
      && options.flow?.target == live.options.flow?.asRequested.target
  }
}

extension StateMachine {
  /// Sets the key of `new` and decides what to do with it, without changing the state.
  @inline(__always)
  func deduplicate(_ new: inout NewExecution) -> DedupDecision {
    guard !new.dedupKey.isEmpty || !new.options.isEmpty || hasRequestRules(new.job),
      let rule = resolveDedupKey(of: &new)
    else { return DedupDecision() }
    return decision(about: new, under: rule)
  }

  func decision(about new: NewExecution, under rule: Deduplication) -> DedupDecision {
    let key = dedupHash(new.job, new.dedupKey)
    let throttle = rule.conflict == .throttle ? rule.window ?? .zero : .zero
    if throttle > .zero, let opener = throttles.opener(of: key, at: time) {
      return DedupDecision(disposition: .throttled, other: opener)
    }
    guard let newest = successors[key]?.last ?? dedup[key] else {
      return DedupDecision(window: throttle)
    }
    // The holder has ended and only waits for its parts to stop, so it cannot stand in for the request.
    if flows[newest]?.isEnding == true {
      return DedupDecision(disposition: .after, other: newest)
    }
    return DedupDecision(
      disposition: DedupDecision.disposition(
        of: new, rule.conflict, meeting: stage(of: newest, for: new)),
      other: newest, isRefused: rule.conflict == .refuse)
  }

  private func stage(of id: RecordID, for new: NewExecution) -> DedupDecision.Stage {
    guard let slot = executions.slot(of: id) else { return .fixed }
    let live = executions[slot]
    if live.attempt > 0 || hasBegunFlow(id) || live.options.approval?.decision == .approved {
      return .started
    }
    let isFixed =
      live.schedule != .none || live.requeuedFrom != .none || flows[id]?.source.kind == .children
      || version.follows(settled: .replacementNeedsSameHosts) && !new.asksForSameHosts(as: live)
    return isFixed ? .fixed : .replaceable
  }

  /// Carries out a decision, and returns the id of the execution that represents `new`.
  @inline(__always)
  mutating func carryOut(
    _ decision: DedupDecision, for new: consuming NewExecution, _ output: inout ApplyOutput
  ) -> RecordID {
    guard decision.creates else {
      if decision.replaces { replacePayload(as: decision, by: new, &output) }
      return decision.other
    }
    guard decision.window > .zero else { return createExecution(new, &output) }
    let key = dedupHash(new.job, new.dedupKey)
    let id = createExecution(new, &output)
    throttles.open(key, by: id, until: time + decision.window, &output)
    return id
  }

  /// Replaces the payload of a waiting execution. Apply cannot read the creation record, so it
  /// writes a new one. Fields that are not in memory, such as the labels and the creator, come from
  /// `new`.
  mutating func replacePayload(
    as decision: DedupDecision, by new: NewExecution, _ output: inout ApplyOutput
  ) {
    let id = decision.other
    guard let slot = executions.slot(of: id) else { return }
    var (live, new) = (executions[slot], new)
    replaceFlowPayload(id, by: new, &output)
    if jobs[job: live.job].limits != nil {
      live.options.limits = limitOptions(live.options.limits, job: live.job, payload: new.payload)
    }
    if decision.disposition == .debounced { postpone(&live, for: &new) }
    if tracksAllRequesters {
      collectRequesters(of: &new)
      live.options.requesters = live.options.requesters.addingRequesters(new.options.requesters)
    }
    reviseApproval(of: &live, by: new.principal)
    if live.options.runner != new.principal { live.options.runner = nil }
    live.labelHashes = indexLabels(of: &new, id, version: live.version, &output)
    let hadOwnRecord =
      live.footprint.map { $0.payloadBytes > NewExecutionRecord.inlineLimit } ?? true
    live.footprint?.payloadBytes = UInt32(new.payload.count)
    executions[slot].carriedTime = new.carriedTime
    if live.values != .zero {
      schedules.removeRun(live)
      executions[slot].values = valuesHash(of: new)
      schedules.addRun(executions[slot])
    }
    store(replaced: live, at: slot, &output)

    var creation = creationRecord(of: live, new)
    if new.payload.count > NewExecutionRecord.inlineLimit {
      output.put(Keys.key(.payload, id), new.payload)
    } else {
      creation.payload = new.payload
      if hadOwnRecord { output.delete(Keys.key(.payload, id)) }
    }
    var record = RecordWriter()
    creation.writeHead(to: &record)
    creation.writeTail(to: &record, labels: new.encodedLabels)
    output.put(Keys.key(.creation, jobs[job: live.job].id.rawValue, id.rawValue), record.bytes)
  }

  /// Stores the replaced execution. Avoids touching indexes and timers where possible, because each
  /// replacement would otherwise add another valid timer.
  private mutating func store(
    replaced live: LiveExecution, at slot: Int32, _ output: inout ApplyOutput
  ) {
    let before = executions[slot]
    (executions[slot].footprint, executions[slot].labelHashes) = (live.footprint, live.labelHashes)
    executions.refreshLabels(of: slot)
    if (live.due, live.notBefore, live.startBy) == (before.due, before.notBefore, before.startBy),
      // Compare gates instead of keys, because keys that are equal as strings can have different
      // bytes, and therefore different gates.
      keyGates(of: live).map(\.id) == keyGates(of: before).map(\.id)
    {
      executions[slot].options = live.options
      putLive(slot, &output)
      output.leaderEffects.append(.changed(execution: live.id))
    } else {
      changeWaiting(slot, &output) {
        ($0.due, $0.notBefore, $0.startBy) = (live.due, live.notBefore, live.startBy)
        $0.options = live.options
      }
    }
    if live.options.attempts?.nextLimit != before.options.attempts?.nextLimit {
      setLimitTimer(slot)
    }
    if live.approvalEnd != before.approvalEnd { setApprovalTimer(slot) }
  }

  /// Postpones a debounced execution together with its deadlines. Otherwise a long burst of
  /// requests would make it expire.
  private func postpone(_ live: inout LiveExecution, for new: inout NewExecution) {
    let due = new.notBefore ?? time
    if let end = live.options.approval?.expireTime {
      let delay = max(.zero, due - max(live.due, live.created))
      live.options.approval?.expireTime = end + delay
    }
    (live.due, live.notBefore, live.startBy) = (due, due, new.startBy)
    let startWithin = jobs[version: live.version].definition.startWithin
    if new.startBy == .epoch, startWithin > .zero { live.startBy = due + startWithin }
    setTimeLimits(of: &live, &new)
    live.options.attempts = new.options.attempts
  }

  private func creationRecord(of live: LiveExecution, _ new: NewExecution) -> NewExecutionRecord {
    var record = NewExecutionRecord()
    (record.jobName, record.version) = (
      jobs[job: live.job].name, jobs[version: live.version].number
    )
    (record.queue, record.priority) = (queues[live.queue].name, live.priority)
    record.hasOwnQueue = live.queue != jobs[version: live.version].queue
    (record.created, record.due, record.notBefore) = (live.created, live.due, live.notBefore)
    (record.startBy, record.cause, record.root) = (live.startBy, live.cause, live.root)
    (record.placement, record.options) = (live.placement?.requested, live.options)
    record.inherited = new.inherited
    if new.schedule != .none, let due = new.due {
      (record.schedule, record.scheduleName, record.zone) = (
        new.schedule, new.scheduleName, new.zone
      )
      (record.due, record.notBefore, record.standsFor) = (due, due, new.standsFor)
    }
    record.options.approval = nil
    record.options.runner = nil
    (record.origin, record.principal, record.trace) = (new.origin, new.principal, new.trace)
    (record.dedupKey, record.labels, record.contentType) = (
      new.dedupKey, new.labels, new.contentType
    )
    return record
  }
}

/// Among the executions with the same deduplication key, the one with the lowest id holds the key,
/// and the others are BLOCKED. The order therefore follows from the live records and the pending
/// batches, and needs no record of its own.
extension StateMachine {
  /// Returns whether the execution holds the key. A repeated claim changes nothing.
  @discardableResult
  mutating func claim(key: Hash128, for id: RecordID) -> Bool {
    guard let holder = dedup[key], holder != id else {
      dedup[key] = id
      return true
    }
    dedup[key] = min(holder, id)
    if successors[key]?.contains(id) != true {
      successors[key, default: SortedDeque()].insert(max(holder, id))
    }
    return id < holder
  }

  mutating func release(key: Hash128, of id: RecordID, _ output: inout ApplyOutput) {
    guard let next = successors[key]?.first else {
      dedup[key] = nil
      return
    }
    let isHolder = dedup[key] == id
    successors[key]?.remove(isHolder ? next : id)
    if successors[key]?.isEmpty == true { successors[key] = nil }
    guard isHolder else { return }
    dedup[key] = next
    if let slot = executions.slot(of: next) { unblock(slot, from: .predecessor, &output) }
  }

  var dedupLines: [String] {
    throttles.memoryLines + successors.map { "successors \($0.key) \(Array($0.value))" }.sorted()
  }
}
