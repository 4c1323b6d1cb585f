import Definitions
import Messages
import StateMachine
import Units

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

extension RevisionRecord {
  /// Reads the versions of a job in `numbers`, newest first.
  static func scan(_ job: RecordID, _ numbers: Range<UInt64>, limit: Int) -> StoreRead {
    .scan(
      Keys.Range(lower: key(job, numbers.lowerBound), upper: key(job, numbers.upperBound)),
      reversed: true, limit: limit, bytes: maxScannedBytes)
  }
}
