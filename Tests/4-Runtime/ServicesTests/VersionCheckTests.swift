import GRPC
import Messages
import Node
import Testing
import Units

@testable import Services

/// A request that the active machine version does not support is rejected before it is logged.
@Suite(.serialized) struct VersionCheckTests {
  @Test("the error names every unsupported field, and says what to do")
  func sentences() throws {
    var job = Job(name: "a")
    (job.repeatOnChange, job.cleanupScope) = (false, .needs)
    let (request, method) = (CreateJobRequest(job: job).encoded(), Methods.JobService.createJob)
    #expect(VersionCheck.refusal(of: request, method, at: 12) == nil)
    let failure = try #require(VersionCheck.refusal(of: request, method, at: 13))
    #expect(failure.code == .invalidArgument && failure.reason == .fieldInvalid)
    #expect(
      failure.message
        == "job.repeat_on_change was removed. Set `repeatOnChange` on the steps instead; "
        + "job.cleanup_scope was removed. Set `undoes: none` on a step that only reports a failure")
    #expect(failure.violations.map(\.field) == ["job.repeat_on_change", "job.cleanup_scope"])
    let newer = VersionCheck.failure([UnsupportedField(path: "job.rate", cause: .newer(4))], 3)
    #expect(
      newer.message
        == "job.rate requires machine version 4, but the cluster is at version 3: "
        + "upgrade all nodes first")
  }

  @Test("unknown fields are rejected")
  func unknownFields() throws {
    // Field 99, a number.
    let request = EnqueueRequest(job: "a").encoded() + [0x98, 0x06, 0x01]
    let method = Methods.ExecutionService.enqueue
    let failure = try #require(VersionCheck.refusal(of: request, method, at: 12))
    #expect(failure.violations.map(\.field) == ["field 99"])
    #expect(failure.message.hasPrefix("this release does not recognize field 99"))
  }

  @Test("a field whose number is reserved is rejected, and not ignored")
  func reservedFields() throws {
    // Field 12 was `aging`.
    var request = Bytes()
    request.appendField(1, content: Queue(name: "a").encoded() + [0x62, 0x02, 0x08, 0x01])
    let method = Methods.QueueService.updateQueue
    let failure = try #require(VersionCheck.refusal(of: request, method, at: 12))
    #expect(failure.violations.map(\.field) == ["queue: field 12"])
  }

  @Test("an unknown enum number is an invalid argument")
  func unknownValues() throws {
    var request = DeleteJobRequest(job: "a")
    request.liveExecutions = .init(rawValue: 9)
    let method = Methods.JobService.deleteJob
    let failure = try #require(VersionCheck.refusal(of: request.encoded(), method, at: 12))
    #expect(failure.code == .invalidArgument && failure.reason == .fieldInvalid)
    #expect(failure.message.hasPrefix("this release does not recognize live_executions 9"))
  }

  @Test("a request that decoders could interpret differently is rejected as malformed")
  func oddBytes() throws {
    let method = Methods.ExecutionService.enqueue
    let request = EnqueueRequest(job: "a").encoded() + [0xA0, 0x86, 0x80, 0x80, 0x10, 0x01]
    let failure = try #require(VersionCheck.refusal(of: request, method, at: 12))
    #expect(failure.code == .invalidArgument && failure.reason == .messageMalformed)
  }

  @Test("a method that the active machine version does not support is rejected")
  func methods() throws {
    let later = try #require(
      VersionCheck.refusal(of: [], Methods.MaintenanceService.createBackup, at: 12))
    #expect(later.message.hasPrefix("this feature requires machine version 13"))
  }

  @Test("a rejected request is never logged")
  func notLogged() async throws {
    let cluster = try await ServiceCluster.start(1)
    try await ServicesTests.job(cluster)
    var job = Job(name: "b", command: "true")
    job.strictOutputs = true
    let update = UpdateJobRequest(job: Job(name: "a"), updateMask: ["exact_integers"])
    var requests: [(Messages.Method, any WireMessage, String)] = []
    for _ in 0..<50 {
      requests.append((Methods.JobService.createJob, CreateJobRequest(job: job), "strict_outputs"))
      requests.append((Methods.JobService.updateJob, update, "exact_integers"))
    }
    let before = try await cluster.status(0).committed
    for (method, request, field) in requests {
      let answer = try await cluster.call(0, method, request)
      #expect(answer.code == .invalidArgument, "\(answer.text)")
      #expect(answer.text.contains("job.\(field) was removed"), "\(answer.text)")
    }
    // The leader may log its own commands in between.
    let after = try await cluster.status(0).committed
    #expect(after - before < UInt64(requests.count / 4), "\(before) to \(after)")
    try await cluster.stop()
  }

  @Test("a worker's report with an unsupported field gets an error, and its stream continues")
  func workStream() async throws {
    let cluster = try await ServiceCluster.start(1)
    try await ServicesTests.job(cluster)
    let (stream, _) = try await WorkStreamTests.open(cluster, 0)
    try await stream.send(WorkStreamTests.credit(1))
    _ = try await WorkStreamTests.enqueue(cluster)
    let lease = try await WorkStreamTests.lease(stream)
    var fail = Fail(execution: lease.execution, token: lease.token, error: "no")
    fail.next = .hold(Hold(scope: .init(rawValue: 99)))
    try await stream.send(WorkRequest(sequence: 3, message: .fail(fail)))
    let refused = try await VersionCheckTests.result(stream, 3)
    #expect(
      refused.error?.reason == "FIELD_INVALID" && refused.error?.field == "fail.hold.scope",
      "\(refused)")
    #expect(refused.index == 0)
    fail.next = .final(true)
    try await stream.send(WorkRequest(sequence: 4, message: .fail(fail)))
    let taken = try await VersionCheckTests.result(stream, 4)
    #expect(taken.error == nil && taken.index > 0)
    try await cluster.stop()
  }

  private static func result(
    _ stream: Stream, _ sequence: UInt64
  ) async throws -> WorkResponse.Result {
    try await stream.next("a result") { bytes -> WorkResponse.Result? in
      guard case .results(let results)? = try? WorkResponse(decoding: bytes).message else {
        return nil
      }
      return results.results.first { $0.sequence == sequence }
    }
  }
}
