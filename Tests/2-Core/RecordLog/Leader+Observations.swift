import Messages
import Queries
import StateMachine
import Units

/// The queries with which a script checks that it has reached a rule.
extension Leader {
  private func read<Answer: WireMessage>(_ kind: QueryKind, _ request: some WireMessage) -> Answer?
  {
    query(kind, request.encoded()).flatMap { try? Answer(decoding: $0) }
  }

  func storedJob(_ name: String) -> Job { read(.getJob, GetJobRequest(job: name)) ?? Job() }

  func health(of job: String) -> JobHealth { storedJob(job).health ?? JobHealth() }

  func state(of id: RecordID) -> Execution.State { execution(id).state }

  func operation(_ id: RecordID) -> Operation {
    read(.getOperation, GetOperationRequest(operation: id.text)) ?? Operation()
  }

  func consumer(_ name: String) -> Consumer {
    read(.getConsumer, GetConsumerRequest(consumer: name)) ?? Consumer()
  }

  /// The live and the ended executions of a job, newest first.
  func executions(of job: String) -> [Execution] {
    let list: ListExecutionsResponse? = read(.listExecutions, ListExecutionsRequest(job: job))
    return list?.executions.map { execution(Leader.id($0.id)) } ?? []
  }

  var settings: Settings { read(.getSettings, GetSettingsRequest()) ?? Settings() }

  var holdScopes: [Hold.Scope] {
    let list: ListHoldsResponse? = read(.listHolds, ListHoldsRequest())
    return list?.holds.map(\.scope) ?? []
  }

  var jobNames: [String] {
    let list: ListJobsResponse? = read(.listJobs, ListJobsRequest(pageSize: 1_000))
    return list?.jobs.map(\.name) ?? []
  }

  /// The notifications that are queued or have been sent.
  var notifications: [JobNotice] {
    let list: ListNoticesResponse? = read(.listNotices, ListNoticesRequest(pageSize: 1_000))
    return list?.notices ?? []
  }
}
