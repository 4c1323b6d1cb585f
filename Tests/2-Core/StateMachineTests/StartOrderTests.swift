import Messages
import Scheduler
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// A leader with the real scheduler, and imported jobs in one order group. It starts at midnight.
private struct Site {
  var node = SingleNode.notifying()
  var free = FreeSessions()
  var running: [String: Grant] = [:]
  let midnight: Instant

  init(_ lines: KeyValuePairs<String, String> = ["dump": "0 2 * * *", "copy": "0 3 * * *"]) {
    midnight = Instant(seconds: (node.clock.seconds / 86_400 + 1) * 86_400)
    node.clock = midnight + .seconds(1)
    // The jobs are created in reverse, so that their IDs do not suggest the order.
    for (name, times) in lines.reversed() {
      let created = node.job(name) {
        ($0.schedule, $0.orderGroup, $0.importRecord) = (times, "tab", "r")
        $0.timeouts = Timeouts(attempt: .hours(12))
        ($0.labels, $0.notify) = ([Label("import", "tab")], NotifyPolicy(to: [SingleNode.ops]))
      }
      #expect(created.isSuccess)
    }
    fire()
  }

  func time(_ hours: Int64, _ minutes: Int64 = 0) -> Instant {
    midnight + .hours(hours) + .minutes(minutes)
  }

  mutating func fire() {
    var scheduler = Scheduler()
    for _ in 0..<10 {
      let commands = scheduler.decide(about: node.machine, now: node.clock, fires: true).commands
      if !commands.isEmpty { node.apply(commands) }
    }
  }

  /// Moves the clock and fires the schedules. Returns the jobs that then start.
  mutating func start(at time: Instant? = nil, fires: Bool = true) -> [String] {
    node.clock = time ?? node.clock
    if fires { fire() }
    for session in node.machine.allSessions { free[credits: session.id] = 100 }
    let pairs = node.machine.readyWork(for: &free, limit: 100, now: node.clock)
    if pairs.isEmpty { return [] }
    node.propose(.grant, GrantCommand(pairs: pairs).encoded())
    let grants = node.grants.map { (execution($0.execution).job, $0) }
    running.merge(grants) { $1 }
    return grants.map(\.0).sorted()
  }

  mutating func end(_ job: String) throws {
    let grant = running.removeValue(forKey: job)
    #expect(node.complete(try #require(grant)).isSuccess)
  }

  func execution(_ id: RecordID) -> Execution {
    node.query(.getExecution, GetExecutionRequest(execution: id.text)).message(Execution.self)
      ?? Execution()
  }

  func oldestRun(of job: String) -> Execution {
    let slot = node.machine.jobs.slot(named: job).flatMap {
      node.machine.executions.first(ofJob: $0)
    }
    return execution(slot.map { node.machine.executions[$0].id } ?? .none)
  }

  func health(of job: String) -> JobHealth {
    let alerts = node.machine.alerts(at: node.clock).jobs.unhealthy
    return alerts.first { $0.name == job }?.health ?? JobHealth(state: .healthy)
  }
}

@Suite struct StartOrderTests {
  @Test(arguments: [false, true])
  func lateRunStartsWhenTheEarlierOneEnds(isHostOutage: Bool) throws {
    var site = Site()
    if isHostOutage {
      site.node.disconnect(site.node.machine.allSessions[0].id)
      #expect(site.start(at: site.time(2)) + site.start(at: site.time(3)) == [])
      #expect(site.health(of: "copy").reason == .noWorker)
      #expect(!site.health(of: "copy").nextStep.contains("--on"))
      _ = site.node.session()
    }
    #expect(site.start(at: site.time(9)) == ["dump"])
    let waiting = site.oldestRun(of: "copy").waiting
    #expect(waiting?.reason == .predecessor && waiting?.on == [site.oldestRun(of: "dump").id])
    #expect(waiting?.untilTime?.seconds == site.time(10).seconds)
    #expect(site.start(at: site.time(9, 50)) == [] && site.health(of: "copy").state == .healthy)
    try site.end("dump")
    #expect(site.health(of: "copy").state == .healthy && site.start() == ["copy"])
    #expect(isHostOutage || site.node.alerts.isEmpty)
  }

  @Test(arguments: [false, true])
  func outageOfADayEndsWithTheNewestRun(isHostOutage: Bool) throws {
    var site = Site(["start": "0 6 * * *", "stop": "0 22 * * *"])
    if isHostOutage {
      site.node.disconnect(site.node.machine.allSessions[0].id)
      for hour: Int64 in [6, 22, 30] { #expect(site.start(at: site.time(hour)) == []) }
      _ = site.node.session()
    }
    #expect(site.start(at: site.time(34)) == ["stop"])
    try site.end("stop")
    #expect(site.start() == ["start"])
  }

  @Test func waitEndsAfterTheGapAlsoUnderANewLeaderWithoutEntries() throws {
    var site = Site()
    #expect(site.start(at: site.time(9)) == ["dump"])
    try site.node.continueReloaded()
    site.free = FreeSessions()
    #expect(site.start(at: site.time(9, 59), fires: false) == [])
    site.node.clock = site.time(10, 1)
    #expect(site.health(of: "copy").state == .healthy && site.start(fires: false) == ["copy"])
  }

  @Test func shortRunInBetweenDoesNotReleaseTheNext() throws {
    var site = Site(["dump": "0 2 * * *", "short": "5 2 * * *", "copy": "0 3 * * *"])
    #expect(site.start(at: site.time(9)) == ["dump"])
    #expect(site.start(at: site.time(9, 6)) == ["short"])
    try site.end("short")
    #expect(site.start(at: site.time(9, 30)) == [])
    try site.end("dump")
    #expect(site.start() == ["copy"])
  }

  @Test(arguments: [0, 50]) func runOnTimeWaitsOnlyForOneThatStartedLate(minutes: Int64) {
    var site = Site()
    #expect(site.start(at: site.time(2, minutes)) == ["dump"])
    #expect(site.start(at: site.time(3)) == (minutes == 0 ? ["copy"] : []))
    #expect(site.start(at: site.time(3, 49)) == [])
    #expect(site.start(at: site.time(3, 51)) == (minutes == 0 ? [] : ["copy"]))
  }

  @Test func frequentRunsOnTimeAndRequestedRunsNeverWait() {
    var site = Site(["dump": "0 2 * * *", "copy": "0 3 * * *", "report": "10 9,10 * * *"])
    #expect(site.start(at: site.time(9)) == ["dump"])
    #expect(site.start(at: site.time(9, 10)) == ["report"])
    let requested = site.node.enqueue("copy")
    #expect(site.start() == ["copy"] && site.running["copy"]?.execution == requested)
  }

  @Test func frequentJobStartsBeforeItsNextRunIsDue() {
    var site = Site(["dump": "0 2 * * *", "poll": "*/10 * * * *"])
    #expect(site.start(at: site.time(9, 3)) == ["dump"])
    #expect(site.start(at: site.time(9, 8)) == [] && site.start(at: site.time(9, 9)) == ["poll"])
  }

  @Test func runWaitsForAnEarlierOneThatTheSchedulerHasYetToCreate() {
    var (site, scheduler) = (Site(), Scheduler())
    site.node.clock = site.time(9)
    let commands = scheduler.decide(about: site.node.machine, now: site.time(9), fires: true)
      .commands
    site.node.apply(commands.suffix(1))
    #expect(site.oldestRun(of: "copy").id != "" && site.start(fires: false) == [])
    #expect(site.start(at: site.time(9, 2), fires: false) == ["copy"])
  }

  @Test(arguments: ["placement", "disable", "ungroup", "cancel"])
  func runThatCannotStartOrLeftTheGroupHoldsNothingBack(change: String) {
    var (site, job) = (Site(), Job(name: "dump"))
    job.placement = Placement(required: "host = elsewhere")
    if change == "placement" {
      site.node.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["placement"]))
    }
    site.node.clock = site.time(9)
    site.fire()
    switch change {
    case "disable": site.node.send(.disableJob, DisableJobRequest(job: "dump"))
    case "ungroup":
      site.node.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["order_group"]))
    case "cancel":
      let request = CancelExecutionRequest(execution: site.oldestRun(of: "dump").id)
      site.node.send(.cancelExecution, request)
    default: break
    }
    #expect(site.start().contains("copy"))
  }

  @Test func flowCannotJoinAGroup() {
    var node = SingleNode()
    let outcome = node.job("fleet") { ($0.orderGroup, $0.target) = ("tab", Target(mode: .all)) }
    #expect(outcome.failure?.violations.first?.field == "job.order_group")
  }

  @Test func disabledImportSetIsOneIncidentThatNamesItsAuthor() {
    var (site, watchdog) = (Site(), Watchdog())
    for job in ["dump", "copy"] {
      site.node.send(.disableJob, DisableJobRequest(job: job, note: "\(JobStop.importNote): why"))
    }
    site.node.tick(after: .hours(24 * 8))
    site.node.apply([watchdog.examine(site.node.machine, at: site.node.clock)].compactMap { $0 })
    site.node.idle(for: .minutes(1))
    let health = site.health(of: "dump")
    #expect(health.message.hasSuffix("disabled by ann: clusterctl import disable: why."))
    #expect(health.nextStep.contains("import disable tab --permanent"))
    #expect(!health.nextStep.contains("job enable"))
    #expect(Set(site.node.listedNotifications().map(\.incident?.id)) == ["import/tab"])
  }
}
