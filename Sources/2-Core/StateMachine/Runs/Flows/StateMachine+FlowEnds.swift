import Messages
import Units

/// Records the end of executions in their flows. `advanceFlows` acts on these changes later, so
/// `finish` never ends a second execution.
extension StateMachine {
  /// Records an execution's end in its own flow and in its parent's flow. Called by `finish`.
  mutating func leaveFlows(
    _ live: LiveExecution, _ ended: inout FinishedExecution, result: Bytes,
    _ output: inout ApplyOutput
  ) {
    let (state, reason) = (ended.state, ended.reason)
    let error = state == .completed ? "" : Rendering.error(of: ended.last)
    if var end = flows[live.id].map({ FlowEnd($0) }) {
      if version.follows(.failedPartIsNamed) {
        end.failedPart =
          flows[live.id]?.progress.obstacle
          ?? (FlowReason.isCausedByPart(reason) ? flows[live.id]?.members.firstFailedPart : nil)
      }
      ended.flow = Boxed(end)
      if ended.last.number == 0 {
        // An attempt without a number is not stored, but the job's statistics and notifications
        // read these fields.
        (ended.last.started, ended.last.ended) = (end.began == .epoch ? time : end.began, time)
        ended.last.error = ([reason] + end.failed + end.away).joined(separator: " ")
      }
      flows.update(live.id, &output) { [time] in
        ($0.parentState, $0.wake) = (state, min($0.wake, time))
        if $0.stage == .queued { ($0.stage, $0.line) = (.waiting, FlowLine()) }
      }
    }
    guard let options = live.options.flow, let index = options.memberIndex,
      let source = flows[options.parent]?.source
    else { return }
    let copy = ChildResult(
      error: state == .completed ? "" : ended.last.error, result: result,
      contentType: ended.resultType,
      exitCode: source.isWholeRun && state != .completed ? ended.last.exitCode : 0
    ).encoded()
    // A top-level fleet run needs no copies of its results, because nothing runs after its hosts.
    let isRead = !copy.isEmpty && (source.kind != .hosts || source.top != options.parent)
    let number = isRead ? flows.results.add(copy, for: source.top, &output) : 0
    let isParent = ended.flow != nil
    let keepsError = version.follows(.failedPartIsNamed)
    let isRejected =
      live.options.approval.map { $0.decision != .approved } == true
      && !mutations.contains(.passesRejections)
    flows.update(member: index, of: options.parent, &output) {
      ($0.status, $0.state, $0.reason) = (isParent ? .open : .ended, state, reason)
      ($0.result, $0.resultBytes, $0.awaySince) = (number, copy.count, .epoch)
      if keepsError { ($0.isRejected, $0.error) = (isRejected, error.prefix(bytes: 200)) }
      if source.isWholeRun {
        ($0.hasStarted, $0.hasFailedCleanup) = (live.attempt > 0, $0.rule.isCleanup && $0.isFailure)
      }
    }
    if version.follows(.fanOuts), source.kind == .steps, state == .completed || source.isWholeRun {
      takeLists(from: result, ofStep: options.step, state, in: options.parent, &output)
    }
    if source.kind == .steps {
      takeMatches(from: result, ofStep: index, in: options.parent, &output)
    }
    flows.wake(options.parent, at: time, &output)
  }

  /// Keeps the record of a parent that ends while parts of its flow still run or have yet to clean up.
  /// - Returns: true if the parent's key and its place in its schedule are kept until the flow closes.
  mutating func keepEndedParent(
    _ live: LiveExecution, _ state: ExecutionState, _ output: inout ApplyOutput
  ) -> Bool {
    guard version.follows(.endedRunsCleanUp), let flow = flows[live.id],
      flow.members.contains(where: { $0.status == .open })
        || !remainingCleanup(of: flow, after: state).isEmpty && !flow.members.allSatisfy(\.isOver)
    else { return false }
    var (source, parent) = (flow.source, live)
    let pin = VersionPin(job: source.job, version: jobs[version: live.version].number)
    if source.pins.isEmpty, !source.usesOuterPins {
      source.pins = [pin]
      _ = retain(source.pins)
    }
    // A deleted job gets no further runs, so nothing can be waiting for this one.
    let keepsClaims =
      jobs[job: live.job].deletion.allowsRetries && !mutations.contains(.releasesKeysEarly)
    if !keepsClaims { (parent.dedup, parent.schedule) = (.zero, .none) }
    source.endedParent = Boxed(
      LiveExecution.Decoded(
        execution: parent, job: pin.job, version: pin.version, queue: queues[live.queue].name))
    flows.put(source, of: live.id, &output)
    return keepsClaims
  }

  /// Restores what a flow holds outside the flow table. Returns false if the store is damaged.
  mutating func trackLoadedFlow(_ id: RecordID) -> Bool {
    guard retain(flows[id]?.source.pins ?? []) else { return false }
    guard let parent = flows[id]?.source.endedParent?.value.execution else { return true }
    if parent.dedup != .zero { claim(key: parent.dedup, for: id) }
    if let index = schedules.index(of: parent.schedule) {
      let position = schedules[index].live.lowerBound { $0 < id }
      schedules[index].live.insert(id, at: position)
    } else if parent.schedule != .none {
      schedules.addOrphan(id, of: parent.schedule)
    }
    return true
  }

  /// Ends a completed attempt that has added children. The execution runs again after they have
  /// ended.
  /// - Parameter followUps: the follow-ups in the worker's report, which the caller creates
  ///   afterwards.
  /// - Returns: false if the attempt added no children.
  mutating func waitForChildren(
    _ slot: Int32, _ attempt: AttemptRecord, adding followUps: [NewExecution],
    _ output: inout ApplyOutput
  ) -> Bool {
    guard !flows.isEmpty || !followUps.isEmpty else { return false }
    let id = executions[slot].id
    guard
      flows[id]?.progress.stage == .running
        || followUps.contains(where: { $0.options.flow?.parent == id })
    else { return false }
    if executions[slot].cancelling != nil {
      endCancelled(slot, attempt, &output)
    } else {
      output.insert(Keys.attempt(id, attempt.number), attempt.encoded())
      (executions[slot].lost, executions[slot].startBy) = (0, .epoch)
      returnToQueue(slot, notBefore: time, &output)
    }
    return true
  }

  /// Blocks an execution whose flow is still running. Called by `returnToQueue`.
  mutating func blockForChildren(_ slot: Int32, _ output: inout ApplyOutput) {
    let id = executions[slot].id
    guard flows[id]?.progress.stage == .running else { return }
    executions[slot].blocks.insert(.children)
    flows.wake(id, at: time, &output)
  }

  /// Archives a flow whose parent and members have all ended, and reports its end to the enclosing
  /// flow.
  mutating func closeFlow(_ id: RecordID, _ output: inout ApplyOutput) {
    guard let flow = flows[id] else { return }
    var members = flow.progress.hasMembers ? flow.members : flow.source.options.plan
    for index in members.indices where !members[index].isOver { members[index].status = .skipped }
    closeWorkspace(of: id, in: &members)
    let endedParent = parentExecution(of: id)
    let lacksApproval = members.contains(where: \.isRejected) || hasUnreachedApproval(flow, members)
    hold(HeldLimits(), for: id, &output)
    flows.remove(id, &output)
    // Followers of the joint log wait for the last part, which may end after the parent.
    if version.follows(.jointLogs) { output.leaderEffects.append(.changed(execution: id)) }
    if let endedParent {
      if endedParent.dedup != .zero {
        release(key: endedParent.dedup, of: id, &output)
        startCoalesced(after: endedParent, &output)
      }
      finishRun(endedParent, flow.progress.parentState, &output)
    }
    release(flow.source.pins, &output)
    let hasSucceeded =
      flow.progress.parentState == .completed && !members.contains(where: \.isFailure)
    // A requeue from a step needs the results of the steps before it.
    let keepsResults = flow.source.isWholeRun && flow.source.hasSteps && members.hasResults
    if !flow.progress.isDeleted {
      let archive = FlowArchive.encode(
        members, hasSucceeded: hasSucceeded && flow.source.isWholeRun)
      output.put(Keys.key(.flowArchive, id), archive)
    }
    let options = flow.source.options
    if let index = options.memberIndex {
      let isWholeRun = flows[options.parent]?.source.isWholeRun == true
      flows.update(member: index, of: options.parent, &output) {
        ($0.status, $0.inner) = (.ended, members)
        if $0.state != .completed, lacksApproval { $0.isRejected = true }
        $0.hasStarted = $0.hasStarted || members.contains(where: \.hasStarted)
        $0.hasFailedCleanup =
          flow.hasFailedCleanup || isWholeRun && $0.rule.isCleanup && $0.isFailure
      }
      flows.wake(options.parent, at: time, &output)
    } else if flow.progress.isDeleted || hasSucceeded && !keepsResults {
      flows.results.release(by: id, &output)
    }
  }

  /// Returns whether a nested flow has ended before it reached a step that needs approval. Otherwise a
  /// requester could get past that step by cancelling the flow early.
  private func hasUnreachedApproval(_ flow: Flow, _ members: [FlowMember]) -> Bool {
    let options = flow.source.options
    guard version.follows(.approvalsOfParts), flow.progress.parentState != .completed,
      !options.isCommandStep,
      let outer = parentExecution(of: options.parent), let job = jobs.slot(of: flow.source.job)
    else { return false }
    let skipped = members.filter { $0.status == .skipped && !$0.isBypassed }
    var names = skipped.filter { $0.kind == .steps && !$0.rule.isCommand }.map(\.job)
    func addSteps(of version: Int32) {
      names += jobs[version: version].definition.steps.filter(\.runsJob).map(\.jobName)
    }
    if !flow.progress.hasMembers || flow.source.kind != .steps && !skipped.isEmpty,
      let own = outer.job == job
        ? outer.version : version(ofPart: jobs[job: job].name, in: outer.id)
    {
      addSteps(of: own)
    }
    var seen: Set<Int32> = []
    while let name = names.popLast() {
      guard let found = version(ofPart: name, in: outer.id), seen.insert(found).inserted else {
        continue
      }
      if jobs[version: found].definition.policy.requests?.value.approval != nil { return true }
      addSteps(of: found)
    }
    return false
  }

  /// Deletes the archive and releases the results of a flow. Call it when the records of an ended
  /// parent are deleted.
  mutating func forgetFlow(_ id: RecordID, _ output: inout ApplyOutput) {
    guard flows[id] == nil else { return flows.update(id, &output) { $0.isDeleted = true } }
    output.delete(Keys.key(.flowArchive, id))
    flows.results.release(by: id, &output)
  }

  /// Returns the options with which a requeue resumes the flow of `source` where it stopped.
  func flowOptions(repeating source: RequeueSource) throws(Refusal) -> FlowOptions? {
    let id = source.execution
    var options = source.options.flow ?? FlowOptions()
    guard options.parent == .none else {
      throw .flow(FlowRefusal(.childRequeued, names: [id.text, options.parent.text]))
    }
    let store = flows.results.store(of: id)
    // The leader may have looked for the archive just before it was written.
    guard flows[id] == nil, store == nil || !source.archive.isEmpty else {
      throw .flow(FlowRefusal(.stillEnding, names: [id.text]))
    }
    guard !source.archive.isEmpty else { return source.options.flow }
    guard let members = FlowArchive.decode(source.archive) else { throw .unreadable("selection") }
    // The results were deleted after the leader read the archive. Completed members must not run
    // again unless the user asks for that.
    let isPartial = members.contains {
      $0.isFailure || $0.status == .skipped && !members.hasCleanup
    }
    if store == nil, isPartial, !FlowArchive.hasSucceeded(source.archive) { throw .executionGone }
    // `planRequeue` adds the members.
    if version.follows(.plannedRequeues) { return options }
    if let store, !source.restartsFlow {
      (options.plan, options.store) = (members, store)
    } else {
      options.plan = members.restarted
    }
    guard flows.hasRoom(for: options.plan.size) else {
      throw .flow(FlowRefusal(.memoryFull, limit: FlowTable.maxBytes))
    }
    return options
  }
}

/// Encodes the members of a closed flow, including all their descendants.
enum FlowArchive {
  /// Whether the archive belongs to a whole run that completed without a failed part.
  static func hasSucceeded(_ bytes: Bytes) -> Bool { bytes.first == 2 }

  static func encode(_ members: [FlowMember], hasSucceeded: Bool = false) -> Bytes {
    var record = RecordWriter()
    record.byte(hasSucceeded ? 2 : 1)
    record.members(members)
    return record.bytes
  }

  static func decode(_ bytes: Bytes) -> [FlowMember]? {
    var record = RecordReader(bytes)
    guard (1...2).contains(record.byte()) else { return nil }
    let members = record.members()
    return record.isDamaged ? nil : members
  }
}
