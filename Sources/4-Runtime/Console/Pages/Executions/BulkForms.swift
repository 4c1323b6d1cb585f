import Messages

/// Actions on everything that a filter matches. Each form shows the number of matches, and then
/// runs as an operation.
enum BulkForms {
  private static let filter = Field("filter", "Filter")

  static func purge(_ context: RequestContext) async throws -> Form {
    var form = Form("Purge queue \(context.name)", [filter], context, back: .queue(context.name))
    form.about =
      """
      Cancels all waiting executions in the queue, or only those that match the filter. Running \
      executions are not affected.
      """
    form.destroys = true
    form.command = CLICommand("queue purge", context.name).option("filter", form["filter"])
    return try await counted(form, "Purge", context) { values, isDryRun in
      try await context.write(
        Methods.QueueService.purgeQueue,
        PurgeQueueRequest(queue: context.name, filter: values["filter"], validateOnly: isDryRun))
    }
  }

  static func reprioritize(_ context: RequestContext) async throws -> Form {
    var form = Form(
      "Change priority in queue \(context.name)", [filter, .priority(1)], context,
      back: .queue(context.name))
    form.about =
      """
      Sets the priority of all waiting executions in the queue, or only of those that match the \
      filter.
      """
    form.command = CLICommand("queue reprioritize", context.name).option("filter", form["filter"])
      .option("priority", form["priority"])
    return try await counted(form, "Change priority", context) { values, isDryRun in
      try await context.write(
        Methods.QueueService.reprioritizeQueue,
        ReprioritizeQueueRequest(
          queue: context.name, filter: values["filter"],
          priority: try values.number("priority") ?? 0,
          validateOnly: isDryRun))
    }
  }

  static func counted(
    _ form: Form, _ verb: String, of noun: String = "execution", _ context: RequestContext,
    _ start: @escaping @Sendable (FormValues, _ isDryRun: Bool) async throws -> Operation
  ) async throws -> Form {
    var form = form
    try await form.tryOut(context) { values in
      let count = try await start(values, true)
      return """
        <p class="count">\(count.counting ? "At least " : "")\(count.total.of(noun))</p>\
        \(HTML.warnings(count.warnings))
        """
    }
    return form.submits(verb) { values in
      .done("", at: .operation(try await start(values, false).id))
    }
  }
}

extension Field {
  static func priority(_ initial: UInt32) -> Field {
    let names = [1: "1 (highest)", 5: "5 (default)", 9: "9 (lowest)"]
    let choices = (1...9).map { (value: String($0), label: names[$0] ?? String($0)) }
    return Field("priority", "Priority", .choice(choices), String(initial == 0 ? 5 : initial))
  }
}
