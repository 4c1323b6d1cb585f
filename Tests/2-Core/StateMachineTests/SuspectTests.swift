import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Executions and events that crash a process must not take their neighbours with them.
@Suite struct SuspectTests {
  private var node = SingleNode()

  private mutating func lose(_ session: RecordID) {
    node.propose(.sessionLost, SessionLostCommand(session: session, term: node.term).encoded())
  }

  /// Loses a new worker with everything that it is granted, and returns how many executions that is.
  @discardableResult
  private mutating func crash() -> Int {
    let session = node.session()
    let count = node.dispatch([session]).count
    lose(session)
    return count
  }

  private mutating func enqueue(_ count: Int, lostLimit: UInt32 = 3) -> [RecordID] {
    _ = node.job("j") {
      $0.retry?.lostLimit = lostLimit
      $0.timeouts = Timeouts(attempt: .hours(1))
    }
    return (0..<count).compactMap { _ in node.enqueue("j") }
  }

  @Test(arguments: [UInt32(2), 3, 10], [0, 1, 2])
  mutating func onlyTheCulpritFails(lostLimit: UInt32, earlierLosses: Int) throws {
    let good = enqueue(3, lostLimit: lostLimit)
    for _ in 0..<min(earlierLosses, Int(lostLimit) - 1) { crash() }
    let culprit = enqueue(1)[0]
    var session = node.session()
    while case let grants = node.dispatch([session]), !grants.isEmpty {
      try node.expectSameAfterRestart()
      if grants.contains(where: { $0.execution == culprit }) {
        lose(session)
        session = node.session()
      } else {
        for grant in grants { _ = node.complete(grant) }
      }
    }
    #expect(good.map { node.finished($0)?.state } == [.completed, .completed, .completed])
    #expect(node.finished(culprit)?.reason == "POISONED")
  }

  @Test mutating func oneLossDelaysNothing() {
    let granted = [4, 4, 1, 1]
    _ = enqueue(4)
    let counts = granted.map { _ in crash() }
    #expect(counts == granted)
  }

  @Test(arguments: [(UInt32(1), 1), (UInt32(3), 5)])
  mutating func culpritThatIsNeverAloneFailsToo(lostLimit: UInt32, crashes: Int) {
    let culprit = enqueue(1, lostLimit: lostLimit)[0]
    for _ in 0..<crashes {
      #expect(node.finished(culprit) == nil)
      _ = enqueue(1)
      crash()
    }
    #expect(node.finished(culprit)?.reason == "POISONED")
  }

  @Test mutating func suspectsNeitherIdleWorkersNorWaitForever() throws {
    let ids = enqueue(3)
    crash()
    crash()
    _ = enqueue(5)
    let sessions = [node.session("a"), node.session("b")]
    let first = node.dispatch(sessions)
    #expect(first.count == 7 && Set(first.filter { $0.attempt == 3 }.map(\.session)).count == 2)
    try node.continueReloaded()
    node.propose(
      .grant, GrantCommand(pairs: [.init(execution: ids[2], session: sessions[0])]).encoded())
    #expect(node.machine.liveExecution(ids[2])?.waiting?.detail.contains("one at a time") == true)
    #expect(node.machine.needsTick(at: node.clock + .minutes(5)))
    node.tick(after: .minutes(5))
    let second = node.dispatch(sessions)
    #expect(second.map(\.execution) == [ids[2]])
    try node.expectSameAfterRestart()
  }

  @Test(arguments: [true, false]) mutating func longRunsAndLongWaitsEndSuspicion(runsLong: Bool)
    throws
  {
    _ = enqueue(4)
    crash()
    let session = node.session()
    _ = node.dispatch([session])
    if runsLong { node.tick(after: .minutes(5)) }
    lose(session)
    try node.continueReloaded()
    if !runsLong { node.tick(after: .minutes(30)) }
    try node.expectSameAfterRestart()
    let granted = crash()
    #expect(granted == 4)
  }

  /// The execution with key b leaves a stale item behind the one that waits for key a.
  @Test mutating func suspectIsListedOnlyInItsOwnGroup() throws {
    _ = node.job("j") { $0.concurrency = Concurrency(limitPerKey: 1) }
    for key in ["a", "a", "b"] { _ = node.enqueue("j") { $0.concurrencyKey = key } }
    crash()
    crash()
    try node.expectSameAfterRestart()
  }

  // MARK: Deliveries

  @Test mutating func slowSuspectStopsBlockingTheOthers() throws {
    node = .consuming { $0.maxDeliveries = 2 }
    node.publish(numbered: 0..<2)
    _ = node.fetch()
    node.tick(after: .seconds(30))
    let slow = node.fetch()
    try node.continueReloaded()
    _ = extend(slow, .hours(1))
    #expect(node.shownConsumer.waiting == "SUSPECT_IN_FLIGHT")
    node.tick(after: .minutes(5))
    _ = extend(slow, .hours(1))
    let next = node.fetch()
    #expect(next.map(\.number) == [1])
  }

  @Test(arguments: [Consumer.Mode.strict, .keyed, .free], [UInt32(2), 3, 10])
  mutating func onlyTheEventThatCrashesTheReaderDies(mode: Consumer.Mode, limit: UInt32) throws {
    node = .consuming { ($0.mode, $0.maxDeliveries) = (mode, limit) }
    node.publish(numbered: 0..<6) { "k\($0 % 4)" }
    while case let batch = node.fetch(), !batch.isEmpty {
      for delivery in batch.prefix(while: { $0.number != 1 }) { node.acknowledge([delivery]) }
      node.tick(after: .seconds(30))
      try node.expectSameAfterRestart()
    }
    #expect(node.shownConsumer.acknowledged == 5 && node.deadEvents().map(\.deliveries) == [limit])
  }

  private mutating func release(_ deliveries: [Delivery]) -> Int? {
    let request = ReleaseDeliveriesRequest(consumer: "c", marks: deliveries.map(\.mark))
    return node.send(.releaseDeliveries, request).message(ReleaseDeliveriesResponse.self)?.unknown
      .count
  }

  private mutating func extend(_ deliveries: [Delivery], _ duration: TimeSpan?) -> Int? {
    let request = ExtendDeliveriesRequest(
      consumer: "c", marks: deliveries.map(\.mark), duration: duration)
    return node.send(.extendDeliveries, request).message(ExtendDeliveriesResponse.self)?.unknown
      .count
  }

  @Test mutating func releasedDeliveryDoesNotCountAndKeepsItsPlace() throws {
    node = .consuming { $0.maxDeliveries = 1 }
    node.publish(numbered: 0..<2) { _ in "k" }
    for _ in 0..<3 {
      let batch = node.fetch()
      #expect(batch.map(\.number) == [0] && batch.map(\.count) == [1])
      let unknown = [release(batch), release(batch), extend(batch, nil)]
      #expect(unknown == [0, 1, 1])
      node.acknowledge(batch)
      try node.continueReloaded()
    }
  }

  @Test mutating func extensionOnlyPostponesDeliveriesInFlight() throws {
    node = .consuming()
    node.publish(numbered: 0..<2)
    let batch = node.fetch()
    node.tick(after: .seconds(20))
    node.reject([batch[1]])
    let unknown = [extend(batch, nil), extend(batch, .seconds(1)), extend(batch, .hours(25))]
    #expect(unknown == [1, 1, nil] && batch[0].acknowledgeTimeout == .seconds(30))
    try node.continueReloaded()
    node.tick(after: .seconds(29))
    #expect(node.shownConsumer.inFlight == 1)
    node.tick(after: .seconds(1))
    let late = [extend(batch, nil), release(batch)]
    #expect(late == [2, 2])
  }
}
