import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// What metrics read from the state and from an entry.
@Suite struct WorkStatisticsTests {
  /// Whatever the limits leave out, no execution is lost or counted twice, and the oldest one shows.
  @Test(arguments: [(100, 10_000), (1, 10_000), (100, 0), (0, 0)])
  func figuresAgreeWithTheExecutions(queues: Int, pairs: Int) {
    var limits = WorkStatistics.Limits()
    (limits.queues, limits.pairs) = (queues, pairs)
    var (maxWaiting, ends) = (0, 0)
    for seed in 1...4 {
      var random = SeededGenerator(seed: UInt64(seed) &+ 9_500)
      var node = SingleNode(seed: UInt64(seed))
      var model = RandomTests.Model()
      var report = EntryReport()
      for _ in 1...100 {
        let before = node.log.count
        switch random.below(3) {
        case 0: AdmissionTests.step(&node, &random)
        case 1: ReadyTests.step(&node, &model, &random)
        default: RandomTests.step(&node, &model, &random)
        }
        if node.log.count > before { model.update(with: node.output) }
        let machine = node.machine
        let statistics = machine.workStatistics(limits)
        let live = machine.executions.sortedSlots().map { machine.executions[$0] }
        let depths = statistics.queues.flatMap(\.depths)
        let waiting = depths.map(\.count).reduce(0, +)
        #expect(statistics.queues.count <= queues + 1)
        #expect(waiting == live.count { $0.phase == .waiting })
        #expect(
          statistics.queues.map(\.running).reduce(0, +) == live.count { $0.phase == .running })
        #expect(statistics.slots.busy == live.count { $0.phase == .running })
        #expect(depths.compactMap(\.oldest).min() == live.filter(\.isReady).map(\.due).min())
        maxWaiting = max(maxWaiting, waiting)
        guard queues == 100, pairs > 0 else { continue }
        for queue in statistics.queues {
          let expected = QueueDepthTests.expected(machine, queue.name ?? "").mapValues {
            Int($0.count)
          }
          #expect(
            Dictionary(uniqueKeysWithValues: queue.depths.map { ($0.reason, $0.count) }) == expected
          )
        }
      }
      var again = SingleNode()
      for entry in node.log {
        again.apply(entry: entry)
        report.add(entry, again.output, again.machine)
      }
      for state in ExecutionState.allCases where state.isTerminal {
        #expect(report.ends.count { $0.state == state } == again.machine.counts.ended(state))
      }
      ends += report.ends.count
    }
    #expect(maxWaiting > 3 && ends > 0)
  }

  @Test func deepestQueuesAreNamed() {
    var node = SingleNode()
    for (queue, depth) in [("a", 1), ("b", 3), ("c", 2), ("d", 1)] {
      _ = node.job(queue) { $0.queue = queue }
      for _ in 0..<depth { _ = node.enqueue(queue) }
    }
    var limits = WorkStatistics.Limits()
    (limits.queues, limits.pairs) = (2, 1)
    let lines = node.machine.workStatistics(limits).queues.flatMap { queue in
      queue.depths.map { "\(queue.name ?? "rest") \($0.reason) \($0.count)" }
    }
    #expect(lines == ["b NO_WORKER 3", "c UNCLASSIFIED 2", "rest UNCLASSIFIED 2"])
  }

  @Test func lateAndMissedDueTimesAreReportedAndVoidCommandsAreNot() throws {
    var (node, id, session) = try ScheduleTests.node { $0.overlap = .allow }
    let due = node.dueTime(of: id)
    let number = try #require(node.machine.schedule(id)).number
    var report = EntryReport()
    func note() { report.add(node.log[node.log.count - 1], node.output, node.machine) }
    func fire(_ due: Instant, count: Int64, number: UInt64, late: TimeSpan) {
      let command = FireCommand(
        schedule: id, number: number, zones: node.machine.zones.hash, due: due,
        through: due + .minutes(count - 1), count: UInt64(count), next: due + .minutes(count))
      node.propose(.fire, command.everyMinute.encoded(), after: due + late - node.clock)
      note()
    }
    #expect(node.machine.workStatistics().nextDue == due)
    fire(due, count: 1, number: number + 1, late: .seconds(1))
    fire(due, count: 1, number: number, late: .seconds(2))
    node.dispatch([session])
    note()
    fire(due + .minutes(1), count: 5, number: number, late: .minutes(10))
    #expect(report.lateness == [.seconds(2), .minutes(10)])
    #expect(report.startDelays == [.milliseconds(2_001)])
    #expect(report.missed == 5)
    #expect(node.machine.workStatistics().nextDue == due + .minutes(6))
    node.send(.pauseSchedule, PauseScheduleRequest(schedule: "a/s"))
    #expect(node.machine.workStatistics().nextDue == nil)
  }
}
