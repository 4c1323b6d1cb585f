import Messages

/// Renders a job's health, which the node determines and describes.
extension JobHealth {
  var isUnhealthy: Bool { state != .healthy && state != .unspecified }

  /// Whether the problem is a forgotten or imposed stop, which running the job would not fix.
  var isStop: Bool { reason == .stopped || reason == .pauseImposed }

  var look: Badge.Look { state == .failing ? .failed : state == .healthy ? .done : .warning }

  var badge: HTML { state == .unspecified ? "" : Badge.html(state.word, look) }

  /// Returns the sentences that describe the problem.
  ///
  /// - Parameter details: text that follows them on the same line.
  func problem(_ details: HTML) -> HTML {
    let text = state == .stuck ? DisplayName.problem(message) : message
    return HTML([.excerpt(DisplayName.error(text), bytes: 400), details], separator: " ")
  }

  /// Returns the problem, with the suggested next step below it.
  func explanation(_ details: HTML = "") -> HTML {
    .explanation(problem(details), nextStep: .text(advice))
  }

  /// The next step in terms of the console's links and buttons. The node's own text names commands.
  private var advice: String {
    switch reason {
    case .lastRunFailed where watched && detail != "EXPIRED":
      "Open the execution, and fix the cause."
    case _ where watched && !isStop: nextStep
    case .lastRunFailed where !subject.isEmpty: "Fix the cause, and then resume the schedule."
    case .lastRunFailed: "Open the execution, fix the cause, and run the job again."
    case .runningTooLong:
      "Cancel the run if it is hanging. Otherwise, edit the job to allow more time."
    case .runsSkipped where detail == "EVENT": "Replay the events that listener.stopped names."
    case .runsSkipped where !execution.isEmpty:
      "Open the blocking execution, and cancel it if it is hanging."
    case .runsSkipped, .noRecentSuccess, .successMissing:
      "Check the job's schedule and recent executions, or run the job now."
    case .workerLost: "Restart the worker. If the host is permanently down, abandon the attempt."
    case .stopFailed where detail == "HANDLER":
      "Raise the job's timeout if the work needs this long, or restart the worker if it is hanging."
    case .stopFailed:
      "Fix the launcher, or make sure that the command has ended and abandon the attempt."
    case .noWorker where detail == "IMPORT", .stopped where detail == "IMPORT_DISABLED": nextStep
    case .noWorker: "Start a suitable worker, or edit the job to choose another host."
    case .waitingTooLong, .paused: "Open the execution to see what it is waiting for."
    case .stopped, .pauseImposed: "End the stop, or make it permanent if it is meant to last."
    case .hostLeftOut: "Start the host's worker and run the job, or remove the host on its page."
    case .workSkipped: "Read the execution's log. If work is rare, edit the job to allow more time."
    default: nextStep
    }
  }

  /// Details from the failed execution, shown with the message. Failures before 0.4.0 have no `cause`.
  func details(of execution: Execution?) -> HTML {
    guard state == .failing, var execution else { return "" }
    if !cause.isEmpty { execution.error = "" }
    return execution.why
  }

  /// Returns the buttons that address the problem.
  ///
  /// - Parameter execution: the execution that the health refers to, if it is still stored.
  func actions(_ job: JobSummary, _ execution: Execution?, _ context: RequestContext) -> HTML {
    if detail == "IMPORT_DISABLED" { return "" }
    if isStop { return resumeButton(job, context) }
    let rights = job.rights(context)
    guard let execution, !execution.state.hasEnded else {
      return job.runButton(rights)
    }
    // A cancellation would have to wait for the unresponsive worker or the failing launcher.
    if reason == .workerLost || reason == .stopFailed {
      return AbandonForm.button(execution, context)
    }
    guard execution.state == .running else { return WaitRemedy.button(execution, context) }
    return execution.cancelling
      ? "" : rights.formButton("Cancel…", .execution(execution.id) / "cancel")
  }

  func resumeButton(_ job: JobSummary, _ context: RequestContext) -> HTML {
    let (rights, schedule) = (job.rights(context), Link.schedule(job.name, subject))
    return switch detail {
    case "JOB_DISABLED", "IMPORT": rights.formButton("Enable…", job.link / "enable")
    case "SCHEDULE_DISABLED": rights.button("Edit schedule…", schedule / "edit")
    case "MODULE_DISABLED":
      context.over(module: subject).formButton("Enable module…", Link.module(subject) / "enable")
    case "QUEUE_PAUSED":
      context.over(queue: subject).formButton("Resume queue…", Link.queue(subject) / "resume")
    case "HOST_DRAINED":
      context.overCluster.formButton("Resume host…", Link.host(subject) / "resume")
    case "FROZEN": context.overCluster.button("Unfreeze…", Link.freezes / subject / "unfreeze")
    default: rights.post("Resume schedule", schedule / "resume")
    }
  }
}

extension JobSummary {
  func runButton(_ rights: RequestContext) -> HTML {
    disabled || watched ? "" : rights.button("Run…", link / "run")
  }
}

extension HTML {
  static func explanation(_ problem: HTML, nextStep: HTML) -> HTML {
    #"\#(problem)<p class="hint next-step">\#(nextStep)</p>"#
  }
}
