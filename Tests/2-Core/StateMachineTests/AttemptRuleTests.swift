import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Retries, timeouts and logs, as a job or a single execution sets them.
@Suite struct AttemptRuleTests {
  enum Owner: CaseIterable { case job, execution, batchItem }

  /// A node with one execution and one worker.
  private struct Scene {
    var node = SingleNode()
    var id = RecordID.none
    var session = RecordID.none

    init(
      _ owner: Owner = .job, retry: RetryPolicy? = nil, timeouts: Timeouts? = nil,
      logs: LogPolicy? = nil
    ) throws {
      let made = node.job("a") {
        $0.logs = logs
        if owner == .job { ($0.retry, $0.timeouts) = (retry ?? $0.retry, timeouts) }
      }
      try #require(made.isSuccess)
      session = node.session()
      var request = EnqueueRequest(job: "a")
      if owner != .job { (request.retry, request.timeouts) = (retry, timeouts) }
      let answer =
        try owner == .batchItem
        ? node.batch([request]).message(EnqueueBatchResponse.self)?.responses.first
        : node.send(.enqueue, request).message(EnqueueResponse.self)
      id = try #require(RecordID(text: answer?.execution ?? ""))
    }

    mutating func start() throws -> Grant {
      let grants = node.dispatch([session])
      try node.expectSameAfterRestart()
      return try #require(grants.first)
    }

    @discardableResult
    mutating func fail(_ grant: Grant, _ change: (inout Fail) -> Void = { _ in }) -> CommandOutcome
    {
      var report = Fail(execution: id.text, token: grant.token.rawValue, error: "no")
      change(&report)
      return node.send(.fail, FailExecutionRequest(fail: report), session: session)
    }

    var shown: Execution {
      node.query(.getExecution, GetExecutionRequest(execution: id.text)).message(Execution.self)
        ?? Execution()
    }

    /// Of the requests to end an attempt in the last entry.
    var graces: [TimeSpan] {
      node.output.leaderEffects.compactMap {
        if case .cancelRequested(_, _, _, _, let grace) = $0 { grace } else { nil }
      }
    }

    func events(_ name: String) -> Int? {
      node.query(.listEvents, ListEventsRequest(name: name)).message(
        ListEventsResponse.self)?.events.count
    }
  }

  @Test(arguments: Owner.allCases) func waitsGrowByTheirFactorUpToTheLongest(_ owner: Owner) throws
  {
    var scene = try Scene(
      owner,
      retry: RetryPolicy(
        retries: 4, backoff: .exponential, delay: .seconds(4), maxDelay: .seconds(10),
        multiplierPermille: 1_500))
    for _ in 0..<5 {
      scene.fail(try scene.start())
      scene.node.tick(after: .seconds(10))
    }
    #expect(
      scene.shown.attempts.map(\.retryDelay?.milliseconds) == [4_000, 6_000, 9_000, 10_000, nil])
    #expect(scene.shown.endReason == "OUT_OF_RETRIES")
  }

  @Test(arguments: Owner.allCases) func jitterMovesAFixedWait(_ owner: Owner) throws {
    var scene = try Scene(
      owner, retry: RetryPolicy(backoff: .fixed, delay: .seconds(100), jitterPercent: 10))
    scene.fail(try scene.start())
    let wait = try #require(scene.shown.attempts.first?.retryDelay)
    #expect(wait != .seconds(100) && wait >= .seconds(90) && wait <= .seconds(110))
  }

  @Test func largestFactorDoesNotOverflow() {
    var (backoff, generator) = (Backoff(), SeededGenerator(seed: 1))
    (backoff.multiplierPermille, backoff.cap, backoff.jitterPercent) = (100_000, .hours(720), 0)
    let wait = backoff.delay(afterAttempt: 1_000_000, &generator)
    #expect(wait == .hours(720))
  }

  @Test(arguments: Owner.allCases) func onlyAFailureWithAFinalExitCodeIsNotRetried(_ owner: Owner)
    throws
  {
    var scene = try Scene(
      owner, retry: RetryPolicy(retries: 9, delay: .zero, finalExitCodes: [2, 64]))
    scene.fail(try scene.start()) { $0.exitCode = 1 }
    scene.fail(try scene.start()) { ($0.outcome, $0.exitCode) = (.timeout, 64) }
    scene.fail(try scene.start()) { $0.exitCode = 64 }
    #expect(scene.shown.endReason == "FINAL_EXIT_CODE" && scene.shown.deadLetter)
  }

  @Test(arguments: Owner.allCases) func lostAttemptsHaveTheirOwnLimit(_ owner: Owner) throws {
    var scene = try Scene(owner, retry: RetryPolicy(lostLimit: 5, onLost: .repeat))
    for _ in 0..<5 {
      scene.fail(try scene.start()) { $0.outcome = .lost }
      scene.node.tick(after: .minutes(1))
    }
    #expect(scene.shown.endReason == "POISONED")
    scene = try Scene(owner, retry: RetryPolicy(onLost: .fail))
    scene.fail(try scene.start()) { $0.outcome = .lost }
    #expect(scene.shown.endReason == "ATTEMPT_LOST")
  }

  @Test(arguments: Owner.allCases) func leaseHasTheTimeoutsAndTheLastError(_ owner: Owner) throws {
    var scene = try Scene(
      owner,
      timeouts: Timeouts(
        attempt: .seconds(7), progress: .seconds(2), killGrace: .seconds(3),
        withoutContact: .seconds(4)))
    scene.fail(try scene.start())
    scene.node.tick(after: .seconds(1))
    let grant = try scene.start()
    let lease = try Lease(
      decoding: Rendering.lease(grant, grant.payloadReads.map { scene.node.store[$0] }))
    let spans = [lease.timeout, lease.progressTimeout, lease.killGrace, lease.withoutContact]
    #expect(spans.map { $0?.milliseconds } == [7_000, 2_000, 3_000, 4_000])
    #expect(lease.lastOutcome == .failed && lease.lastError == "no")
    scene.node.tick(after: .seconds(7))
    #expect(scene.graces == [.seconds(3)])
  }

  @Test(arguments: Owner.allCases) func waitingExecutionEndsAtItsLimit(_ owner: Owner) throws {
    for (timeouts, state) in [
      (Timeouts(total: .seconds(9)), Execution.State.timeout),
      (Timeouts(startWithin: .seconds(9)), .expired),
    ] {
      var scene = try Scene(owner, timeouts: timeouts)
      #expect(scene.node.machine.soonestWakeUp == scene.node.clock + .seconds(9))
      scene.node.tick(after: .seconds(8))
      #expect(scene.shown.state == .pending)
      try scene.node.expectSameAfterRestart()
      scene.node.tick(after: .seconds(1))
      #expect(scene.shown.state == state)
    }
  }

  @Test func totalTimeEndsABlockedParentAndItsChildren() throws {
    var node = SingleNode()
    _ = node.job("a")
    let made = node.enqueue("a") {
      ($0.timeouts, $0.children) = (Timeouts(total: .seconds(9)), [EnqueueRequest(job: "a")])
    }
    let id = try #require(made)
    #expect(node.machine.liveState(of: id) == .blocked)
    for _ in 0..<3 { node.tick(after: .seconds(9)) }
    #expect(node.finished(id)?.reason == "TOTAL_TIMEOUT" && node.machine.counts.waiting == 0)
    try node.expectSameAfterRestart()
  }

  @Test(arguments: [Attempt.Outcome.cancelled, .snoozed, .interrupted, .lost])
  func noAttemptOutlastsTheTotalTime(_ outcome: Attempt.Outcome) throws {
    var scene = try Scene(timeouts: Timeouts(total: .seconds(9)))
    let end = scene.node.clock + .seconds(9)
    let grant = try scene.start()
    let extend = Extend(execution: scene.id.text, token: grant.token.rawValue, by: .hours(1))
    let extended = scene.node.send(
      .extendLease, ExtendLeaseRequest(extend: extend), session: scene.session)
    #expect(
      grant.deadline == end && extended.message(ExtendLeaseResponse.self)?.deadlineTime == end)
    scene.node.tick(after: .seconds(9))
    #expect(scene.graces.count == 1)
    try scene.node.expectSameAfterRestart()
    scene.fail(grant) { $0.outcome = outcome }
    #expect(scene.shown.state == .timeout && scene.shown.endReason == "TOTAL_TIMEOUT")
  }

  @Test func retryThatWouldComeTooLateIsNotWaitedFor() throws {
    var scene = try Scene(
      retry: RetryPolicy(delay: .seconds(60)), timeouts: Timeouts(total: .seconds(9)))
    scene.fail(try scene.start())
    #expect(scene.shown.endReason == "TOTAL_TIMEOUT" && scene.shown.error == "no")
  }

  @Test(arguments: Owner.allCases) func lateExecutionIsReportedOnceAndGoesOn(_ owner: Owner) throws
  {
    var scene = try Scene(owner, timeouts: Timeouts(total: .hours(1), finishWithin: .seconds(9)))
    _ = scene.node.enqueue("a") { $0.finishByTime = Instant(seconds: 1_800_000_025) }
    let grant = try scene.start()
    for count in [0, 1, 1, 2, 2] {
      scene.node.tick(after: .seconds(8))
      #expect(scene.events("execution.late") == count)
      try scene.node.expectSameAfterRestart()
    }
    scene.node.complete(grant)
    #expect(scene.shown.state == .completed && scene.shown.finishByTime != nil)
  }

  @Test func laterCancelCanOnlyShortenTheGrace() throws {
    var scene = try Scene()
    _ = try scene.start()
    for (asked, told) in [(60, [60]), (90, []), (0, [0])] as [(Int64, [Int64])] {
      scene.node.send(
        .cancelExecution, CancelExecutionRequest(execution: scene.id.text, grace: .seconds(asked)))
      #expect(scene.graces == told.map { TimeSpan.seconds($0) })
      let leases = try scene.node.reloaded().leases(of: scene.session)
      #expect(leases.map(\.grace) == [.seconds(min(asked, 60))])
    }
  }

  @Test(arguments: [LogPolicy.Overflow.truncate, .fail])
  func logBeyondItsJobsLimitIsDroppedOrFails(_ overflow: LogPolicy.Overflow) throws {
    var scene = try Scene(
      retry: RetryPolicy(retries: 0), logs: LogPolicy(limitBytes: 1_024, overflow: overflow))
    let grant = try scene.start()
    for offset in [0, 1_000] as [UInt64] {
      let chunk = LogChunk(
        execution: scene.id.text, offset: offset, data: [1], uncompressedBytes: 1_000,
        token: grant.token.rawValue)
      scene.node.send(.appendLogs, AppendLogsRequest(chunk: chunk), session: scene.session)
    }
    scene.node.complete(grant)
    #expect(scene.shown.logBytes == 1_000 && scene.shown.logDroppedBytes == 1_000)
    #expect(scene.shown.state == (overflow == .fail ? .failed : .completed))
  }

  @Test func failurePublishesItsEventsOnceAndTheLastKeepsItsResult() throws {
    var scene = try Scene(retry: RetryPolicy(retries: 1, delay: .zero))
    for number in 1...2 {
      let grant = try scene.start()
      let refused = scene.fail(grant) {
        $0.events = [EventDraft(name: "a.b"), EventDraft(name: "!")]
      }
      #expect(refused.failure != nil && scene.shown.state == .running)
      for _ in 0..<2 {
        scene.fail(grant) {
          ($0.result, $0.events) = (Bytes("\(number)".utf8), [EventDraft(name: "a.b")])
        }
      }
      #expect(scene.events("a.b") == number)
    }
    #expect(scene.shown.state == .failed && scene.shown.result == Bytes("2".utf8))
  }

  @Test(arguments: [
    ("retry.retries", Job(retry: RetryPolicy(retries: .max))),
    ("retry.multiplier_permille", Job(retry: RetryPolicy(multiplierPermille: 2))),
    ("retry.lost_limit", Job(retry: RetryPolicy(lostLimit: 256))),
    ("retry.final_exit_codes", Job(retry: RetryPolicy(finalExitCodes: [0]))),
    ("timeouts.total", Job(timeouts: Timeouts(total: .seconds(-1)))),
    ("timeouts.kill_grace", Job(timeouts: Timeouts(killGrace: .hours(2)))),
  ])
  func wrongValueIsRefusedByName(_ field: String, _ wrong: Job) throws {
    var node = try Scene().node
    let job = node.job("b") { ($0.retry, $0.timeouts) = (wrong.retry, wrong.timeouts) }
    let one = node.send(
      .enqueue, EnqueueRequest(job: "a", retry: wrong.retry, timeouts: wrong.timeouts))
    #expect(job.failure?.violations.first?.field == "job.\(field)")
    #expect(one.failure?.violations.first?.field == field)
  }
}
