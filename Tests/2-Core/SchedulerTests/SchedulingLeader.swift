import Cron
import Definitions
import Leader
import Messages
import Queries
import StateMachine
import TestKit
import Units

@testable import Scheduler

/// A leader without a cluster: the commands of its scheduler are applied at once.
struct SchedulingLeader {
  var machine = StateMachine()
  var scheduler = Scheduler()
  var output = ApplyOutput()
  /// The fire commands that were applied.
  var fireCommands: [FireCommand] = []
  var events: [(name: String, body: Bytes)] = []

  init(at text: String = "2026-03-01T00:00:00Z") {
    let raise = RaiseVersionCommand(StateMachine.newestVersion).encoded()
    apply([Command(CommandHeader(.raiseVersion), body: raise)], at: time(text))
    let job = CreateJobRequest(job: Job(name: "work", handler: "run")).encoded()
    apply([Command(CommandHeader(.createJob, principal: "test"), body: job)], at: time(text))
  }

  /// Installs zone data with the test's own zones.
  mutating func installZones(_ zones: [(name: String, tzif: Bytes)], at now: Instant) throws {
    let bundle = try ZoneBundle(release: "test", zones: zones)
    let command = ZonesCommand(bundle: bundle.encoded, replaces: machine.zones.hash)
    apply([Command(CommandHeader(.setZones), body: command.encoded())], at: now)
  }

  mutating func schedule(
    _ timing: Schedule.Timing, at now: Instant, _ change: (inout Schedule) -> Void = { _ in }
  ) {
    var schedule = Schedule(name: "s", job: "work")
    schedule.timing = timing
    schedule.overlap = .allow
    change(&schedule)
    let body = CreateScheduleRequest(schedule: schedule).encoded()
    apply([Command(CommandHeader(.createSchedule, principal: "test"), body: body)], at: now)
  }

  mutating func apply(_ commands: [Command], at now: Instant) {
    var batch = CommandBatch()
    for command in commands { batch.append(command) }
    batch.stamp(time: max(now, machine.time + .microseconds(1)), seed: 7)
    output.removeAll()
    machine.apply(
      index: machine.index.next(), term: Term(1), batch: batch.bytes, into: &output)
    for outcome in output.outcomes {
      if case .refused(let refusal) = outcome { refusals.append(refusal) }
    }
    for change in output.changes where change.key.first == Keys.Kind.skip.rawValue {
      skipRecords.removeAll { $0.key == change.key }
      if let value = change.value { skipRecords.append(StoreRecord(key: change.key, value: value)) }
    }
    for change in output.changes where change.key.first == Keys.Kind.creation.rawValue {
      guard let value = change.value,
        let creation = NewExecutionRecord(job: .none, id: .none, value)
      else {
        continue
      }
      // A later time can take over a waiting run.
      if let index = creationKeys.firstIndex(of: change.key) {
        creationRecords[index] = creation
        continue
      }
      creationKeys.append(change.key)
      creationRecords.append(creation)
    }
  }

  var refusals: [Refusal] = []
  var skipRecords: [StoreRecord] = []
  /// The executions that were created, in order.
  var creationRecords: [NewExecutionRecord] = []
  private var creationKeys: [Bytes] = []

  /// Runs the scheduler once and applies its commands at `stamp`, or at `now`.
  @discardableResult
  mutating func runScheduler(at now: Instant, stamp: Instant? = nil) -> Scheduler.Decisions {
    let decisions = scheduler.decide(about: machine, now: now, fires: true)
    for command in decisions.commands where command.header.kind == .fire {
      if let fire = FireCommand(command.body[...]) { fireCommands.append(fire) }
    }
    if !decisions.commands.isEmpty { apply(decisions.commands, at: stamp ?? now) }
    return decisions
  }

  /// Plans the next step of a backfill. None of its times may have failed, because there is no store.
  mutating func step(of operation: OperationRecord, _ schedule: ScheduleState?, maximum: Int) throws
    -> Command
  {
    guard
      case .answer(let body) = scheduler.step(
        of: operation, schedule, maximum: maximum, in: machine)
    else { throw CancellationError() }
    return Command(CommandHeader(.operationStep), body: body)
  }

  /// Starts the waiting runs on a new worker, so that no later time replaces them.
  mutating func startRuns() {
    send(.openSession, OpenSessionRequest(hello: Hello(name: "w", capacity: 9, anyHandler: true)))
    let pairs = machine.readyWork(
      for: machine.allSessions.suffix(1).map { FreeSession(session: $0.id, credits: 9) })
    apply(
      [Command(CommandHeader(.grant), body: GrantCommand(pairs: pairs).encoded())], at: machine.time
    )
  }

  /// Runs the scheduler until it has nothing left to do at `now`.
  mutating func runUntilIdle(at now: Instant) {
    for _ in 0..<100 where !runScheduler(at: now).commands.isEmpty {}
  }

  var state: ScheduleState { machine.allSchedules[0] }

  /// The due times of the created executions, with the number of due times that each stands for.
  var fired: [String] {
    creationRecords.map { $0.standsFor == 1 ? "\($0.due)" : "\($0.due) for \($0.standsFor)" }
  }
}
