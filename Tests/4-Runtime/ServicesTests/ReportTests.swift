import GRPC
import Messages
import Node
import Testing
import Units

@testable import Services

/// Tests invalid reports and manifests. Each is rejected individually, without affecting the
/// others.
@Suite(.serialized, .sharesClusters) struct ReportTests {
  static func result(_ stream: Stream, _ sequence: UInt64) async throws -> WorkResponse.Result {
    try await stream.next("result \(sequence)") { bytes -> WorkResponse.Result? in
      guard case .results(let results)? = try? WorkResponse(decoding: bytes).message else {
        return nil
      }
      return results.results.first { $0.sequence == sequence }
    }
  }

  @Test("an unreadable report is rejected, and the stream continues")
  func unreadable() async throws {
    let cluster = try await ServiceCluster.shared(1)
    try await ServicesTests.job(cluster)
    let (stream, _) = try await WorkStreamTests.open(cluster, 0)
    try await stream.send(WorkStreamTests.credit(4))
    let execution = try await WorkStreamTests.enqueue(cluster)
    let lease = try await WorkStreamTests.lease(stream)
    let good = Complete(execution: lease.execution, token: lease.token)
    var wrong: [(WorkRequest.Message, String)] = []
    var report = good
    report.events = [EventDraft(name: "rack.seen", key: "A01\0")]
    wrong.append((.complete(report), "complete.events[0].key"))
    report.events = [EventDraft(name: "rack.seen", payload: Bytes("{".utf8))]
    wrong.append((.complete(report), "complete.events[0].payload"))
    report.events = []
    report.result = Bytes("no JSON".utf8)
    wrong.append((.complete(report), "complete.result"))
    wrong.append(
      (
        .progress(
          ProgressReport(
            execution: lease.execution, token: lease.token, percent: 1, message: "a\0")),
        "progress.message"
      ))
    wrong.append(
      (
        .log(
          LogChunk(execution: lease.execution, data: Bytes("just text\n".utf8), token: lease.token)),
        "log.data"
      ))
    for (index, (message, field)) in wrong.enumerated() {
      let sequence = UInt64(index) + 10
      try await stream.send(WorkRequest(sequence: sequence, message: message))
      let result = try await ReportTests.result(stream, sequence)
      #expect(result.error?.field == field, "\(String(describing: result.error))")
      #expect(result.error?.code == 3)
    }
    try await stream.send(WorkRequest(sequence: 90, message: .complete(good)))
    #expect(try await ReportTests.result(stream, 90).error == nil)
    let done: Execution = try await cluster.ask(
      0, Methods.ExecutionService.getExecution, GetExecutionRequest(execution: execution))
    #expect(done.state == .completed)
    try await cluster.stop()
  }

  @Test("a completion that is rejected at any stage is not retried")
  func rejectedCompletions() async throws {
    let cluster = try await ServiceCluster.shared(1)
    try await ServicesTests.job(cluster)
    let (stream, _) = try await WorkStreamTests.open(cluster, 0)
    try await stream.send(WorkStreamTests.credit(4))
    let reports = [
      Complete(contentType: "\0"), Complete(result: Bytes("{".utf8)),
      Complete(enqueues: [EnqueueRequest(job: "missing")]),
    ]
    for (sequence, var report) in zip([10, 20, 30] as [UInt64], reports) {
      let execution = try await WorkStreamTests.enqueue(cluster)
      let lease = try await stream.next("the lease") { bytes -> Lease? in
        guard case .lease(let lease)? = try? WorkResponse(decoding: bytes).message else {
          return nil
        }
        return lease.execution == execution ? lease : nil
      }
      (report.execution, report.token) = (lease.execution, lease.token)
      try await stream.send(WorkRequest(sequence: sequence, message: .complete(report)))
      let rejection = try await ReportTests.result(stream, sequence).error
      let fail = Fail(execution: lease.execution, token: lease.token, error: "rejected")
      try await stream.send(WorkRequest(sequence: sequence + 1, message: .fail(fail)))
      #expect(try await ReportTests.result(stream, sequence + 1).error == nil)
      let ended: Execution = try await cluster.ask(
        0, Methods.ExecutionService.getExecution, GetExecutionRequest(execution: execution))
      #expect(ended.endReason == "REPORT_REJECTED" && ended.error == rejection?.message)
    }
    try await cluster.stop()
  }

  @Test("log lines without a length are stored, and other bytes are rejected")
  func lines() async throws {
    let cluster = try await ServiceCluster.shared(1)
    try await ServicesTests.job(cluster)
    let (stream, welcome) = try await WorkStreamTests.open(cluster, 0)
    try await stream.send(WorkStreamTests.credit(4))
    let execution = try await WorkStreamTests.enqueue(cluster)
    let lease = try await WorkStreamTests.lease(stream)
    let line = "a line that must not be lost"
    var chunk = LogChunk(
      execution: lease.execution, attempt: 1,
      data: LogLines(lines: [LogLine(stream: .stdout, text: line)]).encoded(), token: lease.token)
    let kept: AppendLogsResponse = try await cluster.ask(
      0, Methods.WorkerService.appendLogs,
      AppendLogsRequest(session: welcome.session, chunk: chunk))
    #expect(kept.nextOffset == UInt64(line.utf8.count) + 1)
    chunk.offset = kept.nextOffset
    chunk.data = Bytes("just text\n".utf8)
    chunk.uncompressedBytes = 10
    let refused = try await cluster.call(
      0, Methods.WorkerService.appendLogs,
      AppendLogsRequest(session: welcome.session, chunk: chunk))
    #expect(refused.code == .invalidArgument)
    #expect(refused.text.contains("LogLines"), "\(refused.text)")
    let log: ListLogsResponse = try await cluster.ask(
      0, Methods.ExecutionService.listLogs, ListLogsRequest(execution: execution))
    #expect(log.lines.map(\.text) == [line])
    try await cluster.stop()
  }

  @Test("a manifest with a NUL character is rejected, and the error names the field")
  func manifest() async throws {
    let cluster = try await ServiceCluster.shared(1)
    let texts = [
      (#""description": "copied from a sheet\u0000""#, "manifest/description"),
      (
        #""capabilities": {"events": {"emitters": [{"event": "a.b", "description": "\u0000"}]}}"#,
        "manifest/capabilities/events/emitters/0/description"
      ),
    ]
    for (text, path) in texts {
      let answer = try await cluster.call(
        0, Methods.ModuleService.applyModule,
        ApplyModuleRequest(manifest: Bytes(#"{"name": "nul-text", \#(text)}"#.utf8)))
      #expect(answer.code == .invalidArgument)
      #expect(
        answer.text.hasPrefix("\(path): text must not contain a NUL character"), "\(answer.text)")
    }
    let modules: ListModulesResponse = try await cluster.ask(
      0, Methods.ModuleService.listModules, ListModulesRequest())
    #expect(modules.modules.isEmpty)
    try await cluster.stop()
  }

  @Test("every node reports a worker that has free slots but requests no work")
  func idle() async throws {
    let cluster = try await ServiceCluster.start(3)
    try await cluster.keepSilentSessions()
    try await ServicesTests.job(cluster)
    let (_, welcome) = try await WorkStreamTests.open(cluster, 0)
    // A worker whose stream was cancelled does not count.
    let (gone, lost) = try await WorkStreamTests.open(cluster, 0)
    try await gone.cancel()
    let execution = try await WorkStreamTests.enqueue(cluster)
    for node in 0..<3 {
      try await cluster.eventually("a worker that takes nothing, reported by node \(node + 1)") {
        let list: ListWorkersResponse = try await cluster.ask(
          node, Methods.WorkerService.listWorkers, ListWorkersRequest())
        let status = try await cluster.status(node)
        let seen = list.workers.first(where: { $0.id == welcome.session })?.seenTime
        guard let seen, let now = status.time else { return false }
        return now - seen > .seconds(5)
          && status.warnings.contains {
            $0.contains("worker w (\(welcome.session)) has free slots")
          }
      }
      let status = try await cluster.status(node)
      #expect(!status.warnings.contains { $0.contains(lost.session) }, "\(status.warnings)")
    }
    try await cluster.eventually("why it waits") {
      // Another entry advances the cluster's time.
      _ = try await WorkStreamTests.enqueue(cluster)
      let waits: Execution = try await cluster.ask(
        1, Methods.ExecutionService.getExecution, GetExecutionRequest(execution: execution))
      return waits.waiting?.detail.contains(/'w' .*free capacity but .*not requesting work/) == true
    }
    try await cluster.stop()
  }

  @Test func everyNodeReportsASilentWorkerThatKeepsAnAttempt() async throws {
    let cluster = try await ServiceCluster.start(3)
    var job = Job(name: "a", handler: "h")
    job.timeouts = Timeouts(withoutContact: .hours(1))
    let _: Job = try await cluster.ask(0, Methods.JobService.createJob, CreateJobRequest(job: job))
    _ = try await WorkStreamTests.enqueue(cluster)
    let (stream, _) = try await WorkStreamTests.open(cluster, 0)
    try await stream.send(WorkStreamTests.credit(1))
    _ = try await WorkStreamTests.lease(stream)
    try await stream.cancel()
    for node in 0..<3 {
      try await cluster.eventually("a silent worker, reported by node \(node + 1)") {
        let list: ListWorkersResponse = try await cluster.ask(
          node, Methods.WorkerService.listWorkers, ListWorkersRequest())
        let finding = SilentWorkers.finding(in: try await cluster.status(node).codedWarnings)
        return list.workers.first?.seenTime != nil && finding?.text.hasSuffix(": w") == true
      }
    }
    try await cluster.stop()
  }
}
