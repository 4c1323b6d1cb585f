import Messages

/// Renders a job's health, which the node determines and describes.
extension JobHealth {
  var isUnhealthy: Bool { state != .healthy && state != .unspecified }

  var look: Badge.Look { state == .failing ? .failed : state == .healthy ? .done : .warning }

  var badge: HTML { state == .unspecified ? "" : Badge.html(state.word, look) }

  /// Returns the sentences that describe the problem.
  ///
  /// - Parameter details: text that follows them on the same line.
  func problem(_ details: HTML) -> HTML {
    let text = state == .stuck ? DisplayName.problem(message) : message
    return HTML([.excerpt(DisplayName.error(text), bytes: 400), details], separator: " ")
  }

  /// Returns the problem, with the node's next step below it.
  func explanation(_ details: HTML, _ job: JobSummary, _ context: RequestContext) -> HTML {
    .explanation(problem(details), nextStep: advice(job, context))
  }

  func advice(_ job: JobSummary, _ context: RequestContext) -> HTML {
    .linkingCommands(in: nextStep) { label(of: $0, job, context) }
  }

  /// Details from the failed execution, shown with the message. A stored failure may have no `cause`.
  func details(of execution: Execution?) -> HTML {
    guard state == .failing, var execution else { return "" }
    if !cause.isEmpty { execution.error = "" }
    return execution.why
  }

  /// Returns the button for the node's next step, or nothing if the user cannot take it in the console.
  func button(_ job: JobSummary, _ context: RequestContext, isMain: Bool = false) -> HTML {
    guard let link = CommandLink(nextCommand), let label = label(of: link, job, context) else {
      return ""
    }
    // The forms that start a run lead to that run.
    let returns = link.isForm && !label.hasPrefix("Run")
    let target = returns ? link.target.with(Form.backName, context.here.text) : link.target
    return job.rights(context).button(label, target, for: .viewer, isMain: isMain)
  }

  /// Returns nil if the user's role does not cover the form.
  private func label(of link: CommandLink, _ job: JobSummary, _ context: RequestContext) -> String?
  {
    let path = link.target.segments
    let rights =
      switch path[0] {
      case "hosts", "freezes": context.overCluster
      case "queues" where link.isForm: context.over(queue: path[1])
      case "modules": context.over(module: path[1])
      default: job.rights(context)
      }
    guard !link.isForm || rights.may(.operator) else { return nil }
    return path.last == "requeue" && path[1] != execution ? "Run failed parts again…" : link.label
  }
}

extension JobSummary {
  /// Returns the button of a row in a list, which is the next step if the job is unhealthy.
  func runButton(_ rights: RequestContext) -> HTML {
    if let health, health.isUnhealthy { return health.button(self, rights) }
    return disabled || watched ? "" : rights.button("Run…", link / "run")
  }
}

extension HTML {
  static func explanation(_ problem: HTML, nextStep: HTML) -> HTML {
    #"\#(problem)<p class="hint next-step">\#(nextStep)</p>"#
  }
}
