import Messages
import Units

/// The building blocks of pages.
extension HTML {
  /// Returns the page's heading with its buttons and a subtitle.
  ///
  /// - Parameter actions: the buttons, most important first. Those after the third go into the menu.
  static func heading(_ title: HTML, about: HTML = "", actions: [HTML] = [], menu: [HTML] = [])
    -> HTML
  {
    let buttons = actions.filter { !$0.isEmpty }
    let more = self.menu("More", HTML(buttons.dropFirst(3) + menu))
    return """
      <div class="heading"><h1>\(title)</h1><div \
      class="actions">\(Array(buttons.prefix(3)))\(more)</div></div><p class="about">\(about)</p>
      """
  }

  /// Returns a button that opens a list of further buttons, or nothing if there are none.
  static func menu(_ label: String, _ items: HTML) -> HTML {
    guard !items.isEmpty else { return "" }
    return """
      <details class="menu" data-key="\(label)"><summary>\(label)</summary><div>\(items)</div></details>
      """
  }

  /// Returns a titled section, or nothing if the content is empty.
  static func section(_ title: String, aside: HTML = "", _ content: HTML) -> HTML {
    guard !content.isEmpty else { return "" }
    return """
      <section data-key="\(title)"><div class="heading"><h2>\(title)</h2><div>\(aside)</div></div>\
      \(content)</section>
      """
  }

  /// Returns a record's kind or name, followed by its ID.
  static func title(_ name: String, _ target: Link, id: String) -> HTML {
    #"\#(link(name, target)) <span class="id muted">\#(id)</span>"#
  }

  static func columns(_ parts: HTML...) -> HTML { #"<div class="columns">\#(parts)</div>"# }

  /// Returns a list of names and values. Entries without a value are omitted.
  static func facts(_ facts: [(String, HTML?)]) -> HTML {
    var list = HTML()
    for case (let name, let value?) in facts where !value.isEmpty {
      list += "<div><dt>\(name)</dt><dd>\(value)</dd></div>"
    }
    return list.isEmpty ? "" : #"<dl class="facts">\#(list)</dl>"#
  }

  /// Returns a collapsible section, or nothing if the content is empty.
  static func fold(_ title: String, isOpen: Bool = false, _ content: HTML) -> HTML {
    guard !content.isEmpty else { return "" }
    return """
      <details data-key="\(title)"\(if: isOpen, " open")><summary>\(title)</summary>\(content)</details>
      """
  }

  static func callout(_ look: Badge.Look, _ content: HTML, actions: HTML = "") -> HTML {
    guard !content.isEmpty else { return "" }
    return """
      <div class="callout \(look.rawValue)"><div>\(content)</div>\
      <div class="actions">\(actions)</div></div>
      """
  }

  static func warnings(_ warnings: [String]) -> HTML {
    HTML(warnings.map { callout(.warning, advice(DisplayName.message($0))) })
  }

  /// Returns links to the views of one page.
  static func tabs(_ name: String, _ tabs: [(label: HTML, target: Link, isCurrent: Bool)]) -> HTML {
    let links = tabs.map { tab -> HTML in
      #"<a href="\#(tab.target)"\#(if: tab.isCurrent, #" aria-current="true""#)>\#(tab.label)</a>"#
    }
    return #"<nav class="tabs" aria-label="\#(name)">\#(links)</nav>"#
  }

  static func progress(_ done: some BinaryInteger, of all: some BinaryInteger) -> HTML {
    #"<progress aria-label="Progress" value="\#(done)" max="\#(max(1, all))"></progress>"#
  }

  static func labels(_ labels: [Label], link target: ((Label) -> Link)? = nil) -> HTML {
    let chips = labels.map { label -> HTML in
      let text = excerpt("\(label.key)=\(label.value)")
      return #"<span class="chip">\#(target.map { link(markup: text, $0(label)) } ?? text)</span>"#
    }
    return HTML(chips, separator: " ")
  }

  /// Returns text such as `by night-shift, 02:10: until the disk is replaced`.
  static func author(of pause: Pause?, bytes maximum: Int = 1_024) -> HTML {
    guard let pause else { return "" }
    let who: HTML = ["", "anonymous"].contains(pause.author) ? "" : "by \(person(pause.author))"
    // Callers put the end time in front, and two bare times would read as one.
    let start = time(pause.startTime)
    let since: HTML = pause.untilTime == nil || start.isEmpty ? start : "(since \(start))"
    let when = HTML(
      [pause.permanent ? "permanently" : "", who, since], separator: since == start ? ", " : " ")
    return HTML([when, excerpt(pause.note, bytes: maximum)], separator: ": ")
  }
}

/// Buttons, which are omitted if the user's role does not permit the action.
extension RequestContext {
  /// Returns a button that opens a form.
  func button(
    _ label: String, _ target: Link, for role: Access.Role = .operator, isMain: Bool = false
  ) -> HTML {
    guard may(role) else { return "" }
    let verbs = ["Delete", "Discard", "Purge", "Remove", "Revoke"]
    let look: HTML = isMain ? " main" : verbs.contains(where: label.hasPrefix) ? " destructive" : ""
    return #"<a class="button\#(look)" href="\#(target)">\#(label)</a>"#
  }

  /// Returns a button for a form that shows an action's plan, and then returns to this page.
  func formButton(_ label: String, _ form: Link, isMain: Bool = false) -> HTML {
    button(label, form.with(Form.backName, here.text), isMain: isMain)
  }

  /// Returns a button that acts immediately and returns to this page. Use it for actions that need
  /// no input and start no waiting work.
  func post(_ label: String, _ target: Link, isMain: Bool = false) -> HTML {
    guard may(.operator) else { return "" }
    return """
      <form method="post" action="\(target.with(Form.backName, here.text))">\
      <button\(if: isMain, #" class="main""#)>\(label)</button></form>
      """
  }
}
