import Messages
import Units

/// Actions on a queue.
enum QueueForms {
  static let rows = general + byKey.under("Fairness key limits")

  private static let general: [FormRow<Queue>] = [
    .number(
      "concurrency", \.concurrency, "concurrency", "Max concurrent runs", hint: "Default: no limit."
    ),
    .number(
      "depth_limit", \.depthLimit, "depth-limit", "Max queue length",
      hint: "Executions beyond this limit are rejected."),
    .rate(\.rate), .burst(\.rate.orEmpty.burst),
    .windows("windows", \.windows, "window", "Blackout windows"),
    .text("description", \.description, "description", "Description", .lines(2)),
  ]

  private static let byKey: [FormRow<Queue>] = [
    .number(
      "concurrency_per_key", \.concurrencyPerKey, "concurrency-per-key", "Max running per key",
      hint: "Default: no limit."),
    .number(
      "depth_limit_per_key", \.depthLimitPerKey, "depth-limit-per-key", "Max waiting per key",
      hint: "Further executions with the same key are rejected."),
    FormRow<Queue>.lines(
      "weights", \.weights, "weight", "Weights",
      hint: "Enter one KEY=WEIGHT per line. Weights range from 1 to 1000.",
      text: { $0.text }, parse: { Queue.FairnessWeight(text: $0.trimmed) }
    ).repeated(clearedBy: "no-weights"),
  ]

  static func pause(_ context: RequestContext) async throws -> Form {
    let until = Field(
      "until_time", "Until", .moment, hint: "Leave empty to pause until someone resumes the queue."
    )
    var form = Form(
      "Pause queue \(context.name)", [.note, until, .permanent], context, back: .queue(context.name)
    )
    form.about =
      """
      No executions start until the queue is resumed. The queue still accepts new executions, \
      and running executions continue.
      """
    form.command = CLICommand("queue pause", context.name).stopOptions(form.values)
    try await form.plan(AffectedWork.hold, by: "queue", context)
    return form.submits("Pause", done: "Paused queue \(context.name).") { values in
      try await context.perform(
        Methods.QueueService.pauseQueue,
        PauseQueueRequest(
          queue: context.name, note: values.text("note"), untilTime: try values.stopEnd(),
          permanent: values.isPermanent))
    }
  }

  static func resume(_ context: RequestContext) async throws -> Form {
    var form = Form("Resume queue \(context.name)", [], context, back: .queue(context.name))
    form.about = "The waiting executions in the queue start."
    form.command = CLICommand("queue resume", context.name)
    try await form.plan(AffectedWork.resume, by: "queue", context)
    return form.submits("Resume", done: "Resumed queue \(context.name).") { _ in
      try await context.perform(
        Methods.QueueService.resumeQueue, ResumeQueueRequest(queue: context.name))
    }
  }

  static func edit(_ context: RequestContext) async throws -> Form {
    let queue = try await context.queue()
    let fields = rows.map { $0.field(queue) }
    var form = Form("Edit queue \(queue.name)", fields, context, back: .queue(queue.name))
    form.version = queue.version
    form.command = rows.command(CLICommand("queue update", queue.name), form.values)
    return form.submits("Save", done: "Saved.") { values in
      guard !values.changed.isEmpty else { return }
      let edited = try rows.read(values, into: Queue(name: queue.name, rate: queue.rate))
      try await context.perform(
        Methods.QueueService.updateQueue,
        UpdateQueueRequest(
          queue: edited, updateMask: values.changed, expectedVersion: values.version))
    }
  }
}
