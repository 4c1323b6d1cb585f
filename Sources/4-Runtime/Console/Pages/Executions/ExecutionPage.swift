import HummingbirdCore
import Messages
import Units

/// `/executions/ID`: the outcome in one sentence, followed by the log.
enum ExecutionPage {
  static func render(_ context: RequestContext) async throws -> Page {
    let execution = try await context.execution(withPayload: true)
    let payload = try await context.passwords(of: execution).hiding(in: execution.payload)
    let link = Link.execution(execution.id)
    let attempt = min(max(1, UInt32(context.input["attempt"]) ?? .max), max(1, execution.attempt))
    let flow = try await FlowSections(execution, context)
    var actions: [HTML] = [#"<button class="scripted" data-copy-link>Copy link</button>"#]
    if execution.state.hasEnded {
      actions.insert(contentsOf: [flow.requeueButton, await flow.doneButton()], at: 0)
      actions.append(context.over(execution).button("Delete…", link / "delete"))
    } else {
      let isOwnRun = execution.creator == context.identity.principal && execution.parent.isEmpty
      let role: Access.Role = isOwnRun ? .runner : .operator
      actions.insert(context.over(execution).button("Cancel…", link / "cancel", for: role), at: 0)
    }
    let title =
      execution.isOneOff
      ? HTML.title("One-off command", link, id: execution.id)
      : HTML.title(execution.job, .job(execution.job), id: execution.id)
    return Page(
      "\(execution.job): \(DisplayName.of(execution.shownState))",
      refresh: (execution.state.hasEnded ? 2 : 1)
        * (flow.members.count > HostGrid.maxCells ? 5 : 1),
      [
        .heading(title, actions: actions), verdict(execution, context.now),
        #"<p class="about">\#(story(execution))</p>"#,
        execution.failedPart?.callout ?? "", try await WaitRemedy.callout(execution, context),
        AbandonForm.callout(execution, context), flow.omissions, try await flow.html(),
        try await ExecutionDefinition.html(execution, context),
        attempts(execution, shown: attempt, context),
        try await LogRequests.section(
          execution, attempt: attempt, isFlow: !flow.members.isEmpty, context),
        .fold("Payload", Payload(payload).html(download: link / "payload")),
        .fold("Item", Payload(Passwords().hiding(in: execution.item)).html()),
        .fold("Result", Payload(execution.result).html(download: link / "result")),
        .fold("Causes and effects", try await Trace.html(of: execution.id, context)),
        .fold("Details", details(execution, context)),
        .fold("Attempt \(attempt)", report(execution.attempts.first { $0.number == attempt })),
      ])
  }

  static func payload(_ context: RequestContext) async throws -> Response {
    let execution = try await context.execution(withPayload: true)
    let payload = try await context.payloadForReview(of: execution)
    return .download("\(context.name).payload", payload)
  }

  static func result(_ context: RequestContext) async throws -> Response {
    .download("\(context.name).result", try await context.execution(withPayload: true).result)
  }

  static func verdict(_ execution: Execution, _ now: Instant) -> HTML {
    let age = HTML.duration(execution.age(at: now))
    let reason = execution.ending(bytes: 300)
    let tries =
      execution.attempt == 0 ? "before it started" : "after " + execution.attempt.of("attempt")
    let sentence: HTML =
      switch execution.state {
      case .completed: "in \(age)\(if: execution.attempt > 1, ", on attempt \(execution.attempt)")"
      case .running: "for \(age) \(execution.why)"
      case .pending: "for \(age)"
      case .blocked where execution.children > 0:
        """
        \(if: execution.isRunningFlow && !age.isEmpty, "for \(age), ")with \
        \(execution.childrenOpen.grouped) of \(execution.children.grouped) remaining
        """
      case .blocked: "since \(HTML.time(execution.createTime))"
      case .delayed: execution.why
      case _ where execution.isOnlyParent:
        execution.error.isEmpty ? reason : .excerpt(DisplayName.error(execution.error), bytes: 300)
      default: "\(tries)\(if: !reason.isEmpty, ": \(reason)")"
      }
    return
      #"<p class="verdict" data-state="\#(execution.state.word)">\#(execution.badge) \#(sentence)</p>"#
  }

  private static func story(_ execution: Execution) -> HTML {
    // A rerun or a backfill becomes eligible long after the scheduled time that its process sees.
    let time = execution.due?.dueTime ?? execution.dueTime
    var due: HTML = "Scheduled for \(HTML.exactTime(time))"
    if let start = execution.attempts.first?.startTime, let time {
      due += ", started \(HTML.duration(start - time)) later"
    }
    let missed = execution.due?.standsFor ?? 0
    return .line(
      due, execution.worker.isEmpty ? nil : "on \(execution.hostAndWorker)",
      execution.runHostText.map { .text($0) },
      execution.parent.isEmpty ? "\(execution.source)" : execution.indexInFlow,
      execution.approval?.verdict,
      missed > 1 ? "covers \(missed.of("scheduled run"))" : nil,
      execution.requeuedAs.isEmpty ? nil : "run again as \(HTML.execution(execution.requeuedAs))")
  }

  private static func attempts(_ execution: Execution, shown: UInt32, _ context: RequestContext)
    -> HTML
  {
    guard execution.attempt > 1 || execution.state == .delayed && execution.attempt > 0 else {
      return ""
    }
    let base = Link.execution(execution.id).with("stream", context.input["stream"])
    let tabs = execution.attempts.suffix(20).map { attempt -> (HTML, Link, Bool) in
      let badge =
        attempt.outcome == .unspecified ? Badge.html(state: "RUNNING") : Badge.html(attempt.outcome)
      return (
        "\(attempt.number) \(badge) \(HTML.muted(.duration(attempt.duration)))",
        base.with("attempt", String(attempt.number)), attempt.number == shown
      )
    }
    let error = execution.attempts.first { $0.number == shown }?.error ?? ""
    let remark: HTML =
      error.isEmpty || error == execution.error && execution.state.hasEnded
      ? "" : "<p>Attempt \(shown): \(HTML.excerpt(DisplayName.error(error), bytes: 2_000))</p>"
    return .tabs("Attempts", tabs) + remark
  }

  /// Returns the details that the worker reported about an attempt.
  private static func report(_ attempt: Attempt?) -> HTML {
    func size(_ bytes: UInt64) -> HTML? { bytes == 0 ? nil : .text(ByteCount(bytes).description) }
    guard let attempt else { return "" }
    return .facts([
      ("Host", attempt.host.isEmpty ? nil : .link(attempt.host, .host(attempt.host))),
      ("Reason", .excerpt(DisplayName.reason(attempt.reason))),
      ("Signal", attempt.signal == 0 ? nil : "\(attempt.signal)"),
      ("Handler version", .excerpt(attempt.handlerVersion)),
      ("Run time", attempt.handlerDuration.map { .duration($0) }),
      ("CPU time", attempt.cpuTime.map { .duration($0) }),
      ("Peak memory", size(attempt.peakMemoryBytes)), ("Log size", size(attempt.logBytes)),
      ("Log output omitted", size(attempt.logDroppedBytes)),
      ("Limits not enforced", HTML(attempt.unenforced.map { .text($0) }, separator: "; ")),
    ])
  }

  private static func details(_ execution: Execution, _ context: RequestContext) -> HTML {
    let last = execution.attempts.last
    return .facts([
      ("Queue", context.link(queue: execution.queue)),
      ("Priority", "\(execution.priority)"),
      ("Handler", .code(execution.handler)),
      ("Hosts", .code(execution.placement?.required ?? "")),
      ("Preferred hosts", .code(execution.placement?.preferred ?? "")),
      ("Module", context.link(module: execution.module)),
      ("Job version", "\(execution.jobVersion)"),
      (
        "Attempts",
        execution.maxAttempts < max(execution.attempt, 1)
          ? "\(execution.attempt)" : "\(execution.attempt) of \(execution.maxAttempts)"
      ),
      ("Overrides", execution.ownRules), ("Late after", .exactTime(execution.finishByTime)),
      ("Error", .excerpt(DisplayName.error(execution.error), bytes: 16 << 10)),
      ("Cancellation reason", .excerpt(DisplayName.reason(execution.cancelReason), bytes: 4 << 10)),
      ("Exit code", last?.exitCode.map { "\($0)" }),
      (
        "Labels",
        .labels(execution.labels) {
          .executions(where: FilterText.term("labels.\($0.key)", $0.value))
        }
      ),
      ("Deduplication key", .code(execution.dedupKey)),
      ("Concurrency key", .code(execution.concurrencyKey)),
      ("Fairness key", .code(execution.fairnessKey)),
      ("Pools", PoolPages.links(execution.pools)),
      ("Created", .exactTime(execution.createTime)),
      ("Created by", .person(execution.creator)), ("Finished", .exactTime(execution.endTime)),
      // The log that a flow's page shows belongs to its parts.
      (
        "Log size",
        execution.children > 0 && execution.logBytes == 0
          ? nil : .text(ByteCount(execution.logBytes).description)
      ),
      (
        "Log output omitted",
        execution.logDroppedBytes == 0 ? nil : .text(execution.logDroppedBytes.of("byte"))
      ),
      ("Trace", .code(execution.trace?.traceparent ?? "")),
    ])
  }
}
