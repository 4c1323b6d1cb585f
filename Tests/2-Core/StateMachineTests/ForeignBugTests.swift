import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Bugs that were seen in similar systems: docs/internals/deliberate-bugs.md.
@Suite struct ForeignBugTests {
  /// Bug 21: a leader that hung in its disk is deposed, continues, and takes everybody's leases
  /// away. Its command carries its term, so it has no effect in an entry of another term.
  @Test func bug21CommandOfADeposedLeaderHasNoEffect() throws {
    var node = SingleNode()
    _ = node.job("j")
    _ = node.enqueue("j")
    let session = node.session()
    let granted = node.dispatch([session])
    let grant = try #require(granted.first)
    node.term = Term(2)
    let before = node.machine.memoryLines
    for term in [Term(1), Term(3)] {
      node.propose(.sessionLost, SessionLostCommand(session: session, term: term).encoded())
      #expect(node.output.leaderEffects.isEmpty, "of term \(term), in an entry of term 2")
      #expect(node.machine.allSessions.map(\.id) == [session])
    }
    #expect(node.machine.memoryLines.count == before.count)
    node.complete(grant)
    #expect(node.finished(grant.execution)?.state == .completed)
    // The same command has an effect if it comes from the leader of the entry's own term.
    node.propose(.sessionLost, SessionLostCommand(session: session, term: Term(2)).encoded())
    #expect(node.machine.allSessions.isEmpty)
    // With the bug put back, the stale command has an effect.
    var broken = SingleNode()
    broken.machine.mutations = .takesDeposedLosses
    let opened = broken.session()
    broken.propose(.sessionLost, SessionLostCommand(session: opened, term: Term(7)).encoded())
    #expect(broken.machine.allSessions.isEmpty)
  }

  /// Bug 26: a reader of events gets a stream with a gap and is not told. Offsets are consecutive
  /// whatever the page size, and a reader who asks for deleted events learns where the remaining
  /// ones begin.
  @Test func bug26EventsAreConsecutiveAndReadersLearnWhatWasDeleted() throws {
    var node = SingleNode()
    for number in 1...50 {
      node.send(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "old.n\(number)")]))
    }
    node.tick(after: .hours(24 * 8))
    for number in 51...60 {
      node.send(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "new.n\(number)")]))
    }
    #expect(
      try ForeignBugTests.read(node, from: 1, pages: 7) == Array(1...node.machine.nextEvent - 1))
    node.clean()
    let first = node.machine.events.first
    #expect(first > 50)
    let page = try ForeignBugTests.page(node, from: 3, limit: 7)
    #expect(page.firstOffset == first, "whoever asked from 3 on sees that it is not there")
    #expect(page.events.first?.offset == first)
    #expect(
      try ForeignBugTests.read(node, from: 3, pages: 7) == Array(first..<node.machine.nextEvent))
    let gone = node.query(.getEvent, GetEventRequest(event: "#3"))
    #expect(gone.reason == .offsetTrimmed)
    // A restart does not give out an offset twice either.
    #expect(try node.reloaded().nextEvent == node.machine.nextEvent)
  }

  static func page(_ node: SingleNode, from: UInt64, limit: UInt32) throws -> ListEventsResponse {
    let answer = node.query(Query(.eventRange, EventRange(from: from, limit: limit).encoded()))
    return try #require(answer.message(ListEventsResponse.self))
  }

  static func read(_ node: SingleNode, from: UInt64, pages limit: UInt32) throws -> [UInt64] {
    var offsets: [UInt64] = []
    var next = from
    while true {
      let page = try page(node, from: next, limit: limit)
      guard let last = page.events.last else { return offsets }
      offsets += page.events.map(\.offset)
      next = last.offset + 1
    }
  }
}
