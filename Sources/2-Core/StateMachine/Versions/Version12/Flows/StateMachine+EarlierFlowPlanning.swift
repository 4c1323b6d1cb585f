import Definitions
import Messages
import Units

/// How a run from before machine version 11 turns its plan into members. This code is frozen.
extension StateMachine {
  mutating func planMembersUpToVersion10(
    _ slot: Int32, _ source: Flow.Source, _ budget: inout Int, _ output: inout ApplyOutput
  ) -> String? {
    let members = plannedMembersUpToVersion10(of: slot, source)
    var steps: [FlowMember]?
    if version.follows(settled: .stepsOnHosts), source.hasSteps {
      steps =
        source.kind == .steps ? members : stepMembersUpToVersion10(of: slot, source, after: [])
    }
    if let reason = admit(members, steps: steps, slot, source, &budget, &output) { return reason }
    clearPlan(of: executions[slot].id, &output)
    return nil
  }

  func plannedMembersUpToVersion10(of slot: Int32, _ source: Flow.Source) -> [FlowMember] {
    switch source.kind {
    case .children, .items: return source.options.plan.map(\.repeated)
    case .steps: return stepMembersUpToVersion10(of: slot, source, after: source.options.plan)
    case .hosts:
      let target =
        version.follows(settled: .fixedRuns)
        ? fixedDefinition(of: slot).options?.target : source.options.target
      return hostMembers(for: hostSearch(of: slot), target ?? Target(), after: source.options.plan)
    }
  }

  /// A requeue keeps a step if it is unchanged and all the steps that it needs are kept too.
  private func stepMembersUpToVersion10(
    of slot: Int32, _ source: Flow.Source, after earlier: [FlowMember]
  ) -> [FlowMember] {
    let job = executions[slot].job
    var definition = jobs[version: executions[slot].version].definition.policy.flow?.value
    if !executions[slot].isFixed, jobs[job: job].module != .none,
      let newest = flowDefinition(of: job), !newest.steps.isEmpty
    {
      definition = newest
    }
    let steps = definition?.steps ?? []
    let repeated = stepsToRepeat(steps, after: earlier)
    var members = definition?.members(for: steps, job: jobs[job: job].name) ?? []
    for (index, step) in steps.enumerated() {
      var member = members[index]
      if let old = earlier.first(where: { $0.name == step.name }), old.isDefined(as: member),
        member.needs.allSatisfy({ members[$0].isKept }), !repeated.contains(step.name)
      {
        member = old.repeated
      }
      member.needs = members[index].needs
      setPayloadList(of: &member, step, source)
      members[index] = member
    }
    return members
  }

  /// Returns the names of the steps that a requeue runs again even if they completed.
  private func stepsToRepeat(_ steps: [FlowStep], after earlier: [FlowMember]) -> Set<String> {
    var names: Set<String> = []
    // A cleanup step that ran after a failure may have undone the work of the steps before it.
    for (index, member) in earlier.enumerated()
    where member.rule.isCleanup && member.execution != .none {
      let before = earlier.ancestors(of: index).map { earlier[$0] }
      if before.contains(where: { $0.isFailure || $0.status == .skipped && !$0.rule.isCleanup }) {
        names.formUnion(before.map(\.name))
      }
    }
    // Apply cannot read a stored result, so a step has to produce its list again if it is missing.
    for step in steps where !earlier.isEmpty {
      guard case .result(let source, _) = step.listSource else { continue }
      let old = earlier.first { $0.name == step.name }
      let isUsable =
        old?.hasList == true
        && old?.rule == StepRule(step, namesNeeds: old?.rule.namesNeeds ?? true)
        && old?.input == step.payload && (!step.runsJob || old?.job == step.jobName)
      if !isUsable { names.insert(source) }
    }
    // A step that runs again loses its list, so the same applies to the steps after a repeated one.
    for _ in steps.indices where !names.isEmpty || !earlier.isEmpty {
      let before = names.count
      var runsAgain = names
      for step in steps {
        let isReset = step.needs.contains { need in
          runsAgain.contains(need) || earlier.first { $0.name == need }?.isDone != true
        }
        guard isReset || names.contains(step.name) else { continue }
        runsAgain.insert(step.name)
        if case .result(let source, _) = step.listSource { names.insert(source) }
      }
      if names.count == before { break }
    }
    return names
  }
}
