import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// A handler that has returned never runs again because its report was rejected.
@Suite struct RejectedReportTests {
  private static let full = Failure(.resourceExhausted, .queueFull, "full", retryAfter: .seconds(1))
  private static let invalid = Failure(.invalidArgument, .fieldInvalid, "invalid")

  /// Starts an execution that has one retry.
  private func start() throws -> (SingleNode, Grant) {
    var node = SingleNode()
    _ = node.job("a")
    _ = node.enqueue("a")
    let grants = node.dispatch([node.session()])
    return (node, try #require(grants.first))
  }

  private func next(after grant: Grant, _ node: inout SingleNode) throws -> Grant {
    node.tick(after: .seconds(5))
    let grants = node.dispatch([grant.session])
    return try #require(grants.first)
  }

  /// Does what a leader does with a rejection, and returns whether that needed a command.
  @discardableResult
  private func reject(
    _ grant: Grant, _ node: inout SingleNode, _ kind: CommandKind = .complete,
    with failure: Failure = full, isFinal: Bool = false
  ) -> Bool {
    let (id, token) = (grant.execution.text, grant.token.rawValue)
    let report =
      kind == .complete
      ? Complete(execution: id, token: token).encoded()
      : Fail(execution: id, token: token, next: .final(isFinal)).encoded()
    let header = CommandHeader(kind, principal: "ann", session: grant.session)
    guard let command = node.machine.command(recording: failure, of: WireView(report), header)
    else { return false }
    return node.apply([command])[0].isSuccess
  }

  private func drop(_ grant: Grant, _ node: inout SingleNode) {
    let lease = LeaseID(execution: grant.execution, token: grant.token)
    node.propose(.returnLeases, ReturnCommand(leases: [lease]).encoded())
  }

  @Test func completionWaitsBeyondItsTimeoutAndShowsWhy() throws {
    var (node, grant) = try start()
    let recorded = [reject(grant, &node), reject(grant, &node)]
    #expect(recorded == [true, false])
    node.tick(after: .minutes(59))
    let shown = Rendering.live(node.machine, grant.execution)
    #expect(grant.deadline < node.clock && !shown.cancelling && shown.reportError == "full")
    try node.expectSameAfterRestart()
    node.complete(grant)
    #expect(node.finished(grant.execution)?.state == .completed)
  }

  @Test func jobIsOverdueWhenItsReportHasWaitedForAMinute() throws {
    var (node, grant) = try start()
    node.tick(after: .minutes(2))
    reject(grant, &node)
    node.machine = try node.reloaded()
    let details = [TimeSpan.seconds(59), .seconds(61)].map {
      node.machine.health(at: node.clock + $0).unhealthy.map(\.health.detail)
    }
    #expect(details == [[], ["REPORT"]])
  }

  enum FullQueue: CaseIterable { case own, sameWorker, tooSmall, otherWorker }

  @Test(arguments: FullQueue.allCases, [false, true])
  func completionWaitsOnlyIfOthersCanMakeRoom(full: FullQueue, isPerKey: Bool) throws {
    var node = SingleNode()
    let name = full == .own ? "default" : "next"
    _ = node.job("a")
    _ = node.job("b") { $0.queue = name }
    _ = node.enqueue("a")
    let isApart = full == .tooSmall || full == .otherWorker
    let grants = node.dispatch([node.session(queues: isApart ? ["default"] : [])])
    let queue = isPerKey ? Queue(name: name, depthLimitPerKey: 1) : Queue(name: name, depthLimit: 1)
    node.send(.updateQueue, UpdateQueueRequest(queue: queue))
    let request = EnqueueRequest(job: "b", fairnessKey: "k")
    if full != .tooSmall { node.send(.enqueue, request) }
    let outcome = node.complete(try #require(grants.first)) { $0.enqueues = [request, request] }
    #expect(outcome.reason == (full == .otherWorker ? .queueFull : nil))
    #expect(node.send(.enqueue, request).reason == .queueFull)
  }

  enum End: CaseIterable { case failed, snoozed, interrupted, dropped, closed, lost, waited }

  @Test(arguments: End.allCases)
  func everyOtherEndFailsWithTheRejection(end: End) throws {
    var (node, grant) = try start()
    reject(grant, &node)
    reject(grant, &node, .fail, with: Self.invalid)
    switch end {
    case .failed: node.fail(grant)
    case .snoozed: node.fail(grant, .snoozed)
    case .interrupted: node.fail(grant, .interrupted)
    case .dropped: drop(grant, &node)
    case .closed: node.send(.closeSession, CloseSessionRequest(session: grant.session.text))
    case .lost:
      node.propose(
        .sessionLost, SessionLostCommand(session: grant.session, term: Term(1)).encoded())
    case .waited: node.tick(after: .minutes(61))
    }
    let ended = try #require(node.finished(grant.execution))
    #expect(ended.state == .failed && ended.reason == "REPORT_REJECTED")
    #expect(Rendering.error(of: ended.last) == "full")
    try node.expectSameAfterRestart()
  }

  @Test func waitingCompletionCanBeCancelled() throws {
    var (node, grant) = try start()
    reject(grant, &node)
    node.send(.cancelExecution, CancelExecutionRequest(execution: grant.execution.text))
    reject(grant, &node)
    #expect(node.finished(grant.execution)?.state == .cancelled)
  }

  @Test(arguments: [false, true], [false, true])
  func rejectedFailureUsesARetryAndStaysFinal(isFinal: Bool, isDropped: Bool) throws {
    var (node, grant) = try start()
    for _ in 0..<(isFinal ? 1 : 2) {
      if node.machine.leases(of: grant.session).isEmpty { grant = try next(after: grant, &node) }
      reject(grant, &node, .fail, with: Self.invalid, isFinal: isFinal)
      if isDropped { drop(grant, &node) } else { node.fail(grant) }
    }
    #expect(node.finished(grant.execution)?.last.error == (isDropped ? "invalid" : "no"))
  }

  @Test func onlyTheHolderOfTheLeaseHasARejectionRecorded() throws {
    var (node, grant) = try start()
    for session in [RecordID.none, node.session("other")] {
      grant.session = session
      let isRecorded = reject(grant, &node)
      #expect(!isRecorded)
    }
  }

  @Test func leaseThatKeepsBeingDroppedIsCounted() throws {
    var (node, grant) = try start()
    for _ in 0..<3 {
      drop(grant, &node)
      node.machine = try node.reloaded()
      grant = try next(after: grant, &node)
    }
    drop(grant, &node)
    #expect(node.finished(grant.execution)?.reason == "POISONED")
  }

  @Test func leaseKnowsTheLastAttemptAndTheResultLimit() throws {
    var (node, grant) = try start()
    node.machine.settings.resultLimit = 3 << 20
    var leases: [Lease] = []
    for outcome in [Attempt.Outcome.snoozed, .interrupted, .failed, .snoozed] {
      node.fail(grant, outcome)
      grant = try next(after: grant, &node)
      leases.append(try Lease(decoding: Rendering.lease(grant, [])))
    }
    #expect(leases.map(\.uncountedAttempts) == [1, 2, 2, 3])
    #expect(leases.last?.maxResultBytes == 3 << 20)
  }
}
