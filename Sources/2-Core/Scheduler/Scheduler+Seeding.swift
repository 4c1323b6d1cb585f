import Definitions
package import Queries
package import StateMachine
import Units

/// Reads the runs and skips from before machine version 13, to give their times a state.
extension Scheduler {
  private static let runsPerStep = 200
  private static let schedulesPerStep = 20

  /// Plans the next step of `TimeSeeding`, whose result is a `SeedTimesCommand`. Returns nil if the
  /// seeding is complete.
  package mutating func seedingStep(of machine: StateMachine) -> QueryStep? {
    guard let seeding = machine.schedules.times.seeding else { return nil }
    var command = SeedTimesCommand(from: seeding)
    guard let first = seeding.job else { return skips(for: command, seeding, machine) }
    let jobs = machine.jobs.order.lazy.map { machine.jobs[job: $0] }
    let later = jobs[jobs.lowerBound { $0.id < first }...].prefix { $0.id < seeding.end }
    guard let job = later.first(where: { !$0.schedules.isEmpty })?.id else {
      command.next?.job = nil
      return .answer(command.encoded())
    }
    let below = job == first ? seeding.execution : seeding.end
    let keys = Keys.Range(
      lower: Keys.key(.creation, job.rawValue, 0),
      upper: Keys.key(.creation, job.rawValue, below.rawValue))
    return .read(
      [.scan(keys, reversed: true, limit: Self.runsPerStep, bytes: 64 << 20)],
      QueryRun { [command] found in
        var command = command
        let oldest =
          found[0].count < Self.runsPerStep ? nil : found[0].last.flatMap { Keys.secondID($0.key) }
        command.next?.job = oldest == nil ? RecordID(job.rawValue + 1) : job
        command.next?.execution = oldest ?? seeding.end
        return Self.addingRuns(found[0], of: job, to: command)
      })
  }

  private static func addingRuns(
    _ records: [StoreRecord], of job: RecordID, to command: SeedTimesCommand
  )
    -> QueryStep
  {
    let runs = records.compactMap { record -> (id: RecordID, creation: NewExecutionRecord)? in
      guard let id = Keys.secondID(record.key),
        let creation = NewExecutionRecord(job: job, id: id, record.value),
        creation.origin != .child,
        creation.firstCause.schedule != .none, creation.firstCause.standsFor > 0
      else { return nil }
      return (id, creation)
    }
    guard !runs.isEmpty else { return .answer(command.encoded()) }
    let reads = runs.flatMap {
      [StoreRead.get(Keys.key(.live, $0.id)), .get(Keys.key(.finished, $0.id))]
    }
    return .read(
      reads,
      QueryRun { found in
        var command = command
        for (index, run) in runs.enumerated() {
          let end = found[2 * index + 1].first.flatMap { FinishedExecution($0.value) }?.state
          // Retention may have deleted the run in the meantime.
          if end != nil || !found[2 * index].isEmpty {
            command.runs.append(.init(run.id, run.creation, end: end))
          }
        }
        return .answer(command.encoded())
      })
  }

  private mutating func skips(
    for planned: SeedTimesCommand, _ seeding: TimeSeeding, _ machine: StateMachine
  ) -> QueryStep {
    let (start, end) = (
      machine.schedules.lowerBound(seeding.schedule), machine.schedules.lowerBound(seeding.end)
    )
    let schedules = (min(start, end)..<end).prefix(Self.schedulesPerStep).map {
      machine.schedules[$0]
    }
    var command = planned
    if start + schedules.count < end {
      command.next?.schedule = machine.schedules[start + schedules.count].id
    } else {
      command.next = nil
    }
    let skipping = schedules.filter { $0.skips != nil }
    guard !skipping.isEmpty else { return .answer(command.encoded()) }
    calendar.setZones(machine.zones)
    for schedule in skipping { _ = calendar.zone(schedule.zone) }
    let backfills = skipping.map { machine.backfillsThatMakeUp(for: $0.id) }
    return .read(
      skipping.compactMap { $0.skips?.read(of: $0.id) },
      QueryRun { [command, calendar] found in
        var (command, calendar) = (command, calendar)
        for (index, schedule) in skipping.enumerated() {
          let ranges = schedule.skips?.ranges(found[index])?.map(\.range) ?? []
          // The runs of a backfill may have been deleted, so the times that it has covered are unknown.
          for range in ranges where !backfills[index].contains(where: range.isMadeUp) {
            let first = calendar.next(of: schedule, after: range.first - .microseconds(1))
            let (pieces, _) = calendar.pieces(
              of: schedule, from: first, before: range.last.justAfter)
            // After an edit, today's definition no longer tells which times were skipped.
            let count = pieces.reduce(0) { $0 + $1.times.count }
            guard range.count == 0 || first == range.first && count == range.count else { continue }
            command.skips.append(.init(of: schedule.id, reason: range.reason, pieces: pieces))
          }
        }
        return .answer(command.encoded())
      })
  }
}
