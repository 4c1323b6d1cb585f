import GRPC
import Messages
import Node
import NodeTestKit
import Testing
import Units

/// The node that receives a request limits the length of its lists, in every kind of call.
@Suite(.serialized, .sharesClusters) struct LongListTests {
  static let many = FieldCount.maxInMessage + 1

  @Test func writesAndStreamsRefuseLongLists() async throws {
    let cluster = try await ServiceCluster.start()
    try await ServicesTests.job(cluster)
    let update = UpdateJobRequest(
      job: Job(name: "a"), updateMask: Array(repeating: "labels", count: Self.many))
    var execute = ExecuteJobRequest(job: "a")
    execute.labels = (0..<Self.many).map { Label("l\($0)", "") }
    var hello = Hello(name: "w")
    hello.queues = Array(repeating: "q", count: Self.many)
    let greeting = WorkRequest(message: .hello(hello)).encoded()
    for node in 0..<3 {
      let updated = try await cluster.call(node, Methods.JobService.updateJob, update)
      #expect(updated.code == .invalidArgument && updated.text.hasPrefix("update_mask: too many"))
      let executed = try await cluster.call(node, Methods.JobService.executeJob, execute)
      #expect(executed.code == .invalidArgument && executed.text.hasPrefix("labels: too many"))
      let end = try await cluster.open(node, Methods.WorkerService.work, greeting).waitForEnd()
      #expect(end?.message.hasPrefix("hello.queues: too many") == true, "\(end as Status?)")
    }
    try await cluster.stop()
  }

  @Test func clientStreamsRefuseManyFields() async throws {
    let cluster = try await ServiceCluster.shared(1)
    let unknownFields = Bytes((0..<Self.many).flatMap { _ in [0xF8, 7, 1] })
    let methods = [
      Methods.WorkerService.work, Methods.ModuleService.uploadBundle,
      Methods.ConsumerService.consume,
    ]
    for method in methods + Methods.ServerReflection.all {
      let end = try await cluster.open(0, method, unknownFields).waitForEnd()
      #expect(end?.message.hasPrefix("127: too many") == true, "\(method.path): \(end as Status?)")
    }
    try await cluster.stop()
  }

  @Test func slowTurnIsNamedAfterALargeCommandOrAList() async throws {
    let cluster = try await ServiceCluster.start(1) { $0.limits.slowTurn = .zero }
    func causes() async throws -> [String] {
      try await cluster.nodes[0].status().slowTurnCauses.map(\.cause)
    }
    for count in [1, 1_000] {
      let events = Array(repeating: EventDraft(name: "a.b"), count: count)
      let published = try await cluster.call(
        0, Methods.EventService.publishEvents, PublishEventsRequest(events: events))
      #expect(published.code == .ok)
      #expect(try await causes().contains("apply publishEvents") == (count > 1))
    }
    #expect(try await cluster.call(0, Methods.JobService.listJobs, ListJobsRequest()).code == .ok)
    #expect(try await causes().contains("query listJobs"))
    try await cluster.stop()
  }

  @Test func filterOfASubscriptionIsBounded() async throws {
    let cluster = try await ServiceCluster.shared(1)
    let cases = [
      (256, 64, ""), (257, 1, "filter.names: too many items (257): the limit is 256"),
      (1, 16_385, "filter.names: the text is too long (16385 bytes): the limit is 16384 bytes"),
    ]
    for (count, bytes, refusal) in cases {
      let names = Array(repeating: String(repeating: "n", count: bytes), count: count)
      var request = SubscribeRequest(filter: EventFilter(names: names))
      request.historyOnly = true
      let stream = try await cluster.open(
        0, Methods.EventService.subscribe, request.encoded(), closes: true)
      #expect(try await stream.waitForEnd()?.message == refusal)
    }
    let filter = EventFilter(source: String(repeating: "s", count: 4_097))
    let stream = try await cluster.open(
      0, Methods.EventService.subscribe, SubscribeRequest(filter: filter).encoded(), closes: true)
    #expect(
      try await stream.waitForEnd()?.message.hasPrefix("filter.source: the text is too long (4097")
        == true)
    try await cluster.stop()
  }

  /// The path of each string below the long key would contain a copy of that key.
  @Test(arguments: [100_000, 1 << 20]) func manifestWithManyMistakesIsCheap(_ key: Int) async throws
  {
    let cluster = try await ServiceCluster.shared(1)
    let texts = Array(repeating: #""\u0000""#, count: 15_000).joined(separator: ",")
    let manifest = Bytes("{\"\(String(repeating: "k", count: key))\":[\(texts)]}".utf8)
    let applied = try await cluster.call(
      0, Methods.ModuleService.applyModule, ApplyModuleRequest(manifest: manifest))
    #expect(applied.code == .invalidArgument)
    #expect(
      applied.text.hasPrefix(key < 1 << 20 ? "manifest/kkk" : "manifest: the value is too large"))
    try await cluster.stop()
  }
}
