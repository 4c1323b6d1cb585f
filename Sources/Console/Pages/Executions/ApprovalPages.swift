import Gateway
import Messages
import Units

/// The list of executions that are waiting for approval, and the forms that approve or reject them.
enum ApprovalPages {
  private static let filter = "approval = WAITING"

  /// Returns nil if the leader runs an earlier release, which does not support the filter.
  static func waiting(_ visit: RequestContext) async throws -> ListExecutionsResponse? {
    do {
      return try await visit.executions(filter, visit.moduleTerm, maximum: 10, oldestFirst: true)
    } catch let problem as HTTPProblem where problem.failure.code == .invalidArgument {
      return nil
    }
  }

  static func section(_ list: ListExecutionsResponse?, _ visit: RequestContext) -> HTML {
    guard let list, !list.executions.isEmpty else { return "" }
    var table = Table(
      "approvals",
      ["Job", "Execution", .init("Trigger", .wide), "Scheduled", "Expires", "Decision"])
    for execution in list.executions {
      table.add(
        execution.id,
        [
          .job(execution.job), .execution(execution.id), execution.source,
          .time(execution.dueTime),
          .time(execution.approval?.expireTime), buttons(execution, visit),
        ])
    }
    return .section(
      "Waiting for approval",
      aside: list.nextPageToken.isEmpty ? "" : .link("View all", .executions(where: filter)),
      table.html)
  }

  static func buttons(_ execution: Execution, _ visit: RequestContext) -> HTML {
    guard let approval = execution.approval else { return "" }
    let (link, own) = (Link.execution(execution.id), visit.over(execution))
    let isOwn = approval.notSelf && approval.requesters.contains(visit.identity.principal)
    let approve = own.button("Approve…", link / "approve", for: approval.role, isMain: true)
    return "\(if: !isOwn, approve) \(own.button("Reject…", link / "refuse", for: approval.role))"
  }

  static func approve(_ visit: RequestContext) async throws -> Form {
    var (form, execution) = try await form("Approve", visit)
    let (id, revision) = (execution.id, execution.approval?.revision ?? 0)
    // The form posts the revision of the payload that it showed.
    form.version = revision
    form.command = CLICommand("execution approve", id).option("note", form["note"])
      .option("revision", revision == 0 ? "" : String(revision))
    return form.submits("Approve", done: "Approved.") { values in
      try await visit.perform(
        Methods.ExecutionService.approveExecution,
        ApproveExecutionRequest(execution: id, note: values.text("note"), revision: values.version))
    }
  }

  static func refuse(_ visit: RequestContext) async throws -> Form {
    var (form, execution) = try await form("Reject", visit)
    let id = execution.id
    form.destroys = true
    form.command = CLICommand("execution reject", id).option("note", form["note"])
    return form.submits("Reject", done: "Rejected.") { values in
      try await visit.perform(
        Methods.ExecutionService.refuseExecution,
        RefuseExecutionRequest(execution: id, note: values.text("note")))
    }
  }

  private static func form(_ verb: String, _ visit: RequestContext) async throws -> (
    Form, Execution
  ) {
    let execution = try await visit.execution(withPayload: true)
    let payload = try await visit.passwords(of: execution).hiding(in: execution.payload)
    let link = Link.execution(execution.id)
    var form = Form(
      "\(verb) \(execution.job)", [Field("note", "Note", hint: "Stored with the execution.")],
      visit,
      back: link)
    let hosts = HTML.code(execution.placement?.required ?? "")
    form.about = .line(
      .execution(execution.id), "\(execution.source)",
      "scheduled for \(HTML.time(execution.dueTime))",
      hosts.isEmpty ? nil : "hosts: \(hosts)", execution.approval?.verdict)
    if !payload.isEmpty { form.preview = Payload(payload).html(download: link / "payload") }
    return (form, execution)
  }
}

extension ApprovalState {
  /// The decision and its author, or nil unless a user has approved or rejected the execution.
  var verdict: HTML? {
    guard decision == .approved || decision == .refused else { return nil }
    let why: HTML = note.isEmpty ? "" : ": \(HTML.excerpt(note, bytes: 1_000))"
    return "\(DisplayName.of(decision.word)) by \(HTML.excerpt(by)) \(HTML.time(time))\(why)"
  }
}

extension EnqueueResponse.Disposition {
  /// The message for the user who requested the run.
  var notice: String {
    switch self {
    case .kept: "No new execution was created, because this one has the same deduplication key."
    case .replaced, .debounced: "This execution had not started yet, so it now has your payload."
    case .throttled:
      """
      No new execution was created, because the job is throttled. This execution started the \
      current window.
      """
    default: ""
    }
  }
}
