internal import ArgumentParser
internal import Messages
internal import Units

struct ExecutionApprovals: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "approvals", abstract: "List the executions that wait for approval, oldest first.",
    discussion: """
      Examples:
        clusterctl execution approvals
        clusterctl execution approvals --job patch -o name
      """)

  @OptionGroup var global: GlobalOptions
  @Option(help: "Only of this job.", completion: Completion.jobs) var job = ""
  @Option(name: [.customShort("n"), .long], help: "The most executions to list, from 1.")
  var limit = 50

  func run(on cluster: Cluster) async throws {
    try Problem.check(rows: limit)
    var request = ListExecutionsRequest(
      filter: "approval = WAITING", orderBy: "create_time asc", job: job)
    var found: [Execution] = []
    repeat {
      request.pageSize = UInt32(min(limit - found.count, 500))
      let page: ListExecutionsResponse = try await cluster.read(
        Methods.ExecutionService.listExecutions, request)
      found += page.executions
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty && found.count < limit
    Printer(format: cluster.output).list(found, names: \.id) { rows, _ in Self.table(rows) }
    if !request.pageToken.isEmpty {
      Terminal.printError(Listing<Execution>.notice(found.count, "oldest", "-n"))
    }
  }

  private static func table(_ executions: [Execution]) -> Table {
    let now = TimeText.now()
    func moment(_ time: Instant?) -> String { time.map { TimeText.moment($0, now: now) } ?? "–" }
    var table = Table(
      ["ID", "JOB", "ASKED BY", "NEEDS", "DUE", "EXPIRES"].map { .init($0) }, width: Terminal.width)
    for execution in executions {
      let approval = execution.approval ?? ApprovalState()
      let askers =
        approval.requesters.isEmpty ? [ChoiceText.name(execution.origin)] : approval.requesters
      table.add([
        execution.id, execution.job, askers.joined(separator: ", "), approval.approver,
        moment(execution.dueTime), moment(approval.expireTime),
      ])
    }
    return table
  }
}

struct ExecutionApprove: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "approve", abstract: "Let an execution run that waits for approval.",
    discussion: """
      Examples:
        clusterctl execution approve 0000000D80001
        clusterctl execution approve 0000000D80001 --note 'change 4711'
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: ExecutionID.help) var execution: String
  @Option(help: "Why; it stays with the execution.") var note = ""
  @Option(
    help: ArgumentHelp(
      "If its payload was replaced: the revision that 'execution get' has shown.", valueName: "n"))
  var revision: UInt64 = 0

  func run(on cluster: Cluster) async throws {
    let id = try await ExecutionID.resolve(execution, on: cluster)
    let approved: Execution = try await cluster.write(
      Methods.ExecutionService.approveExecution,
      ApproveExecutionRequest(execution: id, note: note, revision: revision))
    Printer(format: cluster.output).object(approved, name: id) {
      ["execution \(id) of \(approved.job) approved"]
    }
  }
}

struct ExecutionRefuse: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "refuse", abstract: "End an execution that waits for approval.",
    discussion: """
      Examples:
        clusterctl execution refuse 0000000D80001
        clusterctl execution refuse 0000000D80001 --note 'not during the sale'
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: ExecutionID.help) var execution: String
  @Option(help: "Why; it stays with the execution.") var note = ""

  func run(on cluster: Cluster) async throws {
    let id = try await ExecutionID.resolve(execution, on: cluster)
    let refused: Execution = try await cluster.write(
      Methods.ExecutionService.refuseExecution, RefuseExecutionRequest(execution: id, note: note))
    Printer(format: cluster.output).object(refused, name: id) {
      ["execution \(id) of \(refused.job) refused"]
    }
  }
}

extension ApprovalState {
  fileprivate var approver: String {
    (notSelf && !requesters.isEmpty ? "another " : "an ") + ChoiceText.name(role)
  }

  var summary: String {
    guard decision != .waiting else {
      let until = expireTime.map { " until \(TimeText.utc($0))" } ?? ""
      let replaced = revision == 0 ? "" : "; the payload was replaced: --revision \(revision)"
      return "wanted from \(approver)\(until)\(replaced)"
    }
    let when = time.map { " at \(TimeText.utc($0))" } ?? ""
    let (who, why) = (by.isEmpty ? "" : " by \(by)", note.isEmpty ? "" : ": \(note)")
    return "\(ChoiceText.name(decision))\(who)\(when)\(why)"
  }
}
