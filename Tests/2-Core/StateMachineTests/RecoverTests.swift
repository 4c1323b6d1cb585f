import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// A state that continues at a later index of the log, as after a restore or a recovery.
@Suite struct RecoverTests {
  static let index = LogIndex(14_000_000_000_000)

  /// Does some work, jumps to a later index, and applies the entry that records the jump.
  static func recovered(holds: Bool) throws -> SingleNode {
    var node = SingleNode()
    _ = node.job("a")
    _ = node.enqueue("a")
    for number: UInt64 in 1...3 {
      let record = MemberRecord(node: NodeID(number), name: "n\(number)", address: "x:\(number)")
      node.apply([Command(CommandHeader(.setMember), body: MemberCommand(record).encoded())])
    }
    node.machine.continueLog(at: index, Term(9))
    node.term = Term(9)
    let command = RecoverCommand(
      .restore, from: ClusterID(high: 4, low: 5), index: LogIndex(77), term: Term(1),
      member: MemberRecord(node: NodeID(4), name: "n4", address: "x:4"),
      done: Instant(seconds: 5), note: "why", holds: holds)
    #expect(RecoverCommand(command.encoded()[...]) == command)
    #expect(RecoverCommand(command.encoded().dropLast()) == nil)
    node.apply([Command(CommandHeader(.recover), body: command.encoded())])
    return node
  }

  @Test func recoveredStateHasHigherIDsAndOneMember() throws {
    var node = try RecoverTests.recovered(holds: false)
    #expect(node.machine.index == RecoverTests.index.next())
    #expect(node.machine.allMembers.map(\.node) == [NodeID(4)])
    let before = node.machine.totals.events
    #expect(before < 20, "the gap's offsets are nobody's: \(before)")
    let id = try node.newExecution("a")
    #expect(id.index > RecoverTests.index)
    #expect(node.machine.nextEvent > RecoverTests.index.rawValue)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    #expect(node.machine.heldSince == nil)
  }

  @Test func digestDependsOnWhereARecoveredStateContinues() {
    var one = SingleNode()
    _ = one.job("a")
    var other = one
    one.machine.continueLog(at: LogIndex(500), Term(2))
    other.machine.continueLog(at: LogIndex(501), Term(2))
    #expect(one.machine.digest != other.machine.digest)
  }

  @Test func retentionSkipsTheGapAtOnce() throws {
    var node = try RecoverTests.recovered(holds: false)
    node.tick(after: .hours(24 * 8))
    node.send(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "new.one")]))
    let commands = node.clean()
    #expect(commands < 10)
    #expect(KeepingTests.count(node, [.event]) == 1)
    #expect(node.machine.firstEvent == node.machine.nextEvent - 1)
    #expect(node.machine.events.gaps.isEmpty)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func trimmingStopsAtItsBoundOnBothSidesOfAGap() {
    var events = EventState()
    events.next = 11
    events.skip(to: 1_000)
    events.next = 1_010
    #expect(events.published == 20)
    #expect(events.trim(below: 1_005, maximum: 8) == [1..<9])
    #expect(events.trim(below: 1_005, maximum: 4) == [9..<11, 1_000..<1_002])
    #expect(events.trim(below: 1_005, maximum: 100) == [1_002..<1_005])
    #expect(events.first == 1_005 && events.gaps.isEmpty && events.published == 20)
  }

  @Test(arguments: [false, true])
  func aReleaseStartsNothingThatMayHaveRunUnlessItCanBeRepeated(repeats: Bool) throws {
    var node = SingleNode()
    _ = node.job("once") { $0.retry = RetryPolicy(retries: 0, onLost: .fail) }
    _ = node.job("again")
    let doubtful = try node.newExecution("once")
    var safe = [
      try node.newExecution("again"), try node.newExecution("once") { $0.delay = .hours(2) },
    ]
    let recover = RecoverCommand(
      .restore, from: ClusterID(high: 4, low: 5), index: LogIndex(77), term: Term(1),
      member: MemberRecord(node: NodeID(4), name: "n4", address: "x:4"), done: .epoch, note: "",
      holds: true)
    node.apply([Command(CommandHeader(.recover), body: recover.encoded())])
    node.tick(after: .hours(1))
    safe.append(try node.newExecution("once"))
    #expect(node.send(.release, ReleaseRequest(rerunRunning: true, repeatRuns: repeats)).isSuccess)
    #expect(try node.reloaded().restore == node.machine.restore)
    node.tick(after: .hours(2))
    let started = node.dispatch([node.session()]).map(\.execution)
    #expect(Set(started) == Set(safe + (repeats ? [doubtful] : [])))
    #expect(node.finished(doubtful)?.reason == (repeats ? nil : "MAY_HAVE_RUN"))
    #expect(node.machine.totals.deadLetters == (repeats ? 0 : 1))
  }

  @Test(arguments: [false, true])
  func aReleaseDoesNotWaitForAWorkerThatHasNotReturned(isQuick: Bool) throws {
    var node = SingleNode()
    _ = node.job("once") {
      $0.retry = RetryPolicy(retries: 0, onLost: .fail)
      $0.timeouts = Timeouts(attempt: .hours(9), withoutContact: .hours(1))
    }
    let (id, session) = (try node.newExecution("once"), node.session())
    #expect(node.dispatch([session]).count == 1)
    let recover = RecoverCommand(
      .restore, from: ClusterID(high: 4, low: 5), index: LogIndex(77), term: Term(1),
      member: MemberRecord(node: NodeID(4), name: "n4", address: "x:4"), done: .epoch, note: "",
      holds: true)
    node.apply([Command(CommandHeader(.recover), body: recover.encoded())])
    let lost = SessionLostCommand(session: session, term: node.term).encoded()
    if !isQuick { _ = node.propose(.sessionLost, lost, after: .seconds(15)) }
    #expect(node.finished(id) == nil)
    #expect(node.send(.release, ReleaseRequest(rerunRunning: true)).isSuccess)
    if isQuick { _ = node.propose(.sessionLost, lost, after: .seconds(15)) }
    #expect(node.finished(id)?.reason == "ATTEMPT_LOST")
  }

  @Test func heldClusterGrantsNothingUntilReleased() throws {
    var node = try RecoverTests.recovered(holds: true)
    let session = node.session()
    #expect(node.dispatch([session]).isEmpty)
    let waiting = try node.newExecution("a")
    let grant = GrantCommand(pairs: [.init(execution: waiting, session: session)])
    node.apply([Command(CommandHeader(.grant), body: grant.encoded())])
    #expect(node.machine.leases(of: session).isEmpty)
    #expect(try node.reloaded().heldSince == node.machine.heldSince)
    let unsaid = node.send(.release, ReleaseRequest())
    #expect(unsaid.reason == .fieldInvalid)
    #expect(node.send(.release, ReleaseRequest(rerunRunning: true)).isSuccess)
    #expect(node.dispatch([session]).count == 2)
    #expect(node.send(.release, ReleaseRequest(rerunRunning: true)).isSuccess)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }
}
