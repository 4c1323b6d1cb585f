import Messages
import Units

/// Actions on one execution.
enum ExecutionForms {
  static func requeue(_ visit: RequestContext) async throws -> Form {
    let execution = try await visit.execution(withPayload: true)
    let isEditable = execution.payload.count <= 256 << 10
    let stored = isEditable ? Payload(execution.payload).text?.withPlainLineEnds : nil
    var fields = [
      Field("keep_definition", "Use the job as it was then, not as it is", .checkbox)
    ]
    let passwords = try await visit.passwords(of: execution)
    let payload = Field("payload", "Payload", .lines(8), stored ?? "").hiding(passwords.hiding(in:))
    if stored != nil { fields.insert(payload, at: 0) }
    var form = Form("Requeue \(execution.job)", fields, visit, back: .execution(execution.id))
    let earlier = HTML.execution(execution.requeuedAs)
    form.about = """
      A new execution gets all its tries. \(HTML.execution(execution.id)) stays as it ended.\
      \(if: !earlier.isEmpty, " It was requeued before, as \(earlier).")\
      \(if: stored == nil, " Its payload is too large to edit here, or is no text.")
      """
    form.about += try await FlowSections(execution, visit).requeueNote
    let isEdited = form.values.changed.contains("payload")
    form.preview = isEdited ? Payload.difference(from: payload.initial, to: form["payload"]) : ""
    form.command =
      CLICommand("execution requeue", execution.id).option(
        "payload", isEdited ? form["payload"] : ""
      )
      .flag("keep-definition", if: form.values.flag("keep_definition"))
    return form.submits("Requeue") { values in
      var request = RequeueExecutionsRequest(
        selection: Selection(ids: [execution.id]), keepDefinition: values.flag("keep_definition"))
      if isEdited {
        (request.payload, request.contentType) = (values.bytes("payload"), execution.contentType)
        guard !request.payload.isEmpty else {
          throw Failure.field(
            "payload", .fieldInvalid, "a requeue cannot take it away: write {} or null")
        }
      }
      let answer: RequeueExecutionsResponse = try await visit.write(
        Methods.ExecutionService.requeueExecutions, request)
      return .done("Requeued.", at: .execution(answer.items.first?.requeuedAs ?? execution.id))
    }
  }

  static func cancel(_ visit: RequestContext) async throws -> Form {
    let execution = try await visit.execution()
    let grace = Field(
      "grace", "Between SIGTERM and SIGKILL", .text, "",
      hint: "Empty is as its job says; 0s kills at once.")
    var form = Form(
      "Cancel \(execution.job)", execution.state == .running ? [grace] : [], visit,
      back: .execution(execution.id))
    form.about = """
      \(HTML.execution(execution.id)) is \(execution.badge). A running handler gets SIGTERM, and SIGKILL \
      if it does not end.
      """
    if execution.workerLostTime != nil {
      let abandon = HTML.link("abandon the attempt", Link.execution(execution.id) / "abandon")
      form.about +=
        " Its worker has stopped answering and cannot do that. To end it now, \(abandon)."
    }
    if execution.childrenOpen > 0 {
      form.about += " Its steps, hosts or children are cancelled too."
    }
    form.destroys = true
    form.command = CLICommand("execution cancel", execution.id).option("grace", form["grace"])
    return form.submits("Cancel the execution", done: "It is being cancelled.") { values in
      try await visit.perform(
        Methods.ExecutionService.cancelExecution,
        CancelExecutionRequest(execution: execution.id, grace: try values.duration("grace")))
    }
  }

  static func delete(_ visit: RequestContext) async throws -> Form {
    let execution = try await visit.execution()
    var form = Form(
      "Delete an execution of \(execution.job)", [], visit, back: .execution(execution.id))
    form.about = "\(HTML.execution(execution.id)) is deleted for good, with its log and its result."
    form.destroys = true
    form.command = CLICommand("execution delete", execution.id)
    return form.submits("Delete") { _ in
      try await visit.perform(
        Methods.ExecutionService.deleteExecution, DeleteExecutionRequest(execution: execution.id))
      return .done("Deleted.", at: .executions(where: FilterText.term("job", execution.job)))
    }
  }
}
