import Messages
import Queries
package import StateMachine
import Units

/// Puts a schedule through random outages, drains, stops, edits, clock changes, requeues and backfills,
/// and checks it against `TimeModel` after each of them.
package struct TimeCheck {
  private static let timings: [[Int64]] = [[0], [0, 30], [0, 10], [5, 25, 45]]

  private let cluster: TimeCluster
  private var random: SeededGenerator
  private var model: TimeModel
  private var (isPaused, isDrained, isDisabled) = (false, false, false)
  private var cases: Set<String> = []

  package static func run(seed: UInt64, mutations: StateMutations = []) -> GraphCheck.Report {
    var check = TimeCheck(seed: seed, mutations)
    for _ in 0..<40 where check.cluster.violation == nil { check.round() }
    if check.cluster.violation == nil { check.repair() }
    return .init(
      history: check.cluster.history, violation: check.cluster.violation, cases: check.cases)
  }

  private init(seed: UInt64, _ mutations: StateMutations) {
    var random = RandomStreams(seed: seed).runs
    var schedule = Schedule(name: "daily", job: "load")
    schedule.catchUp = [.each, .latest, .each, .nothing][Int(seed % 4)]
    schedule.overlap = random.pick([.skip, .skip, .allow, .bufferOne, .cancelOther]) ?? .skip
    (schedule.catchUpWindow, schedule.catchUpLimit, schedule.bufferLimit) = (.hours(2), 3, 4)
    model = TimeModel(
      needsEach: schedule.catchUp == .each, minutes: random.pick(Self.timings) ?? [0],
      from: Year.start + .minutes(1))
    schedule.timing = .cron(model.expression)
    cluster = TimeCluster(schedule, isFlow: random.happens(300), mutations)
    cluster.log("\(model.expression), catch-up \(schedule.catchUp), overlap \(schedule.overlap)")
    self.random = random
  }

  private mutating func round() {
    let isOutage = random.happens(100)
    // The clock stops at whole minutes, so that the leader is in time for a scheduled one.
    let minutes = isOutage ? 1 + Int64(random.below(300)) : model.minutesToNext(after: cluster.now)
    pass(minutes)
    // A request can reach a new leader before the scheduler has caught up.
    if isOutage { note("outage") } else { cluster.lead() }
    for _ in 0..<random.below(3) { interfere() }
    work(failing: 250, finishing: 700)
    check()
  }

  private mutating func pass(_ minutes: Int64) {
    cluster.now = Instant(seconds: (cluster.now.seconds / 60 + minutes) * 60) + .seconds(1)
    model.advance(to: cluster.now)
  }

  private mutating func work(failing: UInt64, finishing: UInt64) {
    cluster.lead()
    for time in cluster.grant() {
      cluster.log("start \(time)")
      if let violation = model.start(time) { cluster.fail(violation) }
    }
    for index in cluster.running.indices.reversed() where random.below(1_000) < finishing {
      let time = cluster.running[index].due
      let hasCompleted = cluster.end(index, fails: random.below(1_000) < failing)
      cluster.log("\(hasCompleted ? "complete" : "fail") \(time)")
      cluster.lead()
      // A run that is cancelled while its step completes has not done its time.
      let isDone = cluster.runs.last { $0.due?.dueTime == time }?.state == .completed
      if hasCompleted, isDone { model.done.insert(time) }
    }
  }

  private func check() {
    let decided =
      isPaused && !model.needsEach
      ? cluster.machine.schedule(named: TimeCluster.schedule)?.decided : cluster.now
    if let violation = model.violation(in: cluster, decided: decided ?? .epoch) {
      cluster.fail(violation)
    }
  }

  private mutating func note(_ event: String, _ detail: String = "") {
    cases.insert(event)
    cluster.log("\(event) \(detail)")
  }

  private mutating func interfere() {
    let name = TimeCluster.schedule
    switch random.below(14) {
    case 0: setPaused(!isPaused)
    case 1: setDrained(!isDrained)
    case 2: setDisabled(!isDisabled)
    case 3:
      note("freeze")
      let end = cluster.now + .minutes(1 + Int64(random.below(150)))
      cluster.apply(.freeze, FreezeRequest(scope: .schedules, untilTime: end).encoded())
    case 4:
      guard let freeze = random.pick(cluster.machine.freezes.all) else { return }
      note("run missed", freeze.id.text)
      cluster.require(.unfreeze, UnfreezeRequest(freeze: freeze.id.text, makeUp: true))
    case 5:
      model.minutes = random.pick(Self.timings) ?? [0]
      note("edit", model.expression)
      let schedule = Schedule(name: "daily", job: "load", timing: .cron(model.expression))
      cluster.require(
        .updateSchedule, UpdateScheduleRequest(schedule: schedule, updateMask: ["cron"]))
    case 6, 7: requeue()
    case 8, 9: backfill(somePeriod(), again: random.happens(200))
    case 10:
      let period = somePeriod()
      note("dismiss", "\(period)")
      model.givenUp.formUnion(model.times.filter(period.contains))
      let range = TimeRange(startTime: period.lowerBound, endTime: period.upperBound)
      cluster.require(.dismissTimes, DismissScheduledTimesRequest(schedule: name, range: range))
    case 11:
      guard random.happens(500), let run = random.pick(cluster.runs.filter { $0.endTime == nil })
      else {
        note("trigger")
        return cluster.require(.triggerSchedule, TriggerScheduleRequest(schedule: name))
      }
      note("cancel", run.id)
      cluster.apply(.cancelExecution, CancelExecutionRequest(execution: run.id).encoded())
    case 12: jumpClock()
    default:
      note("election")
      cluster.electLeader()
    }
  }

  private mutating func setPaused(_ pauses: Bool) {
    isPaused = pauses
    note(pauses ? "pause" : "resume")
    guard pauses else {
      return cluster.require(.resumeSchedule, ResumeScheduleRequest(schedule: TimeCluster.schedule))
    }
    cluster.require(.pauseSchedule, PauseScheduleRequest(schedule: TimeCluster.schedule))
  }

  private mutating func setDrained(_ drains: Bool) {
    isDrained = drains
    note(drains ? "drain" : "undrain")
    guard drains else {
      _ = cluster.apply(.resumeHost, ResumeHostRequest(host: "db").encoded())
      return
    }
    cluster.require(.drainHost, DrainHostRequest(host: "db", untilTime: cluster.now + .hours(999)))
  }

  private mutating func setDisabled(_ disables: Bool) {
    isDisabled = disables
    note(disables ? "disable" : "enable")
    guard disables else { return cluster.require(.enableJob, EnableJobRequest(job: "load")) }
    cluster.require(.disableJob, DisableJobRequest(job: "load"))
  }

  /// The clocks are ahead for a while, and are then set back. Runs may have started meanwhile.
  private mutating func jumpClock() {
    cluster.lead()
    let right = cluster.now
    note("clock ahead")
    cluster.now = right + .minutes(1 + Int64(random.below(200)))
    work(failing: 250, finishing: 700)
    // The leader's search for early runs has a limit, so it may find none.
    let command = ConfirmTimeCommand(rewindingTo: right + .seconds(1)).encoded()
    let searched = random.happens(500) ? cluster.node.answer(Query(.earlyRuns, command)) : nil
    cluster.apply(.confirmTime, searched ?? command)
    cluster.now = right + .seconds(2)
  }

  private mutating func somePeriod() -> Range<Instant> {
    let end = cluster.now - .minutes(Int64(random.below(240)))
    return end - .minutes(1 + Int64(random.below(400)))..<end
  }

  private mutating func requeue() {
    let ended = cluster.runs.filter { $0.endTime != nil }.suffix(6)
    guard let run = random.pick(Array(ended)),
      let found = cluster.node.answer(.requeueSource, GetExecutionRequest(execution: run.id)),
      let source = RequeueCandidate(found[...])?.source
    else { return }
    let options = RequeueCommand.Options(isDryRun: false, keepsDefinition: false)
    let command = RequeueCommand(sources: [source], options: options).encoded()
    for _ in 0...random.below(2) {
      let isAccepted = cluster.apply(.requeue, command) != nil
      note(isAccepted ? "requeue" : "rejected requeue", run.id)
      if isAccepted, let time = run.due?.dueTime { model.done.remove(time) }
    }
  }

  private mutating func backfill(
    _ period: Range<Instant>, again: Bool = false, isOwedOnly: Bool = false
  ) {
    var spec = OperationSpec(.backfill)
    spec.backfill.schedule = cluster.machine.schedule(named: TimeCluster.schedule)?.id ?? .none
    (spec.backfill.start, spec.backfill.end) = (period.lowerBound, period.upperBound)
    (spec.backfill.repeats, spec.backfill.isOwedOnly) = (again, isOwedOnly)
    spec.backfill.overlap = random.happens(500) ? .allow : .bufferAll
    let isAccepted =
      cluster.apply(.startBackfill, StartOperationCommand(spec, Tally(complete: 1)).encoded())
      != nil
    note(!isAccepted ? "rejected backfill" : again ? "backfill again" : "backfill", "\(period)")
    guard isAccepted, again else { return }
    let minutes = (period.lowerBound.seconds / 60)...(period.upperBound.seconds / 60)
    model.repeats.formUnion(minutes.map { Instant(seconds: $0 * 60) }.filter(period.contains))
  }

  /// Ends every stop, and runs what is owed. Afterwards, nothing may be left.
  private mutating func repair() {
    if isPaused { setPaused(false) }
    if isDrained { setDrained(false) }
    if isDisabled { setDisabled(false) }
    cluster.electLeader()
    for pass in 0..<2 {
      if pass == 1 { backfill(Year.start - .hours(24)..<cluster.now, isOwedOnly: true) }
      for _ in 0..<500 {
        let before = cluster.machine.index
        cluster.now = max(cluster.now, cluster.machine.time) + .milliseconds(20)
        work(failing: 0, finishing: 1_000)
        if cluster.machine.index == before { break }
      }
    }
    check()
    let completed = Set(cluster.runs.filter { $0.state == .completed }.compactMap(\.due?.dueTime))
    let lost = model.times.filter { !completed.contains($0) && !model.givenUp.contains($0) }
    if model.needsEach, !lost.isEmpty { cluster.fail("\(lost) have never run") }
  }
}

extension TimeModel {
  fileprivate func minutesToNext(after now: Instant) -> Int64 {
    (1...60).first { minutes.contains((now.seconds / 60 + $0) % 60) } ?? 60
  }
}
