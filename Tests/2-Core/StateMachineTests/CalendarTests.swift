import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Calendars, the options of schedules and freezes by filter. `SchedulerTests` has due times.
@Suite struct CalendarTests {
  private var node = SingleNode()

  @discardableResult
  private mutating func schedule(by principal: String = "ann", _ change: (inout Schedule) -> Void)
    -> CommandOutcome
  {
    var schedule = Schedule(name: "s", job: "a", timing: .cron("@daily"))
    change(&schedule)
    return node.send(
      .createSchedule, CreateScheduleRequest(schedule: schedule), principal: principal)
  }

  private mutating func push(_ keys: String) -> CommandOutcome {
    let handler = #"{"name":"a","handler":"a","schedules":[{"name":"s","cron":"@daily",\#(keys)}]}"#
    let manifest = #"{"name":"m","capabilities":{"jobs":{"handlers":[\#(handler)]}}}"#
    return node.send(.applyModule, ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true))
  }

  @Test(arguments: [
    "", "2027-02-29", "02-30", "13-01", "00-10", "0000-01-01", "24.12.2027", "1-1", "12-24..",
    "12024",
    "12-24..2027-12-26", "2027-12-26..2027-12-24", "12-24.12-26", "-----", " 12-24", "12-24,x",
    "2027-12-20 .. 2027-12-31", "2027-12-20 ..31", "12-20 - 12-31 Break", "12-20 – 12-31",
    "12-20 to 01-02", "2027-12-20 2027-12-31",
  ])
  mutating func aBadDayIsRefusedWithItsPlace(_ day: String) {
    let calendar = Calendar(name: "c", days: ["02-29", day])
    let outcome = node.send(.createCalendar, CreateCalendarRequest(calendar: calendar))
    #expect(outcome.failure?.violations.first?.field == "calendar.days[1]")
  }

  @Test(arguments: ["07-04 - 4th of July", "12-24 ... and eve", "12-24 12-24 Eve", "05-08 1945"])
  mutating func aNameMayContainDigitsAndDashes(_ day: String) {
    let calendar = Calendar(name: "c", days: [day])
    #expect(node.send(.createCalendar, CreateCalendarRequest(calendar: calendar)).isSuccess)
  }

  @Test func daysMayOverlap() throws {
    let days = try CalendarDays(["12-25 b", "12-24..12-26 a", "12-26..12-27", "2027-12-28 c"], "")
    let names = (23...29).map { days.name(of: CivilDate(year: 2_027, month: 12, day: $0)) }
    #expect(names == [nil, "a", "a", "a", "", "c", nil])
  }

  @Test mutating func aCalendarExistsWhileAScheduleNamesIt() throws {
    let keys = #""calendars":["c"],"queue":"q","exclusions":[{"cron":"@daily","span":"1h"}]"#
    #expect(push(keys).reason == .notFound && node.machine.jobs.count == 0)
    node.send(
      .createCalendar, CreateCalendarRequest(calendar: Calendar(name: "c", days: ["12-24"])))
    #expect(push(#""exclusions":[{"cron":"@daily"}]"#).reason == .fieldInvalid)
    #expect(
      push(keys).isSuccess && push(keys).isSuccess && node.machine.allSchedules[0].number == 1)
    let closing = Queue(name: "q", windows: node.machine.allSchedules[0].exclusions)
    node.send(.updateQueue, UpdateQueueRequest(queue: closing))
    node.send(
      .pauseSchedule, PauseScheduleRequest(schedule: "a/s", untilTime: node.clock + .hours(1)))
    try node.continueReloaded()
    let deletion = DeleteCalendarRequest(calendar: "c")
    #expect(node.send(.deleteCalendar, deletion).failure?.code == .failedPrecondition)
    #expect(push(#""priority":2"#).isSuccess && node.send(.deleteCalendar, deletion).isSuccess)
    node.send(.deleteSchedule, DeleteScheduleRequest(schedule: "a/s"))
    try node.continueReloaded()
  }

  @Test mutating func aTeamSeesItsOwnSchedulesAndUsesItsOwnQueues() {
    node = .withTwoTeams()
    #expect(node.grant("eve", .operator, Binding(queues: ["ours"])).isSuccess)
    let creation = CreateCalendarRequest(calendar: Calendar(name: "c"))
    #expect(node.send(.createCalendar, creation, principal: "eve").reason == .permissionDenied)
    node.send(.createCalendar, creation)
    #expect(
      !schedule(by: "eve") { ($0.job, $0.name, $0.queue) = ("ours", "n", "theirs") }.isSuccess)
    for (job, who) in [("ours", "eve"), ("theirs", "ann")] {
      #expect(schedule(by: who) { ($0.job, $0.name, $0.calendars) = (job, "n", ["c"]) }.isSuccess)
    }
    let move = UpdateScheduleRequest(
      schedule: Schedule(name: "n", job: "ours", queue: "theirs"), updateMask: ["queue"])
    #expect(!node.send(.updateSchedule, move, principal: "eve").isSuccess)
    let shown = node.query(.getCalendar, GetCalendarRequest(calendar: "c"), by: "eve")
    #expect(shown.message(Calendar.self)?.schedules == ["ours/n"])
  }

  @Test mutating func onlyAFailurePausesAndItEmptiesTheBuffer() throws {
    node.singleTryJobs("a")
    schedule { ($0.pauseOnFailure, $0.overlap, $0.queue, $0.priority) = (true, .bufferAll, "q", 2) }
    let session = node.session(queues: ["q"])
    for _ in 0..<3 { node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "a/s")) }
    let first = try #require(node.dispatch([session]).first)
    #expect(node.machine.liveExecution(first.execution)?.priority == 2)
    #expect(node.complete(first).isSuccess && !node.machine.allSchedules[0].isPaused)
    let second = try #require(node.dispatch([session]).first)
    #expect(node.fail(second).isSuccess && node.dispatch([session]).isEmpty)
    try node.continueReloaded()
    let state = node.machine.allSchedules[0]
    #expect(state.isPaused && state.buffered.isEmpty && state.note.contains(second.execution.text))
  }

  @Test(arguments: [FreezeRequest.Scope.everything, .queues])
  mutating func aFreezeFollowsLabelsAndNewRecords(scope: FreezeRequest.Scope) throws {
    func label(_ name: String, _ site: String) {
      let labels = [Label("site", site)]
      node.send(.updateQueue, UpdateQueueRequest(queue: Queue(name: name, labels: labels)))
      node.send(
        .updateJob, UpdateJobRequest(job: Job(name: name, labels: labels), updateMask: ["labels"]))
    }
    let session = node.session()
    for name in ["a", "b", "c"] { _ = node.job(name) { $0.queue = name } }
    label("a", "x")
    label("b", "x")
    let request = FreezeRequest(scope: scope, filter: "labels.site = x OR name = d")
    let freeze = try #require(node.send(.freeze, request).message(FreezeRecord.self))
    _ = node.job("d") { $0.queue = "d" }
    let ids = try ["a", "b", "c", "d"].map { try node.newExecution($0) }
    label("b", "y")
    label("c", "x")
    #expect(freeze.touches == 2 && node.dispatch([session]).map(\.jobName) == ["b"])
    try node.continueReloaded()
    #expect(node.machine.liveExecution(ids[3])?.waiting?.on == [freeze.id])
    #expect(node.dispatch([session]).isEmpty)
    node.send(.unfreeze, UnfreezeRequest(freeze: freeze.id))
    #expect(node.dispatch([session]).count == 3)
  }

  @Test mutating func aFreezeOfModulesSparesOtherJobs() {
    node.send(.freeze, FreezeRequest(scope: .modules))
    #expect(push(#""priority":2"#).isSuccess && node.job("b").isSuccess)
    for job in ["a", "b"] { _ = node.enqueue(job) }
    #expect(node.dispatch([node.session()]).map(\.jobName) == ["b"])
    #expect(node.machine.freeze(leavingOut: node.clock, of: 0) != nil)
  }
}
