import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// Jobs that go on without contact, and jobs that must never start twice.
@Suite struct LongJobTests {
  private func lose(_ node: inout SingleNode, _ session: RecordID, overdue: TimeSpan = .zero) {
    let command = SessionLostCommand(session: session, term: node.term, overdue: overdue)
    node.propose(.sessionLost, command.encoded())
  }

  /// A waiting execution, and a session.
  private func start(_ node: inout SingleNode, _ job: String) throws -> (RecordID, RecordID) {
    let id = node.enqueue(job)
    return (try #require(id), node.session())
  }

  @Test func silentSessionKeepsOnlyTheLeasesThatOutlastTheSilence() throws {
    var node = SingleNode()
    _ = node.job("short")
    _ = node.job("long") { $0.timeouts = Timeouts(withoutContact: .seconds(60)) }
    let short = node.enqueue("short")
    let (long, session) = try start(&node, "long")
    let grants = node.dispatch([session])
    #expect(grants.first { $0.execution == long }?.withoutContact == .seconds(60))
    // The leader may not have known of the long lease.
    lose(&node, session)
    #expect(short.flatMap(node.machine.holder) == nil && node.machine.holder(of: long) == session)
    lose(&node, session, overdue: .seconds(59))
    #expect(node.machine.leases(of: session).map(\.withoutContact) == [.seconds(60)])
    try node.expectSameAfterRestart()
    lose(&node, session, overdue: .seconds(60))
    #expect(node.machine.holder(of: long) == nil && node.machine.session(session) == nil)
    #expect(node.machine.counts.waiting == 2)
  }

  @Test func attemptThatOutlastedASilenceCompletes() throws {
    var node = SingleNode()
    _ = node.job("long") { $0.timeouts = Timeouts(withoutContact: .hours(1)) }
    let (id, session) = try start(&node, "long")
    let grants = node.dispatch([session])
    let grant = try #require(grants.first)
    lose(&node, session, overdue: .minutes(2))
    #expect(node.dispatch([node.session("other")]).isEmpty)
    #expect(node.complete(grant).isSuccess && node.finished(id)?.state == .completed)
  }

  enum CutOff: CaseIterable { case sessionLost, sessionClosed, unlisted, interrupted, lost }

  @Test(arguments: CutOff.allCases, [RetryPolicy.OnLost.unspecified, .fail])
  func attemptThatIsCutOffIsRepeatedUnlessItsJobForbidsIt(
    _ cutOff: CutOff, _ onLost: RetryPolicy.OnLost
  ) throws {
    var node = SingleNode()
    _ = node.job("pay") { $0.retry = RetryPolicy(retries: 0, onLost: onLost) }
    let (id, session) = try start(&node, "pay")
    let grants = node.dispatch([session])
    let grant = try #require(grants.first)
    switch cutOff {
    case .sessionLost: lose(&node, session)
    case .sessionClosed: node.send(.closeSession, CloseSessionRequest(session: session.text))
    case .unlisted:
      let lease = LeaseID(execution: id, token: grant.token)
      node.propose(.returnLeases, ReturnCommand(leases: [lease]).encoded())
    case .interrupted: node.fail(grant, .interrupted)
    case .lost: node.fail(grant, .lost)
    }
    node.tick(after: .seconds(10))
    let again = node.dispatch([node.session("other")])
    if onLost == .fail {
      let ended = try #require(node.finished(id))
      #expect(again.isEmpty && ended.state == .failed && ended.isDeadLetter)
      #expect(ended.reason == "ATTEMPT_LOST")
    } else {
      #expect(again.map(\.execution) == [id])
    }
    try node.expectSameAfterRestart()
  }

  @Test(arguments: [false, true])
  func forgottenLeaseCountsAsAnAttemptIfItHasLogged(hasLogged: Bool) throws {
    var node = SingleNode()
    _ = node.job("sync")
    let (id, session) = try start(&node, "sync")
    let grants = node.dispatch([session])
    let grant = try #require(grants.first)
    node.append(hasLogged ? [20] : [], to: grant)
    let lease = LeaseID(execution: id, token: grant.token)
    node.propose(.returnLeases, ReturnCommand(leases: [lease]).encoded())
    #expect(node.dispatch([session]).map(\.attempt) == [hasLogged ? 2 : 1])
  }

  @Test func leaseThatIsHandedBackBeforeItsStartIsGrantedAgain() throws {
    var node = SingleNode()
    _ = node.job("pay") { $0.retry = RetryPolicy(retries: 0, onLost: .fail) }
    let (id, session) = try start(&node, "pay")
    let grants = node.dispatch([session])
    let grant = try #require(grants.first)
    let report = Fail(
      execution: id.text, token: grant.token.rawValue, outcome: .interrupted, reason: "NOT_STARTED")
    node.send(.fail, FailExecutionRequest(session: session.text, fail: report))
    #expect(node.dispatch([session]).map(\.execution) == [id])
  }

  @Test(arguments: [false, true])
  func goodbyeReturnsOnlyTheLeasesThatNeverArrived(isStream: Bool) throws {
    var node = SingleNode()
    _ = node.job("pay") { $0.retry = RetryPolicy(retries: 0, onLost: .fail) }
    let (received, session) = try start(&node, "pay")
    let first = node.dispatch([session])
    _ = node.enqueue("pay")
    let unreceived = node.dispatch([session]).map(\.execution)
    try #require(first.count == 1 && unreceived.count == 1)
    let request = CloseSessionRequest(session: session.text, lastGrant: first[0].token.rawValue)
    node.send(.closeSession, request, session: isStream ? session : .none)
    #expect(node.finished(received)?.reason == "ATTEMPT_LOST")
    let again = node.dispatch([node.session("other")])
    #expect(again.map(\.execution) == unreceived)
    try node.expectSameAfterRestart()
  }

  @Test func reportedFailureIsStillRetried() throws {
    var node = SingleNode()
    _ = node.job("pay") { $0.retry = RetryPolicy(retries: 1, onLost: .fail) }
    let (id, session) = try start(&node, "pay")
    for grant in node.dispatch([session]) { node.fail(grant) }
    node.tick(after: .seconds(10))
    #expect(node.dispatch([session]).map(\.execution) == [id])
  }
}
