import Client
import Gateway
import HTTPTypes
import Messages

/// The page for an action: a description, the fields, the equivalent command and a submit button.
struct Form: Sendable {
  enum Outcome: Sendable {
    /// The action succeeded. The string is the confirmation for the next page.
    case done(String, at: Link)
    case show(Page)
  }

  static let keyName = "_key"
  static let versionName = "_version"
  static let previewName = "_preview"
  static let backName = "_back"
  /// The hidden field that lists the password fields, for the fallback page, which has only the
  /// posted input.
  private static let passwordsName = "_passwords"
  /// The hidden field that lists the secret fields, whose values are never sent back.
  private static let secretsName = "_secrets"
  /// The Enter key presses a form's first button, which must not be one that edits a list.
  static let defaultButton: HTML =
    #"<button class="unseen" tabindex="-1" aria-hidden="true"></button>"#

  let title: String
  var values: FormValues
  private let here: Link
  private let origin: Link
  /// One or two sentences that explain the action.
  var about = HTML()
  var tabs = HTML()
  /// The page to which a preview redirects, because the user has chosen another tab.
  var exit: Link?
  /// The titles of the sections that are folded together, under "More settings".
  var rareGroups: Set<String> = []
  /// A preview of the input's effect, such as the next scheduled runs. It is updated while the user
  /// types.
  var preview: HTML?
  var command: CLICommand?
  /// The current version of the resource.
  var version: UInt64 = 0
  /// Whether the action cannot be undone.
  var destroys = false
  /// The error that `preview` already shows.
  private var foreseen: Failure?
  private var button = ""
  private var action: (@Sendable (FormValues) async throws -> Outcome)?

  /// - Parameter back: the target of the Back link, unless the request names another page.
  init(_ title: String, _ fields: [Field] = [], _ context: RequestContext, back: Link) {
    self.title = title
    var input =
      fields.first(where: \.isSteps).map { StepInput.gathering(context.input, current: $0.initial) }
      ?? context.input
    if fields.contains(where: \.isParameters) { ParametersField.gather(&input) }
    values = FormValues(fields: fields, input: input, isPosted: context.purpose != .view)
    here = context.here
    origin = back
  }

  subscript(name: String) -> String { values[name] }

  /// The page from which the user opened the form.
  private var caller: Link? { values.input.value(Form.backName).flatMap { try? Link(target: $0) } }

  func submits(
    _ button: String, _ action: @escaping @Sendable (FormValues) async throws -> Outcome
  ) -> Form {
    var form = self
    (form.button, form.action) = (button, action)
    return form
  }

  /// Sets an action after which the user returns to the previous page.
  func submits(
    _ button: String, done notice: String,
    _ action: @escaping @Sendable (FormValues) async throws -> Void
  ) -> Form {
    submits(button) { [origin] values in
      try await action(values)
      return .done(notice, at: origin)
    }
  }

  /// Sets `preview` to the result of a dry run, or to its error.
  mutating func tryOut(_ context: RequestContext, _ dryRun: (FormValues) async throws -> HTML)
    async throws
  {
    guard context.purpose != .submit else { return }
    do {
      preview = try await dryRun(values)
    } catch {
      let failure = try HTTPProblem(any: error).failure
      preview =
        #"<div class="problem">\#(HTML.failure(failure, in: values.filter, fields: values.fields))</div>"#
      foreseen = failure
    }
  }

  /// Handles a POST. After any error, the response still contains the user's input.
  static func handle(
    _ make: @Sendable (RequestContext) async throws -> Form, _ context: RequestContext
  ) async throws
    -> Outcome
  {
    var problem: HTTPProblem?
    var context = context
    if context.purpose == .submit {
      do {
        let form = try await make(context)
        switch try await form.action?(form.values.restoringPasswords()) {
        case .done(let notice, let next): return .done(notice, at: form.caller ?? next)
        case .show(let page): return .show(page)
        case nil: break
        }
      } catch {
        problem = try HTTPProblem(any: error)
      }
      // The action may have taken effect, and only an identical form is recognized as a retry.
      if let problem, [.unavailable, .deadlineExceeded].contains(problem.failure.code) {
        return .show(kept(context, after: problem))
      }
      context.purpose = .preview
    }
    do {
      let form = try await make(context)
      return form.exit.map { .done("", at: $0) } ?? .show(form.page(problem))
    } catch {
      return .show(kept(context, after: try problem ?? HTTPProblem(any: error)))
    }
  }

  func page(_ problem: HTTPProblem? = nil) -> Page {
    let failure = problem?.failure
    let preview = failure != nil && failure?.message == foreseen?.message ? "" : preview
    let steps = values.fields.first(where: \.isSteps).map {
      StepEditor($0, values, failure: failure ?? foreseen, here: here)
    }

    var state = [
      Parameters.Pair(name: Form.keyName, value: Client.newIdempotencyKey()),
      Parameters.Pair(name: Form.versionName, value: String(version)),
    ]
    for field in values.fields where !field.isPinned {
      let fingerprint = FormValues.fingerprint(field.initial)
      state.append(
        Parameters.Pair(name: FormValues.fingerprintName(field.name), value: fingerprint))
    }
    let passwords = values.fields.filter { if case .password = $0.kind { true } else { false } }
    if !passwords.isEmpty {
      state.append(
        Parameters.Pair(
          name: Form.passwordsName, value: passwords.map(\.name).joined(separator: "\n")))
    }
    let secrets = values.fields.filter(\.isSecret).map(\.name).joined(separator: "\n")
    if !secrets.isEmpty { state.append(Parameters.Pair(name: Form.secretsName, value: secrets)) }
    // The command would store the markers in place of the passwords.
    let command =
      values.fields.contains { $0.hiddenText != nil && values.typed($0) != nil } ? nil : command
    let derived = """
      <div id="derived">\(steps?.preview)\
      \(preview.map { #"<div class="preview">\#($0)</div>"# as HTML })\
      \(command?.html)</div>
      """ as HTML
    let submit: HTML = #"<button class="\#(destroys ? "danger" : "main")">\#(button)</button>"#
    let again: HTML =
      #"<button class="scriptless" name="\#(Form.previewName)" formnovalidate>Preview</button>"#
    let hasColumns = values.fields.contains { if case .hidden = $0.kind { false } else { true } }
    let inputs = fields(failure, steps)
    let form: HTML = """
      <form class="form\(if: hasColumns, " split")" method="post" action="\(here)" data-form>\
      \(Form.hidden(state))<h1>\(title)</h1>\(tabs)\(if: !about.isEmpty, "<p>\(about)</p>")\
      \(failure.map(alert(naming:)))\(hasColumns ? #"<div class="fields">\#(inputs)</div>"# : inputs)\
      \(derived)<div class="actions">\(if: action != nil, submit)\
      \(if: preview != nil, again)\(HTML.link("Back", caller ?? origin))</div></form>
      """
    var page = Page(title, refresh: 0, [form])
    page.status = problem?.status ?? .ok
    return page
  }

  private func fields(_ failure: Failure?, _ steps: StepEditor?) -> HTML {
    var groups: [(title: String, content: HTML, isOpen: Bool)] = []
    for (index, field) in values.fields.enumerated() {
      let violations = failure?.violations.filter { field.covers($0.field) } ?? []
      var remark = HTML()
      // The step editor shows each error in its card.
      if let failure, !field.isSteps {
        for violation in violations {
          let text = DisplayName.description(
            violation.description, of: failure, fields: values.fields)
          remark += "<p>\(HTML.advice(text))</p>"
        }
      }
      if !violations.isEmpty, let failure, failure.reason == .filterSyntax {
        remark += .mistake(failure, in: values.filter)
      }
      if field.isSecret, !values[field.name].isEmpty {
        remark += "<p>Enter the value again. Secrets are never sent back to the browser.</p>"
      }
      if field.isSteps {
        for line in values.lines(StepInput.conflictsName) { remark += "<p>\(line)</p>" }
      } else if values.conflicts(field) {
        let theirs = field.isParameters ? ParametersField.summary(field.initial) : field.initial
        remark += "<p>Another user has changed this field to:</p><pre>\(theirs)</pre>"
      }
      // `forms.js` may replace the fields of a payload with a different number of them.
      let id = "\(field.name.hasPrefix("payload") ? "payload" : "field")-\(index)"
      if groups.last?.title != field.group { groups.append((field.group, "", false)) }
      groups[groups.count - 1].content +=
        (field.isSteps ? steps?.html(remark: remark) : nil)
        ?? field.html(
          id, value: values[field.name], offset: values.input[field.name + ".offset"],
          remark: remark, isWrong: !violations.isEmpty)
      if field.opensGroup || !remark.isEmpty || !violations.isEmpty || values.typed(field) != nil {
        groups[groups.count - 1].isOpen = true
      }
    }
    let rare = groups.filter { rareGroups.contains($0.title) }
    groups.removeAll { rareGroups.contains($0.title) }
    let folds = HTML(rare.map { .fold($0.title, isOpen: $0.isOpen, $0.content) })
    groups.append(("More settings", folds, rare.contains { $0.isOpen }))
    return HTML(
      groups.map { $0.title.isEmpty ? $0.content : .fold($0.title, isOpen: $0.isOpen, $0.content) })
  }

  /// Returns the fallback page for a form that cannot be rebuilt, because its resource was deleted
  /// or the node is not responding.
  static func kept(_ context: RequestContext, after problem: HTTPProblem) -> Page {
    let passwords = Set(context.input[passwordsName].split(whereSeparator: \.isNewline))
    let secrets = secretNames(in: context.input.pairs).filter { !context.input[$0].isEmpty }
    let asked = secrets.enumerated().map { place, name in
      Field(name, "Enter the secret's value again", .secret).required
        .html("secret-\(place)", value: "", offset: "", remark: "", isWrong: false)
    }
    let typed = withoutSecrets(context.input.pairs).filter {
      !$0.name.hasPrefix("_") && !passwords.contains($0.name[...]) && !$0.value.isEmpty
    }
    let shown = HTML.facts(
      typed.map { (DisplayName.field($0.name), #"<pre class="document">\#($0.value)</pre>"#) })
    let again: HTML = """
      <form class="form" method="post" \
      action="\(context.here)">\(hidden(context.input.pairs))\(asked)<div \
      class="actions"><button>Submit again</button></div></form>
      """
    return Page(problem.failure, problem.status, more: .section("Your input", shown) + again)
  }

  /// Returns the error box at the top of the form, which begins with the labels of the invalid
  /// fields.
  private func alert(naming failure: Failure) -> HTML {
    let labels = values.fields.filter { field in
      !field.label.isEmpty && failure.violations.contains { field.covers($0.field) }
    }.map { "“\($0.label)”" }
    let lead: HTML = labels.isEmpty ? "" : "<p><b>Check \(labels.joined(separator: ", ")).</b></p>"
    return Form.alert(markup: lead + .failure(failure, fields: values.fields))
  }

  static func alert(_ failure: Failure) -> HTML { alert(markup: .failure(failure)) }

  private static func alert(markup: HTML) -> HTML {
    #"<div role="alert">\#(HTML.callout(.failed, markup))</div>"#
  }

  private static func secretNames(in pairs: [Parameters.Pair]) -> [String] {
    let listed = Set(pairs.first { $0.name == secretsName }?.value.split(separator: "\n") ?? [])
    return pairs.map(\.name).filter { listed.contains($0[...]) }
  }

  private static func withoutSecrets(_ pairs: [Parameters.Pair]) -> [Parameters.Pair] {
    let secrets = secretNames(in: pairs)
    return pairs.filter { !secrets.contains($0.name) }
  }

  static func hidden(_ pairs: [Parameters.Pair]) -> HTML {
    HTML(
      withoutSecrets(pairs).map {
        #"<input type="hidden" name="\#(value: $0.name)" value="\#(value: $0.value)">"#
      })
  }
}
