internal import ArgumentParser
internal import Client
internal import Control
internal import GRPC
internal import Messages
internal import Recovery
internal import Units

struct RecoverClusterCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "recover",
    abstract: "Rebuild the cluster from one node after most nodes have lost their data.",
    discussion: """
      This is a last resort: log entries that only the lost nodes had are gone permanently.

      First stop the remaining nodes, and run the command with --inspect on each data \
      directory. Choose the directory whose LAST line shows the highest term. If the terms are equal, \
      choose the one with the highest entry. Recovery turns that node into a new single-node \
      cluster that keeps its entire log. The other nodes then join it again. No jobs start until \
      you run 'clusterctl release'. The command refuses if the old cluster can still form a majority.

      Examples:
        clusterctl recover --data /var/lib/carillon --inspect
        clusterctl recover --data /var/lib/carillon --yes --note 'two disks lost'
      """)

  @OptionGroup var global: GlobalOptions
  @Option(
    help: ArgumentHelp(
      "The data directory of the node, which must be stopped.", valueName: "directory"),
    completion: .directory)
  var data: String
  @Flag(help: "Show what the directory contains, without changing it.") var inspect = false
  @Flag(help: "Do not ask for the cluster ID as confirmation.") var yes = false
  @Option(
    help: ArgumentHelp(
      "Confirm without a prompt by giving the ID of the cluster to abandon.",
      valueName: "cluster-id"))
  var confirm: String?
  @Option(help: "A new name for the node (default: its current name).") var name: String?
  @Option(
    help: ArgumentHelp(
      "A new address for the node (default: its current address).", valueName: "host:port"))
  var address: String?
  @Flag(help: "Discard the first damaged log entry and all entries after it.")
  var discardDamaged = false
  @OptionGroup var position: LogPositionOptions

  func run() async throws {
    try position.check(address)
    let report = try offline { () throws(RecoveryFailure) in try QuorumRecovery.inspect(data) }
    let format = global.outputFormat
    if inspect {
      return Printer(format: format).tree(
        StoppedNodeText.json(report), name: "\(report.lastTerm) \(report.lastIndex)"
      ) { StoppedNodeText.lines(report) }
    }
    if format == .table || format == .wide {
      for line in StoppedNodeText.lines(report) + StoppedNodeText.warning(report) {
        Terminal.printError(line)
      }
    }
    try await checkQuorumIsLost(report)
    let cluster = try confirmed(report)
    var line = ProgressLine("applying entries")
    let recovery = QuorumRecovery(
      directory: data, name: name, address: address, index: position.logIndex,
      discardsDamaged: discardDamaged, note: position.note ?? "")
    let outcome = try offline { () throws(RecoveryFailure) in
      try recovery.run(confirmed: cluster, at: TimeText.now()) { done, all in
        line.show(done, of: all)
      }
    }
    line.clear()
    let continuation = outcome.continuation
    let newName = name ?? report.name
    let newAddress = address ?? report.address
    Printer(format: format).tree(
      ContinuationText.json(continuation, from: report.cluster, data), name: data
    ) {
      [
        """
        recovered \(data): kept all log entries up to entry \
        \(NumberText.grouped(report.lastIndex.rawValue)) of term \(report.lastTerm)
        """,
        ContinuationText.line(continuation, newName),
        """
        the previous contents of the directory are in \(outcome.aside); delete them once the \
        cluster works
        """,
        "start this node: clusterd --name \(newName) --listen \(newAddress) --data \(data)",
        "add other nodes: clusterctl member join-command NAME",
        "the cluster is on hold: nothing runs until 'clusterctl release', which has a --dry-run",
      ]
    }
  }

  /// Two clusters would each run every job.
  private func checkQuorumIsLost(_ report: StoppedNodeReport) async throws(Problem) {
    var running: [String] = []
    for member in report.members where member.isVoter && !member.isSelf {
      guard let address = Address(member.address),
        await address.isNode(of: report.cluster.description)
      else {
        continue
      }
      running.append(member.name.isEmpty ? member.address : member.name)
    }
    let own =
      report.out == nil && report.damaged == nil
      ? report.members.count { $0.isSelf && $0.isVoter } : 0
    guard !running.isEmpty, running.count + own > report.voters / 2 else { return }
    let names = running.joined(separator: ", ")
    throw Problem(
      running.count > report.voters / 2
        ? "a majority of the cluster is still running: \(names)"
        : "this node and the running ones (\(names)) are a majority of the cluster",
      hint:
        "start this node instead, or stop the others if you really must recover; nothing was changed",
      status: .failed)
  }

  /// Returns the ID of the cluster to abandon, as confirmed by the operator.
  private func confirmed(_ report: StoppedNodeReport) throws(Problem) -> String {
    if let confirm { return confirm }
    if yes { return report.cluster.description }
    guard Terminal.isOutputTerminal, Terminal.isErrorTerminal else {
      throw Problem(
        """
        confirmation required: this would abandon cluster \(report.cluster) and create a single-node \
        cluster from \(data)
        """,
        hint: "add --yes or --confirm \(report.cluster) to confirm; nothing was changed",
        status: .usage)
    }
    Terminal.printError(
      """
      To abandon the old cluster and create a single-node cluster from this directory, type the old \
      cluster's ID:
      """)
    guard let answer = readLine(), answer == report.cluster.description else {
      throw Problem("the cluster ID does not match; nothing was changed", status: .failed)
    }
    return answer
  }
}

/// Describes the contents of a stopped node's directory.
enum StoppedNodeText {
  static func lines(_ report: StoppedNodeReport) -> [String] {
    var lines = [
      "DIRECTORY \(report.directory)",
      "NODE      \(report.name.isEmpty ? "?" : report.name) (\(report.node)) at \(report.address), "
        + "incarnation \(report.incarnation)",
      "CLUSTER   \(report.cluster)",
      "LAST      term \(report.lastTerm), entry \(NumberText.grouped(report.lastIndex.rawValue))",
      """
      APPLIED   entry \(NumberText.grouped(report.appliedIndex.rawValue)), as of \
      \(report.stateTime), digest \(report.digest)
      """,
      "TERM      \(report.term) is the highest seen; the log starts at entry "
        + NumberText.grouped(report.firstIndex.rawValue),
      "MEMBERS   "
        + report.members.map { member in
          let name = member.name.isEmpty ? "" : " \(member.name)"
          return "\(member.node)\(name) \(member.address)"
            + (member.isVoter ? "" : " (learner)") + (member.isSelf ? " (this node)" : "")
        }.joined(separator: "  "),
    ]
    if let out = report.out {
      lines.append(
        "OUT       no longer participates in the cluster: "
          + out.split(separator: "\n").joined(separator: " "))
    }
    if report.isJoint { lines.append("NOTE      a membership change was in progress") }
    if let damaged = report.damaged {
      lines.append(
        "DAMAGED   \(damaged.count) entries, starting at entry "
          + NumberText.grouped(damaged.first.rawValue))
    }
    return lines
  }

  static func warning(_ report: StoppedNodeReport) -> [String] {
    let majority = report.voters / 2 + 1
    return [
      "",
      """
      All log entries up to \(NumberText.grouped(report.lastIndex.rawValue)) will be kept, \
      whether or not they were acknowledged.
      """,
      """
      If this node was lagging, recent writes that \(majority) of \(report.voters) voters \
      acknowledged without it will be lost.
      """,
      """
      The other nodes cannot rejoin with their old data directories, which belong to the old \
      cluster.
      """,
    ]
  }

  static func json(_ report: StoppedNodeReport) -> JSON {
    typealias Member = JSON.Member
    var members = [
      Member("data", .string(report.directory)), Member("cluster", .string("\(report.cluster)")),
      Member("node", .string("\(report.node.rawValue)")), Member("name", .string(report.name)),
      Member("address", .string(report.address)),
      Member("incarnation", .string("\(report.incarnation)")),
      Member("term", .string("\(report.term)")),
      Member("lastTerm", .string("\(report.lastTerm)")),
      Member("lastIndex", .string("\(report.lastIndex)")),
      Member("appliedIndex", .string("\(report.appliedIndex)")),
      Member("firstIndex", .string("\(report.firstIndex)")),
      Member("digest", .string("\(report.digest)")),
      Member("stateTime", .string("\(report.stateTime)")), Member("joint", .bool(report.isJoint)),
      Member(
        "members",
        .array(
          report.members.map {
            .object([
              Member("id", .string("\($0.node.rawValue)")), Member("name", .string($0.name)),
              Member("address", .string($0.address)), Member("voter", .bool($0.isVoter)),
              Member("self", .bool($0.isSelf)),
            ])
          })),
    ]
    if let out = report.out { members.append(Member("out", .string(out))) }
    if let damaged = report.damaged {
      members.append(Member("firstDamagedIndex", .string("\(damaged.first)")))
      members.append(Member("damagedEntries", .number("\(damaged.count)")))
    }
    return .object(members)
  }
}
