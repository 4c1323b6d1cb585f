import Conversion
import Messages
import ReleasedLog
import TestKit
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// The cluster's time is set back after the clocks were ahead.
@Suite struct RewindTests {
  private let error = TimeSpan.hours(720) + .microseconds(123)

  @Test func waitsKeepTheirDurationAndDatesStay() throws {
    var node = SingleNode()
    _ = node.job("a") { $0.timeouts = Timeouts(attempt: .seconds(50)) }
    let (session, start) = (node.session(), node.clock)
    let tomorrow = node.enqueue("a") { $0.notBeforeTime = start + .hours(24) }
    node.tick(after: error)
    for _ in 0..<2 { _ = node.enqueue("a") { $0.priority = 1 } }
    let grants = node.dispatch([session], credits: 2)
    try #require(grants.count == 2)
    node.fail(grants[0])
    let delayed = node.enqueue("a") { $0.delay = .seconds(20) }
    let dated = node.enqueue("a") { $0.notBeforeTime = start + .hours(1_000) }
    let ready = node.enqueue("a")
    try node.rewind(by: error)

    let waits = try [tomorrow, grants[0].execution, grants[1].execution, delayed, dated, ready].map
    {
      let live = node.machine.executions[
        try #require(node.machine.executions.slot(of: $0 ?? .none))]
      return ((live.phase == .running ? live.deadline : live.notBefore) - start).milliseconds
        / 1_000
    }
    #expect(waits == [86_400, 1, 50, 20, 3_600_000, 0])
    let started = node.dispatch([session]).map(\.execution)
    #expect(started == [ready])
  }

  @Test func aDateStaysEvenIfItWasRequestedAtAWholeMillisecond() throws {
    var node = SingleNode()
    let date = node.clock + .hours(1_000)
    _ = node.job("a")
    node.tick(after: .hours(720))
    let dated = node.enqueue("a") { $0.notBeforeTime = date }
    try node.rewind(by: .hours(720))
    let slot = try #require(node.machine.executions.slot(of: dated ?? .none))
    let start = node.machine.executions[slot].notBefore
    #expect(start == date)
  }

  @Test func scheduleContinuesAndSkipsOnlyTheTimesThatRan() throws {
    var node = SingleNode()
    _ = node.job("a")
    var schedule = Schedule(name: "s", job: "a")
    (schedule.timing, schedule.overlap) = (.cron("* * * * *"), .allow)
    node.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    let id = try #require(node.machine.allSchedules.first).id
    let first = node.dueTime(of: id)
    // The clock jumps by 20 minutes. The latest missed time runs, and then ten more.
    let missed = FireCommand(
      schedule: id, number: 1, zones: node.machine.zones.hash, due: first,
      through: first + .minutes(17),
      count: 18, next: first + .minutes(18))
    node.propose(.fire, missed.everyMinute.encoded(), after: .minutes(20))
    for _ in 0..<10 { _ = node.fire(id) }
    try node.rewind(by: node.clock - first + .seconds(1))
    let next = NextDue(schedule: id, number: 1, decided: node.clock, next: first)
    node.propose(
      .setNextDue, NextDueCommand(zones: node.machine.zones.hash, items: [next]).encoded())
    for _ in 0..<30 { _ = node.fire(id) }

    let times = node.machine.executions.sortedSlots().map { node.machine.executions[$0].due }
    #expect(times.sorted() == (0..<30).map { first + .minutes($0) })
    #expect(node.machine.schedule(id)?.skips?.newest.reason == .alreadyRan)
  }

  @Test func rateLimitsKeysAndThrottlesEndOnTime() throws {
    var node = SingleNode.deduplicating(.throttle) {
      $0.rate = RateLimit(permits: 1, period: .minutes(1))
    }
    let session = node.session()
    node.tick(after: error)
    for key in 0..<2 { node.send(.enqueue, SingleNode.keyed("1", key: key), key: "k\(key)") }
    var started = [node.dispatch([session]).count]
    try node.rewind(by: error)
    started.append(node.dispatch([session]).count)
    #expect(node.records(.throttleWindow).count == 2)
    node.tick(after: .seconds(61))
    started.append(node.dispatch([session]).count)
    #expect(started == [1, 0, 1])
    #expect(node.records(.throttleWindow).isEmpty && node.machine.idempotency.count == 2)
    node.tick(after: .hours(25))
    #expect(node.machine.idempotency.count == 0)
  }

  @Test func waitingNotificationIsSent() throws {
    var node = SingleNode.notifying()
    node.tick(after: error)
    node.runOnce(succeeds: false)
    try node.rewind(by: error)
    node.idle(for: .seconds(4))
    #expect(node.deliverMessages().count == 1)
  }

  @Test func searchesAndRetentionTreatFutureHistoryAsOlder() throws {
    var node = SingleNode.retaining(Retention(completed: Retention.Rule(count: 2)))
    func ends() -> [Instant] {
      node.records(.finished).compactMap { FinishedExecution($0.value)?.ended }
    }
    _ = node.session()
    node.tick(after: error)
    for _ in 0..<2 { node.runOnce(succeeds: true) }
    try node.rewind(by: error)
    let offset = node.machine.events.next
    let seek = Query(.eventOffsets, EventSeekRequest([node.clock + .microseconds(1)]).encoded())
    for _ in 0..<2 { node.runOnce(succeeds: true) }
    #expect(EventSeekRequest.offsets(node.commandBody(node.machine.begin(seek)) ?? []) == [offset])
    let list = node.query(
      .listExecutions, ListExecutionsRequest(filter: "create_time <= \"\(node.clock)\""))
    #expect(list.message(ListExecutionsResponse.self)?.executions.count == 2)
    node.clean()
    #expect(ends().map { $0 <= node.clock } == [true, true])
    node.set(events: Retention.Rule(age: .hours(1)))
    node.tick(after: .hours(2))
    node.clean()
    #expect(node.machine.events.first > offset)
  }

  /// Together, these logs contain every kind of record.
  @Test(
    arguments: Sample.fixed(
      oneIn: 8, of: RecordedLogs.names(of: "0.4.0").filter { !$0.contains("requests") }))
  func memoryMatchesTheRecordsAfterARewindOfAnOldState(name: String) throws {
    let entries = try RecordedLogs.read(name).entries
    var node = SingleNode(wantsAnswers: false)
    var converter = Converter(StateMachine())
    for (number, entry) in entries.enumerated() {
      node.output.removeAll()
      converter.apply(index: entry.index, term: entry.term, batch: entry.batch, into: &node.output)
      for change in node.output.changes { node.store[change.key] = change.value }
      guard (number + 1) % (entries.count / 6) == 0 else { continue }
      var copy = node
      copy.machine = converter.machine
      (copy.clock, copy.term) = (copy.machine.time, copy.machine.term)
      copy.propose(.raiseVersion, RaiseVersionCommand(StateMachine.newestVersion).encoded())
      try copy.rewind(by: number % 2 == 0 ? error : .seconds(2))
      var restarted = copy
      restarted.machine = try copy.reloaded()
      for wait in [TimeSpan.seconds(1), .minutes(2), .hours(30)] {
        copy.tick(after: wait)
        restarted.tick(after: wait)
      }
      #expect(copy.machine.digest == restarted.machine.digest, "after entry \(number)")
    }
  }
}

extension SingleNode {
  mutating func rewind(by distance: TimeSpan) throws {
    let target = clock - distance
    let query = machine.begin(Query(.earlyRuns, ConfirmTimeCommand(rewindingTo: target).encoded()))
    propose(.confirmTime, commandBody(query) ?? [])
    #expect(machine.time == target)
    clock = target
    let difference = try reloaded().memoryLines.difference(from: machine.memoryLines)
    #expect(difference.isEmpty, "\(Array(difference))")
  }
}
