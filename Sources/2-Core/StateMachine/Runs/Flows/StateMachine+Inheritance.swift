import Definitions
import Messages
import Units

/// Why a step fails before it gets an execution.
struct StepProblem {
  let reason: String
  /// The name of the value that it concerns, followed by the steps that write it, separated by spaces.
  let subject: String

  init(_ reason: String, _ names: [String] = []) {
    (self.reason, subject) = (reason, names.joined(separator: " ").prefix(bytes: 200))
  }
}

/// The rule "Values": a step gets the run's values, then the outputs before it, then its inputs and its
/// own payload. Each reaches the step as a parameter if its job declares one, and else as a variable.
extension StateMachine {
  /// A value that a part may receive. Of several with one name, the first counts.
  private struct Offer {
    enum Origin { case payload, input, output, run }

    var origin: Origin
    var name: String
    /// Nil if the value is missing or ambiguous.
    var value: JSON?
    /// Whether the value becomes a variable, if the job has no such parameter.
    var isVariable = true
    /// Whether the value takes the place of one in the run's payload.
    var overrides = true
    /// Whether the value comes from the part's own job.
    var isOwn = false
    /// The reason why the value must not set a parameter, whose job other people may control.
    var denial: String?
    /// What is wrong with a missing value, and whether that fails even a step that does not use it.
    var problem: StepProblem?
    var isFatal = false
    /// The name without the prefix that `variables` gives to an unsafe one.
    var plainName = ""
    /// Whether the value yields to all others, and to a parameter's default.
    var isLast = false

    /// False for a name such as PGHOST, with which another job could redirect the part's secrets. No list
    /// covers all such names, but POSIX leaves those in lower case to applications.
    var isSafe: Bool { isOwn || name.utf8.allSatisfy { $0 &- UInt8(ascii: "A") >= 26 } }
  }

  /// - Parameter readsRun: whether the part's job has parameters, which any value of the run can fill.
  /// - Parameter subFlows: the jobs of the flows between this part and the step that gets the values.
  private func offers(to part: FlowOptions, job: String, readsRun: Bool, subFlows: [String] = [])
    -> [Offer]
  {
    guard let index = part.memberIndex, let flow = flows[part.parent],
      flow.source.kind != .children,
      let parent = parentExecution(of: part.parent)
    else { return [] }
    let (source, member) = (flow.source, flow.members[index])
    let definition = definition(ofFlow: source.kind == .items ? source.options.parent : part.parent)
    let names = definition?.names[part.step]
    let inherits = definition?.inheritsValues == true
    var (found, last) = ([Offer](), [Offer]())
    let isOwn = jobs[job: parent.job].name == job
    let isItem = source.kind == .items
    if source.kind == .steps
      || isItem && (inherits || !part.isCommandStep) && names?.readsItem != true
    {
      // An item may come from another job, which must not choose the parameters of the flow itself.
      let denial = isItem && part.isCommandStep && access.isOn ? FlowReason.outputDenied : nil
      found += (JobParameters.members(of: member.input) ?? []).map {
        Offer(
          origin: .payload, name: $0.key, value: $0.value, isVariable: inherits,
          isOwn: part.isCommandStep && isOwn && !isItem, denial: denial)
      }
    }
    let inputs = (names?.inputs ?? []).filter {
      ($0.source.field == .item) == (source.kind == .items)
    }
    let declared = source.kind == .steps ? parameters(ofVersion: parent.version) : nil
    if !inputs.isEmpty {
      var scope = scope(of: part.parent, parameters: declared)
      scope.item = part.item
      found += inputs.map { input in
        // An optional parameter without a value is empty, as its variable is.
        let isBlank =
          input.source.field == .params
          || input.source.field == .outputs
            && flow.members.contains {
              $0.name == input.source.step
                && blankOutputs(of: $0, definition, part.parent).contains(
                  input.source.path.key(at: 1))
            }
        let value = scope.value(of: input.source) ?? (isBlank ? .null : nil)
        return Offer(
          origin: .input, name: input.name, value: value, isOwn: part.isCommandStep && isOwn,
          problem: StepProblem(
            FlowReason.outputMissing, [input.name] + [input.source.step].compactMap(\.self)),
          isFatal: true)
      }
    }
    if source.kind == .steps, let definition {
      found += missingOutputs(before: index, in: flow.members, definition, run: part.parent)
      let outputs = outputs(before: index, in: part.parent, definition, job: job, hiding: subFlows)
      (found, last) = (found + outputs.filter { !$0.isLast }, outputs.filter(\.isLast))
      if let declared, readsRun || inherits, let values = declared.values(in: source.payload) {
        found += declared.all.compactMap { one in
          values.value(named: one.name).flatMap { $0 == .null && !readsRun ? nil : $0 }.map {
            Offer(origin: .run, name: one.name, value: $0, isVariable: inherits, isOwn: isOwn)
          }
        }
      }
    }
    let subFlows = subFlows + (source.kind == .steps ? [jobs[job: parent.job].name] : [])
    let outer = offers(to: source.options, job: job, readsRun: readsRun, subFlows: subFlows)
    guard readsRun, flows[source.options.parent]?.source.kind ?? .children == .children else {
      return found + outer + last
    }
    return found + last + undeclaredValues(of: source, parent.version)
  }

  /// Returns the outputs of the steps before a step. In a flow that does not inherit values, those of
  /// sub-flows and items come last, because it was written when they had no effect.
  /// - Parameter hidden: the sub-flows around the receiver. What their earlier runs have returned would
  ///   pass for the outputs of this run's steps.
  private func outputs(
    before index: Int, in id: RecordID, _ definition: FlowDefinition, job: String,
    hiding hidden: [String]
  ) -> [Offer] {
    let stored = flows[id]?.members ?? []
    let ancestors = stored.ancestors(of: index)
    let members = withBlankOutputs(stored, among: ancestors, definition, id)
    let step = definition[step: members[index].name]
    var earlier = ancestors.reversed().filter {
      members[$0].rule.isCommand || !hidden.contains(members[$0].job)
        || step.undoes.contains(members[$0].name)
    }
    // Two steps may write the same name, and a cleanup step must remove what its own step created. If
    // that step failed before it wrote the name, the value of a parallel branch must not take its place.
    let undone = earlier.filter { step.undoes.contains(members[$0].name) }
    if !undone.isEmpty, !undone.contains(where: { members[$0].hasCompleted }) {
      let named = definition.steps.first { $0.name == step.name && members[index].rule.namesNeeds }
      let roots = undone + earlier.filter { named?.needs.contains(members[$0].name) == true }
      let branch = Set(roots + roots.flatMap(members.ancestors))
      earlier.removeAll { !branch.contains($0) && !members[$0].rule.isCleanup }
    }
    let isStrict = definition.hasStrictOutputs && !mutations.contains(.ordersOutputsByFile)
    func isLast(_ index: Int) -> Bool {
      !definition.inheritsValues && !members[index].inner.isEmpty
    }
    let groups = [
      undone.filter { !isLast($0) }, earlier.filter { !isLast($0) }, undone.filter(isLast),
      earlier.filter(isLast),
    ]
    return groups.flatMap { StepOutput.merged(members, among: $0, isStrict: isStrict) }.map { one in
      let writer = members[one.writers[0]]
      // What a sub-flow returns may come from any of its jobs.
      let isOwn = writer.job == job && (writer.rule.isCommand || writer.inner.isEmpty)
      let isBlank =
        one.text == "" && !stored[one.writers[0]].outputs.contains { $0.key == one.name }
      var offer = Offer(
        origin: .output, name: one.name, value: isBlank ? .null : one.text.map(JSON.string),
        overrides: definition.inheritsValues, isOwn: isOwn,
        denial: !access.isOn || writer.rule.isCommand || isOwn ? nil : FlowReason.outputDenied)
      if one.text == nil {
        offer.problem = StepProblem(
          FlowReason.outputAmbiguous, [one.name] + one.writers.sorted().map { members[$0].name })
        // A step that names the output together with its writer has dealt with the conflict.
        offer.isFatal =
          one.isConflict && isStrict && !step.isCleanup
          && !(ancestors + [index]).contains { reader in
            definition.names[members[reader].name]?.namedOutputs.contains(one.name) == true
              && one.writers.allSatisfy(members.ancestors(of: reader).contains)
          }
      }
      offer.isLast = isLast(one.writers[0])
      return offer
    }
  }

  /// Returns the outputs that a step must not take from anywhere else: those that a step which it undoes,
  /// or which is treated as done, has not written.
  private func missingOutputs(
    before index: Int, in members: [FlowMember], _ definition: FlowDefinition, run: RecordID
  ) -> [Offer] {
    let step = definition[step: members[index].name]
    let ancestors = members.ancestors(of: index)
    let undone = ancestors.filter {
      definition.hasStrictOutputs && step.undoes.contains(members[$0].name)
    }
    let excused = ancestors.filter { members[$0].isOrHasExcusedPart && !step.isCleanup }
    return (undone + excused).flatMap { writer -> [Offer] in
      let others = ancestors.filter {
        $0 != writer && undone.contains($0) || members.ancestors(of: $0).contains(writer)
      }
      return unwritten(by: members[writer], of: definition, isStrict: undone.contains(writer), run)
        .subtracting(others.flatMap { members[$0].outputs.map(\.key) }).sorted().map { name in
          Offer(
            origin: .output, name: name, overrides: definition.inheritsValues, isOwn: true,
            problem: StepProblem(FlowReason.outputMissing, [name, members[writer].name]))
        }
    }
  }

  /// Returns all the values in the payload of a top-level flow.
  private func undeclaredValues(of source: Flow.Source, _ version: Int32) -> [Offer] {
    var values = JobParameters.members(of: source.payload) ?? []
    if JobParameters.isEvent(values) {
      values = values.value(named: "payload")?.objectMembers ?? []
    }
    let denial = source.options.hasLimitedSender ? FlowReason.stepNotPermitted : nil
    return values.map {
      Offer(origin: .run, name: $0.key, value: $0.value, isVariable: false, denial: denial)
    }
  }

  // MARK: Parameters

  /// Gives the parameters of a step's job their values. As part of the payload, the values are validated,
  /// and keys and approvers see them.
  func addValues(toParametersOf new: inout NewExecution) -> StepProblem? {
    guard let part = new.options.flow, let slot = new.version else { return nil }
    if let name = deniedProperty(in: new.payload, of: part, slot) {
      return StepProblem(FlowReason.stepNotPermitted, [name])
    }
    let (own, inputs) = (parameters(ofVersion: slot), inputNames(of: part))
    guard own != nil || !inputs.isEmpty, own.map({ $0.values(in: new.payload) != nil }) != false,
      var root = JobParameters.members(of: new.payload)
    else { return nil }
    let offers = offers(to: part, job: jobs[job: new.job].name, readsRun: true)
    let isEvent = JobParameters.isEvent(root)
    let given = isEvent ? root.value(named: "payload")?.objectMembers ?? [] : root
    var (values, problem) = (given, StepProblem?.none)
    // Conditions, lists and handlers read the payload, and must see the same inputs as commands do.
    let takesAnyName =
      !inputs.isEmpty && jobs[version: slot].definition.message.payloadSchema.isEmpty
    for name in inputs
    where own?.names.contains(name) != true && (takesAnyName || given.value(named: name) != nil) {
      guard let offer = offers.first(where: { $0.name == name }), offer.origin == .input,
        let value = offer.value
      else { continue }
      let parsed = value.text.flatMap {
        "[{".utf8.contains($0.utf8.first ?? 0) ? try? JSON(parsing: $0) : nil
      }
      values.set(name, to: parsed ?? value)
    }
    for parameter in own?.all ?? [] {
      let current = given.value(named: parameter.name)
      let candidates = offers.filter {
        $0.name.utf8.elementsEqual(parameter.name.utf8) && ($0.origin != .output || $0.isSafe)
      }
      // Without `inherit_values`, an output only fills a gap.
      let firm = candidates.first { $0.origin != .output || $0.overrides }
      let filler = candidates.first { !$0.isLast || parameter.defaultValue == nil }
      guard let offer = firm ?? (current == nil ? filler : nil) else { continue }
      guard let value = offer.value else {
        if offer.origin == .input || !onlyReports(part) { problem = problem ?? offer.problem }
        continue
      }
      if let reason = offer.denial, !isDeclared(offer, by: part) {
        let isOptional =
          offer.origin == .output
          && (current != nil && isCleanupPart(part) || part.isCommandStep && !offer.overrides)
        if !isOptional { problem = problem ?? StepProblem(reason, [parameter.name]) }
      } else if offer.origin == .output || offer.origin == .input {
        let text = value.plainText
        values.set(
          parameter.name, to: value == .null ? nil : (try? parameter.value(of: text)) ?? value)
      } else {
        values.set(parameter.name, to: value)
      }
    }
    if isEvent { root.set("payload", to: .object(values)) } else { root = values }
    if values != given { new.payload = Bytes(JSON.object(root).encoded.utf8) }
    // Each item is checked later, and may have its own value.
    return part.fanOut == nil ? problem : nil
  }

  /// A step may receive the whole event, and so the values of a schema's other properties too.
  private func deniedProperty(in payload: Bytes, of part: FlowOptions, _ slot: Int32) -> String? {
    guard access.isOn, version.follows(settled: .teams), !part.isCommandStep,
      case let job = jobs[version: slot].definition.message, !job.payloadSchema.isEmpty,
      let root = JobParameters.members(of: payload), JobParameters.isEvent(root),
      let given = root.value(named: "payload")?.objectMembers,
      let schema = try? JSON(parsing: job.payloadSchema),
      let properties = schema.resolvingReference(in: schema)["properties"]?.objectMembers
    else { return nil }
    let handled = parameters(ofVersion: slot)?.names ?? []
    return offers(to: part, job: job.name, readsRun: true).first {
      $0.denial == FlowReason.stepNotPermitted && !handled.contains($0.name)
        && properties.value(named: $0.name) != nil && given.value(named: $0.name) != nil
        && !isDeclared($0, by: part)
    }?.name
  }

  /// Returns the names of the inputs of a step, or of the step to which an item belongs.
  private func inputNames(of part: FlowOptions) -> [String] {
    let id = part.itemNumber > 0 ? flows[part.parent]?.source.options.parent : part.parent
    return id.flatMap { definition(ofFlow: $0)?.names[part.step]?.inputs.map(\.name) } ?? []
  }

  /// Returns whether a part is, or belongs to, a cleanup step that undoes nothing. A message about a
  /// failure must go out whatever values it lacks.
  private func onlyReports(_ part: FlowOptions) -> Bool {
    guard let above = flows[part.parent]?.source, above.kind != .children else { return false }
    return above.kind == .steps
      && definition(ofFlow: part.parent)?[step: part.step].undoesNothing == true
      || onlyReports(above.options)
  }

  /// Returns whether the schema of the run's job has a property for a value of its payload.
  private func isDeclared(_ offer: Offer, by part: FlowOptions) -> Bool {
    guard offer.origin == .run, let top = flows[part.parent]?.source.top,
      let run = parentExecution(of: top)
    else { return false }
    let payload = Bytes(JSON.object([JSON.Member(offer.name, .null)]).encoded.utf8)
    return jobs[version: run.version].definition.undeclaredValue(in: payload) == nil
  }

  // MARK: Variables

  /// Returns for each name that becomes a variable the offer that counts.
  private func variables(among offers: [Offer]) -> [Offer] {
    var seen: Set<String> = []
    return offers.filter(\.isVariable).compactMap { offer in
      var offer = offer
      offer.plainName = offer.name
      if !offer.isSafe { offer.name = "CARILLON_INPUT_" + offer.name }
      return seen.insert(offer.name).inserted ? offer : nil
    }
  }

  /// Returns why a part that runs on a worker would lack a variable.
  func problem(withVariablesOf new: NewExecution) -> StepProblem? {
    guard let part = new.options.flow, let slot = new.version, keepsOutputs(of: part) else {
      return nil
    }
    var job = jobs[version: slot].definition.message
    if part.isCommandStep { job = job.running(step: part.step) }
    let names = CommandNames(job.command)
    var required = names.required
    if job.workspace, isOutsideWorkspace(part), required.contains("CARILLON_WORKSPACE") {
      return StepProblem(FlowReason.noWorkspace)
    }
    let own = parameters(ofVersion: slot)
    let taken = Set(job.variableNames + (own?.names ?? []))
    let offers = variables(among: offers(to: part, job: job.name, readsRun: false))
      .filter { !taken.contains($0.name) }
    if onlyReports(part) { required = [] }
    for offer in offers where offer.value == nil && (offer.isFatal || required.contains(offer.name))
    {
      return offer.problem
    }
    let given = (own?.values(in: new.payload) ?? []).map(\.key).filter(taken.contains)
    required.subtract(job.variableNames + offers.map(\.name) + given)
    for offer in offers where offer.overrides && required.contains(offer.plainName) {
      return StepProblem(FlowReason.outputRenamed, [offer.plainName])
    }
    // A lock must be released even if the step also prints a value that other work has not supplied.
    if !isCleanupPart(part), let problem = unwrittenOutput(among: required, before: part) {
      return problem
    }
    // A launcher's image or host may have variables of its own.
    guard job.launcher.isEmpty, let name = names.external.intersection(required).min(),
      let writer = possibleWriter(before: part)
    else { return nil }
    return StepProblem(FlowReason.outputMissing, [name, writer])
  }

  private func isOutsideWorkspace(_ part: FlowOptions) -> Bool {
    part.isCommandStep && (part.siteOwner == .none || part.sharesOnlyHost)
  }

  /// Adds a part's variables to its environment, which workers of every release pass on. Grants are not
  /// replicated, so this may depend on `VariableName`.
  func addValues(for slot: Int32, to grant: inout Grant) {
    guard let part = executions[slot].options.flow, keepsOutputs(of: part) else { return }
    (grant.collectsOutputs, grant.isOutsideWorkspace) = (true, isOutsideWorkspace(part))
    let offers = offers(to: part, job: grant.jobName, readsRun: false)
    let parameters = parameters(ofVersion: executions[slot].version)?.names ?? []
    if let own = grant.parameterSchemas.first,
      offers.contains(where: {
        $0.origin == .input || $0.origin == .output && parameters.contains($0.name)
      })
    {
      grant.parameterSchemas = [own] + flowParameterSchemas(of: slot, hasAddedValues: true)
    }
    let variables = variables(among: offers)
    guard !variables.isEmpty, var job = try? Job(decoding: grant.resource) else { return }
    let taken = Set(job.variableNames + parameters)
    for one in variables where !taken.contains(one.name) {
      guard let text = one.value?.plainText, !text.utf8.contains(0),
        VariableName.problem(of: one.plainName, kind: "output") == nil
      else { continue }
      job.environment.append(Label(one.name, text))
    }
    grant.resource = job.encoded()
    grant.inheritedValues = inheritedValues(of: part, job: grant.job)
  }

  /// Returns the values of the flows that pass their parameters on to another job. A flow has no attempt
  /// in which they could be validated.
  private func inheritedValues(of part: FlowOptions, job: RecordID) -> [InheritedValues] {
    guard let source = flows[part.parent]?.source, source.kind != .children,
      let parent = parentExecution(of: part.parent)
    else { return [] }
    let outer = inheritedValues(of: source.options, job: job)
    guard source.kind == .steps, source.job != job,
      let declared = parameters(ofVersion: parent.version),
      let definition = definition(ofFlow: part.parent),
      definition.inheritsValues || definition.names[part.step]?.inputs.isEmpty == false
    else { return outer }
    let values = (declared.values(in: source.payload) ?? []).filter {
      declared.names.contains($0.key)
    }
    let own = InheritedValues(
      schema: declared.schema(without: []), values: Bytes(JSON.object(values).encoded.utf8))
    return [own] + outer
  }
}
