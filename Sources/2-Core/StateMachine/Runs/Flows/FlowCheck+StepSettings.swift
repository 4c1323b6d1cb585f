import Messages
import Units

extension FlowCheck {
  /// The limit on the different secrets of a job and its steps. Each ended part records their versions.
  private static let maxSecrets = 128

  /// Validates the conditions and the own settings of steps, after the rest of the job is known to be
  /// valid.
  static func stepSettings(of job: Job, _ path: String) throws(Refusal) {
    let isManifest = path.utf8.starts(with: "manifest/".utf8)
    let parameters = job.steps.isEmpty ? [] : job.parameters?.names ?? []
    var (bytes, earlier) = (0, [String: Set<String>]())
    for step in try ordered(job.steps.withImpliedNeeds, path) {
      earlier[step.name] = step.needs.reduce(Set(step.needs)) { $0.union(earlier[$1] ?? []) }
    }
    for (index, step) in job.steps.enumerated() {
      func key(_ name: String) -> String { field(path, index, name) }
      let options = isManifest ? "launcherOptions" : "launcher_options"
      _ = try Bounds.check(
        span: step.retryDelay, key(isManifest ? "retryDelay" : "retry_delay"), maxDuration)
      try condition(
        of: step, in: job, after: earlier[step.name] ?? [], parameters, key("condition"))
      if !step.forEach.isEmpty, step.mentionsOutputFile {
        throw .flow(FlowRefusal(.valueOfFanOut, key("command"), names: [step.name]))
      }
      let settings = [
        ("secrets", step.secrets.isEmpty), ("user", step.user.isEmpty),
        ("environment", step.environment.isEmpty), ("launcher", step.launcher.isEmpty),
        (options, step.launcherOptions.isEmpty),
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

  private static func condition(
    of step: FlowStep, in job: Job, after earlier: Set<String>, _ parameters: [String],
    _ field: String
  ) throws(Refusal) {
    guard !step.condition.isEmpty else { return }
    func refusal(_ rule: FlowRefusal.Rule, _ names: [String]) -> Refusal {
      .flow(FlowRefusal(rule, field, names: names))
    }
    try Bounds.check(text: step.condition, field, StepCondition.maxBytes)
    if step.condition.utf8.contains(0) { throw .badLaunch(field, rule: .nul, text: "") }
    guard let parsed = try? StepCondition(parsing: step.condition), !parsed.isEmpty,
      parsed[.outputs].allSatisfy({ $0.path.count == 2 && !$0.key(at: 1).isEmpty })
    else { throw refusal(.badCondition, [step.condition]) }
    for name in parsed[.params].map({ $0.key(at: 0) }) where !parameters.contains(name) {
      throw refusal(.unknownParameter, [name] + parameters)
    }
    for name in (parsed[.results] + parsed[.outputs]).map({ $0.key(at: 0) }) {
      guard let other = job.steps.first(where: { $0.name == name }) else {
        throw refusal(.unknownStep, [name] + job.steps.map(\.name))
      }
      guard earlier.contains(name) else { throw refusal(.laterStep, [name, step.name]) }
      guard other.forEach.isEmpty else { throw refusal(.valueOfFanOut, [name]) }
    }
    guard Set(parsed[.results].map { $0.key(at: 0) }).count <= StepCondition.maxResults else {
      throw .flow(FlowRefusal(.tooManyResults, field, limit: StepCondition.maxResults))
    }
  }
}
