import Messages
import Units

/// Passes the results and outputs of steps to the conditions and the commands of later steps.
extension StateMachine {
  // MARK: Conditions

  /// Evaluates what conditions ask about the result of a step that has ended.
  mutating func takeMatches(
    from result: Bytes, ofStep index: Int, in id: RecordID, _ output: inout ApplyOutput
  ) {
    guard let member = flows[id]?.members[index], let parent = parentExecution(of: id),
      let flow = jobs[version: parent.version].definition.policy.flow?.value
    else { return }
    // These outputs are from a failed attempt. Those of the completed attempt are stored afterwards.
    if member.state == .completed, !member.outputs.isEmpty {
      store(StepOutputs(flow: id, index: index, values: []), &output)
    }
    guard !flow.conditions.isEmpty else { return }
    let matches = flow.steps.compactMap {
      flow.conditions[$0.name]?.match(result, ofStep: member.name)
    }
    if !matches.isEmpty { flows.update(member: index, of: id, &output) { $0.matches = matches } }
  }

  /// Skips a step that is ready to run if a condition rules it out, and returns whether it did.
  mutating func bypass(step index: Int, of id: RecordID, _ output: inout ApplyOutput) -> Bool {
    guard let reason = bypassReason(ofStep: index, of: id) else { return false }
    flows.update(member: index, of: id, &output) { ($0.status, $0.reason) = (.skipped, reason) }
    flows.wake(id, at: time, &output)
    return true
  }

  private func bypassReason(ofStep index: Int, of id: RecordID) -> String? {
    guard flows[id]?.source.kind == .steps, let members = flows[id]?.members else { return nil }
    let step = members[index]
    if step.rule.isCleanup, hasNothingToUndo(step.name, among: members, of: id) {
      return FlowReason.nothingToUndo
    }
    // A cleanup step with nothing to undo does not end a branch.
    let skipped = step.needs.map { members[$0] }
      .filter { $0.isBypassed && $0.reason != FlowReason.nothingToUndo }.map(\.name)
    if !skipped.isEmpty {
      if skipped.count == step.needs.count, !step.rule.isCleanup { return FlowReason.branchSkipped }
      if case .result(let list, _) = FlowStep(forEach: step.rule.forEach).listSource,
        skipped.contains(list)
      {
        return FlowReason.branchSkipped
      }
    }
    return conditionHolds(of: step, in: id) == false ? FlowReason.conditionNotMet : nil
  }

  /// Returns true for a step without a condition, and nil if its condition lacks an output.
  func conditionHolds(of step: FlowMember, in id: RecordID) -> Bool? {
    guard step.rule.condition != 0, let source = flows[id]?.source,
      let version = parentExecution(of: id)?.version,
      let condition = jobs[version: version].definition.policy.flow?.value.conditions[step.name]
    else { return true }
    let payload = source.payload
    let declared = condition[.params].isEmpty ? nil : parameters(ofVersion: version)
    return condition.holds(
      payload: payload, parameters: declared?.values(in: payload) ?? [],
      isBackfill: source.cause.backfill != .none, members: flows[id]?.members ?? [])
  }

  /// Returns whether a cleanup step lists only steps that never started. It would then undo other work,
  /// such as the previous migration or the lock of another run.
  private func hasNothingToUndo(_ name: String, among members: [FlowMember], of id: RecordID)
    -> Bool
  {
    let undone = undoneSteps(of: name, in: id)
    guard flows[id]?.source.isWholeRun == true, !undone.isEmpty else { return false }
    return !members.contains {
      undone.contains($0.name) && ($0.hasStarted || $0.isKept || $0.hasCompletedWork)
    }
  }

  private func undoneSteps(of name: String, in id: RecordID) -> [String] {
    guard let version = parentExecution(of: id)?.version else { return [] }
    return jobs[version: version].definition.steps.first { $0.name == name }?.undoes ?? []
  }

  // MARK: Outputs

  struct StepOutputs {
    var flow: RecordID
    var index: Int
    var values: [Label]
  }

  /// Validates the outputs in a worker's report. Returns nil if the lease is not that of a step.
  /// - Parameter hasFailed: whether the attempt failed. Cleanup may then need what earlier ones wrote.
  @inline(never)
  func outputs(_ values: [Label], of id: LeaseID, _ field: String, hasFailed: Bool = false)
    throws(Refusal) -> StepOutputs?
  {
    guard version.follows(.wholeRuns), let slot = lease(id.execution, id.token, .none),
      let options = executions[slot].options.flow, let index = options.memberIndex,
      let source = flows[options.parent]?.source, source.kind == .steps
    else { return nil }
    // The earlier outputs already count towards the size of the flow.
    let (size, limit) = (FlowSize(bytes: values.textBytes), FlowStep.maxOutputs)
    guard values.count <= limit.count else {
      throw .tooMany(field, count: values.count, maximum: limit.count)
    }
    guard size.bytes <= limit.bytes else {
      throw .textTooLong(field, bytes: size.bytes, maximum: limit.bytes)
    }
    for value in values where !LauncherCheck.isIdentifier(value.key, allowsCapitals: true) {
      throw .badLaunch(field, rule: .variableName, text: value.key)
    }
    guard (size + (flows[source.top]?.progress.size ?? FlowSize())).fits
    else { throw .flow(FlowRefusal(.outputsTooLarge, field, limit: FlowSize.max.bytes)) }
    guard flows.hasRoom(for: size) else { throw .flow(FlowRefusal(.outputsTooLarge, field)) }
    let earlier = hasFailed ? flows[options.parent]?.members[index].outputs ?? [] : []
    let all = earlier.filter { old in !values.contains { $0.key == old.key } } + values
    let fits = all.count <= limit.count && all.textBytes <= limit.bytes
    return StepOutputs(flow: options.parent, index: index, values: fits ? all : values)
  }

  mutating func store(_ outputs: StepOutputs, _ output: inout ApplyOutput) {
    guard let top = flows[outputs.flow]?.source.top else { return }
    let before = flows[outputs.flow]?.members[outputs.index].outputs.textBytes ?? 0
    flows.update(member: outputs.index, of: outputs.flow, &output) { $0.outputs = outputs.values }
    flows.update(top, &output) { $0.size.bytes += outputs.values.textBytes - before }
  }

  /// Adds the outputs of all the steps that a part depends on to its environment, which workers of every
  /// release pass on. Grants are not replicated, so this may depend on `VariableName`.
  func addOutputs(for slot: Int32, to grant: inout Grant) {
    guard version.follows(.wholeRuns), var options = executions[slot].options.flow else { return }
    grant.collectsOutputs = flows[options.parent]?.source.kind == .steps
    var writers: [FlowMember] = []
    while let index = options.memberIndex, let flow = flows[options.parent],
      flow.source.kind != .children
    {
      if flow.source.kind == .steps {
        let earlier = flow.members.ancestors(of: index).filter { !flow.members[$0].outputs.isEmpty }
        let latest = earlier.reversed().map { flow.members[$0] }
        // Two steps may write the same name, and a cleanup step must remove what its own step created.
        let undone = undoneSteps(of: flow.members[index].name, in: options.parent)
        writers += latest.filter { undone.contains($0.name) } + latest
      }
      options = flow.source.options
    }
    guard !writers.isEmpty, var job = try? Job(decoding: grant.resource) else { return }
    let parameters = parameters(ofVersion: executions[slot].version)?.names ?? []
    var taken = Set(job.variableNames + parameters)
    for writer in writers {
      for one in writer.outputs where VariableName.problem(of: one.key, kind: "output") == nil {
        // No list covers every variable such as PGHOST, with which one job could redirect the secrets of
        // another. POSIX leaves the names in lower case to applications.
        let isSafe = writer.job == grant.jobName || one.key == one.key.lowercased()
        let name = isSafe ? one.key : "CARILLON_INPUT_" + one.key
        if taken.insert(name).inserted { job.environment.append(Label(name, one.value)) }
      }
    }
    grant.resource = job.encoded()
  }
}

extension FlowStep {
  private static let outputSearch = TextSearch(outputVariable, ignoresCase: false)

  var mentionsOutputFile: Bool { Self.outputSearch.isFound(in: command) }
}
