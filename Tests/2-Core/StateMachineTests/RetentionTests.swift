import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Which ended executions retention keeps.
@Suite struct RetentionTests {
  private static func days(_ count: Int64) -> TimeSpan { .hours(24 * count) }

  @Test func jobKeepsLongerOrShorterThanTheCluster() throws {
    var node = SingleNode.retaining()
    node.set(Retention(keepLast: 0))
    node.job("short", retention: Retention(completed: .init(age: .hours(2))))
    node.job("long", retention: Retention(completed: .init(age: Self.days(100))))
    let ids = try ["long", "a", "short"].map { try node.run($0) }
    let failed = try node.run("short", .failed)
    let expected = [
      (TimeSpan.hours(1), ids + [failed]), (.hours(2), [ids[0], ids[1], failed]),
      (Self.days(7), [ids[0], failed]), (Self.days(23), [ids[0]]), (Self.days(70), []),
    ]
    for (duration, left) in expected {
      // No entry is written meanwhile.
      node.clock = node.clock + duration
      node.clean()
      #expect(node.history == left, "after \(duration)")
      try node.checkLedger()
    }
    #expect(node.clean() == 0 && node.machine.ledger.series.isEmpty)
  }

  @Test func cancelledFollowsFailedUntilItHasAnAge() throws {
    var node = SingleNode.retaining()
    let ids = [try node.run("a", .failed), try node.run("a", .cancelled)]
    node.set(Retention(failed: .init(age: .minutes(1)), cancelled: .init(age: .minutes(5))))
    node.tick(after: .minutes(2))
    node.clean()
    #expect(node.history == [ids[1]])
    node.set(Retention(failed: .init(age: .minutes(1))))
    node.clean()
    #expect(node.history.isEmpty)
  }

  @Test func rareJobKeepsItsLastRunsAndHoldsUpNobody() throws {
    var node = SingleNode.retaining()
    node.job("rare", retention: nil)
    let rare = [try node.run("rare", .failed), try node.run("rare")]
    let others = try (0..<8).map { _ in try node.run("a") }
    node.tick(after: Self.days(400))
    node.clean()
    #expect(node.history == rare + others.suffix(3))
    // What stays costs a step neither a read of executions nor an entry.
    var planner = RetentionPlanner()
    var step = planner.begin(node.machine, now: node.clock)
    while case .read(let reads, let run) = step {
      let found = reads.map(node.read)
      #expect(found.joined().isEmpty)
      step = run.resume(found)
    }
    guard case .answer(let answer) = step else { throw KeepingTests.Missing() }
    #expect(planner.end(answer).command == nil)
    #expect(node.send(.deleteJob, DeleteJobRequest(job: "rare")).isSuccess)
    node.clean()
    #expect(node.history == Array(others.suffix(3)))
    try node.checkLedger()
  }

  @Test(arguments: [
    (Retention(completed: .init(age: .hours(1))), 3),
    (Retention(completed: .init(age: .minutes(59))), 0),
    (Retention(completed: .init(age: .seconds(2)), keepLast: 1), 1),
    (Retention(completed: .init(count: 2)), 2), (Retention(completed: .init(bytes: 1)), 0),
    (Retention(completed: .init(bytes: 1 << 20)), 3),
    (Retention(completed: .init(count: 1, bytes: 1), keepLast: 4), 4), (Retention(keepLast: 0), 0),
  ])
  func defaultOfKeepLastGivesWayAndAChosenOneDoesNot(_ retention: Retention, left: Int) throws {
    var node = SingleNode.retaining(retention)
    let ids = try (0..<5).map { _ in try node.run("a") }
    node.tick(after: Self.days(8))
    node.clean()
    #expect(node.history == Array(ids.suffix(left)))
  }

  @Test func countOfAJobGoesByTheEndAndLeavesOtherJobsAlone() throws {
    var node = SingleNode.retaining(Retention(completed: .init(count: 2)))
    node.job("b", retention: nil)
    let slow = try node.newExecution("a")
    let grant = try #require(node.dispatch([node.session()]).first)
    let ids = try (0..<4).map { _ in try node.run("a") }
    let others = try (0..<4).map { _ in try node.run("b") }
    node.complete(grant)
    node.clean()
    #expect(node.history == [slow, ids[3]] + others)
    try node.checkLedger()
  }

  @Test(arguments: [
    (9_000, 2, [Int]()), (2, 9_000, []), (2, 2, [9_000]), (3_000, 3_000, [1_000, 2_000]),
  ])
  func bytesIncludePayloadResultAndLog(payload: Int, result: Int, log: [Int]) throws {
    let size = Footprint.overhead + UInt64(payload + result + log.reduce(0, +))
    for isOpen in [true, false] {
      var node = SingleNode()
      if isOpen { node.clean() }
      node.job("a", retention: Retention(completed: .init(bytes: 3 * size - 1)))
      let ids = try (0..<5).map { _ in try node.run("a", payload: payload, result: result, log: log)
      }
      node.clean()
      #expect(node.history == Array(ids.suffix(2)))
      #expect(node.machine.ledger.totals[0] == Volume(count: 2, bytes: 2 * size))
      try node.checkLedger()
    }
  }

  @Test(arguments: [Retention.Rule(count: 7), Retention.Rule(bytes: 7 * 304)])
  func boundOfTheSettingsTakesTheOldestOfAllJobs(_ rule: Retention.Rule) throws {
    var node = SingleNode.retaining(Retention(completed: .init(age: Self.days(1_000))))
    node.job("b", retention: nil)
    node.job("rare", retention: Retention(keepLast: 1))
    let rare = try node.run("rare")
    let ids = try (0..<30).map { try node.run($0 % 5 < 2 ? "a" : "b") }
    node.set(Retention(completed: rule, keepLast: 0))
    node.clean()
    #expect(node.history == [rare] + ids.suffix(6))
    try node.checkLedger()
    // A bound that only last runs exceed leaves nothing to write.
    node.set(Retention(completed: .init(count: 1), keepLast: 1))
    node.clean()
    #expect(node.history == [rare, ids[26], ids[29]] && node.clean() == 0)
  }

  @Test func jobWithinItsOwnBytesKeepsItsLastRunsAboveTheBoundOfTheSettings() throws {
    var node = SingleNode.retaining(Retention(completed: .init(bytes: 1 << 20)))
    let ids = try (0..<5).map { _ in try node.run("a") }
    node.set(Retention(completed: .init(count: 1)))
    node.clean()
    #expect(node.history == Array(ids.suffix(3)))
  }

  @Test func noisyJobGivesUpItsOwnBeforeOthersLoseAny() throws {
    var node = SingleNode.retaining()
    node.job("noisy", retention: Retention(completed: .init(count: 2)))
    node.set(Retention(completed: .init(count: 8), keepLast: 0))
    let quiet = try (0..<5).map { _ in try node.run("a") }
    let noisy = try (0..<20).map { _ in try node.run("noisy") }
    node.clean()
    #expect(node.history == quiet + noisy.suffix(2))
  }

  /// More jobs than a step reads, one of which has nearly all executions.
  @Test(arguments: [Retention.Rule(count: 40), Retention.Rule(age: .minutes(1))])
  func stepsAreBoundedAndFullAmongManyJobs(_ rule: Retention.Rule) throws {
    var node = SingleNode.retaining()
    let names = (0..<300).map { "job\($0)" }
    for name in names { node.job(name, retention: nil) }
    func expire(_ jobs: [String]) throws {
      let end = node.clock + .seconds(1)
      try node.batch(jobs.map { EnqueueRequest(job: $0, startByTime: end) })
      node.tick(after: .seconds(2))
    }
    try expire(names)
    try expire(Array(repeating: "a", count: 600))
    node.tick(after: .minutes(2))
    try expire(names.prefix(20) + Array(repeating: "a", count: 20))
    let newest = Array(node.history.suffix(40))
    node.set(Retention(failed: rule, keepLast: 0))
    let before = node.log.count
    #expect(node.clean() <= 6)
    #expect(node.history == newest)
    for entry in node.log[before...] {
      var reader = try #require(CommandBatchReader(entry))
      let command = try #require(reader.next().flatMap { CleanCommand($0.body) })
      #expect(command.removals.flatMap(\.entries).count <= RetentionWork.base.executions)
    }
    try node.checkLedger()
  }

  @Test func logsOfAllAttemptsCountAndGoInSeveralSteps() throws {
    var node = SingleNode.retaining()
    _ = node.job("twice") { $0.indexedLabels = [IndexedLabel(key: "vm")] }
    let session = node.session()
    _ = node.enqueue("twice") { $0.labels = [Label("vm", "x")] }
    let first = try #require(node.dispatch([session]).first)
    for _ in 0..<5 {
      node.append(Array(repeating: 10, count: PartKeys.maxKeysPerScan / 4), to: first)
    }
    node.fail(first)
    node.machine = try node.reloaded()
    node.tick(after: .seconds(2))
    let second = try #require(node.dispatch([session]).first)
    node.append([50], to: second)
    node.complete(second)
    #expect(node.machine.ledger.totals[0].bytes == Footprint.overhead + 3 + 25_050)
    try node.run("twice", log: [20])
    node.set(Retention(completed: .init(age: .milliseconds(1))))
    node.tick(after: .seconds(1))
    #expect(node.clean() == 2 && node.history.isEmpty)
    try node.checkLedger()
  }

  @Test func deadLetterStaysUntilItIsDiscarded() throws {
    var node = SingleNode.retaining(Retention(failed: .init(count: 1), keepLast: 0))
    let letter = try node.newExecution("a")
    node.fail(try #require(node.dispatch([node.session()]).first))
    let ids = try (0..<3).map { _ in try node.run("a", .failed) }
    node.clean()
    #expect(node.history == [letter, ids[2]])
    node.send(
      .discardExecutions, DiscardExecutionsRequest(selection: Selection(ids: [letter.text])))
    node.clean()
    #expect(node.history == [ids[2]])
    try node.checkLedger()
  }

  @Test func historyFromBeforeTheUpgradeIsCountedAndRemoved() throws {
    var node = SingleNode(version: 8)
    node.job("a", retention: nil)
    let old = try (0..<12).map { _ in try node.run("a", payload: 5_000, log: [100]) }
    let waiting = try node.newExecution("a") { $0.payload = Bytes("[1,2,3]".utf8) }
    #expect(!node.machine.ledger.isOpen)
    node.propose(.raiseVersion, RaiseVersionCommand(StateMachine.newestVersion).encoded())
    #expect(RetentionPlanner.isUrgent(node.machine))
    var planner = RetentionPlanner()
    node.apply([try #require(node.plan(&planner).command)])
    node.complete(try #require(node.dispatch(node.machine.allSessions.map(\.id)).first))
    node.clean()
    #expect(node.machine.ledger.totals[0] == Volume(count: 13, bytes: 12 * 5_402 + 308))
    node.set(Retention(completed: .init(count: 4)))
    node.clean()
    #expect(node.history == old.suffix(3) + [waiting])
    try node.checkLedger()
  }

  /// A client deletes an execution between the leader's reads and its command.
  @Test(arguments: [true, false])
  func deletionDuringAStepIsCountedOnce(isOpen: Bool) throws {
    var node = SingleNode()
    if isOpen { node.clean() }
    node.job("a", retention: Retention(completed: .init(count: 3)))
    let ids = try (0..<4).map { _ in try node.run("a") }
    var planner = RetentionPlanner()
    if !isOpen { node.apply([try #require(node.plan(&planner).command)]) }
    let step = try #require(node.plan(&planner).command)
    for id in [ids[0], ids[3]] {
      guard case .success(let body) = node.query(.deletion, GetExecutionRequest(execution: id.text))
      else { throw KeepingTests.Missing() }
      for _ in 0..<2 { node.propose(.deleteExecution, body) }
    }
    node.apply([step, step])
    node.clean()
    #expect(node.history == [ids[1], ids[2]])
    try node.checkLedger()
  }

  @Test(arguments: [true, false])
  func longerRetentionVoidsTheStepThatIsUnderWay(ofJob: Bool) throws {
    var node = SingleNode.retaining()
    node.set(Retention(completed: .init(age: .seconds(1))))
    let id = try node.run("a")
    node.tick(after: .seconds(2))
    var planner = RetentionPlanner()
    let step = try #require(node.plan(&planner).command)
    let longer = Retention(completed: .init(age: .minutes(1)))
    if ofJob {
      let request = UpdateJobRequest(
        job: Job(name: "a", retention: longer), updateMask: ["retention"])
      #expect(node.send(.updateJob, request).isSuccess)
    } else {
      node.set(longer)
    }
    node.apply([step])
    node.clean()
    #expect(node.history == [id])
  }

  @Test func heldClusterDeletesNothing() throws {
    var node = SingleNode()
    node.clean()
    node.job("a", retention: nil)
    for _ in 0..<5 { try node.run("a") }
    node.machine.heldSince = node.clock
    node.tick(after: Self.days(400))
    let before = node.store
    #expect(node.clean() == 0 && node.store == before)
    #expect(node.send(.release, ReleaseRequest(rerunRunning: true)).isSuccess)
    node.clean()
    #expect(node.history.count < 5 && node.records(.event).count == 1)
  }

  @Test func messageOfAMissingExecutionNamesRetention() throws {
    var node = SingleNode.retaining(Retention(completed: .init(count: 1)))
    let id = try node.run("a")
    try node.run("a")
    node.clean()
    let answers = [
      node.query(.getExecution, GetExecutionRequest(execution: id.text)),
      node.query(.listLogs, ListLogsRequest(execution: id.text)),
      node.query(.listLogs, ListLogsRequest(execution: id.text, attempt: 1)),
    ]
    for answer in answers {
      #expect(answer.reason == .notFound && answer.failure?.message.contains("retention") == true)
    }
  }

  @Test func settingsAreShownAsSetAndOutlastARestart() throws {
    var node = SingleNode()
    let retention = Retention(
      completed: .init(age: .hours(1), count: 1, bytes: .max),
      failed: .init(age: .hours(2), count: 3),
      cancelled: .init(bytes: 4), keepLast: 0)
    let events = Retention.Rule(age: .hours(3), count: 5, bytes: 6)
    node.set(retention, events: events)
    let shown = try #require(node.query(.getSettings, Empty()).message(Settings.self))
    #expect(shown.retention == retention && shown.eventRetention == events)
    #expect(try node.reloaded().settings == node.machine.settings)
    let one = UpdateSettingsRequest(settings: Settings(), updateMask: ["retention.keep_last"])
    let changed = node.send(.updateSettings, one).message(Settings.self)?.retention
    #expect(changed?.keepLast == nil && changed?.cancelled?.bytes == 4)
  }

  @Test(arguments: [
    (Retention(cancelled: .init(age: .hours(24 * 3_661))), "retention.cancelled.age"),
    (Retention(keepLast: 1_001), "retention.keep_last"),
  ])
  func valuesOutOfRangeAreRefused(_ retention: Retention, field: String) {
    var node = SingleNode()
    let ofJob = node.job("a") { $0.retention = retention }
    #expect(ofJob.failure?.violations.first?.field == "job.\(field)")
    let request = UpdateSettingsRequest(settings: Settings(retention: retention))
    #expect(
      node.send(.updateSettings, request).failure?.violations.first?.field == "settings.\(field)")
  }
}
