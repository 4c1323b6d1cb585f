internal import ArgumentParser
internal import Messages
internal import Units

struct ExecutionApprovals: WatchableCommand {
  static let configuration = CommandConfiguration(
    commandName: "approvals",
    abstract: "List executions that are waiting for approval, oldest first.",
    discussion: """
      After the list, it prints what each execution would run and where, and the command that approves \
      exactly that. To reject an execution, use 'clusterctl execution reject'.

      Examples:
        clusterctl execution approvals
        clusterctl execution approvals --job patch -o name
      """)

  @OptionGroup var watching: WatchOption
  @OptionGroup var global: GlobalOptions
  @Option(help: "List only executions of this job.", completion: Completion.jobs) var job = ""
  @Option(
    name: [.customShort("n"), .long],
    help: ArgumentHelp("The maximum number of executions to list.", valueName: "n"))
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
    let isText = cluster.output == .table || cluster.output == .wide
    let details = isText ? try await Self.details(of: found, on: cluster) : []
    Printer(format: cluster.output).list(found, names: \.id, footer: details) { rows, _ in
      Self.table(rows)
    }
    if !request.pageToken.isEmpty {
      Terminal.printError(Listing<Execution>.notice(found.count, "oldest", "-n"))
    }
  }

  private static func details(of executions: [Execution], on cluster: Cluster) async throws
    -> [String]
  {
    var lines: [String] = []
    for execution in executions {
      do {
        let review = try await ApprovalReview(execution.id, on: cluster)
        guard review.plan != nil else { continue }
        lines += ["", review.title] + review.planLines
        lines.append(FieldLine.text("to approve", review.approveCommand))
      } catch let problem as Problem where [.missing, .data].contains(problem.status) {
        // The execution has ended since it was listed.
      }
    }
    return lines
  }

  private static func table(_ executions: [Execution]) -> Table {
    let now = TimeText.now()
    func moment(_ time: Instant?) -> String { time.map { TimeText.moment($0, now: now) } ?? "–" }
    var table = Table(
      ["ID", "JOB", "REQUESTED BY", "APPROVER", "SCHEDULED", "EXPIRES"].map { .init($0) },
      width: Terminal.width)
    for execution in executions {
      let approval = execution.approval ?? ApprovalState()
      let askers =
        approval.requesters.isEmpty
        ? [ChoiceText.name(execution.origin)] : approval.requesters.map(People.name)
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
    commandName: "approve", abstract: "Approve an execution so that it can run.",
    discussion: """
      Executions of a job with --approval wait until someone with the required role approves \
      them. For a flow that needs no approval itself, this approves its step that is waiting.

      Examples:
        clusterctl execution approve 0000000D80001
        clusterctl execution approve 0000000D80001 --note 'change 4711'
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: ExecutionID.help, completion: Completion.executions) var execution: String
  @Option(
    name: .note,
    help: ArgumentHelp(
      "The reason for the approval, which is recorded with the execution.", valueName: "text"))
  var note = ""
  @Option(
    help: ArgumentHelp(
      """
      The payload revision that you reviewed, as shown by 'execution get'. Required if the \
      payload has been replaced.
      """, valueName: "n"))
  var revision: UInt64 = 0
  @Option(
    help: ArgumentHelp(
      """
      The fingerprint of the plan that you reviewed, as shown by 'execution approvals'. The approval \
      fails if the commands or the hosts have changed since.
      """, valueName: "hash"))
  var fingerprint: String?

  func run(on cluster: Cluster) async throws {
    guard fingerprint != "" else {
      throw Problem("--fingerprint has no value", status: .usage)
    }
    let review = try await ApprovalReview.find(execution, toApprove: true, on: cluster)
    let (id, current) = (review.execution.id, review.plan?.fingerprint ?? "")
    // Without --fingerprint, the current one ensures that the output shows what was approved.
    let approved: Execution = try await cluster.write(
      Methods.ExecutionService.approveExecution,
      ApproveExecutionRequest(
        execution: id, note: note, revision: revision, fingerprint: fingerprint ?? current))
    Printer(format: cluster.output).object(approved, name: id) {
      ["execution \(id) of \(approved.job) approved"] + review.planLines
    }
  }
}

struct ExecutionRefuse: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "reject", abstract: "Reject an execution that is waiting for approval.",
    discussion: """
      The execution ends without running. For a flow that needs no approval itself, this rejects its \
      step that is waiting.

      Examples:
        clusterctl execution reject 0000000D80001
        clusterctl execution reject 0000000D80001 --note 'not during the sale'
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: ExecutionID.help, completion: Completion.executions) var execution: String
  @Option(
    name: .note,
    help: ArgumentHelp(
      "The reason for the rejection, which is recorded with the execution.", valueName: "text"))
  var note = ""

  func run(on cluster: Cluster) async throws {
    let id = try await ApprovalReview.find(execution, toApprove: false, on: cluster).execution.id
    let refused: Execution = try await cluster.write(
      Methods.ExecutionService.refuseExecution, RefuseExecutionRequest(execution: id, note: note))
    Printer(format: cluster.output).object(refused, name: id) {
      ["execution \(id) of \(refused.job) rejected"]
    }
  }
}

extension ApprovalState {
  fileprivate var approver: String {
    var text = (notSelf && !requesters.isEmpty ? "another " : "an ") + ChoiceText.name(role)
    if !approvers.isEmpty { text = approvers.map(People.name).joined(separator: " or ") }
    guard notEditor else { return text }
    let names = editors.map(People.name).joined(separator: ", ")
    return text + ", except the last editor" + (names.isEmpty ? "" : " (\(names))")
  }

  var summary: String {
    guard decision != .waiting else {
      let until = expireTime.map { " until \(TimeText.utc($0))" } ?? ""
      let replaced =
        revision == 0 ? "" : "; the payload was replaced, so approve with --revision \(revision)"
      return "required from \(approver)\(until)\(replaced)"
    }
    let when = time.map { " at \(TimeText.utc($0))" } ?? ""
    let (who, why) = (by.isEmpty ? "" : " by \(People.name(by))", note.isEmpty ? "" : ": \(note)")
    let outcome = decision == .refused ? "rejected" : ChoiceText.name(decision)
    return "\(outcome)\(who)\(when)\(why)"
  }
}
