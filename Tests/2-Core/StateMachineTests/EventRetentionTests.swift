import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Retention of events, audit events and figures.
@Suite struct EventRetentionTests {
  private func publish(_ count: Int, _ node: inout SingleNode) {
    let events = Array(repeating: EventDraft(name: "x.y"), count: count)
    #expect(node.send(.publishEvents, PublishEventsRequest(events: events)).isSuccess)
  }

  /// Exactly the entries that have events have an index record.
  private func checkIndex(_ node: SingleNode) throws {
    let entries = Set(node.records(.event).compactMap { EventReads.event($0)?.id.index.rawValue })
    #expect(node.records(.eventIndex).compactMap { Keys.number($0.key) } == entries.sorted())
    try node.checkLedger()
  }

  @Test func countKeepsTheNewestAcrossAGap() throws {
    var node = try RecoverTests.recovered(holds: false)
    for count in [499, 1, 700, 30] { publish(count, &node) }
    node.set(events: .init(count: 40))
    #expect(node.clean() > 3)
    #expect(node.records(.event).count == 40)
    #expect(node.machine.firstEvent == node.machine.nextEvent - 40)
    try checkIndex(node)
  }

  @Test func bytesIncludeEventsFromBeforeTheBound() throws {
    var node = SingleNode.retaining()
    for _ in 0..<3 { publish(900, &node) }
    for bound in [110_000, 20_000, 20_000] {
      node.set(events: .init(bytes: UInt64(bound)))
      publish(100, &node)
      let all = node.records(.event).map(\.value.count)
      node.clean()
      let kept = node.records(.event).map(\.value.count)
      let size = kept.reduce(0, +)
      #expect(size <= bound && node.machine.ledger.eventBytes == size)
      #expect(kept == all || size + all[all.count - kept.count - 1] > bound)
      try checkIndex(node)
    }
    #expect(node.machine.firstEvent > 2_000)
  }

  @Test func ageLeavesNoEventAuditEventOrMinute() throws {
    var node = SingleNode.withTwoTeams()
    node.job("a", retention: Retention(keepLast: 0))
    for _ in 0..<2 {
      try node.run("a", .cancelled)
      node.tick(after: .minutes(2))
    }
    let kinds: [Keys.Kind] = [.event, .eventIndex, .correlation, .audit, .outcomes, .finished]
    #expect(kinds.allSatisfy { !node.records($0).isEmpty })
    node.clock = node.clock + .hours(24 * 91)
    node.clean()
    #expect(kinds.filter { !node.records($0).isEmpty } == [])
    #expect(node.clean() == 0)
  }
}
