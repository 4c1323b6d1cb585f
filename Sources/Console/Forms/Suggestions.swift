/// What exists and could stand in a field, beside other text. `offers.js` makes buttons of them.
struct Suggestions: Sendable {
  struct Item: Hashable, Sendable {
    var value: String
    var label = ""
    /// If set, it is offered only while the form's field `module` has this value.
    var module: String?
  }

  static let maxCount = 500

  private(set) var items: [Item] = []
  /// Between the items of a field that takes several; empty for a field that takes one.
  private var separator = ""
  private var isCut = false

  init(items all: [Item] = [], separator: String = "", isCut: Bool = false) {
    var seen = Set<Item>()
    items = Array(
      all.filter { !$0.value.isEmpty && seen.insert($0).inserted }.prefix(Self.maxCount))
    (self.separator, self.isCut) = (separator, isCut || seen.count > Self.maxCount)
  }

  init(_ values: [String], separator: String = "", isCut: Bool = false) {
    self.init(items: values.sorted().map { Item(value: $0) }, separator: separator, isCut: isCut)
  }

  func html(_ id: String) -> HTML {
    guard !items.isEmpty else { return "" }
    let options = items.map { item -> HTML in
      let module = item.module.map { #" data-module="\#($0)""# as HTML }
      return #"<option value="\#(value: item.value)"\#(module)>\#(item.label)</option>"#
    }
    return """
      <datalist id="\(id)" data-separator="\(separator)">\(options)</datalist>\
      \(if: isCut, #"<p class="hint">There are more than are offered here. Type any of them.</p>"#)
      """
  }
}

extension RequestContext {
  /// Whether `forms.js` asks, which takes only the preview from the answer.
  var wantsOnlyPreview: Bool { input[Form.previewName] == "1" }

  /// Whether somebody will see the fields of the form.
  var showsFields: Bool { purpose != .submit && !wantsOnlyPreview }
}
