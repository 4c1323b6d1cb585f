import Messages

/// The field of a job's form that shows a card for each step.
struct StepEditor {
  private typealias Part = StepCard.Part

  /// The fields that are folded unless one of them is set.
  private static let folds: [(title: String, parts: [Part])] = [
    (
      "Fan-out, hosts, limits and payload",
      [.forEach, .parallel, .on, .spread, .timeout, .retries, .retryDelay, .payload]
    ),
    ("Inputs, workspace and reruns", [.inputs, .repeatOnChange, .shareWorkspace]),
    (
      "User, environment, launcher and reboot",
      [
        .stopOnError, .expectReboot, .keepBackground, .user, .launcher, .environment,
        .launcherOptions, .secrets,
      ]
    ),
  ]

  private let field: Field
  private let cards: [StepCard]
  private let stored: Set<StepCard>
  private let here: Link
  private let graph: StepGraph
  /// The errors by the position of their card, and by the name of their field.
  private var problems: [Int: [String: String]] = [:]
  private var generalProblems: [String] = []

  /// - Parameter failure: the error of the last submission or dry run.
  init(_ field: Field, _ values: FormValues, failure: Failure?, here: Link) {
    let typed = [StepCard](text: values[field.name])
    (self.field, self.here, stored) = (field, here, Set([StepCard](text: field.initial)))
    // A new flow starts with an empty card.
    cards = typed.isEmpty && field.group.isEmpty ? [.blank] : typed
    graph = StepGraph(cards.map(\.outline))
    let filled = cards.filled
    // The node reports only the first error, so each card is also checked on its own.
    for (position, index) in filled.enumerated() {
      do { _ = try cards[index].step(at: position, from: nil) } catch { add(error, filled) }
    }
    if let failure { add(failure, filled) }
    for index in graph.cyclic {
      problems[index, default: [:]][Part.needs.rawValue] = "this step is part of a dependency cycle"
    }
  }

  private mutating func add(_ failure: Failure, _ filled: [Int]) {
    for violation in failure.violations where field.covers(violation.field) {
      let text = DisplayName.description(violation.description, of: failure, fields: [])
      let rest = violation.field.drop { $0 != "[" }.dropFirst()
      guard let position = Int(rest.prefix(while: \.isNumber)), position < filled.count else {
        generalProblems.append(text)
        continue
      }
      let name = rest.drop { $0 != "." }.dropFirst().prefix { $0.isLetter || $0 == "_" }
      var part = Part(rawValue: String(name)) ?? (name.hasPrefix("undoes_") ? .undoes : .name)
      // The name of a step is also the default of its job.
      if part == .job, !cards[filled[position]].runsJob { part = .name }
      problems[filled[position], default: [:]][part.rawValue] = text
    }
  }

  /// The graph, which the form shows beside the cards.
  var preview: HTML {
    cards.filled.isEmpty ? "" : graph.html(cards.filled, invalid: Set(problems.keys))
  }

  /// - Parameter remark: a message about the steps as a whole.
  func html(remark: HTML) -> HTML {
    let general = generalProblems.map { "<p>\($0)</p>" as HTML }
    let add = button("Add step", .add, at: cards.count, focus: cards.count)
    let base = Parameters.Pair(
      name: StepInput.baseName, value: [StepCard](text: field.initial).map(\.fingerprints).text)
    return """
      <div class="field" id="steps">\(Form.defaultButton)<b>\(field.label)</b>\
      <p class="hint">Each step runs a command or another job. A new step follows the previous one. \
      To run steps in parallel, give them the same “Depends on”.</p><div class="problem">\(remark)</div>\
      <div class="problem" id="steps-problem">\(general)</div>\(Form.hidden([base]))\
      \(cards.indices.map(card))\(if: !cards.isEmpty, field.offers.html("step-jobs"))\
      <div>\(if: cards.count < StepCard.maxCount, add)</div></div>
      """
  }

  private func card(_ index: Int) -> HTML {
    let card = cards[index]
    func controls(_ parts: [Part]) -> HTML { HTML(parts.map { control($0, index) }) }
    let names = Form.hidden([
      Parameters.Pair(name: StepInput.shownName(index), value: card[.name]),
      Parameters.Pair(name: StepInput.storedName(index), value: card.storedName),
    ])
    let buttons = HTML([
      index > 0 ? button("Move up", .up, at: index, focus: index - 1) : "",
      index < cards.count - 1 ? button("Move down", .down, at: index, focus: index + 1) : "",
      button("Remove", .remove, at: index, focus: max(0, index - 1)),
    ])
    let rare = Self.folds.map { title, parts -> HTML in
      let isOpen = parts.contains { !card[$0].isEmpty || problems[index]?[$0.rawValue] != nil }
      return .fold(title, isOpen: isOpen, #"<div class="parts">\#(controls(parts))</div>"#)
    }
    let work: HTML =
      card.runsJob
      ? "runs job \(card[.job].isEmpty ? card[.name] : card[.job])"
      : "<code>\(HTML.excerpt(card[.command], bytes: 80))</code>"
    let isOpen = !stored.contains(card) || problems[index] != nil
    return """
      <div class="step-order" id="step-\(index)-order">\(graph.order(of: index))</div>\
      <details class="step-card" id="step-\(index)" aria-label="Step \(index + 1)"\(if: isOpen, " open")>\
      <summary><span class="step-title" id="step-\(index)-title"><b>\(graph.title(index))</b> \
      \(HTML.muted(work))</span></summary><div>\(names)\
      <div class="parts">\(controls([.name, .runs, .command, .job, .needs, .when]))\
      \(controls([.undoes, .condition, .allowFailure]))</div>\(rare)\
      <div class="actions">\(buttons)</div></div></details>
      """
  }

  /// - Parameter focus: the card to which the page returns.
  private func button(_ label: String, _ action: StepInput.Action, at index: Int, focus: Int)
    -> HTML
  {
    """
    <button name="\(Form.previewName)" value="\(action.rawValue) \(index)" formnovalidate \
    formaction="\(here)#step-\(focus)" data-step="\(focus)">\(label)</button>
    """
  }

  private func control(_ part: Part, _ index: Int) -> HTML {
    let (id, problem) = ("step-\(index)-\(part.rawValue)", problems[index]?[part.rawValue])
    var field = Self.field(part, StepCard.path(index, part))
    if part == .job { field.sharedOffers = "step-jobs" }
    let markup = field.html(
      id, value: cards[index][part], offset: "", remark: problem.map { "<p>\($0)</p>" } ?? "",
      isWrong: problem != nil)
    return #"<div data-part="\#(part.rawValue)">\#(markup)</div>"#
  }

  static func label(_ part: StepCard.Part) -> String { field(part, "").label }

  private static func field(_ part: Part, _ name: String) -> Field {
    func make(
      _ label: String, _ kind: Field.Kind = .text, _ placeholder: String = "", hint: String = ""
    )
      -> Field
    {
      var field = Field(name, label, kind, hint: hint)
      field.placeholder = placeholder
      return field
    }
    func choice(_ label: String, unset: String, yes: String, no: String) -> Field {
      make(label, .choice([("", "Default (\(unset))"), ("true", yes), ("false", no)]))
    }
    switch part {
    case .name: return make("Step name")
    case .runs: return make("Runs", .choice([("command", "A command"), ("", "Another job")]))
    case .command: return make("Step command", .lines(2))
    case .job: return make("Job", .text, "The job with the step's name")
    case .needs:
      return make(
        "Depends on", .text, "Step names, or none",
        hint: "If this is empty in all steps, they run in the listed order.")
    case .when:
      return make(
        "When to run",
        .choice([
          ("", "If those steps succeed"), (FlowStep.When.failure.word, "Only after a failure"),
          (FlowStep.When.always.word, "Always"),
        ]))
    case .allowFailure: return make("Allowed to fail", .checkbox)
    case .forEach:
      return make(
        "Run for each item of",
        hint: "A list, such as /payload/files, /results/STEP/files or /outputs/STEP/files.")
    case .parallel: return make("Max concurrent items", .number, "No limit")
    case .on:
      return make("Run this step on", .text, "The flow's hosts", hint: "Such as lb1 or role = lb.")
    case .timeout: return make("Step timeout", .text, "The job's timeout")
    case .retries: return make("Step retries", .number, "The job's retries")
    case .payload: return make("Step payload", .lines(2), "The flow's payload", hint: "JSON.")
    case .condition: return make("Only if", .text, "A filter, such as params.env = prod")
    case .undoes:
      return make(
        "Undoes", .text, "Step names, all or none",
        hint: """
          A cleanup step must say what it undoes, because running the flow again repeats those steps. \
          Enter none if it only reports.
          """)
    case .inputs:
      return make(
        "Step inputs", .lines(2),
        hint: "One NAME=SOURCE per line, from outputs.STEP.NAME, params.NAME, payload.PATH or item."
      )
    case .spread:
      return choice(
        "Leave the run's host", unset: "depends on its job", yes: "Yes, use any matching host",
        no: "No")
    case .shareWorkspace:
      return choice("Share the run's workspace", unset: "depends on its job", yes: "Yes", no: "No")
    case .repeatOnChange:
      return choice(
        "If a rerun changes its inputs", unset: "repeat it", yes: "Repeat this step",
        no: "Keep its result")
    case .retryDelay: return make("Step retry delay", .text, "The job's delay")
    case .user: return make("Step user", .text, "The job's user")
    case .environment: return make("Step variables", .lines(2), hint: "One KEY=VALUE per line.")
    case .secrets: return make("Step secrets", .lines(2), hint: "One NAME=VARIABLE per line.")
    case .launcher: return make("Step launcher", .text, "The job's launcher")
    case .launcherOptions:
      return make("Step launcher options", .lines(2), hint: "One KEY=VALUE per line.")
    case .expectReboot: return make("This step reboots its host", .checkbox)
    case .keepBackground: return make("Keep this step's background processes", .checkbox)
    case .stopOnError:
      return choice("Stop at the first failure", unset: "the job's setting", yes: "Yes", no: "No")
    case .renamedFrom: return .hidden(name)
    }
  }
}

extension FormRow<Job> {
  /// The row of a job's steps. Reading it needs the stored steps in the job, for their passwords.
  static func steps(flag: String, label: String, clearFlag: String) -> JobRow {
    let field: @Sendable (Job) -> Field = {
      Field("steps", label, .steps, $0.steps.map { StepCard($0) }.text)
    }
    return JobRow("steps", flag, field) { values, job throws(Failure) in
      job.steps = try [StepCard](text: values["steps"]).steps(replacing: job.steps)
    }
    .repeated(clearedBy: clearFlag) { [StepCard](text: $0).flagValues ?? [] }
  }
}
