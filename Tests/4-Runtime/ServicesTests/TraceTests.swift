import GRPC
import Messages
import Node
import SystemClock
import Telemetry
import Testing
import Units

/// Tests the spans of real nodes. The test acts as the worker, and creates no spans for attempts.
@Suite(.serialized) struct TraceTests {
  static let client = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"
  static let enqueueName = "carillon.v1.ExecutionService/Enqueue"

  /// A cluster with the jobs `a` and `b`, whose nodes share a tracer.
  final class Traced {
    let cluster: ServiceCluster
    private let tracer: Tracer
    private var all: [TraceSpan] = []

    init(nodes: Int, ratio: Double = 1) async throws {
      let tracer = Tracer(ratio: ratio)
      self.tracer = tracer
      cluster = try await ServiceCluster.start(nodes) { $0.tracer = tracer }
      for name in ["a", "b"] {
        let request = CreateJobRequest(job: Job(name: name, handler: "run"))
        let _: Job = try await cluster.ask(0, Methods.JobService.createJob, request)
      }
    }

    var spans: [TraceSpan] {
      all += tracer.takeAll()
      return all
    }

    func enqueue(at node: Int = 0, trace: String? = TraceTests.client) async throws {
      let answer = try await cluster.call(
        node, Methods.ExecutionService.enqueue, EnqueueRequest(job: "a"), trace: trace)
      #expect(answer.code == .ok, "\(answer.text)")
    }

    func worker(at node: Int = 0) async throws -> Stream {
      let (stream, _) = try await WorkStreamTests.open(cluster, node)
      try await stream.send(WorkStreamTests.credit(4))
      return stream
    }

    func transfer() async throws {
      let _: TransferLeadershipResponse = try await cluster.ask(
        0, Methods.ClusterService.transferLeadership, TransferLeadershipRequest(member: "n2"))
    }

    /// The span that a lease names.
    func grant(of lease: Lease) async throws -> TraceSpan {
      func find() -> TraceSpan? {
        spans.first { $0.context.traceparent == lease.trace?.traceparent }
      }
      try await cluster.eventually("the span of the grant") { find() != nil }
      return try #require(find())
    }

    /// Returns the span names from the root to this span. A parent that no node recorded appears as
    /// its `traceparent`.
    func path(to span: TraceSpan) -> [String] {
      guard let parent = span.parent else { return [span.name] }
      return (spans.first { $0.context == parent }.map(path) ?? [parent.traceparent]) + [span.name]
    }
  }

  static func lease(_ stream: Stream, job: String) async throws -> Lease {
    try await stream.next("a lease of \(job)") { bytes -> Lease? in
      guard case .lease(let lease)? = try? WorkResponse(decoding: bytes).message else { return nil }
      return lease.job == job ? lease : nil
    }
  }

  static func complete(_ lease: Lease, _ stream: Stream, then job: String? = nil) async throws {
    var complete = Complete(execution: lease.execution, token: lease.token)
    if let job { complete.enqueues = [EnqueueRequest(job: job)] }
    try await stream.send(WorkRequest(sequence: lease.token, message: .complete(complete)))
  }

  @Test("one trace leads from a forwarded call to the follow-up, across a change of leader")
  func tree() async throws {
    let traced = try await Traced(nodes: 3, ratio: 0)
    try await traced.enqueue(at: 2)
    try await traced.transfer()
    let stream = try await traced.worker(at: 1)
    let first = try await TraceTests.lease(stream, job: "a")
    try await TraceTests.complete(first, stream, then: "b")
    _ = try await traced.grant(of: try await TraceTests.lease(stream, job: "b"))
    let call = [TraceTests.client, TraceTests.enqueueName, TraceTests.enqueueName]
    let paths = traced.spans.map(traced.path)
    #expect(paths.allSatisfy { $0.starts(with: call.prefix(2)) }, "\(paths)")
    let below = paths.filter { $0.starts(with: call) }.map {
      $0.dropFirst(3).joined(separator: ">")
    }
    #expect(below.sorted() == ["", "commit", "grant a", "grant a>commit", "grant a>grant b"])
    #expect(paths.count == 6)
    try await traced.cluster.stop()
  }

  @Test("a new leader links a follow-up whose cause it never saw to the first call")
  func link() async throws {
    let traced = try await Traced(nodes: 3)
    try await traced.enqueue()
    let (old, welcome) = try await WorkStreamTests.open(traced.cluster, 0)
    try await old.send(WorkStreamTests.credit(1))
    let first = try await TraceTests.lease(old, job: "a")
    try await traced.transfer()
    let held = HeldLease(execution: first.execution, token: first.token)
    let hello = WorkStreamTests.hello(welcome.session, lastGrant: first.grant, held: [held])
    let (stream, _) = try await WorkStreamTests.open(traced.cluster, 1, hello)
    try await stream.send(WorkStreamTests.credit(1, lastGrant: first.grant))
    try await TraceTests.complete(first, stream, then: "b")
    let grant = try await traced.grant(of: try await TraceTests.lease(stream, job: "b"))
    let call = try await traced.grant(of: first).parent
    #expect(call != nil && grant.link == call && grant.parent == nil)
    try await traced.cluster.stop()
  }

  @Test("the attempts of a schedule's execution share a trace, whichever node leads")
  func schedule() async throws {
    let traced = try await Traced(nodes: 3)
    var schedule = Schedule(name: "once", job: "a")
    try await traced.cluster.eventually("a schedule whose time has not passed") {
      schedule.timing = .atTime(WallClock.now + .milliseconds(300))
      let answer = try await traced.cluster.call(
        0, Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule))
      return answer.code == .ok
    }
    let (old, welcome) = try await WorkStreamTests.open(traced.cluster, 0)
    try await old.send(WorkStreamTests.credit(1))
    let first = try await TraceTests.lease(old, job: "a")
    try await traced.transfer()
    let held = HeldLease(execution: first.execution, token: first.token)
    let hello = WorkStreamTests.hello(welcome.session, lastGrant: first.grant, held: [held])
    let (stream, _) = try await WorkStreamTests.open(traced.cluster, 1, hello)
    try await stream.send(WorkStreamTests.credit(1, lastGrant: first.grant))
    let fail = Fail(execution: first.execution, token: first.token, outcome: .interrupted)
    try await stream.send(WorkRequest(sequence: 9, message: .fail(fail)))
    let grants = [
      try await traced.grant(of: first),
      try await traced.grant(of: try await WorkStreamTests.lease(stream)),
    ]
    #expect(grants.map(traced.path) == [["fire once", "grant a"], ["fire once", "grant a"]])
    #expect(grants[0].parent == grants[1].parent && grants[0].context != grants[1].context)
    try await traced.cluster.stop()
  }

  @Test("a client's decision not to sample reaches the lease; a bad traceparent begins a trace")
  func parents() async throws {
    let traced = try await Traced(nodes: 1)
    let unsampled = String(TraceTests.client.dropLast()) + "0"
    try await traced.enqueue(trace: unsampled)
    let stream = try await traced.worker()
    let lease = try await TraceTests.lease(stream, job: "a")
    try await TraceTests.complete(lease, stream, then: "b")
    let next = try await TraceTests.lease(stream, job: "b").trace?.traceparent ?? ""
    #expect(next.hasPrefix(unsampled.prefix(36)) && next.hasSuffix("-00"))
    #expect(!traced.spans.contains { $0.name.contains("Enqueue") || $0.name.contains("grant") })
    try await traced.enqueue(trace: "00-junk")
    let call = try #require(traced.spans.first { $0.name == TraceTests.enqueueName })
    #expect(call.parent == nil && call.attributes["rpc.response.status_code"] == .text("OK"))
    try await traced.cluster.stop()
  }

  @Test("without tracing, a lease carries the client's traceparent, valid or not")
  func off() async throws {
    let cluster = try await ServiceCluster.start(1)
    try await ServicesTests.job(cluster)
    _ = try await cluster.call(
      0, Methods.ExecutionService.enqueue, EnqueueRequest(job: "a"), trace: "00-junk")
    let (stream, _) = try await WorkStreamTests.open(cluster, 0)
    try await stream.send(WorkStreamTests.credit(1))
    #expect(try await WorkStreamTests.lease(stream).trace?.traceparent == "00-junk")
    try await cluster.stop()
  }
}
