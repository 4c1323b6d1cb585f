import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Lists through indexes give what a look at every execution gives.
@Suite struct SearchTests {
  /// Executions of all kinds, from before and after the upgrade, a label's declaration, and the
  /// deletion of a job whose name is used again.
  private func history(_ random: inout SeededGenerator) -> SingleNode {
    var node = SingleNode(version: 5)
    let session = node.session(capacity: 1_000)
    func job(_ name: String, _ labels: [IndexedLabel] = []) {
      _ = node.job(name) { ($0.retry, $0.indexedLabels) = (RetryPolicy(retries: 0), labels) }
    }
    for name in ["a", "b", "c"] { job(name) }
    var grants: [Grant] = []
    for round in 0..<420 {
      if round == 80 { node.raiseVersion(to: 12) }
      if round == 160 { job("d", [IndexedLabel(key: "vm", pointer: "/vm")]) }
      if round == 50 || round == 240 {
        let name = round == 50 ? "c" : "b"
        node.send(.deleteJob, DeleteJobRequest(job: name, liveExecutions: .cancel))
        node.tick(after: .seconds(1))
        for grant in grants where grant.jobName == name { node.fail(grant, .cancelled) }
        job(name)
      }
      let id = node.enqueue(["a", "b", "c", "d"][Int(random.below(4))]) { request in
        request.payload = Bytes("{\"vm\":\(random.below(3))}".utf8)
        if random.below(2) == 0 { request.labels = [Label("vm", "\(random.below(3))")] }
        if random.below(4) == 0 { request.queue = "other" }
        if random.below(6) == 0 { request.delay = .hours(1) }
        request.priority = UInt32(1 + random.below(2))
      }
      if let id, random.below(8) == 0 {
        node.send(.cancelExecution, CancelExecutionRequest(execution: id.text))
      }
      if random.below(2) == 0 { grants += node.dispatch([session], credits: 1) }
      guard !grants.isEmpty, random.below(5) < 2 else { continue }
      let grant = grants.remove(at: Int(random.below(UInt64(grants.count))))
      if random.below(3) == 0 { node.fail(grant) } else { node.complete(grant) }
    }
    return node
  }

  private func everything(_ node: SingleNode) -> [Execution] {
    node.store.keys.filter { $0.first == Keys.Kind.creation.rawValue }.compactMap(Keys.secondID)
      .sorted()
      .compactMap {
        node.query(.getExecution, GetExecutionRequest(execution: $0.text)).message(Execution.self)
      }
  }

  private typealias Condition = (text: String, holds: (Execution) -> Bool)

  private func condition(_ all: [Execution], _ random: inout SeededGenerator, depth: Int)
    -> Condition
  {
    let other = all[Int(random.below(UInt64(all.count)))]
    let (time, vm) = (other.createTime ?? .epoch, "\(random.below(3))")
    switch random.below(depth == 0 ? 12 : 22) {
    case 0, 1:
      let name = ExecutionState.allCases.first { Rendering.state($0) == other.state }?.name ?? ""
      return ("state = \(name)", { $0.state == other.state })
    case 2, 3: return ("job = \(other.job)", { $0.job == other.job })
    case 4, 5: return ("labels.vm = \(vm)", { $0.labels.contains(Label("vm", vm)) })
    case 6: return ("create_time >= \"\(time)\"", { $0.createTime ?? .epoch >= time })
    case 7: return ("create_time < \"\(time)\"", { $0.createTime ?? .epoch < time })
    case 8: return ("end_time <= \"\(time)\"", { $0.endTime ?? .distantFuture <= time })
    case 9: return ("queue = \(other.queue)", { $0.queue == other.queue })
    case 10: return ("priority = \(other.priority)", { $0.priority == other.priority })
    case 11:
      return random.below(2) == 0
        ? ("dead_letter = true", \.deadLetter) : ("error:NO", { $0.error == "no" })
    case 12:
      let inner = condition(all, &random, depth: depth - 1)
      return ("NOT (\(inner.text))", { !inner.holds($0) })
    case let choice:
      let left = condition(all, &random, depth: depth - 1)
      let right = condition(all, &random, depth: depth - 1)
      return choice < 16
        ? ("(\(left.text) OR \(right.text))", { left.holds($0) || right.holds($0) })
        : ("(\(left.text) AND \(right.text))", { left.holds($0) && right.holds($0) })
    }
  }

  @Test(arguments: UInt64(1)...3)
  func randomFiltersFindExactlyWhatMatches(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    var node = history(&random)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    if seed == 3 { node.machine = try node.reloaded() }
    let all = everything(node)
    #expect(
      Set(all.map(\.state)) == [.pending, .delayed, .running, .completed, .failed, .cancelled])
    for _ in 0..<80 {
      let (text, holds) = condition(all, &random, depth: 2)
      var request = ListExecutionsRequest(
        pageSize: [7, 50, 1_000][Int(random.below(3))], filter: text)
      if random.below(3) == 0 { request.orderBy = "create_time asc" }
      if random.below(5) == 0 { request.job = "a" }
      let wanted = all.filter { holds($0) && (request.job.isEmpty || $0.job == "a") }.map(\.id)
      let found = try ExecutionListTests.pages(node, request).flatMap(\.executions).map(\.id)
      #expect(found == (request.orderBy.isEmpty ? wanted.reversed() : wanted), "\(text)")
    }
  }

  /// Sixty old executions that differ in every way from 6,000 newer ones, half of which have ended.
  @Test func indexedTermsReadLittleMoreThanThePage() throws {
    var node = SingleNode()
    _ = node.job("rare") { $0.indexedLabels = [IndexedLabel(key: "vm", pointer: "/vm")] }
    _ = node.job("common") { $0.indexedLabels = [IndexedLabel(key: "vm", pointer: "/vm")] }
    try node.batch(
      Array(repeating: EnqueueRequest(job: "rare", payload: Bytes(#"{"vm":"x"}"#.utf8)), count: 60))
    let early = node.clock
    for grant in node.dispatch([node.session(capacity: 30)], credits: 30) { node.complete(grant) }
    let common = EnqueueRequest(job: "common", payload: Bytes(#"{"vm":"y"}"#.utf8), queue: "bulk")
    for round in 0..<30 {
      try node.batch(Array(repeating: common, count: 200))
      if round == 14 { try node.runToEnd(OperationSpec(.purge) { $0.subject = "bulk" }) }
    }
    for (filter, rows) in [
      ("state = COMPLETED", 30), ("job = rare", 50), ("labels.vm = x", 50), ("state = RUNNING", 0),
      ("create_time <= \"\(early)\"", 50), ("labels.vm = x OR labels.vm = z", 50), ("", 50),
    ] {
      var step = node.machine.begin(
        Query(.listExecutions, ListExecutionsRequest(filter: filter).encoded()))
      var records = 0
      while case .read(let reads, let run) = step {
        let found = reads.map(node.read)
        records += found.joined().count
        step = run.resume(found)
      }
      guard case .answer(let bytes) = step else { return #expect(Bool(false), "\(step)") }
      let page = try ListExecutionsResponse(decoding: bytes)
      #expect(page.executions.count == rows && page.note == nil, "\(filter)")
      #expect(records < 250, "\(filter) reads \(records) records")
    }
  }

  @Test func retentionLeavesNothingInTheIndexes() throws {
    var node = SingleNode()
    node.set(Retention(keepLast: 0))
    _ = node.job("a") { $0.indexedLabels = [IndexedLabel(key: "vm")] }
    let session = node.session()
    for _ in 0..<2 {
      _ = node.enqueue("a") { $0.labels = [Label("vm", "x")] }
      for grant in node.dispatch([session]) { node.complete(grant) }
      node.tick(after: .minutes(1))
    }
    let kinds = [Keys.Kind.byState, .byLabel, .outcomes].map(\.rawValue)
    #expect(kinds.map { kind in node.store.keys.count { $0.first == kind } } == [2, 2, 2])
    node.tick(after: .hours(24 * 8))
    node.clean()
    #expect(!node.store.keys.contains { kinds.contains($0[0]) })
  }

  @Test func tokenIsRefusedByOtherLists() throws {
    var node = SingleNode()
    for name in ["a", "b"] { _ = node.job(name) }
    func token() -> String {
      node.query(.listJobs, ListJobsRequest(pageSize: 1)).message(ListJobsResponse.self)?
        .nextPageToken ?? ""
    }
    let page = node.query(.listJobs, ListJobsRequest(pageToken: token()))
    #expect(page.message(ListJobsResponse.self)?.jobs.map(\.name) == ["a"])
    for kind in [
      QueryKind.listSchedules, .listQueues, .listModules, .listExecutions, .listOperations,
    ] {
      #expect(
        node.query(kind, ListJobsRequest(pageToken: token())).reason == .pageTokenInvalid, "\(kind)"
      )
    }
  }

  @Test func jobAndScheduleAreNamedAsElsewhere() throws {
    var node = SingleNode.withTwoTeams()
    for team in ["ours", "theirs"] {
      node.send(.triggerSchedule, TriggerScheduleRequest(schedule: team))
    }
    let schedule = node.machine.allSchedules[0]
    for filter in [
      "schedule = ours/default", "schedule != theirs/default", "schedule = \(schedule.id)",
      "job = \(schedule.job)", "job = \(schedule.job) OR job = ours",
    ] {
      let found = try ExecutionListTests.pages(node, ListExecutionsRequest(filter: filter))
      #expect(found.flatMap(\.executions).map(\.job) == ["ours"], "\(filter)")
    }
  }

  @Test func hiddenJobIsSearchedLikeAnAbsentOne() throws {
    var node = SingleNode.withTwoTeams()
    node.grant("vic", .viewer, Binding(modules: ["ours"]))
    for _ in 0..<5 { try node.batch(Array(repeating: EnqueueRequest(job: "theirs"), count: 1_000)) }
    let answers = ["theirs", "nosuch"].map {
      node.query(.listExecutions, ListExecutionsRequest(filter: "job = \($0)"), by: "vic")
    }
    #expect(answers == [.success([]), .success([])])
  }

  @Test func replacedPayloadTakesItsLabelsAlong() throws {
    var node = SingleNode()
    _ = node.job("a") {
      $0.indexedLabels = [
        IndexedLabel(key: "vm", pointer: "/vm"), IndexedLabel(key: "n", pointer: "/n"),
      ]
    }
    let id = try #require(
      node.enqueue("a") {
        ($0.payload, $0.labels) = (Bytes(#"{"vm":"x","n":1}"#.utf8), [Label("n", "own")])
      })
    node.send(.cancelExecution, CancelExecutionRequest(execution: id.text))
    guard
      case .success(let bytes) = node.query(.requeueSource, GetExecutionRequest(execution: id.text))
    else {
      return #expect(Bool(false))
    }
    let source = try #require(RequeueCandidate(bytes[...])).source
    #expect(source.labels.count == 2 && node.machine.ownLabels(of: source) == [Label("n", "own")])
  }

  @Test func labelComesFromThePayloadUnlessTheRequestHasIt() throws {
    var node = SingleNode()
    _ = node.job("a") { $0.indexedLabels = [IndexedLabel(key: "vm", pointer: "/vm/name")] }
    let payload = Bytes(#"{"vm":{"name":"web-1"}}"#.utf8)
    let requests = [[Label("a", "1"), Label("z", "1")], [Label("vm", "own")]].map { labels in
      var request = EnqueueRequest(job: "a", payload: payload)
      request.labels = labels
      return request
    }
    try node.batch(
      requests + [EnqueueRequest(job: "a", payload: payload, contentType: "text/plain")])
    #expect(
      everything(node).map(\.labels) == [
        [Label("a", "1"), Label("vm", "web-1"), Label("z", "1")], [Label("vm", "own")], [],
      ])
  }
}
