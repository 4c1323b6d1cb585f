internal import ArgumentParser
internal import Messages
internal import Recovery
internal import Units

struct RecoverClusterCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "recover",
    abstract: "Continue with one stopped node after a majority of the disks was lost.",
    discussion: """
      The last resort: entries that only the lost nodes had are gone. First run --inspect on every
      remaining directory. Choose the one with the highest last term, and among equal terms the one
      with the highest last entry. The node continues alone, as a new cluster, with everything in
      its log. The others join it with empty directories.

      Examples:
        clusterctl recover --data /var/lib/carillon --inspect
        clusterctl recover --data /var/lib/carillon --yes --note 'two disks lost'
      """)

  @OptionGroup var global: GlobalOptions
  @Option(help: "The data directory of the node, which must be stopped.", completion: .directory)
  var data: String
  @Flag(help: "Only print what the directory contains.") var inspect = false
  @Flag(help: "Do not ask for the cluster's id.") var yes = false
  @Option(help: "The id of the cluster that is given up, instead of typing it when asked.")
  var confirm: String?
  @Option(help: "The node's new name (default: as before).") var name: String?
  @Option(
    help: ArgumentHelp("The node's new address (default: as before).", valueName: "host:port"))
  var address: String?
  @Flag(help: "Discard all entries from the first damaged one on.") var discardDamaged = false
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
        "recovered \(data): every entry up to \(NumberText.grouped(report.lastIndex.rawValue)) of "
          + "term \(report.lastTerm) is kept",
        ContinuationText.line(continuation, newName),
        "the previous contents of the directory are in \(outcome.aside): remove them once the "
          + "cluster works",
        "start it:   clusterd --name \(newName) --listen \(newAddress) --data \(data)",
        "the others: clusterd --name … --listen … --data EMPTY --join \(newAddress)",
      ]
    }
  }

  /// The id of the cluster that is given up, which the operator must confirm.
  private func confirmed(_ report: StoppedNodeReport) throws(Problem) -> String {
    if let confirm { return confirm }
    if yes { return report.cluster.description }
    guard Terminal.isOutputTerminal, Terminal.isErrorTerminal else {
      throw Problem(
        "this would give up cluster \(report.cluster) and go on with \(data) alone",
        hint: "add --yes, or --confirm \(report.cluster), to do it; nothing was changed",
        status: .usage)
    }
    Terminal.printError("Type the cluster's id to go on with this directory alone:")
    guard let answer = readLine(), answer == report.cluster.description else {
      throw Problem("that is not its id: nothing was changed", status: .failed)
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
      "APPLIED   entry \(NumberText.grouped(report.appliedIndex.rawValue)), stamped "
        + "\(report.stateTime), digest \(report.digest)",
      "TERM      \(report.term), the highest that it has seen; its log begins with entry "
        + NumberText.grouped(report.firstIndex.rawValue),
      "MEMBERS   "
        + report.members.map { member in
          let name = member.name.isEmpty ? "" : " \(member.name)"
          return "\(member.node)\(name) \(member.address)"
            + (member.isVoter ? "" : " (learner)") + (member.isSelf ? " (this one)" : "")
        }.joined(separator: "  "),
    ]
    if let out = report.out {
      lines.append(
        "OUT       takes no part any more: " + out.split(separator: "\n").joined(separator: " "))
    }
    if report.isJoint { lines.append("NOTE      a change of members was under way") }
    if let damaged = report.damaged {
      lines.append(
        "DAMAGED   \(damaged.count) entries, the first is "
          + NumberText.grouped(damaged.first.rawValue))
    }
    return lines
  }

  static func warning(_ report: StoppedNodeReport) -> [String] {
    let majority = report.voters / 2 + 1
    return [
      "",
      "Every entry up to \(NumberText.grouped(report.lastIndex.rawValue)) is kept, "
        + "acknowledged or not.",
      "Writes that \(majority) of \(report.voters) voters acknowledged without this node are lost: "
        + "the last ones, if it lagged.",
      "The other nodes cannot return with their old directories: those belong to the old cluster.",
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
