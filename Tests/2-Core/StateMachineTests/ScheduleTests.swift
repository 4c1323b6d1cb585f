import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// What happens at a due time: by overlap and catch-up policy, while paused, and with other zone
/// data.
@Suite struct ScheduleTests {
  /// A schedule of the job `a`, whose first due time is a minute away, with a worker.
  static func node(
    _ change: (inout Schedule) -> Void
  ) throws -> (node: SingleNode, schedule: RecordID, session: RecordID) {
    var node = SingleNode()
    _ = node.job("a")
    var schedule = Schedule(name: "s", job: "a")
    schedule.timing = .cron("* * * * *")
    change(&schedule)
    let made = node.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    #expect(made.isSuccess, "\(made)")
    let id = try #require(node.machine.allSchedules.first?.id)
    let session = node.session()
    return (node, id, session)
  }

  @Test func scheduleOfAJobTakesItsDefaultsFromTheSettings() throws {
    var node = SingleNode()
    var settings = Settings()
    settings.lateness = .seconds(7)
    settings.catchUpWindow = .hours(3)
    let changed = node.send(
      .updateSettings,
      UpdateSettingsRequest(settings: settings, updateMask: ["lateness", "catch_up_window"]))
    #expect(changed.isSuccess, "\(changed)")
    _ = node.job("a") { $0.schedule = "* * * * *" }
    let schedule = node.query(.getSchedule, GetScheduleRequest(schedule: "a")).message(
      Schedule.self)
    #expect(schedule?.lateness == .seconds(7))
    #expect(schedule?.catchUpWindow == .hours(3))
  }

  /// The records of a new execution are put together from parts.
  @Test func executionOfAScheduleHasWholeRecords() throws {
    var (node, id, _) = try ScheduleTests.node { $0.payload = Bytes("{}".utf8) }
    let due = node.fire(id)
    let schedule = try #require(node.machine.schedule(id))
    let (job, execution) = (schedule.job, schedule.lastExecution)
    let stored = try #require(node.store[Keys.key(.creation, job.rawValue, execution.rawValue)])
    let creation = try #require(NewExecutionRecord(job: job, id: execution, stored))
    #expect(creation.encoded() == stored)
    #expect(creation.jobName == "a" && creation.queue == "default" && creation.due == due)
    #expect(creation.origin == .schedule && creation.payload == Bytes("{}".utf8))
    let value = try #require(node.store[Keys.key(.live, execution)])
    let live = try #require(LiveExecution.decode(execution, value))
    let whole = live.execution.encoded(job: live.job, version: live.version, queue: live.queue)
    #expect(whole == value && live.job == job && live.queue == "default")
  }

  struct Overlap: CustomTestStringConvertible, Sendable {
    var policy: Schedule.Overlap
    /// After three due times, while the first execution is running.
    var live: Int
    var buffered: Int
    var skipped: UInt64
    var cancelling: Bool
    /// Live executions once the first has ended.
    var after: Int
    var testDescription: String { "\(policy)" }
  }

  @Test(arguments: [
    Overlap(policy: .allow, live: 3, buffered: 0, skipped: 0, cancelling: false, after: 2),
    Overlap(policy: .skip, live: 1, buffered: 0, skipped: 2, cancelling: false, after: 0),
    Overlap(policy: .bufferOne, live: 1, buffered: 1, skipped: 1, cancelling: false, after: 1),
    Overlap(policy: .bufferAll, live: 1, buffered: 2, skipped: 0, cancelling: false, after: 1),
    Overlap(policy: .cancelOther, live: 1, buffered: 1, skipped: 1, cancelling: true, after: 1),
    // The second one, which waits, ends at once. The first runs until its worker reports the end.
    Overlap(policy: .terminateOther, live: 2, buffered: 0, skipped: 0, cancelling: true, after: 1),
  ])
  func overlapPolicyDecidesWhatHappensWhileARunIsLive(_ expected: Overlap) throws {
    var (node, id, session) = try ScheduleTests.node { $0.overlap = expected.policy }
    node.fire(id)
    let first = try #require(node.dispatch([session]).first)
    node.fire(id)
    node.fire(id)
    var state = try #require(node.machine.schedule(id))
    #expect(state.live.count == expected.live)
    #expect(state.buffered.count == expected.buffered)
    #expect(state.skipped == expected.skipped)
    #expect(node.events("schedule.skipped").count == Int(expected.skipped))
    let cancelling = node.machine.leases(of: session).first?.cancelling
    #expect((cancelling != nil) == expected.cancelling)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    if expected.cancelling { node.fail(first, .cancelled) } else { node.complete(first) }
    state = try #require(node.machine.schedule(id))
    #expect(state.live.count == expected.after)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func fullBufferRecordsTheRunsThatItSkips() throws {
    var (node, id, session) = try ScheduleTests.node {
      $0.overlap = .bufferAll
      $0.bufferLimit = 2
    }
    node.fire(id)
    let first = try #require(node.dispatch([session]).first)
    let dues = (0..<4).map { _ in node.fire(id) }
    #expect(node.machine.schedule(id)?.buffered.map(\.due) == Array(dues.prefix(2)))
    let left = node.events("schedule.skipped").map { String(decoding: $0.payload, as: UTF8.self) }
    #expect(left.count == 2)
    #expect(left.allSatisfy { $0.contains("BUFFER_FULL") && $0.contains(first.execution.text) })
    // The buffered runs start one after the other, oldest first, each with its own due time.
    node.complete(first)
    for due in dues.prefix(2) {
      let grant = try #require(node.dispatch([session]).first)
      #expect(grant.due == due)
      node.complete(grant)
    }
    #expect(node.machine.schedule(id)?.buffered.isEmpty == true)
    #expect(node.machine.schedule(id)?.fired == 3)
  }

  struct CatchUp: CustomTestStringConvertible, Sendable {
    var policy: Schedule.CatchUp
    var created: Int
    var standsFor: UInt64
    var missed: UInt64
    var testDescription: String { "\(policy)" }
  }

  /// Five due times passed without a leader. Each policy decides by the entry's timestamp.
  @Test(arguments: [
    CatchUp(policy: .latest, created: 1, standsFor: 5, missed: 0),
    CatchUp(policy: .each, created: 2, standsFor: 1, missed: 3),
    CatchUp(policy: .nothing, created: 0, standsFor: 0, missed: 5),
  ])
  func catchUpPolicyDecidesWhichMissedTimesRun(_ expected: CatchUp) throws {
    var (node, id, _) = try ScheduleTests.node {
      $0.overlap = .allow
      $0.catchUp = expected.policy
      $0.catchUpLimit = 2
    }
    let due = node.dueTime(of: id)
    node.tick(after: .seconds(600))
    let state = try #require(node.machine.schedule(id))
    let range = FireCommand(
      schedule: id, number: state.number, zones: node.machine.zones.hash, due: due,
      through: due + .seconds(240), count: 5,
      madeUp: expected.policy == .each ? [due, due + .seconds(60)] : [],
      next: due + .seconds(540)
    ).everyMinute
    node.propose(.fire, range.encoded())
    #expect(node.machine.counts.created == UInt64(expected.created))
    let creationRecords = node.creationRecords
    #expect(creationRecords.count == expected.created)
    #expect(creationRecords.allSatisfy { $0.standsFor == expected.standsFor })
    #expect(node.machine.schedule(id)?.missed == expected.missed)
    #expect(node.events("schedule.missed").count == (expected.missed > 0 ? 1 : 0))
    #expect(node.machine.schedule(id)?.decided == due + .seconds(240))
    // The same range has no effect a second time.
    node.propose(.fire, range.encoded())
    #expect(node.machine.counts.created == UInt64(expected.created))
  }

  @Test(arguments: [Schedule.Overlap.skip, .bufferOne, .cancelOther, .terminateOther])
  func eachMissedRunGetsItsTurn(overlap: Schedule.Overlap) throws {
    var (node, id, session) = try ScheduleTests.node { ($0.catchUp, $0.overlap) = (.each, overlap) }
    let due = node.dueTime(of: id)
    node.tick(after: .seconds(600))
    let state = try #require(node.machine.schedule(id))
    let missed = [due, due + .minutes(1), due + .minutes(2)]
    let range = FireCommand(
      schedule: id, number: state.number, zones: node.machine.zones.hash, due: due,
      through: missed[2], count: 3, madeUp: missed, next: due + .hours(1)
    ).everyMinute
    node.propose(.fire, range.encoded())
    try node.continueReloaded()
    for time in missed {
      let grants = node.dispatch([session])
      #expect(grants.map(\.due) == [time])
      for grant in grants { node.complete(grant) }
    }
    #expect(node.machine.schedule(id)?.skipped == 0)
  }

  @Test func dueTimesOutsideTheRangeHaveNoEffect() throws {
    var (node, id, _) = try ScheduleTests.node { $0.catchUp = .each }
    let due = node.dueTime(of: id)
    node.tick(after: .seconds(600))
    let state = try #require(node.machine.schedule(id))
    for made in [[due - .seconds(60)], [due + .seconds(300)], [due, due]] {
      node.propose(
        .fire,
        FireCommand(
          schedule: id, number: state.number, zones: node.machine.zones.hash, due: due,
          through: due + .seconds(240), count: 5, madeUp: made, next: due + .seconds(300)
        ).everyMinute.encoded())
      #expect(node.machine.counts.created == 0)
      #expect(node.machine.schedule(id)?.decided != due + .seconds(240))
    }
  }

  @Test func pausedScheduleFiresNothingAndContinuesFromItsResume() throws {
    var (node, id, _) = try ScheduleTests.node { $0.overlap = .allow }
    let due = node.dueTime(of: id)
    let before = try #require(node.machine.schedule(id))
    #expect(node.send(.pauseSchedule, PauseScheduleRequest(schedule: "a/s", note: "x")).isSuccess)
    node.tick(after: .seconds(120))
    for number in [before.number, before.number + 1] {
      node.propose(
        .fire,
        FireCommand(
          schedule: id, number: number, zones: node.machine.zones.hash, due: due, through: due,
          count: 1, next: due + .seconds(60)
        ).encoded())
    }
    #expect(node.machine.counts.created == 0)
    #expect(node.machine.soonestWakeUp == nil)
    #expect(node.send(.resumeSchedule, ResumeScheduleRequest(schedule: "a/s")).isSuccess)
    let after = try #require(node.machine.schedule(id))
    #expect(after.next == nil && after.decided == node.clock)
    let event = try #require(node.events("schedule.resumed").first)
    #expect(String(decoding: event.payload, as: UTF8.self).contains("paused_from"))
    node.fire(id)
    #expect(node.machine.counts.created == 1)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  /// The due time that was pending returns after a pause or an edit, and needs a wake-up again.
  @Test(arguments: [true, false]) func restoredDueTimeGetsAWakeUp(isPaused: Bool) throws {
    var (node, id, _) = try ScheduleTests.node { _ in }
    let due = node.dueTime(of: id)
    #expect(node.machine.soonestWakeUp == due)
    if isPaused {
      #expect(node.send(.pauseSchedule, PauseScheduleRequest(schedule: "a/s")).isSuccess)
      #expect(node.machine.soonestWakeUp == nil)
      #expect(node.send(.resumeSchedule, ResumeScheduleRequest(schedule: "a/s")).isSuccess)
    } else {
      var schedule = Schedule(name: "s", job: "a")
      schedule.timing = .cron("*/1 * * * *")
      let request = UpdateScheduleRequest(schedule: schedule, updateMask: ["cron"])
      #expect(node.send(.updateSchedule, request).isSuccess)
    }
    let state = try #require(node.machine.schedule(id))
    #expect(state.next == nil)
    let item = NextDue(schedule: id, number: state.number, decided: state.decided, next: due)
    node.propose(
      .setNextDue, NextDueCommand(zones: node.machine.zones.hash, items: [item]).encoded())
    #expect(node.machine.soonestWakeUp == due)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func scheduleEndsAfterItsLastRun() throws {
    var (node, id, _) = try ScheduleTests.node {
      $0.overlap = .allow
      $0.maxRuns = 2
    }
    for _ in 0..<4 { node.fire(id) }
    #expect(node.machine.counts.created == 2)
    #expect(node.machine.schedule(id)?.isActive == false)
  }

  @Test func newZoneDataMovesSchedulesThatItCarriesAndClearsTheOthers() throws {
    var (node, id, _) = try ScheduleTests.node { _ in }
    var other = Schedule(name: "t", job: "a")
    other.timing = .cron("0 0 * * *")
    _ = node.send(.createSchedule, CreateScheduleRequest(schedule: other))
    let second = try #require(node.machine.allSchedules.last?.id)
    let due = node.dueTime(of: id)
    node.dueTime(of: second)
    let old = node.machine.zones.hash
    let state = try #require(node.machine.schedule(id))
    let move = NextDue(
      schedule: id, number: state.number, decided: state.decided, next: due + .hours(1))
    let bundle = Bytes("another bundle".utf8)
    node.propose(.setZones, ZonesCommand(bundle: bundle, replaces: old, moves: [move]).encoded())
    #expect(node.machine.zones.hash == Hash128(of: bundle))
    #expect(node.machine.schedule(id)?.next == due + .hours(1))
    #expect(node.machine.schedule(second)?.next == nil)
    #expect(node.machine.uncomputedSchedules().map(\.id) == [second])
    // A command that was computed with the old data has no effect.
    node.tick(after: .seconds(61))
    node.propose(
      .fire,
      FireCommand(
        schedule: id, number: state.number, zones: old, due: due, through: due, count: 1,
        next: due + .seconds(60)
      ).encoded())
    #expect(node.machine.counts.created == 0)
    let refused = node.propose(
      .setZones, ZonesCommand(bundle: [1], replaces: old, moves: []).encoded())
    #expect(refused.reason == .versionMismatch)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func unreadableScheduleShowsAWarningUntilItIsCorrected() throws {
    var (node, id, _) = try ScheduleTests.node { _ in }
    let state = try #require(node.machine.schedule(id))
    let item = NextDue(
      schedule: id, number: state.number, decided: state.decided, next: .distantFuture,
      problem: "the zone 'X' is not in the zone data in force")
    node.propose(
      .setNextDue, NextDueCommand(zones: node.machine.zones.hash, items: [item]).encoded())
    #expect(!node.machine.hasUncomputedSchedules)
    let shown = node.query(.getSchedule, GetScheduleRequest(schedule: "a/s")).message(Schedule.self)
    #expect(shown?.warnings == [item.problem])
    #expect(node.events("schedule.unreadable").count == 1)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    // After a correction the schedule is computed anew, and the warning is gone.
    var corrected = Schedule(name: "s", job: "a")
    corrected.timing = .cron("*/5 * * * *")
    _ = node.send(
      .updateSchedule, UpdateScheduleRequest(schedule: corrected, updateMask: ["cron"]))
    node.dueTime(of: id)
    let again = node.query(.getSchedule, GetScheduleRequest(schedule: "a/s")).message(Schedule.self)
    #expect(again?.warnings == [])
  }
}

extension SingleNode {
  /// The next due time of a schedule. If none is set yet, sets one a minute from now.
  @discardableResult
  mutating func dueTime(of id: RecordID) -> Instant {
    guard let state = machine.schedule(id) else { return .epoch }
    if let next = state.next { return next }
    let next = clock + .seconds(60)
    let item = NextDue(schedule: id, number: state.number, decided: state.decided, next: next)
    propose(.setNextDue, NextDueCommand(zones: machine.zones.hash, items: [item]).encoded())
    return next
  }

  /// Advances time to the next due time and fires the schedule. The due time after it is a minute
  /// later.
  @discardableResult
  mutating func fire(_ id: RecordID) -> Instant {
    let due = dueTime(of: id)
    if clock < due { tick(after: due - clock) }
    guard let state = machine.schedule(id) else { return .epoch }
    propose(
      .fire,
      FireCommand(
        schedule: id, number: state.number, zones: machine.zones.hash, due: due, through: due,
        count: 1, next: due + .seconds(60)
      ).encoded())
    return due
  }

  /// Enqueues an execution, which must be accepted.
  mutating func newExecution(
    _ job: String, _ change: (inout EnqueueRequest) -> Void = { _ in }
  ) throws -> RecordID {
    let id = enqueue(job, change)
    return try #require(id)
  }

  /// Events of a name, oldest first.
  func events(_ name: String) -> [EventRecord] {
    read(.scan(Keys.all(.event), reversed: false, limit: 1 << 30, bytes: 1 << 40)).compactMap {
      Keys.number($0.key).flatMap { offset in
        EventRecord(offset: offset, store[Keys.key(.event, offset)] ?? [])
      }
    }.filter { $0.name == name }
  }

  /// The creation records of all executions, oldest first.
  var creationRecords: [NewExecutionRecord] {
    var found: [(id: RecordID, creation: NewExecutionRecord)] = []
    for record in read(.scan(Keys.all(.creation), reversed: false, limit: 1 << 30, bytes: 1 << 40))
    {
      guard let id = Keys.secondID(record.key),
        let creation = NewExecutionRecord(job: .none, id: id, record.value)
      else { continue }
      found.append((id, creation))
    }
    return found.sorted { $0.id < $1.id }.map(\.creation)
  }
}
