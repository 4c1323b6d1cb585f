import Messages
import Units

/// A field of a form. Its name is its path in the API's request, so that a refusal finds it.
struct Field: Sendable {
  enum Kind: Sendable {
    case text
    case password
    /// Like a password, but no answer ever has what was typed.
    case secret
    case number
    case lines(Int)
    case checkbox
    case choice([(value: String, label: String)])
    /// A date with a time of day, in the page's zone.
    case moment
    /// An expression, with a builder.
    case cron
    /// The file goes to this address as soon as it is chosen, and the answer fills other fields.
    case file(Link)
    case hidden
  }

  let name: String
  let label: String
  let kind: Kind
  /// What it has before anybody types.
  var initial: String
  var hint: String
  var isRequired = false
  /// Whether it counts as it was shown, also if its initial value has moved on since.
  var isPinned = false
  /// The title of the fold that it is in; empty for none.
  var group = ""
  /// Whether its fold is open from the start.
  var opensGroup = false
  var placeholder = ""
  var offers = Suggestions()
  /// The name of a list of suggestions that `forms.js` knows.
  var suggests = ""
  /// Set if `initial` leaves out passwords.
  var hiddenText: HiddenText?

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

  static let note = Field("note", "Why", hint: "Whoever finds it stopped reads this.")

  var required: Field { with { $0.isRequired = true } }

  var pinned: Field { with { $0.isPinned = true } }

  func under(_ group: String) -> Field { with { $0.group = group } }

  func suggesting(_ list: String) -> Field { with { $0.suggests = list } }

  var isSecret: Bool { if case .secret = kind { true } else { false } }

  private func with(_ change: (inout Field) -> Void) -> Field {
    var field = self
    change(&field)
    return field
  }

  /// Whether a violation of the API is about this field or something in it.
  func covers(_ path: String) -> Bool {
    let rest = path.hasPrefix(name) ? path[...] : path.drop { $0 != "." }.dropFirst()
    guard rest.hasPrefix(name) else { return false }
    return rest.dropFirst(name.count).first.map("/.[".contains) ?? true
  }

  /// - Parameter remark: an error, or what else the person has to see before sending.
  func html(_ id: String, value: String, offset: String, remark: HTML, isWrong: Bool) -> HTML {
    var attributes: HTML = #"id="\#(id)" name="\#(value: name)" aria-describedby="\#(id)-about""#
    attributes += "\(if: isRequired, " required")\(if: isWrong, #" aria-invalid="true""#)"
    if !suggests.isEmpty { attributes += #" data-suggests="\#(suggests)""# }
    if !placeholder.isEmpty { attributes += #" placeholder="\#(placeholder)""# }
    let list: HTML = offers.items.isEmpty ? "" : #" list="\#(id)-offers" autocomplete="off""#
    let plain: HTML = #"value="\#(value: value)" spellcheck="false" autocapitalize="off""#
    let mark: HTML = isRequired ? #" <span class="muted">required</span>"# : ""
    var title: HTML = #"<label for="\#(id)">\#(label)\#(mark)</label>"#
    let control: HTML
    switch kind {
    case .hidden: return Form.hidden([Parameters.Pair(name: name, value: value)])
    case .text: control = "<input \(attributes) \(plain)\(list)>"
    case .secret:
      control = #"<input type="password" \#(attributes) autocomplete="new-password" data-secret>"#
    case .password:
      control = #"<input type="password" \#(attributes) \#(plain) autocomplete="new-password">"#
    case .number: control = #"<input \#(attributes) \#(plain) inputmode="numeric" class="short">"#
    case .cron: control = "<input \(attributes) \(plain) data-cron>"
    case .file(let target):
      control = """
        <input type="file" id="\(id)" aria-describedby="\(id)-about" data-upload="\(target)">\
        <output></output><noscript>Uploading needs JavaScript, or the command below.</noscript>
        """
    case .lines(let rows):
      // A parser drops one line end at the beginning.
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
      \(if: !remark.isEmpty, #"<div class="problem">\#(remark)</div>"#)\
      \(if: !hint.isEmpty, #"<p class="hint">\#(hint)</p>"#)</div></div>
      """
  }
}
