import Messages
import Testing
import Units

@testable import Leader
@testable import StateMachine

@Suite struct ScheduledDeadLetterTests {
  private var node = SingleNode(version: StateMachine.firstVersion)

  private var letters: [RecordID] { node.machine.deadLetters.sorted().map(\.id) }

  private mutating func found(at version: UInt32) {
    if version < StateMachine.oldestVersion { node = SingleNode(version: version) }
    node.raiseVersion(to: version)
    node.clean()
    _ = node.session()
    node.job("a", notify: nil, schedule: "* * * * *")
  }

  private mutating func failScheduledRuns(_ count: Int, of schedule: Int = 0) -> [RecordID] {
    var failed: [RecordID] = []
    for _ in 0..<count {
      node.fireSchedule(schedule)
      for grant in node.startAll() {
        node.fail(grant)
        failed.append(grant.execution)
      }
    }
    #expect(failed.count == count)
    return failed
  }

  @Test mutating func newClusterKeepsTheOwedScheduledRunAndAllOthers() throws {
    found(at: 13)
    node.runOnce(succeeds: false)
    let manual = letters
    var scheduled = failScheduledRuns(11)
    try node.continueReloaded()
    scheduled += failScheduledRuns(1)
    #expect(manual.count == 1 && letters == manual + scheduled[11...])
    #expect(node.records(.deadLetter).count == 2)

    node.set(Retention(failed: Retention.Rule(age: .minutes(1))))
    node.tick(after: .hours(1))
    node.clean()
    #expect((manual + scheduled).filter { node.finished($0) != nil } == letters)
    try node.checkLedger()
  }

  @Test mutating func aJobThatUsesItsDateKeepsEveryFailedDate() {
    found(at: 12)
    node.edit("a", "handler", "command") { $0.command = "load $CARILLON_DUE" }
    _ = node.worker(on: "a")
    let failed = failScheduledRuns(12)
    #expect(letters == failed)
  }

  @Test(arguments: [("load $CARILLON_DUE", 2), ("load", 0)])
  mutating func aRequeueCostsNoOtherDate(command: String, later: Int) throws {
    found(at: 12)
    node.edit("a", "handler", "command") { $0.command = command }
    _ = node.worker(on: "a")
    _ = failScheduledRuns(1)
    #expect(try node.runToEnd(OperationSpec(.requeue, where: "job = a")).done == 1)
    for _ in 0..<2 { node.fireSchedule() }
    var runs = 0
    while let grant = node.startAll().first {
      node.complete(grant)
      runs += 1
    }
    #expect(runs == 1 + later)
  }

  @Test mutating func theFailuresOfOneScheduleDoNotReplaceThoseOfAnother() throws {
    found(at: 12)
    let full = failScheduledRuns(1)
    let schedule = Schedule(name: "incremental", job: "a", timing: .cron("* * * * *"))
    #expect(node.send(.createSchedule, CreateScheduleRequest(schedule: schedule)).isSuccess)
    var others = failScheduledRuns(11, of: 1)
    try node.continueReloaded()
    others += failScheduledRuns(1, of: 1)
    #expect(letters == full + others[2...])
  }

  @Test mutating func upgradedClusterDiscardsNothingUntilItOptsIn() throws {
    found(at: 10)
    let earlier = failScheduledRuns(2)
    node.raiseVersion(to: 12)
    #expect(node.send(.updateSettings, UpdateSettingsRequest(settings: Settings())).isSuccess)
    let later = failScheduledRuns(11)
    #expect(letters == earlier + later)

    let request = UpdateSettingsRequest(
      settings: Settings(scheduledDeadLetters: 1), updateMask: ["scheduled_dead_letters"])
    #expect(node.send(.updateSettings, request).isSuccess)
    try node.continueReloaded()
    let newest = failScheduledRuns(1)
    #expect(letters == earlier + newest)
  }
}
