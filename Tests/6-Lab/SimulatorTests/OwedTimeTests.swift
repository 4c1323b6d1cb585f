import Definitions
import Leader
import Messages
import Queries
import Testing
import Units

@testable import Simulator
@testable import StateMachine

/// A schedule for every full hour. The tests name its times by their hour, from 1 on.
extension TimeCluster {
  fileprivate static func hourly(
    _ catchUp: Schedule.CatchUp, isFlow: Bool = false, version: UInt32 = StateMachine.newestVersion,
    _ change: (inout Schedule) -> Void = { _ in }
  ) -> TimeCluster {
    var schedule = Schedule(name: "daily", job: "load", timing: .cron("0 * * * *"))
    schedule.catchUp = catchUp
    change(&schedule)
    let cluster = TimeCluster(schedule, isFlow: isFlow, version: version)
    cluster.lead()
    return cluster
  }

  fileprivate var id: RecordID { machine.schedule(named: Self.schedule)?.id ?? .none }

  /// The first letters of the states, with `x` for dismissed. Those of owed times are capitals.
  fileprivate var states: String {
    let owed = machine.owedTimes(of: id)
    return (1...(now - Year.start).microseconds / 3_600_000_000).map { number in
      guard let state = machine.schedules.times[id].entry(at: hour(number))?.state else {
        return "-"
      }
      let letter = state == .dismissed ? "x" : "\("\(state)".prefix(1))"
      return owed.contains { $0.times.contains(hour(number)) } ? letter.uppercased() : letter
    }.joined()
  }

  /// Runs everything that can start, and returns the hours that the handlers have received.
  @discardableResult fileprivate func work(failing: Set<Int64> = []) -> [Int64] {
    var hours: [Int64] = []
    while hours.count < 100 {
      now = now + .milliseconds(20)
      lead()
      _ = grant()
      guard let due = running.first?.due else { break }
      hours.append((due - Year.start).microseconds / 3_600_000_000)
      _ = end(0, fails: failing.contains(hours[hours.count - 1]))
    }
    #expect(violation == nil)
    return hours
  }

  @discardableResult fileprivate func pass(_ hours: ClosedRange<Int64>, failing: Set<Int64> = [])
    -> [Int64]
  {
    hours.flatMap { number in
      now = hour(number) + .seconds(1)
      return work(failing: failing)
    }
  }

  @discardableResult fileprivate func backfill(
    _ hours: ClosedRange<Int64>, _ change: (inout OperationSpec.Backfill) -> Void = { _ in }
  ) -> Bool {
    var spec = OperationSpec(.backfill)
    (spec.backfill.schedule, spec.backfill.overlap) = (id, .bufferAll)
    (spec.backfill.start, spec.backfill.end) = (
      hour(hours.lowerBound), hour(hours.upperBound).justAfter
    )
    change(&spec.backfill)
    return apply(.startBackfill, StartOperationCommand(spec, Tally(complete: 1)).encoded()) != nil
  }

  fileprivate func drain() {
    require(.drainHost, DrainHostRequest(host: "db", untilTime: now + .hours(99)))
  }

  fileprivate func undrain() { require(.resumeHost, ResumeHostRequest(host: "db")) }
}

private func hour(_ number: Int64) -> Instant { Year.start + .hours(number) }

/// What a schedule owes after each kind of gap, and what repairs it. `TimeCheck` mixes these at random.
@Suite struct OwedTimeTests {
  @Test(
    arguments: [
      (Schedule.CatchUp.each, "oMMM", [Int64(1), 2, 3, 4], "dddd"), (.latest, "ssso", [4], "sssd"),
    ], [false, true])
  func aDrainCostsNoTimeThatThePolicyWants(
    expected: (Schedule.CatchUp, waiting: String, runs: [Int64], after: String), isFlow: Bool
  ) {
    let cluster = TimeCluster.hourly(expected.0, isFlow: isFlow)
    cluster.drain()
    #expect(cluster.pass(1...4) == [] && cluster.states == expected.waiting)
    #expect(expected.0 != .each || !cluster.isHealthy)
    cluster.electLeader()
    cluster.undrain()
    #expect(cluster.work() == expected.runs)
    #expect(cluster.states == expected.after && cluster.isHealthy)
  }

  @Test(arguments: [
    (Schedule.CatchUp.each, "dFFd", 2), (.latest, "dffd", 0), (.nothing, "dffd", 0),
  ])
  func onlyThePolicyDecidesWhetherASuccessReplacesAFailure(
    catchUp: Schedule.CatchUp, states: String, letters: Int
  ) {
    let cluster = TimeCluster.hourly(catchUp)
    cluster.pass(1...3, failing: [2, 3])
    #expect(cluster.states.last == "F" && cluster.runs.last?.deadLetter == true)
    cluster.pass(4...4)
    #expect(cluster.states == states && cluster.runs.count(where: \.deadLetter) == letters)
    #expect(cluster.isHealthy == (letters == 0))
  }

  @Test func timesBeyondTheWindowStayOwed() {
    let cluster = TimeCluster.hourly(.each) { $0.catchUpWindow = .minutes(150) }
    #expect(cluster.pass(6...6) == [4, 5, 6])
    #expect(cluster.states == "MMMddd" && !cluster.isHealthy)
    cluster.require(.triggerSchedule, TriggerScheduleRequest(schedule: TimeCluster.schedule))
    #expect(cluster.work() == [6] && cluster.states == "MMMddd")
  }

  @Test(arguments: [(false, "d"), (true, "F")])
  func aTriggerRunsTheLatestTimeUnlessItsFlowMustBeContinued(isFlow: Bool, state: String) {
    let cluster = TimeCluster.hourly(.each, isFlow: isFlow)
    cluster.pass(1...2, failing: [1, 2])
    cluster.require(.triggerSchedule, TriggerScheduleRequest(schedule: TimeCluster.schedule))
    #expect(cluster.work().count == 1 && cluster.states == "F" + state)
  }

  @Test func aPauseThatBecomesPermanentKeepsItsEarlierTimes() {
    let cluster = TimeCluster.hourly(.each)
    cluster.require(.pauseSchedule, PauseScheduleRequest(schedule: TimeCluster.schedule))
    cluster.now = hour(2) + .seconds(1)
    cluster.require(
      .pauseSchedule, PauseScheduleRequest(schedule: TimeCluster.schedule, permanent: true))
    cluster.pass(3...3)
    cluster.require(.resumeSchedule, ResumeScheduleRequest(schedule: TimeCluster.schedule))
    #expect(cluster.pass(4...4) == [4] && cluster.states == "MMsd")
  }

  @Test func aNewNameLosesNoOwedTimeAndRepeatsNoDoneOne() {
    let cluster = TimeCluster.hourly(.each)
    cluster.pass(1...2, failing: [2])
    func rename(to name: String) -> Bool {
      var request = ApplyJobsRequest(jobs: [Job(name: "load", command: "load")])
      request.withSchedules = true
      request.schedules = [
        Schedule(name: name, job: "load", timing: .cron("0 * * * *"), catchUp: .each)
      ]
      return cluster.apply(.applyJobs, request.encoded()) != nil
    }
    #expect(!rename(to: "other") && cluster.states == "dF")
    #expect(cluster.backfill(2...2) && cluster.work() == [2])
    #expect(rename(to: "other") && rename(to: "daily") && cluster.states == "--")
    #expect(cluster.backfill(0...2) && cluster.work() == [0])
  }

  @Test(arguments: [false, true]) func aBackfillRunsWhatIsNotDone(isFlow: Bool) {
    let cluster = TimeCluster.hourly(.each, isFlow: isFlow)
    cluster.pass(1...4, failing: [2])
    let failed = cluster.runs.dropFirst().first?.id
    #expect(cluster.backfill(-1...4) && !cluster.backfill(2...3))
    #expect(cluster.work() == [-1, 0, 2] && cluster.states == "dddd" && cluster.isHealthy)
    #expect(
      cluster.runs.last?.requeuedFrom == failed && !cluster.runs.contains(where: \.deadLetter))
    #expect(cluster.backfill(-1...4) && cluster.work() == [])
    #expect(cluster.backfill(2...3) { $0.repeats = true } && cluster.work() == [2, 3])
  }

  @Test func aBackfillMakesItsTimesOwedUnderAnyPolicy() {
    let cluster = TimeCluster.hourly(.latest)
    #expect(cluster.pass(3...3) == [3])
    #expect(cluster.backfill(1...1) && cluster.work(failing: [1]) == [1])
    cluster.pass(4...4)
    #expect(cluster.states == "Fsdd" && !cluster.isHealthy)
  }

  @Test(arguments: [
    (CommandKind.pauseSchedule, CommandKind.resumeSchedule, TimeCluster.schedule),
    (.disableJob, .enableJob, "load"),
  ])
  func theTimesOfAPauseAreOwedUntilTheyAreRun(stop: CommandKind, resume: CommandKind, name: String)
  {
    let cluster = TimeCluster.hourly(.each)
    cluster.pass(1...1)
    // The name is the first field of all four requests.
    cluster.require(stop, GetJobRequest(job: name))
    #expect(cluster.pass(2...3) == [] && cluster.states == "dMM" && !cluster.isHealthy)
    cluster.require(resume, GetJobRequest(job: name))
    #expect(cluster.pass(4...4) == [4] && cluster.states == "dMMd" && !cluster.isHealthy)
    #expect(cluster.backfill(-5...4) { $0.isOwedOnly = true } && cluster.work() == [2, 3])
    #expect(cluster.states == "dddd" && cluster.isHealthy)
  }

  @Test func aDismissalCoversOnlyItsRange() throws {
    let cluster = TimeCluster.hourly(.each)
    cluster.pass(1...5, failing: [1, 2, 4, 5])
    func dismiss(_ start: Int64, _ end: Int64, isDryRun: Bool = false) -> UInt64? {
      let request = DismissScheduledTimesRequest(
        schedule: TimeCluster.schedule,
        range: TimeRange(startTime: hour(start), endTime: hour(end)),
        validateOnly: isDryRun)
      return cluster.apply(.dismissTimes, request.encoded())
        .flatMap { try? DismissScheduledTimesResponse(decoding: $0) }?.count
    }
    #expect(dismiss(2, 5, isDryRun: true) == 2 && cluster.states == "FFdFF")
    #expect(dismiss(2, 5) == 2 && cluster.states == "FxdxF")
    #expect(cluster.runs.map(\.deadLetter) == [true, false, false, false, true])
    #expect(dismiss(5, 2) == nil && dismiss(8, 9) == nil)
    #expect(cluster.backfill(1...5) && cluster.work() == [1, 5])
  }

  @Test func aFreezePostponesAOneTimeRun() {
    let cluster = TimeCluster.hourly(.latest) { $0.timing = .atTime(hour(1)) }
    cluster.require(.freeze, FreezeRequest(scope: .schedules, untilTime: hour(3)))
    #expect(cluster.pass(1...2) == [] && cluster.states == "M-")
    cluster.electLeader()
    #expect(cluster.pass(3...4) == [1] && cluster.states == "d---")
  }

  @Test func aScheduleThatOwesTooMuchPausesAndForgetsNothing() {
    let cluster = TimeCluster.hourly(.each) {
      ($0.timing, $0.catchUpWindow) = (.cron("0,1 * * * *"), .seconds(1))
    }
    let hours = Int64(TimeHistory.maxOwed) + 200
    cluster.now = hour(hours) + .minutes(30)
    cluster.lead()
    let schedule = cluster.machine.schedule(cluster.id)
    let owed = cluster.machine.owedTimes(of: cluster.id)
    #expect(schedule?.isPaused == true && !cluster.isHealthy && owed.count > TimeHistory.maxOwed)
    #expect(owed.first?.times.first == hour(1) && owed.last?.times.last == schedule?.decided)
    #expect(owed.allSatisfy { $0.times.count == 2 })
  }

  @Test func theUpgradeSeedsTheStatesAndStartsNoPastTime() {
    let cluster = TimeCluster.hourly(.latest, version: 12)
    cluster.pass(1...3, failing: [2])
    cluster.drain()
    cluster.pass(4...6)
    #expect(cluster.states == "------")
    cluster.apply(.raiseVersion, RaiseVersionCommand(StateMachine.newestVersion).encoded())
    cluster.electLeader()
    cluster.lead()
    #expect(cluster.machine.schedule(cluster.id)?.catchUp == .all && cluster.states == "dFdoMM")
    cluster.undrain()
    #expect(cluster.work() == [4] && cluster.runs.contains(where: \.deadLetter))
    #expect(cluster.backfill(1...6) && cluster.work() == [2, 5, 6] && cluster.isHealthy)
  }

  @Test func randomHistoriesFollowTheModel() {
    var cases: Set<String> = []
    for seed in UInt64(0)..<6 {
      let report = TimeCheck.run(seed: seed)
      #expect(report.violation == nil, "seed \(seed):\n\(report.history.joined(separator: "\n"))")
      cases.formUnion(report.cases)
    }
    #expect(
      cases.isSuperset(of: [
        "outage", "drain", "pause", "edit", "clock ahead", "requeue", "backfill",
      ]))
  }

  @Test(arguments: [
    ("shares-times", "live runs"), ("repeats-done-times", "runs again"),
    ("forgets-paused-times", "has no state"), ("hides-owed-times", "is healthy"),
  ])
  func mutationViolatesItsInvariant(name: String, words: String) throws {
    let found = try #require(Bug(named: name)).findSeed(from: 0, through: 20)
    #expect(found?.violation.contains(words) == true)
  }
}
