internal import Definitions
internal import Messages
internal import Queries
internal import StateMachine
internal import Units

extension Job {
  /// Returns warnings about fields that are not rejected, because a run or a worker can give them an
  /// effect, or because they have their default values. For an update, call this on the resulting job.
  var launchWarnings: [Warning] {
    var warnings: [Warning] = []
    if retry?.backoff == .fixed, retry?.multiplierPermille != 0 {
      let path = "retry.multiplier_permille"
      let text = "\(path) has no effect: the backoff is fixed"
      warnings.append(Warning(.fieldWithoutEffect, about: path, message: text))
    }
    warnings += targetWarnings + stepWarnings + optionWarnings(launcherOptions, of: launcher)
    warnings += steps.flatMap { optionWarnings($0.launcherOptions, of: $0.launcher) }
    return warnings
  }

  static let shippedOptions = [
    "ssh": "host port user key host_key connect_timeout become jump jump_host_key",
    "podman": containerOptions, "docker": containerOptions,
    "kubernetes": "image pull memory cpus namespace template start_timeout",
    "http": "timeout ca_file expect expect_body result",
  ]
  private static let containerOptions =
    "image pull network volumes user memory cpus shm_size engine"

  /// An unknown option is not an error, because a host can replace a shipped launcher with its own.
  private func optionWarnings(_ options: [Label], of name: String) -> [Warning] {
    let launcher = name.isEmpty ? self.launcher : name
    guard let known = Self.shippedOptions[launcher]?.split(separator: " ") else { return [] }
    if launcher == "podman", options.contains(Label("engine", "docker")) {
      let text =
        "engine=docker may reach a worker where only Podman works: use the launcher 'docker'"
      return [Warning(.hostsDiffer, about: "launcher_options", message: text)]
        + optionWarnings(options.filter { $0.key != "engine" }, of: name)
    }
    let hint = "use one of " + known.joined(separator: ", ")
    return options.filter { !known.contains($0.key[...]) }.prefix(3).map {
      let text = "the launcher '\(launcher)' has no option '\($0.key)', so runs will fail: \(hint)"
      return Warning(.fieldWithoutEffect, about: "launcher_options", message: text)
    }
  }

  /// These are not errors, because `clusterctl run --target` sends the job's waves with its request.
  private var targetWarnings: [Warning] {
    guard let target else { return [] }
    return target.ignoredFieldWarnings.map {
      Warning(.fieldWithoutEffect, about: "target", message: $0)
    }
      + target.fieldsWithoutWaves.map {
        Warning(.fieldWithoutEffect, about: $0.path, message: $0.warning)
      }
  }

  /// Returns the job without the default retries and timeout, which responses show although nobody
  /// has set them.
  /// - Parameter mask: the fields that a request names, and therefore does set.
  func withoutShownDefaults(except mask: [String] = []) -> Job {
    var job = self
    let defaults = JobDefinition()
    if retry?.retries == defaults.attempts - 1, !mask.contains("retry.retries") {
      job.retry?.retries = nil
    }
    if timeouts?.attempt == defaults.timeout, !mask.contains("timeouts.attempt") {
      job.timeouts?.attempt = nil
    }
    return job
  }

  /// `fieldsWithoutEffect` has these fields only if they differ from their defaults.
  private var stepWarnings: [Warning] {
    guard !steps.isEmpty, !hasStepCommands else { return [] }
    let defaults = JobDefinition()
    let fields: [(path: String, isSet: Bool)] = [
      ("retry.retries", retry?.retries == defaults.attempts - 1),
      ("timeouts.attempt", timeouts?.attempt == defaults.timeout),
    ]
    let why = """
      a job whose steps all run other jobs does not itself run on a worker; set the field on the \
      steps' jobs instead
      """
    return fields.filter(\.isSet).map {
      Warning(.fieldWithoutEffect, about: $0.path, message: "\($0.path) has no effect: \(why)")
    }
  }
}
