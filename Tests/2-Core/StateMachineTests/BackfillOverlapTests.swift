import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// A backfill costs its schedule no present run, and no present run ends a backfilled one.
@Suite struct BackfillOverlapTests {
  /// A schedule that is due every minute, and a backfill of it whose first run has been granted.
  private struct Scene {
    var node: SingleNode
    let schedule: RecordID
    let session: RecordID
    var operation = RecordID.none
    let past = Instant(seconds: 1_700_000_000)

    init(_ overlap: Schedule.Overlap, backfill policy: OverlapPolicy = .bufferAll, runs: UInt64 = 0)
      throws
    {
      (node, schedule, session) = try ScheduleTests.node {
        $0.overlap = overlap
        $0.maxRuns = runs
      }
      node.dueTime(of: schedule)
      var spec = OperationSpec(.backfill)
      spec.backfill.schedule = schedule
      (spec.backfill.start, spec.backfill.end) = (past, past + .hours(1))
      spec.backfill.overlap = policy
      node.propose(.startBackfill, StartOperationCommand(spec, Tally(complete: 60)).encoded())
      operation = try #require(node.machine.operations.running.first)
      try offer(past)
    }

    var state: ScheduleState { node.machine.schedule(schedule) ?? ScheduleState() }

    mutating func offer(_ due: Instant) throws {
      var step = OperationStepCommand(for: try #require(node.machine.operations[operation]))
      (step.dueTimes, step.scheduleVersion) = ([due], state.number)
      node.propose(.operationStep, step.encoded())
    }

    mutating func grant() throws -> Grant {
      let grants = node.dispatch([session])
      #expect(grants.count == 1)
      return try #require(grants.first)
    }
  }

  @Test(arguments: [Schedule.Overlap.skip, .bufferOne, .bufferAll, .cancelOther, .terminateOther])
  func presentDueTimeWaitsForTheBackfilledRunAndGoesNext(overlap: Schedule.Overlap) throws {
    var scene = try Scene(overlap)
    let backfilled = try scene.grant()
    #expect(!scene.node.machine.skipsForOverlap(schedule: scene.schedule))
    let due = scene.node.fire(scene.schedule)
    #expect(scene.state.live == [backfilled.execution] && scene.state.buffered.count == 1)
    #expect(scene.node.machine.liveExecution(backfilled.execution)?.cancelling == false)
    try scene.node.expectSameAfterRestart()
    scene.node.machine = try scene.node.reloaded()
    scene.node.complete(backfilled)
    try scene.offer(scene.past + .minutes(1))
    let present = try scene.grant()
    #expect(present.due == due && scene.state.fired == 1 && scene.state.skipped == 0)
    scene.node.complete(present)
    try scene.offer(scene.past + .minutes(1))
    #expect(scene.node.machine.operations[scene.operation]?.reached == 2)
  }

  @Test func presentDueTimeRunsBesideABackfillThatAllowsOverlap() throws {
    var scene = try Scene(.skip, backfill: .allow)
    scene.node.fire(scene.schedule)
    #expect(scene.state.live.count == 2 && scene.state.skipped == 0)
    #expect(scene.node.machine.skipsForOverlap(schedule: scene.schedule))
    scene.node.fire(scene.schedule)
    #expect(scene.state.skipped == 1 && scene.state.skips?.newest.on == scene.state.live[1])
  }

  /// Runs of 50 s make up the delay and lose nothing. Runs of 70 s never would, so the policy applies.
  @Test(arguments: [(Int64(50), false), (70, true)])
  func delayCostsNoRunUnlessRunsOutlastTheirPeriod(seconds: Int64, skips: Bool) throws {
    var scene = try Scene(.skip)
    var running = try scene.grant()
    scene.node.fire(scene.schedule)
    var end = scene.node.clock + .seconds(35)
    for _ in 0..<4 {
      while scene.node.dueTime(of: scene.schedule) < end { scene.node.fire(scene.schedule) }
      scene.node.tick(after: end - scene.node.clock)
      scene.node.complete(running)
      if scene.state.live.isEmpty { scene.node.fire(scene.schedule) }
      running = try scene.grant()
      end = scene.node.clock + .seconds(seconds)
    }
    #expect((scene.state.skipped > 0) == skips)
  }

  @Test func waitingDueTimesStayWithinMaxRuns() throws {
    var scene = try Scene(.skip, runs: 2)
    for _ in 0..<3 { scene.node.fire(scene.schedule) }
    #expect(scene.state.buffered.count == 2)
  }

  @Test func dueTimesThatCannotStartDoNotBlockTheSchedule() throws {
    var scene = try Scene(.skip)
    let backfilled = try scene.grant()
    for _ in 0..<3 { scene.node.fire(scene.schedule) }
    scene.node.send(.disableJob, DisableJobRequest(job: "a"))
    scene.node.complete(backfilled)
    #expect(scene.state.buffered.isEmpty && scene.state.skipped == 3)
    scene.node.send(.enableJob, EnableJobRequest(job: "a"))
    scene.node.fire(scene.schedule)
    #expect(scene.state.fired == 1)
  }

  @Test func ageOfItsDueTimeIsNeitherDelayNorTimeInTheQueue() throws {
    var scene = try Scene(.skip)
    let oldest = scene.node.machine.workStatistics().queues.flatMap(\.depths).compactMap(\.oldest)
    #expect(oldest == [scene.node.clock])
    let listed = try ExecutionListTests.pages(scene.node, ListExecutionsRequest())
    #expect(listed.flatMap(\.executions).map(\.dueTime) == [scene.past])
    let grant = try scene.grant()
    var report = EntryReport()
    report.add(try #require(scene.node.log.last), scene.node.output, scene.node.machine)
    #expect(report.startDelays.isEmpty)
    let values = grant.payloadReads.map { scene.node.store[$0] }
    #expect(try Lease(decoding: Rendering.lease(grant, values)).due?.dueTime == scene.past)
  }
}
