import Leader
import Messages
import Queries
import StateMachine
import Units

/// Logs that move to a bucket, and are removed from it.
extension Scripts {
  static func logBuckets(_ leader: inout Leader) {
    let session = leader.worker(on: "logs")
    leader.job("talks")
    func run() -> RecordID {
      guard let grant = leader.begin("talks", on: session) else { return .none }
      let chunk = LogChunk(
        execution: grant.execution.text, data: bytes(2_000), uncompressedBytes: 2_000,
        token: grant.token.rawValue)
      leader.expectAccepted(.appendLogs, AppendLogsRequest(chunk: chunk), session: session)
      leader.complete(grant)
      return grant.execution
    }
    let earlier = run()
    var bucket = LogBucket(url: "s3://logs", moveAfter: .minutes(1))
    func request(_ path: String = "log_bucket") -> UpdateSettingsRequest {
      UpdateSettingsRequest(settings: Settings(logBucket: bucket), updateMask: [path])
    }
    leader.expect("required", .updateSettings, request())
    bucket.secret = "bucket"
    leader.expect("notFound", .updateSettings, request())
    leader.expectAccepted(.createSecret, CreateSecretRequest(secret: sealed("bucket")))
    leader.expectAccepted(.updateSettings, request())
    let later = run()
    leader.pass(.minutes(2))
    leader.archiveLogs(rounds: 1, error: "access denied")
    var stale = LogRound(leader.machine)
    bucket.region = "north"
    leader.expectAccepted(.updateSettings, request("log_bucket.region"))
    _ = stale?.begin([], cluster: "c", probes: true)
    leader.expect("versionMismatch", .archiveLogs, bytes: stale?.finish(errors: [nil])?.body ?? [])
    leader.archiveLogs(rounds: 1)
    leader.archiveLogs(probes: true)
    leader.delete(earlier)
    leader.archiveLogs()

    leader.restoreBackup()
    leader.expectAccepted(.release, ReleaseRequest(rerunRunning: true))
    bucket.deleteInherited = true
    leader.expectAccepted(.updateSettings, request("log_bucket.delete_inherited"))
    leader.delete(later)
    leader.archiveLogs(rounds: 4)
    bucket = LogBucket()
    leader.expectAccepted(.updateSettings, request())
    leader.archiveLogs()
    leader.close(session)
  }
}
