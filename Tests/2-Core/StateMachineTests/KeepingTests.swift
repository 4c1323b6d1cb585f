import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// What is kept, for how long, and how it is deleted: dead letters, requeues, retention, keys,
/// settings.
@Suite struct KeepingTests {
  /// An execution of `a` that has failed for good.
  static func failed(_ node: inout SingleNode, _ session: RecordID) throws -> RecordID {
    let id = try node.newExecution("a") { $0.priority = 2 }
    for _ in 0..<2 {
      node.tick(after: .seconds(2))
      node.fail(try #require(node.dispatch([session]).first))
    }
    #expect(node.finished(id)?.state == .failed)
    return id
  }

  static func source(_ node: SingleNode, _ id: RecordID) throws -> RequeueSource {
    guard
      case .success(let bytes) = node.query(
        Query(.requeueSource, GetExecutionRequest(execution: id.text).encoded()))
    else { throw Missing() }
    return try #require(RequeueCandidate(bytes[...])).source
  }

  struct Missing: Error {}

  @Test func deadLetterIsRequeuedOnceAndLinkedBothWays() throws {
    var node = SingleNode()
    _ = node.job("a")
    let session = node.session()
    let old = try KeepingTests.failed(&node, session)
    #expect(node.machine.deadLetters.job(of: old) != nil)
    let source = try KeepingTests.source(node, old)
    #expect(source.priority == 2)
    let done = node.propose(.requeue, RequeueCommand(sources: [source]).encoded())
    let item = try #require(done.message(RequeueExecutionsResponse.self)?.items.first)
    let new = try #require(RecordID(text: item.requeuedAs))
    #expect(node.machine.deadLetters.job(of: old) == nil)
    let grant = try #require(node.dispatch([session]).first)
    #expect(grant.execution == new && grant.attempt == 1 && grant.requeuedFrom == old)
    let shown = node.query(.getExecution, GetExecutionRequest(execution: old.text))
      .message(Execution.self)
    #expect(shown?.requeuedAs == new.text)
    #expect(shown?.state == .failed, "the old one stays as it ended")
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    // An execution that is still live cannot be requeued.
    var live = source
    live.execution = new
    let refused = node.propose(.requeue, RequeueCommand(sources: [source, live]).encoded())
    #expect(refused.reason == .executionLive)
    #expect(node.output.changes.isEmpty)
  }

  @Test func requeuedExecutionIsInNoListOfDeadLetters() throws {
    var node = SingleNode()
    _ = node.job("a")
    _ = node.job("b")
    let session = node.session()
    let first = try KeepingTests.failed(&node, session)
    let second = try KeepingTests.failed(&node, session)
    let source = try KeepingTests.source(node, first)
    #expect(node.propose(.requeue, RequeueCommand(sources: [source]).encoded()).isSuccess)
    func listed(_ request: ListExecutionsRequest) -> [String] {
      let answer = node.query(.listExecutions, request).message(ListExecutionsResponse.self)
      #expect(answer?.note == nil)
      return answer?.executions.map(\.id) ?? []
    }
    #expect(listed(ListExecutionsRequest(filter: "dead_letter = true")) == [second.text])
    #expect(listed(ListExecutionsRequest(deadLettersOnly: true)) == [second.text])
    #expect(listed(ListExecutionsRequest(job: "a", deadLettersOnly: true)) == [second.text])
    #expect(listed(ListExecutionsRequest(job: "b", deadLettersOnly: true)).isEmpty)
    let others = listed(ListExecutionsRequest(filter: "dead_letter = false AND state = FAILED"))
    #expect(others == [first.text])
  }

  @Test func dryRunOfARequeueChangesNothing() throws {
    var node = SingleNode()
    _ = node.job("a")
    let session = node.session()
    let old = try KeepingTests.failed(&node, session)
    var options = RequeueCommand.Options(isDryRun: true, keepsDefinition: true)
    options.origins = [RequeueCommand.Options.Origin(jobVersion: 1, before: .none)]
    var command = RequeueCommand(sources: [try KeepingTests.source(node, old)], options: options)
    let planned = node.propose(.requeue, command.encoded()).message(RequeueExecutionsResponse.self)
    #expect(planned?.wouldTouch == 1 && planned?.items.first?.requeuedAs == "")
    #expect(node.output.changes.isEmpty && node.machine.deadLetters.count == 1)
    // The job has another definition now, and the command does not carry the old one.
    #expect(node.send(.disableJob, DisableJobRequest(job: "a")).isSuccess)
    #expect(node.propose(.requeue, command.encoded()).reason == .versionMismatch)
    command.options?.keepsDefinition = false
    command.options?.isDryRun = false
    #expect(node.propose(.requeue, command.encoded()).isSuccess)
    #expect(node.machine.deadLetters.count == 0)
  }

  @Test func dryRunsAndRefusalsDiscardNothing() throws {
    var node = SingleNode()
    _ = node.job("a")
    let session = node.session()
    let old = try KeepingTests.failed(&node, session)
    var request = DiscardExecutionsRequest()
    request.selection = Selection(ids: [old.text])
    request.validateOnly = true
    #expect(node.send(.discardExecutions, request).isSuccess)
    #expect(node.machine.deadLetters.count == 1)
    request.validateOnly = false
    request.selection = Selection(ids: [old.text, session.text])
    #expect(node.send(.discardExecutions, request).reason == .notFound)
    #expect(node.machine.deadLetters.count == 1)
    request.selection = Selection(ids: [old.text])
    #expect(node.send(.discardExecutions, request).isSuccess)
    #expect(node.machine.deadLetters.count == 0)
    #expect(node.finished(old) != nil, "discarded from the list, not from the history")
  }

  // MARK: Retention

  static func count(_ node: SingleNode, _ kinds: [Keys.Kind]) -> Int {
    node.store.keys.count { key in kinds.contains { $0.rawValue == key.first } }
  }

  static let ofExecutions: [Keys.Kind] = [
    .finished, .creation, .payload, .result, .attempt, .log, .requeued,
  ]

  @Test func retentionDeletesEveryRecordOfAnExecution() throws {
    var node = SingleNode()
    node.set(Retention(keepLast: 0))
    _ = node.job("a") { $0.retry = RetryPolicy(retries: 1, backoff: .fixed, delay: .seconds(1)) }
    let session = node.session()
    let letter = try KeepingTests.failed(&node, session)
    let big = Bytes("\"".utf8) + Bytes(repeating: 0x61, count: 9_000) + Bytes("\"".utf8)
    // More log chunks than one step reads.
    let id = try node.newExecution("a") { $0.payload = big }
    let grant = try #require(node.dispatch([session]).first)
    var offset: UInt64 = 0
    for _ in 0..<(RetentionReads.maxKeys / 500 + 1) {
      var commands: [Command] = []
      for _ in 0..<500 {
        var chunk = LogChunk(execution: id.text, token: grant.token.rawValue)
        let line = LogLine(text: "x")
        chunk.data = LogLines(lines: [line]).encoded()
        chunk.offset = offset
        chunk.uncompressedBytes = UInt32(chunk.data.count)
        offset += UInt64(chunk.data.count)
        commands.append(
          Command(
            CommandHeader(.appendLogs, session: session),
            body: AppendLogsRequest(chunk: chunk).encoded()))
      }
      for outcome in node.apply(commands) { #expect(outcome.isSuccess, "\(outcome)") }
    }
    node.fail(grant)
    node.tick(after: .seconds(2))
    node.complete(
      try #require(node.dispatch([session]).first), result: String(decoding: big, as: UTF8.self))
    for _ in 0..<600 { _ = node.enqueue("a") }
    while let grant = node.dispatch([session]).first {
      for grant in node.grants { node.complete(grant) }
      _ = grant
    }
    #expect(KeepingTests.count(node, [.log]) > RetentionReads.maxKeys)
    // Everything is too young to be deleted.
    let stored = KeepingTests.count(node, KeepingTests.ofExecutions)
    node.clean()
    #expect(KeepingTests.count(node, KeepingTests.ofExecutions) == stored)
    node.tick(after: .hours(24 * 8))
    let young = try node.newExecution("a")
    let commands = node.clean()
    #expect(commands > 3, "in steps")
    // Failed executions are kept longer, and a dead letter until somebody decides.
    #expect(node.finished(letter) != nil)
    #expect(KeepingTests.count(node, [.finished]) == 1)
    #expect(KeepingTests.count(node, [.log, .payload, .result]) == 0)
    node.tick(after: .hours(24 * 31))
    node.clean()
    #expect(node.finished(letter) != nil)
    node.send(
      .discardExecutions, DiscardExecutionsRequest(selection: Selection(ids: [letter.text])))
    node.clean()
    let left = node.store.keys.filter { key in
      KeepingTests.ofExecutions.contains { $0.rawValue == key.first }
        && Keys.secondID(key) != young && Keys.id(key) != young
    }
    #expect(left.isEmpty, "\(left)")
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func retentionContinuesPastExecutionsThatAreKeptLonger() throws {
    var node = SingleNode()
    node.set(Retention(keepLast: 0))
    _ = node.job("a") { $0.retry = RetryPolicy(retries: 0) }
    let session = node.session()
    // As many failed executions as one step reads come before one that may be deleted.
    for _ in 0...StateMachine.maxScanned { _ = node.enqueue("a") }
    while !node.dispatch([session]).isEmpty { for grant in node.grants { node.fail(grant) } }
    let id = try node.newExecution("a")
    node.complete(try #require(node.dispatch([session]).first))
    node.tick(after: .hours(24 * 8))
    node.clean()
    #expect(node.finished(id) == nil)
  }

  @Test func retentionDeletesEventsWithTheirIndexes() throws {
    var node = SingleNode()
    _ = node.job("a")
    let session = node.session()
    for _ in 0..<20 {
      _ = node.enqueue("a")
      let grant = try #require(node.dispatch([session]).first)
      node.complete(grant) {
        $0.events = [EventDraft(name: "x.y"), EventDraft(name: "x.z")]
      }
    }
    let before = KeepingTests.count(node, [.event])
    #expect(before >= 60 && KeepingTests.count(node, [.correlation]) >= 40)
    node.tick(after: .hours(24 * 8))
    node.send(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "new.one")]))
    node.clean()
    #expect(KeepingTests.count(node, [.event]) == 1)
    #expect(KeepingTests.count(node, [.eventIndex]) == 1)
    #expect(KeepingTests.count(node, [.correlation]) == 0)
    #expect(node.machine.events.first == node.machine.nextEvent - 1)
    let gone = node.query(.getEvent, GetEventRequest(event: "#1"))
    #expect(gone.reason == .offsetTrimmed)
  }

  @Test func deletionRemovesEveryRecordOfAnExecution() throws {
    var node = SingleNode()
    _ = node.job("a")
    let session = node.session()
    let id = try KeepingTests.failed(&node, session)
    let get = GetExecutionRequest(execution: id.text).encoded()
    guard case .success(let body) = node.query(Query(.deletion, get)) else { throw Missing() }
    #expect(node.propose(.deleteExecution, body).isSuccess)
    #expect(node.machine.deadLetters.count == 0)
    #expect(KeepingTests.count(node, KeepingTests.ofExecutions) == 0)
    #expect(node.query(Query(.deletion, get)).reason == .notFound)
    let live = try node.newExecution("a")
    let refused = node.query(Query(.deletion, GetExecutionRequest(execution: live.text).encoded()))
    #expect(refused.reason == .executionLive)
  }

  // MARK: Keys and settings

  @Test func fullWindowRefusesNewKeysAndExpiresNoneEarly() throws {
    var node = SingleNode()
    _ = node.job("a")
    var settings = Settings()
    settings.idempotencyKeys = 3
    settings.idempotencyAge = .seconds(120)
    let set = node.send(
      .updateSettings,
      UpdateSettingsRequest(
        settings: settings, updateMask: ["idempotency_keys", "idempotency_age"]))
    #expect(set.isSuccess, "\(set)")
    let request = EnqueueRequest(job: "a")
    for key in ["1", "2", "3"] { #expect(node.send(.enqueue, request, key: key).isSuccess) }
    #expect(node.send(.enqueue, request, key: "4").reason == .idempotencyWindowFull)
    #expect(node.send(.enqueue, request).isSuccess, "without a key it goes on")
    #expect(node.send(.enqueue, request, key: "1").isDeferred)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    node.tick(after: .seconds(119))
    #expect(node.send(.enqueue, request, key: "1").isDeferred)
    node.tick(after: .seconds(2))
    #expect(node.send(.enqueue, request, key: "4").isSuccess)
    #expect(KeepingTests.count(node, [.idempotency, .answer]) == 2)
  }

  @Test func expiredKeysAreDeletedAsFastAsNewOnesArrive() {
    var node = SingleNode(wantsAnswers: false)
    _ = node.job("a")
    let body = EnqueueRequest(job: "a").encoded()
    for entry in 0..<4 {
      let commands = (0..<500).map { number in
        var header = CommandHeader(.enqueue, principal: "p")
        header.idempotency = CommandHeader.Idempotency(
          principal: "p", method: "e", key: "\(entry) \(number)", body: body)
        return Command(header, body: body)
      }
      // Each batch comes after the keys of the previous one have expired.
      node.apply(commands, after: .hours(25))
      #expect(node.machine.idempotency.count == 500)
    }
  }

  @Test(arguments: [
    ("session_ttl", TimeSpan.milliseconds(999), false), ("session_ttl", .milliseconds(1_000), true),
    ("session_ttl", .seconds(600), true), ("session_ttl", .seconds(601), false),
    ("idempotency_age", .seconds(119), false), ("idempotency_age", .seconds(120), true),
    ("idempotency_age", .hours(25), false),
  ])
  func settingsOutsideTheirBoundsAreRefused(_ field: String, _ value: TimeSpan, _ isRight: Bool) {
    var node = SingleNode()
    let before = node.machine.settings
    var settings = Settings()
    settings.sessionTtl = value
    settings.idempotencyAge = value
    let outcome = node.send(
      .updateSettings, UpdateSettingsRequest(settings: settings, updateMask: [field]))
    #expect(outcome.isSuccess == isRight)
    guard let failure = outcome.failure else { return }
    #expect(failure.violations.first?.field == "settings.\(field)")
    #expect(node.machine.settings == before && node.output.changes.isEmpty)
  }

  // MARK: Lists

  @Test(arguments: [1, 7, 50] as [UInt32])
  func pagesTogetherAreTheWholeList(_ size: UInt32) throws {
    var node = SingleNode()
    _ = node.job("a")
    _ = node.job("b")
    let session = node.session()
    var wanted: [String] = []
    for number in 0..<60 {
      let id = try node.newExecution(number % 3 == 0 ? "a" : "b")
      if number % 2 == 0 { node.complete(try #require(node.dispatch([session], credits: 1).first)) }
      if number % 3 == 0 { wanted.append(id.text) }
    }
    for (job, filter) in [("a", ""), ("", "job = a")] {
      var found: [String] = []
      var token = ""
      for _ in 0..<200 {
        var request = ListExecutionsRequest(filter: filter)
        request.job = job
        request.pageSize = size
        request.pageToken = token
        let page = try #require(
          node.query(.listExecutions, request).message(ListExecutionsResponse.self))
        #expect(page.executions.count <= Int(size))
        found += page.executions.map(\.id)
        token = page.nextPageToken
        if token.isEmpty { break }
      }
      #expect(found == wanted.reversed(), "by \(job) \(filter)")
    }
    // A page token is valid only for its own list.
    var request = ListExecutionsRequest(filter: "job = a")
    request.pageSize = 1
    let page = node.query(.listExecutions, request).message(ListExecutionsResponse.self)
    request.pageToken = try #require(page?.nextPageToken)
    request.filter = "job = b"
    #expect(node.query(.listExecutions, request).reason == .pageTokenInvalid)
    request.filter = "jobb = b"
    request.pageToken = ""
    guard case .failure(let failure) = node.query(.listExecutions, request) else {
      Issue.record("an unknown field was accepted")
      return
    }
    #expect(failure.message.contains("jobb"))
  }
}
