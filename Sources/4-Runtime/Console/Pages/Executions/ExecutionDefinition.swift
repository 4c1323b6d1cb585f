import Masking
import Messages
import Units

/// The parts of an execution's page that describe the version of the job that it ran.
enum ExecutionDefinition {
  static var keepField: Field {
    Field(
      "keep_definition", "Use the job as it was then", .checkbox,
      hint:
        "Runs the command and the module files of the original execution, instead of the newest.")
  }

  static func html(_ execution: Execution, _ context: RequestContext) async throws -> HTML {
    let command = Passwords.hiding(inText: execution.command)
    let block: HTML = command.isEmpty ? "" : #"<pre class="document">\#(command)</pre>"#
    let isLong = command.utf8.count > 1_000 || command.utf8.count { $0 == 0x0A } > 8
    let values = try await context.parameterSection(of: execution)
    return try await changes(execution, context) + values
      + (isLong ? .fold("Command", block) : .section("Command", block))
  }

  private static func changes(_ execution: Execution, _ context: RequestContext) async throws
    -> HTML
  {
    guard execution.state == .failed || execution.state == .timeout else { return "" }
    let found: ExecutionChanges? = try await context.readIfServed(
      Methods.ExecutionService.getExecutionChanges,
      GetExecutionChangesRequest(execution: execution.id))
    guard let found, !found.lastSuccess.isEmpty else { return "" }
    let success = HTML.line(
      "Last success: \(HTML.link(markup: .time(found.lastSuccessTime), .execution(found.lastSuccess)))",
      found.lastSuccessHost.isEmpty ? nil : "on \(found.lastSuccessHost)")
    let remark: HTML =
      found.incomplete
      ? "<p>Some changes may be missing.</p>"
      : found.changes.isEmpty
        ? "<p>The definition, parameters, files, secrets and host have not changed.</p>" : ""
    let facts = HTML.facts(found.changes.map { fact($0, of: execution.job) })
    return .section(
      "Changes since the last success",
      aside: .link("All versions", .job(execution.job) / "versions"),
      "<p>\(success)</p>\(facts)\(remark)")
  }

  private static func fact(_ change: ExecutionChanges.Change, of job: String) -> (String, HTML?) {
    var values = FieldChange(field: change.subject, before: change.before, after: change.after)
    if change.kind != .definition { values.field = change.kind == .bundle ? "bundle" : "host" }
    let (label, shown): (String, HTML?) =
      switch change.kind {
      case .secret: ("Secret", .text(change.sentence(inJob: job)))
      case .parameter: ("Parameter", "\(HTML.code(change.subject)): \(values.fact.value ?? "")")
      default: values.fact
      }
    let origin = HTML.line(
      change.job == job ? nil : "in job \(HTML.job(change.job))",
      change.author.isEmpty ? nil : "by \(HTML.person(change.author))", .time(change.time))
    return (label, "\(shown ?? "") \(HTML.muted(origin))")
  }
}
