/// Autocomplete suggestions for a form field. `offers.js` turns them into buttons.
struct Suggestions: Sendable {
  struct Item: Hashable, Sendable {
    var value: String
    var label = ""
    /// If set, the item is suggested only while the form's `module` field has this value.
    var module: String?
  }

  static let maxCount = 500

  private(set) var items: [Item] = []
  /// The separator in a field that takes several values. It is empty for a field that takes one
  /// value.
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
      <datalist id="\(id)" \
      data-separator="\(separator)">\(options)</datalist>\(if: isCut, #"<p class="hint">Not all values are listed. You can type any other value.</p>"#)
      """
  }
}

extension RequestContext {
  /// Whether the request comes from `forms.js`, which uses only the preview in the response.
  var wantsOnlyPreview: Bool { input[Form.previewName] == "1" }

  /// Whether the user will see the form's fields in the response.
  var showsFields: Bool { purpose != .submit && !wantsOnlyPreview }
}
