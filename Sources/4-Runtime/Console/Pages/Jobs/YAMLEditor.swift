import Gateway
import JobFiles
import Masking
import Messages
import Units

/// The forms that create and edit a job as YAML.
enum YAMLEditor {
  private static let name = "yaml"

  static func create(_ context: RequestContext) async throws -> Form {
    var start = JobEditor.newJob(context)
    start.name = "my-job"
    if context.here.segments.contains("new-flow") {
      start.steps = [FlowStep(name: "first"), FlowStep(name: "second", needs: ["first"])]
      for index in start.steps.indices { start.steps[index].command = "echo hello" }
    } else {
      start.command = "echo hello"
    }
    let text = try JobText.text(of: JobSpec(start, [], Settings())) + "# schedule: \"0 3 * * *\"\n"
    let tab = Link.jobs / "-" / (start.steps.isEmpty ? "new" : "new-flow")
    return try await form(
      start.steps.isEmpty ? "New job" : "New flow", text, editing: nil, formTab: tab, context)
  }

  static func edit(_ context: RequestContext) async throws -> Form {
    let original = try await PortableJob(context)
    try context.over(original.job).requireForForm(.operator)
    try original.check(asYAML: true)
    return try await form(
      "Edit \(original.job.name)", try JobText.text(of: original.specWithoutPasswords),
      editing: original, formTab: original.job.link / "edit", context)
  }

  private static func form(
    _ title: String, _ initial: String, editing original: PortableJob?, formTab: Link,
    _ context: RequestContext
  ) async throws -> Form {
    let field = Field(name, "Definition", .lines(0), initial)
    var form = Form(title, [field], context, back: original?.job.link ?? .jobs)
    form.about = original?.job.editNote ?? ""
    form.addTabs(form: formTab)
    var wrongLine: Int?
    try await form.tryOut(context) { values in
      var graph = HTML()
      do {
        let text = try JobText(values[name], editing: original)
        graph = self.graph(of: text.wanted)
        return graph + (try await review(text, from: original == nil ? nil : initial, context))
      } catch let problem as Problem {
        wrongLine = JobText.line(in: problem.message).line
        let excerpt = problem.excerpt.joined(separator: "\n")
        let advice = problem.hint.map { "<p>\(HTML.advice($0))</p>" as HTML }
        let content =
          remark(problem.message) + "\(if: !excerpt.isEmpty, "<pre>\(excerpt)</pre>")\(advice)"
        return #"<div id="yaml-problem">\#(HTML.callout(.failed, content))</div>\#(graph)"#
      }
    }
    let hidesPasswords = original.map { $0.spec != $0.specWithoutPasswords } ?? false
    form.values.fields[0].markup = editor(form[name], wrongLine: wrongLine, hidesPasswords)
    return form.submits(original == nil ? "Create" : "Save") { values in
      do {
        let text = try JobText(values[name], editing: original)
        // A form that is submitted twice conflicts with its own first save, but then changes nothing.
        let isStale = original != nil && values.conflicts(field)
        let (plan, warnings) = try await text.apply(isDryRun: isStale, context)
        if isStale, plan.hasChanges {
          throw Failure(.aborted, .versionMismatch, "the job has changed")
        }
        context.warnings.add(warnings.map(\.message) + stillDisabled(plan))
        let notice =
          original == nil ? "Created." : plan.hasChanges ? "Saved." : "No changes to save."
        return .done(notice, at: plan.job.link)
      } catch let problem as Problem {
        let place = JobText.line(in: problem.message).line.map { " on line \($0)" } ?? ""
        throw Failure(
          .invalidArgument, .fieldInvalid, "nothing was saved, because of the error\(place)")
      }
    }
  }

  /// Returns the warnings of a dry run, and the difference from the stored job.
  private static func review(_ text: JobText, from initial: String?, _ context: RequestContext)
    async throws -> HTML
  {
    // The example of a new job is not worth a call, and its name may be taken.
    guard context.purpose != .view else {
      return #"<p class="muted">Errors and changes appear here.</p>"#
    }
    let (plan, warnings) = try await text.apply(isDryRun: true, context)
    let deleted = plan.changes.filter { $0.action == .deleted }.map {
      "schedule \($0.name) will be deleted"
    }
    let remarks =
      context.callouts(warnings)
      + .warnings(deleted + stillDisabled(plan))
    guard let initial else { return remarks + "<p>The definition is valid.</p>" }
    guard plan.hasChanges else { return remarks + #"<p class="muted">No changes to save.</p>"# }
    // The comparison is of texts with hidden passwords, and omits the equal lines at both ends.
    let (old, new) = (initial.split(separator: "\n"), try text.normalized().split(separator: "\n"))
    let head = zip(old, new).prefix { $0 == $1 }.count
    let tail = zip(old[head...].reversed(), new[head...].reversed()).prefix { $0 == $1 }.count
    let parts = [old, new].map {
      $0.dropFirst(max(0, head - 3)).dropLast(max(0, tail - 3)).joined(separator: "\n")
    }
    return remarks
      + #"<h2>Changes</h2><div id="changes">\#(Payload.difference(from: parts[0], to: parts[1]))</div>"#
  }

  private static func stillDisabled(_ plan: JobPlan) -> [String] {
    plan.disabledAgainstFile.map { "\($0) stays disabled: write 'enabled: true' to enable it" }
  }

  private static func remark(_ message: String) -> HTML {
    let (line, rest) = JobText.line(in: message)
    return "<p>\(line.map { ##"<a href="#line-\##($0)">Line \##($0)</a>: "## as HTML })\(rest)</p>"
  }

  private static func graph(of wanted: WantedJob) -> HTML {
    guard let sources = try? wanted.source["steps"]?.elements(), !sources.isEmpty else { return "" }
    let lines = sources.map { JobText.line(in: $0.place).line ?? 1 }
    return StepGraph(wanted.job.steps).html(Array(lines.indices), invalid: []) {
      "line-\(lines[$0])"
    }
  }

  /// The text area is as tall as its text, so the line numbers stay aligned without JavaScript.
  private static func editor(_ text: String, wrongLine: Int?, _ hidesPasswords: Bool) -> HTML {
    let count = min(max(text.utf8.count { $0 == 10 } + 1, 20), JobText.maxLines)
    let numbers = (1...count).map { line -> HTML in
      #"<span id="line-\#(line)"\#(if: line == wrongLine, #" class="failed""#)>\#(line)</span>"#
    }
    return """
      <label for="yaml" class="unseen">Definition</label><div class="source">\
      <div id="gutter" aria-hidden="true">\(numbers)</div><textarea id="yaml" name="yaml" rows="\(count)" \
      wrap="off" spellcheck="false" autocapitalize="off" aria-describedby="yaml-about"\
      \(if: wrongLine != nil, #" aria-invalid="true""#)>\n\(value: text)</textarea></div>\
      <p class="hint" id="yaml-about">The format of <code>clusterctl job apply</code>. Omitted fields get \
      their defaults, and omitted schedules are deleted. Comments are not stored.\
      \(if: hidesPasswords, " Leave \(Masker.marker) unchanged to keep a hidden value.")</p>
      """
  }
}
