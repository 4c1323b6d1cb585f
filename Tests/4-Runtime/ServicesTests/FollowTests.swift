import Dispatch
import GRPC
import Leader
import Messages
import Queries
import StateMachine
import Testing
import Units

@testable import Node
@testable import Services

/// Where a stream of `FollowExecution` begins.
@Suite(.serialized) struct FollowTests {
  typealias Executions = Methods.ExecutionService

  @Test func streamBeginsWithTheStateOnArrivalEvenIfItChangesDuringTheRead() async throws {
    let cluster = try await ServiceCluster.start(1)
    try await ServicesTests.job(cluster)
    let id = try await WorkStreamTests.enqueue(cluster)
    let record = try #require(RecordID(text: id))
    // All threads that read the store are blocked until the execution has changed.
    let changed = DispatchSemaphore(value: 0)
    defer { changed.signal() }
    let isBlocked: Bool = await withCheckedContinuation { blocked in
      cluster.nodes[0].onLoop { node in
        guard let threads = node.disk?.state else { return blocked.resume(returning: false) }
        _ = node.watch(execution: record) { _ in changed.signal() }
        for _ in 0..<32 {
          CombinedRead.start([.get([0])], threads) { _ in
            changed.wait()
            changed.signal()
          }
        }
        blocked.resume(returning: true)
      }
    }
    try #require(isBlocked)
    let request = FollowExecutionRequest(execution: id).encoded()
    let stream = try await cluster.open(0, Executions.followExecution, request, closes: true)
    let _: Execution = try await cluster.ask(
      0, Executions.cancelExecution, CancelExecutionRequest(execution: id))
    #expect(try await stream.waitForEnd()?.code == .ok)
    let states = try await stream.received().messages.compactMap { bytes -> Execution? in
      let item = try FollowExecutionResponse(decoding: bytes).item
      return if case .state(let state)? = item { state } else { nil }
    }
    #expect(states.map(\.state) == [.pending, .cancelled])
    try await cluster.stop()
  }

  @Test("a follower continues after the tail, regardless of when and how the tail was read")
  func tailThenFollow() async throws {
    let cluster = try await ServiceCluster.start()
    try await cluster.keepSilentSessions()
    var job = Job(name: "a", handler: "run")
    job.retry = RetryPolicy(retries: 1, backoff: .fixed, delay: .milliseconds(10))
    let _: Job = try await cluster.ask(0, Methods.JobService.createJob, CreateJobRequest(job: job))
    let id = try await WorkStreamTests.enqueue(cluster)
    var written: [String] = []
    var offset: UInt64 = 0
    // Each position is paired with the number of lines written before it.
    var positions: [(text: String, after: Int)] = []
    var followers: [(stream: Stream, after: Int)] = []

    func follow(_ position: String, after: Int) async throws {
      let request = FollowExecutionRequest(execution: id, position: position).encoded()
      let stream = try await cluster.open(
        1 + followers.count % 2, Executions.followExecution, request, closes: true)
      followers.append((stream, after))
    }
    func readTails(attempt: UInt32 = 0, after: Int) async throws {
      for filter in [LogLine.Stream.unspecified, .stdout, .system] {
        let request = ListLogsRequest(
          execution: id, attempt: attempt, stream: filter, pageSize: 1, tail: true)
        let page: ListLogsResponse = try await cluster.ask(0, Executions.listLogs, request)
        #expect(!page.followPosition.isEmpty)
        positions.append((page.followPosition, after))
        try await follow(page.followPosition, after: after)
      }
    }

    try await readTails(after: 0)
    let (work, welcome) = try await WorkStreamTests.open(cluster, 0)
    func write(_ lease: Lease) async throws {
      let lines = [LogLine.Stream.stdout, .stderr].map {
        LogLine(stream: $0, text: "\($0) \(written.count)")
      }
      let chunk = LogChunk(
        execution: id, offset: offset, data: LogLines(lines: lines).encoded(), token: lease.token)
      let kept: AppendLogsResponse = try await cluster.ask(
        0, Methods.WorkerService.appendLogs,
        AppendLogsRequest(session: welcome.session, chunk: chunk))
      offset = kept.nextOffset
      written += lines.map(\.text)
    }
    try await work.send(WorkStreamTests.credit(4))
    let first = try await WorkStreamTests.lease(work)
    try await readTails(after: 0)
    for _ in 0..<3 { try await write(first) }
    try await readTails(after: 6)
    try await write(first)
    let fail = Fail(execution: id, token: first.token, error: "no", outcome: .failed)
    try await work.send(WorkRequest(sequence: 10, message: .fail(fail)))
    let second = try await work.next("the second lease") { bytes -> Lease? in
      guard case .lease(let lease)? = try? WorkResponse(decoding: bytes).message else { return nil }
      return lease.token == first.token ? nil : lease
    }
    offset = 0
    try await readTails(after: 8)
    try await write(second)
    try await readTails(attempt: 1, after: 8)
    try await readTails(after: 10)
    try await write(second)
    let complete = Complete(execution: id, token: second.token)
    try await work.send(WorkRequest(sequence: 11, message: .complete(complete)))
    #expect(try await ReportTests.result(work, 11).error == nil)
    try await readTails(after: 12)

    // A position stays valid.
    for position in positions { try await follow(position.text, after: position.after) }
    for (stream, after) in followers {
      #expect(try await stream.waitForEnd()?.code == .ok)
      let items = try await stream.received().messages.map {
        try FollowExecutionResponse(decoding: $0).item
      }
      let lines = items.compactMap { item -> LogLine? in
        if case .line(let line)? = item { line } else { nil }
      }
      #expect(lines.map(\.text) == Array(written[after...]))
      #expect(
        zip(lines, lines.dropFirst()).allSatisfy {
          ($0.attempt, $0.offset) < ($1.attempt, $1.offset)
        })
      guard case .state(let last)?? = items.last else {
        Issue.record("the last item is no state")
        continue
      }
      #expect(last.state == .completed)
    }
    try await cluster.stop()
  }
}
