import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// A command starts at most once, unless its definition says that it can be repeated.
@Suite struct StartOnceTests {
  enum Loss: CaseIterable {
    case sessionLost, sessionClosed, unlisted, interrupted, lost, abandoned
  }

  private var node = SingleNode()

  private mutating func grant(on host: String) -> Grant? {
    node.dispatch([node.commandWorker(on: host)], credits: 1).first
  }

  private mutating func start(_ job: Job, _ change: (inout EnqueueRequest) -> Void = { _ in })
    throws
    -> Grant
  {
    try #require(node.send(.createJob, CreateJobRequest(job: job)).isSuccess)
    _ = node.enqueue(job.name) { change(&$0) }
    try node.settleFlows()
    return try #require(grant(on: "a"))
  }

  private mutating func silence(_ grant: Grant, for overdue: TimeSpan) {
    let command = SessionLostCommand(session: grant.session, term: node.term, overdue: overdue)
    node.propose(.sessionLost, command.encoded())
  }

  /// Returns whether the execution starts again.
  private mutating func repeats(_ grant: Grant, after loss: Loss) throws -> Bool {
    switch loss {
    case .sessionLost: silence(grant, for: .hours(1))
    case .sessionClosed: node.send(.closeSession, CloseSessionRequest(session: grant.session.text))
    case .unlisted:
      let lease = LeaseID(execution: grant.execution, token: grant.token)
      node.propose(.returnLeases, ReturnCommand(leases: [lease]).encoded())
    case .interrupted: node.fail(grant, .interrupted)
    case .lost: node.fail(grant, .lost)
    case .abandoned:
      var request = AbandonExecutionRequest(execution: grant.execution.text)
      request.force = true
      node.send(.abandonExecution, request)
    }
    node.tick(after: .seconds(10))
    try node.expectSameAfterRestart()
    return self.grant(on: "a")?.execution == grant.execution
  }

  @Test(
    arguments: [
      (nil, false), (RetryPolicy(retries: 0), false), (RetryPolicy(retries: 1), true),
      (RetryPolicy(onLost: .repeat), true), (RetryPolicy(retries: 1, onLost: .fail), false),
    ] as [(RetryPolicy?, Bool)], Loss.allCases)
  mutating func aLostCommandIsRepeatedOnlyIfItSaysSo(row: (RetryPolicy?, Bool), loss: Loss) throws {
    var job = Job(name: "pay", command: "pay")
    job.retry = row.0
    let grant = try start(job)
    #expect(try repeats(grant, after: loss) == row.1)
    let ended = node.finished(grant.execution)
    #expect(row.1 || ended?.reason == "ATTEMPT_LOST" && ended?.isDeadLetter == true)
  }

  @Test(arguments: [RetryPolicy(retries: 2), RetryPolicy(onLost: .repeat)])
  mutating func aRequestCanDeclareItsRunRepeatable(retry: RetryPolicy) throws {
    let grant = try start(Job(name: "pay", command: "pay")) { $0.retry = retry }
    #expect(try grant.withoutContact == .zero && repeats(grant, after: .lost))
  }

  @Test(arguments: [
    ("a -- a", false), ("a retries=1 -- a", true), ("a when=always undoes=none -- a", true),
  ])
  mutating func aLostStepIsRepeatedIfItHasRetriesOrCleansUp(text: String, isRepeated: Bool) throws {
    let grant = try start(Job(name: "f", steps: [FlowStep(parsing: text)]))
    #expect(grant.withoutContact == (isRepeated ? .zero : .hours(1)))
    #expect(try repeats(grant, after: .lost) == isRepeated)
  }

  @Test mutating func aCommandOutlastsAnOutageAndAnAlertNamesTheRemedy() throws {
    let grant = try start(Job(name: "pay", command: "pay"))
    #expect(try node.flowLease(grant).withoutContact == .hours(1))
    silence(grant, for: .minutes(59))
    node.tick(after: .minutes(1))
    #expect(self.grant(on: "b") == nil)
    let health = try #require(node.shownJob("pay")?.health)
    #expect(health.json.contains("execution abandon"))
    #expect(node.complete(grant).isSuccess && node.finished(grant.execution)?.state == .completed)
  }

  @Test mutating func aCommandCanGiveUpAtOnce() throws {
    var job = Job(name: "pay", command: "pay")
    job.timeouts = Timeouts(withoutContact: .zero)
    let grant = try start(job)
    silence(grant, for: .zero)
    #expect(node.finished(grant.execution)?.reason == "ATTEMPT_LOST")
  }

  @Test mutating func aCommandThatNeverStartedMovesToAnotherHost() throws {
    let first = try start(Job(name: "pay", command: "pay"))
    let report = Fail(
      execution: first.execution.text, token: first.token.rawValue, outcome: .interrupted,
      reason: "NOT_STARTED")
    node.send(.fail, FailExecutionRequest(session: first.session.text, fail: report))
    #expect(grant(on: "b")?.execution == first.execution)
  }

  @Test(arguments: [false, true])
  mutating func aStoredCommandStartsOnceFromTheUpgradeOn(isUpgraded: Bool) throws {
    node = SingleNode(version: 12)
    let grant = try start(Job(name: "pay", command: "pay"))
    if isUpgraded { node.propose(.raiseVersion, RaiseVersionCommand(13).encoded()) }
    #expect(try repeats(grant, after: .lost) == !isUpgraded)
  }

  @Test(arguments: [0, 1] as [UInt32], [RetryPolicy.OnLost.unspecified, .repeat, .fail])
  mutating func runningOutOfMemoryUsesARetry(retries: UInt32, onLost: RetryPolicy.OnLost) throws {
    var job = Job(name: "sort", command: "sort")
    job.retry = RetryPolicy(retries: retries, onLost: onLost)
    var next: Grant? = try start(job)
    var starts: UInt32 = 0
    while let attempt = next {
      starts += 1
      node.fail(attempt, .memory)
      node.tick(after: .seconds(10))
      next = grant(on: "a")
      if next == nil { #expect(node.finished(attempt.execution)?.reason == "OUT_OF_RETRIES") }
    }
    #expect(starts == retries + 1)
  }
}
