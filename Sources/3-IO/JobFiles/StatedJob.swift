package import Messages
internal import Units

/// Converts between a job and the settings that a user gives for it. They differ in one rule: in
/// the API, a retry policy with any backoff field has no jitter unless it sets one, whereas a user
/// who sets only a delay keeps the default jitter.
package enum StatedJob {
  package static let type = MessageType(Job.self)

  package static let waits = ["retry.backoff", "retry.delay", "retry.max_delay", jitter]
  private static let jitter = "retry.jitter_percent"

  /// The state machine's defaults. `StatedJobTests` checks that they agree.
  package static let defaults: FieldValues = {
    var job = Job(enabled: true, queue: "default", priority: 5)
    job.retry = RetryPolicy(
      retries: 3, backoff: .exponential, delay: .seconds(1), maxDelay: .minutes(5),
      jitterPercent: 20)
    job.timeouts = Timeouts(attempt: .minutes(5))
    return FieldValues(of: job)
  }()

  private static let commandDefaults: FieldValues = {
    var values = defaults
    (values["retry.retries"], values["timeouts.attempt"]) = (.number(0), nil)
    return values
  }()

  /// Returns the values that differ from the defaults.
  package static func values(of job: Job) -> FieldValues {
    var values = FieldValues(of: job)
    if waits.contains(where: { values[$0] != nil }), values[jitter] == nil {
      values[jitter] = .number(0)
    }
    let usual = job.runsCommands ? commandDefaults : defaults
    return values.filter { usual[$0.key] != $0.value }
  }

  package static func job(_ stated: FieldValues) throws(Problem) -> Job {
    var values = stated
    if waits.contains(where: { values[$0] != nil }) {
      values[jitter] = values[jitter] ?? defaults[jitter]
      // A jitter of 0 is absent on the wire, so another field has to show that the backoff is set.
      if values[jitter] == .number(0) {
        values["retry.backoff"] = values["retry.backoff"] ?? defaults["retry.backoff"]
      }
    }
    return try values.message()
  }

  /// Rejects `--no-network` without a sandbox. The cluster cannot, because `false` looks like an absent
  /// field.
  package static func checkNetwork(_ stated: FieldValues) throws(Problem) {
    let sandbox = FieldValue.number(UInt64(Isolation.Mode.sandbox.rawValue))
    guard stated["resources.network"] == .number(0), stated["isolation"] != sandbox
    else { return }
    throw Problem(FieldWithoutEffect.deniedNetwork.message, status: .data)
  }

  /// Returns the update mask for `paths`. The backoff fields depend on each other, so they are
  /// updated together.
  package static func mask(for paths: [String]) -> [String] {
    paths.contains(where: waits.contains) ? paths + waits.filter { !paths.contains($0) } : paths
  }
}
