internal import Messages
internal import StateMachine
internal import Units

extension Job {
  /// Returns warnings about fields whose effect depends on other fields. For an update, call this
  /// on the resulting job.
  ///
  /// - Parameter deniesNetwork: whether the request explicitly sets `resources.network` to false,
  ///   which a decoded message cannot show.
  func launchWarnings(deniesNetwork: Bool) -> [Warning] {
    var warnings: [Warning] = []
    let outside = "it applies only in a sandbox; set the job's isolation to sandbox"
    let isOutside = isolation != .sandbox
    for (path, isIdle, why) in [
      ("shell", !isCommand && !shell.isEmpty, "the job has no command"),
      ("input", !isCommand && !input.isEmpty, "the job has no command"),
      ("writable_paths", isOutside && !writablePaths.isEmpty, outside),
      ("resources.network", isOutside && deniesNetwork, outside),
      (
        "retry.multiplier_permille", retry?.backoff == .fixed && retry?.multiplierPermille != 0,
        "the backoff is fixed"
      ),
    ] where isIdle {
      warnings.append(
        Warning(.fieldWithoutEffect, about: path, message: "\(path) has no effect: \(why)"))
    }
    warnings += flowWarnings
    if command.contains("\r\n") {
      let text = """
        the command has Windows (CRLF) line endings, which a shell does not understand: convert \
        them to LF
        """
      warnings.append(Warning(.windowsLineEndings, message: text))
    }
    return warnings
  }

  private var flowWarnings: [Warning] {
    guard !steps.isEmpty else {
      return (target?.ignoredFieldWarnings ?? []).map {
        Warning(.fieldWithoutEffect, about: "target", message: $0)
      }
    }
    let fields: [(path: String, isSet: Bool)] = [
      ("config", !config.isEmpty), ("placement", placement != nil), ("resources", resources != nil),
      ("secrets", !secrets.isEmpty), ("environment", !environment.isEmpty), ("user", !user.isEmpty),
      ("pools", !pools.isEmpty), ("rate", rate != nil),
      ("concurrency.limit_per_key", concurrency?.limitPerKey ?? 0 > 0),
      // A manifest gives its jobs retries by default.
      ("retry.retries", module.isEmpty && retry?.retries ?? 0 > 0),
      ("timeouts.attempt", timeouts?.attempt ?? .zero > .zero),
      ("timeouts.progress", timeouts?.progress ?? .zero > .zero),
    ]
    return fields.filter(\.isSet).map { Job.warning(besideSteps: $0.path) }
  }

  /// The fields that `flowWarnings` checks, under their names in a manifest.
  static let idleKeysBesideSteps = [
    "config", "placement", "resources", "secrets", "environment", "user", "pools", "rate",
    "concurrencyPerKey", "retries", "timeout", "progressTimeout",
  ]

  static func warning(besideSteps field: String) -> Warning {
    let text =
      """
      \(field) has no effect: a job with steps does not itself run on a worker; set the field \
      on the steps' jobs instead
      """
    return Warning(.fieldWithoutEffect, about: field, message: text)
  }
}
