import Messages
import Units

/// Actions on all that a filter matches. Each says how many that are, and then runs as an operation.
enum BulkForms {
  private static let filter = Field("filter", "Filter")

  static func requeue(_ visit: Visit) async throws -> Form {
    let keep = Field(
      "keep_definition", "Use the jobs as they were then, not as they are", .checkbox)
    var form = matching("Requeue executions", [keep], visit)
    form.about =
      "Each that has ended, and was not requeued before, gets a new execution with all its tries."
    form.command = Command("execution requeue").option("filter", form["filter"])
      .flag("keep-definition", if: form.values.flag("keep_definition"))
    return try await counted(form, "Requeue", visit) { values, isDryRun in
      let answer: RequeueExecutionsResponse = try await visit.write(
        Methods.ExecutionService.requeueExecutions,
        RequeueExecutionsRequest(
          selection: Selection(filter: values["filter"]),
          keepDefinition: values.flag("keep_definition"),
          validateOnly: isDryRun))
      return answer.operation ?? Operation(total: answer.wouldTouch)
    }
  }

  static func cancel(_ visit: Visit) async throws -> Form {
    var form = matching("Cancel executions", [], visit)
    form.about =
      "Those that wait end at once. Running handlers get SIGTERM, and SIGKILL if they do not end."
    form.destroys = true
    form.command = Command("execution cancel").option("filter", form["filter"])
    return try await counted(form, "Cancel", visit) { values, isDryRun in
      try await visit.write(
        Methods.ExecutionService.cancelExecutions,
        CancelExecutionsRequest(
          selection: Selection(filter: values["filter"]),
          validateOnly: isDryRun))
    }
  }

  static func discard(_ visit: Visit) async throws -> Form {
    var form = matching("Discard dead letters", [], visit)
    form.about =
      "They leave the list of dead letters and the overview, and stay as ended executions."
    form.command = Command("execution discard").option("filter", form["filter"])
    return try await counted(form, "Discard", visit) { values, isDryRun in
      try await visit.write(
        Methods.ExecutionService.discardExecutions,
        DiscardExecutionsRequest(
          selection: Selection(filter: values["filter"]), validateOnly: isDryRun))
    }
  }

  static func purge(_ visit: Visit) async throws -> Form {
    var form = Form("Purge the queue \(visit.name)", [filter], visit, back: .queue(visit.name))
    form.about =
      "Cancels what waits in it, or only what the filter matches. Running executions go on."
    form.destroys = true
    form.command = Command("queue purge", visit.name).option("filter", form["filter"])
    return try await counted(form, "Purge", visit) { values, isDryRun in
      try await visit.write(
        Methods.QueueService.purgeQueue,
        PurgeQueueRequest(queue: visit.name, filter: values["filter"], validateOnly: isDryRun))
    }
  }

  static func reprioritize(_ visit: Visit) async throws -> Form {
    var form = Form(
      "Change priorities in \(visit.name)", [filter, .priority(1)], visit, back: .queue(visit.name))
    form.about =
      "Gives the priority to what waits in the queue, or only to what the filter matches."
    form.command = Command("queue reprioritize", visit.name).option("filter", form["filter"])
      .option("priority", form["priority"])
    return try await counted(form, "Change", visit) { values, isDryRun in
      try await visit.write(
        Methods.QueueService.reprioritizeQueue,
        ReprioritizeQueueRequest(
          queue: visit.name, filter: values["filter"], priority: try values.number("priority") ?? 0,
          validateOnly: isDryRun))
    }
  }

  private static func matching(_ title: String, _ fields: [Field], _ visit: Visit) -> Form {
    Form(title, [filter.required] + fields, visit, back: .executions(where: visit.input["filter"]))
  }

  static func counted(
    _ form: Form, _ verb: String, of noun: String = "execution", _ visit: Visit,
    _ start: @escaping @Sendable (FormValues, _ isDryRun: Bool) async throws -> Operation
  ) async throws -> Form {
    var form = form
    try await form.tryOut(visit) { values in
      let count = try await start(values, true)
      return """
        <p class="count">\(count.counting ? "At least " : "")\(count.total.of(noun))</p>\
        \(HTML.warnings(count.warnings))
        """
    }
    return form.submits(verb + " them") { values in
      .done("", at: .operation(try await start(values, false).id))
    }
  }
}

extension Field {
  static func priority(_ initial: UInt32) -> Field {
    let names = [1: "1, first", 5: "5, usual", 9: "9, last"]
    let choices = (1...9).map { (value: String($0), label: names[$0] ?? String($0)) }
    return Field("priority", "Priority", .choice(choices), String(initial == 0 ? 5 : initial))
  }
}
