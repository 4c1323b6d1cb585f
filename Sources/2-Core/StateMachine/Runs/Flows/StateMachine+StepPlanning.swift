import Messages
import Units

/// Plans the steps of a flow.
extension StateMachine {
  /// Returns the members for the job's steps.
  /// - Parameter earlier: the members that `RequeuePlanner` has planned, if the run is a requeue.
  func stepMembers(of slot: Int32, _ source: Flow.Source, after earlier: [FlowMember])
    -> [FlowMember]
  {
    let job = executions[slot].job
    var definition = jobs[version: executions[slot].version].definition.policy.flow?.value
    // Queries also show the steps of a run that is not fixed yet, and therefore follows deploys.
    if !executions[slot].isFixed, jobs[job: job].module != .none,
      let newest = flowDefinition(of: job), !newest.steps.isEmpty
    {
      definition = newest
    }
    let steps = definition?.wholeRunSteps ?? []
    var members = definition?.members(for: steps, job: jobs[job: job].name) ?? []
    for (index, step) in steps.enumerated() {
      var member = members[index]
      if let old = earlier.first(where: { $0.name == step.name }), old.isDefined(as: member) {
        member = old
      }
      member.needs = members[index].needs
      setPayloadList(of: &member, step, source)
      members[index] = member
    }
    return members
  }

  /// Gives a planned step its items, if it finds them in its payload.
  func setPayloadList(of member: inout FlowMember, _ step: FlowStep, _ source: Flow.Source) {
    guard case .payload(let path) = step.listSource, !member.hasList, member.status != .skipped
    else { return }
    setList(of: &member, at: path, in: step.payload.isEmpty ? source.payload : step.payload)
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

extension FlowStep {
  fileprivate var statesUndoes: Bool { undoesNothing || undoesAll || !undoes.isEmpty }
}

extension FlowCheck {
  /// Checks that only cleanup steps declare what they undo, and that they depend on those steps.
  static func undoes(of job: Job, _ path: String) throws(Refusal) {
    guard job.steps.contains(where: \.statesUndoes),
      let flow = FlowDefinition(job)
    else { return }
    let members = flow.members(for: flow.wholeRunSteps, job: job.name)
    for (index, step) in job.steps.enumerated() where step.statesUndoes {
      let key = field(path, index, "undoes")
      guard step.isCleanup else { throw .flow(FlowRefusal(.cannotUndo, key, names: [step.name])) }
      if step.undoesNothing, !step.undoes.isEmpty { throw .exclusive(key, other: "undoes_nothing") }
      if step.undoesAll, step.undoesNothing || !step.undoes.isEmpty {
        throw .exclusive(key, other: "undoes_all")
      }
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
