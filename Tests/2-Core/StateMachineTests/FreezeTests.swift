import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

extension SingleNode {
  @discardableResult
  fileprivate mutating func freeze(
    _ scope: FreezeRequest.Scope = .unspecified, for duration: TimeSpan? = nil
  ) -> String {
    let request = FreezeRequest(
      scope: scope, note: "new array", untilTime: duration.map { clock + $0 })
    return send(.freeze, request).message(FreezeRecord.self)?.id ?? "refused"
  }

  fileprivate func freezes(ended: Bool = false, by who: String = "ann") -> [FreezeRecord] {
    query(.listFreezes, ListFreezesRequest(pageSize: 1_000, includeEnded: ended), by: who)
      .message(ListFreezesResponse.self)?.freezes ?? []
  }
}

/// Freezes as commands, and what they do to executions. `SchedulerTests` has due times.
@Suite struct FreezeTests {
  @Test func nothingStartsUntilTheLastFreezeHasEnded() throws {
    var node = SingleNode()
    _ = node.job("a")
    let session = node.session()
    _ = node.enqueue("a")
    let running = try #require(node.dispatch([session]).first)
    let waiting = try node.newExecution("a")
    let planned = node.machine.readyWork(for: [FreeSession(session: session, credits: 1)])
    let end = node.clock + .hours(2)
    let long = node.freeze(for: .hours(2))
    node.freeze(.queues, for: .hours(1))
    node.propose(.grant, GrantCommand(pairs: planned).encoded())
    #expect(planned.count == 1 && node.grants.isEmpty && node.complete(running).isSuccess)
    _ = node.enqueue("a") { $0.queue = "later" }
    #expect(
      node.machine.liveExecution(waiting)?.waiting
        == Waiting(
          reason: .frozen, detail: "frozen by ann until \(end): new array", on: [long],
          untilTime: end))

    node.tick(after: .hours(1))
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    node.machine = try node.reloaded()
    #expect(node.dispatch([session]).isEmpty && node.freezes().map(\.id) == [long])
    #expect(node.machine.soonestWakeUp == end && node.machine.needsTick(at: end))
    #expect(!node.machine.needsTick(at: end - .microseconds(1)))
    node.tick(after: .hours(5))
    #expect(node.dispatch([session]).count == 2 && node.machine.freezesInForce.isEmpty)
    #expect(node.freezes(ended: true).last.map { $0.endTime == end && $0.endedBy == "" } == true)
  }

  @Test func freezeOfSchedulesLetsExecutionsStart() {
    var node = SingleNode()
    _ = node.job("a")
    node.freeze(.schedules)
    _ = node.enqueue("a")
    #expect(node.dispatch([node.session()]).count == 1)
  }

  @Test func badRequestsAndDryRunsChangeNothing() {
    var node = SingleNode.withTwoTeams()
    for (request, field) in [
      (FreezeRequest(untilTime: node.clock), "until_time"),
      (FreezeRequest(untilTime: node.clock + .hours(24 * 367)), "until_time"),
      (FreezeRequest(note: String(repeating: "x", count: 1_025)), "note"),
      (FreezeRequest(scope: .unrecognized(9)), "scope"),
      (FreezeRequest(scope: .queues, filter: "module = a"), "filter"),
    ] {
      #expect(node.send(.freeze, request).failure?.violations.first?.field == field)
    }
    let dry = node.send(.freeze, FreezeRequest(scope: .schedules, validateOnly: true))
    #expect(dry.message(FreezeRecord.self)?.touches == 2 && node.output.changes.isEmpty)
    #expect(node.send(.unfreeze, UnfreezeRequest(freeze: RecordID(9).text)).reason == .notFound)
    #expect(node.freezes(ended: true).isEmpty)
  }

  @Test func numberOfFreezesIsBounded() throws {
    var node = SingleNode()
    let first = node.freeze()
    for _ in 0..<120 { node.send(.unfreeze, UnfreezeRequest(freeze: node.freeze())) }
    let ended = node.send(.unfreeze, UnfreezeRequest(freeze: first))
    #expect(node.send(.unfreeze, UnfreezeRequest(freeze: first), principal: "bob") == ended)
    #expect(node.freezes(ended: true).count == 100 && node.freezes(ended: true).last?.id == first)
    let ids = (0..<16).map { _ in node.freeze() }
    #expect(node.send(.freeze, FreezeRequest()) == .refused(.quota(.freeze, count: 16)))
    #expect(node.freezes().map(\.id) == ids.reversed())
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test(arguments: SingleNode.narrowings)
  func narrowedOperatorSeesFreezesAndMakesNone(narrowing: Binding) {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, narrowing)
    #expect(node.send(.freeze, FreezeRequest(), principal: "bob").reason == .permissionDenied)
    let id = node.freeze()
    #expect(node.audited.map(\.subject) == ["scope=everything"])
    #expect(node.freezes(by: "bob").map(\.id) == [id])
    let unfreeze = UnfreezeRequest(freeze: id)
    #expect(node.send(.unfreeze, unfreeze, principal: "bob").reason == .permissionDenied)
    node.send(.unfreeze, unfreeze)
    let events = node.query(.listEvents, ListEventsRequest(name: "freeze.*"), by: "bob")
    #expect(
      events.message(ListEventsResponse.self)?.events.map(\.name).sorted()
        == ["freeze.ended", "freeze.started"])
  }
}
