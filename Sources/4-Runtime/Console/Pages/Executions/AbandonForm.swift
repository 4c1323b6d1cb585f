import Messages
import Units

/// The form that ends an attempt whose worker is gone, or whose launcher cannot stop it.
enum AbandonForm {
  /// Returns nothing unless the attempt is stranded.
  static func button(_ execution: Execution, _ context: RequestContext) -> HTML {
    guard execution.isStranded else { return "" }
    return context.over(execution).button("Abandon…", Link.execution(execution.id) / "abandon")
  }

  static func callout(_ execution: Execution, _ context: RequestContext) -> HTML {
    if !execution.reportError.isEmpty {
      let error = HTML.code(execution.reportError)
      return .callout(
        .warning, "The handler has ended, but its report is not accepted yet: \(error)")
    }
    if !execution.stopError.isEmpty {
      return .callout(
        .warning,
        """
        This attempt cannot be stopped: \(HTML.code(execution.stopError)). No other attempt starts \
        until it ends. If you know that its work has ended or is hanging, abandon the attempt.
        """, actions: button(execution, context))
    }
    guard let since = execution.workerLostTime, !execution.awaitingReboot else { return "" }
    return .callout(
      .warning,
      """
      Worker \(execution.runner) has not responded since \(HTML.time(since)). The execution \
      counts as running until the worker reconnects or its lease expires, even if you cancel \
      it. If the host is down, abandon the attempt.
      """, actions: button(execution, context))
  }

  static func make(_ context: RequestContext) async throws -> Form {
    let execution = try await context.execution()
    var fields = [
      Field("reason", "Reason", hint: "Stored with the attempt and in the audit log."),
      Field("cancel", "Also cancel the execution, so that it does not run again", .checkbox),
      // The cluster rejects the request if another attempt has started since the form was shown.
      Field.hidden("attempt", String(execution.attempt)),
    ]
    if !execution.isStranded {
      fields.append(
        Field("force", "Abandon the attempt even though its worker is connected", .checkbox))
    }
    var form = Form(
      "Abandon attempt of \(execution.job)", fields, context, back: .execution(execution.id))
    form.about =
      execution.state != .running
      ? """
      Execution \(HTML.execution(execution.id)) has no running attempt to abandon. Its state \
      is \(execution.badge).
      """
      : """
      Attempt \(execution.attempt) of \(HTML.execution(execution.id)) is marked as lost, and \
      the cluster ignores any later report about it from \(execution.runner). <b>Its process \
      may still be running.</b> The execution then runs again, unless it is cancelled or its \
      job does not retry lost attempts.
      """
    form.destroys = true
    form.command =
      CLICommand("execution abandon", execution.id).option("reason", form["reason"])
      .flag("cancel", if: form.values.flag("cancel")).flag("force", if: form.values.flag("force"))
    return form.submits("Abandon attempt", done: "Attempt abandoned.") { values in
      try await context.perform(
        Methods.ExecutionService.abandonExecution,
        AbandonExecutionRequest(
          execution: execution.id, reason: values.text("reason"),
          attempt: UInt32(values["attempt"]) ?? execution.attempt, cancel: values.flag("cancel"),
          force: values.flag("force")))
    }
  }
}

extension Execution {
  /// The worker's name, linked to the worker's host.
  var runner: HTML { .link(worker, workerHost.isEmpty ? .workers : .host(workerHost)) }

  var hostAndWorker: HTML {
    guard !workerHost.isEmpty else { return "worker \(runner)" }
    return
      "\(HTML.link(workerHost, .host(workerHost)))\(if: worker != workerHost, " (worker \(worker))")"
  }
}
