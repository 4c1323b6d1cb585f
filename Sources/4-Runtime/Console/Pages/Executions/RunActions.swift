import Messages

/// The buttons that repeat a run. Only a top-level run can be repeated, so the page of a part has the
/// buttons of its run.
struct RunActions {
  /// The top-level run, in which the part that the page shows is selected.
  let parts: RunParts
  let context: RequestContext
  /// Whether a later run has done the same work, so that dismissing the failure is more likely right.
  private var isOutdated = false

  init(parts: RunParts, context: RequestContext) async {
    (self.parts, self.context) = (parts, context)
    guard isUnresolved || isCutShort else { return }
    isOutdated = await context.situation(of: PreviewRunRequest(requeue: run.id)).hasWarning(
      .laterSuccess)
  }

  private var run: Execution { parts.execution }
  private var form: Link { Link.execution(run.id) / "requeue" }
  private var isUnresolved: Bool { run.deadLetter && run.requeuedAs.isEmpty }
  private var isCutShort: Bool {
    run.state == .cancelled && (run.due != nil || !run.requeuedFrom.isEmpty)
      && run.requeuedAs.isEmpty
  }

  var rerun: HTML {
    guard run.state.hasEnded, !run.watched else { return "" }
    if run.isOneOff { return OneOffForm.againButton(run, isMain: isUnresolved, context) }
    return context.over(run).button(
      parts.members.unfinished.isEmpty ? "Run again…" : "Run failed parts again…", form,
      isMain: (isUnresolved || isCutShort) && !isOutdated)
  }

  var dismiss: HTML {
    let form = (BulkAction.discard.link / "ticked").with("id." + run.id, "on")
    return isUnresolved ? context.over(run).formButton("Dismiss…", form, isMain: isOutdated) : ""
  }

  /// Returns a callout with the state of the run that has repeated this one.
  func pointerToRerun() async throws -> HTML {
    guard !run.requeuedAs.isEmpty else { return "" }
    guard let again = try await context.executionIfStored(run.requeuedAs) else {
      return .callout(.quiet, "This run was repeated, but its rerun is no longer available.")
    }
    return .callout(
      FlowNode(execution: again).phase.look,
      .line("<b>This run was repeated</b>", .time(again.createTime), again.badge),
      actions: context.button(
        "View rerun", .execution(again.id), for: .runner, isMain: run.state != .completed))
  }

  /// Returns "Run from here" and "Treat as done" for the selected step, if the node would accept them.
  /// After a rerun, they belong on the page of that rerun.
  func forStep() async throws -> HTML {
    let route = parts.route(to: parts.selected).map { parts.nodes[$0] }
    let (steps, context) = (route.map(\.step).filter { !$0.isEmpty }, context.over(run))
    // A request cannot name the steps of a child execution.
    guard let node = route.last, !steps.isEmpty, !route.contains(where: { $0.noun == "Part" }),
      run.state.hasEnded, run.requeuedAs.isEmpty, context.may(.operator), try await defines(steps)
    else { return "" }
    let from = form.with("from_step", steps.joined(separator: "/"))
    let done = form.with(StepChoices.doneField(node.id), "true")
    let hasFailed =
      run.state != .completed && route.allSatisfy { $0.phase == .failed } && !node.id.isEmpty
      && node.execution?.endReason != "APPROVAL_EXPIRED"
    // A rerun from a step repeats it on all hosts and for all items, so only the step itself offers that.
    return (node.step.isEmpty ? "" : context.button("Run from here…", from))
      + (hasFailed ? context.button("Treat as done…", done) : "")
  }

  /// Returns whether the newest definitions still have a path of steps, because a rerun uses them.
  private func defines(_ path: [String]) async throws -> Bool {
    var name = run.job
    for step in path {
      let job: Job? = try await context.readIfServed(
        Methods.JobService.getJob, GetJobRequest(job: name))
      guard let found = job?.steps.first(where: { $0.name == step }) else { return false }
      name = found.jobName
    }
    return true
  }
}
