import CoreMetrics
import Foundation
import GRPC
import Messages
import NetworkTestKit
import NodeTestKit
import Telemetry
import TestKit
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Node
@testable import Queries
@testable import StateMachine

/// Tests the metrics of real nodes.
@Suite struct MetricsTests {
  struct Page {
    var lines: [String]

    init(_ bytes: Bytes) {
      lines = bytes.split(separator: 10).map { String(decoding: $0, as: UTF8.self) }
    }

    /// Returns the sum of the series that begin with `start`, or nil if there are none.
    subscript(start: String) -> Double? {
      let values = series(start).compactMap { $0.split(separator: " ").last.flatMap { Double($0) } }
      return values.isEmpty ? nil : values.reduce(0, +)
    }

    func series(_ start: String) -> [String] { lines.filter { $0.hasPrefix("carillon_" + start) } }
  }

  struct Cluster {
    let services: ServiceCluster
    var sources: [MetricsSource]

    init(_ count: Int, _ change: (inout NodeOptions) -> Void = { _ in }) async throws {
      var registries: [MetricsRegistry] = []
      services = try await ServiceCluster.start(count) { options in
        registries.append(.forNode())
        options.metrics = registries.last
        change(&options)
      }
      sources = zip(services.nodes, registries).map { $0.metricsSource($1) }
    }

    func page(_ node: Int) async -> Page {
      let bytes: Bytes = await withCheckedContinuation { continuation in
        sources[node].read { print in
          var text = MetricsText()
          print(&text)
          continuation.resume(returning: text.bytes)
        }
      }
      return Page(bytes)
    }

    /// Returns a metric's value on each node.
    func each(_ start: String) async -> [Double?] {
      var values: [Double?] = []
      for node in sources.indices { values.append(await page(node)[start]) }
      return values
    }

    func whyNotReady(_ node: Int) async -> String? {
      await withCheckedContinuation { continuation in
        sources[node].probe { continuation.resume(returning: $0) }
      }
    }

    func send(_ method: Messages.Method, _ request: some WireMessage, to node: Int = 0) async throws
    {
      let answer = try await services.call(node, method, request)
      #expect(answer.code == .ok, "\(answer.text)")
    }

    func create(_ job: String) async throws {
      try await send(
        Methods.JobService.createJob, CreateJobRequest(job: Job(name: job, handler: "run")))
    }

    @discardableResult
    func enqueue(_ job: String, at node: Int = 0) async throws -> String {
      let answer: EnqueueResponse = try await services.ask(
        node, Methods.ExecutionService.enqueue, EnqueueRequest(job: job))
      return answer.execution
    }

    func enqueueAndCancel(_ job: String, at node: Int = 0) async throws {
      let request = CancelExecutionRequest(execution: try await enqueue(job, at: node))
      try await send(Methods.ExecutionService.cancelExecution, request, to: node)
    }

    /// Creates the consumer `c`, and waits until its events are counted.
    func leaveEventsPending(_ count: Int) async throws {
      try await eventually("the machine version has consumers") {
        await page(0)["machine_version "] ?? 0 >= 9
      }
      try await send(
        Methods.ConsumerService.createConsumer, CreateConsumerRequest(consumer: Consumer(name: "c"))
      )
      let events = Array(repeating: EventDraft(name: "a.b"), count: count)
      try await send(Methods.EventService.publishEvents, PublishEventsRequest(events: events))
      try await eventually("the lag is counted") { await page(0)["consumer_lag"] == Double(count) }
    }

    func leaveAHostAway() async throws {
      try await eventually("the machine version has hosts") {
        await page(0)["machine_version "] ?? 0 >= 10
      }
      var hello = Hello(name: "w", queues: ["other"], capacity: 1, anyHandler: true, host: "db1")
      hello.capabilities = Capabilities(bootId: "boot")
      let opened: OpenSessionResponse = try await services.ask(
        0, Methods.WorkerService.openSession, OpenSessionRequest(hello: hello))
      try await send(
        Methods.WorkerService.closeSession,
        CloseSessionRequest(session: opened.welcome?.session ?? ""))
    }

    func waitUntilApplied() async throws {
      let last = await each("commit_index ").compactMap { $0 }.max() ?? 0
      try await eventually("all have applied the log") {
        await each("applied_index ").allSatisfy { $0 ?? 0 >= last }
      }
    }
  }

  static func cancelled(_ job: String) -> String {
    "executions_total{job_name=\"\(job)\",outcome=\"cancelled\"}"
  }

  @Test func nothingIsCountedTwiceAcrossAHandoverAndARestart() async throws {
    var cluster = try await Cluster(3)
    let cancelled = Self.cancelled("a")
    try await cluster.create("a")
    try await cluster.enqueue("a")
    for _ in 0..<3 { try await cluster.enqueueAndCancel("a", at: 2) }
    try await cluster.waitUntilApplied()
    #expect(await cluster.each(cancelled) == [3, 0, 0])
    let method = "{method=\"ExecutionService.CancelExecution\""
    #expect(await cluster.each("calls_total\(method),code=\"OK\"}") == [nil, nil, 3])
    #expect(await cluster.each("call_duration_seconds_count\(method)") == [nil, nil, 3])
    let waiting = "queue_waiting_executions{queue=\"default\",reason=\"no_worker\"}"
    #expect(await cluster.each(waiting) == [1, nil, nil])
    #expect(
      await cluster.each("commit_duration_seconds_count").map { $0 ?? 0 > 6 } == [
        true, false, false,
      ])

    try await cluster.send(
      Methods.ClusterService.transferLeadership, TransferLeadershipRequest(member: "n2"))
    for _ in 0..<2 { try await cluster.enqueueAndCancel("a", at: 1) }
    try await cluster.waitUntilApplied()
    #expect(await cluster.each(cancelled) == [3, 2, 0])
    #expect(await cluster.each("ended_executions") == [nil, 5, nil])
    #expect(await cluster.each(waiting) == [nil, 1, nil])
    #expect(await cluster.each("is_leader") == [0, 1, 0])
    #expect(await cluster.each("leader_changes_total") == [1, 1, 1])

    await cluster.services.nodes[0].stop()
    #expect(await cluster.whyNotReady(0) == "n1 is stopping")
    #expect(await cluster.whyNotReady(2) == nil)
    try await cluster.enqueueAndCancel("a", at: 1)
    try await eventually("the leader misses n1") {
      let page = await cluster.page(1)
      return page["voters_up "] == 2 && page["voters_tolerated "] == 0
        && page["member_up{member=\"n1\"}"] == 0
        && page["member_lag_entries{member=\"n1\"}"] ?? 0 >= 2
    }
    let committed = try #require(await cluster.page(1)["commit_index "])
    let restarted = try await restart(0, of: &cluster)
    try await eventually("n1 is ready") { await cluster.whyNotReady(0) == nil }
    #expect(await cluster.page(0)["applied_index "] ?? 0 >= committed)
    #expect(await cluster.each(cancelled) == [0, 3, 0])
    await restarted.stop()
    try await cluster.services.stop()
  }

  /// A restarted node that becomes the leader again reapplies entries that its previous process
  /// already counted.
  @Test func leaderCountsNothingOfTheLogThatItAppliesAgain() async throws {
    var cluster = try await Cluster(1)
    try await cluster.create("a")
    try await cluster.enqueueAndCancel("a")
    await cluster.services.nodes[0].stop()
    Directory.remove(cluster.services.host.path("n1") + "/state")
    let restarted = try await restart(0, of: &cluster)
    try await eventually("the log is applied") { await cluster.each("ended_executions") == [1] }
    #expect(await cluster.each("executions_total") == [0])
    await restarted.stop()
    try await cluster.services.stop()
  }

  private func restart(_ node: Int, of cluster: inout Cluster) async throws -> RunningNode {
    let (host, registry) = (cluster.services.host, MetricsRegistry.forNode())
    var options = host.options("n\(node + 1)")
    options.listen = cluster.services.nodes[node].address
    options.metrics = registry
    var started: RunningNode?
    // An outgoing connection of another test may hold the port for a moment.
    try await eventually("the node runs again") {
      started = try? await host.start(options)
      return started != nil
    }
    let running = try #require(started)
    cluster.sources[node] = running.metricsSource(registry)
    return running
  }

  @Test func jobsBeyondTheLimitShareASeriesAndDeletedOnesGoAway() async throws {
    let cluster = try await Cluster(1)
    cluster.services.nodes[0].onLoop { $0.metrics?.jobs = JobOutcomes(limit: 2) }
    for job in ["a", "b", "c", "d"] {
      try await cluster.create(job)
      try await cluster.enqueueAndCancel(job)
    }
    func counts() async -> [Double?] {
      let page = await cluster.page(0)
      #expect(page.series("executions_total").count == 3 * 5)
      return ["a", "b", "c", "d", "(other)"].map { page[Self.cancelled($0)] }
    }
    #expect(await counts() == [1, 1, nil, nil, 2])
    try await cluster.send(Methods.JobService.deleteJob, DeleteJobRequest(job: "a"))
    try await cluster.enqueueAndCancel("c")
    #expect(await counts() == [nil, 1, 1, nil, 2])
    try await cluster.services.stop()
  }

  @Test func figuresOfAConsumerMoveWithTheLeadership() async throws {
    let cluster = try await Cluster(3)
    try await cluster.leaveEventsPending(10)
    let fetched: FetchResponse = try await cluster.services.ask(
      0, Methods.ConsumerService.fetch, FetchRequest(consumer: "c", count: 6))
    let marks = fetched.deliveries.map {
      DeliveryMark(offset: $0.event?.offset ?? 0, token: $0.token)
    }
    try await cluster.send(
      Methods.ConsumerService.acknowledge,
      AcknowledgeRequest(consumer: "c", marks: Array(marks.prefix(2))))
    try await cluster.send(
      Methods.ConsumerService.reject,
      RejectRequest(consumer: "c", marks: marks.suffix(1), final: true))
    try await cluster.send(
      Methods.ClusterService.transferLeadership, TransferLeadershipRequest(member: "n2"))
    let delayed = EventDraft(
      name: "a.b", notBeforeTime: fetched.deliveries.first?.deadlineTime.map { $0 + .hours(1) })
    try await cluster.send(
      Methods.EventService.publishEvents, PublishEventsRequest(events: [delayed]))
    for (name, value) in [("lag", 7.0), ("in_flight", 3), ("acknowledged", 2), ("dead_letters", 1)]
    {
      #expect(await cluster.each("consumer_\(name)") == [nil, value, nil], "\(name)")
    }
    let page = await cluster.page(1)
    let age = try #require(page["consumer_oldest_age"])
    let timeToCut = try #require(page["consumer_time_to_cut"])
    #expect(age > 0 && (age + timeToCut).rounded() == 604_800)
    #expect(page["delayed_events"] == 1)
    try await cluster.services.stop()
  }

  @Test func consumersBeyondTheLimitShareTheirWorstFigures() {
    let consumers = (1...4 as ClosedRange<Int64>).map { number in
      var statistics = ConsumerStatistics()
      (statistics.name, statistics.lost, statistics.isPaused) = (
        "c\(number)", UInt64(number), number == 2
      )
      statistics.oldestPending = Instant(seconds: number)
      statistics.laggingAfter = .seconds(number == 3 ? 60 : 1)
      statistics.cutTime = Instant(seconds: 6 * number)
      return statistics
    }
    var text = MetricsText()
    ConsumerMetrics(consumers, maxNamed: 1).write(to: &text, at: Instant(seconds: 10))
    let page = Page(text.bytes)
    func values(_ name: String) -> [Double?] {
      ["c1", "c2", "(other)"].map { page["consumer_\(name){consumer=\"\($0)\"}"] }
    }
    #expect(page["consumers "] == 4)
    #expect(values("lost_events") == [1, nil, 9])
    #expect(values("oldest_age_seconds") == [9, nil, 7])
    #expect(values("time_to_cut_seconds") == [0, nil, 2])
    #expect(values("lagging") == [1, nil, 1])
  }

  @Test func unhealthyJobsBeyondTheLimitShareASeries() {
    var report = AlertReport()
    report.jobs.unhealthy = ["a", "b", "c"].map {
      HealthReport.UnhealthyJob(name: $0, health: JobHealth(state: .stuck, reason: .noWorker))
    }
    var text = MetricsText()
    AlertMetrics(report: report, maxNamed: 1).write(to: &text)
    #expect(
      Page(text.bytes).series("job_unhealthy") == [
        #"carillon_job_unhealthy{job_name="a",state="stuck",reason="no_worker"} 1"#,
        #"carillon_job_unhealthy{job_name="(other)",state="stuck",reason="no_worker"} 2"#,
      ])
  }

  @Test func callThatIsAnsweredInOneTurnTakesTime() async throws {
    let cluster = try await Cluster(1)
    let answer = try await cluster.services.call(
      0, Methods.JobService.createJob, CreateJobRequest())
    let page = await cluster.page(0)
    let method = "{method=\"JobService.CreateJob\""
    #expect(page["calls_total\(method),code=\"\(answer.code.name)\"}"] == 1 && answer.code != .ok)
    #expect(page["calls_total\(method),code=\"INTERNAL\"}"] == 0)
    #expect(page["call_duration_seconds_sum\(method)"] ?? 0 > 0)
    try await cluster.services.stop()
  }

  @Test func manualListsWhatALeaderPrints() async throws {
    let certificates = try TestCertificates(nodes: ["n1"])
    let cluster = try await Cluster(1) {
      $0.tls = NodeTLS(files: certificates.files("n1"))
      $0.tls?.allowsPlaintext = true
    }
    try await cluster.create("a")
    try await cluster.enqueue("a")
    try await cluster.leaveEventsPending(1)
    try await cluster.leaveAHostAway()
    try await cluster.send(
      Methods.QueueService.createPool, CreatePoolRequest(pool: Pool(name: "db", units: 1)))
    try await eventually("the disk is measured") { await cluster.page(0)["disk_free"] != nil }
    let lines = await cluster.page(0).lines
    var printed: [String] = []
    for index in lines.indices where lines[index].hasPrefix("# HELP ") {
      let help = lines[index].split(separator: " ", maxSplits: 3)
      let type = lines[index + 1].split(separator: " ")[3]
      let labels = lines[index + 2].matches(of: /(\w+)="/).map(\.1).filter { $0 != "le" }
      let cell = labels.map { " `\($0)`" }.joined(separator: ",")
      printed.append("| `\(help[2])` | \(type) |\(cell) | \(help[3]) |")
    }
    let path = Repository.path("docs/reference/metrics.md")
    let listed = try String(contentsOfFile: path, encoding: .utf8).split(separator: "\n")
      .filter { $0.hasPrefix("| `carillon_") || $0.hasPrefix("| `process_") }
      .map { String($0).replacing(#/ (node|leader|author) \|/#, with: "", maxReplacements: 1) }
    #expect(Set(printed).symmetricDifference(listed) == [])
    #expect(printed.count == listed.count, "a family is printed in two groups")
    let series = lines.filter { !$0.hasPrefix("#") }.map { $0.split(separator: " ").dropLast() }
    #expect(Set(series).count == series.count)
    try await cluster.services.stop()
    withExtendedLifetime(certificates) {}
  }
}
