import Messages
import Testing
import Units

@testable import Leader
@testable import StateMachine

@Suite struct TimerHeapTests {
  @Test(arguments: 0..<50) func walkVisitsTimersInOrder(seed: UInt64) {
    var random = SeededGenerator(seed: seed)
    var heap = TimerHeap()
    for number in 0..<(seed * 7) {
      heap.insert(Instant(seconds: Int64(random.next() % 20)), RecordID(number), Int32(number))
    }
    for _ in 0..<(seed % 5) where !heap.isEmpty { heap.removeFirst() }
    let sorted = heap.items.filter { $0.when <= Instant(seconds: 12) }.sorted(by: <)
    for maximum in [1, 3, 1_000] {
      var found: [TimerHeap.Item] = []
      heap.walk(to: Instant(seconds: 12)) {
        found.append($0)
        return found.count < maximum
      }
      #expect(found == Array(sorted.prefix(maximum)))
    }
  }

  @Test(arguments: [false, true]) func burstLeavesNoMemoryBehind(rebuilds: Bool) {
    var heap = TimerHeap()
    let count = 20_000
    for number in 1...count {
      heap.insert(Instant(seconds: Int64(number)), RecordID(UInt64(number)), Int32(number))
    }
    #expect(heap.items.chunkCounts.count > 3)
    if rebuilds {
      heap.rebuild { Int($0.slot) > count - 10 }
    } else {
      while heap.items.count > 10 { heap.removeFirst() }
    }
    #expect(heap.items.map(\.slot).sorted() == (count - 9...count).map { Int32($0) })
    #expect(heap.items.chunkCounts == [10])
  }

  /// Timers that have fired stay in the heap for a while, and must not hide the others.
  @Test func thousandsOfSchedulesDueAtOnceFireInAFewSteps() {
    var node = SingleNode()
    _ = node.job("one") { $0.schedule = "" }
    let count = 6_000
    let due = node.clock + .seconds(60)
    for number in 0..<count {
      var schedule = Schedule(name: "s\(number)", job: "one", timing: .atTime(due))
      schedule.overlap = .allow
      node.send(
        .createSchedule, CreateScheduleRequest(schedule: schedule), after: .microseconds(100))
    }
    while node.machine.hasUncomputedSchedules {
      let items = node.machine.uncomputedSchedules().map {
        NextDue(schedule: $0.id, number: $0.number, decided: $0.decided, next: due)
      }
      node.propose(
        .setNextDue, NextDueCommand(zones: node.machine.zones.hash, items: items).encoded())
    }
    node.tick(after: .seconds(60))
    var steps = 0
    while steps < 100 {
      let found = node.machine.dueSchedules(at: node.clock, limit: 1_000)
      if found.isEmpty { break }
      node.apply(
        found.map {
          let fire = FireCommand(
            schedule: $0.id, number: $0.number, zones: node.machine.zones.hash, due: due,
            through: due, count: 1, madeUp: [], next: .distantFuture)
          return Command(CommandHeader(.fire), body: fire.encoded())
        })
      steps += 1
    }
    #expect(steps == count / 1_000)
    #expect(node.machine.schedules.schedules.allSatisfy { $0.fired == 1 })
  }
}
