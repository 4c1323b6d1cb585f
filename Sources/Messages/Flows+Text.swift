import Units

extension Target {
  /// Parses `all`, `one`, or a number of hosts.
  public init?(hosts text: String) {
    switch text.lowercased() {
    case "all": self.init(mode: .all)
    case "one": self.init(mode: .one)
    default:
      guard let count = UInt32(text), count > 0 else { return nil }
      self.init(mode: .count, count: count)
    }
  }

  /// The mode and count, in the form that `init(hosts:)` parses.
  public var hostsText: String {
    mode == .count ? String(count) : mode == .all ? "all" : mode == .one ? "one" : ""
  }
}

extension FlowStep {
  /// Parses `NAME[=JOB][:NEED,NEED] [PAYLOAD]`.
  public init?(text: String) {
    let line = text.drop(while: \.isWhitespace)
    let head = line.prefix { !$0.isWhitespace }
    let payload = Bytes(line[head.endIndex...].drop(while: \.isWhitespace).utf8)
    let parts = head.split(separator: ":", omittingEmptySubsequences: false)
    let names = parts[0].split(separator: "=", omittingEmptySubsequences: false)
    let needs = parts.dropFirst().flatMap {
      $0.split(separator: ",", omittingEmptySubsequences: false)
    }
    guard parts.count <= 2, names.count <= 2, !(names + needs).contains(""),
      payload.isEmpty || (try? JSON.validate(payload)) != nil
    else { return nil }
    self.init(
      name: String(names[0]), job: names.count == 2 ? String(names[1]) : "",
      needs: needs.map(String.init), payload: payload)
  }

  /// The step on one line, in the form that `init(text:)` parses.
  public var text: String {
    var text = name
    if !job.isEmpty { text += "=" + job }
    if !needs.isEmpty { text += ":" + needs.joined(separator: ",") }
    guard !payload.isEmpty else { return text }
    // Dropping line breaks is safe, because JSON has them only between tokens.
    return text + " " + String(decoding: payload.filter { $0 != 0x0A && $0 != 0x0D }, as: UTF8.self)
  }
}

extension FlowNode {
  /// The progress of a step, a host or a child. Summaries list the phases in this order.
  public enum Phase: String, CaseIterable, Sendable {
    case completed = "COMPLETED"
    case failed = "FAILED"
    case away = "AWAY"
    case cancelled = "CANCELLED"
    case running = "RUNNING"
    case waiting = "WAITING"
    case planned = "PLANNED"
    case skipped = "SKIPPED"
  }

  public var phase: Phase {
    guard !skipped, let execution else { return .skipped }
    switch execution.state {
    case .completed: return .completed
    case .running: return .running
    case .cancelled: return .cancelled
    case .failed, .timeout: return .failed
    case .expired: return away ? .away : .failed
    case _ where away: return .away
    case _ where execution.id.isEmpty: return .planned
    default: return execution.waiting?.reason == .children ? .running : .waiting
    }
  }

  /// The name of the execution's state if that is more specific than the phase, and otherwise the
  /// name of the phase.
  public var stateText: String {
    [.failed, .waiting].contains(phase) ? execution?.state.protoName ?? "" : phase.rawValue
  }

  /// The name to display: the node's host, step or job.
  public var title: String {
    [host, step, execution?.job ?? ""].first { !$0.isEmpty } ?? "(hidden)"
  }
}
