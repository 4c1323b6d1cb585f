package import Messages

extension RequeuePlan {
  /// Returns why a part runs or is kept, as `clusterctl` and the console show it.
  package func explanation(of part: Part) -> String {
    var text = part.explanation
    if part.reason == .undone || part.reason == .possiblyUndone {
      let path = (part.path.split(separator: "/").dropLast() + [part.cause[...]]).joined(
        separator: "/")
      let reasons = parts.filter { $0.path == path }.map(\.reason)
      if reasons.contains(.cleansUpFirst) {
        text = "'\(part.cause)' undoes it first"
      } else if reasons.contains(.unfinished) {
        text =
          "'\(part.cause)' failed and may not have undone it; to clean up first, start from that step"
      }
    }
    return ([text] + part.provisos).filter { !$0.isEmpty }.joined(separator: "; ")
  }

  /// Returns what a user must know before the plan is carried out.
  /// - Parameters:
  ///   - doneSteps: the steps that the user wants to treat as done.
  ///   - option: how the user sets `from_step`.
  package func warnings(doneSteps: [String], from option: String) -> [String] {
    func list(_ paths: [String]) -> String {
      paths.prefix(5).map { "'\($0)'" }.joined(separator: ", ")
        + (paths.count > 5 ? " and \(paths.count - 5) more" : "")
    }
    var warnings = doneSteps.compactMap { name -> String? in
      // Deeper matches are other steps of the same name in a sub-flow.
      let named = parts.filter { $0.isNamed(name) }
      let depth = named.map(\.depth).min()
      let lead = "'\(name)' is not treated as done and runs again, because "
      if let part = named.first(where: { $0.runs && $0.depth == depth && $0.reason != .notRun }) {
        return lead
          + (part.reason == .unfinished
            ? "a cleanup step inside it has undone its work" : explanation(of: part))
      }
      // The plan does not list the parts of something that runs from its beginning.
      let outer = parts.last { $0.runs && name.hasPrefix($0.path + "/") }
      return named.isEmpty && omittedParts == 0
        ? outer.map { lead + "'\($0.path)' starts over" } : nil
    }
    for (reason, problem) in [
      (Reason.keptWithOldInputs, "a step that runs again may change its inputs"),
      (.keptDespiteEdit, "its command or its variables have been edited"),
    ] {
      let paths = parts.filter { $0.reason == reason }.map(\.path)
      if paths.isEmpty { continue }
      warnings.append(
        "the old result of \(list(paths)) is kept, although \(problem): "
          + "to repeat a step, name it in \(option)"
          + (reason == .keptWithOldInputs ? ", or set repeatOnChange" : ""))
    }
    for (index, undone) in parts.enumerated() where undone.reason == .undone {
      let kept = parts[index...].filter {
        ($0.reason == .kept || $0.reason == .inputsMayChange) && $0.flow == undone.flow
      }
      if kept.isEmpty { continue }
      let verb = kept.contains { $0.reason == .inputsMayChange } ? "may be" : "is"
      warnings.append(
        "'\(undone.path)' was undone, but \(list(kept.map(\.path))) \(verb) kept: if that work "
          + "is gone or out of date, name it in \(option), and in the cleanup step's undoes")
      break
    }
    if approvals.isEmpty { return warnings }
    return warnings + [
      "the new run waits for approval, because it repeats work after the approved \(list(approvals))"
    ]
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
    case .treatedAsDone: "it failed, and you asked to continue without it"
    case .inputsMayChange: "it runs only if '\(cause)' changes its inputs"
    case .keptWithOldInputs: "its result is reused, although '\(cause)' may change its inputs"
    case .keptDespiteEdit:
      "its result is reused, although its command or its variables have been edited"
    case .hostGone: "the run can no longer use the host on which it ran"
    case .cleansUpFirst: "it failed, and must clean up before any work is repeated"
    default: ""
    }
  }

  /// The conditions under which a planned step actually runs.
  fileprivate var provisos: [String] {
    guard runs, reason != .cleansUpFirst else { return [] }
    return (runsOnFailure ? ["only after a failure"] : [])
      + (condition.isEmpty ? [] : ["only if \(condition)"])
  }

  fileprivate var flow: [Substring] { path.split(separator: "/").dropLast() }
  fileprivate var depth: Int { path.count { $0 == "/" } }

  /// Whether a path in a request, which may omit hosts and items, includes this part.
  fileprivate func isNamed(_ name: String) -> Bool {
    let own = path.split(separator: "/")
    var wanted = name.split(separator: "/")[...]
    guard own.last == wanted.last else { return false }
    for word in own where word == wanted.first { wanted.removeFirst() }
    return wanted.isEmpty
  }

  package var title: String { path.replacing("*", with: "(hosts selected at the start)") }

  package var action: String {
    switch reason {
    case .treatedAsDone: "treat as done"
    case .inputsMayChange: "may repeat"
    case .cleansUpFirst: "run first"
    case _ where runs || repeatsWork:
      (provisos.isEmpty ? "" : "may ") + (repeatsWork ? "repeat" : "run")
    case .kept, .keptWithOldInputs, .keptDespiteEdit: "keep"
    default: "skip"
    }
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

  /// The runs that a requeue by filter omits, because only one of their failed parts matches.
  package var runsOfMatchingParts: [String] {
    let parts = executions.filter { [.failed, .timeout].contains($0.state) && !$0.run.isEmpty }
    return Set(parts.map(\.run)).subtracting(executions.map(\.id)).sorted()
  }
}

extension RunPlan.Value {
  /// Where the value comes from, in words.
  package var origin: String {
    switch source {
    case .schedule: "from the schedule"
    case .earlierRun: "from the earlier run"
    case .jobDefault: "the job's default"
    default: "given for this run"
    }
  }
}

extension RunPlan {
  /// The warnings about the job's other runs and its schedules.
  package var startWarnings: [Warning] { codedWarnings.filter { $0.code != .unspecified } }
}

extension [Execution] {
  /// The executions that a requeue by filter repeats, grouped by job in the order of this list.
  package var requeuedByJob: [[Execution]] {
    let runs = filter {
      $0.endTime != nil && $0.parent.isEmpty && !$0.isOneOff && $0.requeuedAs.isEmpty
    }
    return runs.byJob
  }

  package var byJob: [[Execution]] {
    var seen = Set<String>()
    return map(\.job).filter { seen.insert($0).inserted }.map { job in filter { $0.job == job } }
  }
}
