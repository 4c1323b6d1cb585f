import Gateway
import Messages
import Units

/// The list of executions that are waiting for approval, and the forms that approve or reject them.
enum ApprovalPages {
  private static let filter = "approval = WAITING"
  private static let fingerprintName = "_fingerprint"

  static func waiting(_ context: RequestContext) async throws -> ListExecutionsResponse {
    try await context.executions(filter, context.moduleTerm, maximum: 10, oldestFirst: true)
  }

  static func section(_ list: ListExecutionsResponse?, _ context: RequestContext) -> HTML {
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
          .time(execution.approval?.expireTime), buttons(execution, isMain: false, context),
        ])
    }
    return .section(
      "Waiting for approval",
      aside: list.nextPageToken.isEmpty ? "" : .link("View all", .executions(where: filter)),
      table.html)
  }

  static func buttons(_ execution: Execution, isMain: Bool = true, _ context: RequestContext)
    -> HTML
  {
    guard let approval = execution.approval else { return "" }
    let (link, own) = (Link.execution(execution.id), context.over(execution))
    let isOwn = approval.notSelf && approval.requesters.contains(context.identity.principal)
    let role: Access.Role = approval.role == .admin ? .admin : .approver
    let approve = own.button("Approve…", link / "approve", for: role, isMain: isMain)
    let names = [context.identity.principal] + context.identity.bindings.map(\.principal)
    // A rule may omit the issuer of a group.
    let isNamed = approval.approvers.contains { named in
      names.contains { $0 == named || $0.hasSuffix("/" + named.trimmingPrefix("group:")) }
    }
    let mayApprove = approval.approvers.isEmpty || isNamed || context.identity.role == .admin
    return
      "\(if: !isOwn && mayApprove, approve) \(own.button("Reject…", link / "refuse", for: role))"
  }

  static func approve(_ context: RequestContext) async throws -> Form {
    var (form, execution, plan) = try await form("Approve", context)
    if let parts = try await waitingParts(of: execution, context) { return parts }
    let (id, revision) = (execution.id, execution.approval?.revision ?? 0)
    // The form posts the revision of the payload and the fingerprint of the plan that it showed.
    let (current, posted) = (plan?.fingerprint ?? "", context.input[fingerprintName])
    form.version = revision
    form.about += Form.hidden([Parameters.Pair(name: fingerprintName, value: current)])
    // An empty fingerprint would skip the check, so a form that showed no plan sends one that fails it.
    let seen = posted.isEmpty && !current.isEmpty ? "none" : posted
    form.command = CLICommand("execution approve", id).option("note", form["note"])
      .option("revision", revision == 0 ? "" : String(revision)).option("fingerprint", current)
    return form.submits("Approve", done: "Approved.") { values in
      try await context.perform(
        Methods.ExecutionService.approveExecution,
        ApproveExecutionRequest(
          execution: id, note: values.text("note"), revision: values.version, fingerprint: seen))
    }
  }

  static func refuse(_ context: RequestContext) async throws -> Form {
    var (form, execution, _) = try await form("Reject", context)
    if let parts = try await waitingParts(of: execution, context) { return parts }
    let id = execution.id
    form.destroys = true
    form.command = CLICommand("execution reject", id).option("note", form["note"])
    return form.submits("Reject", done: "Rejected.") { values in
      try await context.perform(
        Methods.ExecutionService.refuseExecution,
        RefuseExecutionRequest(execution: id, note: values.text("note")))
    }
  }

  /// Returns a page that leads to the steps and children that wait for approval, if the execution
  /// itself does not.
  private static func waitingParts(of execution: Execution, _ context: RequestContext) async throws
    -> Form?
  {
    guard context.purpose == .view, execution.state == .blocked, !execution.awaitsApproval else {
      return nil
    }
    let flow: GetFlowResponse = try await context.read(
      Methods.ExecutionService.getFlow, GetFlowRequest(execution: execution.id))
    let waiting = flow.nodes.compactMap(\.execution).filter(\.awaitsApproval).prefix(50)
    guard !waiting.isEmpty else { return nil }
    var form = Form("Approvals in \(execution.job)", [], context, back: .execution(execution.id))
    form.about = "The run itself is not waiting for approval, but these parts of it are."
    form.preview = section(ListExecutionsResponse(executions: Array(waiting)), context)
    return form
  }

  private static func form(_ verb: String, _ context: RequestContext) async throws -> (
    Form, Execution, RunPlan?
  ) {
    let execution = try await context.execution(withPayload: true)
    let payload = try await context.payloadForReview(of: execution)
    let link = Link.execution(execution.id)
    var form = Form(
      "\(verb) \(execution.job)", [Field("note", "Note", hint: "Stored with the execution.")],
      context,
      back: link)
    let hosts = HTML.code(execution.placement?.required ?? "")
    form.about = .line(
      .execution(execution.id), "\(execution.source)",
      "scheduled for \(HTML.time(execution.due?.dueTime ?? execution.dueTime))",
      hosts.isEmpty ? nil : "hosts: \(hosts)", execution.approval?.verdict)
    // The reason for waiting says who may approve, and has the email address of an issuer's user.
    if let waiting = execution.waiting, waiting.reason == .approval {
      form.about = .line(form.about, .text(waiting.detail))
    }
    if execution.awaitsApproval, execution.approval?.notEditor == true {
      form.about = .line(form.about, .text("whoever last edited the job cannot approve it"))
    }
    let plan: RunPlan? =
      execution.awaitsApproval
      ? try await context.readIfServed(
        Methods.ExecutionService.getRunPlan, GetRunPlanRequest(execution: execution.id)) : nil
    var preview = try await context.parameterSection(
      of: execution, isMasked: !context.mayDecide(execution))
    preview += await context.review(plan)
    if !payload.isEmpty {
      preview += .section("Payload", Payload(payload).html(download: link / "payload"))
    }
    if context.mayDecide(execution), !execution.item.isEmpty {
      preview += .section("Item", Payload(execution.item).html())
    }
    if !preview.isEmpty { form.preview = preview }
    return (form, execution, plan)
  }
}

extension ApprovalState {
  /// The decision and its author, or nil unless a user has approved or rejected the execution.
  var verdict: HTML? {
    guard decision == .approved || decision == .refused else { return nil }
    let why: HTML = note.isEmpty ? "" : ": \(HTML.excerpt(note, bytes: 1_000))"
    return "\(DisplayName.of(decision.word)) by \(HTML.person(by)) \(HTML.time(time))\(why)"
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
