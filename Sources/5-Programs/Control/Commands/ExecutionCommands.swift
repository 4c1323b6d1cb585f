internal import ArgumentParser
internal import Messages
internal import Units

struct ExecutionCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "execution",
    abstract: "List, inspect, cancel and requeue executions, the individual runs of jobs.",
    subcommands: [
      ExecutionList.self, ExecutionGet.self, ExecutionLogs.self, ExecutionRun.self,
      ExecutionCancel.self, ExecutionRequeue.self, ExecutionFlow.self,
    ],
    groupedSubcommands: [
      CommandGroup(
        name: "Approval",
        subcommands: [
          ExecutionApprovals.self, ExecutionPlan.self, ExecutionApprove.self, ExecutionRefuse.self,
        ]),
      CommandGroup(
        name: "Cleaning up",
        subcommands: [ExecutionDiscard.self, ExecutionDelete.self, ExecutionAbandon.self]),
    ], defaultSubcommand: ExecutionList.self, aliases: ["executions", "exec"])
}

enum ExecutionText {
  static func state(_ state: Execution.State) -> String {
    switch state {
    case .unspecified, .unrecognized: ""
    default: state.protoName ?? ""
    }
  }

  /// Returns why the execution is waiting, or what went wrong.
  static func reason(_ execution: Execution) -> String {
    if let waiting = execution.waiting, waiting.reason != .unspecified {
      let name = execution.cancelling ? "being cancelled" : waiting.reason.protoName ?? ""
      return waiting.detail.isEmpty ? name : "\(name)  \(waiting.detail)"
    }
    if execution.awaitingReboot, !execution.cancelling { return execution.rebootText }
    if !execution.stopError.isEmpty { return "cannot be stopped: \(execution.stopError)" }
    if execution.workerLostTime != nil { return "the worker stopped responding" }
    if execution.cancelling { return "being cancelled" }
    if !execution.reportError.isEmpty { return "report not accepted: \(execution.reportError)" }
    if let approval = execution.approval, [.refused, .expired].contains(approval.decision) {
      return "approval \(approval.summary)"
    }
    return execution.failedPart?.text ?? execution.failureText
  }

  static func attempt(_ execution: Execution) -> String {
    if execution.attempt == 0 { return "–" }
    // Lost attempts do not count against the maximum, so the number can exceed it.
    return execution.attempt > execution.maxAttempts
      ? "\(execution.attempt)" : "\(execution.attempt) of \(execution.maxAttempts)"
  }

  static func duration(_ execution: Execution, now: Instant) -> String {
    if let duration = execution.duration { return TimeText.duration(duration) }
    switch execution.state {
    case .running,
      .blocked where execution.waiting?.reason == .children:
      return execution.startTime.map { TimeText.duration(now - $0) } ?? "running"
    case .pending, .delayed, .blocked:
      return execution.createTime.map { "waiting \(TimeText.duration(now - $0))" } ?? "–"
    default: return "–"
    }
  }

  /// Returns the settings from the execution's request, except its queue, labels and payload.
  static func settings(_ execution: Execution) -> [String] {
    let isJSON = execution.contentType == "application/json"
    let all: [(String, String)] = [
      ("priority", "\(execution.priority)"),
      ("origin", execution.origin == .boot ? "host boot" : ""),
      ("repeats", execution.requeuedFrom), ("repeated by", execution.requeuedAs),
      ("runs on", execution.placement?.required ?? ""),
      ("prefers", execution.placement?.preferred ?? ""),
      ("key", execution.concurrencyKey), ("fairness key", execution.fairnessKey),
      ("pools", execution.pools.map(\.text).joined(separator: " ")),
      ("not before", execution.notBeforeTime.map(TimeText.utc) ?? ""),
      ("start by", execution.startByTime.map(TimeText.utc) ?? ""),
      ("finish by", execution.finishByTime.map(TimeText.utc) ?? ""),
      ("approval", execution.approval?.summary ?? ""),
      ("deduplication key", execution.dedupKey),
      ("causation", execution.causation == execution.requeuedFrom ? "" : execution.causation),
      ("correlation", execution.correlation), ("content type", isJSON ? "" : execution.contentType),
    ]
    let own = FieldValues(of: Job(retry: execution.retry, timeouts: execution.timeouts))
    let lines: [String] = all.filter { !$1.isEmpty }.map { "\($0) \($1)" }
    return lines + own.lines(of: StatedJob.type, except: [])
  }

  /// - Parameter ofBackfill: whether to show each run's scheduled time and its requeue.
  static func table(_ executions: [Execution], wide: Bool, ofBackfill: Bool = false) -> Table {
    let now = TimeText.now()
    var table = Table(
      [
        .init("ID"), .init(ofBackfill ? "SCHEDULED" : "JOB"), .init("STATE"), .init("ATTEMPT"),
        .init("STARTED"),
        .init("TOOK"), .init("WORKER"), .init("REASON"),
      ] + (wide ? [.init("QUEUE"), .init("CREATED")] : []), width: Terminal.width)
    for execution in executions {
      let part = [execution.host, execution.step].filter { !$0.isEmpty }.joined(separator: "/")
      var why = [part.isEmpty ? "" : "[\(part)]", reason(execution).firstLine].filter {
        !$0.isEmpty
      }
      let due = execution.due?.dueTime.map(TimeText.utc) ?? ""
      if ofBackfill {
        if !execution.requeuedAs.isEmpty {
          why.insert("[requeued as \(execution.requeuedAs)]", at: 0)
        }
      } else if execution.origin == .backfill {
        why.insert("[backfill of \(due)]", at: 0)
      }
      table.add(
        [
          execution.id, ofBackfill ? due : execution.job, state(execution.state),
          attempt(execution),
          execution.startTime.map { TimeText.moment($0, now: now) } ?? "–",
          duration(execution, now: now), execution.worker, why.joined(separator: " "),
        ]
          + (wide
            ? [
              execution.queue, execution.createTime.map { TimeText.moment($0, now: now) } ?? "",
            ] : []))
    }
    return table
  }
}

struct ExecutionGet: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "get", abstract: "Show an execution and its attempts.",
    discussion: """
      Examples:
        clusterctl execution get 0000000D80001
        clusterctl execution get D80001 -o yaml
      """, aliases: ["show"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: ExecutionID.help, completion: Completion.executions) var execution: String

  func run(on cluster: Cluster) async throws {
    let id = try await ExecutionID.resolve(execution, on: cluster)
    let found = try await cluster.execution(id, withPayload: true)
    let changes = await ChangeText.sinceLastSuccess(of: found, on: cluster)
    Printer(format: cluster.output).object(found, name: found.id) {
      let now = TimeText.now()
      var lines = ExecutionText.table([found], wide: true).lines
      if !found.labels.isEmpty {
        lines.append(
          "labels   " + found.labels.map { "\($0.key)=\($0.value)" }.joined(separator: " "))
      }
      if let due = found.due, let time = due.dueTime, !due.backfill.isEmpty {
        lines.append("backfill of \(TimeText.utc(time)) by operation \(due.backfill)")
      }
      lines += ChangeText.command(of: found)
      lines += ParameterFlags.lines(of: found).map { "param    \($0)" }
      lines += ExecutionText.settings(found) + FlowText.relatives(of: found)
      if !found.payload.isEmpty {
        lines.append("payload  \(JSONLine.payload(found.payload))")
      }
      if !found.result.isEmpty {
        lines.append("result   \(JSONLine.payload(found.result))")
      }
      if !found.stopError.isEmpty { lines.append("stop     \(LogText.printable(found.stopError))") }
      if !found.reportError.isEmpty {
        lines.append("report   \(LogText.printable(found.reportError))")
      }
      if !found.cancelReason.isEmpty { lines.append("cancel   \(found.cancelReason)") }
      if let first = found.attempts.first, first.number > 1 {
        lines.append("attempts before \(first.number) are not shown")
      }
      for attempt in found.attempts {
        let elapsed = attempt.duration.map { " in \(TimeText.duration($0))" } ?? ""
        let start = attempt.startTime.map { TimeText.moment($0, now: now) } ?? ""
        let outcome = attempt.outcome == .unspecified ? "RUNNING" : attempt.outcome.protoName ?? ""
        lines.append(
          "attempt \(attempt.number)  \(start)  \(attempt.worker)  \(outcome)\(elapsed)  \(attempt.error)"
        )
        lines += AttemptText.details(attempt).map { "  \($0)" }
      }
      return lines + changes
    }
  }
}

enum ExecutionEnd {
  static func isEnd(_ state: Execution.State) -> Bool {
    switch state {
    case .completed, .failed, .timeout, .cancelled, .expired: true
    default: false
    }
  }

  static func lines(_ ended: Execution) -> [String] {
    var line = ended.state.protoName ?? ""
    if let duration = ended.duration { line += " in \(TimeText.duration(duration))" }
    if ended.attempt > 1 { line += ", attempt \(ended.attempt)" }
    if !ended.result.isEmpty {
      line += ", result \(JSONLine.payload(ended.result))"
    }
    if let approval = ended.approval, approval.decision != .approved {
      line += ", approval \(approval.summary)"
    }
    if !ended.failureText.isEmpty { line += ": \(ended.failureText)" }
    return [line]
  }

  /// Prints the events and executions that an execution caused, once they have all finished or
  /// after ten seconds. Events are counted by name, and executions by job and state.
  static func showConsequences(of ended: Execution, on cluster: Cluster) async throws {
    var trace = TraceEventResponse()
    let end = TimeText.now() + .seconds(10)
    var pause = TimeSpan.milliseconds(50)
    while true {
      trace = try await cluster.read(
        Methods.EventService.traceEvent, TraceEventRequest(id: ended.id, limit: 10_000))
      let isSettled = trace.nodes.allSatisfy { node in
        guard case .execution(let execution) = node.kind else { return true }
        return Execution.State(protoName: execution.state).map(isEnd) ?? false
      }
      if isSettled || TimeText.now() >= end { break }
      try await Task.sleep(for: .microseconds(pause.microseconds))
      pause = min(.seconds(1), TimeSpan(microseconds: pause.microseconds * 3 / 2))
    }
    if let line = consequences(trace) { Terminal.print(line) }
  }

  /// Returns nil if the execution caused nothing.
  static func consequences(_ trace: TraceEventResponse) -> String? {
    let root = trace.nodes.first?.id
    var events: [(name: String, count: Int)] = []
    var executions: [(name: String, count: Int)] = []
    func count(_ name: String, in list: inout [(name: String, count: Int)]) {
      if let index = list.firstIndex(where: { $0.name == name }) {
        list[index].count += 1
      } else {
        list.append((name, 1))
      }
    }
    for node in trace.nodes where node.id != root {
      switch node.kind {
      case .event(let event):
        // These system events are published for every execution, so they add no information.
        if !event.name.hasPrefix("execution.") { count(event.name, in: &events) }
      case .execution(let execution): count("\(execution.job) \(execution.state)", in: &executions)
      case .stopped, nil: break
      }
    }
    if events.isEmpty && executions.isEmpty { return nil }
    let eventCounts = events.map { $0.count > 1 ? "\($0.name) ×\($0.count)" : $0.name }
    // A very long chain is not read completely.
    let minimum = trace.more > 0 ? "at least " : ""
    var line = "events: \(minimum)\(eventCounts.joined(separator: ", "))"
    if !executions.isEmpty {
      let runs = executions.map { "\($0.count) × \($0.name)" }
      line += " → \(minimum)\(runs.joined(separator: ", "))"
    }
    return line
  }
}

struct ExecutionDelete: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "delete", abstract: "Delete a finished execution and its log.",
    discussion: """
      Examples:
        clusterctl execution delete 0000000D80001 --yes
        clusterctl execution delete D80001 --yes
      """, aliases: ["rm"])

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Argument(help: ExecutionID.help, completion: Completion.executions) var execution: String

  func run(on cluster: Cluster) async throws {
    let id = try await ExecutionID.resolve(execution, on: cluster)
    try confirmation.ask("delete execution \(id) and its log, with any steps and children")
    let _: Empty = try await cluster.write(
      Methods.ExecutionService.deleteExecution, DeleteExecutionRequest(execution: id))
    Terminal.print("execution \(id) deleted")
  }
}
