import Definitions
import Messages
package import Units

/// What an ended execution ran with.
package struct RunContext: Hashable, Sendable {
  package struct SecretVersion: Hashable, Sendable {
    package var name: String
    /// The secret's id and version, or `none` and 0 if it did not exist.
    package var id = RecordID.none
    package var version: UInt64 = 0
    /// When that version was created, or the epoch if that is unknown.
    package var time = Instant.epoch
  }

  /// The version of the job. It can be newer than the one that the execution was created with.
  package var version: UInt64
  /// The job's last successful run when the execution ended. It is stored only for other outcomes.
  package var lastSuccess = RecordID.none
  package var secrets: [SecretVersion] = []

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
  package func runContext(of slot: Int32, startedAt started: Instant, hasSucceeded: Bool)
    -> RunContext
  {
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
