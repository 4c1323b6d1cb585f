import Messages
import Units

/// Actions on a queue.
enum QueueForms {
  static func pause(_ visit: Visit) async throws -> Form {
    var form = Form("Pause the queue \(visit.name)", [.note], visit, back: .queue(visit.name))
    form.about =
      "Nothing in it starts until it is resumed. It still takes executions, and running ones go on."
    form.command = Command("queue pause", visit.name).option("note", form["note"])
    return form.submits("Pause", done: "The queue \(visit.name) is paused.") { values in
      try await visit.perform(
        Methods.QueueService.pauseQueue,
        PauseQueueRequest(queue: visit.name, note: values.text("note")))
    }
  }

  static func resume(_ visit: Visit) async throws -> Form {
    var form = Form("Resume the queue \(visit.name)", [], visit, back: .queue(visit.name))
    form.about = "What waits in it starts."
    form.command = Command("queue resume", visit.name)
    return form.submits("Resume", done: "The queue \(visit.name) is resumed.") { _ in
      try await visit.perform(
        Methods.QueueService.resumeQueue, ResumeQueueRequest(queue: visit.name))
    }
  }

  static func edit(_ visit: Visit) async throws -> Form {
    let queue = try await visit.queue()
    let limit = queue.concurrency == 0 ? "" : String(queue.concurrency)
    let fields = [
      Field("concurrency", "At a time", .number, limit, hint: "Empty is any number."),
      Field(
        "depth_limit", "Holds at most", .number, String(queue.depthLimit),
        hint: "Further executions are refused."),
      Field("description", "Description", .lines(2), queue.description),
    ]
    var form = Form("Edit the queue \(queue.name)", fields, visit, back: .queue(queue.name))
    form.version = queue.version
    form.command = Command("queue update", queue.name).options(
      changedIn: form.values,
      ["concurrency": "concurrency", "depth_limit": "depth-limit", "description": "description"])
    return form.submits("Save", done: "Saved.") { values in
      guard !values.changed.isEmpty else { return }
      let edited = Queue(
        name: queue.name, description: values.text("description"),
        concurrency: try values.number("concurrency") ?? 0,
        depthLimit: try values.number("depth_limit") ?? 0)
      try await visit.perform(
        Methods.QueueService.updateQueue,
        UpdateQueueRequest(
          queue: edited, updateMask: values.changed, expectedVersion: values.version))
    }
  }
}
