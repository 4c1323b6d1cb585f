import Masking
import Messages
import Units

/// One step as the editor shows it: a text for each field, which need not be valid yet.
struct StepCard: Hashable, Sendable {
  /// The fields of a card. Those that `FlowStep` also has use its names, so that a violation finds them.
  enum Part: String, CaseIterable, Sendable {
    case name, runs, command, job, needs, when
    case allowFailure = "allow_failure"
    case forEach = "for_each"
    case parallel, on, timeout, retries, payload, condition, undoes
    case retryDelay = "retry_delay"
    case inputs, spread
    case shareWorkspace = "share_workspace"
    case repeatOnChange = "repeat_on_change"
    case user, environment, secrets, launcher
    case launcherOptions = "launcher_options"
    case expectReboot = "expect_reboot"
    case keepBackground = "keep_background"
    case stopOnError = "stop_on_error"
    /// The name of the stored step, if the user has renamed it.
    case renamedFrom = "renamed_from"
  }

  /// The maximum number of steps in a job.
  static let maxCount = 100
  static let blank = StepCard { $0 == .runs ? "command" : "" }

  private var texts: [Part: String] = [:]

  subscript(part: Part) -> String {
    get { texts[part] ?? "" }
    set {
      // A card must compare equal after a round trip through a browser.
      let isExact = [.command, .payload, .environment, .secrets, .launcherOptions, .inputs]
        .contains(part)
      let text = isExact ? newValue.withPlainLineEnds : newValue.filter { !$0.isNewline }.trimmed
      texts[part] = text.isEmpty ? nil : text
    }
  }

  init(_ text: (Part) -> String) {
    for part in Part.allCases { self[part] = text(part) }
  }

  /// Shows a stored step with its passwords hidden.
  init(_ stored: FlowStep) {
    let step = stored.withoutPasswords
    self.init { part in
      switch part {
      case .name: step.name
      case .runs: step.runsJob ? "" : "command"
      case .command: step.command
      // The default is spelled out, so that renaming the step does not change its job.
      case .job: step.runsJob ? step.jobName : ""
      case .needs: step.needsNothing ? Self.noNeeds : Self.text(ofNeeds: step.needs)
      case .when: step.isCleanup ? step.when.word : ""
      case .allowFailure: step.allowFailure ? "true" : ""
      case .forEach: step.forEach
      case .parallel: step.parallel == 0 ? "" : String(step.parallel)
      case .on: step.on
      case .timeout: step.timeout?.exact ?? ""
      case .retries: step.retries.map { String($0) } ?? ""
      case .payload: Payload(step.payload).text ?? ""
      case .condition: step.condition.split(whereSeparator: \.isNewline).joined(separator: " ")
      case .undoes: step.undoesText
      case .retryDelay: step.retryDelay?.exact ?? ""
      case .inputs: FormValues.text(of: stored.inputs)
      case .spread: step.spread?.description ?? ""
      case .shareWorkspace: step.shareWorkspace?.description ?? ""
      case .repeatOnChange: step.repeatOnChange?.description ?? ""
      case .user: step.user
      case .environment: FormValues.text(of: Passwords.hiding(inVariables: stored.environment))
      case .secrets: step.secrets.map(\.text).joined(separator: "\n")
      case .launcher: step.launcher
      case .launcherOptions:
        FormValues.text(of: Passwords.hiding(inVariables: stored.launcherOptions))
      case .expectReboot: step.expectReboot ? "true" : ""
      case .keepBackground: step.keepBackground ? "true" : ""
      case .stopOnError: step.stopOnError?.description ?? ""
      case .renamedFrom: ""
      }
    }
  }

  static func path(_ index: Int, _ part: Part) -> String { "steps[\(index)].\(part.rawValue)" }

  /// Whether the user has entered nothing. Such a card is not saved.
  var isBlank: Bool { texts.keys.allSatisfy { $0 == .runs || $0 == .needs } }
  var runsJob: Bool { self[.runs].isEmpty }
  var storedName: String { self[self[.renamedFrom].isEmpty ? .name : .renamedFrom] }
  var hasHiddenText: Bool { texts.values.contains { $0.contains(Masker.marker) } }

  static let noNeeds = "none"

  /// A single step named `none` is written with a comma.
  private static func text(ofNeeds names: [String]) -> String {
    names.joined(separator: ", ") + (names == [noNeeds] ? "," : "")
  }

  var needs: [String] {
    get {
      (self[.needs] == Self.noNeeds ? "" : self[.needs])
        .split(maxSplits: Self.maxCount) { $0 == "," || $0.isWhitespace }.map(String.init)
    }
    set { self[.needs] = Self.text(ofNeeds: newValue) }
  }

  /// The fields that the graph shows, which cannot be invalid.
  var outline: FlowStep {
    var step = FlowStep(name: self[.name], job: self[.job], needs: needs)
    step.needsNothing = self[.needs] == Self.noNeeds
    step.command = runsJob ? "" : self[.command].isEmpty ? " " : self[.command]
    step.when = FlowStep.When(protoName: self[.when]) ?? .unspecified
    (step.allowFailure, step.forEach) = (!self[.allowFailure].isEmpty, self[.forEach])
    (step.condition, step.undoesText) = (self[.condition], self[.undoes])
    return step
  }

  /// Returns the step that the card describes. Unchanged fields keep exactly their stored values.
  ///
  /// - Parameter index: the position of the card, for the paths of errors.
  func step(at index: Int, from stored: FlowStep?) throws(Failure) -> FlowStep {
    var (step, input) = (stored ?? FlowStep(), Parameters())
    let (before, outline) = (stored.map { StepCard($0) } ?? .blank, outline)
    func path(_ part: Part) -> String { Self.path(index, part) }
    func isChanged(_ parts: Part...) -> Bool { parts.contains { self[$0] != before[$0] } }
    for part in [Part.parallel, .timeout, .retries, .retryDelay] {
      input.set(path(part), self[part])
    }
    let values = FormValues(fields: [], input: input, isPosted: false)

    guard !self[.name].isEmpty else { throw .field(path(.name), .fieldInvalid, "enter a name") }
    guard runsJob || !self[.command].trimmed.isEmpty else {
      throw .field(path(.command), .fieldInvalid, "enter a command, or choose to run a job")
    }
    (step.name, step.needs, step.allowFailure) = (outline.name, needs, outline.allowFailure)
    step.needsNothing = outline.needsNothing
    if isChanged(.name, .runs, .job) {
      step.job = runsJob && self[.job] != step.name ? self[.job] : ""
    }
    if isChanged(.runs, .command) {
      step.command =
        runsJob ? "" : try restoring(.command, step.command.withPlainLineEnds, before, index)
    }
    if isChanged(.when) { step.when = outline.when }
    if isChanged(.forEach) { step.forEach = outline.forEach }
    if isChanged(.on) { step.on = self[.on].isEmpty ? "" : HostSelector.text([self[.on]]) }
    step.parallel = try values.number(path(.parallel)) ?? 0
    step.timeout = try values.duration(path(.timeout))
    step.retries = try values.number(path(.retries))
    step.retryDelay = try values.duration(path(.retryDelay))
    if isChanged(.condition) { step.condition = outline.condition }
    step.undoesText = self[.undoes]
    step.inputs = try FormValues.labels(in: self[.inputs], field: path(.inputs))
    (step.spread, step.repeatOnChange) = (Bool(self[.spread]), Bool(self[.repeatOnChange]))
    // The form hides the settings of a command while the step runs a job, and the other way round.
    step.shareWorkspace = runsJob ? Bool(self[.shareWorkspace]) : nil
    try (runsJob ? .blank : self).readProcessSettings(into: &step, at: index)
    if isChanged(.payload) {
      let text = try restoring(.payload, Payload(step.payload).text ?? "", before, index).trimmed
      do {
        // The indentation of the form must not count against the size limit.
        step.payload = text.isEmpty ? [] : Bytes(try JSON(parsing: text).encoded.utf8)
      } catch {
        throw error.failure(field: path(.payload))
      }
    }
    return step
  }

  private func readProcessSettings(into step: inout FlowStep, at index: Int) throws(Failure) {
    (step.user, step.launcher) = (self[.user], self[.launcher])
    step.expectReboot = !self[.expectReboot].isEmpty
    step.keepBackground = !self[.keepBackground].isEmpty
    step.stopOnError = Bool(self[.stopOnError])
    step.environment = try pairs(.environment, step.environment, index)
    step.launcherOptions = try pairs(.launcherOptions, step.launcherOptions, index)
    let words = self[.secrets].split(whereSeparator: \.isWhitespace)
    step.secrets = words.compactMap { SecretReference(text: String($0)) }
    guard step.secrets.count < words.count else { return }
    throw .field(Self.path(index, .secrets), .fieldInvalid, "use \(SecretReference.textForms)")
  }

  private func pairs(_ part: Part, _ stored: [Label], _ index: Int) throws(Failure) -> [Label] {
    let (field, shown) = (Self.path(index, part), Passwords.hiding(inVariables: stored))
    return try FormValues.labels(in: self[part], field: field).map { pair throws(Failure) in
      if let known = shown.firstIndex(of: pair) { return stored[known] }
      guard shown != stored, pair.value.contains(Masker.marker) else { return pair }
      throw .field(field, .fieldInvalid, "enter the actual value of \(pair.key.prefix(bytes: 60))")
    }
  }

  private func restoring(_ part: Part, _ stored: String, _ before: StepCard, _ index: Int)
    throws(Failure) -> String
  {
    guard stored != before[part] else { return self[part] }
    return try HiddenText(stored: stored, shown: before[part])
      .restoring(self[part], field: Self.path(index, part))
  }
}

/// To the rest of a form, all cards are one field, whose text has a JSON object for each card.
extension [StepCard] {
  init(text: String) {
    self = text.split(separator: "\n").prefix(StepCard.maxCount).map { line in
      let json = try? JSON(parsing: String(line))
      return StepCard { json?[$0.rawValue]?.text ?? "" }
    }
  }

  var text: String {
    map { card in
      let parts = StepCard.Part.allCases.filter { !card[$0].isEmpty }
      return JSON.object(parts.map { JSON.Member($0.rawValue, .string(card[$0])) }).encoded
    }
    .joined(separator: "\n")
  }

  /// The positions of the cards that are saved.
  var filled: [Int] { indices.filter { !self[$0].isBlank } }

  func steps(replacing stored: [FlowStep]) throws(Failure) -> [FlowStep] {
    try filled.enumerated().map { position, index throws(Failure) in
      try self[index].step(at: position, from: stored.first { $0.name == self[index].storedName })
    }
  }

  /// The values of `--step` for these cards, or nil if the flag cannot express them.
  var flagValues: [String]? {
    guard !contains(where: \.hasHiddenText), let steps = try? steps(replacing: []),
      steps.allSatisfy({ FlowStep(text: $0.text) == $0 })
    else { return nil }
    return steps.map(\.text)
  }
}
