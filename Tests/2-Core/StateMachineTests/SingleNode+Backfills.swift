import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Does for the backfills of the first schedule what `Services` and a leader do.
extension SingleNode {
  /// The scheduled time of a backfill's run, counted from 0.
  static func day(_ number: Int) -> Instant {
    Instant(seconds: 1_700_000_000) + .hours(24 * Int64(number))
  }

  /// With a worker, and the job `a`, which has a schedule and notifies of its first failure.
  static func backfilling(
    version: UInt32 = StateMachine.newestVersion, pausesOnFailure: Bool = false,
    _ change: (inout Job) -> Void = { _ in }
  ) -> SingleNode {
    var node = SingleNode.notifying(version: version)
    var job = Job(name: "a", handler: "run")
    (job.notify, job.retry) = (NotifyPolicy(to: [ops]), RetryPolicy(retries: 0))
    change(&job)
    #expect(node.send(.updateJob, UpdateJobRequest(job: job)).failure == nil)
    var schedule = Schedule(name: "s", job: "a")
    (schedule.timing, schedule.pauseOnFailure) = (.cron("0 3 * * *"), pausesOnFailure)
    #expect(node.send(.createSchedule, CreateScheduleRequest(schedule: schedule)).failure == nil)
    return node
  }

  mutating func backfill(days: Int, _ overlap: OverlapPolicy = .bufferAll, stops: Bool = false)
    throws -> RecordID
  {
    var spec = OperationSpec(.backfill)
    (spec.backfill.schedule, spec.backfill.overlap) = (machine.allSchedules[0].id, overlap)
    (spec.backfill.start, spec.backfill.end) = (Self.day(0), Self.day(days))
    spec.backfill.stopsOnFailure = stops
    propose(.startBackfill, StartOperationCommand(spec, Tally(complete: UInt64(days))).encoded())
    let id = try #require(machine.operations.running.last)
    try advanceBackfill(id)
    return id
  }

  /// Makes all possible steps, on a machine that is loaded from the store as a new leader's would be.
  @discardableResult
  mutating func advanceBackfill(_ id: RecordID) throws -> Operation {
    try continueReloaded()
    for _ in 0..<10 {
      guard let operation = machine.operations[id], operation.state == .running,
        case .dueTimes(let schedule, let maximum)? = machine.nextWork(of: operation, now: clock)
      else { break }
      var step = OperationStepCommand(for: operation)
      if let schedule {
        let left = (0..<Int(operation.tally.count)).map(Self.day).filter { $0 > operation.lastDue }
        (step.dueTimes, step.isFinal) = (Array(left.prefix(maximum)), left.count <= maximum)
        step.scheduleVersion = schedule.number
      }
      propose(.operationStep, step.encoded())
    }
    return try proceed(id, steps: 0)
  }

  /// Runs whatever can run, until nothing is left. The runs of the days in `failing` fail.
  @discardableResult
  mutating func runBackfill(_ id: RecordID, failing: [Int] = []) throws -> Operation {
    while case let grants = startAll(), !grants.isEmpty {
      for grant in grants {
        let due = try flowLease(grant).due?.dueTime
        if failing.contains(where: { Self.day($0) == due }) { fail(grant) } else { complete(grant) }
      }
      try advanceBackfill(id)
    }
    return try advanceBackfill(id)
  }
}
