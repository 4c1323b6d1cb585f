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
  /// Empty before its turn.
  var id: String { execution?.id ?? "" }
  var badge: HTML { Badge.html(stateText, phase.look) }
  var linkedTitle: HTML { id.isEmpty ? .excerpt(title) : .link(title, .execution(id)) }

  var why: HTML {
    if kept { return .muted("kept from an earlier run") }
    if skipped { return .muted("not reached") }
    return phase == .away ? "no worker there can run it" : execution?.why ?? ""
  }
}

extension Execution {
  /// Whether it runs no handler of its own, or has not yet.
  var isOnlyParent: Bool { children > 0 && attempt == 0 }

  /// `host hv04 of 0000000D80001`; empty without a parent.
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
      .text(mode == .all ? "all hosts that match" : count.of("host")),
      wave == 0 ? nil : "in waves of \(wave.grouped)",
      wavePause.map { "\($0.exact) between waves" },
      stopAfter == 0 ? nil : "stops after \(stopAfter.of("failure"))",
      waitForHost.map { "waits \($0.exact) for a host that is away" },
      seenWithin.map { "hosts seen within \($0.exact)" })
  }
}
