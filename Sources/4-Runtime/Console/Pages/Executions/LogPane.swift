import Masking
import Messages

/// The side of a run's page that describes the selected part and shows its log.
enum LogPane {
  /// - Parameter shown: the execution of the selected part, or nil if the part has no readable log.
  static func html(
    _ parts: RunParts, shown: Execution?, actions: HTML, at page: Link, _ context: RequestContext
  ) async throws -> HTML {
    let (run, node) = (parts.execution, parts.selected.map { parts.nodes[$0] })
    let attempt = shown?.attemptNumber(context.input) ?? 1
    let isFlow = shown?.id == run.id ? !parts.nodes.isEmpty : shown?.children ?? 0 > 0
    let isJoint = isFlow && (context.input["attempt"].isEmpty || shown?.attempt == 0)
    let names = parts.route(to: parts.selected).map { parts.nodes[$0].title }
    var title: HTML =
      node.map { "\(HTML.excerpt(names.joined(separator: " / "))) \($0.badge)" }
      ?? (shown?.attempt ?? 0 > 1 && !isJoint ? "Log of attempt \(attempt)" : "Log")
    var about = node.map { facts($0, shown, in: run) } ?? ""
    if node == nil, let shown, shown.id != run.id { title += ": \(shown.role)" }
    if isJoint, parts.nodes.contains(where: \.isHidden) {
      about += #"<p class="hint">\#(hidden)</p>"#
    }
    // The top of the page already has the remedy for the reason why the run itself is waiting.
    let remedy = shown.flatMap {
      $0.waiting?.reason == run.waiting?.reason ? nil : WaitRemedy.button($0, context)
    }
    let log: HTML
    if let shown {
      log =
        attempts(shown, shown: isJoint ? 0 : attempt, at: page)
        + (try await LogRequests.section(
          shown, attempt: attempt, isJoint: isJoint, in: run, at: page, context))
    } else {
      let reason: HTML =
        node?.isHidden == true
        ? hidden
        : node?.id.isEmpty == true
          ? "There is no log, because this part has not run."
          : "This log is not available. It may have been deleted, or belong to another run."
      log = #"<p class="empty">\#(reason)</p>"#
    }
    return """
      <section id="output"><div class="heading"><h2>\(title)</h2><div class="actions">\(actions)\
      \(remedy)</div></div><div data-key="about">\(about)</div>\(log)</section>
      """
  }

  private static let hidden: HTML =
    "The logs of some steps or children are hidden. Ask for the viewer role for their jobs."

  private static func facts(_ node: FlowNode, _ shown: Execution?, in run: Execution) -> HTML {
    // The top of the page already has the cause of the run's failure.
    let isCause = node.phase == .failed && run.failedPart?.execution == node.id
    let command = Passwords.hiding(inText: shown?.command ?? "")
    let line = HTML.line(
      isCause ? nil : node.why, command.isEmpty ? nil : "<code>\(HTML.excerpt(command))</code>",
      node.hostText.map { .excerpt($0) }, node.wave == 0 ? nil : .text(node.waveName),
      node.needs.isEmpty ? nil : "after \(HTML.excerpt(node.needs.joined(separator: ", ")))",
      .text(node.conditions.joined(separator: ", ")),
      .labels(Passwords.hiding(inVariables: node.outputs).map(\.onOneLine)),
      shown.map { .link("Details", .execution($0.id)) })
    return #"<p class="muted">\#(line)</p>"#
  }

  private static func attempts(_ execution: Execution, shown: UInt32, at page: Link)
    -> HTML
  {
    guard execution.attempt > 1 || execution.state == .delayed && execution.attempt > 0 else {
      return ""
    }
    let tabs = execution.attempts.suffix(20).map { attempt -> (HTML, Link, Bool) in
      let badge =
        attempt.outcome == .unspecified ? Badge.html(state: "RUNNING") : Badge.html(attempt.outcome)
      return (
        "\(attempt.number) \(badge) \(HTML.muted(.duration(attempt.duration)))",
        page.with("attempt", String(attempt.number)), attempt.number == shown
      )
    }
    let error = execution.attempts.first { $0.number == shown }?.error ?? ""
    let remark: HTML =
      error.isEmpty || error == execution.error && execution.state.hasEnded
      ? "" : "<p>Attempt \(shown): \(HTML.excerpt(DisplayName.error(error), bytes: 2_000))</p>"
    return .tabs("Attempts", tabs) + remark
  }
}

extension Execution {
  /// Returns the attempt that a URL selects, which is the newest by default.
  func attemptNumber(_ input: Parameters) -> UInt32 {
    min(max(1, UInt32(input["attempt"]) ?? .max), max(1, attempt))
  }
}
