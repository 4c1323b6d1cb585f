import Definitions
import Messages
import StateMachine
import Units

extension StateMachine {
  func getExecution(_ request: GetExecutionRequest) throws(Failure) -> QueryStep {
    let id = try queriedID(request.execution, "execution", "execution")
    let withPayload = !request.omitPayload
    guard let slot = executions.slot(of: id) else {
      return .read(
        ExecutionReads.ended(id),
        QueryRun { [renamed = jobs.directory.renamed] found throws(Failure) in
          try ExecutionReads.second(id, found, renamed, withPayload: withPayload)
        })
    }
    let base = Rendering.live(self, id)
    let shared = executions[slot].options.payloadOwner.flatMap { flows[$0]?.source.payload }
    let job = jobs[job: executions[slot].job].id
    return .read(
      [
        .get(Keys.key(.creation, job.rawValue, id.rawValue)), .get(Keys.key(.payload, id)),
        ExecutionReads.attempts(id),
      ],
      QueryRun { found in
        var execution = base
        if let record = found.first?.first,
          let creation = NewExecutionRecord(job: job, id: id, record.value)
        {
          Rendering.fill(&execution, creation)
          execution.job = base.job
          if creation.payload == nil, let payload = shared ?? found[1].first?.value {
            execution.payload = payload
          }
          execution.payloadBytes = UInt64(execution.payload.count)
          if !withPayload { execution.payload = [] }
        }
        let earlier = found.count > 2 ? ExecutionReads.attempts(found[2]) : []
        execution.attempts = earlier + base.attempts
        return .answer(execution.encoded())
      })
  }

  /// Reads the `RequeueCandidate` of an ended execution.
  func requeueSource(_ request: GetExecutionRequest) throws(Failure) -> QueryStep {
    let id = try queriedID(request.execution, "execution", "execution")
    if let slot = executions.slot(of: id) {
      throw Failure(
        .failedPrecondition, .executionLive,
        """
        execution \(id) is \(executions[slot].state(at: time).name) and cannot be requeued \
        until it has ended
        """)
    }
    return .read(
      [.get(Keys.key(.finished, id)), .get(Keys.key(.requeued, id))],
      QueryRun { found throws(Failure) in
        let ended = try ExecutionReads.finished(id, found)
        let before =
          found.count > 1 ? found[1].first.flatMap { RequeueLink.decode($0.value) } : nil
        return .read(
          [
            .get(Keys.key(.creation, ended.job.rawValue, id.rawValue)),
            .get(Keys.key(.payload, id)), .get(Keys.key(.flowArchive, id)),
          ],
          QueryRun { found throws(Failure) in
            guard let record = found.first?.first,
              let creation = NewExecutionRecord(job: ended.job, id: id, record.value)
            else { throw ExecutionReads.lost(id) }
            let separate = found.count > 1 ? found[1].first?.value : nil
            var source = RequeueSource(id, creation, separate: separate)
            if ended.flow != nil { source.archive = found.last?.first?.value ?? [] }
            let answer = RequeueCandidate(
              source: source, state: ended.state,
              jobVersion: ended.context?.version ?? creation.version, before: before ?? .none
            ).encoded()
            guard let successor = source.successorRead else { return .answer(answer) }
            return .read(
              [successor],
              QueryRun { found in
                let newer = found[0].first.flatMap { Keys.secondID($0.key) }
                return newer.map { .refused(.superseded(id, by: $0)) } ?? .answer(answer)
              })
          })
      })
  }

  /// Builds the command that deletes an ended execution, with the keys of its attempts and logs.
  func deletion(_ request: GetExecutionRequest) throws(Failure) -> QueryStep {
    let id = try queriedID(request.execution, "execution", "execution")
    if let slot = executions.slot(of: id) {
      throw Failure(
        .failedPrecondition, .executionLive,
        """
        execution \(id) is \(executions[slot].state(at: time).name) and cannot be deleted until \
        it has ended: cancel it first
        """)
    }
    return .read(
      [.get(Keys.key(.finished, id))] + RetentionReads.parts(from: id, through: id),
      QueryRun { found throws(Failure) in
        let ended = try ExecutionReads.finished(id, found)
        let parts = RetentionReads(Array(found.dropFirst()))
        guard var item = parts.item(id, ended) else { throw ExecutionReads.lost(id) }
        if item.isWhole { item.keys.append(LedgerEntry.key(id, ended)) }
        return .answer(RetainCommand(executions: [item]).encoded())
      })
  }
}

/// Helpers for reading executions from the store.
enum ExecutionReads {
  static let maxAttempts = 100

  static func attempts(_ id: RecordID) -> StoreRead {
    .scan(
      Keys.starting(with: Keys.key(.attempt, id)), reversed: true, limit: maxAttempts,
      bytes: 1 << 20)
  }

  /// Returns the attempts, oldest first.
  static func attempts(_ records: [StoreRecord]) -> [Attempt] {
    records.compactMap { AttemptRecord($0.value) }.reversed().map { Rendering.attempt($0) }
  }

  static func ended(_ id: RecordID) -> [StoreRead] {
    [
      .get(Keys.key(.finished, id)), attempts(id), .get(Keys.key(.requeued, id)),
      .get(Keys.key(.deadLetter, id)),
    ]
  }

  static func finished(
    _ id: RecordID, _ found: QueryRun.Found
  ) throws(Failure) -> FinishedExecution {
    guard let record = found.first?.first else { throw .gone("execution", id) }
    guard let ended = FinishedExecution(record.value) else { throw lost(id) }
    return ended
  }

  static func lost(_ id: RecordID) -> Failure {
    Failure(.dataLoss, .internalError, "a stored record of execution \(id) is missing or corrupt")
  }

  /// The second round of reads for an ended execution. The first round found its job.
  static func second(
    _ id: RecordID, _ found: QueryRun.Found, _ renamed: RenamedJobs, withPayload: Bool
  ) throws(Failure) -> QueryStep {
    let ended = try finished(id, found)
    var attempts = found.count > 1 ? attempts(found[1]) : []
    if ended.last.number > 0 { attempts.append(Rendering.attempt(ended.last)) }
    let link = found.count > 2 ? found[2].first?.value : nil
    let (known, isDeadLetter) = (attempts, found.count > 3 && !found[3].isEmpty)
    return .read(
      [
        .get(Keys.key(.creation, ended.job.rawValue, id.rawValue)), .get(Keys.key(.payload, id)),
        .get(Keys.key(.result, id)),
      ],
      QueryRun { found in
        var execution = Execution(id: id.text)
        var owner: RecordID?
        if let record = found.first?.first,
          let creation = NewExecutionRecord(job: ended.job, id: id, record.value)
        {
          Rendering.fill(&execution, creation)
          if creation.payload == nil, let payload = found[1].first {
            execution.payload = payload.value
            execution.payloadBytes = UInt64(payload.value.count)
          }
          owner = creation.options.payloadOwner
          if !withPayload { execution.payload = [] }
        }
        Rendering.fill(&execution, ended)
        if let rename = renamed.latest[ended.job] { execution.job = rename.new }
        if ended.result == nil, let result = found[2].first { execution.result = result.value }
        if !withPayload { execution.result = [] }
        (execution.attempts, execution.deadLetter) = (known, isDeadLetter)
        execution.requeuedAs = link.flatMap(RequeueLink.decode)?.text ?? ""
        execution.dismissed = link == RequeueLink.dismissal
        guard withPayload, let owner else { return .answer(execution.encoded()) }
        return .read(
          [.get(Keys.key(.payload, owner))],
          QueryRun { [execution] found in
            var execution = execution
            execution.payload = found.first?.first?.value ?? []
            return .answer(execution.encoded())
          })
      })
  }
}
