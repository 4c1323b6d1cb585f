import GRPC
import Messages
import Testing
import Units

@Suite(.serialized) struct EventSchemaTests {
  private typealias Events = Methods.EventService
  private typealias Modules = Methods.ModuleService

  private static let schema = #"{"properties":{"size":{"type":"integer"}}}"#
  private let good = EventDraft(name: "vm.created", payload: Bytes(#"{"size":1}"#.utf8))
  private let bad = EventDraft(name: "vm.created", payload: Bytes(#"{"size":"x"}"#.utf8))

  private func eventType(_ schema: String = EventSchemaTests.schema) -> EventType {
    EventType(name: "vm.*", schema: Bytes(schema.utf8))
  }

  @Test func publishersAndHandlersAreChecked() async throws {
    let cluster = try await ServiceCluster.start(2)
    try await cluster.refuses(
      Events.createEventType, CreateEventTypeRequest(eventType: eventType(#"{"requierd":[]}"#)),
      "event_type.schema/requierd: ")
    try await cluster.accepts(
      Events.createEventType, CreateEventTypeRequest(eventType: eventType()))
    for count in [1, 999] {
      try await cluster.refuses(
        Events.publishEvents,
        PublishEventsRequest(events: Array(repeating: good, count: count) + [bad]),
        "events[\(count)].payload: the payload does not match the schema of event type 'vm.*': /size "
      )
    }
    let request = PublishEventsRequest(events: [good])
    let first: PublishEventsResponse = try await cluster.ask(
      0, Events.publishEvents, request, key: "k")

    try await cluster.accepts(
      Methods.JobService.createJob, CreateJobRequest(job: Job(name: "boot", handler: "run")))
    try await cluster.accepts(Methods.ExecutionService.enqueue, EnqueueRequest(job: "boot"))
    let (stream, _) = try await WorkStreamTests.open(cluster, 0)
    try await stream.send(WorkStreamTests.credit(1))
    let lease = try await WorkStreamTests.lease(stream)
    var report = Complete(execution: lease.execution, token: lease.token)
    report.events = [good, bad]
    try await stream.send(WorkRequest(sequence: 10, message: .complete(report)))
    let error = try await ReportTests.result(stream, 10).error
    #expect(error?.reason == "SCHEMA_MISMATCH" && error?.field == "complete.events[1].payload/size")
    try await cluster.refuses(
      Methods.WorkerService.completeExecution, CompleteExecutionRequest(complete: report),
      "complete.events[1].payload: ")

    try await cluster.accepts(
      Events.updateEventType, UpdateEventTypeRequest(eventType: eventType("false")))
    try await cluster.refuses(Events.publishEvents, request, "the payload is not allowed")
    #expect(try await cluster.ask(0, Events.publishEvents, request, key: "k") == first)
    let shown: EventType = try await cluster.ask(
      1, Events.getEventType, GetEventTypeRequest(eventType: "vm.*"))
    #expect(shown.count == 1 && shown.firstOffset == first.items[0].offset)
    try await cluster.accepts(Events.deleteEventType, DeleteEventTypeRequest(eventType: "vm.*"))
    try await cluster.accepts(Events.publishEvents, PublishEventsRequest(events: [bad]))
    try await cluster.stop()
  }

  @Test func emittersSchemaGuardsHooksAndIsHiddenFromStrangers() async throws {
    let cluster = try await ServiceCluster.start(1)
    func manifest(_ schema: String) -> Bytes {
      let events = #""events":{"emitters":[{"event":"vm.created","schema":\#(schema)}]}"#
      let routes = #""routes":[{"name":"in","event":"vm.created"}]"#
      return Bytes(#"{"name":"m","capabilities":{\#(events),\#(routes)}}"#.utf8)
    }
    let (wrong, path) = (
      manifest(#"{"type":"thing"}"#), "/capabilities/events/emitters/0/schema/type"
    )
    try await cluster.refuses(Modules.applyModule, ApplyModuleRequest(manifest: wrong), path)
    let checked: ValidateManifestResponse = try await cluster.ask(
      0, Modules.validateManifest, ValidateManifestRequest(manifest: wrong))
    #expect(checked.problems.map(\.path) == [path])
    try await cluster.accepts(
      Modules.applyModule, ApplyModuleRequest(manifest: manifest(Self.schema), enable: true))
    try await cluster.refuses(
      Modules.callHook, CallHookRequest(module: "m", route: "in", payload: bad.payload), "/size ")

    try await cluster.enableAccess()
    try await cluster.grant("bob", .publisher, names: ["other"])
    let answer = try await cluster.call(
      0, Events.publishEvents, PublishEventsRequest(events: [bad]), as: "bob")
    #expect(answer.code == .permissionDenied)
    try await cluster.stop()
  }
}
