import GRPC
import Messages
import Node
import Testing
import Units

@testable import Services

/// Tests a worker's stream on real nodes, message by message.
@Suite(.serialized, .sharesClusters) struct WorkStreamTests {
  static let method = Methods.WorkerService.work

  static func hello(
    _ session: String = "", lastGrant: UInt64 = 0, held: [HeldLease] = []
  ) -> WorkRequest {
    var hello = Hello(name: "w", version: "1")
    hello.capacity = 4
    hello.anyHandler = true
    hello.session = session
    hello.lastGrant = lastGrant
    hello.held = held
    return WorkRequest(sequence: 1, lastGrant: lastGrant, message: .hello(hello))
  }

  static func open(
    _ cluster: ServiceCluster, _ node: Int, _ first: WorkRequest = hello(), by token: String? = nil
  ) async throws -> (stream: Stream, welcome: Welcome) {
    var first = first
    if let queue = cluster.queue, case .hello(var hello)? = first.message {
      hello.queues = [queue]
      first.message = .hello(hello)
    }
    let stream = try await cluster.open(node, method, first.encoded(), by: token)
    let welcome = try await stream.next("Welcome") { bytes -> Welcome? in
      guard case .welcome(let welcome)? = try? WorkResponse(decoding: bytes).message else {
        return nil
      }
      return welcome
    }
    return (stream, welcome)
  }

  static func lease(_ stream: Stream) async throws -> Lease {
    try await stream.next("a lease") { bytes -> Lease? in
      guard case .lease(let lease)? = try? WorkResponse(decoding: bytes).message else { return nil }
      return lease
    }
  }

  static func credit(_ count: UInt32, lastGrant: UInt64 = 0) -> WorkRequest {
    WorkRequest(
      sequence: 2, lastGrant: lastGrant, message: .credit(WorkRequest.Credit(count: count)))
  }

  static func enqueue(_ cluster: ServiceCluster, _ node: Int = 0) async throws -> String {
    let made: EnqueueResponse = try await cluster.ask(
      node, Methods.ExecutionService.enqueue, EnqueueRequest(job: cluster.job))
    return made.execution
  }

  @Test("a second stream takes over the session, and keeps it when the first stream ends")
  func replaced() async throws {
    let cluster = try await ServiceCluster.shared()
    try await cluster.keepSilentSessions()
    try await ServicesTests.job(cluster)
    let (first, welcome) = try await WorkStreamTests.open(cluster, 0)
    try await first.send(WorkStreamTests.credit(4))
    let (second, again) = try await WorkStreamTests.open(
      cluster, 1, WorkStreamTests.hello(welcome.session))
    #expect(again.session == welcome.session)
    let end = try await first.waitForEnd()
    #expect(end?.code == .aborted, "\(String(describing: end))")
    try await second.send(WorkStreamTests.credit(4))
    let execution = try await WorkStreamTests.enqueue(cluster)
    #expect(try await WorkStreamTests.lease(second).execution == execution)
    try await cluster.stop()
  }

  @Test(arguments: [false, true])
  func goodbyeHandsBackASentLeaseOnlyIfTheWorkerDeniesReceivingIt(denies: Bool) async throws {
    let cluster = try await ServiceCluster.shared()
    try await cluster.keepSilentSessions()
    try await ServicesTests.job(cluster)
    let (stream, _) = try await WorkStreamTests.open(cluster, 0)
    try await stream.send(WorkStreamTests.credit(1))
    let id = try await WorkStreamTests.enqueue(cluster)
    let grant = try await WorkStreamTests.lease(stream).grant
    try await stream.send(
      WorkRequest(lastGrant: denies ? grant - 1 : 0, message: .goodbye(.init())))
    _ = try await stream.waitForEnd()
    let execution: Execution = try await cluster.ask(
      0, Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id))
    #expect(execution.attempts.map(\.reason) == [denies ? "NOT_STARTED" : ""])
    try await cluster.stop()
  }

  @Test(arguments: [[], ["outputs", "parameters"]] as [[String]])
  func cancelledLeaseIsNotResentAndKeepsNoCredit(features: [String]) async throws {
    let cluster = try await ServiceCluster.shared(1)
    try await cluster.keepSilentSessions()
    try await ServicesTests.job(cluster)
    var hello = Hello(name: "w", version: "1")
    (hello.capacity, hello.anyHandler) = (4, true)
    hello.capabilities = Capabilities(features: features)
    let (first, welcome) = try await Self.open(cluster, 0, WorkRequest(message: .hello(hello)))
    try await first.send(Self.credit(1))
    let id = try await Self.enqueue(cluster)
    _ = try await Self.lease(first)
    let _: Execution = try await cluster.ask(
      0, Methods.ExecutionService.cancelExecution, CancelExecutionRequest(execution: id))
    let (second, _) = try await Self.open(cluster, 0, Self.hello(welcome.session))
    try await second.send(Self.credit(1))
    let next = try await Self.enqueue(cluster)
    #expect(try await Self.lease(second).execution == next)
    let cancelled: Execution = try await cluster.ask(
      0, Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id))
    #expect(cancelled.state == .cancelled && cancelled.attempts.map(\.reason) == ["NOT_STARTED"])
    try await cluster.stop()
  }

  @Test("a lease continues at the new leader with the same token and attempt, and completes there")
  func leaderChange() async throws {
    let cluster = try await ServiceCluster.start()
    try await cluster.keepSilentSessions()
    try await ServicesTests.job(cluster)
    let (first, welcome) = try await WorkStreamTests.open(cluster, 0)
    try await first.send(WorkStreamTests.credit(4))
    let execution = try await WorkStreamTests.enqueue(cluster)
    let lease = try await WorkStreamTests.lease(first)
    let _: TransferLeadershipResponse = try await cluster.ask(
      0, Methods.ClusterService.transferLeadership, TransferLeadershipRequest())
    let end = try await first.waitForEnd()
    #expect(end?.code == .unavailable, "\(String(describing: end))")
    let held = HeldLease(execution: lease.execution, token: lease.token)
    let (second, again) = try await WorkStreamTests.open(
      cluster, 2, WorkStreamTests.hello(welcome.session, lastGrant: lease.grant, held: [held]))
    #expect(again.session == welcome.session)
    #expect(again.stillHeld == [held])
    let complete = Complete(execution: lease.execution, token: lease.token, result: [0x31])
    for sequence in [7, 8] as [UInt64] {
      // The second report repeats the first, as if the first response had been lost.
      try await second.send(WorkRequest(sequence: sequence, message: .complete(complete)))
      let result = try await second.next("a result") { bytes -> WorkResponse.Result? in
        guard case .results(let results)? = try? WorkResponse(decoding: bytes).message else {
          return nil
        }
        return results.results.first { $0.sequence == sequence }
      }
      #expect(result.error == nil, "\(String(describing: result.error))")
    }
    let done: Execution = try await cluster.ask(
      1, Methods.ExecutionService.getExecution, GetExecutionRequest(execution: execution))
    #expect(done.state == .completed && done.attempts.count == 1)
    try await cluster.stop()
  }

  @Test("a worker learns of a drain immediately, and again when it reconnects")
  func drain() async throws {
    let cluster = try await ServiceCluster.shared(1)
    try await ServicesTests.job(cluster)
    let (first, welcome) = try await WorkStreamTests.open(cluster, 0)
    try await first.send(WorkStreamTests.credit(4))
    #expect(!welcome.draining)
    let _: Worker = try await cluster.ask(
      0, Methods.WorkerService.drainWorker, DrainWorkerRequest(worker: welcome.session))
    let drain = try await first.next("Drain") { bytes -> WorkResponse.Drain? in
      guard case .drain(let drain)? = try? WorkResponse(decoding: bytes).message else { return nil }
      return drain
    }
    #expect(drain.note == "" && drain.deadlineTime == nil)
    let (second, again) = try await WorkStreamTests.open(
      cluster, 0, WorkStreamTests.hello(welcome.session))
    #expect(again.draining)
    try await second.send(WorkStreamTests.credit(4))
    let execution = try await WorkStreamTests.enqueue(cluster)
    let _: Worker = try await cluster.ask(
      0, Methods.WorkerService.drainWorker,
      DrainWorkerRequest(worker: welcome.session, undo: true))
    // Credit that the worker sent while it was draining still counts.
    #expect(try await WorkStreamTests.lease(second).execution == execution)
    try await cluster.stop()
  }

  @Test("closing a session ends its stream with SESSION_EXPIRED")
  func closed() async throws {
    let cluster = try await ServiceCluster.shared(1)
    try await ServicesTests.job(cluster)
    let (first, welcome) = try await WorkStreamTests.open(cluster, 0)
    let _: Empty = try await cluster.ask(
      0, Methods.WorkerService.closeSession, CloseSessionRequest(session: welcome.session))
    let end = try await first.waitForEnd()
    #expect(end?.code == .failedPrecondition, "\(String(describing: end))")
    // The next Hello opens another session.
    let (_, again) = try await WorkStreamTests.open(
      cluster, 0, WorkStreamTests.hello(welcome.session))
    #expect(again.session != welcome.session)
    try await cluster.stop()
  }
}
