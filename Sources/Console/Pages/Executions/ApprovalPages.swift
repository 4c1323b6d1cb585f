import Gateway
import Messages
import Units

/// What waits for approval, and the forms that decide about it.
enum ApprovalPages {
  private static let filter = "approval = WAITING"

  /// Nil from a leader of an earlier release, which lacks the filter.
  static func waiting(_ visit: RequestContext) async throws -> ListExecutionsResponse? {
    do {
      return try await visit.executions(filter, visit.moduleTerm, maximum: 10, oldestFirst: true)
    } catch let problem as HTTPProblem where problem.failure.code == .invalidArgument {
      return nil
    }
  }

  static func section(_ list: ListExecutionsResponse?, _ visit: RequestContext) -> HTML {
    guard let list, !list.executions.isEmpty else { return "" }
    var table = Table("approvals", ["Job", .init("From", .wide), "Due", "Expires", "Decision"])
    for execution in list.executions {
      table.add(
        execution.id,
        [
          .link(execution.job, .execution(execution.id)), execution.source,
          .time(execution.dueTime),
          .time(execution.approval?.expireTime), buttons(execution, visit),
        ])
    }
    return .section(
      "Waiting for approval",
      aside: list.nextPageToken.isEmpty ? "" : .link("All", .executions(where: filter)), table.html)
  }

  static func buttons(_ execution: Execution, _ visit: RequestContext) -> HTML {
    guard let approval = execution.approval else { return "" }
    let (link, own) = (Link.execution(execution.id), visit.over(execution))
    let isOwn = approval.notSelf && approval.requesters.contains(visit.identity.principal)
    let approve = own.button("Approve…", link / "approve", for: approval.role, isMain: true)
    return "\(if: !isOwn, approve) \(own.button("Refuse…", link / "refuse", for: approval.role))"
  }

  static func approve(_ visit: RequestContext) async throws -> Form {
    var (form, execution) = try await form("Approve", visit)
    let (id, revision) = (execution.id, execution.approval?.revision ?? 0)
    // The page posts the revision of the payload that it has shown.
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
    var (form, execution) = try await form("Refuse", visit)
    let id = execution.id
    form.destroys = true
    form.command = CLICommand("execution refuse", id).option("note", form["note"])
    return form.submits("Refuse", done: "Refused.") { values in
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
      "\(verb) \(execution.job)", [Field("note", "Note", hint: "It stays with the execution.")],
      visit,
      back: link)
    let hosts = HTML.code(execution.placement?.required ?? "")
    form.about = .line(
      .execution(execution.id), "from \(execution.source)", "due \(HTML.time(execution.dueTime))",
      hosts.isEmpty ? nil : "only on \(hosts)", execution.approval?.verdict)
    if !payload.isEmpty { form.preview = Payload(payload).html(download: link / "payload") }
    return (form, execution)
  }
}

extension ApprovalState {
  /// Nil unless a person has decided.
  var verdict: HTML? {
    guard decision == .approved || decision == .refused else { return nil }
    let why: HTML = note.isEmpty ? "" : ": \(HTML.excerpt(note, bytes: 1_000))"
    return "\(decision.word.lowercased()) by \(HTML.excerpt(by)) \(HTML.time(time))\(why)"
  }
}

extension EnqueueResponse.Disposition {
  /// For the person who has asked for a run.
  var notice: String {
    switch self {
    case .kept: "This execution has the same key, so no other was created."
    case .replaced, .debounced: "This execution had not started, and has your payload."
    case .throttled: "This execution began the job's window, so no other was created."
    default: ""
    }
  }
}
