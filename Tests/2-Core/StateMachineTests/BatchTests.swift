import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// Large batches, whose executions are created a few at a time.
@Suite struct BatchTests {
  private static let count = 3 * StateMachine.createdAtOnce / 2

  private static func requests(
    _ count: Int = count, _ change: (Int, inout EnqueueRequest) -> Void = { _, _ in }
  ) -> [EnqueueRequest] {
    (0..<count).map { index in
      var request = EnqueueRequest(job: "one", payload: Bytes("\(index)".utf8))
      change(index, &request)
      return request
    }
  }

  private static func responses(in outcome: CommandOutcome) -> [EnqueueResponse] {
    outcome.message(EnqueueBatchResponse.self)?.responses ?? []
  }

  private static func waiting(_ node: SingleNode) -> Int {
    node.machine.queues.slot(named: "default").map { node.machine.queues[$0].waiting } ?? 0
  }

  @Test func executionsCreatedInStepsMatchTheirRequests() throws {
    var node = SingleNode()
    _ = node.job("one")
    let requests = BatchTests.requests { index, request in
      if index % 3 == 0 { request.labels = [Label("place", "\(index % 7)")] }
      if index % 5 == 0 { request.delay = .seconds(Int64(index)) }
      if index % 7 == 0 { request.priority = 1 + UInt32(index % 9) }
      if index % 11 == 0 { request.queue = "q\(index % 2)" }
      if index % 17 == 0 { request.payload = Bytes(repeating: 0x31, count: 5_000) }
    }
    let responses = BatchTests.responses(in: try node.batch(requests))
    #expect(responses.count == requests.count)
    #expect(node.output.pending.count == 1)
    let requestTime = node.clock
    var steps = 0
    while node.machine.hasUnfinishedSteps, steps < 100 {
      #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
      node.tick(after: StateMachine.pauseBetweenSteps)
      steps += 1
      #expect(
        node.machine.executions.count
          == min(requests.count, steps * StateMachine.createdPerStep))
    }
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    #expect(node.store.keys.allSatisfy { $0.first != Keys.Kind.batch.rawValue })
    let job = node.machine.jobs.slot(named: "one").map { node.machine.jobs[job: $0].id } ?? .none
    for (request, response) in zip(requests, responses) {
      let id = try #require(RecordID(text: response.execution))
      let slot = try #require(node.machine.executions.slot(of: id))
      let live = node.machine.executions[slot]
      let record = try #require(node.store[Keys.key(.creation, job.rawValue, id.rawValue)])
      let creation = try #require(NewExecutionRecord(job: job, id: id, record))
      #expect(
        creation.labels == request.labels && creation.created == requestTime
          && live.created == requestTime)
      #expect(live.due == requestTime + (request.delay ?? .zero))
      #expect(response.state == (request.delay ?? .zero > .zero ? .delayed : .pending))
      #expect(live.priority == (request.priority == 0 ? 5 : UInt8(request.priority)))
      #expect(creation.queue == (request.queue.isEmpty ? "default" : request.queue))
      #expect((creation.payload ?? node.store[Keys.key(.payload, id)]) == request.payload)
    }
  }

  /// The answer is stored under an idempotency key, so its bytes are part of the replicated state.
  @Test func answerHasTheBytesOfTheGeneratedEncoder() {
    var (answer, response) = (BatchAnswer(expecting: 0), EnqueueBatchResponse())
    var generator = SeededGenerator(seed: 1)
    let states: [Execution.State] = [.pending, .delayed, .running, .blocked]
    for disposition in [EnqueueResponse.Disposition.created, .kept] {
      for state in states {
        let id = RecordID(generator.next())
        answer.add(id, disposition, state)
        response.responses.append(
          EnqueueResponse(execution: id.text, disposition: disposition, state: state))
      }
    }
    #expect(answer.bytes == response.encoded())
    for version in StateMachine.oldestVersion...StateMachine.newestVersion {
      #expect(EnqueueBatchResponse.rules.known(answer.bytes, at: version) == answer.bytes)
      #expect(EnqueueBatchResponse.rules.kept(answer.bytes, at: version) == answer.bytes)
    }
  }

  @Test func entriesWithinOnePauseRunOneStep() throws {
    var node = SingleNode()
    _ = node.job("one")
    _ = try node.batch(BatchTests.requests())
    for _ in 0..<50 { node.tick(after: .microseconds(20)) }
    #expect(node.machine.executions.count == 0)
    node.tick(after: StateMachine.pauseBetweenSteps)
    for _ in 0..<50 { node.tick(after: .microseconds(20)) }
    #expect(node.machine.executions.count == StateMachine.createdPerStep)
  }

  /// Writing labels delays other commands.
  @Test(arguments: [false, true]) func stepEndsAtTheSizeOfItsLabels(isSmall: Bool) throws {
    var node = SingleNode()
    _ = node.job("one")
    let size = 1_000
    let requests = BatchTests.requests { _, request in
      request.labels = (0..<4).map { Label("key\($0)", String(repeating: "v", count: size / 4)) }
    }
    _ = try node.batch(requests)
    node.apply([], after: StateMachine.pauseBetweenSteps, takesSmallStep: isSmall)
    let created = node.machine.executions.count
    let maximum = isSmall ? StateMachine.labelBytesPerSmallStep : StateMachine.labelBytesPerStep
    #expect((created - 1) * size < maximum)
    #expect((created + 3) * size > maximum)
    while node.machine.hasUnfinishedSteps { node.tick(after: StateMachine.pauseBetweenSteps) }
    #expect(node.machine.executions.count == requests.count)
  }

  @Test func dedupKeyIsHeldBeforeItsExecutionIsCreated() throws {
    var node = SingleNode()
    _ = node.job("one")
    let first = node.enqueue("one") { $0.dedupKey = "k1" }
    let requests = BatchTests.requests { place, request in
      if place % 100 == 0 { request.dedupKey = "k\(place / 100 % 5)" }
    }
    let responses = BatchTests.responses(in: try node.batch(requests))
    #expect(responses[100].disposition == .kept && responses[100].execution == first?.text)
    #expect(responses[500].disposition == .kept)
    #expect(responses[500].execution == responses[0].execution)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    // An execution that is still to be created already holds its key.
    let again = node.enqueue("one") { $0.dedupKey = "k4" }
    #expect(again?.text == responses[400].execution)
    #expect(node.output.pending.count == 1, "it is named, so the answer waits until it is there")
    #expect(node.machine.executions.count == 1)
    while node.machine.hasUnfinishedSteps { node.tick(after: StateMachine.pauseBetweenSteps) }
    #expect(node.machine.executions.count == 1 + responses.count { $0.disposition == .created })
    var strict = EnqueueRequest(job: "one", dedupKey: "k2")
    strict.deduplication = Deduplication(conflict: .refuse)
    let before = node.machine.executions.count
    #expect(try node.batch([EnqueueRequest(job: "one"), strict]).reason == .duplicateExecution)
    #expect(node.machine.executions.count == before)
  }

  @Test func queueDepthIncludesUnfinishedBatches() throws {
    var node = SingleNode()
    _ = node.job("one")
    let depth = UInt64(BatchTests.count + 10)
    var queue = Queue(name: "default")
    queue.depthLimit = depth
    #expect(
      node.send(.updateQueue, UpdateQueueRequest(queue: queue))
        .isSuccess)
    _ = try node.batch(BatchTests.requests())
    #expect(try node.batch(BatchTests.requests(11)).reason == .queueFull)
    #expect(try node.batch(BatchTests.requests(10)).isSuccess)
    #expect(node.send(.enqueue, EnqueueRequest(job: "one")).reason == .queueFull)
    while node.machine.hasUnfinishedSteps { node.tick(after: StateMachine.pauseBetweenSteps) }
    #expect(BatchTests.waiting(node) == Int(depth))
    #expect(node.send(.enqueue, EnqueueRequest(job: "one")).reason == .queueFull)
  }

  /// An entry creates or ends at most this many executions, whatever else is requested.
  private static let maximum = StateMachine.createdPerStep + StateMachine.sweptPerEntry

  @Test(arguments: [DeleteJobRequest.LiveExecutions.cancel, .orphan])
  func deletingAJobCoversItsUnfinishedBatches(live: DeleteJobRequest.LiveExecutions) throws {
    var node = SingleNode()
    _ = node.job("one")
    _ = try node.batch(BatchTests.requests())
    // None of the executions is created yet, but all of them count.
    let refused = node.send(.deleteJob, DeleteJobRequest(job: "one"))
    #expect(refused.reason == .jobHasLiveExecutions)
    node.tick(after: StateMachine.pauseBetweenSteps)
    #expect(node.send(.deleteJob, DeleteJobRequest(job: "one", liveExecutions: live)).isSuccess)
    #expect(node.machine.counts.created == UInt64(StateMachine.createdPerStep))
    var before = node.machine.counts
    while node.machine.hasUnfinishedSteps {
      #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
      node.tick(after: StateMachine.pauseBetweenSteps)
      let (now, ended) = (node.machine.counts, ExecutionState.cancelled)
      let done =
        now.created - before.created + now.ended[Int(ended.rawValue)]
        - before.ended[Int(ended.rawValue)]
      #expect(done <= UInt64(BatchTests.maximum))
      before = now
    }
    #expect(node.machine.counts.created == UInt64(BatchTests.count))
    #expect(node.machine.executions.count == (live == .cancel ? 0 : BatchTests.count))
    #expect(node.machine.jobs.count == (live == .cancel ? 0 : 1))
  }

  /// The batch still names the job, of which nothing is left.
  @Test func jobCanBeDeletedBeforeItsBatchIsComplete() throws {
    var node = SingleNode()
    _ = node.job("one")
    _ = node.job("two")
    _ = try node.batch(BatchTests.requests { if $0 == 0 { $1.job = "two" } })
    node.tick(after: StateMachine.pauseBetweenSteps)
    #expect(
      node.send(.deleteJob, DeleteJobRequest(job: "two", liveExecutions: .cancel)).isSuccess)
    while node.machine.hasUnfinishedSteps {
      #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
      node.tick(after: StateMachine.pauseBetweenSteps)
    }
    #expect(node.machine.jobs.count == 1 && node.machine.executions.count == BatchTests.count - 1)
  }

  /// A repeat of an older call does not wait for batches that came later.
  @Test func repeatedCallDoesNotWaitForLaterBatches() throws {
    var node = SingleNode()
    _ = node.job("one")
    let request = EnqueueRequest(job: "one")
    #expect(node.send(.enqueue, request, key: "k").isSuccess)
    _ = try node.batch(BatchTests.requests())
    #expect(node.send(.enqueue, request, key: "k").isDeferred && node.output.pending.isEmpty)
  }

  @Test func refusalWaitsForTheExecutionThatItNames() throws {
    var node = SingleNode()
    _ = node.job("one")
    let responses = BatchTests.responses(
      in:
        try node.batch(BatchTests.requests { $1.dedupKey = "\($0)" }))
    var strict = EnqueueRequest(job: "one", dedupKey: "9")
    strict.deduplication = Deduplication(conflict: .refuse)
    #expect(node.send(.enqueue, strict).reason == .duplicateExecution)
    #expect(node.output.pending.count == 1)
    let cancel = CancelExecutionRequest(execution: responses[9].execution)
    #expect(node.send(.cancelExecution, cancel).reason == .notFound)
  }

  @Test func unrelatedCommandDoesNotCompleteABatch() throws {
    var node = SingleNode()
    _ = node.job("one")
    _ = node.job("two")
    _ = try node.batch(BatchTests.requests())
    #expect(node.send(.deleteJob, DeleteJobRequest(job: "two")).isSuccess)
    #expect(node.machine.executions.count == 0 && node.machine.batches.count == 1)
  }

  @Test func repeatedCallWaitsForTheExecutionsThatItNames() throws {
    var node = SingleNode()
    _ = node.job("one")
    let requests = BatchTests.requests { place, request in request.dedupKey = "\(place)" }
    let first = BatchTests.responses(in: try node.batch(requests, key: "once"))
    let batch = try #require(node.output.pending.first?.batch)
    guard case .deferred = try node.batch(requests, key: "once") else {
      Issue.record("it was made twice")
      return
    }
    #expect(node.output.pending == [ApplyOutput.Pending(outcome: 0, batch: batch)])
    // The same execution, found by its dedup key: in a single request and in a batch.
    let same = node.send(.enqueue, requests[7]).message(EnqueueResponse.self)
    #expect(same?.execution == first[7].execution && same?.disposition == .kept)
    #expect(node.output.pending == [ApplyOutput.Pending(outcome: 0, batch: batch)])
    #expect(
      BatchTests.responses(in: try node.batch([requests[8]])).map(\.execution) == [
        first[8].execution
      ])
    #expect(node.output.pending == [ApplyOutput.Pending(outcome: 0, batch: batch)])
    #expect(node.machine.executions.count == 0)
    while node.machine.hasUnfinishedSteps { node.tick(after: StateMachine.pauseBetweenSteps) }
    #expect(node.machine.executions.count == BatchTests.count)
    _ = node.send(.enqueue, requests[7])
    #expect(node.output.pending.isEmpty)
  }

  @Test func invalidItemIsRefusedBeforeItIsLogged() throws {
    func refusal(_ change: (inout EnqueueRequest) -> Void) throws -> Refusal? {
      var writer = try EnqueueItemsCommand.Writer(requests: 2, size: 0)
      var request = EnqueueRequest(job: "one")
      try writer.add(request)
      change(&request)
      do throws(Refusal) { try writer.add(request) } catch { return error }
      return nil
    }
    #expect(try refusal { $0.job = "" } == .required("requests[1].job"))
    #expect(
      try refusal { $0.priority = 10 }
        == .outOfRange("requests[1].priority", value: 10, minimum: 1, maximum: 9))
    #expect(
      try refusal { $0.labels = (0..<65).map { Label("l\($0)", "") } }
        == .tooMany("requests[1].labels", count: 65, maximum: 64))
    #expect(try refusal { $0.validateOnly = true } == .meaningless("requests[1].validate_only"))
    for count in [0, StateMachine.maxEnqueued + 1] {
      #expect(throws: Refusal.self) {
        _ = try EnqueueItemsCommand.Writer(requests: count, size: 0)
      }
    }
  }

  /// Only nodes create these bytes, but damaged ones must never stop a node.
  @Test(arguments: 0..<200) func damagedCommandsAreRefused(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    var writer = try EnqueueItemsCommand.Writer(requests: 20, size: 0)
    for request in BatchTests.requests(20, { place, request in request.dedupKey = "\(place % 3)" })
    {
      try writer.add(request)
    }
    var body = writer.finished()
    if seed % 2 == 0 {
      body.removeLast(1 + Int(random.next() % UInt64(body.count - 1)))
    } else {
      body[Int(random.next() % UInt64(body.count))] ^= UInt8(1 << (random.next() % 8))
    }
    var node = SingleNode()
    _ = node.job("one")
    let outcome = node.propose(.enqueueItems, body)
    if seed % 2 == 0 { #expect(!outcome.isSuccess && node.machine.executions.count == 0) }
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }
}
