extension Form {
  /// Adds the tabs of a job's two editors. The other tab is a button that posts the form, so that unsaved
  /// input is noticed without JavaScript.
  mutating func addTabs(form: Link? = nil, yaml: Link? = nil) {
    guard let other = (form ?? yaml)?.with(Form.backName, values.input[Form.backName]) else {
      return
    }
    func tab(_ title: String, _ target: Link?) -> HTML {
      target == nil
        ? #"<span aria-current="true">\#(title)</span>"#
        : #"<button name="\#(Form.previewName)" value="switch" formnovalidate>\#(title)</button>"#
    }
    tabs =
      #"\#(Form.defaultButton)<div class="tabs editors">\#(tab("Form", form))\#(tab("YAML", yaml))</div>"#
    guard values.input[Form.previewName] == "switch" else { return }
    // The empty card of a new flow is not the user's input.
    let isEdited = values.changed.contains {
      $0 != "steps" || ![StepCard](text: values[$0]).filled.isEmpty
    }
    guard isEdited else {
      exit = other
      return
    }
    let text: HTML =
      "You have unsaved changes, which the other tab would not show. Save them first, or discard them."
    let discard: HTML = #"<a class="button" href="\#(other)" data-discard>Discard and switch</a>"#
    tabs += #"<div role="alert">\#(HTML.callout(.warning, text, actions: discard))</div>"#
  }
}
