internal import Messages
internal import Units

/// Turns successive snapshots of a flow into progress lines, reporting each change once.
struct FlowProgress {
  /// A change and when it happened. The time of a lasting condition is `distantFuture`.
  typealias Line = (time: Instant, text: String)

  private var reported: Set<String> = []
  private var news: [Line] = []
  private var open: [String] = []
  private var members: [String: [FlowNode]] = [:]

  /// Returns the changes since the previous snapshot, and a line that describes the work in
  /// progress.
  mutating func update(_ nodes: [FlowNode]) -> (lines: [Line], current: String) {
    (news, open) = ([], [])
    members = Dictionary(grouping: nodes.dropFirst(), by: \.parent)
    for run in nodes.compactMap(\.execution) where !run.lostHosts.isEmpty && !run.runHost.isEmpty {
      let text = LogText.printable("\(run.job) continues \(run.runHostText ?? "")")
      report("\(run.id) moved \(run.lostHosts.count)", text, at: nil)
    }
    for line in FlowText.omissions(nodes) { report(line, line, at: .epoch) }
    // `ExecutionWaiter` reports the reboot of the execution itself.
    for part in nodes.dropFirst().compactMap(\.execution) where part.awaitingReboot {
      report("\(part.id) reboots \(part.attempt)", part.rebootText, at: nil)
    }
    if let top = nodes.first?.execution { visit(top.id, path: "") }
    return (news.sorted { $0.time < $1.time }, open.joined(separator: "  "))
  }

  private mutating func visit(_ parent: String, path: String) {
    guard !parent.isEmpty, let all = members[parent] else { return }
    guard all[0].host.isEmpty else { return visit(hosts: all, of: parent, path: path) }
    for (index, node) in all.enumerated() {
      let (execution, key) = (node.execution ?? Execution(), "\(parent) \(index)")
      if !node.kept { visit(execution.id, path: "\(path)\(node.title): ") }
      if Self.hasEnded(node) {
        report(key, path + FlowText.item(node), at: node.kept ? .epoch : execution.endTime)
      } else if node.phase == .running, execution.childrenOpen == 0 {
        open.append(path + FlowText.item(node))
      } else {
        reportWait(of: node, key, path: path)
      }
    }
  }

  private mutating func visit(hosts: [FlowNode], of parent: String, path: String) {
    let waves = Dictionary(grouping: hosts.filter { !$0.kept }, by: \.wave).sorted {
      $0.key < $1.key
    }
    // The list of hosts is provisional until the first wave begins.
    guard waves.first?.value.contains(where: { $0.execution?.id != "" }) == true else { return }
    for (number, wave) in waves where !wave.allSatisfy(\.skipped) {
      let key = "\(parent) wave \(number)"
      if reported.contains(key) { continue }
      let mark = wave[0].canary ? " (canary)" : ""
      let line = "\(path)wave \(number) of \(waves.count)\(mark)  \(FlowText.hosts(wave))"
      guard wave.allSatisfy(Self.hasEnded) else {
        open.append(line)
        for host in wave { reportWait(of: host, key, path: path) }
        break
      }
      report(key, line, at: wave.compactMap { $0.execution?.endTime }.max())
    }
    let away = hosts.filter {
      $0.phase == .away && !Self.hasEnded($0)
        && reported.insert("\(parent) away \($0.host)").inserted
    }
    if !away.isEmpty { news.append((.distantFuture, " \(path)away: \(FlowText.names(away))")) }
  }

  private mutating func reportWait(of node: FlowNode, _ key: String, path: String) {
    guard node.phase == .waiting || node.phase == .away && !node.step.isEmpty,
      let execution = node.execution, let waiting = execution.waiting,
      ![.parents, .behind, .noCapacity, .unspecified].contains(waiting.reason)
    else { return }
    report(
      "\(key) waits \(waiting.reason.rawValue)",
      """
      \(path)\(FlowText.item(node)) (\(execution.id)) is waiting: \
      \(ExecutionWaiter.text(waiting))
      """,
      at: nil)
  }

  private mutating func report(_ key: String, _ text: String, at time: Instant?) {
    guard reported.insert(key).inserted else { return }
    news.append((time ?? .distantFuture, " " + text.dropLast(text.last == " " ? 1 : 0)))
  }

  private static func hasEnded(_ node: FlowNode) -> Bool {
    ExecutionEnd.isEnd(node.execution?.state ?? .cancelled)
  }
}
