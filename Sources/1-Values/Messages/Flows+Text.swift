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

extension FlowNode {
  /// The progress of a step, a host or a child. Summaries list the phases in this order.
  public enum Phase: String, CaseIterable, Sendable {
    case completed = "COMPLETED"
    case failed = "FAILED"
    /// The node is a step that has failed and is allowed to.
    case failedAllowed = "FAILED_ALLOWED"
    /// The node has failed, and an operator has let the run continue without it.
    case treatedAsDone = "TREATED_AS_DONE"
    case away = "AWAY"
    case cancelled = "CANCELLED"
    case running = "RUNNING"
    case paused = "PAUSED"
    case waiting = "WAITING"
    case planned = "PLANNED"
    case skipped = "SKIPPED"
  }

  public var phase: Phase {
    if treatedAsDone { return .treatedAsDone }
    guard !skipped, let execution else { return .skipped }
    switch execution.state {
    case .completed: return .completed
    case .running: return .running
    case .cancelled: return .cancelled
    case .failed, .timeout: return allowFailure ? .failedAllowed : .failed
    case .expired where allowFailure && execution.endReason != "APPROVAL_EXPIRED":
      return .failedAllowed
    case .expired: return away ? .away : .failed
    case _ where away: return .away
    case _ where execution.id.isEmpty: return .planned
    default: return execution.isPausedFlow ? .paused : execution.isRunningFlow ? .running : .waiting
    }
  }

  /// The name of the execution's state if that is more specific than the phase, and otherwise the
  /// name of the phase.
  public var stateText: String {
    [.failed, .waiting].contains(phase) ? execution?.state.protoName ?? "" : phase.rawValue
  }

  /// The name to display: the node's item, step, host or job.
  public var title: String {
    guard itemNumber == 0 else { return label.isEmpty ? "item \(itemNumber)" : label }
    return [step, host, execution?.job ?? ""].first { !$0.isEmpty } ?? "(hidden)"
  }

  /// Why a condition skipped the step, or nil if none did.
  public var unmetCondition: String? {
    switch execution?.endReason {
    case "CONDITION_NOT_MET": "its condition was not met"
    case "BRANCH_SKIPPED": "the steps that it needs were skipped"
    case "NOTHING_TO_UNDO": "the steps that it undoes never started"
    default: nil
    }
  }

  /// Where the node ran or runs its command steps, unless its name already says so.
  public var hostText: String? {
    guard let execution, itemNumber > 0 || !step.isEmpty || host.isEmpty else { return nil }
    return execution.runHostText
      ?? (execution.workerHost.isEmpty ? nil : "on \(execution.workerHost)")
  }

  /// The words for the conditions of a step, such as `always` and `may fail`.
  public var conditions: [String] {
    [(runsAlways, "always"), (runsOnFailure, "on failure"), (allowFailure, "may fail")]
      .filter(\.0).map(\.1)
  }
}

extension [FlowNode] {
  /// The members of one flow that did not succeed. A step that was skipped by a condition or because
  /// nothing failed, and a failure that is allowed, count as successes.
  public var unfinished: [FlowNode] {
    var idle = Set<String>()
    return filter { node in
      if node.unmetCondition != nil { return false }
      guard node.skipped, node.runsOnFailure || node.needs.contains(where: idle.contains) else {
        return ![.completed, .failedAllowed, .treatedAsDone].contains(node.phase)
      }
      idle.insert(node.step)
      return false
    }
  }
}

extension Execution {
  /// Where a flow's command steps run, such as `on web2, after losing web1`. It is nil until one starts.
  public var runHostText: String? {
    let current = runHost.isEmpty ? nil : "on \(runHost)"
    guard !lostHosts.isEmpty else { return current }
    return "\(current ?? "without a host"), after losing \(lostHosts.joined(separator: ", "))"
  }

  /// Whether the execution is a parent whose steps, hosts or children are in progress. Its state is
  /// BLOCKED, because it has no attempt of its own.
  public var isRunningFlow: Bool {
    state == .blocked && (waiting.map { $0.reason == .children } ?? (startTime != nil))
  }

  /// Whether the execution is a flow that has begun, and whose job is now disabled or frozen.
  public var isPausedFlow: Bool {
    state == .blocked && startTime != nil && [.jobDisabled, .frozen].contains(waiting?.reason)
  }
}

extension Label {
  /// The pair with a value of several lines written as a JSON string.
  public var onOneLine: Label {
    value.utf8.contains(0x0A) ? Label(key, JSON.string(value).encoded) : self
  }
}

extension FailedPart {
  /// The part and the cause of its failure, such as `web1/check: exit code 1`.
  public var text: String {
    "\(path): " + ([error, endReason].first { !$0.isEmpty } ?? state.protoName ?? "")
  }
}
