import Definitions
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

  /// Returns the definition that a live flow runs.
  func definition(ofFlow id: RecordID) -> FlowDefinition? {
    parentExecution(of: id).flatMap { jobs[version: $0.version].definition.policy.flow?.value }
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

extension JobDefinition {
  /// Returns the step whose command an execution of this definition runs, if it runs one.
  func commandStep(of options: ExecutionOptions) -> FlowStep? {
    guard let flow = options.flow, flow.isCommandStep else { return nil }
    return steps.first { $0.name == flow.step }
  }
}
