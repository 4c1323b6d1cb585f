import Messages
import Units

extension FlowStep {
  fileprivate var statesUndoes: Bool { undoesNothing || undoesAll || !undoes.isEmpty }
}

extension FlowCheck {
  /// Checks that only cleanup steps declare what they undo, and that they depend on those steps.
  static func undoes(of job: Job, _ path: String) throws(Refusal) {
    guard job.steps.contains(where: \.statesUndoes),
      let flow = FlowDefinition(job)
    else { return }
    let steps = flow.wholeRunSteps
    for (index, step) in job.steps.enumerated() where step.statesUndoes {
      let key = field(path, index, "undoes")
      guard step.isCleanup else { throw .flow(FlowRefusal(.cannotUndo, key, names: [step.name])) }
      if step.undoesNothing, !step.undoes.isEmpty { throw .exclusive(key, other: "undoes_nothing") }
      if step.undoesAll, step.undoesNothing || !step.undoes.isEmpty {
        throw .exclusive(key, other: "undoes_all")
      }
      let before = work(before: step.name, in: steps)
      var seen: Set<String> = []
      for name in step.undoes {
        guard before.contains(name) else {
          throw .flow(FlowRefusal(.cannotUndo, key, names: [step.name, name.prefix(bytes: 255)]))
        }
        guard seen.insert(name).inserted else { throw .givenTwice(key, name: name) }
      }
    }
  }

  /// Returns the ordinary steps that a step needs, directly or not. A step needs only earlier ones.
  private static func work(before name: String, in steps: [FlowStep]) -> Set<String> {
    var (needed, work) = (Set([name]), Set<String>())
    for step in steps.reversed() where needed.contains(step.name) {
      needed.formUnion(step.needs)
      if step.name != name, !step.isCleanup { work.insert(step.name) }
    }
    return work
  }
}
