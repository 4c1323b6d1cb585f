import Messages
import Units

/// A form field. Its name is its path in the API request, so that a validation error can be matched
/// to it.
struct Field: Sendable {
  enum Kind: Sendable {
    case text
    case password
    /// Like a password, but the typed value is never sent back to the browser.
    case secret
    case number
    case lines(Int)
    case checkbox
    case choice([(value: String, label: String)])
    /// A date with a time of day, in the page's zone.
    case moment
    /// A cron expression with its builder.
    case cron
    /// A file that is uploaded to this URL as soon as it is chosen. The response fills in other
    /// fields.
    case file(Link)
    /// The cards of `StepEditor`.
    case steps
    /// The rows of `ParametersField`.
    case parameters
    case hidden
  }

  let name: String
  let label: String
  let kind: Kind
  /// The value before the user edits the field.
  var initial: String
  var hint: String
  var isRequired = false
  /// Whether the field keeps the value that was shown, even if its initial value has changed since.
  var isPinned = false
  /// The title of the collapsible section that contains the field, or empty if there is none.
  var group = ""
  /// Whether the field's section starts expanded.
  var opensGroup = false
  var placeholder = ""
  var offers = Suggestions()
  /// The ID of a list of suggestions that several fields share.
  var sharedOffers = ""
  /// The name of a list of suggestions that `forms.js` knows.
  var suggests = ""
  /// Set if passwords were removed from `initial`.
  var hiddenText: HiddenText?
  /// Replaces the label, the control and the hint.
  var markup: HTML?

  init(
    _ name: String, _ label: String, _ kind: Kind = .text, _ initial: String = "", hint: String = ""
  ) {
    (self.name, self.label, self.kind, self.hint) = (name, label, kind, hint)
    self.initial = initial.withPlainLineEnds
    switch kind {
    case .hidden, .moment: isPinned = true
    default: break
    }
  }

  static func hidden(_ name: String, _ value: String = "") -> Field {
    Field(name, "", .hidden, value)
  }

  static let note = Field("note", "Reason", hint: "Shown to anyone who sees that this was stopped.")

  var required: Field { with { $0.isRequired = true } }

  var pinned: Field { with { $0.isPinned = true } }

  func under(_ group: String) -> Field { with { $0.group = group } }

  func suggesting(_ list: String) -> Field { with { $0.suggests = list } }

  var isSecret: Bool { if case .secret = kind { true } else { false } }

  var isSteps: Bool { if case .steps = kind { true } else { false } }

  var isParameters: Bool { if case .parameters = kind { true } else { false } }

  private func with(_ change: (inout Field) -> Void) -> Field {
    var field = self
    change(&field)
    return field
  }

  /// Returns whether the path of an API violation refers to this field or to a value inside it.
  func covers(_ path: String) -> Bool {
    // In a preview, `command` is the request of a one-off command, and not the field of that name.
    let rest =
      path.hasPrefix(name) && !path.hasPrefix("command.")
      ? path[...] : path.drop { $0 != "." }.dropFirst()
    guard rest.hasPrefix(name) else { return false }
    return rest.dropFirst(name.count).first.map("/.[".contains) ?? true
  }

  /// - Parameter remark: an error or another message that the user must see before submitting.
  func html(_ id: String, value: String, offset: String, remark: HTML, isWrong: Bool) -> HTML {
    let problem: HTML = remark.isEmpty ? "" : #"<div class="problem">\#(remark)</div>"#
    if let markup { return #"<div class="field">\#(markup)\#(problem)</div>"# }
    var attributes: HTML = #"id="\#(id)" name="\#(value: name)" aria-describedby="\#(id)-about""#
    attributes += "\(if: isRequired, " required")\(if: isWrong, #" aria-invalid="true""#)"
    if !suggests.isEmpty { attributes += #" data-suggests="\#(suggests)""# }
    if !placeholder.isEmpty { attributes += #" placeholder="\#(placeholder)""# }
    let listID = offers.items.isEmpty ? sharedOffers : id + "-offers"
    let list: HTML = listID.isEmpty ? "" : #" list="\#(listID)" autocomplete="off""#
    let plain: HTML = #"value="\#(value: value)" spellcheck="false" autocapitalize="off""#
    let mark: HTML = isRequired ? #" <span class="muted">required</span>"# : ""
    var title: HTML = #"<label for="\#(id)">\#(label)\#(mark)</label>"#
    let control: HTML
    switch kind {
    case .hidden, .steps: return Form.hidden([Parameters.Pair(name: name, value: value)])
    case .parameters: return ParametersField.html(value, remark: remark)
    case .text: control = "<input \(attributes) \(plain)\(list)>"
    case .secret:
      control = #"<input type="password" \#(attributes) autocomplete="new-password" data-secret>"#
    case .password:
      control = #"<input type="password" \#(attributes) \#(plain) autocomplete="new-password">"#
    case .number: control = #"<input \#(attributes) \#(plain) inputmode="numeric" class="short">"#
    case .cron: control = "<input \(attributes) \(plain) data-cron>"
    case .file(let target):
      control = """
        <input type="file" id="\(id)" aria-describedby="\(id)-about" \
        data-upload="\(target)"><output></output><noscript>Uploading requires JavaScript. You \
        can use the command below instead.</noscript>
        """
    case .lines(let rows):
      // HTML parsers drop a line break at the start of a textarea.
      control = """
        <textarea \(attributes) rows="\(rows)" spellcheck="false">\n\(value: value)</textarea>
        """
    case .checkbox:
      title = ""
      control = """
        <label><input type="checkbox" \(attributes) value="true"\(if: value == "true", " checked")> \
        \(label)</label>
        """
    case .choice(let choices):
      let options = choices.map { choice -> HTML in
        let state: HTML = choice.value == value ? " selected" : ""
        return #"<option value="\#(value: choice.value)"\#(state)>\#(choice.label)</option>"#
      }
      control = "<select \(attributes)>\(options)</select>"
    case .moment: control = "<div>\(HTML.timeInput(name, attributes, value, offset: offset))</div>"
    }
    return """
      <div class="field">\(title)\(control)\(offers.html(id + "-offers"))<div id="\(id)-about">\
      \(problem)\(if: !hint.isEmpty, #"<p class="hint">\#(hint)</p>"#)</div></div>
      """
  }
}
