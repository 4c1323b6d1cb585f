import Definitions
import Messages
import Units

extension FlowStep {
  var maySkipAsCleanup: Bool { when == .failure || isCleanup && !condition.isEmpty }

  /// Adds to the step's condition, unless an operator has already copied the result from `upgrade check`.
  fileprivate mutating func require(_ further: String) {
    let (text, end) = (condition.utf8, ") AND (\(further))".utf8)
    var depth = 0
    // The parenthesis at the start must stay open until `end`, or an OR could precede the AND.
    let isEnclosed = text.dropLast(end.count).allSatisfy {
      depth += $0 == UInt8(ascii: "(") ? 1 : $0 == UInt8(ascii: ")") ? -1 : 0
      return depth > 0
    }
    if text.elementsEqual(further.utf8) || isEnclosed && text.suffix(end.count).elementsEqual(end) {
      return
    }
    condition = condition.isEmpty ? further : "(\(condition)) AND (\(further))"
  }
}

extension Job {
  private static let never = "backfill = true AND backfill = false"

  /// Before machine version 13, a step that needed only skipped cleanup steps could be skipped with them.
  /// It would now run after a success, so this states when it ran.
  mutating func keepSkippedSteps() {
    let continues = childPolicy == .continue || childPolicy == .ignore
    var fallbacks: Set<String> = []
    for name in ((try? FlowCheck.ordered(steps)) ?? []).map(\.name) {
      guard let index = steps.firstIndex(where: { $0.name == name }), !steps[index].isCleanup
      else { continue }
      var step = steps[index]
      let needs = steps.filter { step.needs.contains($0.name) }
      guard !needs.isEmpty, needs.allSatisfy(\.maySkipAsCleanup) else { continue }
      let tolerated = steps.filter { other in
        other.allowFailure
          && needs.contains { $0.when == .failure && $0.needs.contains(other.name) }
      }
      let conditions = needs.filter { $0.when == .always }.map { "(\($0.condition))" }
      if conditions.isEmpty,
        continues || !tolerated.isEmpty || !fallbacks.isDisjoint(with: step.needs)
      {
        // The step continues a fallback.
        (step.when, step.undoesNothing) = (.failure, true)
        step.needs += tolerated.map(\.name).filter { !step.needs.contains($0) }
        fallbacks.insert(name)
      } else {
        // Any other failure has ended the run before this step.
        let condition = conditions.isEmpty ? Self.never : conditions.joined(separator: " OR ")
        step.require(condition)
      }
      var changed = self
      changed.steps[index] = step
      if changed.hasValidSteps { self = changed }
    }
  }

  var hasValidSteps: Bool {
    let version = VersionRule.oneSetOfDefaults.since.rawValue
    do {
      try FlowCheck.steps(of: self, "steps")
      try FlowCheck.stepSettings(of: self, "steps", at: version)
      return true
    } catch { return false }
  }
}
