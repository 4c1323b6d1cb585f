import Definitions
import Messages
import Units

/// Which steps of a run of machine version 11 start, and which values they receive. This code is frozen.
extension StateMachine {
  enum StepVerdict {
    case wait, run, skip
  }

  /// Returns the members that can start now, and marks the steps that can never start as skipped.
  /// - Parameter remaining: if the flow is ending, the kinds of step that may still run.
  mutating func readyMembersInVersion11(
    of id: RecordID, remaining: [FlowStep.When]? = nil, _ output: inout ApplyOutput
  ) -> [Int] {
    guard let source = flows[id]?.source else { return [] }
    // Without cleanup steps and kept steps, the direct needs of a step stand for all its ancestors.
    let usesAncestors =
      source.kind == .steps
      && flows[id]?.members.contains { $0.rule.isCleanup || $0.isKept } == true
    var limit = StateMachine.flowWorkPerEntry + 1
    if let parallel = source.options.fanOut, parallel > 0 {
      limit = min(limit, parallel - (flows[id]?.members.count { $0.status == .open } ?? 0))
    }
    var outcome = usesAncestors ? flows[id]?.outcome : nil
    if remaining != nil, flows[id].map({ hasTimedOut($0, $0.progress.parentState) }) == true {
      outcome = .timeout
    }
    var ready: [Int] = []
    for index in memberIndexes(in: id, where: { $0.status == .planned || $0.status == .held }) {
      guard ready.count < limit else { break }
      switch verdictInVersion11(
        on: index, flows[id]?.members ?? [], source, usesAncestors, remaining, outcome)
      {
      case .wait: continue
      case .skip: flows.update(member: index, of: id, &output) { $0.status = .skipped }
      case .run:
        guard let reason = bypassReasonInVersion11(ofStep: index, of: id) else {
          ready.append(index)
          continue
        }
        flows.update(member: index, of: id, &output) { ($0.status, $0.reason) = (.skipped, reason) }
      }
      flows.wake(id, at: time, &output)
    }
    return ready
  }

  private func verdictInVersion11(
    on index: Int, _ members: [FlowMember], _ source: Flow.Source, _ usesAncestors: Bool,
    _ remaining: [FlowStep.When]?, _ outcome: ExecutionState?
  ) -> StepVerdict {
    let (rule, needs) = (members[index].rule, members[index].needs.map { members[$0] })
    let isDue = needs.allSatisfy(\.isOver)
    // A cleanup step waits for the steps that it needs. If those were skipped early, it could start
    // while the steps before them still run.
    if usesAncestors, !isDue { return .wait }
    if let remaining, !remaining.contains(rule.when) { return .skip }
    let before = usesAncestors ? members.ancestors(of: index).map { members[$0] } : needs
    if usesAncestors {
      // A requeue can keep a step between two steps that run again.
      if !before.allSatisfy(\.isOver) { return .wait }
      if rule.isCleanup, hasNothingToCleanInVersion11(members[index], after: before, outcome) {
        return .skip
      }
    }
    switch rule.when {
    case .always: return .run
    case .failure:
      let failed = before.filter(\.isFailure) + needs.filter { rule.namesNeeds && $0.hasFailed }
      let hasFailed =
        failed.contains { outcome != .cancelled || $0.state != .cancelled }
        || outcome == .timeout && before.contains { !$0.isDone && !$0.rule.isCleanup }
      return hasFailed ? .run : .skip
    default:
      // The success of these steps says nothing about the steps before them.
      for need in members[index].needs
      where source.policy != .ignore
        && (members[need].rule.when == .always || members[need].isKept)
      {
        if members.ancestors(of: need).contains(where: { members[$0].isFailure }) { return .skip }
      }
      let isBlocked =
        before.contains(where: \.isRejected)
        || needs.contains {
          $0.status == .skipped && (!$0.isBypassed || $0.rule.when == .failure)
            || source.policy != .ignore && $0.isFailure
        }
      return isBlocked ? .skip : isDue ? .run : .wait
    }
  }

  /// Returns whether the run was cancelled before any of the steps `before` a cleanup step had started,
  /// or the step that lists the cleanup step's items never started.
  private func hasNothingToCleanInVersion11(
    _ step: FlowMember, after before: [FlowMember], _ outcome: ExecutionState?
  ) -> Bool {
    let started = before.filter { $0.hasStarted || $0.isKept }
    if case .result(let name, _) = FlowStep(forEach: step.rule.forEach).listSource {
      // If a condition has skipped that step, this one is bypassed without blocking later steps.
      return !(started + before.filter(\.isBypassed)).contains { $0.name == name }
    }
    return outcome == .cancelled && started.isEmpty
  }

  /// Returns why a step that is ready to run is unnecessary, or nil if it must run.
  private func bypassReasonInVersion11(ofStep index: Int, of id: RecordID) -> String? {
    guard flows[id]?.source.kind == .steps, let members = flows[id]?.members else { return nil }
    let step = members[index]
    // Such a step would undo other work, such as the previous migration or the lock of another run.
    let undone = undoneStepsInVersion11(of: step, in: id).map { members[$0] }
    if !undone.isEmpty,
      !undone.contains(where: { $0.hasStarted || $0.isKept || $0.hasCompletedWork })
    {
      return FlowReason.nothingToUndo
    }
    return conditionalReasonUpToVersion11(toBypass: step, among: members, of: id)
  }

  /// Returns why a step is unnecessary because of its own condition or those before it, if it is.
  func conditionalReasonUpToVersion11(
    toBypass step: FlowMember, among members: [FlowMember], of id: RecordID
  )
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

  private func undoneStepsInVersion11(of step: FlowMember, in id: RecordID) -> [Int] {
    guard step.rule.isCleanup, let version = parentExecution(of: id)?.version else { return [] }
    let names = jobs[version: version].definition.steps.first { $0.name == step.name }?.undoes ?? []
    return memberIndexes(in: id) { names.contains($0.name) }
  }

  // MARK: Values

  /// Completes a job step's own payload or item with the run's values, for the parameters that both the
  /// step's job and an enclosing flow declare. They would otherwise fall back to the job's defaults.
  func addParametersInVersion11(ofFlow id: RecordID, to new: inout NewExecution) {
    guard let own = new.version.flatMap({ parameters(ofVersion: $0) }),
      let source = flows[id]?.source,
      let given = JobParameters.members(of: new.payload),
      let values = own.values(in: source.payload)
    else { return }
    var (names, id) = ([String](), id)
    while let outer = flows[id]?.source, outer.kind != .children,
      let parent = parentExecution(of: id)
    {
      if outer.kind == .steps { names += parameters(ofVersion: parent.version)?.names ?? [] }
      id = outer.options.parent
    }
    let shared = own.names.filter(names.contains).compactMap { name in
      values.value(named: name).map { JSON.Member(name, $0) }
    }
    if !shared.isEmpty {
      new.payload = Bytes(JSON.object(given.addingMissing(shared)).encoded.utf8)
    }
  }

  private typealias Input = (output: Label, isSafe: Bool, writer: FlowMember)

  /// Returns the outputs that reach a part, in order of precedence. `isSafe` is false for a name such as
  /// PGHOST, with which another job could redirect the part's secrets. No list covers all such names, but
  /// POSIX leaves those in lower case to applications.
  private func inputsInVersion11(of part: FlowOptions, job: String) -> [Input] {
    guard let index = part.memberIndex, let flow = flows[part.parent], flow.source.kind != .children
    else { return [] }
    let (members, outer) = (flow.members, inputsInVersion11(of: flow.source.options, job: job))
    guard flow.source.kind == .steps else { return outer }
    var earlier = members.ancestors(of: index).reversed().filter { !members[$0].outputs.isEmpty }
    // Two steps may write the same name, and a cleanup step must remove what its own step created. If
    // that step failed before it wrote the name, the value of a parallel branch must not take its place.
    let undone = undoneStepsInVersion11(of: members[index], in: part.parent)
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
  func addOutputsInVersion11(toParametersOf new: inout NewExecution) -> Bool {
    guard let part = new.options.flow, !part.isCommandStep, !part.step.isEmpty,
      let slot = new.version, let own = parameters(ofVersion: slot),
      own.values(in: new.payload) != nil, var root = JobParameters.members(of: new.payload)
    else { return true }
    let (job, isEvent) = (jobs[job: new.job].name, JobParameters.isEvent(root))
    let outputs = inputsInVersion11(of: part, job: job).filter(\.isSafe)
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
  func addOutputsInVersion11(for slot: Int32, to grant: inout Grant) {
    guard let options = executions[slot].options.flow else { return }
    grant.collectsOutputs = flows[options.parent]?.source.kind == .steps
    let outputs = inputsInVersion11(of: options, job: grant.jobName)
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
