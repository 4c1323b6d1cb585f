package import Messages
import Units

extension FlowCheck {
  /// The limit on the different secrets of a job and its steps. Each ended part records their versions.
  private static let maxSecrets = 128

  /// Validates the conditions and the own settings of steps, after the rest of the job is known to be
  /// valid.
  package static func stepSettings(of job: Job, _ path: String, at version: UInt32) throws(Refusal)
  {
    let isManifest = path.utf8.starts(with: "manifest/".utf8)
    let parameters = job.steps.isEmpty ? [] : job.parameters?.names ?? []
    var (bytes, earlier) = (0, [String: Set<String>]())
    for step in try ordered(job.plannedSteps, path) {
      earlier[step.name] = step.needs.reduce(Set(step.needs)) { $0.union(earlier[$1] ?? []) }
    }
    for (index, step) in job.steps.enumerated() {
      func key(_ name: String) -> String { field(path, index, name) }
      let options = isManifest ? "launcherOptions" : "launcher_options"
      let reboot = isManifest ? "expectReboot" : "expect_reboot"
      let background = isManifest ? "keepBackground" : "keep_background"
      _ = try Bounds.check(
        span: step.retryDelay, key(isManifest ? "retryDelay" : "retry_delay"), maxDuration)
      let reader = Reader(
        step: step, job: job, earlier: earlier[step.name] ?? [], parameters: parameters,
        hasSixRules: version.follows(settled: .sixRules))
      try reader.checkCondition(key("condition"))
      try reader.checkInputs(key("inputs"))
      if case .unrecognized(let value) = step.retryScope {
        throw .unknownValue(key("retry_scope"), value: value)
      }
      if !reader.hasSixRules, !step.forEach.isEmpty, step.mentionsOutputFile {
        throw .flow(FlowRefusal(.valueOfFanOut, key("command"), names: [step.name]))
      }
      let settings = [
        ("secrets", step.secrets.isEmpty), ("user", step.user.isEmpty),
        ("environment", step.environment.isEmpty), ("launcher", step.launcher.isEmpty),
        (options, step.launcherOptions.isEmpty), (reboot, !step.expectReboot),
        (background, !step.keepBackground),
        (isManifest ? "stopOnError" : "stop_on_error", step.stopOnError == nil),
      ]
      guard let (first, _) = settings.first(where: { !$1 }) else { continue }
      if step.runsJob { throw .flow(FlowRefusal(.needsCommand, key(first), names: [step.jobName])) }
      bytes += step.environment.textBytes + step.launcherOptions.textBytes
      guard bytes <= maxCommandBytes else {
        throw .tooLarge(path, bytes: UInt64(bytes), maximum: UInt64(maxCommandBytes))
      }
      let own = job.running(step: step.name)
      try LaunchCheck.user(own.user, key("user"))
      try LaunchCheck.environment(own.environment, key("environment"))
      try LaunchCheck.secrets(of: own, key(step.secrets.isEmpty ? "environment" : "secrets"))
      try LauncherCheck.launcher(of: own, key("launcher"))
      try LauncherCheck.options(of: own, key(options))
      try LaunchCheck.expectReboot(of: own, key(reboot))
      if step.keepBackground { try LaunchCheck.keepBackground(of: own, key(background)) }
      if let name = own.variableNames.first(where: parameters.contains) {
        let setting = own.environment.contains { $0.key == name } ? "environment" : "secrets"
        throw .badLaunch(key(setting), rule: .parameterIsVariable, text: name)
      }
    }
    let secrets = Set(job.allSecrets.map(\.name)).count
    guard secrets <= maxSecrets else {
      let field = path + (isManifest ? "" : ".secrets")
      throw .tooMany(field, count: secrets, maximum: maxSecrets)
    }
  }
}

/// Checks the values that a step names in its condition and its inputs.
private struct Reader {
  static let maxInputs = 64

  let step: FlowStep
  let job: Job
  /// The steps that the step depends on, and the parameters of its job.
  let earlier: Set<String>
  let parameters: [String]
  let hasSixRules: Bool

  func checkCondition(_ field: String) throws(Refusal) {
    guard !step.condition.isEmpty else { return }
    try Bounds.check(text: step.condition, field, StepCondition.maxBytes)
    if step.condition.utf8.contains(0) { throw .badLaunch(field, rule: .nul, text: "") }
    guard let parsed = try? StepCondition(parsing: step.condition, comparesValues: hasSixRules),
      !parsed.isEmpty, !parsed.comparesWithVariable, parsed.sources.allSatisfy(Self.isComplete)
    else { throw .flow(FlowRefusal(.badCondition, field, names: [step.condition])) }
    for source in parsed.sources { try check(source, field) }
    for other in job.steps where !other.forEach.isEmpty && parsed.comparedSteps.contains(other.name)
    {
      throw .flow(FlowRefusal(.valueOfFanOut, field, names: [other.name]))
    }
    guard Set(parsed.sources.compactMap(\.resultStep)).count <= StepCondition.maxResults else {
      throw .flow(FlowRefusal(.tooManyResults, field, limit: StepCondition.maxResults))
    }
  }

  func checkInputs(_ field: String) throws(Refusal) {
    guard step.inputs.count <= Self.maxInputs else {
      throw .tooMany(field, count: step.inputs.count, maximum: Self.maxInputs)
    }
    for input in step.inputs {
      try Bounds.check(text: input.key, field, 64)
      try Bounds.check(text: input.value, field, 512)
      guard LauncherCheck.isIdentifier(input.key, allowsCapitals: true) else {
        throw .badLaunch(field, rule: .variableName, text: input.key)
      }
      guard let source = ValueSource(parsing: input.value), Self.isComplete(source),
        source.field != .results, source.field != .item || !step.forEach.isEmpty
      else { throw .flow(FlowRefusal(.badInput, field, names: [input.key, input.value])) }
      if !step.runsJob, job.running(step: step.name).variableNames.contains(input.key) {
        throw .badLaunch(field, rule: .parameterIsVariable, text: input.key)
      }
      try check(source, field)
    }
  }

  private static func isComplete(_ source: ValueSource) -> Bool {
    source.field != .outputs || source.path.count == 2 && !source.path.key(at: 1).isEmpty
  }

  private func check(_ source: ValueSource, _ field: String) throws(Refusal) {
    func refusal(_ rule: FlowRefusal.Rule, _ names: [String]) -> Refusal {
      .flow(FlowRefusal(rule, field, names: names))
    }
    if source.field == .params, case let name = source.path.key(at: 0), !parameters.contains(name) {
      throw refusal(.unknownParameter, [name] + parameters)
    }
    guard let name = source.step else { return }
    guard let other = job.steps.first(where: { $0.name == name }) else {
      throw refusal(.unknownStep, [name] + job.steps.map(\.name))
    }
    guard earlier.contains(name) else { throw refusal(.laterStep, [name, step.name]) }
    guard other.forEach.isEmpty || hasSixRules && source.field == .outputs else {
      throw refusal(.valueOfFanOut, [name])
    }
  }
}

extension FlowStep {
  private static let outputSearch = TextSearch(outputVariable, ignoresCase: false)

  package var mentionsOutputFile: Bool { Self.outputSearch.isFound(in: command) }
}
