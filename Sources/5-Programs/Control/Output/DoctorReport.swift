internal import Messages

/// The findings of all nodes. Every node checks the whole cluster and the worst verdict wins,
/// because a broken link is visible only from its ends.
struct DoctorReport {
  private var all: [DiagnoseResponse] = []

  /// Adds a node's findings, or a finding about its failure to respond. Throws if the caller lacks
  /// permission.
  mutating func add(_ result: Result<[DiagnoseResponse], Problem>, of node: String) throws(Problem)
  {
    switch result {
    case .success(let findings): for finding in findings { add(finding) }
    case .failure(let problem) where problem.status == .notPermitted: throw problem
    case .failure(let problem):
      add(
        DiagnoseResponse(
          node: node, check: "member", verdict: .bad, finding: problem.message,
          remedy: "start the node, or restart it if it hangs, and check the network"))
    }
  }

  /// Adds a quorum finding if no node was able to run the checks.
  mutating func addQuorumIfMissing(_ status: ClusterStatus) {
    guard !all.contains(where: { $0.check == "quorum" }) else { return }
    let isLed = !status.leader.isEmpty
    add(
      DiagnoseResponse(
        check: "quorum", verdict: isLed ? .good : .bad,
        finding: isLed
          ? "\(status.leader) is the leader" : "\(status.node) does not know of a leader",
        remedy: isLed ? "" : "run 'clusterctl status' to see whether enough voters are up"))
  }

  /// Adds a warning about the jobs whose behaviour the last upgrade has changed.
  mutating func addJobsChangedByUpgrade(_ jobs: [Job]) {
    guard !jobs.isEmpty else { return }
    add(
      DiagnoseResponse(
        check: "upgrade", verdict: .warning,
        finding: "the upgrade has changed what these jobs do: \(JobFolder.list(jobs.map(\.name)))",
        remedy: """
          read each job's warning with 'clusterctl job get JOB'; the job's next edit clears the warning
          """))
  }

  /// Adds a warning about the hosts that an import has found missing, but has not removed.
  mutating func addDepartedHosts(among hosts: [Host]) {
    let names = hosts.compactMap(\.definition).filter(\.hasLeft).map { "\($0.host) (\($0.source))" }
    guard !names.isEmpty else { return }
    add(
      DiagnoseResponse(
        check: "inventory", verdict: .warning,
        finding: "these hosts have left their inventory: \(JobFolder.list(names))",
        remedy: "repeat 'clusterctl host import' with --prune, or use 'clusterctl host forget NAME'"
      ))
  }

  func isDown(_ node: String) -> Bool {
    all.contains { $0.node == node && $0.check == "member" && $0.verdict == .bad }
  }

  /// Returns the findings about the cluster, followed by those of each node.
  func findings(of nodes: [String]) -> [DiagnoseResponse] {
    ([""] + nodes).flatMap { node in all.filter { $0.node == node } }
  }

  private mutating func add(_ finding: DiagnoseResponse) {
    let key = (finding.node, finding.check, finding.subject)
    guard let index = all.firstIndex(where: { ($0.node, $0.check, $0.subject) == key }) else {
      return all.append(finding)
    }
    if finding.verdict.rawValue > all[index].verdict.rawValue { all[index] = finding }
  }

  static func name(_ finding: DiagnoseResponse) -> String {
    "\(finding.node.isEmpty ? "cluster" : finding.node)/\(finding.check)"
  }

  /// Formats the findings. Unless `all` is set, the good findings of a node share one line.
  static func lines(_ findings: [DiagnoseResponse], all: Bool) -> [String] {
    var rows: [[String]] = []
    var nodes: [String] = []
    for finding in findings where !nodes.contains(finding.node) { nodes.append(finding.node) }
    for node in nodes {
      let own = findings.filter { $0.node == node }
      let short = all || node.isEmpty ? [] : own.filter { $0.verdict == .good }
      let name = node.isEmpty ? "cluster" : node
      if !short.isEmpty {
        rows.append(["✓", name, "", short.map(\.check).joined(separator: ", ")])
      }
      for finding in own where !short.contains(finding) {
        let mark = finding.verdict == .good ? "✓" : finding.verdict == .warning ? "!" : "✗"
        rows.append([mark, name, finding.check, finding.finding])
        if !finding.remedy.isEmpty { rows.append(["", "", "", "fix: \(finding.remedy)"]) }
      }
    }
    var table = Table([.init(" "), .init("NODE"), .init("CHECK"), .init("FINDING")])
    for row in rows { table.add(row) }
    let bad = findings.count { $0.verdict == .bad }
    let warnings = findings.count { $0.verdict == .warning }
    let summary =
      "\(findings.count) checks: "
      + (bad + warnings == 0
        ? "all good" : "\(bad) bad, \(warnings) \(warnings == 1 ? "warning" : "warnings")")
    return table.lines + [summary]
  }
}
