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
    HTML([.excerpt(DisplayName.error(message), bytes: 400), details], separator: " ")
  }

  /// Returns the problem, with the suggested next step below it.
  func explanation(_ details: HTML = "") -> HTML {
    .explanation(problem(details), nextStep: nextStep)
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
  func actions(_ job: JobSummary, _ execution: Execution?, _ visit: RequestContext) -> HTML {
    if isStop { return resumeButton(job, visit) }
    let rights = job.rights(visit)
    guard let execution, !execution.state.hasEnded else {
      return job.disabled ? "" : rights.button("Run…", job.link / "run")
    }
    // A cancellation would have to wait for the unresponsive worker or the failing launcher.
    if reason == .workerLost || reason == .stopFailed {
      return AbandonForm.button(execution, visit)
    }
    guard execution.state == .running else { return WaitRemedy.button(execution, visit) }
    let cancel = (Link.execution(execution.id) / "cancel").with(Form.backName, visit.here.text)
    return execution.cancelling ? "" : rights.button("Cancel…", cancel)
  }

  func resumeButton(_ job: JobSummary, _ visit: RequestContext) -> HTML {
    let (rights, schedule) = (job.rights(visit), Link.schedule(job.name, subject))
    return switch detail {
    case "JOB_DISABLED", "IMPORT": rights.post("Enable", job.link / "enable")
    case "SCHEDULE_DISABLED": rights.button("Edit schedule…", schedule / "edit")
    case "MODULE_DISABLED":
      visit.over(module: subject).post("Enable module", Link.module(subject) / "enable")
    case "QUEUE_PAUSED":
      visit.over(queue: subject).post("Resume queue", Link.queue(subject) / "resume")
    case "HOST_DRAINED": visit.overCluster.post("Resume host", Link.host(subject) / "resume")
    case "FROZEN": visit.overCluster.button("Unfreeze…", Link.freezes / subject / "unfreeze")
    default: rights.post("Resume schedule", schedule / "resume")
    }
  }
}

extension HTML {
  static func explanation(_ problem: HTML, nextStep: String) -> HTML {
    #"\#(problem)<p class="hint next-step">\#(excerpt(nextStep, bytes: 400))</p>"#
  }
}
