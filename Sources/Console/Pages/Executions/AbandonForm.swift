import Messages
import Units

/// Ends an attempt whose worker is gone.
enum AbandonForm {
  /// Empty unless the execution's worker has stopped answering.
  static func button(_ execution: Execution, _ visit: RequestContext) -> HTML {
    guard execution.workerLostTime != nil else { return "" }
    return visit.over(execution).button("Abandon…", Link.execution(execution.id) / "abandon")
  }

  static func callout(_ execution: Execution, _ visit: RequestContext) -> HTML {
    guard let since = execution.workerLostTime else { return "" }
    return .callout(
      .warning,
      """
      The worker \(execution.runner) has not answered since \(HTML.time(since)). The execution stays RUNNING \
      until the worker returns or its lease ends, even if it is cancelled. If the host is down, abandon the \
      attempt.
      """, actions: button(execution, visit))
  }

  static func make(_ visit: RequestContext) async throws -> Form {
    let execution = try await visit.execution()
    var fields = [
      Field("reason", "Why", hint: "It is stored with the attempt and in the audit log."),
      Field("cancel", "Also cancel the execution, so that it does not run again", .checkbox),
      // If another attempt has begun since the form was shown, the cluster refuses the request.
      Field.hidden("attempt", String(execution.attempt)),
    ]
    if execution.workerLostTime == nil {
      fields.append(Field("force", "Abandon it although its worker is in contact", .checkbox))
    }
    var form = Form(
      "Abandon an attempt of \(execution.job)", fields, visit, back: .execution(execution.id))
    form.about =
      execution.state != .running
      ? "\(HTML.execution(execution.id)) is \(execution.badge), so it has no running attempt to abandon."
      : """
      Attempt \(execution.attempt) of \(HTML.execution(execution.id)) ends as LOST, and the cluster ignores \
      whatever \(execution.runner) reports about it later. <b>Its process may still be running.</b> The \
      execution then runs again, unless it is cancelled or its job forbids that.
      """
    form.destroys = true
    form.command =
      CLICommand("execution abandon", execution.id).option("reason", form["reason"])
      .flag("cancel", if: form.values.flag("cancel")).flag("force", if: form.values.flag("force"))
    return form.submits("Abandon the attempt", done: "The attempt is abandoned.") { values in
      try await visit.perform(
        Methods.ExecutionService.abandonExecution,
        AbandonExecutionRequest(
          execution: execution.id, reason: values.text("reason"),
          attempt: UInt32(values["attempt"]) ?? execution.attempt, cancel: values.flag("cancel"),
          force: values.flag("force")))
    }
  }
}

extension Execution {
  /// The name of its worker, as a link to that worker's host.
  var runner: HTML { .link(worker, workerHost.isEmpty ? .workers : .host(workerHost)) }
}
