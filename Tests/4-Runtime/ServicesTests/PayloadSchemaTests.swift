import Definitions
import GRPC
import Leader
import Messages
import Node
import StateMachine
import Testing
import Units

@testable import Services

@Suite(.serialized) struct PayloadSchemaTests {
  private typealias Jobs = Methods.JobService
  private typealias Schedules = Methods.ScheduleService
  private typealias Executions = Methods.ExecutionService

  private static let schema = #"{"required":["vm"],"properties":{"vm":{"pattern":"^vm-"}}}"#
  private let good = Bytes(#"{"vm":"vm-1"}"#.utf8)
  private let bad = Bytes(#"{"vm":"hunter2"}"#.utf8)

  private func job(_ schema: String = PayloadSchemaTests.schema, name: String = "boot") -> Job {
    var job = Job(name: name, handler: "run")
    job.payloadSchema = Bytes(schema.utf8)
    return job
  }

  private func schedule(_ payload: Bytes) -> Schedule {
    var schedule = Schedule(name: "nightly", job: "boot")
    (schedule.timing, schedule.payload) = (.cron("0 3 1 1 *"), payload)
    return schedule
  }

  private func start(_ count: Int = 1) async throws -> ServiceCluster {
    let cluster = try await ServiceCluster.start(count)
    try await cluster.accepts(Jobs.createJob, CreateJobRequest(job: job()))
    return cluster
  }

  @Test func everyWayToAnExecutionIsChecked() async throws {
    let cluster = try await start(2)
    try await cluster.refuses(
      Executions.enqueue, EnqueueRequest(job: "boot", payload: bad),
      "payload: the payload does not match the schema of job 'boot': /vm must match the pattern ^vm-"
    )
    try await cluster.refuses(Executions.enqueue, EnqueueRequest(job: "boot"), "/vm is required")
    var other = EnqueueRequest(job: "boot", payload: good)
    other.contentType = "text/plain"
    try await cluster.refuses(Executions.enqueue, other, "content_type: ")
    let twice = EnqueueRequest(job: "boot", payload: Bytes(#"{"vm":"vm-1","vm":0}"#.utf8))
    try await cluster.refuses(Executions.enqueue, twice, "comes twice")
    for count in [2, 2_000] {
      var requests = Array(repeating: EnqueueRequest(job: "boot", payload: good), count: count)
      requests[count - 1].payload = bad
      try await cluster.refuses(
        Executions.enqueueBatch, EnqueueBatchRequest(requests: requests),
        "requests[\(count - 1)].payload: ")
    }
    for waits in [false, true] {
      var request = ExecuteJobRequest(job: "boot", payload: bad)
      request.wait = waits
      try await cluster.refuses(Jobs.executeJob, request, "/vm must match")
    }
    let made: EnqueueResponse = try await cluster.ask(
      1, Executions.enqueue, EnqueueRequest(job: "boot", payload: good))
    try await cluster.accepts(
      Executions.cancelExecution, CancelExecutionRequest(execution: made.execution))
    var requeue = RequeueExecutionsRequest(selection: Selection(ids: [made.execution]))
    requeue.payload = bad
    try await cluster.refuses(Executions.requeueExecutions, requeue, "/vm must match")
    requeue.payload = good
    try await cluster.accepts(Executions.requeueExecutions, requeue)
    try await cluster.stop()
  }

  @Test func schedulesAndSchemasMustSuitEachOther() async throws {
    let cluster = try await start()
    try await cluster.refuses(
      Schedules.createSchedule, CreateScheduleRequest(schedule: schedule(bad)), "schedule.payload: "
    )
    try await cluster.accepts(
      Schedules.createSchedule, CreateScheduleRequest(schedule: schedule(good)))
    var update = UpdateScheduleRequest(schedule: schedule(bad), updateMask: ["payload"])
    try await cluster.refuses(Schedules.updateSchedule, update, "schedule.payload: ")
    update.updateMask = ["cron"]
    try await cluster.accepts(Schedules.updateSchedule, update)
    var trigger = TriggerScheduleRequest(schedule: "nightly")
    try await cluster.accepts(Schedules.triggerSchedule, trigger)
    trigger.payload = bad
    try await cluster.refuses(Schedules.triggerSchedule, trigger, "/vm must match")

    let stricter = job(#"{"required":["rack"]}"#)
    try await cluster.refuses(Jobs.updateJob, UpdateJobRequest(job: stricter), "'boot/nightly'")
    try await cluster.refuses(
      Jobs.applyJobs, ApplyJobsRequest(jobs: [stricter]), "jobs[0].payload_schema: ")
    var set = ApplyJobsRequest(jobs: [stricter], validateOnly: true)
    set.outdatedSchedules = ["other/nightly", "boot/other"]
    try await cluster.refuses(Jobs.applyJobs, set, "would become invalid (/rack is required)")
    set.outdatedSchedules = ["boot/nightly"]
    try await cluster.accepts(Jobs.applyJobs, set)
    var timed = Job(name: "boot")
    timed.schedule = "@daily"
    try await cluster.refuses(
      Jobs.updateJob, UpdateJobRequest(job: timed, updateMask: ["schedule"]), "job.schedule: ")
    try await cluster.refuses(
      Jobs.createJob, CreateJobRequest(job: job(#"{"requierd":[]}"#, name: "new")),
      "job.payload_schema/requierd: ")
    try await cluster.stop()
  }

  @Test func manifestIsCheckedLikeARequest() async throws {
    typealias Modules = Methods.ModuleService
    let cluster = try await ServiceCluster.start(1)
    func module(_ keys: String) -> ApplyModuleRequest {
      let handler = #"{"name":"boot","handler":"a.sh",\#(keys)}"#
      let manifest = #"{"name":"m","capabilities":{"jobs":{"handlers":[\#(handler)]}}}"#
      return ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true)
    }
    let (daily, schema) = (#""schedule":"@daily""#, #""payloadSchema":\#(Self.schema)"#)
    let typo = module(#""payloadSchema":{"typ":"object"}"#)
    try await cluster.refuses(Modules.applyModule, typo, "handlers/0/payloadSchema/typ: ")
    let found: ValidateManifestResponse = try await cluster.ask(
      0, Modules.validateManifest, ValidateManifestRequest(manifest: typo.manifest))
    #expect(found.problems.map(\.path) == ["/capabilities/jobs/handlers/0/payloadSchema/typ"])
    try await cluster.refuses(Modules.applyModule, module("\(daily),\(schema)"), "0/schedule: ")
    try await cluster.accepts(Modules.applyModule, module(daily))
    try await cluster.refuses(Modules.applyModule, module("\(daily),\(schema)"), "'boot/default'")
    // The schedule is removed by the same apply that adds the schema.
    try await cluster.accepts(Modules.applyModule, module(schema))
    try await cluster.refuses(Executions.enqueue, EnqueueRequest(job: "boot"), "/vm is required")
    try await cluster.stop()
  }

  @Test func repeatsGetTheirFirstAnswerAfterTheSchemaChanged() async throws {
    let cluster = try await start()
    let request = EnqueueRequest(job: "boot", payload: good)
    let first: EnqueueResponse = try await cluster.ask(0, Executions.enqueue, request, key: "k")

    let (stream, _) = try await WorkStreamTests.open(cluster, 0)
    try await stream.send(WorkStreamTests.credit(1))
    let lease = try await WorkStreamTests.lease(stream)
    var report = Complete(execution: lease.execution, token: lease.token)
    report.enqueues = [request, EnqueueRequest(job: "boot", payload: bad)]
    try await stream.send(WorkRequest(sequence: 10, message: .complete(report)))
    let error = try await ReportTests.result(stream, 10).error
    #expect(error?.reason == "SCHEMA_MISMATCH" && error?.field == "complete.enqueues[1].payload/vm")
    report.enqueues = [request]
    try await stream.send(WorkRequest(sequence: 11, message: .complete(report)))
    #expect(try await ReportTests.result(stream, 11).error == nil)

    try await cluster.accepts(Jobs.updateJob, UpdateJobRequest(job: job("false")))
    try await cluster.refuses(Executions.enqueue, request, "the payload is not allowed")
    #expect(try await cluster.ask(0, Executions.enqueue, request, key: "k") == first)
    let other = EnqueueRequest(job: "boot", payload: bad)
    let reused = try await cluster.call(0, Executions.enqueue, other, key: "k")
    #expect(reused.text == Refusal.idempotencyKeyReused.sentence)
    try await stream.send(WorkRequest(sequence: 12, message: .complete(report)))
    #expect(try await ReportTests.result(stream, 12).error == nil)
    try await cluster.stop()
  }

  @Test func whoMayNotRunTheJobLearnsNothingOfItsSchema() async throws {
    let cluster = try await start()
    try await cluster.accepts(
      Schedules.createSchedule, CreateScheduleRequest(schedule: schedule(good)))
    try await cluster.enableAccess()
    try await cluster.grant("bob", .operator, names: ["other"])
    try await cluster.grant("amy", .operator, names: ["boot"])
    let stray = SkipDueTimesRequest(
      schedule: "nightly", dueTimes: [Instant(seconds: 4_000_000_001)])
    let calls: [(Messages.Method, any WireMessage)] = [
      (Executions.enqueue, EnqueueRequest(job: "boot", payload: bad)),
      (Executions.enqueueBatch, EnqueueBatchRequest(requests: [EnqueueRequest(job: "boot")])),
      (Schedules.createSchedule, CreateScheduleRequest(schedule: schedule(bad))),
      (Jobs.updateJob, UpdateJobRequest(job: job("false"))), (Schedules.skipDueTimes, stray),
    ]
    var answers: [String] = []
    for (method, request) in calls {
      #expect(try await cluster.call(0, method, request, as: "amy").code == .invalidArgument)
      answers.append(try await cluster.call(0, method, request, as: "bob").text)
    }
    let _: Empty = try await cluster.ask(
      0, Jobs.deleteJob, DeleteJobRequest(job: "boot"), by: "admin")
    for (index, (method, request)) in calls.enumerated() {
      let answer = try await cluster.call(0, method, request, as: "bob")
      #expect(answer.code == .notFound && answer.text == answers[index])
    }
    try await cluster.stop()
  }

  @Test func refusalFitsIntoTheMetadataOfStockClients() {
    let name = String(repeating: "é", count: 500)
    let members = (0..<50).map { #""\#(name)\#($0)":{"\#(name)":{"\#(name)":{"\#(name)":0}}}"# }
    let source =
      ##"{"additionalProperties":{"$ref":"#"},"if":{"type":"number"},"then":{"const":"\##(name)"}}"##
    var budget = PayloadSchema.budget
    let failure = PayloadSchema(job: "boot", source: Bytes(source.utf8)).finalRefusal(
      of: Payload(bytes: Bytes("{\(members.joined(separator: ","))}".utf8), contentType: ""),
      &budget)
    #expect(failure?.reason == .schemaMismatch && failure?.violations.count ?? 0 > 1)
    // The message is percent-encoded, and the details are base64-encoded.
    #expect(
      3 * (failure?.message.utf8.count ?? 0) + (failure?.statusDetails.count ?? 0) * 4 / 3 < 7_500)
  }

  @Test(arguments: [("env", "{}", true), ("other", "{}", false), ("env", #"{"env":1}"#, false)])
  func stepMayOmitAParameterThatItsFlowDeclares(name: String, own: String, isValid: Bool) {
    func declaring(_ name: String) -> PayloadSchema {
      let text =
        #"{"required":["\#(name)"],"properties":{"\#(name)":{"type":"string","x-variable":true}}}"#
      return PayloadSchema(job: name, source: Bytes(text.utf8))
    }
    let direct = PayloadRule(schema: declaring("env"), steps: [FlowStep(name: "s")], flows: [nil])
    // When the step is saved, any run may still supply the value.
    let payload = Payload(bytes: Bytes(own.utf8), contentType: "", isOwn: true)
    #expect((PayloadRule.finalRefusal(of: [(direct, payload)]) == nil) == (own == "{}"))
    var fanOut = direct
    (fanOut.steps[0].forEach, fanOut.flows) = ("/payload/list", [declaring(name)])
    let run = Payload(bytes: Bytes(#"{"\#(name)":"prod","list":[\#(own)]}"#.utf8), contentType: "")
    #expect((PayloadRule.finalRefusal(of: [(fanOut, run)]) == nil) == isValid)
  }

  /// The job `use` requires the parameter `env`. Each row has a flow's steps and the payload of a run.
  @Test(arguments: [
    (["use"], "{}", false),
    (["writer", "use"], "{}", false),
    (["a -- x >$CARILLON_OUTPUT", "use:a"], "{}", true), (["writer", "use:writer"], "{}", true),
    (["writer", "use:writer"], #"{"env":1}"#, false), (["writer", "inner:writer"], "{}", true),
    (["a -- ./script", "use:a"], "{}", true),
    (["a -- ./script", "use"], "{}", false),
    (["a -- ./script", "use:a input.env=outputs.a.x"], #"{"env":1}"#, true),
    (["a=use input.env=payload.x", "b=use"], "{}", false),
    (["use for-each=/payload/l input.env=item"], #"{"l":["a"]}"#, true),
    (["use for-each=/payload/l input.other=item"], #"{"l":[{"env":"a"}]}"#, false),
    (["use for-each=/payload/l"], #"{"l":["a"]}"#, false),
    (["use for-each=/payload/l"], #"{"env":"prod","l":[{}]}"#, true),
    ([#"use {"a":1}"#], #"{"env":"prod"}"#, true), ([#"use {"a":1}"#], "{}", false),
    ([#"use {"a":1}"#], #"{"env":1}"#, false), ([#"use {"env":"prod"}"#], #"{"env":1}"#, true),
  ])
  func runMayOmitAParameterThatTheFlowFillsLater(steps: [String], payload: String, isValid: Bool)
    throws
  {
    let source = #"{"required":["env"],"properties":{"env":{"type":"string","x-variable":true}}}"#
    let jobs: [String: PayloadRule.Definition] = [
      "use": .init(PayloadSchema(job: "use", source: Bytes(source.utf8)), Job()),
      "inner": .init(nil, Job(steps: [FlowStep(name: "use")])),
      "writer": .init(nil, Job(command: "x >$CARILLON_OUTPUT")),
    ]
    let flow = Job(steps: try steps.map { try FlowStep(parsing: $0) })
    let run = Payload(bytes: Bytes(payload.utf8), contentType: "")
    let pairs = PayloadRule.rules(through: .init(nil, flow)) { jobs[$0] }.map { ($0, run) }
    #expect(!pairs.isEmpty && (PayloadRule.finalRefusal(of: pairs) == nil) == isValid)
  }

  @Test(
    arguments: [
      (["a"], "why", false, nil), (["a"], "", true, nil), (["a"], " ", false, "note"),
      ([], "why", false, "note"),
      ([""], "why", false, "done_steps"),
      (Array(repeating: "a", count: 101), "why", false, "done_steps"),
      (["a"], String(repeating: "x", count: 1_025), true, "note"),
    ] as [([String], String, Bool, String?)])
  func doneStepsRequireANote(steps: [String], note: String, isDryRun: Bool, field: String?) {
    var request = RequeueExecutionsRequest(
      selection: Selection(ids: ["1"]), validateOnly: isDryRun, doneSteps: steps, note: note)
    func refusedField() -> String? {
      do { try request.checkDoneSteps() } catch { return error.violations.first?.field }
      return nil
    }
    #expect(refusedField() == field)
    request.selection = Selection(filter: "job = a")
    #expect(refusedField() == (steps.isEmpty ? "note" : "done_steps"))
  }
}

extension ServiceCluster {
  /// Calls the last node, which forwards to the leader if there are several nodes.
  func accepts(
    _ method: Messages.Method, _ request: some WireMessage, at: SourceLocation = #_sourceLocation
  ) async throws {
    let answer = try await call(nodes.count - 1, method, request)
    #expect(answer.code == .ok, "\(answer.text)", sourceLocation: at)
  }

  func refuses(
    _ method: Messages.Method, _ request: some WireMessage, _ words: String,
    at: SourceLocation = #_sourceLocation
  ) async throws {
    let answer = try await call(nodes.count - 1, method, request)
    #expect(
      answer.code == .invalidArgument && answer.text.contains(words), "\(answer.text)",
      sourceLocation: at)
  }
}
