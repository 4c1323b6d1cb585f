internal import Messages
internal import StateMachine
internal import Units

/// Converts between a job and what a person states about it. The two differ in one rule: a policy
/// with any field about waits has no jitter unless it names one, while a person who names only a
/// delay keeps the default jitter.
enum StatedJob {
  static let type = MessageType(Job.self)

  static let waits = ["retry.backoff", "retry.delay", "retry.max_delay", jitter]
  private static let jitter = "retry.jitter_percent"

  private static let defaults: FieldValues = {
    let plain = JobDefinition()
    var job = Job(enabled: true, queue: plain.queue, priority: UInt32(plain.priority))
    job.retry = RetryPolicy(
      retries: plain.attempts - 1, backoff: .exponential, delay: plain.backoff.initial,
      maxDelay: plain.backoff.cap, jitterPercent: plain.backoff.jitterPercent)
    job.timeouts = Timeouts(attempt: plain.timeout)
    return FieldValues(of: job)
  }()

  private static let commandDefaults: FieldValues = {
    var values = defaults
    (values["retry.retries"], values["timeouts.attempt"]) = (.number(0), nil)
    return values
  }()

  /// What differs from the defaults.
  static func values(of job: Job) -> FieldValues {
    var values = FieldValues(of: job)
    if waits.contains(where: { values[$0] != nil }), values[jitter] == nil {
      values[jitter] = .number(0)
    }
    let usual = job.isCommand ? commandDefaults : defaults
    return values.filter { usual[$0.key] != $0.value }
  }

  static func job(_ stated: FieldValues) throws(Problem) -> Job {
    var values = stated
    if waits.contains(where: { values[$0] != nil }) {
      values[jitter] = values[jitter] ?? defaults[jitter]
      // A jitter of 0 is absent on the wire, so another field has to show that waits are meant.
      if values[jitter] == .number(0) {
        values["retry.backoff"] = values["retry.backoff"] ?? defaults["retry.backoff"]
      }
    }
    return try values.message()
  }

  /// The cluster cannot tell this `false` from an absent field, so it cannot warn of it.
  static func warnings(_ stated: FieldValues) -> [String] {
    let isSandboxed = stated["isolation"] == .number(UInt64(Isolation.Mode.sandbox.rawValue))
    guard stated["resources.network"] == .number(0), !isSandboxed else { return [] }
    return [
      "resources.network has no effect: it acts in a sandbox, and the job's isolation is not sandbox"
    ]
  }

  /// The mask that changes `paths`. The fields about waits depend on each other, and go together.
  static func mask(for paths: [String]) -> [String] {
    paths.contains(where: waits.contains) ? paths + waits.filter { !paths.contains($0) } : paths
  }
}

extension Cluster {
  /// Updates a job whose request has all its values. Before release 0.3.0 is in force, the cluster
  /// takes few paths into a message, and is then given the whole messages.
  func update(_ request: UpdateJobRequest) async throws -> Job {
    do {
      return try await write(Methods.JobService.updateJob, request)
    } catch let problem as Problem
      where problem.field == "update_mask"
      && request.updateMask.contains(where: { $0.contains(".") })
    {
      var whole = request
      whole.updateMask = Set(request.updateMask.map(\.topLevelField)).sorted()
      return try await write(Methods.JobService.updateJob, whole)
    }
  }
}
