import Messages
import Units

/// Explains why an execution is waiting, shows what blocks it, and offers a button that resolves
/// the cause.
enum WaitRemedy {

  static func callout(_ execution: Execution, _ context: RequestContext) async throws -> HTML {
    guard let waiting = execution.waiting, waiting.reason != .notBefore, !execution.isRunningFlow
    else { return "" }
    let details = try await details(waiting.reason, execution, context)
    return .callout(
      .waiting, "<p>\(waiting.html(bytes: 2_000))</p>\(details)",
      actions: button(execution, context))
  }

  static func button(_ execution: Execution, _ context: RequestContext) -> HTML {
    let (job, queue) = (Link.job(execution.job), Link.queue(execution.queue))
    let (overJob, overQueue) = (context.over(execution), context.over(queue: execution.queue))
    switch execution.waiting?.reason {
    case .approval: return ApprovalPages.buttons(execution, context)
    case .predecessor:
      return context.button(
        "View predecessor", .execution(execution.waiting?.on.first ?? ""), for: .viewer)
    case .queuePaused: return overQueue.formButton("Resume queue…", queue / "resume")
    case .jobDisabled where !execution.module.isEmpty && execution.waiting?.subject == .module:
      return context.over(module: execution.module).button(
        "View module", .module(execution.module), for: .viewer)
    // The job that pauses a run may be that of an enclosing flow.
    case .jobDisabled where execution.isPausedFlow:
      let name = execution.waiting?.on.first ?? execution.job
      return context.over(module: nil, queue: nil, name: name).formButton(
        "Enable job…", .job(name) / "enable")
    case .jobDisabled: return overJob.formButton("Enable job…", job / "enable")
    case .jobLimit: return overJob.button("Change limit…", job / "edit")
    case .queueLimit: return overQueue.button("Change limit…", queue / "edit")
    case .noWorker, .noCapacity: return context.button("View workers", .workers, for: .viewer)
    case .behind: return overQueue.button("View queue", queue, for: .viewer)
    case .window: return overQueue.button("Edit windows…", queue / "edit")
    case .parents: return context.button("View parent", .execution(execution.parent), for: .viewer)
    case .frozen: return context.button("View freezes", .freezes, for: .viewer)
    case .keyLimit, .rate:
      return execution.waiting?.subject == .queue
        ? overQueue.button("Change limit…", queue / "edit")
        : overJob.button("Change limit…", job / "edit")
    case .pool:
      return context.button(
        "View pool", execution.waiting?.on.first.map { .pools / $0 } ?? .pools, for: .viewer)
    // The hold after a restore has no end time, and is not on the Holds page.
    case .held where execution.waiting?.untilTime != nil:
      return context.button("View holds", .holds, for: .viewer)
    default: return ""
    }
  }

  private static func details(
    _ reason: Waiting.Reason, _ execution: Execution, _ context: RequestContext
  )
    async throws -> HTML
  {
    func running(_ term: String) async throws -> HTML {
      let front = try await context.executions(
        "state = RUNNING", term, maximum: 5, oldestFirst: true)
      let links = front.executions.map { one -> HTML in
        "\(HTML.execution(one.id)) (\(HTML.duration(one.age(at: context.now))))"
      }
      return links.isEmpty ? "" : "<p>Currently running: \(HTML(links, separator: ", "))</p>"
    }
    switch reason {
    case .queuePaused:
      let queue: Queue? = try await context.readIfServed(
        Methods.QueueService.getQueue, GetQueueRequest(queue: execution.queue))
      // The waiting reason already includes the note.
      let pause = queue?.pause.map { Pause(author: $0.author, startTime: $0.startTime) }
      return pause.map { "<p>Paused \(HTML.author(of: $0))</p>" } ?? ""
    case .jobDisabled:
      let job: Job? = try await context.readIfServed(
        Methods.JobService.getJob, GetJobRequest(job: execution.job))
      return job?.disabled.map { "<p>Disabled \(HTML.author(of: $0))</p>" } ?? ""
    case .jobLimit, .behind: return try await running(FilterText.term("job", execution.job))
    case .queueLimit, .noCapacity:
      return try await running(FilterText.term("queue", execution.queue))
    // For a command, the waiting reason already lists the requirements.
    case .noWorker where !execution.handler.isEmpty:
      let list: ListWorkersResponse? = try await context.readIfServed(
        Methods.WorkerService.listWorkers, ListWorkersRequest(pageSize: 200))
      guard let worker = nearest(list?.workers ?? [], to: execution) else { return "" }
      return """
        <p>This execution needs a worker with queue \(HTML.code(execution.queue)) and handler \
        \(HTML.code(execution.handler)).</p><p>The closest match is \
        \(HTML.link(worker.name, .workers)): \(WorkerPages.serves(worker)) \
        \(HTML.labels(worker.labels))</p>
        """
    default: return ""
    }
  }

  /// Returns the worker that meets the most of the execution's requirements.
  static func nearest(_ workers: [Worker], to execution: Execution) -> Worker? {
    func fit(_ worker: Worker) -> Int {
      let hasHandler = worker.handlers.contains {
        $0.name == execution.handler || $0.name == "*" && !execution.module.isEmpty
      }
      let hasQueue = worker.queues.isEmpty || worker.queues.contains(execution.queue)
      return (hasHandler ? 4 : 0) + (hasQueue ? 2 : 0) + (worker.state == .active ? 1 : 0)
    }
    return workers.max { fit($0) < fit($1) }
  }
}
