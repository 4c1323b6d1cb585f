import Messages
import TestKit
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct DeduplicationTests {
  typealias Disposition = EnqueueResponse.Disposition

  static let kinds: [(Deduplication.Conflict, [Disposition], [String])] = [
    (.keep, [.kept, .kept, .kept], ["1"]),
    (.refuse, [.unspecified, .unspecified, .unspecified], ["1"]),
    (.replace, [.replaced, .kept, .kept], ["2"]),
    (.after, [.replaced, .after, .replaced], ["2", "4"]),
    (.throttle, [.throttled, .kept, .kept], ["1"]),
    (.debounce, [.debounced, .after, .debounced], ["2", "4"]),
  ]

  @Test(arguments: kinds)
  func duplicateMeetsAWaitingAndARunningExecution(
    conflict: Deduplication.Conflict, answers: [Disposition], runs: [String]
  ) throws {
    var node = SingleNode.deduplicating(conflict)
    #expect(try node.ask("1").disposition == .created)
    var seen = [try node.ask("2")]
    node.tick(after: .seconds(61))
    let first = try #require(node.startAll().first)
    #expect(try node.flowLease(first).payload == SingleNode.keyed(runs[0]).payload)
    seen += [try node.ask("3"), try node.ask("4")]
    #expect(seen.map(\.disposition) == answers)
    node.tick(after: .seconds(61))
    #expect(node.startAll().isEmpty)
    node.complete(first)
    #expect(try node.runValues() == Array(runs.dropFirst()))
    #expect(try node.ask("5").disposition == .created)
  }

  @Test func throttleOutlastsItsExecution() throws {
    var node = SingleNode.deduplicating(.throttle)
    let first = try node.ask("1").execution
    #expect(try node.runValues() == ["1"])
    #expect(try node.ask("2") == EnqueueResponse(execution: first, disposition: .throttled))
    #expect(try node.ask("3", key: 1).disposition == .created)
    node.tick(after: .seconds(60))
    #expect(node.records(.throttleWindow).isEmpty)
    #expect(try node.ask("4").disposition == .created)
  }

  @Test func debounceMovesTheStartAndTheDeadlines() throws {
    var node = SingleNode.deduplicating(.debounce) {
      $0.timeouts = Timeouts(total: .seconds(30), startWithin: .seconds(20))
    }
    for value in 1...5 {
      try node.ask("\(value)")
      node.tick(after: .seconds(59))
      #expect(node.startAll().isEmpty)
    }
    node.tick(after: .seconds(2))
    #expect(try node.runValues() == ["5"])
    #expect(node.machine.counts.created == 1)
  }

  @Test func replacementRenewsLabelsKeysAndSizes() throws {
    var node = SingleNode.deduplicating(.replace) {
      ($0.indexedLabels, $0.fairnessPointer) = ([.init(key: "v", pointer: "/v")], "/v")
    }
    let (id, large) = (try node.ask("old").execution, String(repeating: "x", count: 9_000))
    try node.ask(large)
    #expect(node.storedExecution(id).payload == SingleNode.keyed(large).payload)
    // Without a reload, which would mend the index in memory.
    node.send(.enqueue, SingleNode.keyed("new"))
    #expect(node.records(.payload).isEmpty)
    for runs in [["new"], []] {
      #expect(node.executionIDs(where: "labels.v = new") == [id])
      #expect(node.executionIDs(where: "labels.v = old") == [])
      #expect(node.storedExecution(id).fairnessKey == "new")
      #expect(try node.runValues() == runs)
    }
    for value in ["small", large] { try node.ask(value) }
    #expect(try node.runValues() == [large])
    try node.checkLedger()
  }

  @Test func payloadWithoutAKeyIsNoDuplicate() {
    var node = SingleNode.deduplicating(.keep)
    for (payload, isOne) in [("{}", false), (#"{"k":null}"#, false), (#"{"k":[1]}"#, true)] {
      let ids = (0..<2).map { _ in node.enqueue("a") { $0.payload = Bytes(payload.utf8) } }
      #expect((ids[0] == ids[1]) == isOne)
    }
  }

  @Test func requeuesWaitForTheKeyAndForceDoesNot() throws {
    var node = SingleNode.deduplicating(.keep)
    let ended = RecordID(text: try node.ask("1").execution)
    _ = try node.runValues()
    let holder = try node.ask("2").execution
    let again = (0..<3).map { _ in node.repeatFlow(ended).id?.text ?? "" }
    #expect(node.storedExecution(again[2]).waiting?.on == [holder])
    node.send(.cancelExecution, CancelExecutionRequest(execution: again[1]))
    for force in [false, true] {
      let request = ExecuteJobRequest(
        job: "a", payload: SingleNode.keyed("3").payload, force: force)
      let answer = node.send(.executeJob, request).message(Execution.self)
      #expect(answer?.disposition == (force ? .unspecified : .kept))
    }
    #expect(try node.runValues() == ["2", "3", "1", "1"])
  }

  @Test func triggersDoNotPileUp() throws {
    var node = SingleNode.deduplicating(.after) {
      ($0.schedule, $0.deduplication) = ("0 3 * * *", Deduplication(conflict: .after))
    }
    let reasons = (0..<3).map { _ in
      defer { _ = node.startAll() }
      return node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "a", overlap: .allow))
        .message(TriggerScheduleResponse.self)?.reason
    }
    #expect(reasons == ["", "", "OVERLAP"])
    try node.checkRequests()
  }

  @Test func listenerIsDebounced() throws {
    var node = SingleNode()
    _ = node.session()
    let rule = #""deduplication":{"conflict":"debounce","window":"5s","key":"all"}"#
    #expect(!node.listen(rule + #","coalesce":true"#).isSuccess)
    #expect(node.listen(rule).isSuccess)
    for value in 1...3 { try node.changeVM(#"{"v":"\#(value)"}"#) }
    node.tick(after: .seconds(5))
    #expect(try node.runValues() == ["3"])
  }

  @Test func coalescedRunWaitsBehindASuccessor() throws {
    var node = SingleNode()
    _ = node.session()
    #expect(node.listen(#""name":"a","coalesce":true"#).isSuccess)
    for value in 1...2 { try node.changeVM(#"{"v":"\#(value)"}"#) }
    let running = try #require(node.startAll().first)
    var request = SingleNode.keyed("call")
    (request.dedupKey, request.deduplication) = ("event:", Deduplication(conflict: .after))
    node.send(.enqueue, request)
    node.complete(running)
    try node.checkRequests()
    #expect(try node.runValues() == ["call", "2"])
  }

  @Test func incompleteRulesAreRefusedByName() throws {
    var node = SingleNode()
    _ = node.job("a")
    let cases: [(Deduplication, String)] = [
      (.init(keyPointer: "/k", key: "all"), "deduplication.key"),
      (.init(keyPointer: "k"), "deduplication.key_pointer"),
      (.init(conflict: .throttle, keyPointer: "/k"), "deduplication.window"),
      (.init(keyPointer: "/k", window: .seconds(1)), "deduplication.window"),
      (.init(conflict: .debounce, keyPointer: "/k", window: .hours(800)), "deduplication.window"),
    ]
    for (rule, field) in cases {
      let request = EnqueueRequest(job: "a", deduplication: rule)
      #expect(node.send(.enqueue, request).failure?.violations.first?.field == field)
      let batch = try node.batch([SingleNode.keyed("1"), request])
      #expect(batch.failure?.violations.first?.field == "requests[1].\(field)")
    }
    #expect(node.machine.counts.created == 0)
  }

  @Test(arguments: [Deduplication.Conflict.keep, .replace, .after, .throttle, .debounce])
  func batchesAndFollowUpsActLikeSingleRequests(conflict: Deduplication.Conflict) throws {
    let requests = (0..<9).map { SingleNode.keyed("\($0)", key: $0 % 3) }
    var (answers, runs) = (Set<[Disposition]>(), Set<[String]>())
    for way in ["single", "batch", "follow-up"] {
      var node = SingleNode.deduplicating(conflict)
      for key in [0, 9] { try node.ask("running", key: key) }
      node.tick(after: .seconds(60))
      let grants = node.startAll()
      try node.ask("waiting", key: 1)
      node.complete(grants[1]) { $0.enqueues = way == "follow-up" ? requests : [] }
      if way != "follow-up" {
        let responses =
          way == "single"
          ? requests.compactMap { node.send(.enqueue, $0).message(EnqueueResponse.self) }
          : try node.batch(requests).message(EnqueueBatchResponse.self)?.responses ?? []
        #expect(
          responses.map { node.storedExecution($0.execution).dedupKey }.joined() == "012012012")
        answers.insert(responses.map(\.disposition))
      }
      node.complete(grants[0])
      node.tick(after: .seconds(60))
      runs.insert(try node.runValues().sorted())
    }
    #expect(answers.count == 1 && runs.count == 1, "\(answers) \(runs)")
  }

  @Test func largeBatchKeepsItsKeysAndOptionsWhileTheJobChanges() throws {
    var node = SingleNode.deduplicating(.after)
    try node.ask("running", key: 1_099)
    let running = try #require(node.startAll().first)
    var requests = (0..<1_100).map { SingleNode.keyed("batch", key: $0) }
    for index in requests.indices { requests[index].fairnessKey = "f\(index)" }
    let last = try #require(node.batch(requests).message(EnqueueBatchResponse.self)?.responses.last)
    #expect(last.disposition == .after && last.state == .blocked)
    let later = try node.ask("later", key: 1_099)
    node.complete(running)
    node.send(.updateJob, UpdateJobRequest(job: Job(name: "a"), updateMask: ["deduplication"]))
    try node.checkRequests()
    while node.machine.hasUnfinishedSteps { node.tick(after: StateMachine.pauseBetweenSteps) }
    try node.checkRequests()
    let created = node.storedExecution(last.execution)
    #expect(
      created.state == .pending && created.dedupKey == "1099" && created.fairnessKey == "f1099")
    #expect(node.storedExecution(later.execution).waiting?.on == [last.execution])
  }

  @Test func refusedFollowUpLeavesTheAttemptRunning() throws {
    var node = SingleNode.deduplicating(.refuse)
    try node.ask("1")
    let grant = try #require(node.startAll().first)
    try node.ask("2", key: 1)
    #expect(!node.complete(grant) { $0.enqueues = [SingleNode.keyed("3", key: 1)] }.isSuccess)
    #expect(node.complete(grant) { $0.enqueues = [SingleNode.keyed("own key")] }.isSuccess)
    #expect(try node.runValues() == ["2", "own key"])
  }

  @Test func followUpStaysWithinItsWorkersRights() throws {
    var node = SingleNode.withTwoTeams()
    node.grant("w", .worker, Binding(queues: ["ours"]))
    let foreign = node.enqueue("theirs")?.text ?? ""
    _ = node.enqueue("ours")
    _ = node.worker(on: "h", by: "w") { $0.queues = ["ours"] }
    let grant = try #require(node.startAll().first)
    let reasons = [
      EnqueueRequest(job: "ours", queue: "theirs"), EnqueueRequest(job: "ours", parent: foreign),
      EnqueueRequest(job: "ours", children: [EnqueueRequest(job: "theirs")]),
      EnqueueRequest(job: "ours", queue: "ours"),
    ].map { request in
      let report = Complete(
        execution: grant.execution.text, token: grant.token.rawValue, enqueues: [request])
      return node.send(
        .complete, CompleteExecutionRequest(complete: report), session: grant.session,
        principal: "w"
      ).reason
    }
    #expect(reasons == [.permissionDenied, .permissionDenied, .permissionDenied, nil])
  }

  @Test(arguments: Sample.oneIn(2, of: UInt64(1)...4))
  func randomRequestsLeaveNothingBlocked(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    var node = SingleNode.deduplicating(.debounce) {
      if seed % 2 == 0 { $0.approval = Approval(expiresAfter: .seconds(90)) }
    }
    func request() -> EnqueueRequest {
      var request = SingleNode.keyed("x", key: Int(random.below(3)))
      request.deduplication = Deduplication(conflict: Self.kinds[Int(random.below(6))].0)
      return request
    }
    var grants: [Grant] = []
    for _ in 0..<200 {
      let live = node.machine.executions.sortedSlots().map { node.machine.executions[$0].id.text }
      let id = live.isEmpty ? "" : live[Int(random.below(UInt64(live.count)))]
      switch random.below(8) {
      case 0: node.send(.enqueue, request())
      case 1: try node.batch((0..<5).map { _ in request() })
      case 2: grants += node.startAll()
      case 3: if let grant = grants.popLast() { node.complete(grant) { $0.enqueues = [request()] } }
      case 4: node.send(.cancelExecution, CancelExecutionRequest(execution: id))
      case 5: node.tick(after: .seconds(25))
      default: node.approve(id, revision: node.storedExecution(id).approval?.revision ?? 0)
      }
      #expect(node.machine.requestViolations == [])
      try node.expectSameAfterRestart()
    }
    for _ in 0..<8 {
      node.tick(after: .hours(1))
      _ = try node.runValues()
    }
    #expect(node.machine.dedup.count == 0 && node.machine.dedupLines == [])
  }
}
