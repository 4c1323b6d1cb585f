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

  var why: HTML {
    if treatedAsDone { return .excerpt(Passwords.hiding(inText: doneNote), bytes: 1_024) }
    if kept { return .muted("Reused from an earlier run") }
    if let unmetCondition { return .muted("Skipped because \(unmetCondition)") }
    if skipped { return .muted(runsOnFailure ? "Runs only after a failure" : "Not reached") }
    return phase == .away && step.isEmpty
      ? "No worker on this host can run the job" : execution?.why ?? ""
  }

  /// The reason for the node's state, its host, and its outputs.
  var details: HTML {
    .line(
      why, hostText.map { .muted(.excerpt($0)) },
      .labels(Passwords.hiding(inVariables: outputs).map(\.onOneLine)))
  }

  var noun: String {
    itemNumber > 0 ? "Item" : !step.isEmpty ? "Step" : host.isEmpty ? "Part" : "Host"
  }

  var waveName: String { kept ? "Reused" : canary ? "Canary" : "Wave \(wave)" }
}

extension FailedPart {
  /// The path may contain the beginning of an item, which may be a password.
  var link: HTML {
    let name = HTML.excerpt(Passwords.hiding(inText: path))
    return execution.isEmpty ? "<b>\(name)</b>" : .link(markup: name, .execution(execution))
  }

  private func cause(bytes maximum: Int) -> HTML {
    guard error.isEmpty else { return .excerpt(DisplayName.error(error), bytes: maximum) }
    return .text(DisplayName.of(endReason.isEmpty ? state.word : endReason))
  }

  /// The part with a link to it, and the cause of its failure.
  func html(bytes maximum: Int) -> HTML { "Failed at \(link): \(cause(bytes: maximum))" }

  var callout: HTML { .callout(.failed, html(bytes: 2_000)) }
}

extension Execution {
  /// Whether the execution has children and has not run a handler of its own.
  var isOnlyParent: Bool { children > 0 && attempt == 0 }

  /// A phrase such as `host hv04 of 0000000D80001`. It is empty if the execution has no parent.
  var indexInFlow: HTML {
    guard !parent.isEmpty else { return "" }
    guard !step.isEmpty else {
      let role: HTML = host.isEmpty ? "child" : "host \(HTML.excerpt(host))"
      return "\(role) of \(HTML.execution(parent))"
    }
    let forHost: HTML = host.isEmpty ? "" : ", for host \(HTML.excerpt(host))"
    return "step \(step) of \(HTML.execution(parent))\(forHost)"
  }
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
      stopAfter == 0 ? nil : "stops after \(stopAfter.of("failure"))",
      waitForHost.map { "waits \($0.exact) for an offline host" },
      seenWithin.map { "hosts seen within \($0.exact)" })
  }
}
