import Messages

/// The fields of the "Run again" form that name steps: where to start, and which failures count as done.
struct StepChoices: Sendable {
  private static let maxFailures = 20

  /// The paths of the steps, without hosts and items.
  private var steps: [String] = []
  private var failures: [(field: String, path: String)] = []

  /// The name of the checkbox that treats this execution as done. A link can set it.
  static func doneField(_ execution: String) -> String { "done_" + execution }

  /// - Parameter nodes: the parts of a run at every depth, each followed by its own parts.
  init(_ nodes: [FlowNode], _ input: Parameters) {
    var (route, seen) = ([FlowNode](), Set<String>())
    for node in nodes {
      route = route.prefix { $0.depth < node.depth } + [node]
      // The steps of a child execution cannot be named.
      guard !route.contains(where: { $0.noun == "Part" }) else { continue }
      let step = route.map(\.step).filter { !$0.isEmpty }.joined(separator: "/")
      if !step.isEmpty, seen.insert(step).inserted { steps.append(step) }
      let field = Self.doneField(node.id)
      guard node.phase == .failed, !node.id.isEmpty, !step.isEmpty,
        failures.count < Self.maxFailures || input.value(field) != nil
      else { continue }
      let names = route.map { $0.itemNumber > 0 ? "#\($0.itemNumber)" : $0.title }
      failures.append((field, names.joined(separator: "/")))
    }
  }

  var fields: [Field] {
    guard !steps.isEmpty else { return [] }
    let from = Field(
      "from_step", "Repeat from step",
      .choice([("", "Only what must run again")] + steps.map { ($0, $0) }),
      hint: "Also repeats this step and the steps after it. A failed step before it still runs.")
    let note = Field(
      "note", "Note",
      hint: "Required to treat a step as done. The new run and the audit log show it.")
    let boxes = failures.map { Field($0.field, "Treat \($0.path) as done", .checkbox) }
    return [from] + boxes + (boxes.isEmpty ? [] : [note])
  }

  func done(in values: FormValues) -> [String] {
    failures.filter { values.flag($0.field) }.map(\.path)
  }
}
