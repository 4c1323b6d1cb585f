import Messages
import Node
import Testing
import Units

@testable import Queries
@testable import Services
@testable import StateMachine

@Suite struct AuditValuesTests {
  private static let schema = Bytes(#"{"properties":{"pin":{"format":"password"}}}"#.utf8)

  private func recorded(_ values: AuditValues) -> [String] {
    AuditMasker(AuditMasking(schemas: [Self.schema], rules: ["card=[0-9]+"])).event(of: values)
      .changes
      .map { "\($0.field)=\($0.after)" }
  }

  @Test(arguments: [
    (#"{"amount":9}"#, "payload.amount=9"), (#"{"pin":1234}"#, "payload.pin=***"),
    (#"{"db_password":"a b"}"#, "payload.db_password=***"), (#"{"card":4111}"#, "payload.card=***"),
    (#"{"payload":{"pin":1}}"#, #"payload.payload={"pin":"***"}"#),
    (#"{"pin":1,"pin":2}"#, "payload=***"),
  ])
  func payloadIsMaskedBeforeItIsStored(payload: String, expected: String) {
    #expect(recorded(AuditValues(payload: Bytes(payload.utf8))) == [expected])
  }

  @Test func oneOffCommandIsAttachedOnlyIfItNeedsMasking() {
    let events = ["date", "db password=hunter2"].map(AuditMasker(AuditMasking()).event(ofCommand:))
    #expect(events.map { $0.encoded() } == [[], AuditEvent(note: "db password=***").encoded()])
  }

  @Test func updateRecordsItsMaskedFieldsAndNoWebhookAddress() {
    var channel = NoticeChannel(name: "chat")
    (channel.url, channel.description, channel.allJobs) = (
      "https://chat.example/T0/x", "ignored", true
    )
    var values = AuditValues()
    values.add(
      request: UpdateNoticeChannelRequest(
        channel: channel, updateMask: ["url", "all_jobs", "modules"]))
    #expect(recorded(values) == ["channel.url=***", "channel.all_jobs=true", "channel.modules="])
  }

  @Test func largeValuesDoNotPushOutSmallOnes() {
    let large = FieldChange(field: "large", after: String(repeating: "x ", count: 2_500))
    let small = FieldChange(field: "amount", after: "9")
    let event = AuditMasker(AuditMasking()).event(
      of: AuditValues(fields: Array(repeating: large, count: 9) + [small]))
    #expect(event.truncated && event.changes.last == small)
    #expect(event.encoded().count <= 32 << 10)
  }

  @Test func approvedValuesOutliveTheirExecution() async throws {
    let cluster = try await ServiceCluster.start(1)
    try await cluster.enableAccess()
    var job = Job(name: "pay", command: "transfer")
    (job.approval, job.payloadSchema) = (Approval(by: .operator), Self.schema)
    job.environment = [Label("DB_PASSWORD", "hunter2")]
    let _: Job = try await cluster.ask(
      0, Methods.JobService.createJob, CreateJobRequest(job: job), by: "admin")
    let request = ExecuteJobRequest(
      job: "pay", payload: Bytes(#"{"amount":9999,"pin":"hunter2"}"#.utf8))
    let run: Execution = try await cluster.ask(
      0, Methods.JobService.executeJob, request, by: "admin")
    typealias Service = Methods.ExecutionService
    let _: Execution = try await cluster.ask(
      0, Service.approveExecution, ApproveExecutionRequest(execution: run.id), by: "admin")
    let _: Execution = try await cluster.ask(
      0, Service.cancelExecution, CancelExecutionRequest(execution: run.id), by: "admin")
    let _: Empty = try await cluster.ask(
      0, Service.deleteExecution, DeleteExecutionRequest(execution: run.id), by: "admin")

    let events = try await cluster.audit("subject:pay")
    func methods(with field: String, _ value: String) -> [String] {
      events.filter { $0.changes.contains(FieldChange(field: field, after: value)) }.map(\.method)
    }
    #expect(events.map(\.execution) == [run.id, run.id, run.id, run.id, ""])
    #expect(methods(with: "payload.amount", "9999") == ["ApproveExecution", "ExecuteJob"])
    #expect(methods(with: "command", "transfer") == ["ApproveExecution", "CreateJob"])
    #expect(events.allSatisfy { !$0.json.contains("hunter2") })
    #expect(events.flatMap(\.changes).allSatisfy { !$0.field.isEmpty })

    // The query returns the events as they are stored, without the masking of the API.
    func stored(_ kind: QueryKind) async throws -> Bytes {
      try await withCheckedThrowingContinuation { continuation in
        cluster.nodes[0].onLoop { node in
          node.query(Query(kind, []), for: nil) { continuation.resume(with: $0.result) }
        }
      }
    }
    cluster.nodes[0].onLoop { $0.maskStoredAudit() }
    try await cluster.eventually("masked events") { try await stored(.unmaskedAudit).isEmpty }
    let page = try ListAuditEventsResponse(decoding: await stored(.listAudit))
    #expect(page.json.contains("DB_PASSWORD") && !page.json.contains("hunter2"))
    #expect(try await cluster.audit("subject:pay") == events)
    try await cluster.stop()
  }
}
