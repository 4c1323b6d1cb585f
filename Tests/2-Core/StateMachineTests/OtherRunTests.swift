import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// How a schedule's overlap policy treats the runs of its job that are not its own.
@Suite struct OtherRunTests {
  private var node = SingleNode()

  private mutating func begin(version: UInt32 = 13, _ change: (inout Job) -> Void = { _ in }) {
    node = SingleNode(version: version)
    node.worker(on: "h") { $0.capabilities?.features.append("parameters") }
    node.singleTryJobs("a") {
      $0.timeouts = Timeouts(attempt: .hours(9))
      change(&$0)
    }
  }

  private mutating func schedule(
    _ name: String = "s", _ overlap: Schedule.Overlap = .skip,
    _ change: (inout Schedule) -> Void = { _ in }
  ) throws -> RecordID {
    var schedule = Schedule(name: name, job: "a", timing: .cron("* * * * *"), overlap: overlap)
    change(&schedule)
    let created = node.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    return try #require(created.message(Schedule.self).flatMap { RecordID(text: $0.id) })
  }

  private mutating func runByHand(_ payload: String = "") throws -> Grant {
    node.send(.executeJob, ExecuteJobRequest(job: "a", payload: Bytes(payload.utf8)))
    return try #require(node.startAll().first)
  }

  /// Fires the schedules, and returns the runs that then start on a reloaded machine.
  private mutating func fire(_ ids: RecordID...) throws -> [Grant] {
    for id in ids { node.dueTime(of: id) }
    for id in ids { node.fire(id) }
    try node.continueReloaded()
    return node.startAll()
  }

  private func skips(_ name: String = "s") -> [String] {
    let page = node.query(.listSkips, ListSkipsRequest(schedule: "a/\(name)"))
    return page.message(ListSkipsResponse.self)?.skips.filter { $0.reason == .overlap }.map(\.on)
      ?? []
  }

  /// How many of two scheduled runs start after the other run has ended.
  static let policies: [(Schedule.Overlap, Int)] = [
    (.skip, 0), (.bufferOne, 1), (.bufferAll, 2), (.cancelOther, 1), (.terminateOther, 1),
  ]

  @Test(arguments: policies, ["manual", "enqueued", "requeued", "scheduled"])
  mutating func everyPolicyYieldsAndNoneEndsTheOtherRun(
    policy: (Schedule.Overlap, Int), origin: String
  ) throws {
    for version in [UInt32(12), 13] {
      begin(version: version)
      let id = try schedule("s", policy.0)
      switch origin {
      case "manual": node.send(.executeJob, ExecuteJobRequest(job: "a"))
      case "enqueued": _ = node.enqueue("a")
      case "scheduled": node.fire(try schedule("other"))
      default:
        let failed = try runByHand()
        node.fail(failed)
        _ = node.repeatFlow(failed.execution)
      }
      let other = try #require(node.startAll().first)
      #expect(node.machine.skipsForOverlap(schedule: id) == (version == 13 && policy.0 == .skip))
      #expect(try fire(id).count == (version == 12 ? 1 : 0))
      guard version == 13 else { continue }
      #expect(try fire(id).isEmpty)
      #expect(node.storedExecution(other.execution.text).state == .running)
      if policy.0 == .skip { #expect(skips() == [other.execution.text]) }
      node.complete(other)
      for _ in 0..<policy.1 {
        let started = node.startAll()
        #expect(started.count == 1)
        for grant in started { node.complete(grant) }
      }
      #expect(node.startAll().isEmpty)
      #expect(try fire(id).count == 1)
    }
  }

  @Test(arguments: [
    ("", #"{"region":"eu"}"#, true), (#"{"region":"eu"}"#, "{}", true),
    (#"{"region":"us"}"#, "", false), (#"{"a":1,"b":2}"#, #"{"b":2, "a":1}"#, true),
  ])
  mutating func onlyTheSameValuesOverlap(scheduled: String, manual: String, yields: Bool) throws {
    begin { $0.payloadSchema = SingleNode.regionSchema }
    _ = try runByHand(manual)
    let id = try schedule { $0.payload = Bytes(scheduled.utf8) }
    #expect(try fire(id).isEmpty == yields)
  }

  @Test mutating func allowAndRunsThatAreNotDueHoldNothingBack() throws {
    begin()
    let (skipping, allowing) = (try schedule(), try schedule("both", .allow))
    _ = node.enqueue("a") { $0.delay = .hours(1) }
    #expect(try fire(skipping, allowing).count == 2)
  }

  @Test(arguments: [("", "", 1), ("1", "", 2), ("", "us", 2)])
  mutating func schedulesThatAreDueTogetherRunOnce(payload: String, queue: String, runs: Int) throws
  {
    begin()
    let first = try schedule()
    let second = try schedule("second") { ($0.payload, $0.queue) = (Bytes(payload.utf8), queue) }
    for _ in 0..<5 {
      let started = try fire(first, second)
      #expect(started.count == runs)
      for grant in started { node.complete(grant) }
    }
    #expect(skips("second").isEmpty == (runs == 2))
    #expect(node.shownJob("a")?.health?.state == .healthy)
  }

  @Test mutating func schedulesWithBuffersTakeTurns() throws {
    begin()
    let (first, second) = (try schedule("s", .bufferAll), try schedule("second", .bufferAll))
    var running = try fire(first, second) + fire(first, second)
    var order: [RecordID?] = []
    while let grant = running.first {
      #expect(running.count == 1)
      order.append(node.machine.parentExecution(of: grant.execution)?.schedule)
      node.complete(grant)
      running = node.startAll()
    }
    #expect(order == [first, second, first, second])
  }

  @Test(arguments: ["once", "each", "date"])
  mutating func aRunThatNothingWouldReplaceWaits(kind: String) throws {
    begin { if kind == "date" { ($0.handler, $0.command) = ("", "export $CARILLON_DUE") } }
    let soon = node.clock + .minutes(1)
    let id = try schedule {
      if kind == "once" { $0.timing = .atTime(soon) }
      if kind == "each" { $0.catchUp = .each }
    }
    let other = try runByHand()
    // The text of a command decides nothing.
    #expect(try fire(id).isEmpty && skips().isEmpty == (kind != "date"))
    node.complete(other)
    #expect(node.startAll().count == (kind == "date" ? 0 : 1))
  }

  @Test mutating func aTriggerYieldsToItsOwnValues() throws {
    begin()
    _ = try schedule()
    _ = try runByHand("1")
    let reasons = ["1", "2"].map {
      node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "a/s", payload: Bytes($0.utf8)))
        .message(TriggerScheduleResponse.self)?.reason
    }
    #expect(reasons == ["OVERLAP", ""])
  }

  @Test mutating func aReplacedPayloadChangesTheValues() throws {
    begin { $0.deduplication = Deduplication(conflict: .replace, keyPointer: "/k") }
    let id = try schedule { $0.payload = SingleNode.keyed("new").payload }
    try node.ask("old")
    #expect(!node.machine.skipsForOverlap(schedule: id))
    try node.ask("new")
    #expect(node.machine.skipsForOverlap(schedule: id))
  }

  @Test mutating func aCancelledFlowCountsUntilItsPartsHaveStopped() throws {
    begin { ($0.handler, $0.steps) = ("", [FlowStep(name: "x", command: "x")]) }
    let id = try schedule("s", .bufferOne)
    let run = node.enqueue("a")
    try node.settleFlows()
    let part = try #require(node.startAll().first)
    node.cancel(run)
    #expect(try fire(id).isEmpty)
    try node.settleFlows()
    #expect(node.startAll().isEmpty)
    node.fail(part, .cancelled)
    try node.settleFlows()
    #expect(node.startAll().count == 1)
  }

  @Test mutating func healthNamesTheRunThatHoldsTheScheduleBack() throws {
    begin()
    let id = try schedule()
    let other = try runByHand()
    for _ in 0..<5 { _ = try fire(id) }
    let health = node.shownJob("a")?.health
    #expect(health?.reason == .runsSkipped && health?.execution == other.execution.text)
    node.complete(other)
    #expect(node.shownJob("a")?.health?.state == .healthy)
  }
}
