import Masking
import Messages
import Units

extension FlowNode.Phase {
  var look: Badge.Look {
    switch self {
    case .completed: .done
    case .failed: .failed
    case .away, .failedAllowed, .treatedAsDone: .warning
    case .paused: .paused
    case .running: .running
    case .waiting: .waiting
    case .planned: .coming
    case .cancelled, .skipped: .quiet
    }
  }

  /// The order in which parts are shown if there is no room for all of them.
  var urgency: Int {
    let order: [Self] = [
      .failed, .away, .running, .paused, .waiting, .failedAllowed, .treatedAsDone, .cancelled,
      .completed,
    ]
    return order.firstIndex(of: self) ?? order.count
  }
}

extension FlowNode {
  /// The execution's ID, which is empty until the execution is created.
  var id: String { execution?.id ?? "" }
  var stateLabel: String { DisplayName.of(stateText) }

  var badge: HTML { Badge.html(stateText, phase.look) }
  var linkedTitle: HTML { id.isEmpty ? .excerpt(title) : .link(title, .execution(id)) }

  /// Whether the user may not see the node's job.
  var isHidden: Bool { execution?.job == "" }

  var why: HTML {
    if treatedAsDone { return .excerpt(Passwords.hiding(inText: doneNote), bytes: 1_024) }
    if kept { return .muted("Reused from an earlier run") }
    if let unmetCondition { return .muted("Skipped because \(unmetCondition)") }
    if skipped { return .muted(runsOnFailure ? "Runs only after a failure" : "Not reached") }
    return phase == .away && step.isEmpty
      ? "No worker on this host can run the job" : execution?.why ?? ""
  }

  var noun: String {
    itemNumber > 0 ? "Item" : !step.isEmpty ? "Step" : host.isEmpty ? "Part" : "Host"
  }

  var plural: String { noun == "Part" ? "Children" : noun + "s" }

  var waveName: String { kept ? "Reused" : canary ? "Canary" : "Wave \(wave)" }
}

extension FailedPart {
  /// Returns the part, with a link that selects it in its run, and the cause of its failure.
  func html(in run: String, bytes maximum: Int) -> HTML {
    // The path may contain the beginning of an item, which may be a password.
    let name = HTML.excerpt(Passwords.hiding(inText: path))
    let cause: HTML =
      error.isEmpty
      ? .text(DisplayName.of(endReason.isEmpty ? state.word : endReason))
      : .excerpt(DisplayName.error(error), bytes: maximum)
    return "\(HTML.link(markup: name, Link.execution(run).with("part", execution))): \(cause)"
  }
}

extension Execution {
  /// Whether the execution has children and has not run a handler of its own.
  var isOnlyParent: Bool { children > 0 && attempt == 0 }

  /// The ID of the run that the execution is a part of. Older runs record only the parent.
  var topLevelID: String? { parent.isEmpty ? nil : run.isEmpty ? parent : run }

  /// The page of the execution's run, with the execution selected.
  var linkInRun: Link { Link.execution(topLevelID ?? id).with("part", id) }

  /// What the execution is within its run, such as `step check for host web1`.
  var role: HTML {
    guard !step.isEmpty else { return host.isEmpty ? "a child" : "host \(HTML.excerpt(host))" }
    return "step \(step)\(if: !host.isEmpty, " for host \(HTML.excerpt(host))")"
  }

  /// The execution's role with a link to its run. It is empty if the execution has no parent.
  var indexInFlow: HTML { parent.isEmpty ? "" : "\(role) of \(HTML.link("a run", linkInRun))" }
}

extension Target {
  var html: HTML {
    guard mode == .all || mode == .count else { return "" }
    return .line(
      .text(mode == .all ? "all matching hosts" : count.of("host")),
      canary == 0 ? nil : "\(canary.of("canary host")) first",
      wave == 0 ? nil : "in waves of \(wave.grouped)",
      wavePercent == 0 ? nil : "in waves of \(wavePercent)%",
      wavePause.map { "\($0.exact) between waves" },
      neverStops ? "continues through failures" : nil,
      stopAfter == 0 || neverStops ? nil : "stops after \(stopAfter.of("failure"))",
      waitForHost.map { "waits \($0.exact) for an offline host" },
      seenWithin.map { "hosts seen within \($0.exact)" })
  }
}
