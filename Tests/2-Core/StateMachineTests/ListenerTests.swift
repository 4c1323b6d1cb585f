import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct ListenerTests {
  /// Key, payload, count and mark of each live execution's event.
  private func live(_ node: SingleNode) throws -> [String] {
    try node.machine.executions.sortedSlots().map { slot in
      let request = GetExecutionRequest(execution: node.machine.executions[slot].id.text)
      let execution = try #require(node.query(.getExecution, request).message(Execution.self))
      let event = try JSON(parsing: execution.payload)
      return ["key", "payload", "count", "replayed"].compactMap { event[$0] }
        .map { $0.text ?? $0.encoded }.joined(separator: " ")
    }
  }

  @Test func filterSelectsAndADeployChangesIt() throws {
    var node = SingleNode()
    node.listen(#""filter":"payload.size > 10""#)
    try node.continueReloaded()
    for payload in [#"{"size":9}"#, #"{"size":11}"#, "{}", ""] { try node.changeVM(payload) }
    #expect(try live(node) == [#"{"size":11}"#])
    let answer = node.listen(#""filter":"payload.size < 10""#).message(ApplyModuleResponse.self)
    #expect(answer?.changes.last?.changedFields == ["filter"])
    #expect(answer?.module?.listeners.first?.predicate == "payload.size < 10")
    #expect(try node.changeVM(#"{"size":9}"#).executions.count == 1)
    #expect(node.listen(#""filter":"payload.size >""#).reason == .filterSyntax)
  }

  @Test func requestWhoseFiltersCostTooMuchIsRefusedWhole() throws {
    var node = SingleNode()
    // The first term is false when the request is checked, and true for most of its events.
    #expect(node.listen(#""filter":"offset > 5 AND payload.text:z""#).isSuccess)
    let payload = #"{"text":"\#(String(repeating: "a", count: 100_000))"}"#
    let drafts = Array(
      repeating: EventDraft(name: "vm.changed", payload: Bytes(payload.utf8)), count: 60)
    let outcome = node.send(.publishEvents, PublishEventsRequest(events: drafts))
    #expect(outcome.reason == .quotaExceeded && node.output.changes.isEmpty)
    try node.changeVM(payload)
  }

  @Test(arguments: [true, false])
  func eventsDuringARunLeadToOneMore(completes: Bool) throws {
    var node = SingleNode()
    node.listen(#""coalesce":true"#)
    let session = node.session()
    try node.changeVM("1", key: "a")
    let first = try #require(node.dispatch([session]).first)
    for number in 2...4 { #expect(try node.changeVM("\(number)", key: "a").executions.isEmpty) }
    try node.changeVM("5", key: "b")
    #expect(try live(node) == ["a 1 1", "b 5 1"])
    try node.continueReloaded()
    if completes { node.complete(first) } else { node.fail(first) }
    #expect(try live(node) == ["b 5 1", "a 4 3"])
    try node.changeVM("6", key: "a")
    for grant in node.dispatch([session]) { node.complete(grant) }
    #expect(try live(node) == ["a 6 1"])
    for grant in node.dispatch([session]) { node.complete(grant) }
    #expect(try live(node).isEmpty && node.machine.coalesced.bytes == 0)
    try node.expectSameAfterRestart()
  }

  @Test(arguments: [true, false])
  func lastChangeOutlivesADisabledModuleButNotADeletedOne(deletes: Bool) throws {
    var node = SingleNode()
    node.listen(#""coalesce":true"#)
    let session = node.session()
    for number in 1...2 { try node.changeVM("\(number)") }
    let first = try #require(node.dispatch([session]).first)
    node.send(.disableModule, DisableModuleRequest(module: "m"))
    if deletes { node.send(.deleteModule, DeleteModuleRequest(module: "m")) }
    node.complete(first)
    try node.continueReloaded()
    #expect(node.dispatch([session]).isEmpty && node.records(.coalescedRun).isEmpty)
    node.send(.enableModule, EnableModuleRequest(module: "m"))
    #expect(try live(node) == (deletes ? [] : ["2 1"]))
    #expect(node.dispatch([session]).count == (deletes ? 0 : 1))
  }

  @Test func replayIsMarkedAndReplacesNoLaterChange() throws {
    var node = SingleNode()
    node.listen(#""coalesce":true"#)
    for (payload, key) in [("1", "a"), ("2", "b"), ("3", "a")] {
      try node.changeVM(payload, key: key)
    }
    let listener = try #require(node.machine.events.listeners(of: "vm.changed").first)
    var output = ApplyOutput(wantsAnswers: false)
    for event in node.eventRecords(named: "vm.changed").prefix(2) {
      node.machine.start(listener, for: event, isReplay: true, &output)
    }
    let session = node.session()
    for grant in node.dispatch([session]) { node.complete(grant) }
    #expect(try live(node) == ["a 3 2", "b 2 1 true"])
  }

  @Test func eventBeyondTheBoundIsRecordedAsStopped() throws {
    var node = SingleNode()
    node.listen(#""coalesce":true"#)
    for key in ["a", "a", "b"] { try node.changeVM(key: key) }
    var large = EventRecord()
    large.payload = Bytes(repeating: 0, count: 1 << 16)
    for holder in 1...1_024 {
      let room = CoalescedEvents.maxBytes - node.machine.coalesced.bytes
      large.payload.removeLast(max(0, large.memorySize - room))
      node.machine.coalesced[RecordID(UInt64(holder))] = .init(newest: large, isReplay: false)
      if room == large.memorySize { break }
    }
    try node.changeVM("2", key: "a")
    #expect(node.stopReasons.isEmpty)
    try node.changeVM(key: "b")
    #expect(node.stopReasons == ["COALESCING_FULL"])
  }

  @Test func droppedEventRaisesAnAlertUntilANewerRunHasEnded() throws {
    var node = SingleNode()
    #expect(node.listen(#""notify":{"to":["ops@example.org"]}"#).failure == nil)
    node.send(.updateQueue, UpdateQueueRequest(queue: Queue(name: "default", depthLimit: 1)))
    let session = node.session()
    for _ in 0..<3 { try node.changeVM() }
    #expect(node.stopReasons == ["QUEUE_FULL", "QUEUE_FULL"])
    try node.continueReloaded()
    for alerts in [["late"], ["late", "recovered"]] {
      let grants = node.dispatch([session])
      node.complete(try #require(grants.first))
      node.tick(after: .seconds(1))
      #expect(node.alerts == alerts)
      try node.changeVM()
    }
  }

  @Test(arguments: [(0, 1, "REENTRY"), (2, 3, "REENTRY"), (9, 5, "CHAIN_BUDGET")], [true, false])
  func loopEndsAtItsLimit(limit: (Int, Int, String), delays: Bool) throws {
    let (reenter, expected, reason) = limit
    var node = SingleNode()
    node.machine.settings.chainBudget = 5
    node.store[Keys.key(.setting)] = node.machine.settings.encoded()
    node.listen(#""reenter":\#(reenter)"#)
    let session = node.session()
    try node.changeVM()
    var runs = 0
    while runs < 20, let grant = node.dispatch([session]).first {
      runs += 1
      let again = EventDraft(
        name: "vm.again", notBeforeTime: delays ? node.clock + .seconds(1) : nil)
      node.complete(grant) { $0.events = [again] }
      #expect(node.machine.delayedEventCount == (delays ? 1 : 0))
      try node.continueReloaded()
      node.tick(after: .seconds(1))
    }
    #expect(runs == expected && node.stopReasons == [reason])
    #expect(node.records(.root).isEmpty)
    #expect(node.shownJob("on")?.health?.detail == "EVENT")
  }

  @Test(arguments: [("vm.*", true), ("*.*", false), ("execution.completed", false)])
  func stopInTheOwnChainAlertsUnlessItIsExpected(pattern: String, alerts: Bool) throws {
    var node = SingleNode.notifying()
    node.job("on", notify: NotifyPolicy(to: [SingleNode.ops]))
    node.createConsumer { ($0.job, $0.filter) = ("on", EventFilter(names: [pattern])) }
    _ = node.enqueue("a")
    for _ in 0..<2 {
      for grant in node.startAll() {
        node.complete(grant) { $0.events = [EventDraft(name: "vm.up")] }
      }
      node.leadConsumers()
    }
    node.idle(for: .minutes(1))
    #expect(node.stopReasons.contains("REENTRY"))
    #expect(node.alerts.contains("late") == alerts)
  }

  @Test(arguments: ["none", "other key", "live", "ended"], [false, true])
  func requeueNeverAppliesACoalescedEventAfterANewerOne(newer: String, byFilter: Bool) throws {
    var node = SingleNode()
    node.listen(#""coalesce":true"#)
    _ = node.session()
    try node.changeVM("1", key: "a")
    let old = try #require(node.startAll().first)
    node.fail(old)
    if newer != "none" { try node.changeVM("2", key: newer == "other key" ? "b" : "a") }
    if newer != "live" { for grant in node.startAll() { node.complete(grant) } }
    let isSuperseded = newer == "live" || newer == "ended"
    if byFilter {
      let operation = try node.runToEnd(OperationSpec(.requeue, where: "state = FAILED"))
      #expect([operation.done, operation.skipped] == (isSuperseded ? [0, 1] : [1, 0]))
    } else {
      #expect(node.repeatFlow(old.execution).reason == (isSuperseded ? .fieldInvalid : nil))
    }
    #expect(try live(node).contains("a 1 1") == !isSuperseded)
  }
}
