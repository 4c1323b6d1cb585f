import Messages
import Units

/// Plans the steps of a flow.
extension StateMachine {
  /// Returns the members for the job's steps. A requeued whole run follows the plan of `RequeuePlanner`.
  /// In earlier runs, a step is kept if it is unchanged and all the steps that it needs are kept too.
  func stepMembers(of slot: Int32, _ source: Flow.Source) -> [FlowMember] {
    let job = executions[slot].job
    var definition = jobs[version: executions[slot].version].definition.policy.flow?.value
    if !executions[slot].isFixed, jobs[job: job].module != .none,
      let newest = flowDefinition(of: job), !newest.steps.isEmpty
    {
      definition = newest
    }
    let steps = (source.isWholeRun ? definition?.wholeRunSteps : definition?.steps) ?? []
    let earlier = source.options.plan
    let repeated = source.isWholeRun ? [] : stepsToRepeat(steps, after: earlier)
    var members = definition?.members(for: steps, job: jobs[job: job].name) ?? []
    for (index, step) in steps.enumerated() {
      var member = members[index]
      if let old = earlier.first(where: { $0.name == step.name }), old.isDefined(as: member) {
        if source.isWholeRun {
          member = old
        } else if member.needs.allSatisfy({ members[$0].isKept }), !repeated.contains(step.name) {
          member = old.repeated
        }
      }
      member.needs = members[index].needs
      if case .payload(let path) = step.listSource, !member.hasList, member.status != .skipped {
        setList(of: &member, at: path, in: step.payload.isEmpty ? source.payload : step.payload)
      }
      members[index] = member
    }
    return members
  }

  /// Returns the names of the steps that a requeue before machine version 11 runs again even if they
  /// completed. This code is frozen.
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

extension FlowDefinition {
  /// Returns a planned member for each of the steps of `job`.
  func members(for steps: [FlowStep], job: String) -> [FlowMember] {
    var indexes: [String: Int] = [:]
    return steps.enumerated().map { index, step in
      var member = FlowMember(
        kind: .steps, name: step.name, job: step.runsJob ? step.jobName : job, input: step.payload)
      member.needs = step.needs.compactMap { indexes[$0] }
      member.rule = StepRule(step, namesNeeds: !waitsForAll.contains(step.name))
      indexes[step.name] = index
      return member
    }
  }
}

extension FlowMember {
  func isDefined(as other: FlowMember) -> Bool {
    job == other.job && input == other.input && rule == other.rule
  }
}

extension FlowCheck {
  /// Checks that only cleanup steps declare what they undo, and that they depend on those steps.
  static func undoes(of job: Job, _ path: String) throws(Refusal) {
    guard job.steps.contains(where: { $0.undoesNothing || !$0.undoes.isEmpty }),
      let flow = FlowDefinition(job)
    else { return }
    let members = flow.members(for: flow.wholeRunSteps, job: job.name)
    for (index, step) in job.steps.enumerated() where step.undoesNothing || !step.undoes.isEmpty {
      let key = field(path, index, "undoes")
      guard step.isCleanup else { throw .flow(FlowRefusal(.cannotUndo, key, names: [step.name])) }
      if step.undoesNothing, !step.undoes.isEmpty { throw .exclusive(key, other: "undoes_nothing") }
      let before = members.firstIndex { $0.name == step.name }.map(members.ancestors) ?? []
      var seen: Set<String> = []
      for name in step.undoes {
        guard before.contains(where: { members[$0].name == name && !members[$0].rule.isCleanup })
        else {
          throw .flow(FlowRefusal(.cannotUndo, key, names: [step.name, name.prefix(bytes: 255)]))
        }
        guard seen.insert(name).inserted else { throw .givenTwice(key, name: name) }
      }
    }
  }
}
