package import Messages

extension RequeuePlan {
  /// Returns why a part runs or is kept, as `clusterctl` and the console show it.
  package func explanation(of part: Part) -> String {
    guard part.reason == .undone || part.reason == .possiblyUndone else { return part.explanation }
    let cleanup = (part.path.split(separator: "/").dropLast() + [part.cause[...]]).joined(
      separator: "/")
    guard parts.contains(where: { $0.path == cleanup && $0.reason == .unfinished }) else {
      return part.explanation
    }
    return
      "'\(part.cause)' failed and may not have undone it; to clean up first, start from that step"
  }
}

extension RequeuePlan.Part {
  fileprivate var explanation: String {
    switch reason {
    case .kept where !cause.isEmpty, .stillSkipped where !cause.isEmpty: "only '\(cause)' runs"
    case .kept: "its result is reused"
    case .stillSkipped: "it was not needed, and stays skipped"
    case .unfinished: "it did not complete"
    case .notRun: "it has not run yet"
    case .requested: "you asked to start here"
    case .follows: "it comes after '\(cause)'"
    case .undone: "'\(cause)' undid it"
    case .possiblyUndone: "'\(cause)' may have undone it, and does not declare what it undoes"
    case .changed: "the definition has changed"
    case .listNeeded: "'\(cause)' needs its result again"
    case .workspaceGone: "the workspace with its files is gone"
    case .payloadChanged: "the payload has changed"
    case .allCompleted: "the whole flow had completed"
    default: ""
    }
  }

  package var title: String { path.replacing("*", with: "(hosts selected at the start)") }

  package var action: String {
    repeatsWork ? "repeat" : runs ? "run" : reason == .kept ? "keep" : "skip"
  }
}

extension Execution {
  /// A requeued flow that ended before it began has parts, although it has no children.
  package var mayHaveParts: Bool { children > 0 || !requeuedFrom.isEmpty }
}

extension ListExecutionsResponse {
  /// The flows in this page that can be requeued.
  package var requeuedFlows: Selection? {
    let flows = executions.filter {
      $0.mayHaveParts && $0.endTime != nil && $0.parent.isEmpty && !$0.isOneOff
    }
    return flows.isEmpty ? nil : Selection(ids: flows.map(\.id))
  }
}
