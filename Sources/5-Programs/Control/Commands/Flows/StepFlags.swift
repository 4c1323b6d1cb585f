internal import Messages
internal import Units

/// Reads the steps that flags define, and shows them in `job get`.
enum StepFlags {
  static let help =
    """
    A step of a flow. Steps run in the listed order, unless one of them names its needs. For example, \
    'stop -- systemctl stop app' runs a command of its own ('-- @FILE' reads it from a file), and \
    'ship=deploy:test' is a step named ship that runs the job deploy, and needs only the step test. A \
    JSON payload and these options can follow the name, after a space: \
    \(FlowStep.optionForms). Can be repeated.
    """

  /// Parses the values of a flag. `undoes=all` names the step `all` if the flow has one.
  static func steps(_ texts: [String], for flag: String = "--step", beside others: [FlowStep] = [])
    throws -> [FlowStep]
  {
    var steps = try texts.map { try step($0, for: flag) }
    guard (steps + others).contains(where: { $0.name == "all" }) else { return steps }
    for index in steps.indices where steps[index].undoesAll { steps[index].undoesText = "all," }
    return steps
  }

  private static func step(_ text: String, for flag: String) throws -> FlowStep {
    var step: FlowStep
    do throws(FlowStep.TextError) {
      step = try FlowStep(parsing: text)
    } catch {
      throw Problem(
        "invalid step '\(Table.cut(LogText.printable(text), to: 80))' for \(flag): \(error.message)",
        hint: """
          use a form such as build, test:build, 'ship=deploy:build,test {"to":"eu"}' or \
          'tidy when=always undoes=all -- rm -r build'; the options are \(FlowStep.optionForms)
          """, status: .usage)
    }
    if !step.on.isEmpty { step.on = try PlacementFlags.selector([step.on], "step on") }
    if step.command.hasPrefix("@") {
      step.command = try JobOptions.script(
        String(step.command.dropFirst()), instead: "omit the @ after '--'")
    }
    return step
  }

  /// Returns the steps after the changes of `--set-step` and `--unset-step`. A step that both flags name
  /// keeps its position, and may lose settings.
  static func steps(_ steps: [FlowStep], setting texts: [String], unsetting names: [String]) throws
    -> [FlowStep]
  {
    if let unknown = names.first(where: { name in !steps.contains { $0.name == name } }) {
      throw Problem(
        "--unset-step: the job has no step '\(Table.cut(unknown, to: 80))'",
        hint: "run 'clusterctl job get' to see the job's steps", status: .missing)
    }
    let changed = try Self.steps(
      texts, for: "--set-step", beside: steps.filter { !names.contains($0.name) })
    var steps = steps.filter { old in
      !names.contains(old.name) || changed.contains { $0.name == old.name }
    }
    for new in changed {
      if let index = steps.firstIndex(where: { $0.name == new.name }) {
        if !names.contains(new.name) { try requireSettings(of: steps[index], in: new) }
        steps[index] = new
      } else {
        steps.append(new)
      }
    }
    return steps
  }

  /// Somebody who only means to change a command must not lose its step's order, host or retries.
  private static func requireSettings(of old: FlowStep, in new: FlowStep) throws(Problem) {
    func settings(_ step: FlowStep) -> Set<String> {
      var step = step
      (step.job, step.command, step.needsNothing) = (
        "", "", step.needsNothing || !step.needs.isEmpty
      )
      step.needs = []
      let entries = step.environment + step.inputs + step.launcherOptions
      return Set(WireView(step.encoded()).map { "\($0.number)" } + entries.map { "=" + $0.key })
    }
    guard !settings(old).isSubset(of: settings(new)) else { return }
    var head = old
    head.command = ""
    throw Problem(
      "--set-step replaces the whole step, and would remove settings of '\(head.text)'",
      hint: "to keep them, repeat them; to remove them, add --unset-step \(old.name)",
      status: .usage)
  }

  /// Returns one line for each step, as `--step` takes it, with its command indented below.
  static func block(_ steps: [FlowStep]) -> String {
    steps.flatMap { step -> [String] in
      var head = step
      head.command = ""
      var lines = step.command.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      if lines.last == "" { lines.removeLast() }
      return [head.text] + lines.enumerated().map { ($0 == 0 ? "  $ " : "    ") + String($1) }
    }.joined(separator: "\n")
  }
}
