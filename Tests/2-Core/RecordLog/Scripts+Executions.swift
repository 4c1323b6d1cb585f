import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

extension Scripts {
  private static let unsupportedRequests: [Change<EnqueueRequest>] = [
    { $0.concurrencyKey = "k" }, { $0.fairnessKey = "k" }, { $0.fairnessWeight = 1 },
    { $0.finishByTime = Instant(seconds: 1_900_000_000) }, { $0.retry = RetryPolicy() },
    { $0.timeouts = Timeouts() }, { $0.placement = Placement(required: "a") },
    { $0.pools = [PoolClaim(pool: "p")] }, { $0.parent = "0000000000001" },
    { $0.children = [EnqueueRequest(job: "a")] }, { $0.target = Target(mode: .all) },
    { $0.deduplication = Deduplication(window: .seconds(1)) },
    { $0.deduplication = Deduplication(keyPointer: "/a") },
    { $0.deduplication = Deduplication(conflict: .replace) },
  ]

  private static let badRequests: [Change<EnqueueRequest>] = [
    { $0.job = "" }, { $0.job = "nobody" }, { $0.payload = bytes(1 << 20 | 1) },
    { $0.contentType = text(256) }, { $0.queue = "No" }, { $0.priority = 10 },
    { $0.dedupKey = text(257) }, { $0.delay = .seconds(-1) }, { $0.delay = .hours(24 * 3_661) },
    {
      $0.delay = .seconds(1)
      $0.notBeforeTime = Instant(seconds: 1_900_000_000)
    },
    { $0.causation = "no id" }, { $0.correlation = "0000000000000" },
  ]

  static func executions(_ leader: inout Leader) {
    leader.job("plain-work")
    let plain = EnqueueRequest(job: "plain-work")
    var all = plain
    for change in unsupportedRequests + badRequests {
      var request = plain
      change(&request)
      leader.expectRefused(.enqueue, request)
      leader.expectRefused(.enqueueBatch, EnqueueBatchRequest(requests: [plain, request]))
    }
    for change in unsupportedRequests { change(&all) }
    leader.expectRefused(.enqueue, all)
    for labels in badLabels {
      leader.expectRefused(.enqueue, EnqueueRequest(job: "plain-work", labels: labels))
    }
    leader.expectAccepted(.enqueue, EnqueueRequest(job: "plain-work", validateOnly: true))
    // Empty values of these fields count as not set.
    leader.expectAccepted(
      .enqueue,
      EnqueueRequest(
        job: "plain-work", deduplication: Deduplication(conflict: .keep), placement: Placement(),
        target: Target(mode: .one)))

    // Batches.
    leader.expectRefused(.enqueueBatch, EnqueueBatchRequest())
    leader.expectRefused(
      .enqueueBatch,
      EnqueueBatchRequest(requests: Array(repeating: EnqueueRequest(), count: 10_001)))
    leader.expectRefused(
      .enqueueBatch,
      EnqueueBatchRequest(requests: [EnqueueRequest(job: "plain-work", validateOnly: true)]))
    let one = EnqueueRequest(job: "plain-work", queue: "batch", dedupKey: "one")
    leader.expectAccepted(.enqueueBatch, EnqueueBatchRequest(requests: [one, one, plain]))
    var strict = one
    strict.deduplication = Deduplication(conflict: .refuse)
    leader.expectRefused(.enqueueBatch, EnqueueBatchRequest(requests: [plain, strict]))
    leader.expectRefused(.enqueue, strict)
    leader.expectAccepted(.enqueue, one)

    // Enqueues with each option.
    let cause = leader.enqueue("plain-work")
    let session = leader.session("plain-work")
    leader.enqueue("plain-work") {
      $0.payload = bytes(5_000)
      $0.contentType = "text/plain"
      $0.queue = "fresh"
      $0.priority = 1
      $0.labels = [Label("customer", "Müller & Söhne")]
      $0.causation = cause.text
    }
    leader.enqueue("plain-work") {
      $0.causation = cause.text
      $0.correlation = session.text
    }
    let delayed = leader.enqueue("plain-work") { $0.delay = .seconds(60) }
    let soon = leader.clock + .seconds(5)
    leader.enqueue("plain-work") { $0.notBeforeTime = soon }
    leader.enqueue("plain-work") {
      $0.startByTime = soon
      $0.delay = .hours(1)
    }
    leader.enqueue("plain-work") {
      $0.startByTime = soon
      $0.queue = "nobody"
    }
    leader.apply([
      Leader.command(
        .enqueue, plain.encoded(), key: leader.nextKey(),
        trace: "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01")
    ])

    // Cancels an execution that waits, one that has ended, and one that runs.
    leader.expectRefused(
      .cancelExecution, CancelExecutionRequest(execution: delayed.text, grace: .seconds(1)))
    leader.expectRefused(
      .cancelExecution, CancelExecutionRequest(execution: delayed.text, reason: long))
    leader.expectRefused(.cancelExecution, CancelExecutionRequest(execution: "no id"))
    leader.expectRefused(.cancelExecution, CancelExecutionRequest(execution: "7ZZZZZZZZZZZZ"))
    leader.expectAccepted(
      .cancelExecution, CancelExecutionRequest(execution: delayed.text, reason: "wrong month"))
    leader.expectRefused(.cancelExecution, CancelExecutionRequest(execution: delayed.text))
    if let running = leader.dispatch(1).first {
      leader.expectAccepted(
        .cancelExecution, CancelExecutionRequest(execution: running.execution.text))
      leader.expectAccepted(
        .cancelExecution, CancelExecutionRequest(execution: running.execution.text))
      leader.fail(running, .cancelled)
    }
    leader.completeAll()
    leader.tick(after: .seconds(10))
    deadLetters(&leader, session)
    leader.expectAccepted(
      .closeSession, CloseSessionRequest(session: session.text), session: session)
  }

  private static func deadLetters(_ leader: inout Leader, _ session: RecordID) {
    leader.job("dies") { $0.retry = RetryPolicy(retries: 0) }
    var letters: [RecordID] = []
    for number in 0..<4 {
      letters.append(leader.enqueue("dies") { $0.payload = bytes(number * 2_000) })
    }
    for grant in leader.dispatch() {
      leader.send(
        .appendLogs,
        AppendLogsRequest(
          chunk: LogChunk(
            execution: grant.execution.text, data: [1, 2], uncompressedBytes: 2,
            token: grant.token.rawValue)), session: session)
      leader.fail(grant)
    }
    let live = leader.enqueue("dies")

    func source(_ id: RecordID) -> RequeueSource? {
      let body = GetExecutionRequest(execution: id.text).encoded()
      return leader.query(.requeueSource, body).flatMap { RequeueCandidate($0[...])?.source }
    }
    func requeue(_ sources: [RequeueSource]) -> Bytes { RequeueCommand(sources: sources).encoded() }
    let sources = letters.compactMap(source)
    var (alive, odd, orphan) = (sources[0], sources[0], sources[0])
    alive.execution = live
    odd.priority = 0
    orphan.job = session
    leader.expectRefused(.requeue, bytes: requeue([]))
    leader.expectRefused(.requeue, bytes: requeue(Array(repeating: odd, count: 1_001)))
    for wrong in [alive, odd, orphan] {
      leader.expectRefused(.requeue, bytes: requeue([sources[0], wrong]))
    }
    leader.send(.requeue, bytes: requeue(Array(sources.prefix(2))))
    leader.send(.requeue, bytes: requeue(Array(sources.prefix(1))))

    // Takes executions off the dead-letter list, or deletes them.
    func discard(_ selection: Selection?, validates: Bool = false) -> DiscardExecutionsRequest {
      DiscardExecutionsRequest(selection: selection, validateOnly: validates)
    }
    leader.expectRefused(.discardExecutions, discard(nil))
    leader.expectRefused(.discardExecutions, discard(Selection(filter: "job = dies")))
    leader.expectRefused(.discardExecutions, discard(Selection(ids: ["no id"])))
    leader.expectRefused(.discardExecutions, discard(Selection(ids: [letters[2].text, live.text])))
    leader.expectAccepted(
      .discardExecutions, discard(Selection(ids: [letters[2].text]), validates: true))
    leader.expectAccepted(.discardExecutions, discard(Selection(ids: [letters[2].text])))
    leader.expectRefused(.deleteExecution, bytes: RetainCommand().encoded())
    leader.expectRefused(
      .deleteExecution,
      bytes: RetainCommand(executions: [.init(execution: live, job: alive.job, keys: [])]).encoded()
    )
    for letter in letters.suffix(2) {
      let body = GetExecutionRequest(execution: letter.text).encoded()
      if let deletion = leader.query(.deletion, body) {
        leader.send(.deleteExecution, bytes: deletion)
      }
    }
    leader.completeAll()

    // Retention deletes what is old enough, but keeps dead letters.
    for duration: TimeSpan in [.hours(24 * 8), .hours(24 * 31)] {
      leader.tick(after: duration)
      leader.clean()
    }
  }
}
