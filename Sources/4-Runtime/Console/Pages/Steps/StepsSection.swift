import Masking
import Messages
import Units

/// The steps on a job's page: a graph, and a table with their commands and conditions.
enum StepsSection {
  static func html(_ job: Job) -> HTML {
    guard !job.steps.isEmpty else { return "" }
    var table = Table(
      "steps",
      ["Step", .init("Runs", .wide), .init("Depends on", .named), .init("Options", .named)])
    var boxes: [FlowGraph.Box] = []
    let steps =
      job.runsInOrder ? job.steps.inListedOrder : job.steps.withImpliedNeeds(for: \.needs.isEmpty)
    for var step in steps.map(\.withoutPasswords) {
      if job.runsInOrder { step.needs = step.needs.suffix(1) }
      let work: HTML =
        step.runsJob
        ? "Job \(HTML.link(step.jobName, .job(step.jobName)))"
        : #"<pre class="document">\#(HTML.excerpt(step.command, bytes: 2_000))</pre>"#
      table.add(
        step.name, [.text(step.name), work, FlowSections.list(step.needs), options(of: step)])
      boxes.append(
        FlowGraph.Box(
          key: step.name, needs: step.needs, title: step.name, about: step.caption,
          link: step.runsJob ? .job(step.jobName) : job.link))
    }
    return .section(
      "Steps",
      aside: .muted([.all, .count].contains(job.target?.mode) ? "All steps run on each host" : ""),
      FlowGraph(boxes).html(named: "Steps") + table.html)
  }

  private static func options(of step: FlowStep) -> HTML {
    let line = HTML.line(
      .text(step.whenText), step.allowFailure ? "allowed to fail" : nil,
      step.condition.isEmpty ? nil : "only if \(HTML.code(step.condition))",
      step.undoesText.isEmpty ? nil : "undoes \(step.undoesText)",
      step.forEach.isEmpty ? nil : "for each item of \(HTML.code(step.forEach))",
      step.parallel == 0 ? nil : "up to \(step.parallel.of("item")) at once",
      step.on.isEmpty ? nil : "on \(HTML.code(step.on))",
      step.timeout.map { "timeout \($0.exact)" },
      step.retries.map { $0 == 1 ? "1 retry" : "\($0) retries" },
      step.retryDelay.map { "retry delay \($0.exact)" },
      step.payload.isEmpty ? nil : "payload \(Payload(step.payload).excerpt)")
    let rules = HTML.line(
      step.inputs.isEmpty ? nil : "inputs \(HTML.labels(step.inputs))",
      step.spread.map { $0 ? "on any matching host" : "on the run's host" },
      step.shareWorkspace.map { $0 ? "shares the workspace" : "does not share the workspace" },
      step.repeatOnChange.map { $0 ? "repeats if its inputs change" : "kept if its inputs change" })
    let process = HTML.line(
      step.user.isEmpty ? nil : "as \(HTML.code(step.user))", .labels(step.environment),
      HTML(step.secrets.map { "secret \(HTML.code($0.text))" }, separator: ", "),
      step.launcher.isEmpty ? nil : "via \(step.launcher)", .labels(step.launcherOptions),
      step.stopOnError.map { $0 ? "stops at a failure" : "continues after a failure" },
      step.expectReboot ? "reboots its host" : nil,
      step.keepBackground ? "keeps its background processes" : nil)
    return HTML(
      [line, rules, process].filter { !$0.isEmpty }.map { #"<div class="names">\#($0)</div>"# })
  }
}

extension FlowStep {
  fileprivate var whenText: String {
    when == .always ? "always" : when == .failure ? "on failure" : ""
  }

  /// The second line of the step's box in a graph.
  var caption: String {
    let marks = [
      whenText, condition.isEmpty ? "" : "if", forEach.isEmpty ? "" : "for each",
      allowFailure ? "may fail" : "",
    ]
    .filter { !$0.isEmpty }
    let work = !runsJob ? "command" : marks.isEmpty ? "job \(jobName)" : "job"
    return ((marks.count > 1 ? [] : [work]) + marks).joined(separator: " · ")
  }
}
