import Cron
import Definitions
public import StateMachine
public import Units

/// Decides which commands the leader proposes as time passes.
///
/// The result depends only on the state and the time. The scheduler stores nothing except parsed
/// expressions and zones, which a new leader parses again. Every command includes the inputs from
/// which it was computed, so that a late or repeated command has no effect.
public struct Scheduler: Sendable {
  var calendar = DueCalendar()

  /// The maximum number of scheduled times that one call decides, which keeps log entries small.
  static let maxDecisions = 1_024
  /// The maximum number of late, but not yet missed, times of one schedule that one call fires.
  static let maxLate = 64
  /// The maximum number of queues for which one call computes the next window.
  private static let maxPlans = 64

  public init() {}

  /// The commands to propose, and the time of the next call.
  public struct Decisions: Sendable {
    /// The commands, in the order in which they must appear in the log.
    public var commands: [Command] = []
    /// The stamped time at which something next becomes due, or nil if nothing is waiting for a
    /// time. If it is not after `now`, the next call should follow as soon as these commands are
    /// applied.
    public var wakeUp: Instant?
  }

  /// - Parameters:
  ///   - now: A time no later than the stamp that the next entry will get.
  ///   - fires: False while the leader's clock is wrong. No scheduled time is decided then, but
  ///     delays and deadlines continue, based on the time that a majority confirms. No
  ///     scheduled time is decided while the state machine is held, either.
  ///   - jumpEnd: The time to which the clocks have jumped, while that jump is unconfirmed. A schedule
  ///     whose next run would count as missed at that time is held until `now` reaches it.
  public mutating func decide(
    about machine: StateMachine, now: Instant, fires: Bool, jumpEnd: Instant? = nil
  ) -> Decisions {
    var decisions = Decisions()
    calendar.setZones(machine.zones)
    planWindows(machine, now, &decisions)
    if fires {
      compute(machine, &decisions)
      if machine.heldSince == nil { decideDueTimes(machine, now, jumpEnd, &decisions) }
    }
    if decisions.commands.isEmpty, machine.needsTick(at: now) {
      decisions.commands.append(Command(CommandHeader(.tick)))
    }
    decisions.wakeUp = machine.hasUncomputedSchedules && fires ? now : machine.soonestWakeUp
    return decisions
  }

  private mutating func planWindows(
    _ machine: StateMachine, _ now: Instant, _ decisions: inout Decisions
  ) {
    for queue in machine.queuesToPlan(at: now, limit: Scheduler.maxPlans) {
      let plan = Exclusions(queue.windows) { calendar.zone($0) }.plan(at: now)
      let command = PlanWindowCommand(
        queue: queue.name, number: queue.number, zones: machine.zones.hash, plan: plan)
      decisions.commands.append(Command(CommandHeader(.planWindow), body: command.encoded()))
    }
  }

  /// Computes the next scheduled time for schedules that do not have one yet.
  private mutating func compute(_ machine: StateMachine, _ decisions: inout Decisions) {
    guard machine.hasUncomputedSchedules else { return }
    let limit = calendar.work + DueCalendar.maxWork
    var gaps = FillGapsCommand()
    for gap in machine.openGaps(limit: Scheduler.maxPlans) where calendar.work < limit {
      let first = calendar.next(of: gap, after: gap.decided)
      let (pieces, next) = calendar.pieces(of: gap, from: first, before: gap.end.justAfter)
      gaps.items.append(.init(of: gap, pieces: pieces, isCut: next <= gap.end))
    }
    if !gaps.items.isEmpty {
      decisions.commands.append(Command(CommandHeader(.fillGaps), body: gaps.encoded()))
    }
    let items = machine.uncomputedSchedules(limit: Scheduler.maxDecisions).compactMap { schedule in
      calendar.work < limit ? calendar.nextDue(of: schedule) : nil
    }
    guard !items.isEmpty else { return }
    let command = NextDueCommand(zones: machine.zones.hash, items: items)
    decisions.commands.append(Command(CommandHeader(.setNextDue), body: command.encoded()))
  }

  /// Decides the scheduled times that have arrived, oldest first across all schedules.
  private mutating func decideDueTimes(
    _ machine: StateMachine, _ now: Instant, _ jumpEnd: Instant?, _ decisions: inout Decisions
  ) {
    var fires: [FireCommand] = []
    var dueTimes = 0
    let limit = calendar.work + DueCalendar.maxWork
    let schedules = machine.dueSchedules(at: now, limit: Scheduler.maxDecisions) { schedule in
      guard let jumpEnd, now < jumpEnd, let due = schedule.next else { return true }
      return due >= jumpEnd - schedule.lateness
    }
    for schedule in schedules {
      guard dueTimes < Scheduler.maxDecisions, calendar.work < limit else { break }
      let first = fires.count
      decideDueTimes(of: schedule, in: machine, now, &fires)
      if schedule.hasExclusions, let last = fires[first...].indices.last {
        fires[last].excludedUntil = calendar.excludedUntil(schedule, from: fires[last].next)
      }
      for fire in fires[first...] { dueTimes += max(1, fire.madeUp.count) }
    }
    // Sorting preserves the order of each schedule's commands, because its scheduled times strictly
    // increase.
    fires.sort { $0.due != $1.due ? $0.due < $1.due : $0.schedule < $1.schedule }
    for fire in fires {
      decisions.commands.append(Command(CommandHeader(.fire), body: fire.encoded()))
    }
  }

  /// Decides the times of one schedule: first all missed times as one range, then each late time
  /// individually. A range ends where a freeze begins or ends, and the next call continues from
  /// there.
  private mutating func decideDueTimes(
    of schedule: ScheduleState, in machine: StateMachine, _ now: Instant,
    _ fires: inout [FireCommand]
  ) {
    guard var due = schedule.next, due <= now else { return }
    let (zones, catchUp) = (machine.zones.hash, machine.catchUpPolicy(of: schedule))
    let oldest = max(now - schedule.lateness, machine.restore.missedEnd)
    // Each command may count as one run. Apply ignores commands beyond the schedule's limit of
    // runs.
    var left =
      schedule.runs == 0
      ? Scheduler.maxLate : Int(clamping: schedule.runs - min(schedule.runs, schedule.fired))
    if due < oldest {
      let choice = machine.restore.catchUp(for: due)
      let bound = min(
        choice?.end ?? oldest,
        machine.freezeEdge(after: due, of: schedule.id))
      let policy = choice?.policy ?? catchUp
      var range = missed(schedule, policy, zones, from: due, before: bound, now)
      if machine.version.follows(.scheduledTimes), range.count > 1 {
        let (pieces, next) = calendar.pieces(
          of: schedule, from: due, before: range.through.justAfter)
        // An owed time must be recorded, so the next call continues with the rest.
        if next <= range.through, schedule.needsEachTime {
          range = missed(schedule, policy, zones, from: due, before: next, now)
        }
        range.pieces = pieces.compactMap { piece in
          piece.times.part(before: range.through.justAfter).map {
            TimePiece($0, exclusion: piece.exclusion)
          }
        }
      }
      fires.append(range)
      guard range.next >= oldest else { return }
      left -= 1
      due = range.next
    }
    var lateCount = 0
    while due <= now, lateCount < Scheduler.maxLate, left > 0 {
      let next = calendar.next(of: schedule, after: due)
      fires.append(
        FireCommand(
          schedule: schedule.id, number: schedule.number, zones: zones, due: due, through: due,
          count: 1,
          // The entry may be stamped late enough for this time to count as missed.
          madeUp: catchUp == .all ? [due] : [], next: next))
      if let cause = calendar.stretch(of: schedule, from: due).cause {
        fires[fires.count - 1].excluded = .init(due...due, count: 1, calendar: cause.calendar)
        fires[fires.count - 1].madeUp = []
      }
      due = next
      lateCount += 1
      left -= 1
    }
    guard lateCount > 1, schedule.overlap == .skip else { return }
    // A run yields only to a newer one that no exclusion, skip request or freeze keeps from starting.
    let asked = calendar.requestedSkips(of: schedule, in: (schedule.next ?? now)...now)
    let runs = fires.indices.suffix(lateCount).filter {
      fires[$0].excluded == nil && !asked.contains(fires[$0].due)
    }
    for (older, newer) in zip(runs, runs.dropFirst()) {
      let edge = machine.freezeEdge(after: fires[older].due, of: schedule.id)
      fires[older].isOvertaken = fires[newer].due < edge
    }
  }

  /// Combines all scheduled times before `bound` into one range with a count, without enumerating
  /// them.
  private mutating func missed(
    _ schedule: ScheduleState, _ catchUp: CatchUpPolicy, _ zones: Hash128, from due: Instant,
    before bound: Instant, _ now: Instant
  ) -> FireCommand {
    var survey = calendar.survey(schedule, from: due, before: bound, maxWork: DueCalendar.maxWork)
    let windowStart = now - schedule.catchUpWindow
    if survey.next < bound, due < windowStart, windowStart <= survey.last {
      // There are too many stretches for one range. End the range before the catch-up window,
      // because otherwise both parts would run missed times.
      survey = calendar.survey(
        schedule, from: due, before: windowStart, maxWork: DueCalendar.maxWork)
    }
    var command = FireCommand(
      schedule: schedule.id, number: schedule.number, zones: zones, due: due, through: survey.last,
      count: survey.runs.count + survey.excluded.count, next: survey.next)
    if let times = survey.excluded.times, let cause = survey.cause {
      command.excluded = FireCommand.Excluded(
        times, count: survey.excluded.count, calendar: cause.calendar, others: survey.runs.times)
    }
    guard let runs = survey.runs.times else { return command }
    let skipped = survey.runs.count > 1 ? calendar.requestedSkips(of: schedule, in: runs) : []
    let isSkipped = Set(skipped)
    if !skipped.isEmpty {
      command.requested = FireCommand.RequestedSkips(
        times: skipped, newestOther: calendar.lastRun(of: schedule, in: runs, without: isSkipped))
    }
    guard catchUp == .all else { return command }
    // The entry may be stamped a little later than `now`, and apply rejects times older than the
    // window.
    let window = schedule.catchUpWindow - .milliseconds(100)
    var limit = min(Int(schedule.catchUpLimit), Scheduler.maxDecisions)
    if schedule.runs > 0 {
      limit = min(limit, Int(clamping: schedule.runs - min(schedule.runs, schedule.fired)))
    }
    var time = runs.lowerBound
    if time < now - window {
      time = calendar.nextRun(of: schedule, after: (now - window) - .microseconds(1))
    }
    while time <= runs.upperBound, command.madeUp.count < limit {
      if !isSkipped.contains(time) { command.madeUp.append(time) }
      time = calendar.nextRun(of: schedule, after: time)
    }
    return command
  }

  /// Returns the offset from UTC that a time has in its schedule's zone, or nil for UTC.
  package mutating func utcOffset(of time: ScheduledTime, zones: ZoneState) -> TimeSpan? {
    guard !time.zone.isEmpty else { return nil }
    calendar.setZones(zones)
    return calendar.zone(time.zone).map { .seconds($0.segment(at: time.due).offset) }
  }

  /// Returns the next scheduled times that would change with another zone bundle, for a
  /// `ZonesCommand`. Returns nil if the bytes are not a bundle. The bundle must already be
  /// verified. The cost is linear in the number of schedules, so do not call this on every turn of
  /// the event loop.
  public static func moves(
    of machine: StateMachine, to bundle: Bytes
  ) -> [NextDue]? {
    var zones = ZoneState()
    zones.bundle = bundle
    zones.hash = Hash128(of: bundle)
    var calendar = DueCalendar()
    guard (try? ZoneBundle(verified: bundle)) != nil else { return nil }
    calendar.setZones(zones)
    var moves: [NextDue] = []
    for schedule in machine.eachSchedule {
      guard let before = schedule.next else { continue }
      let due = calendar.nextDue(of: schedule)
      if due.next != before { moves.append(due) }
    }
    return moves
  }
}
