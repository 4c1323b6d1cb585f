import Messages
import Units

/// Plans the steps of a flow.
extension StateMachine {
  /// Returns the members for the job's steps. A step keeps its result from the earlier flow if its
  /// definition is unchanged and all the steps that it needs are kept too.
  func stepMembers(of slot: Int32, _ source: Flow.Source) -> [FlowMember] {
    let job = executions[slot].job
    var definition = jobs[version: executions[slot].version].definition.policy.flow?.value
    if !executions[slot].isFixed, jobs[job: job].module != .none,
      let newest = flowDefinition(of: job), !newest.steps.isEmpty
    {
      definition = newest
    }
    let (steps, earlier) = (definition?.steps ?? [], source.options.plan)
    let repeated = stepsToRepeat(steps, after: earlier)
    var (members, indexes) = ([FlowMember](), [String: Int]())
    for step in steps {
      let name = step.runsJob ? step.jobName : jobs[job: job].name
      var member = FlowMember(kind: .steps, name: step.name, job: name, input: step.payload)
      let rule = StepRule(step, namesNeeds: definition?.waitsForAll.contains(step.name) != true)
      let needs = step.needs.compactMap { indexes[$0] }
      if let old = earlier.first(where: { $0.name == step.name }), old.job == member.job,
        old.input == member.input, old.rule == rule, needs.allSatisfy({ members[$0].isKept }),
        !repeated.contains(step.name)
      {
        member = old.repeated
      }
      (member.needs, member.rule) = (needs, rule)
      if case .payload(let path) = step.listSource, !member.hasList {
        setList(of: &member, at: path, in: step.payload.isEmpty ? source.payload : step.payload)
      }
      indexes[step.name] = members.count
      members.append(member)
    }
    return members
  }

  /// Returns the names of the steps that a requeue must run again even if they completed.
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
