internal import Masking
internal import Messages
internal import Units

/// Formats a flow as text. The nodes come from GetFlow: the root execution, and then its
/// descendants in depth-first order.
enum FlowText {
  /// The maximum number of hosts to list by name. Beyond that, hosts are counted.
  private static let maxNames = 20

  static func table(_ nodes: [FlowNode], now: Instant) -> Table {
    let titles = ["FLOW", "STATE", "ID", "DURATION", "ORDER", "REASON"]
    var table = Table(titles.map { .init($0) }, width: Terminal.width)
    let isCancelled = nodes.first?.execution.map { $0.state == .cancelled || $0.cancelling } == true
    var isDropped = false
    for node in nodes {
      // A cancelled run starts no further host, even while its cleanup steps keep it open.
      if node.depth == 1 { isDropped = isCancelled && node.wave > 0 && node.phase == .planned }
      let execution = node.execution ?? Execution()
      // In the listed order, a step needs all earlier ones.
      let needs = node.needs.count > 4 ? ["…"] + node.needs.suffix(2) : node.needs
      let place =
        node.wave > 0
        ? node.canary ? "canary" : "wave \(node.wave)"
        : needs.isEmpty ? "" : "after " + needs.joined(separator: ",")
      let order = ([place].filter { !$0.isEmpty } + node.conditions).joined(separator: ", ")
      table.add([
        String(repeating: "  ", count: Int(node.depth)) + node.title
          + (node.moreChildren ? " …" : ""),
        isDropped ? FlowNode.Phase.skipped.rawValue : node.stateText,
        execution.id.isEmpty ? "–" : execution.id,
        ExecutionText.duration(execution, now: now), order,
        Table.cut(details(node), to: 200),
      ])
    }
    return table
  }

  /// Formats one node, such as `✗ hv04 no space on /boot`.
  static func item(_ node: FlowNode) -> String {
    let note =
      switch node.phase {
      case .failed: Table.cut(why(node), to: 100)
      case .failedAllowed: "failed (allowed): " + Table.cut(why(node), to: 100)
      case .treatedAsDone: "treated as done"
      case .cancelled: rejection(of: node).map { Table.cut($0, to: 200) } ?? "cancelled"
      case .skipped: "skipped" + (node.unmetCondition.map { ": " + $0 } ?? "")
      case .away, .paused: node.phase.rawValue.lowercased()
      case .running where node.execution?.awaitingReboot == true: "rebooting"
      default: node.kept ? "kept" : ""
      }
    return LogText.printable(
      "\(mark(node.phase)) \(node.title)" + (note.isEmpty ? "" : " \(note) "))
  }

  /// Formats the hosts of a wave, such as `✓ hv01 ✓ hv02`.
  static func hosts(_ hosts: [FlowNode]) -> String {
    guard hosts.count > maxNames else { return hosts.map(item).joined(separator: " ") }
    return FlowNode.Phase.allCases.flatMap { phase -> [String] in
      let some = hosts.filter { $0.phase == phase }
      let named = some.prefix([.failed, .away].contains(phase) ? maxNames / 2 : 0)
      let rest = NumberText.grouped(UInt64(some.count - named.count))
      let count = "\(mark(phase)) \(rest) \(named.isEmpty ? phase.rawValue.lowercased() : "more") "
      return named.map(item) + (some.count > named.count ? [count] : [])
    }.joined(separator: " ")
  }

  /// Returns a summary such as `43 of 45 COMPLETED, 2 FAILED: hv04 hv31`, with the command that
  /// retries the failures. Returns nil if the execution is not a flow.
  static func summary(_ nodes: [FlowNode]) -> String? {
    let members = nodes.filter { $0.depth == 1 }
    guard let top = nodes.first?.execution, !members.isEmpty else { return nil }
    let parts = FlowNode.Phase.allCases.compactMap { phase -> String? in
      let some = members.filter { $0.phase == phase }
      if phase == .completed { return "\(some.count) of \(members.count) COMPLETED" }
      let list =
        [.failed, .failedAllowed, .treatedAsDone, .away].contains(phase) ? ": " + names(some) : ""
      return some.isEmpty ? nil : "\(some.count) \(phase.rawValue)\(list)"
    }
    let omitted = top.omittedHosts.reduce(0) { $0 + Int($1.hostCount) }
    let line = parts.joined(separator: ", ") + (omitted > 0 ? "; \(omitted) more left out" : "")
    guard ExecutionEnd.isEnd(top.state), top.parent.isEmpty,
      !members.unfinished.isEmpty
    else { return line }
    guard top.requeuedAs.isEmpty else { return "\(line)      requeued as \(top.requeuedAs)" }
    if top.isOneOff {
      // A one-off command has no job that could be requeued.
      let left = members.filter { $0.phase != .completed }.map(\.host)
      let hosts = LogText.printable(JoinLine.quoted(left.joined(separator: ",")))
      return left.count > maxNames
        ? line : "\(line)      to run those again, repeat the command with --on \(hosts)"
    }
    return "\(line)      to run those again: clusterctl execution requeue \(top.id)"
      + ([.completed, .cancelled].contains(top.state) ? "" : " --failed")
  }

  /// Returns the sentences about the hosts that the run or its parts have left out.
  static func omissions(_ nodes: [FlowNode]) -> [String] {
    var seen = Set<String>()
    return nodes.flatMap { node in
      let lead = node.depth == 0 ? "" : LogText.printable(node.title) + ": "
      return node.execution?.omissions.map { lead + $0 } ?? []
    }
    .filter { seen.insert($0).inserted }
  }

  static func names(_ nodes: [FlowNode]) -> String {
    LogText.printable(nodes.prefix(maxNames).map(\.title).joined(separator: " "))
      + (nodes.count > maxNames ? " and \(nodes.count - maxNames) more" : "")
  }

  /// Returns the lines about the parent and children for `execution get`.
  static func relatives(of execution: Execution) -> [String] {
    var lines: [String] = []
    if !execution.parent.isEmpty {
      let roles = [("step", execution.step), ("host", execution.host)].filter { !$1.isEmpty }
      lines.append("parent   \(execution.parent)" + roles.map { ", \($0) \($1)" }.joined())
    }
    if !["", execution.parent, execution.id].contains(execution.run) {
      lines.append("run      \(execution.run)")
    }
    if let host = execution.runHostText { lines.append("steps    " + LogText.printable(host)) }
    lines += execution.omissions.map { "omitted  \($0)" }
    if !execution.item.isEmpty { lines.append("item     \(JSONLine.payload(execution.item))") }
    if let part = execution.failedPart {
      lines.append("error    " + LogText.printable(execution.failureText))
      lines.append("failed   " + LogText.printable(Table.cut(part.text, to: 500)))
      // A part that was rejected or has expired never ran, so it has no log.
      let hasLog = part.endReason != "REFUSED" && part.state != .expired
      if !part.execution.isEmpty {
        lines.append("         clusterctl \(hasLog ? "logs" : "execution get") \(part.execution)")
      }
    }
    if execution.children > 0 {
      let open = execution.childrenOpen > 0 ? ", \(execution.childrenOpen) unfinished" : ""
      lines.append(
        "children \(execution.children)\(open): clusterctl execution flow \(execution.id)")
    }
    var own = Job(target: execution.target)
    own.childPolicy = execution.childPolicy
    return lines + FieldValues(of: own).lines(of: StatedJob.type, except: [])
  }

  private static func rejection(of node: FlowNode) -> String? {
    guard let approval = node.execution?.approval, approval.decision == .refused else { return nil }
    return "rejected" + (approval.by.isEmpty ? "" : " by \(People.name(approval.by))")
      + (approval.note.isEmpty ? "" : ": \(approval.note)")
  }

  /// The reason for a node's state, its host, and its outputs.
  private static func details(_ node: FlowNode) -> String {
    let outputs = node.outputs.map {
      Label($0.key, Masker().mask($0.value, named: $0.key)).onOneLine
    }
    let reason =
      node.treatedAsDone
      ? Masker().mask(node.doneNote) : node.kept ? "kept from an earlier run" : why(node)
    return [
      reason, node.hostText ?? "", outputs.map { "\($0.key)=\($0.value)" }.joined(separator: " "),
    ]
    .filter { !$0.isEmpty }.joined(separator: "; ")
  }

  private static func why(_ node: FlowNode) -> String {
    guard let execution = node.execution, node.phase != .completed else { return "" }
    if execution.awaitingReboot { return execution.rebootText }
    if let waiting = execution.waiting { return ExecutionWaiter.text(waiting) }
    if let unmet = node.unmetCondition { return unmet }
    if node.skipped, node.runsOnFailure { return "runs only after a failure" }
    return execution.failedPart?.text
      ?? (execution.error.isEmpty ? execution.endReason : execution.error)
  }

  private static func mark(_ phase: FlowNode.Phase) -> String {
    switch phase {
    case .completed: "✓"
    case .failed: "✗"
    case .failedAllowed, .treatedAsDone: "!"
    case .away: "?"
    case .running: "▸"
    case .waiting, .paused, .planned: "·"
    case .cancelled, .skipped: "–"
    }
  }
}
