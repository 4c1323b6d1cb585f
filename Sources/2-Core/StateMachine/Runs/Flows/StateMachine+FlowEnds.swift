import Definitions
import Messages
import Units

/// Records the end of executions in their flows. `advanceFlows` acts on these changes later, so
/// `finish` never ends a second execution.
extension StateMachine {
  /// Records an execution's end in its own flow and in its parent's flow.
  mutating func leaveFlows(
    _ live: LiveExecution, _ ended: inout FinishedExecution, result: Bytes,
    _ output: inout ApplyOutput
  ) {
    let state = ended.state
    let error = state == .completed ? "" : Rendering.error(of: ended.last)
    if let flow = flows[live.id] {
      var end = FlowEnd(flow)
      end.failedPart = flow.failedPart(endingWith: ended.reason)
      end.lacksOneHost = end.kind == .hosts && flow.members.count { !$0.isDone } == 1
      endParent(live.id, &ended, with: end, &output)
    }
    guard let options = live.options.flow, let index = options.memberIndex,
      let source = flows[options.parent]?.source
    else { return }
    let exitCode = state == .completed ? 0 : ended.last.exitCode
    let copy = copyResult(
      result, exitCode: exitCode, of: ended, in: options.parent, source, &output)
    let isRejected = lacksApproval(live)
    flows.update(member: index, of: options.parent, &output) {
      $0.end(as: ended, result: copy)
      $0.isRejected = isRejected
      $0.error = error.prefix(bytes: 200)
      $0.hasStarted = live.attempt > 0
      $0.hasFailedCleanup = $0.rule.isCleanup && $0.isFailure
      if options.passesAllValues, source.kind != .children {
        $0.trace.result = StepTrace.hash(result)
      }
    }
    if source.kind == .steps {
      takeLists(from: result, ofStep: options.step, state, in: options.parent, &output)
      takeMatches(from: result, ofStep: index, in: options.parent, &output)
    }
    flows.wake(options.parent, at: time, &output)
  }

  /// Puts the summary of a flow into the record of its parent, and tells the flow to close.
  mutating func endParent(
    _ id: RecordID, _ ended: inout FinishedExecution, with end: FlowEnd, _ output: inout ApplyOutput
  ) {
    ended.flow = Boxed(end)
    if ended.last.number == 0 {
      // An attempt without a number is not stored, but the job's statistics and notifications
      // read these fields.
      (ended.last.started, ended.last.ended) = (end.began == .epoch ? time : end.began, time)
      ended.last.error = ([ended.reason] + end.failed + end.away).joined(separator: " ")
    }
    flows.update(id, &output) { [time, state = ended.state] in
      ($0.parentState, $0.wake) = (state, min($0.wake, time))
      if $0.stage == .queued { ($0.stage, $0.line) = (.waiting, FlowLine()) }
    }
  }

  /// Stores a member's result for the later members of the flow `id`.
  /// - Returns: the number of the copy in the result store, or 0 if there is no copy, and its size.
  mutating func copyResult(
    _ result: Bytes, exitCode: Int32, of ended: FinishedExecution, in id: RecordID,
    _ source: Flow.Source, _ output: inout ApplyOutput
  ) -> (number: UInt64, bytes: Int) {
    let copy = ChildResult(
      error: ended.state == .completed ? "" : ended.last.error, result: result,
      contentType: ended.resultType, exitCode: exitCode
    ).encoded()
    // A top-level fleet run needs no copies of its results, because nothing runs after its hosts.
    let isRead = !copy.isEmpty && (source.kind != .hosts || source.top != id)
    return (isRead ? flows.results.add(copy, for: source.top, &output) : 0, copy.count)
  }

  /// Returns whether an execution ends without the approval that it needed.
  func lacksApproval(_ live: LiveExecution) -> Bool {
    live.options.approval.map { $0.decision != .approved } == true
      && !mutations.contains(.passesRejections)
  }

  /// Keeps the record of a parent that ends while parts of its flow still run or have yet to clean up.
  /// - Returns: true if the parent's key and its place in its schedule are kept until the flow closes.
  mutating func keepEndedParent(
    _ live: LiveExecution, _ state: ExecutionState, _ output: inout ApplyOutput
  ) -> Bool {
    guard let flow = flows[live.id] else { return false }
    let hasCleanup = !remainingCleanup(of: flow, after: state).isEmpty
    return keep(endedParent: live, of: flow, hasCleanup: hasCleanup, &output)
  }

  /// Does the work of `keepEndedParent` that is the same under all rules.
  /// - Parameter hasCleanup: whether the flow may still run cleanup steps.
  mutating func keep(
    endedParent live: LiveExecution, of flow: Flow, hasCleanup: Bool, _ output: inout ApplyOutput
  ) -> Bool {
    guard
      flow.members.contains(where: { $0.status == .open })
        || hasCleanup && !flow.members.allSatisfy(\.isOver)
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
    if !keepsClaims { (parent.dedup, parent.values, parent.schedule) = (.zero, .zero, .none) }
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
    schedules.addRun(parent)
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
    var members = flow.closedMembers
    closeWorkspace(of: id, in: &members)
    let lacksApproval = members.contains(where: \.isRejected) || hasUnreachedApproval(flow, members)
    returnOutputs(of: flow, members, &output)
    hold(HeldLimits(), for: id, &output)
    removeFlow(flow, id, &output)
    let hasSucceeded =
      flow.progress.parentState == .completed && !members.contains(where: \.isFailure)
    // A requeue from a step needs the results of the steps before it.
    let keepsResults = flow.source.hasSteps && members.hasResults
    if !flow.progress.isDeleted {
      let archive = FlowArchive.encode(members, hasSucceeded: hasSucceeded)
      output.put(Keys.key(.flowArchive, id), archive)
    }
    let options = flow.source.options
    if let index = options.memberIndex {
      flows.update(member: index, of: options.parent, &output) {
        ($0.status, $0.inner) = (.ended, members)
        if $0.state != .completed, lacksApproval { $0.isRejected = true }
        // A flow that waits for its retry has planned its steps again, although they have started.
        let hasRepeated = flow.source.kind == .steps && flow.progress.waveStart != .epoch
        $0.hasStarted = $0.hasStarted || hasRepeated || members.contains(where: \.hasStarted)
        $0.hasFailedCleanup = flow.hasFailedCleanup || $0.rule.isCleanup && $0.isFailure
      }
      flows.wake(options.parent, at: time, &output)
    } else if flow.progress.isDeleted || hasSucceeded && !keepsResults {
      flows.results.release(by: id, &output)
    }
  }

  /// Removes a closing flow from memory, and releases its job versions and what its parent has kept.
  mutating func removeFlow(_ flow: Flow, _ id: RecordID, _ output: inout ApplyOutput) {
    let endedParent = parentExecution(of: id)
    flows.remove(id, &output)
    // Followers of the joint log wait for the last part, which may end after the parent.
    output.leaderEffects.append(.changed(execution: id))
    if let endedParent {
      if endedParent.dedup != .zero {
        release(key: endedParent.dedup, of: id, &output)
        startCoalesced(after: endedParent, &output)
      }
      schedules.removeRun(endedParent)
      finishRun(endedParent, flow.progress.parentState, &output)
      startBufferedRuns(of: flow.source.job, after: endedParent, &output)
    }
    release(flow.source.pins, &output)
  }

  /// Returns whether a nested flow has ended before it reached a step that needs approval. Otherwise a
  /// requester could get past that step by cancelling the flow early.
  func hasUnreachedApproval(_ flow: Flow, _ members: [FlowMember]) -> Bool {
    let options = flow.source.options
    guard flow.progress.parentState != .completed, !options.isCommandStep,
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
    if version.follows(settled: .plannedRequeues) { return options }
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

extension Flow {
  /// The members as they are archived, with those that never ran marked as skipped.
  var closedMembers: [FlowMember] {
    var all = progress.hasMembers ? members : source.options.plan
    for index in all.indices where !all[index].isOver { all[index].status = .skipped }
    return all
  }
}

extension FlowMember {
  /// Records the end of the member's execution. A parent remains open until its own flow closes.
  mutating func end(as ended: FinishedExecution, result copy: (number: UInt64, bytes: Int)) {
    status = ended.flow == nil ? .ended : .open
    state = ended.state
    reason = ended.reason
    result = copy.number
    resultBytes = copy.bytes
    awaySince = .epoch
  }
}
