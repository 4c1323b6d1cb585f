internal import StateMachine

extension FlowRefusal {
  var sentence: String {
    let first = names.first ?? ""
    return switch rule {
    case .cycle: "these wait for each other: \(names.joined(separator: " -> "))"
    case .unknownStep:
      "there is no step '\(first)': the steps are \(names.dropFirst().joined(separator: ", "))"
    case .tooDeep:
      "at '\(first)' the flow has more than \(limit) levels of children (the setting flow_depth)"
    case .takesNoChildren:
      "'\(first)' runs as steps or on several hosts, and takes no other children or target: make it "
        + "a step or a child itself"
    case .childRequeued:
      "the execution \(first) is a child of \(names.last ?? ""): requeue the flow's top execution, "
        + "which repeats only what did not complete"
    case .stillEnding:
      "children of the execution \(first) are still being cancelled: try again later"
    case .memoryFull:
      "live flows hold \(limit >> 20) MiB of payloads and members: wait for some, or cancel them"
    case .notForChild: "a child cannot have it: set it on the flow's top execution"
    }
  }
}
