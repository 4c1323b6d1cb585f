import Client
import Gateway
import HTTPTypes
import Messages
import Units

/// An action as a page: what it does, its fields, the command that does the same, and its button.
struct Form: Sendable {
  enum Outcome: Sendable {
    /// With a sentence for the next page.
    case done(String, at: Link)
    case show(Page)
  }

  static let keyName = "_key"
  static let versionName = "_version"
  static let previewName = "_preview"
  static let backName = "_back"
  /// Lists the password fields, for the page that has only the input.
  private static let passwordsName = "_passwords"
  /// Lists the secret fields, which no page sends back.
  private static let secretsName = "_secrets"

  let title: String
  let values: FormValues
  private let here: Link
  private let origin: Link
  /// What the action does, in a sentence or two.
  var about = HTML()
  /// What follows from the input, such as the next due times. It is renewed while somebody types.
  var preview: HTML?
  var command: CLICommand?
  /// Of the record as it is.
  var version: UInt64 = 0
  /// Whether it cannot be undone.
  var destroys = false
  /// The refusal that `preview` shows.
  private var foreseen: String?
  private var button = ""
  private var action: (@Sendable (FormValues) async throws -> Outcome)?

  /// - Parameter back: where Cancel leads, unless the visitor came with another page.
  init(_ title: String, _ fields: [Field] = [], _ visit: RequestContext, back: Link) {
    self.title = title
    values = FormValues(fields: fields, input: visit.input, isPosted: visit.purpose != .view)
    here = visit.here
    origin = back
  }

  subscript(name: String) -> String { values[name] }

  /// The page with the button that was pressed.
  private var caller: Link? { values.input.value(Form.backName).flatMap { try? Link(target: $0) } }

  func submits(
    _ button: String, _ action: @escaping @Sendable (FormValues) async throws -> Outcome
  ) -> Form {
    var form = self
    (form.button, form.action) = (button, action)
    return form
  }

  /// For an action after which the visitor goes back.
  func submits(
    _ button: String, done notice: String,
    _ action: @escaping @Sendable (FormValues) async throws -> Void
  ) -> Form {
    submits(button) { [origin] values in
      try await action(values)
      return .done(notice, at: origin)
    }
  }

  /// Sets `preview` from a dry run, or from its refusal.
  mutating func tryOut(_ visit: RequestContext, _ dryRun: (FormValues) async throws -> HTML)
    async throws
  {
    guard visit.purpose != .submit else { return }
    do {
      preview = try await dryRun(values)
    } catch {
      let failure = try HTTPProblem(any: error).failure
      preview = #"<div class="problem">\#(HTML.failure(failure, in: values.filter))</div>"#
      foreseen = failure.message
    }
  }

  /// Answers a POST. Whatever goes wrong, the answer has what was typed.
  static func handle(
    _ make: @Sendable (RequestContext) async throws -> Form, _ visit: RequestContext
  ) async throws
    -> Outcome
  {
    var problem: HTTPProblem?
    var visit = visit
    if visit.purpose == .submit {
      do {
        let form = try await make(visit)
        switch try await form.action?(form.values.restoringPasswords()) {
        case .done(let notice, let next): return .done(notice, at: form.caller ?? next)
        case .show(let page): return .show(page)
        case nil: break
        }
      } catch {
        problem = try HTTPProblem(any: error)
      }
      // It may have taken effect. Only the very same form is recognized as a repeat.
      if let problem, [.unavailable, .deadlineExceeded].contains(problem.failure.code) {
        return .show(kept(visit, after: problem))
      }
      visit.purpose = .preview
    }
    do {
      return .show(try await make(visit).page(problem))
    } catch {
      return .show(kept(visit, after: try problem ?? HTTPProblem(any: error)))
    }
  }

  func page(_ problem: HTTPProblem? = nil) -> Page {
    let failure = problem?.failure
    let preview = failure != nil && failure?.message == foreseen ? "" : preview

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
      <div id="derived">\(preview.map { #"<div class="preview">\#($0)</div>"# as HTML })\
      \(command?.html)</div>
      """ as HTML
    let submit: HTML = #"<button class="\#(destroys ? "danger" : "main")">\#(button)</button>"#
    let again: HTML =
      #"<button class="scriptless" name="\#(Form.previewName)" formnovalidate>Preview</button>"#
    let hasColumns = values.fields.contains { if case .hidden = $0.kind { false } else { true } }
    let inputs = fields(failure)
    let form: HTML = """
      <form class="form\(if: hasColumns, " split")" method="post" action="\(here)" data-form>\
      \(Form.hidden(state))<h1>\(title)</h1>\(if: !about.isEmpty, "<p>\(about)</p>")\
      \(failure.map(alert(naming:)))\(hasColumns ? #"<div class="fields">\#(inputs)</div>"# : inputs)\
      \(derived)<div class="actions">\(if: action != nil, submit)\
      \(if: preview != nil, again)\(HTML.link("Back", caller ?? origin))</div></form>
      """
    var page = Page(title, refresh: 0, [form])
    page.status = problem?.status ?? .ok
    return page
  }

  private func fields(_ failure: Failure?) -> HTML {
    var groups: [(title: String, content: HTML, isOpen: Bool)] = []
    for (index, field) in values.fields.enumerated() {
      let violations = failure?.violations.filter { field.covers($0.field) } ?? []
      var remark = HTML(violations.map { "<p>\($0.description)</p>" })
      if !violations.isEmpty, let failure, failure.reason == .filterSyntax {
        remark += .mistake(failure, in: values.filter)
      }
      if field.isSecret, !values[field.name].isEmpty {
        remark += "<p>Type it again: a secret is never sent back to the browser.</p>"
      }
      if values.conflicts(field) {
        remark += "<p>Somebody else has set this to:</p><pre>\(field.initial)</pre>"
      }
      if groups.last?.title != field.group { groups.append((field.group, "", false)) }
      groups[groups.count - 1].content += field.html(
        "field-\(index)", value: values[field.name], offset: values.input[field.name + ".offset"],
        remark: remark, isWrong: !violations.isEmpty)
      if field.opensGroup || !remark.isEmpty || values.typed(field) != nil {
        groups[groups.count - 1].isOpen = true
      }
    }
    return HTML(
      groups.map { $0.title.isEmpty ? $0.content : .fold($0.title, isOpen: $0.isOpen, $0.content) })
  }

  /// For a form that cannot be shown again, because its record is gone or the node does not answer.
  static func kept(_ visit: RequestContext, after problem: HTTPProblem) -> Page {
    let passwords = Set(visit.input[passwordsName].split(whereSeparator: \.isNewline))
    let secrets = secretNames(in: visit.input.pairs).filter { !visit.input[$0].isEmpty }
    let asked = secrets.enumerated().map { place, name in
      Field(name, "The secret's value, once more", .secret).required
        .html("secret-\(place)", value: "", offset: "", remark: "", isWrong: false)
    }
    let typed = withoutSecrets(visit.input.pairs).filter {
      !$0.name.hasPrefix("_") && !passwords.contains($0.name[...]) && !$0.value.isEmpty
    }
    let shown = HTML.facts(typed.map { ($0.name, #"<pre class="document">\#($0.value)</pre>"#) })
    let again: HTML = """
      <form class="form" method="post" action="\(visit.here)">\(hidden(visit.input.pairs))\
      \(asked)<div class="actions"><button>Send it again</button></div></form>
      """
    return Page(problem.failure, problem.status, more: .section("What you sent", shown) + again)
  }

  /// The API's message has paths, so the labels of the fields come first.
  private func alert(naming failure: Failure) -> HTML {
    let labels = values.fields.filter { field in
      !field.label.isEmpty && failure.violations.contains { field.covers($0.field) }
    }.map { "“\($0.label)”" }
    let lead: HTML = labels.isEmpty ? "" : "<p><b>Check \(labels.joined(separator: ", ")).</b></p>"
    return Form.alert(markup: lead + .failure(failure))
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
