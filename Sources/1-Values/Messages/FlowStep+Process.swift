import Units

extension Job {
  /// Returns the job as a command job that runs one of its steps, with that step's own settings.
  public func running(step name: String) -> Job {
    let step = steps.first { $0.name == name } ?? FlowStep()
    var job = self
    (job.command, job.steps, job.secrets) = (step.command, [], step.secrets(over: secrets))
    if !step.user.isEmpty { job.user = step.user }
    if !step.launcher.isEmpty { (job.launcher, job.launcherOptions) = (step.launcher, []) }
    if step.keepBackground { (job.keepBackground, job.waitForBackground) = (true, false) }
    job.expectReboot = step.expectReboot
    job.stopOnError = step.stopOnError ?? stopOnError
    job.environment.override(with: step.environment)
    job.launcherOptions.override(with: step.launcherOptions)
    return job
  }

  /// The secrets of the job and of all its steps.
  public var allSecrets: [SecretReference] { secrets + steps.flatMap(\.secrets) }
}

extension FlowStep {
  /// The variable that names the file to which a step writes its outputs.
  public static let outputVariable = "CARILLON_OUTPUT"
  /// The limits on the outputs of one step. Apply enforces them, so they must not change.
  public static let maxOutputs = (count: 64, bytes: 4 << 10)

  /// Returns the job's secrets and the step's. A step's secret replaces one that is passed the same way.
  public func secrets(over shared: [SecretReference]) -> [SecretReference] {
    func destination(_ secret: SecretReference) -> Bytes {
      var secret = secret
      if secret.delivery != nil { secret.name = "" }
      return secret.encoded()
    }
    guard !secrets.isEmpty else { return shared }
    let taken = secrets.map(destination)
    return shared.filter { !taken.contains(destination($0)) } + secrets
  }
}

extension [Label] {
  /// Appends the pairs, and removes earlier ones whose keys have the same bytes.
  public mutating func override(with others: [Label]) {
    removeAll { old in others.contains { $0.key.utf8.elementsEqual(old.key.utf8) } }
    self += others
  }

  /// The size of all keys and values.
  public var textBytes: Int { reduce(0) { $0 + $1.key.utf8.count + $1.value.utf8.count } }
}
