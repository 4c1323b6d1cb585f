internal import Definitions
internal import StateMachine

extension FlowRefusal {
  var sentence: String {
    let first = names.first ?? ""
    return switch rule {
    case .cycle:
      "dependency cycle: \(names.joined(separator: " -> ")); remove one of these dependencies"
    case .unknownStep where names.count == 1:
      "unknown step '\(first)': there are no steps at this level"
    case .unknownStep:
      "unknown step '\(first)': the steps are \(names.dropFirst().joined(separator: ", "))"
    case .badCondition: "invalid condition '\(first)': \(Self.problem(ofCondition: first))"
    case .unknownParameter where names.count == 1:
      "unknown parameter '\(first)': the job has no parameters, so use payload.\(first) instead"
    case .unknownParameter:
      "unknown parameter '\(first)': the parameters are \(names.dropFirst().joined(separator: ", "))"
    case .laterStep:
      """
      step '\(first)' does not run before step '\(names.last ?? "")': a step can read only from the \
      steps that it needs, directly or indirectly
      """
    case .valueOfFanOut:
      """
      step '\(first)' runs once for each item, so it has no single value: search its outputs, as \
      in outputs.STEP.NAME:TEXT, or add a step that collects the values of its items
      """
    case .tooManyResults:
      "a condition can test the results of at most \(limit) steps: add a step that combines them"
    case .needsCommand:
      "only a step with a command can have this setting: set it on job '\(first)' instead"
    case .outputsTooLarge where limit == 0:
      "unfinished flows have left no memory for the step's outputs: run it again once some have ended"
    case .outputsTooLarge:
      "the run's outputs and items exceed \(limit >> 20) MiB in total: pass large values in files"
    case .tooDeep:
      """
      the flow is nested more than \(limit) levels deep at '\(first)': flatten it, or raise the \
      flow_depth setting
      """
    case .takesNoChildren:
      """
      job '\(first)' has steps or runs on several hosts, so a request cannot add \
      \(field.hasSuffix("target") ? "a target" : "children") to it: make the job a step or a child \
      of another job instead
      """
    case .childRequeued:
      """
      execution \(first) is a child of \(names.last ?? "") and cannot be requeued by itself: \
      requeue the flow's top-level execution, which repeats only the parts that did not complete
      """
    case .cannotUndo where names.count == 1:
      "step '\(first)' is not a cleanup step: set its 'when' to failure or always, or remove 'undoes'"
    case .cannotUndo:
      "step '\(first)' cannot undo '\(names.last ?? "")': name an ordinary step that it depends on"
    case .badInput:
      """
      invalid source '\(names.last ?? "")' for input '\(first)': use outputs.STEP.NAME, params.NAME or \
      payload.PATH, or item or item.PATH in a step with forEach
      """
    case .notFailed:
      "cannot treat '\(first)' as done, because it has not failed in this run: name a failed step"
    case .lacksApproval:
      "cannot treat '\(first)' as done, because it needs an approval that it has not got: run it again"
    case .planChanged:
      """
      execution \(first) has been requeued in the meantime, or the parts that would run differ from \
      those that were listed: review the new plan, and confirm again
      """
    case .resultsGone:
      "the results of the steps of execution \(first) are no longer stored: run the whole flow again"
    case .secretPinned:
      """
      secret '\(first)' is still used by run \(names.last ?? ""): wait until that run has ended. To \
      withdraw a leaked secret now, give it a new value
      """
    case .stillEnding:
      "the children of execution \(first) are still being cancelled: try again later"
    case .memoryFull:
      """
      unfinished flows have reached their memory limit (\(limit >> 20) MiB of payloads and \
      members): wait for some to finish, or cancel them
      """
    case .notForChild:
      "this field is not allowed on a child: set it on the flow's top-level execution"
    case .badListPointer:
      """
      invalid pointer '\(first)': use /payload/KEY for a list in the payload, /results/STEP/KEY \
      for a list in the result of an earlier step, or /outputs/STEP/NAME for one of its outputs
      """
    case .listOfFanOut:
      """
      step '\(first)' runs once for each item, so it has no single result to take a list from: add \
      a step that collects its results into one list
      """
    case .notAList:
      """
      step '\(first)' runs once for each item of \(names.last ?? ""), but the payload has no list \
      there: pass a JSON array
      """
    case .listTooLong:
      """
      the list \(names.last ?? "") is too long for step '\(first)': pass at most \(limit) items, with \
      at most 16 KiB each and 2 MiB in total
      """
    }
  }
}
