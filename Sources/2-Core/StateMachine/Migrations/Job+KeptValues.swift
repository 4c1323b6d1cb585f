import Definitions
import Messages
import Units

extension Job {
  /// Before machine version 13, a parameter hid an output of the same name. The steps after one that
  /// visibly writes such an output now name the parameter in their inputs.
  /// - Parameter jobs: finds the job that a step runs.
  mutating func keepParameters(jobs: (FlowStep) -> Job?) {
    // An output has always filled a parameter that has no value.
    let names = (parameters?.all ?? []).filter { $0.isRequired || $0.defaultValue != nil }.map(
      \.name)
    guard !names.isEmpty else { return }
    let written = steps.map { CommandNames(jobs($0)?.command ?? $0.command).written }
    let earlier = earlierSteps
    var changed = self
    for (index, step) in steps.enumerated() {
      let writers = steps.indices.filter { earlier[step.name]?.contains(steps[$0].name) == true }
      for name in names where writers.contains(where: { written[$0].contains(name) }) {
        guard !step.inputs.contains(where: { $0.key == name }),
          !step.runsJob || jobs(step)?.parameters?.names.contains(name) == true,
          JobParameters.members(of: step.payload)?.value(named: name) == nil
        else { continue }
        changed.steps[index].inputs.append(Label(name, "params.\(name)"))
      }
      changed.steps[index].inputs.sort { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
    }
    if changed.steps != steps, changed.hasValidSteps { self = changed }
  }

  /// Maps each step to the steps that it depends on, directly or not, apart from those for which a
  /// failure step waits only to learn the run's outcome.
  var earlierSteps: [String: Set<String>] {
    (runsInOrder ? steps.inListedOrder : steps.withImpliedNeeds(for: \.needs.isEmpty)).earlierSteps
  }

  /// Whether the flow has two steps of which neither depends on the other.
  var hasBranches: Bool { Set(earlierSteps.values.map(\.count)).count < steps.count }

  /// The failure steps whose needs leave out some of the flow's work. Before machine version 13, a
  /// failure of that work did not start them. Now it does, unless they undo nothing.
  var partialFailureSteps: [FlowStep] {
    guard steps.contains(where: { $0.when == .failure && !$0.needs.isEmpty }) else { return [] }
    let earlier = earlierSteps
    return steps.filter { step in
      step.when == .failure
        && steps.contains { other in
          !other.isCleanup && earlier[step.name]?.contains(other.name) == false
            && earlier[other.name]?.contains(step.name) == false
        }
    }
  }
}

extension [FlowStep] {
  /// Maps each step to the steps that it needs, directly or not.
  var earlierSteps: [String: Set<String>] {
    var earlier: [String: Set<String>] = [:]
    for step in (try? FlowCheck.ordered(self)) ?? [] {
      earlier[step.name] = step.needs.reduce(Set(step.needs)) { $0.union(earlier[$1] ?? []) }
    }
    return earlier
  }
}
