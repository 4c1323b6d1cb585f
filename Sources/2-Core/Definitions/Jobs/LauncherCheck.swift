package import Messages
import Units

/// Validates a job's launcher and its options. Only a worker's host knows which launchers exist, and
/// only a launcher knows its options, so this checks just their form.
package enum LauncherCheck {
  static let maxOptions = 64
  static let maxOptionNameBytes = 64
  static let maxOptionValueBytes = 4_096

  package static func launcher(of job: Job, _ field: String) throws(Refusal) {
    guard !job.launcher.isEmpty else { return }
    guard LauncherName.isValid(job.launcher) else {
      throw .badLaunch(field, rule: .launcherName, text: job.launcher)
    }
    guard job.runsCommands else { throw .badLaunch(field, rule: .launcherWithoutCommand, text: "") }
    if job.isolation == .sandbox {
      throw .badLaunch(field, rule: .launcherConflict, text: "isolation")
    }
    var variables = job.environment.map(\.key)
    for secret in job.secrets {
      switch secret.delivery {
      case .environment(let name), .file(let name): variables.append(name)
      case .descriptor, nil: break
      }
    }
    for name in variables where !isIdentifier(name, allowsCapitals: true) {
      throw .badLaunch(field, rule: .launcherVariable, text: name)
    }
  }

  package static func options(of job: Job, _ field: String) throws(Refusal) {
    let options = job.launcherOptions
    guard !options.isEmpty else { return }
    if job.launcher.isEmpty { throw .badLaunch(field, rule: .optionsWithoutLauncher, text: "") }
    guard options.count <= maxOptions else {
      throw .tooMany(field, count: options.count, maximum: maxOptions)
    }
    for option in options {
      guard isIdentifier(option.key, allowsCapitals: false),
        option.key.utf8.count <= maxOptionNameBytes
      else { throw .badLaunch(field, rule: .launcherOptionName, text: option.key) }
      try Bounds.check(text: option.value, field, maxOptionValueBytes)
      if option.value.utf8.contains(0) { throw .badLaunch(field, rule: .nul, text: "") }
    }
  }

  package static func isIdentifier(_ name: String, allowsCapitals: Bool) -> Bool {
    guard let first = name.utf8.first, first > UInt8(ascii: "9") else { return false }
    let capitals = UInt8(ascii: "A")...UInt8(ascii: "Z")
    return name.utf8.allSatisfy {
      Names.isLetterOrDigit($0) || $0 == UInt8(ascii: "_")
        || allowsCapitals && capitals.contains($0)
    }
  }
}
