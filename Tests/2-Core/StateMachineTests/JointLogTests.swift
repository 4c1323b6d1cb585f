import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// The joint log of an execution and its steps, hosts, items and children.
struct JointLogTests {
  private var node = SingleNode()
  private var offsets: [RecordID: UInt64] = [:]

  /// Appends one chunk with these lines. A line that ends in `!` goes to standard error.
  private mutating func write(_ texts: [String], _ grant: Grant) {
    let lines = texts.map { LogLine(stream: $0.last == "!" ? .stderr : .stdout, text: $0) }
    let (data, offset) = (LogLines(lines: lines).encoded(), offsets[grant.token] ?? 0)
    var chunk = LogChunk(
      execution: grant.execution.text, offset: offset, data: data, token: grant.token.rawValue)
    chunk.uncompressedBytes = UInt32(data.count)
    offsets[grant.token] = offset + UInt64(data.count)
    #expect(
      node.send(.appendLogs, AppendLogsRequest(chunk: chunk), session: grant.session).isSuccess)
  }

  private mutating func start() throws -> [Grant] {
    try node.settleFlows()
    return node.dispatch(node.machine.allSessions.map(\.id)).sorted { $0.execution < $1.execution }
  }

  /// Runs everything that may start. Each attempt writes one line.
  private mutating func round(_ text: String, failing job: String = "") throws {
    for grant in try start() {
      write([text], grant)
      if grant.jobName == job { node.fail(grant) } else { node.complete(grant) }
    }
    try node.settleFlows()
  }

  private func ask(_ kind: QueryKind, _ request: ListLogsRequest, by principal: String? = nil)
    -> CommandOutcome
  {
    principal.map { node.query(kind, request, by: $0) } ?? node.query(kind, request)
  }

  private func list(_ request: ListLogsRequest, by principal: String? = nil) throws -> [String] {
    var (request, lines) = (request, [LogLine]())
    request.parts = true
    for _ in 0..<1_000 {
      let page = try #require(ask(.listLogs, request, by: principal).message(ListLogsResponse.self))
      #expect(page.lines.count <= request.pageSize && page.nextPageToken.utf8.count < 64)
      lines.insert(contentsOf: page.lines, at: request.tail ? 0 : lines.count)
      if page.nextPageToken.isEmpty { return lines.map { "\($0.source):\($0.text)" } }
      request.pageToken = page.nextPageToken
    }
    Issue.record("the pages do not end")
    return []
  }

  /// Reads as a follower does, from a cursor to the current end.
  private func follow(_ id: RecordID, from cursor: JointLogCursor) throws -> JointLogPage {
    var all = JointLogPage(next: cursor, hasMore: true)
    for _ in 0..<100 where all.hasMore {
      let request = ListLogsRequest(
        execution: id.text, pageSize: 1_000, pageToken: all.next.text(in: id))
      guard case .success(let bytes) = ask(.jointLog, request) else { break }
      let (earlier, page) = (all.lines, try JointLogPage(decoding: bytes))
      all = page
      all.lines = earlier + page.lines
    }
    #expect(!all.hasMore)
    return all
  }

  private func tailCursor(_ id: RecordID) throws -> JointLogCursor {
    let request = ListLogsRequest(execution: id.text, pageSize: 1, tail: true, parts: true)
    let page = try #require(ask(.listLogs, request).message(ListLogsResponse.self))
    return try JointLogCursor(FollowPosition(page.followPosition).logs, in: id, field: "")
  }

  /// Checks that every way of reading the log returns these lines.
  private func check(
    _ id: RecordID?, _ expected: [String], sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let id = try #require(id)
    for (size, tail) in [
      (1, false), (1, true), (3, false), (3, true), (1_000, false), (1_000, true),
    ] {
      var request = ListLogsRequest(execution: id.text, pageSize: UInt32(size), tail: tail)
      #expect(try list(request) == expected, "\(size) \(tail)", sourceLocation: sourceLocation)
      request.stream = .stderr
      #expect(
        try list(request) == expected.filter { $0.last == "!" }, sourceLocation: sourceLocation)
    }
    let all = try follow(id, from: .start).lines
    #expect(all.count == expected.count, sourceLocation: sourceLocation)
    for (index, item) in all.enumerated() {
      let rest = try follow(id, from: item.after).lines.map(\.line)
      #expect(rest == all[(index + 1)...].map(\.line), sourceLocation: sourceLocation)
    }
    #expect(try follow(id, from: tailCursor(id)).lines.isEmpty, sourceLocation: sourceLocation)
  }

  @Test(arguments: 1...3 as ClosedRange<UInt64>)
  mutating func linesOfAllPartsKeepTheOrderInWhichTheyWereStored(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    for host in ["h1", "h2"] { _ = node.worker(on: host) }
    node.singleTryJobs("a", "b")
    node.flowJob("f", ["a": [], "b": ["a"]]) {
      $0.target = Target(mode: .all)
      $0.steps[1].forEach = "/payload"
    }
    let id = node.enqueue("f") { $0.payload = Bytes(#"["x",12]"#.utf8) } ?? .none
    var (expected, tails) = ([String](), [(cursor: JointLogCursor, after: Int)]())
    for step in ["a", "b"] {
      let grants = try start()
      try #require(grants.count == (step == "a" ? 2 : 4))
      for _ in 0..<6 {
        tails.append((try tailCursor(id), expected.count))
        let grant = grants[Int.random(in: grants.indices, using: &random)]
        let live = try #require(node.machine.liveExecution(grant.execution))
        let item = live.item.isEmpty ? "" : live.item.count == 3 ? "/x" : "/12"
        let texts = (0..<Int.random(in: 0...4, using: &random)).map {
          "\(expected.count + $0)" + (Bool.random(using: &random) ? "!" : "")
        }
        write(texts, grant)
        expected += texts.map { "\(live.host)/\(step)\(item):\($0)" }
      }
      try check(id, expected)
      for grant in grants { node.complete(grant) }
    }
    try node.settleFlows()
    try check(id, expected)
    for (cursor, after) in tails {
      let page = try follow(id, from: cursor)
      #expect(page.lines.map { "\($0.line.part):\($0.line.text)" } == Array(expected[after...]))
      #expect(!page.isOpen)
    }
    let host = node.flowNodes(id).first { $0.host == "h2" }?.execution?.id ?? ""
    try check(
      RecordID(text: host), expected.filter { $0.hasPrefix("h2/") }.map { String($0.dropFirst(3)) })
  }

  @Test mutating func requeuedFlowBeginsWithTheLinesOfItsKeptParts() throws {
    _ = node.worker(on: "h")
    node.singleTryJobs("a", "b", "c")
    node.flowJob("inner", ["b": [], "c": ["b"]])
    node.flowJob("f", ["a": [], "inner": ["a"]])
    let first = node.enqueue("f")
    for text in ["1", "2!", "3"] { try round(text, failing: "c") }
    let second = node.repeatFlow(first).id
    try check(second, ["a:1", "inner/b:2!"])
    try round("4")
    try check(second, ["a:1", "inner/b:2!", "inner/c:4"])
    try check(first, ["a:1", "inner/b:2!", "inner/c:3"])
  }

  @Test mutating func followerOfAPlainExecutionContinuesIntoItsChildrenAndRetries() throws {
    _ = node.worker(on: "h")
    node.singleTryJobs("a")
    _ = node.job("b") { $0.retry = RetryPolicy(retries: 1, backoff: .fixed, delay: .seconds(1)) }
    let id = node.enqueue("a") ?? .none
    let grant = try #require(try start().first)
    write(["1"], grant)
    let early = try follow(id, from: .start).next
    write(["2"], grant)
    #expect(node.send(.enqueue, EnqueueRequest(job: "b", parent: id.text)).isSuccess)
    try round("3", failing: "b")
    write(["4"], grant)
    node.complete(grant)
    node.tick(after: .seconds(5))
    for text in ["5", "6"] { try round(text) }
    try check(id, [":1", ":2", "b#1:3", ":4", "b#1 (attempt 2):5", ":6"])
    #expect(try follow(id, from: early).lines.map(\.line.text) == ["2", "3", "4", "5", "6"])
  }

  @Test mutating func flowThatBeganBeforeTheUpgradeHasEachLineOnce() throws {
    node = SingleNode(version: 9)
    _ = node.worker(on: "h")
    node.singleTryJobs("a", "b")
    node.flowJob("f", ["a": [], "b": []])
    let id = node.enqueue("f")
    let grants = try start()
    for (text, index) in [("1", 1), ("2", 0), ("3", 1)] { write([text], grants[index]) }
    try check(id, ["a:2", "b:1", "b:3"])
    #expect(node.records(.log).count == 3)
    node.propose(.raiseVersion, RaiseVersionCommand(StateMachine.newestVersion).encoded())
    for (text, index) in [("4", 1), ("5", 0)] { write([text], grants[index]) }
    try check(id, ["a:2", "b:1", "b:3", "b:4", "a:5"])
  }

  @Test mutating func logOfACancelledRunStaysOpenForItsCleanupSteps() throws {
    _ = node.worker(on: "h")
    node.singleTryJobs("a", "b")
    node.flowJob("f", ["a": [], "b": []]) {
      ($0.steps[1].when, $0.steps[1].undoesAll) = (.always, true)
    }
    let id = node.enqueue("f") ?? .none
    let grant = try #require(try start().first)
    node.send(.cancelExecution, CancelExecutionRequest(execution: id.text))
    write(["stopping"], grant)
    node.fail(grant, .cancelled)
    #expect(try follow(id, from: .start).isOpen)
    try round("restored")
    #expect(try !follow(id, from: .start).isOpen && node.finished(id)?.state == .cancelled)
    try check(id, ["a:stopping", "b:restored"])
  }

  @Test(arguments: [false, true])
  mutating func linesOfHiddenJobsAndOfEverythingBelowThemAreOmitted(isIndexed: Bool) throws {
    node = SingleNode.withTwoTeams()
    node.grant("vic", .viewer, Binding(names: ["ou*"]))
    _ = node.session()
    let (ours, theirs) = (EnqueueRequest(job: "ours"), EnqueueRequest(job: "theirs"))
    if !isIndexed { node.machine.version = 9 }
    let id = node.enqueue("ours") {
      $0.children = [theirs, ours, EnqueueRequest(job: "theirs", children: [ours])]
    }
    for text in ["1", "2", "3"] {
      for grant in node.dispatch(node.machine.allSessions.map(\.id)) {
        write([text], grant)
        node.complete(grant)
      }
      node.tick(after: .milliseconds(5))
    }
    if !isIndexed { node.raiseVersion(to: 12) }
    for tail in [false, true] {
      let request = ListLogsRequest(execution: id?.text ?? "", pageSize: 1, tail: tail)
      #expect(try list(request).count == 5)
      #expect(try list(request, by: "vic").sorted() == [":3", "ours#2:1"])
    }
  }

  @Test(arguments: [false, true])
  mutating func indexIsDeletedWithItsParent(byRetention: Bool) throws {
    node.clean()
    _ = node.worker(on: "h")
    node.singleTryJobs("a", "b")
    node.flowJob("f", ["a": [], "b": ["a"]])
    let id = node.enqueue("f") ?? .none
    for text in ["1", "2"] { try round(text) }
    let executions = node.flowNodes(id).compactMap(\.execution?.id)
    let request = ListLogsRequest(execution: id.text, parts: true)
    node.deleteEnded(executions[1])
    try check(id, ["b:2"])
    #expect(ask(.listLogs, request).message(ListLogsResponse.self)?.truncated == true)
    if byRetention {
      node.set(Retention(keepLast: 0))
      node.tick(after: .seconds(400 * 86_400))
      node.clean()
    } else {
      for execution in executions { node.deleteEnded(execution) }
    }
    #expect(node.records(.log).isEmpty && ask(.listLogs, request).reason == .notFound)
  }

  @Test mutating func pageIsLimitedInBytes() throws {
    _ = node.worker(on: "h")
    node.singleTryJobs("a")
    node.flowJob("f", ["a": []])
    let id = node.enqueue("f") ?? .none
    let grant = try #require(try start().first)
    for _ in 0..<6 { write([String(repeating: "x", count: 900_000)], grant) }
    let request = ListLogsRequest(execution: id.text, pageSize: 1_000, parts: true)
    #expect(ask(.listLogs, request).message(ListLogsResponse.self)?.lines.count == 3)
    #expect(try list(request).count == 6)
  }

  @Test mutating func invalidTokensAndAttemptsAreRejected() {
    node.singleTryJobs("a")
    let (id, other) = (node.enqueue("a") ?? .none, node.enqueue("a") ?? .none)
    let tokens = [
      "x", JointLogCursor.start.text(in: other), "j\(id)--0-0-0", "j\(id)--1-5-0",
      "j\(id)--0-\(UInt64.max)-0",
    ]
    for token in tokens {
      let request = ListLogsRequest(execution: id.text, pageToken: token, parts: true)
      #expect(ask(.listLogs, request).reason == .pageTokenInvalid, "\(token)")
    }
    let request = ListLogsRequest(execution: id.text, attempt: 1, parts: true)
    #expect(ask(.listLogs, request).reason == .fieldInvalid)
  }
}
