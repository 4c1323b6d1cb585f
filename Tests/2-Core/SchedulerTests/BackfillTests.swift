import Definitions
import Leader
import Messages
import Queries
import StateMachine
import TestKit
import Testing
import Units

@testable import Scheduler

@Suite struct BackfillTests {
  private let now = time("2026-03-01T00:00:30Z")

  /// A backfill of the 300 minutes before midnight.
  private func start(_ overlap: OverlapPolicy, spacing: TimeSpan = .zero) throws -> (
    SchedulingLeader, RecordID
  ) {
    var leader = SchedulingLeader()
    leader.schedule(.cron("* * * * *"), at: now)
    let schedule = try #require(leader.machine.allSchedules.first)
    var spec = OperationSpec(.backfill)
    spec.backfill.schedule = schedule.id
    spec.backfill.start = time("2026-02-28T19:00:00Z")
    spec.backfill.end = time("2026-03-01T00:00:00Z")
    spec.backfill.overlap = overlap
    spec.backfill.spacing = spacing
    let count =
      Scheduler.countDueTimes(
        of: schedule, from: spec.backfill.start, before: spec.backfill.end,
        zones: leader.machine.zones)?.runs ?? 0
    #expect(count == 300)
    let body = StartOperationCommand(spec, Tally(complete: count)).encoded()
    leader.apply([Command(CommandHeader(.startBackfill, principal: "test"), body: body)], at: now)
    return (leader, try #require(leader.machine.operations.running.first))
  }

  /// Makes all steps that are possible, each twice and each with the scheduler of a new leader.
  private func proceed(_ leader: inout SchedulingLeader, _ id: RecordID, at now: Instant) throws {
    while let operation = leader.machine.operations[id], operation.state == .running,
      case .dueTimes(let schedule, let maximum)? = leader.machine.nextWork(
        of: operation, now: max(now, leader.machine.time))
    {
      leader.scheduler = Scheduler()
      let command = try leader.step(of: operation, schedule, maximum: maximum)
      leader.apply([command, command], at: now)
    }
  }

  @Test func eachDueTimeOfTheRangeIsMadeUpOnce() throws {
    var (leader, id) = try start(.allow)
    try proceed(&leader, id, at: now)
    #expect(
      leader.creationRecords.map(\.due)
        == (0..<300).map { time("2026-02-28T19:00:00Z") + .minutes($0) })
    #expect(leader.creationRecords.allSatisfy { $0.origin == .backfill && $0.backfill == id })
    #expect(
      leader.machine.operations[id]?.state == .running
        && leader.machine.allSchedules.first?.fired == 0)
    for run in leader.machine.allSchedules[0].live {
      let cancel = CancelExecutionRequest(execution: run.text).encoded()
      leader.apply([Command(CommandHeader(.cancelExecution), body: cancel)], at: now)
    }
    try proceed(&leader, id, at: now)
    #expect(leader.machine.operations[id]?.state == .failed && leader.creationRecords.count == 300)
  }

  @Test(arguments: [OverlapPolicy.bufferAll, .skip])
  func liveExecutionHoldsBackTheNextOrHasItSkipped(overlap: OverlapPolicy) throws {
    var (leader, id) = try start(overlap)
    try proceed(&leader, id, at: now)
    let live = try #require(leader.machine.allSchedules.first?.live.first)
    let cancel = CancelExecutionRequest(execution: live.text).encoded()
    leader.apply([Command(CommandHeader(.cancelExecution), body: cancel)], at: now)
    try proceed(&leader, id, at: now)
    #expect(leader.creationRecords.count == (overlap == .skip ? 1 : 2))
    #expect(leader.machine.operations[id]?.state == (overlap == .skip ? .failed : .running))
  }

  @Test func rateSpacesTheExecutionsAndADeletedScheduleEndsIt() throws {
    var (leader, id) = try start(.allow, spacing: .seconds(2))
    for second in Int64(1)...10 {
      try proceed(&leader, id, at: now + .milliseconds(1_001 * second))
    }
    #expect(leader.creationRecords.count == 5)
    let delete = DeleteScheduleRequest(schedule: "work/s").encoded()
    leader.apply([Command(CommandHeader(.deleteSchedule), body: delete)], at: now)
    try proceed(&leader, id, at: now + .minutes(1))
    #expect(
      leader.machine.operations[id]?.state == .failed
        && leader.machine.operations[id]?.error?.reason == .notFound)
  }
}
