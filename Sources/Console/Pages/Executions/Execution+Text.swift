import Messages
import Units

extension Execution.State {
  var hasEnded: Bool { [.completed, .failed, .timeout, .cancelled, .expired].contains(self) }
}

extension Waiting {
  /// Where the API's sentence has a time, this one has it in the viewer's zone.
  func html(bytes maximum: Int) -> HTML {
    switch reason {
    case .notBefore where untilTime != nil: "not before \(HTML.time(untilTime))"
    case .window where untilTime != nil:
      "<code>WINDOW</code> its queue is closed until \(HTML.time(untilTime))"
    case .frozen:
      "<code>FROZEN</code> until \(untilTime.map { HTML.time($0) } ?? "somebody unfreezes it")"
    default: "\(HTML.code(reason.word)) \(HTML.excerpt(detail, bytes: maximum))"
    }
  }
}

extension Execution {
  var badge: HTML {
    cancelling && state == .running ? Badge.html("CANCELLING", .waiting) : Badge.html(state)
  }

  /// How long it ran, has run, or has waited.
  func age(at now: Instant) -> TimeSpan? {
    if state.hasEnded { return duration }
    return (state == .running ? startTime : state == .pending ? dueTime : nil).map { now - $0 }
  }

  /// Why it is in its state, for a row.
  var why: HTML {
    if let waiting {
      return waiting.html(bytes: 160)
    }
    if workerLostTime != nil { return "its worker has stopped answering" }
    if state == .running, let progress {
      return "\(HTML.progress(progress.percent, of: 100)) \(HTML.excerpt(progress.message))"
    }
    let next: HTML? = requeuedAs.isEmpty ? nil : "requeued as \(HTML.execution(requeuedAs))"
    return .line(state == .completed ? nil : ending(bytes: 160), next)
  }

  /// The last attempt's error, after what the cluster has concluded.
  func ending(bytes maximum: Int) -> HTML {
    let conclusion: HTML =
      switch endReason {
      // The number of attempts says that.
      case "OUT_OF_RETRIES": ""
      case "TOTAL_TIMEOUT":
        "<code>TOTAL_TIMEOUT</code> its time, with waits and retries, did not suffice"
      case "FINAL_EXIT_CODE": "<code>FINAL_EXIT_CODE</code> no retry follows its exit code"
      case "POISONED":
        "<code>POISONED</code> too many attempts lost their worker or ran out of memory"
      case "ATTEMPT_LOST":
        "<code>ATTEMPT_LOST</code> its attempt was cut off, and its job forbids another"
      default: .code(endReason)
      }
    return .line(conclusion, .excerpt(error, bytes: maximum))
  }

  /// The retries and timeouts that its request has set.
  var ownRules: HTML {
    let facts = JobRow.facts(of: Job(retry: retry, timeouts: timeouts), JobRow.all)
    return HTML(facts.map { label, value -> HTML in "\(label): \(value ?? "")" }, separator: "<br>")
  }

  /// What brought it about.
  var source: HTML {
    // A requeued run keeps the scheduled time of the run that it repeats.
    if let due, origin != .requeue {
      return "schedule \(HTML.link(due.schedule, .schedule(job, due.schedule)))"
    }
    switch origin {
    case .boot: return "the boot of its host"
    case .requeue: return "requeue of \(HTML.execution(requeuedFrom))"
    case .event: return "event \(HTML.id(causation, .event(causation)))"
    case .handler: return "execution \(HTML.execution(causation))"
    default: return creator.isEmpty || creator == "anonymous" ? "a call" : .excerpt(creator)
    }
  }
}

extension RequestContext {
  /// Roles go by the queue of its job, which need not be its own.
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

  /// Lists do not say why an execution waits. One of each job and queue is asked, for up to eight, and
  /// stands for the others unless its reason is its own place in the line.
  func withReasons(_ executions: [Execution]) async throws -> [Execution] {
    var (executions, reasons) = (executions, [[String]: Waiting?]())
    for index in executions.indices where executions[index].state == .pending {
      let key = [executions[index].job, executions[index].queue]
      if let known = reasons[key] {
        executions[index].waiting =
          known?.reason == .behind
          ? Waiting(reason: .behind, detail: "others are before it") : known
      } else if reasons.count < 8 {
        let one: Execution? = try await readIfServed(
          Methods.ExecutionService.getExecution,
          GetExecutionRequest(execution: executions[index].id, omitPayload: true))
        executions[index].waiting = one?.waiting
        reasons.updateValue(one?.waiting, forKey: key)
      }
    }
    return executions
  }
}
