import Definitions
import Messages
import Units

/// The parts of the rule "Repeats" that are decided while a flow runs. `RequeuePlanner` has the others.
/// Runs from before machine version 12 have none of the marks that these methods act on.
extension StateMachine {
  /// Reopens the kept steps whose inputs have changed.
  /// - Returns: false while the flow waits for the start of a retry.
  @discardableResult
  mutating func prepareSteps(of id: RecordID, _ output: inout ApplyOutput) -> Bool {
    guard flows[id]?.progress.stop == nil, let start = flows[id]?.progress.waveStart else {
      return true
    }
    guard start <= time else {
      flows.wake(id, at: start, &output)
      return false
    }
    for index in memberIndexes(in: id, where: \.awaitsComparison) {
      // After a failure, the comparison is left to the next requeue.
      guard let hasChanged = flows[id].flatMap({ $0.hasChangedInputs(index) }) else { continue }
      if flows[id]?.members[index].trace.mark == .followsList {
        renewList(of: index, in: id, nil, &output)
      }
      flows.update(member: index, of: id, &output) { $0.trace.keptInputs = 0 }
      if hasChanged, !mutations.contains(.keepsStaleSteps) { reopen(index, of: id, &output) }
    }
    return true
  }

  /// Plans the parts of a step again that repeat on a change, and the skips that the step has decided.
  private mutating func reopen(_ index: Int, of id: RecordID, _ output: inout ApplyOutput) {
    guard let member = flows[id]?.members[index], let planner = planner(for: id) else { return }
    let plan =
      member.hasOwnParts ? planner.below(member, changedBy: "").resume(member.inner, from: []) : nil
    guard plan?.doesWork != false else { return }
    replace(index, of: id, by: member.reopened(plan?.members ?? []), &output)
    for other in memberIndexes(in: id, where: { $0.isBypassed || $0.hasList })
    where flows[id]?.members.ancestors(of: other).contains(index) == true {
      guard var later = flows[id]?.members[other] else { continue }
      let isListed = FlowStep(forEach: later.rule.forEach).listStep == member.name
      if later.isBypassed || isListed && later.rule.isCleanup {
        later = later.reopened(isListed ? [] : later.inner.map(\.unstarted))
        if isListed { later.hasList = false }
      } else if isListed, later.trace.mark == .none {
        later.trace.mark = .followsList
      }
      replace(other, of: id, by: later, &output)
    }
  }

  /// Gives a step the list that has been written again. Items that were in the old list keep their work.
  /// - Parameter result: the result that has the list, or nil if an output has it.
  mutating func renewList(
    of index: Int, in id: RecordID, _ result: Bytes?, _ output: inout ApplyOutput
  ) {
    flows.update(member: index, of: id, &output) { $0.trace.mark = .none }
    guard let old = flows[id]?.members[index], let top = flows[id]?.source.top else { return }
    var new = old.unstarted
    new.hasList = false
    if case .result(_, let path) = FlowStep(forEach: old.rule.forEach).listSource {
      guard let result else { return }
      setList(of: &new, at: path, in: result)
    } else {
      setListFromOutput(of: &new, among: flows[id]?.members ?? [])
    }
    guard !new.hasList || new.inner.map(\.input) != old.inner.map(\.input) else { return }
    var earlier = Dictionary(grouping: old.inner.reversed(), by: \.input)
    new.inner = new.inner.map { earlier[$0.input]?.popLast() ?? $0 }
    let growth = [new].size - [old].size
    if !((flows[top]?.progress.size ?? FlowSize()) + growth).fits || !flows.hasRoom(for: growth) {
      (new.inner, new.hasList, new.reason) = ([], false, FlowReason.listTooLong)
    }
    new.trace.keptInputs = new.hasList ? old.trace.keptInputs : 0
    replace(index, of: id, by: new, &output)
  }

  private mutating func replace(
    _ index: Int, of id: RecordID, by new: FlowMember, _ output: inout ApplyOutput
  ) {
    guard let old = flows[id]?.members[index], let top = flows[id]?.source.top else { return }
    flows.update(member: index, of: id, &output) {
      $0 = new
      $0.needs = old.needs
    }
    flows.update(top, &output) { $0.size = $0.size + [new].size - [old].size }
  }

  /// Returns a planner for a live flow, which uses the job versions of its run.
  private func planner(for id: RecordID) -> RequeuePlanner? {
    guard let options = flows[id]?.source.options, let parent = parentExecution(of: id) else {
      return nil
    }
    var planner = RequeuePlanner(
      self, job: jobs[job: parent.job].name, definition(ofFlow: id), options)
    planner.run = id
    planner.liveWorkspace =
      flows[options.hasOwnSite ? id : options.siteOwner]?.progress.site.workspace
    return planner
  }

  /// Returns whether a flow of steps that ends in this state continues instead: with the work that a
  /// requeue has planned after its cleanup, or with a retry of the step that runs it.
  func mayRepeat(_ id: RecordID, after state: ExecutionState) -> Bool {
    guard let flow = flows[id], flow.source.kind == .steps, flow.source.options.endsAsOneRun,
      flow.progress.hasMembers, flow.progress.retries < Flow.Progress.noRetries,
      // The time limit of the flow's own job covers all retries.
      state == .failed
        || state == .timeout && stepDeadline(of: id, flow.source).map({ $0 <= time }) == true,
      flows[flow.source.options.parent]?.progress.stop == nil || isCleanupPart(flow.source.options)
    else { return false }
    if flow.cleansUpFirst { return true }
    // Like a cancelled attempt, a step that an operator has cancelled is not retried.
    return flow.progress.retries < retryingStep(of: flow.source.options)?.retries ?? 0
      && (state == .timeout || flow.members.contains { $0.isFailure && $0.state != .cancelled })
  }

  private func retryingStep(of options: FlowOptions) -> FlowStep? {
    guard let above = flows[options.parent]?.source, above.kind != .children else { return nil }
    guard above.kind == .steps else { return retryingStep(of: above.options) }
    return definition(ofFlow: options.parent).map { $0[step: options.step] }
      .flatMap { $0.retryScope == .commands ? nil : $0 }
  }

  /// Plans the steps of a flow again, as a requeue would. Call this when none of its members is open.
  /// - Returns: false if the flow has to end, because a cleanup step failed or an approval is missing.
  mutating func repeatFlow(_ slot: Int32, _ output: inout ApplyOutput) -> Bool {
    let id = executions[slot].id
    guard let flow = flows[id] else { return false }
    // While cleanup runs first, the other failures are those of the earlier run. A part that lacks a
    // value would fail every requeue.
    let mustEnd =
      flow.cleansUpFirst
      ? flow.members.contains {
        $0.hasFailedCleanup && $0.trace.mark == .cleansUpFirst && !$0.lackedValue
      }
      : flow.members.contains { $0.hasFailedCleanup || $0.isRejected }
    guard !mustEnd else { return false }
    let options = flow.source.options
    guard let plan = planner(for: id)?.resume(flow.closedMembers, from: []) else { return false }
    var members = stepMembers(of: slot, flow.source, after: plan.members)
    for (index, old) in flow.members.enumerated() {
      // As for a retried command, cleanup gets the failed attempt's outputs until a retry replaces them.
      if old.hasFailed, !flow.cleansUpFirst { members[index].outputs = old.outputs }
      flows.update(member: index, of: id, &output) { [member = members[index]] in $0 = member }
    }
    flows.update(flow.source.top, &output) { $0.size = $0.size + members.size - flow.members.size }
    var (backoff, generator) = (
      jobs[version: executions[slot].version].definition.backoff, SeededGenerator(seed: 0)
    )
    backoff.initial = retryingStep(of: options)?.retryDelay ?? backoff.initial
    (backoff.cap, backoff.jitterPercent) = (max(backoff.cap, backoff.initial), 0)
    let retries = flow.progress.retries + (flow.cleansUpFirst ? 0 : 1)
    let start = flow.cleansUpFirst ? time : time + backoff.delay(afterAttempt: retries, &generator)
    flows.update(id, &output) { [time] in
      ($0.stop, $0.retries, $0.waveStart, $0.wake) = (nil, retries, start, time)
    }
    flows.wake(options.parent, at: time, &output)
    return true
  }
}

extension Flow {
  fileprivate var cleansUpFirst: Bool { members.contains { $0.trace.mark == .cleansUpFirst } }

  /// Returns nil unless all the steps before a kept step have had their turn.
  fileprivate func hasChangedInputs(_ index: Int) -> Bool? {
    let before = members.ancestors(of: index).map { members[$0] }
    let isKnown = before.allSatisfy {
      $0.isOver && !$0.awaitsComparison && (source.policy == .ignore || !$0.isFailure)
    }
    let kept = members[index].trace.keptInputs
    return isKnown ? kept != 0 && members.inputs(of: index) != kept : nil
  }
}

extension FlowMember {
  fileprivate var awaitsComparison: Bool { trace.keptInputs != 0 || trace.mark == .followsList }
}

extension [FlowMember] {
  /// Returns a hash of the outputs before a step, and of the results of the steps that it needs.
  func inputs(of index: Int) -> UInt64 {
    var record = RecordWriter()
    func addResults(of member: FlowMember) {
      if member.trace.result != 0 { record.number(member.trace.result) }
      member.inner.forEach(addResults)
    }
    let before = ancestors(of: index).filter { !self[$0].rule.isCleanup }
    // A definition may have reordered its steps since they ran.
    for step in before.sorted(by: {
      self[$0].name.utf8.lexicographicallyPrecedes(self[$1].name.utf8)
    }) {
      if !self[step].outputs.isEmpty {
        record.labels(
          self[step].outputs.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) })
      }
      if self[index].needs.contains(step) { addResults(of: self[step]) }
    }
    return StepTrace.hash(record.bytes + [0])
  }
}
