import Definitions
import Messages
import Units

/// Stores the results and outputs of steps for the conditions and the commands of later steps.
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
    guard let source = flows[id]?.source, source.options.passesAllValues else { return }
    var values: [Label] = []
    for condition in flow.steps.compactMap({ flow.conditions[$0.name] }) {
      values.override(with: condition.comparedValues(in: result, ofStep: member.name))
    }
    guard !values.isEmpty, grow(source.top, by: FlowSize(bytes: values.textBytes), &output) else {
      return
    }
    flows.update(member: index, of: id, &output) { $0.trace.resultValues = values }
  }

  /// Returns true for a step without a condition, and nil if its condition lacks an output.
  func conditionHolds(of step: FlowMember, in id: RecordID) -> Bool? {
    guard step.rule.condition != 0, let source = flows[id]?.source,
      let version = parentExecution(of: id)?.version,
      let condition = jobs[version: version].definition.policy.flow?.value.conditions[step.name]
    else { return true }
    let readsParameters = condition.sources.contains { $0.field == .params }
    return condition.holds(
      in: scope(of: id, parameters: readsParameters ? parameters(ofVersion: version) : nil),
      isBackfill: source.cause.backfill != .none, comparesValues: source.options.passesAllValues)
  }

  func scope(of id: RecordID, parameters: JobParameters?) -> ValueScope {
    let payload = flows[id]?.source.payload ?? []
    return ValueScope(
      payload: payload, parameters: parameters?.values(in: payload) ?? [],
      members: flows[id]?.members ?? [])
  }

  // MARK: Outputs

  struct StepOutputs {
    var flow: RecordID
    var index: Int
    var values: [Label]
  }

  /// Validates the outputs in a worker's report. Returns nil if no step can receive them.
  /// - Parameter hasFailed: whether the attempt failed. Cleanup may then need what earlier ones wrote.
  @inline(never)
  func outputs(_ values: [Label], of id: LeaseID, _ field: String, hasFailed: Bool = false)
    throws(Refusal) -> StepOutputs?
  {
    guard let slot = lease(id.execution, id.token, .none),
      let options = executions[slot].options.flow, let index = options.memberIndex,
      let source = flows[options.parent]?.source, keepsOutputs(of: options)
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

  /// Returns whether a part is a step, or an item or a host of one.
  func keepsOutputs(of part: FlowOptions) -> Bool {
    guard let above = flows[part.parent]?.source, above.kind != .children else { return false }
    return above.kind == .steps || part.passesAllValues && keepsOutputs(of: above.options)
  }

  /// Gives the member of a closing flow the outputs that the flow returns: those of its steps, or for
  /// each name the values of its items or hosts, one on each line.
  mutating func returnOutputs(
    of flow: Flow, _ members: [FlowMember], _ output: inout ApplyOutput
  ) {
    let options = flow.source.options
    guard options.passesAllValues, flow.source.kind != .children, keepsOutputs(of: options),
      let index = options.memberIndex
    else { return }
    // The flow's parent has ended, so only its run still knows its definition.
    let definition = version(
      ofPart: flows[options.parent]?.members[index].job ?? "", in: options.parent
    )
    .flatMap { jobs[version: $0].definition.policy.flow?.value }
    let isStrict = definition?.hasStrictOutputs == true && !mutations.contains(.ordersOutputsByFile)
    let all =
      flow.source.kind == .steps
      ? StepOutput.merged(
        withBlankOutputs(members, among: Array(members.indices), definition, options.parent),
        among: members.indices.reversed(),
        isStrict: isStrict
      ).filter { one in
        one.text != "" || members.contains { $0.outputs.contains { $0.key == one.name } }
      } : StepOutput.joined(members)
    var (values, lacking) = ([Label](), [String]())
    for one in all {
      let size = FlowSize(bytes: one.name.utf8.count + (one.text?.utf8.count ?? 0))
      if let text = one.text, size.bytes <= StepOutput.maxReturnedBytes,
        grow(flow.source.top, by: size, &output)
      {
        values.append(Label(one.name, text))
      } else {
        lacking.append(one.name)
      }
    }
    // A sub-flow may have written an output for its own steps, but a command writes only for later ones.
    let isMeantForLaterSteps = members.allSatisfy { $0.kind != .steps && $0.inner.isEmpty }
    flows.update(member: index, of: options.parent, &output) {
      ($0.outputs, $0.trace.unusableOutputs) = (values, lacking)
      $0.trace.ambiguousOutputs =
        isMeantForLaterSteps ? lacking : all.filter(\.isConflict).map(\.name)
    }
  }
}
