import Messages
import Units

/// What an ended execution ran with.
struct RunContext: Hashable, Sendable {
  struct SecretVersion: Hashable, Sendable {
    var name: String
    /// The secret's id and version, or `none` and 0 if it did not exist.
    var id = RecordID.none
    var version: UInt64 = 0
    /// When that version was created, or the epoch if that is unknown.
    var time = Instant.epoch
  }

  /// The version of the job. It can be newer than the one that the execution was created with.
  var version: UInt64
  /// The job's last successful run when the execution ended. It is stored only for other outcomes.
  var lastSuccess = RecordID.none
  var secrets: [SecretVersion] = []

  func write(to record: inout RecordWriter) {
    record.number(version)
    record.id(lastSuccess)
    record.number(secrets.count)
    for secret in secrets {
      record.text(secret.name)
      record.id(secret.id)
      record.number(secret.version)
      record.time(secret.time)
    }
  }
}

extension RunContext {
  init(from record: inout RecordReader) {
    self.init(version: record.number(), lastSuccess: record.id())
    secrets = (0..<record.items()).map { _ in
      SecretVersion(
        name: record.text(), id: record.id(), version: record.number(), time: record.time())
    }
  }
}

extension StateMachine {
  /// - Parameter started: when the execution read its secrets.
  func runContext(of slot: Int32, startedAt started: Instant, hasSucceeded: Bool) -> RunContext {
    var context = RunContext(version: jobs[version: slot].number)
    if !hasSucceeded {
      context.lastSuccess =
        jobs[job: jobs[version: slot].job].counts.statistics.lastSuccess.execution
    }
    for reference in jobs[version: slot].definition.policy.secrets
    where !context.secrets.contains(where: { $0.name == reference.name }) {
      var used = RunContext.SecretVersion(name: reference.name)
      if let secret = secrets[reference.name] {
        let updated = secret.definition.updateTime ?? .epoch
        // A secret that changed during the attempt was read before that change.
        let isNewer = updated > started && secret.version > 1
        (used.id, used.version) = (secret.id, secret.version - (isNewer ? 1 : 0))
        used.time = isNewer ? .epoch : updated
      }
      context.secrets.append(used)
    }
    return context
  }
}

extension FinishedExecution {
  /// When the last attempt or the flow began. It is the end time if neither did.
  var started: Instant {
    if last.number > 0 { return last.started }
    return flow.flatMap { Rendering.time($0.value.began) } ?? ended
  }
}

/// The facts about one execution that are compared with those of another.
struct RunFacts: Sendable {
  var id: RecordID
  var job: RecordID
  var jobName: String
  var version: UInt64
  var options: ExecutionOptions
  /// Nil if the execution ended before machine version 10.
  var context: RunContext?
  var host = ""
  var ended: Instant?
  var failedPart: FailedPart?

  /// Reads an ended execution. `next` receives nil if it is no longer stored.
  static func read(_ id: RecordID, then next: @escaping @Sendable (RunFacts?) -> QueryStep)
    -> QueryStep
  {
    .read(
      [.get(Keys.key(.finished, id))],
      QueryRun { found in
        guard let ended = found[0].first.flatMap({ FinishedExecution($0.value) }) else {
          return next(nil)
        }
        return .read(
          [.get(Keys.key(.creation, ended.job.rawValue, id.rawValue))],
          QueryRun { found in
            let creation = found[0].first.flatMap {
              NewExecutionRecord(job: ended.job, id: id, $0.value)
            }
            return next(
              creation.map {
                RunFacts(
                  id: id, job: ended.job, jobName: $0.jobName,
                  version: ended.context?.version ?? $0.version, options: $0.options,
                  context: ended.context, host: ended.last.details.host, ended: ended.ended,
                  failedPart: ended.flow?.value.failedPart)
              })
          })
      })
  }
}
