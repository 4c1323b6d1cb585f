import Messages
import Units

extension Execution.State {
  var hasEnded: Bool { [.completed, .failed, .timeout, .cancelled, .expired].contains(self) }
}

extension Waiting {
  /// Renders the reason. Reasons that include a time are worded here, so that the time appears in
  /// the page's zone.
  func html(bytes maximum: Int) -> HTML {
    switch reason {
    case .notBefore where untilTime != nil: "Delayed until \(HTML.time(untilTime))"
    case .window where untilTime != nil:
      "<b>\(DisplayName.of(reason.word))</b> until \(HTML.time(untilTime))"
    case .frozen:
      """
      <b>\(DisplayName.of(reason.word))</b> until \
      \(untilTime.map { HTML.time($0) } ?? "someone ends the freeze")
      """
    default:
      """
      <b>\(DisplayName.of(reason.word))</b>\(if: !detail.isEmpty, ": ")\(HTML.excerpt(reason == .noWorker ? DisplayName.problem(detail) : DisplayName.message(detail), bytes: maximum))
      """
    }
  }
}

extension Execution {
  var badge: HTML {
    cancelling && !state.hasEnded
      ? Badge.html("CANCELLING", .waiting) : Badge.html(state: shownState)
  }

  var dismissal: HTML { dismissed ? Badge.html("Dismissed", .quiet) : "" }

  /// The name of the state to show. A flow in progress is BLOCKED in the API.
  var shownState: String { isPausedFlow ? "PAUSED" : isRunningFlow ? "RUNNING" : state.word }

  /// Returns how long the execution ran, has been running, or has been waiting.
  func age(at now: Instant) -> TimeSpan? {
    if state.hasEnded { return duration }
    let hasStarted = state == .running || state == .blocked
    return (hasStarted ? startTime : state == .pending ? dueTime : nil).map { now - $0 }
  }

  /// The reason for the execution's state, short enough for a table row.
  var why: HTML {
    if let waiting {
      return isRunningFlow
        ? .excerpt(DisplayName.message(waiting.detail)) : waiting.html(bytes: 160)
    }
    if awaitingReboot { return "Waiting for the host to reboot" }
    if !stopError.isEmpty { return "Cannot be stopped: \(HTML.excerpt(stopError))" }
    if workerLostTime != nil { return "Worker is not responding" }
    if !reportError.isEmpty { return "Report not accepted: \(HTML.excerpt(reportError))" }
    if state == .running, let progress {
      return "\(HTML.progress(progress.percent, of: 100)) \(HTML.excerpt(progress.message))"
    }
    let next: HTML? = requeuedAs.isEmpty ? nil : "run again as \(HTML.execution(requeuedAs))"
    let cause = failedPart.map { "Failed at \($0.html(in: id, bytes: 160))" as HTML }
    return .line(state == .completed ? nil : cause ?? ending(bytes: 160), next)
  }

  /// Returns the reason why the execution ended, followed by the last attempt's error.
  func ending(bytes maximum: Int) -> HTML {
    // The number of attempts already shows that the retries ran out.
    let conclusion = endReason == "OUT_OF_RETRIES" ? "" : DisplayName.of(endReason)
    return .line(.text(conclusion), .excerpt(DisplayName.error(error), bytes: maximum))
  }

  /// The retry and timeout settings that the request overrode.
  var ownRules: HTML {
    let facts = JobRow.facts(of: Job(retry: retry, timeouts: timeouts), JobRow.all)
    return HTML(facts.map { label, value -> HTML in "\(label): \(value ?? "")" }, separator: "<br>")
  }

  /// The scheduled time, if a backfill has led to the execution.
  var backfilledTime: HTML? {
    due.flatMap { $0.backfill.isEmpty ? nil : "backfill of \(HTML.time($0.dueTime))" }
  }

  /// A phrase that says what started the execution.
  var source: HTML {
    if watched { return "Watched: started outside the cluster" }
    // A rerun keeps the scheduled time of the run that it repeats.
    if let due, !due.schedule.isEmpty, origin != .requeue {
      return "Started by schedule \(HTML.link(due.schedule, .schedule(job, due.schedule)))"
    }
    switch origin {
    case .boot: return "Started at host boot"
    case .requeue: return "Rerun of \(HTML.link("an earlier run", .execution(requeuedFrom)))"
    case .event: return "Started by event \(HTML.id(causation, .event(causation)))"
    case .handler: return "Started by \(HTML.link("another execution", .execution(causation)))"
    default:
      let isAnonymous = creator.isEmpty || creator == "anonymous"
      return "Started manually\(if: !isAnonymous, " by \(HTML.person(creator))")"
    }
  }
}

extension RequestContext {
  /// Narrows the roles to those that cover an execution. Roles apply to the job's queue, which may
  /// differ from the execution's queue.
  func over(_ execution: Execution) -> RequestContext {
    over(module: execution.module.isEmpty ? nil : execution.module, queue: nil, name: execution.job)
  }

  func execution(_ id: String? = nil, withPayload: Bool = false) async throws -> Execution {
    try await read(
      Methods.ExecutionService.getExecution,
      GetExecutionRequest(execution: id ?? name, omitPayload: !withPayload))
  }

  func executions(
    _ terms: String..., maximum: UInt32, oldestFirst: Bool = false
  ) async throws -> ListExecutionsResponse {
    try await read(
      Methods.ExecutionService.listExecutions,
      ListExecutionsRequest(
        pageSize: maximum, filter: FilterText.all(terms),
        orderBy: oldestFirst ? "create_time asc" : ""
      ))
  }
}
