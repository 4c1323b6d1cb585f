import Client
import Masking
import Messages
import Units

/// Actions on one execution.
enum ExecutionForms {
  static func requeue(_ context: RequestContext) async throws -> Form {
    let execution = try await context.execution(withPayload: true)
    let passwords = try await context.passwords(of: execution)
    let input = PayloadInput(
      schema: try await context.payloadSchema(ofJob: execution.job), stored: execution.payload,
      passwords: passwords, context)
    let overlap = try await OverlapCheck(PreviewRunRequest(requeue: execution.id), context)
    let parts = StepChoices(
      try await context.members(
        of: execution.id, depth: 0, maxPages: execution.children > 0 ? RunParts.maxPages : 0),
      context.input)
    let options = (input.fields + [ExecutionDefinition.keepField]).map { field in
      var field = field.under("Change the values or the version")
      field.opensGroup = !context.input["as"].isEmpty
      return field
    }
    let fields = overlap.fields + parts.fields + options + [SeenReruns.field([execution])]
    var form = Form("Run \(execution.job) again", fields, context, back: .execution(execution.id))
    let earlier = HTML.execution(execution.requeuedAs)
    form.about = """
      Repeats the run of \(HTML.exactTime(execution.createTime ?? .epoch)) \
      (\(HTML.execution(execution.id))) as a new execution, with a full set of \
      retries.\(if: !earlier.isEmpty, " <b>It was already run again as \(earlier), whose work would be repeated.</b>")\(if: input.fields.isEmpty, " The payload cannot be edited here, because it is too large or binary.")
      """
    form.about = .line(form.about, input.link)
    let edited = input.shown(form.values)
    var difference = HTML()
    if !edited.isEmpty, let before = Payload(passwords.hiding(in: execution.payload)).text {
      difference = Payload.difference(from: before, to: Payload(Bytes(edited.utf8)).text ?? "")
    }
    form.command =
      CLICommand("execution requeue", execution.id).option("payload", edited)
      .flag("keep-definition", if: form.values.flag("keep_definition"))
      .option("from", form.values.text("from_step"))
      .options("done", parts.done(in: form.values)).option("note", form.values.text("note"))
    @Sendable func makeRequest(_ values: FormValues) throws -> RequeueExecutionsRequest {
      var request = RequeueExecutionsRequest(
        selection: Selection(ids: [execution.id]), keepDefinition: values.flag("keep_definition"),
        fromStep: values.text("from_step"), doneSteps: parts.done(in: values),
        note: values.text("note"))
      request.payload = try input.replacement(values)
      if !request.payload.isEmpty { request.contentType = execution.contentType }
      return request
    }
    try await form.tryOut(context) { values in
      let payload = (try? input.replacement(values.restoringPasswords())) ?? []
      let preview = await context.situation(
        of: PreviewRunRequest(request: EnqueueRequest(payload: payload), requeue: execution.id))
      guard execution.mayHaveParts else { return preview.situation + difference }
      let plans = try await context.requeuePreview(makeRequest(values.restoringPasswords()))
      return preview.situation + difference + plans
    }
    return form.submits("Run again") { values in
      try overlap.check(values)
      return try await SeenReruns.requeue(makeRequest(values), of: [execution], context) {
        .done("Started a new execution.", at: .execution($0.first?.requeuedAs ?? execution.id))
      }
    }
  }

  static func cancel(_ context: RequestContext) async throws -> Form {
    let execution = try await context.execution()
    let grace = Field(
      "grace", "Grace period", .text, "",
      hint:
        "The time between SIGTERM and SIGKILL. 0s kills immediately. Default: the job's setting.")
    let isOperator = context.over(execution).may(.operator)
    var form = Form(
      "Cancel \(execution.job)",
      execution.state == .running && isOperator && !execution.watched ? [grace] : [], context,
      back: .execution(execution.id))
    form.about = """
      The state of execution \(HTML.execution(execution.id)) is \(execution.badge). A running \
      process receives SIGTERM, followed by SIGKILL if it does not exit.
      """
    if execution.watched { form.about = "The job is watched, so its command is not stopped." }
    if execution.workerLostTime != nil, isOperator {
      let abandon = HTML.link("abandon the attempt", Link.execution(execution.id) / "abandon")
      form.about +=
        """
         The worker is not responding, so it cannot stop the process. To end the execution now, \
        \(abandon).
        """
    }
    if execution.childrenOpen > 0 {
      form.about +=
        " Its steps, host runs and child executions are also cancelled, except for cleanup steps."
      let open = try await context.members(of: execution.id, maxPages: FlowSections.maxPages)
        .filter { !$0.id.isEmpty && $0.execution?.state.hasEnded == false }
      let rows = open.prefix(5).map {
        "<p>\(HTML.line($0.linkedTitle, $0.badge, $0.why))</p>" as HTML
      }
      form.preview =
        open.isEmpty ? nil : "<p><b>\(open.count.of("part")) in progress</b></p>\(rows)"
    }
    form.destroys = true
    form.command = CLICommand("execution cancel", execution.id).option("grace", form["grace"])
    return form.submits("Cancel execution", done: "Cancellation requested.") { values in
      try await context.perform(
        Methods.ExecutionService.cancelExecution,
        CancelExecutionRequest(execution: execution.id, grace: try values.duration("grace")))
    }
  }

  static func delete(_ context: RequestContext) async throws -> Form {
    let execution = try await context.execution()
    var form = Form(
      "Delete execution of \(execution.job)", [], context, back: .execution(execution.id))
    form.about = """
      Execution \(HTML.execution(execution.id)) is deleted permanently, including its log and \
      result, and any steps and children.
      """
    form.destroys = true
    form.command = CLICommand("execution delete", execution.id)
    return form.submits("Delete") { _ in
      try await context.perform(
        Methods.ExecutionService.deleteExecution, DeleteExecutionRequest(execution: execution.id))
      return .done("Deleted.", at: .executions(where: FilterText.term("job", execution.job)))
    }
  }
}
