import Definitions
import Messages
import Units

/// The entry points of the flow engine. Each `…ByRules` method chooses between a method in
/// `Runs/Flows`, where it is documented, and its frozen counterpart. The switches have no `default`,
/// so that a new case of `FlowRules` requires a decision in each of them.
extension StateMachine {
  // MARK: A flow waits and advances

  package func waitReasonByRules(ofFlow slot: Int32) -> Admission.WaitReason? {
    let id = executions[slot].id
    return switch flows[id]?.flowRules {
    case .current, .version11: waitReason(ofFlow: slot)
    case .upToVersion10, nil: waitReasonUpToVersion10(ofFlow: slot)
    }
  }

  mutating func queueFlowByRules(_ slot: Int32, _ output: inout ApplyOutput) {
    let id = executions[slot].id
    switch flows[id]?.flowRules {
    case .current, .version11: queueFlow(slot, &output)
    case .upToVersion10, nil: queueFlowUpToVersion10(slot, &output)
    }
  }

  mutating func advanceByRules(flow id: RecordID, _ budget: inout Int, _ output: inout ApplyOutput)
  {
    switch flows[id]?.flowRules {
    case .current, .version11:
      advance(flow: id, &budget, &output)
      resolveDeadlock(of: id, &output)
    case .upToVersion10: advanceUpToVersion10(flow: id, &budget, &output)
    case nil: break
    }
  }

  mutating func planMembersByRules(
    _ slot: Int32, _ source: Flow.Source, _ budget: inout Int, _ output: inout ApplyOutput
  ) -> String? {
    switch source.options.flowRules {
    case .current, .version11: planMembers(slot, source, &budget, &output)
    case .upToVersion10: planMembersUpToVersion10(slot, source, &budget, &output)
    }
  }

  package func plannedMembersByRules(of slot: Int32, _ source: Flow.Source) -> [FlowMember] {
    switch source.options.flowRules {
    case .current, .version11: plannedMembers(of: slot, source)
    case .upToVersion10: plannedMembersUpToVersion10(of: slot, source)
    }
  }

  mutating func readyMembersByRules(
    of id: RecordID, remaining: [FlowStep.When]? = nil, _ output: inout ApplyOutput
  ) -> [Int] {
    switch flows[id]?.flowRules {
    case .current: readyMembers(of: id, remaining: remaining, &output)
    case .version11: readyMembersInVersion11(of: id, remaining: remaining, &output)
    case .upToVersion10: readyMembersUpToVersion10(of: id, remaining: remaining, &output)
    case nil: []
    }
  }

  // MARK: A run has a site

  mutating func openSiteByRules(of id: RecordID, _ output: inout ApplyOutput) {
    switch flows[id]?.flowRules {
    case .current: openSite(of: id, &output)
    case .version11: openSiteInVersion11(of: id, &output)
    case .upToVersion10, nil: break
    }
  }

  func bindingByRules(of index: Int, in id: RecordID, _ part: FlowOptions) -> RunSite {
    switch part.flowRules {
    case .current: binding(of: index, in: id, part)
    case .version11: bindingInVersion11(of: index, in: id, following: part.siteOwner)
    case .upToVersion10: RunSite()
    }
  }

  func lostHostActionByRules(for slot: Int32, _ index: Int, _ part: FlowOptions) -> LostHostAction {
    switch part.flowRules {
    case .current: lostHostAction(for: slot, index, part)
    case .version11:
      mayMoveInVersion11(index, of: part.parent, following: part.siteOwner) ? .move : .wait
    case .upToVersion10: .wait
    }
  }

  // MARK: A part is prepared and starts

  func planByRules(
    _ member: FlowMember, _ index: Int, _ source: Flow.Source, _ parent: LiveExecution
  ) -> (NewExecution, String)? {
    switch source.options.flowRules {
    case .current: plan(member, index, source, parent)
    case .version11: planInVersion11(member, index, source, parent)
    case .upToVersion10: planUpToVersion10(member, index, source, parent)
    }
  }

  mutating func createMemberByRules(
    _ index: Int, of id: RecordID, needsRoom: Bool, _ output: inout ApplyOutput
  ) -> Int? {
    switch flows[id]?.flowRules {
    case .current: createMember(index, of: id, needsRoom: needsRoom, &output)
    case .version11: createMemberInVersion11(index, of: id, needsRoom: needsRoom, &output)
    case .upToVersion10: createMemberUpToVersion10(index, of: id, needsRoom: needsRoom, &output)
    case nil: nil
    }
  }

  func shareRunByRules(with new: NewExecution, _ options: inout FlowOptions) {
    switch options.flowRules {
    case .current, .version11: shareRun(with: new, &options)
    case .upToVersion10: break
    }
  }

  mutating func noteHostByRules(of slot: Int32, session: Int, _ output: inout ApplyOutput) {
    switch executions[slot].options.flow?.flowRules {
    case .current: noteHost(of: slot, session: session, &output)
    case .version11: noteHostInVersion11(of: slot, session: session, &output)
    case .upToVersion10, nil: break
    }
  }

  func addValuesByRules(for slot: Int32, to grant: inout Grant) {
    switch executions[slot].options.flow?.flowRules {
    case .current: addValues(for: slot, to: &grant)
    case .version11, .upToVersion10: addOutputsInVersion11(for: slot, to: &grant)
    case nil: break
    }
  }

  /// Fills in what an item of the flow `id` gets unless it has values of its own.
  func addValuesByRules(toItem item: inout NewExecution, of id: RecordID) {
    switch flows[id]?.flowRules {
    case .current: _ = addValues(toParametersOf: &item)
    case .version11:
      addParametersInVersion11(ofFlow: id, to: &item)
      _ = addOutputsInVersion11(toParametersOf: &item)
    case .upToVersion10, nil: _ = addOutputsInVersion11(toParametersOf: &item)
    }
  }

  package func resultPageByRules(for slot: Int32, from first: Int? = nil) -> ResultPage? {
    let id = executions[slot].id
    return switch flows[id]?.flowRules ?? executions[slot].options.flowRulesAsPart {
    case .current, .version11: resultPage(for: slot, from: first)
    case .upToVersion10: resultPageUpToVersion10(for: slot, from: first)
    case nil: nil
    }
  }

  // MARK: A flow is stopped

  /// Cancels an execution whose job has been deleted with its module.
  mutating func cancelByRules(deletedWithModule slot: Int32, _ output: inout ApplyOutput) {
    let id = executions[slot].id
    switch flows[id]?.flowRules {
    case .current, .version11: finish(slot, .cancelled, reason: FlowReason.moduleDeleted, &output)
    case .upToVersion10, nil: cancel(slot, .jobDeleted, &output)
    }
  }

  func owesCleanupByRules(_ id: RecordID) -> Bool {
    switch flows[id]?.flowRules {
    case .current, .version11: owesCleanup(id)
    case .upToVersion10, nil: false
    }
  }

  mutating func interceptEndByRules(
    _ slot: Int32, _ state: ExecutionState, _ reason: String, last: AttemptRecord?,
    _ output: inout ApplyOutput
  ) -> Bool {
    let id = executions[slot].id
    return switch flows[id]?.flowRules {
    case .current, .version11: interceptEnd(slot, state, reason, last: last, &output)
    case .upToVersion10, nil: false
    }
  }

  // MARK: An attempt, a part or a parent ends

  mutating func takeListsByRules(
    fromFailedAttempt result: Bytes, of part: FlowOptions, _ output: inout ApplyOutput
  ) {
    switch part.flowRules {
    case .current, .version11:
      takeLists(from: result, ofStep: part.step, .failed, in: part.parent, &output)
    case .upToVersion10: break
    }
  }

  mutating func keepEndedParentByRules(
    _ live: LiveExecution, _ state: ExecutionState, _ output: inout ApplyOutput
  ) -> Bool {
    switch flows[live.id]?.flowRules {
    case .current, .version11: keepEndedParent(live, state, &output)
    case .upToVersion10: keepEndedParentUpToVersion10(live, state, &output)
    case nil: false
    }
  }

  mutating func leaveFlowsByRules(
    _ live: LiveExecution, _ ended: inout FinishedExecution, result: Bytes,
    _ output: inout ApplyOutput
  ) {
    switch flows[live.id]?.flowRules ?? live.options.flowRulesAsPart {
    case .current, .version11: leaveFlows(live, &ended, result: result, &output)
    case .upToVersion10: leaveFlowsUpToVersion10(live, &ended, result: result, &output)
    case nil: break
    }
  }
}
