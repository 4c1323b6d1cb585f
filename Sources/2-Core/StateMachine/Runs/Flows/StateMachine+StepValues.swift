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
    let matches = flow.steps.flatMap { flow.conditions[$0.name]?.matches(result, of: member) ?? [] }
    if !matches.isEmpty { flows.update(member: index, of: id, &output) { $0.matches = matches } }
  }

  /// Returns why a step that is ready to run is unnecessary, or nil if it must run.
  func bypassReason(ofStep index: Int, of id: RecordID) -> String? {
    guard flows[id]?.source.kind == .steps, let members = flows[id]?.members else { return nil }
    let step = members[index]
    // Such a step would undo other work, such as the previous migration or the lock of another run.
    let undone = undoneSteps(of: step, in: id).map { members[$0] }
    if !undone.isEmpty,
      !undone.contains(where: { $0.hasStarted || $0.isKept || $0.hasCompletedWork })
    {
      return FlowReason.nothingToUndo
    }
    return conditionalReason(toBypass: step, among: members, of: id)
  }

  /// Returns why a step is unnecessary because of its own condition or those before it, if it is.
  func conditionalReason(toBypass step: FlowMember, among members: [FlowMember], of id: RecordID)
    -> String?
  {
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

  private func undoneSteps(of step: FlowMember, in id: RecordID) -> [Int] {
    guard step.rule.isCleanup, let version = parentExecution(of: id)?.version else { return [] }
    let names = jobs[version: version].definition.steps.first { $0.name == step.name }?.undoes ?? []
    return memberIndexes(in: id) { names.contains($0.name) }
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

  private typealias Input = (output: Label, isSafe: Bool, writer: FlowMember)

  /// Returns the outputs that reach a part, in order of precedence. `isSafe` is false for a name such as
  /// PGHOST, with which another job could redirect the part's secrets. No list covers all such names, but
  /// POSIX leaves those in lower case to applications.
  private func inputs(of part: FlowOptions, job: String) -> [Input] {
    guard let index = part.memberIndex, let flow = flows[part.parent], flow.source.kind != .children
    else { return [] }
    let (members, outer) = (flow.members, inputs(of: flow.source.options, job: job))
    guard flow.source.kind == .steps else { return outer }
    var earlier = members.ancestors(of: index).reversed().filter { !members[$0].outputs.isEmpty }
    // Two steps may write the same name, and a cleanup step must remove what its own step created. If
    // that step failed before it wrote the name, the value of a parallel branch must not take its place.
    let undone = undoneSteps(of: members[index], in: part.parent)
    if !undone.isEmpty, !members[index].rule.namesNeeds,
      !undone.contains(where: { members[$0].hasCompleted })
    {
      let branch = Set(undone + undone.flatMap(members.ancestors))
      earlier.removeAll { !branch.contains($0) && !members[$0].rule.isCleanup }
    }
    return (earlier.filter(undone.contains) + earlier).map { members[$0] }.flatMap { step in
      step.outputs.map { ($0, step.job == job || $0.key == $0.key.lowercased(), step) }
    } + outer
  }

  /// Gives outputs to the parameters of a step's job that would otherwise get their defaults. As part of
  /// the payload, the values are validated, and keys and approvers see them.
  /// - Returns: false if a value comes from another job, whose editors may have no rights for this one.
  func addOutputs(toParametersOf new: inout NewExecution) -> Bool {
    guard let part = new.options.flow, !part.isCommandStep, !part.step.isEmpty,
      let slot = new.version, let own = parameters(ofVersion: slot),
      own.values(in: new.payload) != nil, var root = JobParameters.members(of: new.payload)
    else { return true }
    let (job, isEvent) = (jobs[job: new.job].name, JobParameters.isEvent(root))
    let outputs = inputs(of: part, job: job).filter(\.isSafe)
    let given = isEvent ? root.value(named: "payload")?.objectMembers ?? [] : root
    var (all, isPermitted) = (given, true)
    for parameter in own.all where given.value(named: parameter.name) == nil {
      guard let input = outputs.first(where: { $0.output.key == parameter.name }) else { continue }
      let text = input.output.value
      if !access.isOn || input.writer.rule.isCommand || input.writer.job == job {
        all.append(JSON.Member(parameter.name, (try? parameter.value(of: text)) ?? .string(text)))
      } else if part.fanOut == nil {  // Each item is checked later, and may have its own value.
        isPermitted = false
      }
    }
    if isEvent { root.set("payload", to: .object(all)) } else { root = all }
    if all.count > given.count { new.payload = Bytes(JSON.object(root).encoded.utf8) }
    return isPermitted
  }

  /// Adds the outputs of all the steps that a part depends on to its environment, which workers of every
  /// release pass on. Grants are not replicated, so this may depend on `VariableName`.
  func addOutputs(for slot: Int32, to grant: inout Grant) {
    guard version.follows(.wholeRuns), let options = executions[slot].options.flow else { return }
    grant.collectsOutputs = flows[options.parent]?.source.kind == .steps
    let outputs = inputs(of: options, job: grant.jobName)
    guard !outputs.isEmpty, var job = try? Job(decoding: grant.resource) else { return }
    let parameters = parameters(ofVersion: executions[slot].version)?.names ?? []
    var taken = Set(job.variableNames + parameters)
    for (one, isSafe, _) in outputs
    where VariableName.problem(of: one.key, kind: "output") == nil {
      let name = isSafe ? one.key : "CARILLON_INPUT_" + one.key
      if taken.insert(name).inserted { job.environment.append(Label(name, one.value)) }
    }
    grant.resource = job.encoded()
  }
}

extension FlowStep {
  private static let outputSearch = TextSearch(outputVariable, ignoresCase: false)

  var mentionsOutputFile: Bool { Self.outputSearch.isFound(in: command) }
}
