import Messages
import Units

extension FlowNode.Phase {
  var look: Badge.Look {
    switch self {
    case .completed: .done
    case .failed: .failed
    case .away: .warning
    case .running: .running
    case .waiting: .waiting
    case .planned: .coming
    case .cancelled, .skipped: .quiet
    }
  }
}

extension FlowNode {
  /// The execution's ID, which is empty until the execution is created.
  var id: String { execution?.id ?? "" }
  var stateLabel: String { DisplayName.of(stateText) }

  var badge: HTML { Badge.html(stateText, phase.look) }
  var linkedTitle: HTML { id.isEmpty ? .excerpt(title) : .link(title, .execution(id)) }

  var why: HTML {
    if kept { return .muted("Reused from an earlier run") }
    if skipped { return .muted("Not reached") }
    return phase == .away ? "No worker on this host can run the job" : execution?.why ?? ""
  }
}

extension Execution {
  /// Whether the execution has children and has not run a handler of its own.
  var isOnlyParent: Bool { children > 0 && attempt == 0 }

  /// A phrase such as `host hv04 of 0000000D80001`. It is empty if the execution has no parent.
  var indexInFlow: HTML {
    guard !parent.isEmpty else { return "" }
    let role: HTML =
      !host.isEmpty ? "host \(HTML.excerpt(host))" : step.isEmpty ? "child" : "step \(step)"
    return "\(role) of \(HTML.execution(parent))"
  }
}

extension Target {
  var html: HTML {
    guard mode == .all || mode == .count else { return "" }
    return .line(
      .text(mode == .all ? "all matching hosts" : count.of("host")),
      wave == 0 ? nil : "in waves of \(wave.grouped)",
      wavePause.map { "\($0.exact) between waves" },
      stopAfter == 0 ? nil : "stops after \(stopAfter.of("failure"))",
      waitForHost.map { "waits \($0.exact) for an offline host" },
      seenWithin.map { "hosts seen within \($0.exact)" })
  }
}
