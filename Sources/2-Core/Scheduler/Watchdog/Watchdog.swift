import Cron
import Definitions
import Leader
public import StateMachine
public import Units

/// Checks that jobs succeed when their schedules say they should, whatever the scheduler does
/// (decision 0063). Each leader has its own watchdog, which visits all jobs in passes.
public struct Watchdog: Sendable {
  /// How far the search for a schedule's first unexcused time has come.
  private struct Position: Sendable {
    var schedule: RecordID
    var revision: (number: UInt64, time: Instant)
    var time = Instant.epoch
    var isExcused = true
  }

  /// The state of a job in the previous pass.
  private struct Memo: Sendable {
    var positions: [Position] = []
    var examined = Instant.epoch
    var firstOverdue: (owed: Instant, seen: Instant)?
  }

  /// The work for one slice, counted in searches for a time. A schedule counts as four.
  private static let maxWork = 1_000
  /// A stop's start is stored at this age, because an edit can overwrite the job's own record of it.
  private static let minStoredStop = TimeSpan.minutes(10)
  /// After this many cancelled runs, another run no longer moves the deadline.
  private static let maxCancellations = 3

  /// The last job that the current pass has examined.
  private var cursor = RecordID.none
  /// Each pass moves the memos from `earlier` to `memos`, which drops those of deleted jobs.
  private var memos: [RecordID: Memo] = [:]
  private var earlier: [RecordID: Memo] = [:]
  private var work = 0
  /// When any schedule last created or skipped a run, according to this pass and the previous one.
  private var lastActivity: (current: Instant, previous: Instant?) = (.epoch, nil)
  private var zoneData = ZoneState()
  private var bundle: ZoneBundle?
  private var zones: [String: Zone] = [:]
  private var horizon = Instant.epoch

  public init() {}

  /// Whether the current pass has jobs left to examine.
  public var isInPass: Bool { cursor != .none }

  /// Examines the next slice of jobs. Returns a command if any of their verdicts has changed. The
  /// command must be applied before the next call.
  public mutating func examine(_ machine: StateMachine, at now: Instant) -> Command? {
    guard machine.heldSince == nil else {
      cursor = .none
      return nil
    }
    if machine.zones.hash != zoneData.hash { (zoneData, bundle, zones) = (machine.zones, nil, [:]) }
    (work, horizon) = (0, machine.freezeHistoryStart)
    var command = VerdictsCommand()
    while work < Self.maxWork {
      guard let id = machine.jobID(after: cursor) else {
        (cursor, earlier, memos) = (.none, memos, [:])
        lastActivity = (.epoch, lastActivity.current)
        break
      }
      (cursor, work) = (id, work + 1)
      guard let job = machine.watchedJob(id, at: now) else { continue }
      var memo = earlier.removeValue(forKey: id) ?? Memo()
      let verdict = judge(job, &memo, at: now)
      memos[id] = memo
      if verdict != job.verdict { command.items.append((id, verdict)) }
    }
    guard !command.items.isEmpty else { return nil }
    return Command(CommandHeader(.recordVerdicts), body: command.encoded())
  }

  private mutating func judge(_ job: WatchedJob, _ memo: inout Memo, at now: Instant)
    -> WatchdogVerdict
  {
    work += 4 * job.duties.count
    var (job, verdict) = (job, WatchdogVerdict())
    job.duties.removeAll { $0.stops.contains(where: \.isPermanent) }
    verdict.hasImposedPause = job.hasImposedPause
    judgeRuns(of: job, &memo, at: now, &verdict)
    memo.examined = now

    var stop = oldestStop(of: job)
    if let known = job.verdict.stop, let found = stop, known.kind == found.kind,
      known.subject == found.subject
    {
      stop?.since = min(known.since, found.since)
    }
    if let period = job.successPeriod, !job.duties.isEmpty {
      if let since = job.verdict.staleSince, since >= job.lastSuccess, since + period.limit <= now {
        // A later excuse does not end the alert.
        verdict.staleSince = since
      } else if hasRunOut(period, of: job, at: now) {
        if stop != nil {
          verdict.isStopOverdue = true
        } else if verdict.owed?.status ?? .pending != .pending || !wasExcused(job, memo, at: now) {
          verdict.staleSince = period.start
        }
      }
    }
    if let stop {
      if now - stop.since >= job.stopLimit { verdict.isStopOverdue = true }
      if verdict.isStopOverdue || now - stop.since >= Self.minStoredStop { verdict.stop = stop }
    }
    return verdict
  }

  // MARK: Scheduled runs

  private mutating func judgeRuns(
    of job: WatchedJob, _ memo: inout Memo, at now: Instant, _ verdict: inout WatchdogVerdict
  ) {
    var (kept, derived) = (job.verdict.owed.map { [$0] } ?? [], [WatchdogVerdict.OwedRun]())
    var (known, settled) = (memo.positions[...], [String: Instant]())
    memo.positions = []
    for duty in job.duties {
      guard let schedule = duty.schedule else { continue }
      lastActivity.current = max(lastActivity.current, duty.lastActivity)
      var position = Position(schedule: schedule.id, revision: (schedule.number, duty.edited))
      known = known.drop { $0.schedule < schedule.id }
      if let old = known.first, old.schedule == schedule.id {
        if old.revision == position.revision {
          position = old
        } else if !old.isExcused, old.time <= memo.examined - schedule.lateness {
          kept.append(.init(time: old.time, schedule: schedule.name))
        }
      }
      advance(&position, of: duty, at: now)
      memo.positions.append(position)
      if !position.isExcused, position.time <= now {
        derived.append(.init(time: position.time, schedule: schedule.name))
      }
      // A run that was created before an edit must still finish.
      if let run = duty.unsettledRun, run <= min(duty.edited, now),
        read(duty, { $0.excuse(for: run) }) == nil
      {
        derived.append(.init(time: run, schedule: schedule.name))
      }
      settled[schedule.name] = duty.settled
    }
    kept.removeAll { $0.time <= settled[$0.schedule] ?? job.settled || $0.time > now }
    guard var owed = (kept + derived).min(by: { $0.time < $1.time }),
      let duty = job.duties.first(where: { $0.schedule?.name == owed.schedule })
        ?? job.duties.first,
      let schedule = duty.schedule
    else { return }
    if owed.status == .pending {
      let status = status(of: owed.time, job, duty, at: now)
      // After an outage or a step of the clock, the scheduler first gets time to catch up.
      let seen = memo.firstOverdue.flatMap { $0.owed == owed.time ? $0.seen : nil } ?? now
      memo.firstOverdue = status == .pending ? nil : (owed.time, seen)
      if now > seen, now - seen >= min(schedule.lateness, .minutes(1)) { owed.status = status }
    }
    if owed.status != .pending || !kept.isEmpty { verdict.owed = owed }
    guard owed.status == .noRun, !derived.isEmpty, schedule.problem.isEmpty
    else { return }
    verdict.blamesScheduler =
      lastActivity.previous.map { max($0, lastActivity.current) < owed.time }
      ?? job.verdict.blamesScheduler
  }

  /// Moves a position to the first unexcused, unsettled time. The search ends at the first time
  /// in the future, whose excuse may still be withdrawn. A long search continues in the next pass.
  private mutating func advance(
    _ position: inout Position, of duty: WatchedJob.Duty, at now: Instant
  ) {
    let start = max(duty.settled, duty.validSince, horizon)
    guard position.time <= max(now, start) else { return }
    // All the schedules of a job are examined in one slice, so they share its budget.
    let budget = Self.maxWork - work
    read(duty) { table in
      if position.time <= start {
        let skipped = position.time == .epoch ? table.lastSkipped() : .epoch
        position.time = table.first(after: max(start, skipped))
      }
      // The first step is always taken, so that every search makes progress.
      var limit = Int.max
      while position.time != .distantFuture {
        let excuse = table.excuse(for: position.time)
        position.isExcused = excuse != nil
        guard let excuse, position.time <= now, table.work < limit else { break }
        limit = budget
        position.time = table.first(after: min(excuse, now))
      }
    }
  }

  /// Returns `pending` until the deadline of the run that was scheduled for `time`.
  private mutating func status(
    of time: Instant, _ job: WatchedJob, _ duty: WatchedJob.Duty, at now: Instant
  ) -> WatchdogVerdict.Status {
    let grace = job.startLimit + (duty.schedule.map { $0.lateness + $0.jitter } ?? .zero)
    // Only runs of other schedules have ended since, and they do not move the deadline.
    if time <= job.settled { return now >= time + grace ? .noRun : .pending }
    let cancellations = job.cancellations.filter { $0 >= time }
    let isPatient = cancellations.count < Self.maxCancellations
    guard let run = job.liveRun else {
      // Somebody who has just cancelled a run may be about to start another.
      guard now >= (isPatient ? cancellations.last ?? time : time) + grace else { return .pending }
      return cancellations.isEmpty ? .noRun : .cancelled
    }
    let (start, limit) = (isPatient ? max(time, run.start) : time, grace + run.limit)
    guard now - start >= limit else { return .pending }
    return read(duty) { $0.unblockedTime(from: start, to: now) } >= limit ? .unfinished : .pending
  }

  // MARK: Stops and success_within

  /// Returns the oldest stop without an end, ignoring schedules that had no runs left anyway.
  private mutating func oldestStop(of job: WatchedJob) -> JobStop? {
    var found: [JobStop] = []
    for duty in job.duties {
      guard let stop = duty.stops.filter(\.isOpenEnded).min(by: { $0.since < $1.since }),
        duty.schedule?.live.isEmpty != true
          || read(duty, { $0.first(after: stop.since) }) != .distantFuture
      else { continue }
      found.append(stop)
    }
    return found.min { $0.since < $1.since }
  }

  private mutating func hasRunOut(
    _ period: (start: Instant, limit: TimeSpan), of job: WatchedJob, at now: Instant
  ) -> Bool {
    guard now - period.start >= period.limit else { return false }
    return job.duties.contains { duty in
      read(duty) { $0.unexcusedTime(from: period.start, to: now) } >= period.limit
    }
  }

  /// Returns whether the run after the last success was excused, and another run is expected. A
  /// short window can excuse a daily run, and the job then has no chance to succeed for a day.
  private mutating func wasExcused(_ job: WatchedJob, _ memo: Memo, at now: Instant) -> Bool {
    guard job.settled == job.lastSuccess, let expected = memo.positions.map(\.time).min(),
      expected != .distantFuture
    else { return false }
    return job.duties.contains { duty in
      read(duty) { $0.first(after: job.lastSuccess) } < min(expected, now)
    }
  }

  // MARK: Timetables

  private mutating func read<Value>(_ duty: WatchedJob.Duty, _ body: (inout Timetable) -> Value)
    -> Value
  {
    var table = Timetable(duty) { zone(named: $0) }
    defer { work += table.work }
    return body(&table)
  }

  private mutating func zone(named name: String) -> Zone? {
    if name == "UTC" { return .utc }
    if name.isEmpty || zones[name] != nil { return zones[name] }
    if bundle == nil { bundle = try? ZoneBundle(verified: zoneData.bundle) }
    zones[name] = try? bundle?.zone(named: name)
    return zones[name]
  }
}
