import Messages
import Units

/// Actions on a queue.
enum QueueForms {
  static let rows = general + byKey.under("By fairness key")

  private static let general: [FormRow<Queue>] = [
    .number("concurrency", \.concurrency, "concurrency", "At a time", hint: "Empty is any number."),
    .number(
      "depth_limit", \.depthLimit, "depth-limit", "Holds at most",
      hint: "Further executions are refused."),
    .rate(\.rate), .burst(\.rate.orEmpty.burst),
    .windows("windows", \.windows, "window", "Nothing starts in"),
    .text("description", \.description, "description", "Description", .lines(2)),
  ]

  private static let byKey: [FormRow<Queue>] = [
    .number(
      "concurrency_per_key", \.concurrencyPerKey, "concurrency-per-key", "Running with one key",
      hint: "Empty is any number."),
    .number(
      "depth_limit_per_key", \.depthLimitPerKey, "depth-limit-per-key", "Waiting with one key",
      hint: "Further executions with that key are refused."),
    FormRow<Queue>.lines(
      "weights", \.weights, "weight", "Weights", hint: "KEY=WEIGHT, one a line; from 1 to 1000.",
      text: { $0.text }, parse: { Queue.FairnessWeight(text: $0.trimmed) }
    ).repeated(clearedBy: "no-weights"),
  ]

  static func pause(_ visit: RequestContext) async throws -> Form {
    let until = Field("until_time", "Until", .moment, hint: "Empty is until somebody resumes it.")
      .suggesting("morning")
    var form = Form(
      "Pause the queue \(visit.name)", [.note, until], visit, back: .queue(visit.name))
    form.about =
      "Nothing in it starts until it is resumed. It still takes executions, and running ones go on."
    form.command = CLICommand("queue pause", visit.name).option("note", form["note"]).option(
      "until", form.values.stamp("until_time"))
    return form.submits("Pause", done: "The queue \(visit.name) is paused.") { values in
      try await visit.perform(
        Methods.QueueService.pauseQueue,
        PauseQueueRequest(
          queue: visit.name, note: values.text("note"), untilTime: try values.moment("until_time")))
    }
  }

  static func resume(_ visit: RequestContext) async throws -> Form {
    var form = Form("Resume the queue \(visit.name)", [], visit, back: .queue(visit.name))
    form.about = "What waits in it starts."
    form.command = CLICommand("queue resume", visit.name)
    return form.submits("Resume", done: "The queue \(visit.name) is resumed.") { _ in
      try await visit.perform(
        Methods.QueueService.resumeQueue, ResumeQueueRequest(queue: visit.name))
    }
  }

  static func edit(_ visit: RequestContext) async throws -> Form {
    let queue = try await visit.queue()
    let fields = rows.map { $0.field(queue) }
    var form = Form("Edit the queue \(queue.name)", fields, visit, back: .queue(queue.name))
    form.version = queue.version
    form.command = rows.command(CLICommand("queue update", queue.name), form.values)
    return form.submits("Save", done: "Saved.") { values in
      guard !values.changed.isEmpty else { return }
      let edited = try rows.read(values, into: Queue(name: queue.name, rate: queue.rate))
      try await visit.perform(
        Methods.QueueService.updateQueue,
        UpdateQueueRequest(
          queue: edited, updateMask: values.changed, expectedVersion: values.version))
    }
  }
}
