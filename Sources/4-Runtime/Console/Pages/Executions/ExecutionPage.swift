import HummingbirdCore
import Masking
import Messages
import Units

/// `/executions/ID`: the outcome in one sentence, and the run's parts beside the selected part's log.
enum ExecutionPage {
  static func render(_ context: RequestContext) async throws -> Page {
    let execution = try await context.execution(withPayload: true)
    let payload = try await context.passwords(of: execution).hiding(in: execution.payload)
    let (link, input) = (Link.execution(execution.id), context.input)
    // Without `part`, a position in a log refers to the execution's own log.
    let hasPosition = !(input["attempt"] + input["line"] + input["before"]).isEmpty
    let wanted = !input["part"].isEmpty ? input["part"] : hasPosition ? execution.id : nil
    let parts = try await RunParts(execution, selecting: wanted, context)
    let key = parts.selected == nil ? wanted ?? execution.id : parts.key(parts.selected)
    let shown = try await part(key, of: parts, context)
    let run = try await context.executionIfStored(execution.topLevelID)
    var actions = await RunActions(parts: parts, context: context)
    if let run, run.state.hasEnded {
      let whole = try await RunParts(run, selecting: shown?.id ?? run.id, context)
      actions = await RunActions(parts: whole, context: context)
    }
    let mayRepeat = actions.parts.execution.parent.isEmpty
    // A refresh must keep the selection, although another part may have become the default.
    let page = ["line", "before", "below"].reduce(context.here) { $0.with($1, "") }
      .with("part", parts.nodes.isEmpty ? input["part"] : key)
    let pane = try await LogPane.html(
      parts, shown: shown, actions: mayRepeat ? actions.forStep() : "", at: page, context)
    let attempt = execution.attemptNumber(shown?.id == execution.id ? input : Parameters())
    return Page(
      "\(execution.job): \(DisplayName.of(execution.shownState))",
      refresh: (execution.state.hasEnded ? 2 : 1) * (parts.nodes.count > HostGrid.maxCells ? 5 : 1),
      [
        heading(execution, mayRepeat ? actions : nil, context),
        verdict(execution, context.now), #"<p class="about">\#(story(execution, in: run))</p>"#,
        #"<div id="callouts">"#, try await actions.pointerToRerun(),
        try await WaitRemedy.callout(execution, context), AbandonForm.callout(execution, context),
        FlowSections.omissions(parts), #"</div><div id="run" data-address="\#(page)">"#,
        PartList(parts, input, now: context.now).html, pane, "</div>",
        FlowSections.overview(parts, input), try await ExecutionDefinition.html(execution, context),
        .fold("Payload", Payload(payload).html(download: link / "payload")),
        .fold("Item", Payload(Passwords().hiding(in: execution.item)).html()),
        .fold("Result", Payload(execution.result).html(download: link / "result")),
        .fold("Causes and effects", try await Trace.html(of: execution.id, context)),
        .fold("Details", details(execution, context)),
        .fold("Attempt \(attempt)", report(execution.attempts.first { $0.number == attempt })),
      ])
  }

  /// Reads the selected execution. It may be an inner part that the tree of a very large run omits.
  private static func part(_ key: String, of parts: RunParts, _ context: RequestContext)
    async throws
    -> Execution?
  {
    if key == parts.execution.id { return parts.execution }
    if let index = parts.selected {
      return try await context.executionIfStored(parts.nodes[index].id)
    }
    let found = RecordID(text: key) == nil ? nil : try await context.executionIfStored(key)
    return found?.topLevelID == parts.execution.topLevelID ?? parts.execution.id ? found : nil
  }

  private static func heading(_ execution: Execution, _ run: RunActions?, _ context: RequestContext)
    -> HTML
  {
    let (link, own) = (Link.execution(execution.id), context.over(execution))
    let isOwnRun = execution.creator == context.identity.principal && execution.parent.isEmpty
    let hasRerun = run?.parts.execution.requeuedAs.isEmpty == false
    let name: HTML = execution.isOneOff ? "One-off command" : .job(execution.job)
    return .heading(
      "\(name) \(HTML.muted(.exactTime(execution.createTime)))",
      actions: [
        hasRerun ? nil : run?.rerun,
        execution.state.hasEnded
          ? nil : own.button("Cancel…", link / "cancel", for: isOwnRun ? .runner : .operator),
        execution.parent.isEmpty ? run?.dismiss : nil,
      ].compactMap { $0 },
      menu: [
        hasRerun ? run?.rerun ?? "" : "",
        #"<button class="scripted" data-copy-link>Copy link</button>"#,
        execution.state.hasEnded ? own.button("Delete…", link / "delete") : "",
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
      case .blocked where execution.isRunningFlow:
        .line(age.isEmpty ? nil : "for \(age)", execution.why)
      case .blocked: "since \(HTML.time(execution.createTime))"
      case .delayed: execution.why
      case _ where execution.isOnlyParent:
        execution.failedPart.map { "at \($0.html(in: execution.id, bytes: 300))" }
          ?? (execution.error.isEmpty
            ? reason : .excerpt(DisplayName.error(execution.error), bytes: 300))
      default: "\(tries)\(if: !reason.isEmpty, ": \(reason)")"
      }
    return """
      <p class="verdict" data-state="\(execution.state.word)">\(execution.badge) \(sentence) \
      \(execution.dismissal)</p>
      """
  }

  /// - Parameter run: the top-level run of a part, if the user may see it.
  private static func story(_ execution: Execution, in run: Execution?) -> HTML {
    // A rerun or a backfill becomes eligible long after the scheduled time that its process sees.
    let wait = execution.dueTime.flatMap { due in
      execution.attempts.first?.startTime.map { $0 - due }
    }
    let whole = run.map { run -> HTML in
      .link(markup: "the run of \(run.job), \(HTML.time(run.createTime))", execution.linkInRun)
    }
    let missed = execution.due?.standsFor ?? 0
    return .line(
      execution.parent.isEmpty
        ? execution.source : "This is \(execution.role) of \(whole ?? "a run")",
      execution.due.map { "scheduled for \(HTML.exactTime($0.dueTime))" },
      wait ?? .zero < .seconds(1) ? nil : "waited \(HTML.duration(wait)) to start",
      execution.worker.isEmpty ? nil : "on \(execution.hostAndWorker)",
      execution.runHostText.map { .text($0) }, execution.approval?.verdict,
      missed > 1 ? "covers \(missed.of("scheduled run"))" : nil)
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
    // The sentence at the top has the beginning of the error, or the part that caused it.
    let hasMoreError = execution.error.utf8.count > 300 || execution.failedPart != nil
    return .facts([
      ("ID", .code(execution.id)), ("Queue", context.link(queue: execution.queue)),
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
      ("Error", hasMoreError ? .excerpt(DisplayName.error(execution.error), bytes: 16 << 10) : nil),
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
