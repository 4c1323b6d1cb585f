package import Messages
import Units

/// Validates the fields that define how a job's process is launched.
package enum LaunchCheck {
  /// The maximum size of a command, of its input, and of all environment variables together. Linux
  /// allows 128 KiB in one argument.
  static let maxTextBytes = 64 << 10
  static let maxPathBytes = 1_024
  static let maxUserBytes = 64
  static let maxVariables = 128
  static let maxWritablePaths = 32
  package static let maxSecrets = 32
  /// A POSIX shell can only redirect single-digit file descriptors.
  static let descriptors: ClosedRange<Int64> = 5...9

  private static let slash = UInt8(ascii: "/")

  package static func command(_ text: String, _ field: String) throws(Refusal) {
    try check(text, field, max: maxTextBytes)
    if !text.isEmpty, text.utf8.allSatisfy({ $0 <= 0x20 }) {
      throw .badLaunch(field, rule: .blank, text: "")
    }
  }

  static func input(_ text: String, _ field: String) throws(Refusal) {
    try check(text, field, max: maxTextBytes)
  }

  package static func path(_ text: String, _ field: String) throws(Refusal) {
    try check(text, field, max: maxPathBytes)
    guard text.isEmpty || text.utf8.first == slash else {
      throw .badLaunch(field, rule: .relativePath, text: text)
    }
  }

  package static func user(_ name: String, _ field: String) throws(Refusal) {
    let isPlain = name.utf8.allSatisfy {
      Names.isLetterOrDigit($0) || Names.isCapital($0) || "._-@$".utf8.contains($0)
    }
    guard isPlain, name.utf8.count <= maxUserBytes, name.utf8.first != UInt8(ascii: "-") else {
      throw .badLaunch(field, rule: .userName, text: name)
    }
  }

  package static func environment(_ variables: [Label], _ field: String) throws(Refusal) {
    try check(count: variables.count, field, max: maxVariables)
    let bytes = variables.reduce(0) { $0 + $1.key.utf8.count + $1.value.utf8.count }
    guard bytes <= maxTextBytes else {
      throw .textTooLong(field, bytes: bytes, maximum: maxTextBytes)
    }
    for variable in variables {
      try check(variable: variable.key, field)
      try check(variable.value, field, max: maxTextBytes)
    }
  }

  static func writablePaths(_ paths: [String], _ field: String) throws(Refusal) {
    try check(count: paths.count, field, max: maxWritablePaths)
    for text in paths {
      if text.isEmpty { throw .badLaunch(field, rule: .relativePath, text: text) }
      try path(text, field)
      let parts = text.utf8.split(separator: slash)
      if parts.isEmpty || parts.contains(where: { "..".utf8.starts(with: $0) }) {
        throw .badLaunch(field, rule: .indirectPath, text: text)
      }
    }
    try refuseRepeats(in: paths, field)
  }

  /// Only command jobs may keep background processes. A handler's directory and bundle are deleted,
  /// so its processes could not keep running for long.
  static func keepBackground(of job: Job, _ field: String) throws(Refusal) {
    guard job.keepBackground else { return }
    guard job.runsCommands else {
      throw .badLaunch(field, rule: .keepsBackgroundWithoutCommand, text: "")
    }
    if job.waitForBackground {
      throw .badLaunch(field, rule: .keepsAndWaitsForBackground, text: "")
    }
    if job.isolation == .sandbox {
      throw .badLaunch(field, rule: .keepsBackgroundInSandbox, text: "")
    }
  }

  /// The cluster knows the boots of its hosts, but not those of the machine that a launcher leads to.
  static func expectReboot(of job: Job, _ field: String) throws(Refusal) {
    guard job.expectReboot else { return }
    guard job.isCommand else { throw .badLaunch(field, rule: .rebootWithoutCommand, text: "") }
    guard job.launcher.isEmpty else {
      throw .badLaunch(field, rule: .rebootWithLauncher, text: job.launcher)
    }
  }

  /// The run of a flow begins without a grant, so the leader could not hold it back.
  static func orderGroup(of job: Job, _ field: String) throws(Refusal) {
    guard !job.orderGroup.isEmpty else { return }
    try Bounds.check(text: job.orderGroup, field, Bounds.labelValue)
    guard job.steps.isEmpty, job.target == nil else {
      throw .exclusive(field, other: job.steps.isEmpty ? "target" : "steps")
    }
  }

  package static func reuse(of job: Job, _ field: String) throws(Refusal) {
    guard job.reuse else { return }
    guard job.steps.isEmpty else { throw .badLaunch(field, rule: .reuseWithSteps, text: "") }
    guard HandlerFunction(named: job.handler) ?? HandlerFunction(defaultOf: job.handler) != nil
    else {
      throw .badLaunch(field, rule: .reuseWithoutFunction, text: "")
    }
    for secret in job.secrets {
      if case .descriptor = secret.delivery {
        throw .badLaunch(field, rule: .reuseWithDescriptor, text: secret.name)
      }
    }
  }

  static func successExitCodes(of job: Job, _ field: String) throws(Refusal) {
    guard !job.successExitCodes.isEmpty else { return }
    try AttemptCheck.check(exitCodes: job.successExitCodes, field)
    guard job.steps.isEmpty || job.hasStepCommands else { throw .exclusive(field, other: "steps") }
    if let code = job.successExitCodes.first(where: job.retry.orEmpty.finalExitCodes.contains) {
      throw .badLaunch(field, rule: .successCodeIsFinal, text: String(code))
    }
  }

  /// Each secret needs its own variable, file or descriptor, which must not clash with the job's
  /// environment variables either.
  static func secrets(of job: Job, _ field: String) throws(Refusal) {
    guard !job.secrets.isEmpty else { return }
    try check(count: job.secrets.count, field, max: maxSecrets)
    var variables = job.environment.map(\.key)
    var (files, numbers) = ([String](), [String]())
    for secret in job.secrets {
      if let refusal = Names.refuse(secret: secret.name, field) { throw refusal }
      switch secret.delivery {
      case nil: files.append(secret.name)
      case .environment(let name), .file(let name):
        try check(variable: name, field)
        variables.append(name)
      case .descriptor(let number):
        guard descriptors.contains(Int64(number)) else {
          throw .outOfRange(
            "\(field).descriptor", value: Int64(number), minimum: descriptors.lowerBound,
            maximum: descriptors.upperBound)
        }
        numbers.append("descriptor \(number)")
      }
    }
    for names in [variables, files, numbers] { try refuseRepeats(in: names, field) }
    for name in files where files.contains(where: { $0.utf8.starts(with: "\(name)/".utf8) }) {
      throw .badLaunch(field, rule: .nestedSecret, text: name)
    }
  }

  private static func check(variable name: String, _ field: String) throws(Refusal) {
    guard (1...255).contains(name.utf8.count),
      name.utf8.allSatisfy({ $0 >= 0x20 && $0 != UInt8(ascii: "=") })
    else { throw .badLaunch(field, rule: .variableName, text: name) }
    if name.utf8.starts(with: "CARILLON_".utf8) {
      throw .badLaunch(field, rule: .reservedVariable, text: name)
    }
  }

  /// A decoded message never contains NUL, but a manifest can.
  private static func check(_ text: String, _ field: String, max: Int) throws(Refusal) {
    try Bounds.check(text: text, field, max)
    if text.utf8.contains(0) { throw .badLaunch(field, rule: .nul, text: "") }
  }

  private static func check(count: Int, _ field: String, max: Int) throws(Refusal) {
    guard count <= max else { throw .tooMany(field, count: count, maximum: max) }
  }

  private static func refuseRepeats(in texts: [String], _ field: String) throws(Refusal) {
    var seen: Set<Bytes> = []
    for text in texts where !seen.insert(Bytes(text.utf8)).inserted {
      throw .givenTwice(field, name: text)
    }
  }
}

extension LaunchCheck {
  /// Checks the parameters against the job's other fields. `Services` has checked the schema itself.
  static func parameters(of job: Job, _ field: String) throws(Refusal) {
    guard let names = job.parameters?.names else { return }
    if let name = job.variableNames.first(where: names.contains) {
      throw .badLaunch(field, rule: .parameterIsVariable, text: name)
    }
    for step in job.steps where !step.runsJob && JobParameters.members(of: step.payload) == nil {
      throw .badLaunch(field, rule: .stepPayloadHidesParameters, text: step.name)
    }
  }
}
