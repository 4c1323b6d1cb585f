import Messages

/// A job's health as the node has decided and worded it.
extension JobHealth {
  var isUnhealthy: Bool { state != .healthy && state != .unspecified }

  var look: Badge.Look { state == .failing ? .failed : state == .healthy ? .done : .warning }

  var badge: HTML { state == .unspecified ? "" : Badge.html(state.word, look) }

  /// The reason, above the next step.
  ///
  /// - Parameter details: what follows the reason in its line.
  func explanation(_ details: HTML = "") -> HTML {
    .explanation(.line(.excerpt(message, bytes: 400), details), nextStep: nextStep)
  }

  /// Details from the failed execution, shown with the message. Failures before 0.4.0 have no `cause`.
  func details(of execution: Execution?) -> HTML {
    guard state == .failing, var execution else { return "" }
    if !cause.isEmpty { execution.error = "" }
    return execution.why
  }

  /// The buttons that fit the reason.
  ///
  /// - Parameter execution: the one that the health names, if it is still stored.
  func actions(_ job: JobSummary, _ execution: Execution?, _ visit: RequestContext) -> HTML {
    let rights = job.rights(visit)
    guard let execution, !execution.state.hasEnded else {
      return job.disabled ? "" : rights.button("Run…", job.link / "run")
    }
    // A cancellation would wait for the worker that does not answer.
    if reason == .workerLost { return AbandonForm.button(execution, visit) }
    guard execution.state == .running else { return WaitRemedy.button(execution, visit) }
    let cancel = (Link.execution(execution.id) / "cancel").with(Form.backName, visit.here.text)
    return execution.cancelling ? "" : rights.button("Cancel…", cancel)
  }
}

extension HTML {
  static func explanation(_ problem: HTML, nextStep: String) -> HTML {
    #"\#(problem)<p class="hint next-step">\#(excerpt(nextStep, bytes: 400))</p>"#
  }
}
