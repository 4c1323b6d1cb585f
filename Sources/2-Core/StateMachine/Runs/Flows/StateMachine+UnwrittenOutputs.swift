import Definitions
import Messages
import Units

/// Finds the outputs that a step was to write, and has not written.
extension StateMachine {
  /// Returns a step whose script may have failed to write an output that a part needs. For a cleanup
  /// step, that is failed work that it undoes.
  func possibleWriter(before part: FlowOptions) -> String? {
    guard let index = part.memberIndex, let flow = flows[part.parent], flow.source.kind != .children
    else { return nil }
    guard flow.source.kind == .steps, let definition = definition(ofFlow: part.parent) else {
      return possibleWriter(before: flow.source.options)
    }
    guard definition.hasStrictOutputs else { return nil }
    let undone = definition[step: part.step].undoes
    let steps = flow.members.ancestors(of: index).map { flow.members[$0] }
    if isCleanupPart(part) { return steps.last { $0.hasFailed && undone.contains($0.name) }?.name }
    // The writer may be a step that had no items today.
    func hadNoItems(_ step: FlowMember) -> Bool {
      step.hadEmptyList || !step.hasList && step.inner.contains(where: hadNoItems)
    }
    if steps.contains(where: hadNoItems) { return nil }
    return steps.last { $0.hasCompleted && !$0.hasList }?.name
  }

  /// Returns one of `names` that an earlier step visibly writes, but has not written.
  func unwrittenOutput(among names: Set<String>, before part: FlowOptions) -> StepProblem? {
    guard let index = part.memberIndex, let flow = flows[part.parent], flow.source.kind != .children
    else { return nil }
    if flow.source.kind == .steps, let definition = definition(ofFlow: part.parent) {
      for step in flow.members.ancestors(of: index).reversed().map({ flow.members[$0] }) {
        let unwritten = unwritten(
          by: step, of: definition, isStrict: definition.hasStrictOutputs, part.parent)
        if let name = unwritten.intersection(names).min() {
          return StepProblem(FlowReason.outputMissing, [name, step.name])
        }
      }
    }
    return unwrittenOutput(among: names, before: flow.source.options)
  }

  /// Returns the outputs that a step or its parts visibly write, but have not written.
  /// - Parameter isStrict: false if only the steps that are treated as done count.
  func unwritten(
    by member: FlowMember, of definition: FlowDefinition?, isStrict: Bool, _ run: RecordID
  ) -> Set<String> {
    let counts = isStrict || member.reason == FlowReason.treatedAsDone
    // It is normal that no item of a list has a value.
    guard counts || member.isOrHasExcusedPart, !member.hasCompletedItems else { return [] }
    let slot = member.rule.isCommand ? nil : version(ofPart: member.job, in: run)
    guard let flow = slot.flatMap({ jobs[version: $0].definition.policy.flow?.value }),
      !flow.steps.isEmpty
    else {
      let names =
        slot.map { CommandNames(jobs[version: $0].definition.message.command) }
        ?? definition?.names[member.name]?.command
      return counts ? (names?.written ?? []).subtracting(member.outputs.map(\.key)) : []
    }
    let hasSteps = member.inner.first?.kind == .steps
    let steps = hasSteps ? member.inner : flow.members(for: flow.steps, job: member.job)
    let returned = member.outputs.map(\.key)
    return steps.reduce(into: []) { all, step in
      let names = unwritten(by: step, of: flow, isStrict: counts, run)
      // What another step has written stands, unless this one was still to override it.
      let isPending =
        hasSteps && !step.rule.isCleanup && !step.isBypassed
        && (!step.isDone || step.isOrHasExcusedPart)
      all.formUnion(isPending ? names : names.subtracting(returned))
    }
  }

  /// Returns the outputs that the items of a step or of its sub-flow visibly write, but for which
  /// none had a value.
  func blankOutputs(of step: FlowMember, _ definition: FlowDefinition?, _ run: RecordID)
    -> Set<String>
  {
    guard step.hasCompleted, step.hasList || step.inner.first?.kind == .steps,
      definition?.hasStrictOutputs == true
    else { return [] }
    let written = step.outputs.map(\.key) + step.trace.unusableOutputs
    guard step.hasList else {
      let inner = version(ofPart: step.job, in: run).flatMap {
        jobs[version: $0].definition.policy.flow?.value
      }
      return Set(step.inner.flatMap { blankOutputs(of: $0, inner, run) }).subtracting(written)
    }
    var single = step
    (single.hasList, single.inner) = (false, [])
    return unwritten(by: single, of: definition, isStrict: true, run).subtracting(written)
  }

  /// Makes the blank outputs of some steps empty, so that an earlier value of the same name does not take
  /// their place. They yield to the value of a parallel step.
  func withBlankOutputs(
    _ steps: [FlowMember], among indexes: [Int], _ definition: FlowDefinition?, _ run: RecordID
  ) -> [FlowMember] {
    var all = steps
    for index in indexes {
      let blank = blankOutputs(of: steps[index], definition, run)
      if blank.isEmpty { continue }
      let others = Set(indexes).subtracting(steps.ancestors(of: index))
      let taken = others.flatMap { steps[$0].outputs.map(\.key) }
      all[index].outputs += blank.subtracting(taken).sorted().map { Label($0, "") }
    }
    return all
  }
}

extension FlowMember {
  var isOrHasExcusedPart: Bool {
    reason == FlowReason.treatedAsDone
      || inner.first?.kind == .steps && inner.contains(where: \.isOrHasExcusedPart)
  }

  var hasCompletedItems: Bool { hasList && hasCompleted }
  var hadEmptyList: Bool { hasCompletedItems && inner.isEmpty }
}
