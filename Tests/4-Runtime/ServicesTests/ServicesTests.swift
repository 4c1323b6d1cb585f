import Cron
import GRPC
import Messages
import Node
import TestKit
import Testing
import Units

@testable import Services

/// Tests the API on real nodes.
@Suite(.serialized, .sharesClusters) struct ServicesTests {
  typealias Executions = Methods.ExecutionService

  @Test("a node compacts its state, even if the request is sent to another node")
  func compact() async throws {
    let cluster = try await ServiceCluster.shared()
    try await ServicesTests.job(cluster)
    let method = Methods.MaintenanceService.compact
    let names = try await cluster.status(0).members.map(\.name)
    for name in names {
      // A compaction flushes what the store had only in memory. A follower's store may still be
      // empty.
      try await eventually("\(name) has written its state") {
        let sizes: CompactResponse = try await cluster.ask(0, method, CompactRequest(node: name))
        return sizes.bytesAfter > 0
      }
    }
    #expect(try await cluster.call(0, method, CompactRequest(node: "n9")).code == .notFound)
    try await cluster.stop()
  }

  @Test("a finished execution is deleted once, and a retry gets the original response")
  func delete() async throws {
    let cluster = try await ServiceCluster.shared()
    try await ServicesTests.job(cluster)
    for node in 0..<3 {
      let made: EnqueueResponse = try await cluster.ask(
        node, Executions.enqueue, EnqueueRequest(job: cluster.job))
      let live = try await cluster.call(
        node, Executions.deleteExecution, DeleteExecutionRequest(execution: made.execution))
      #expect(live.code == .failedPrecondition, "\(live.text)")
      let cancel = CancelExecutionRequest(execution: made.execution)
      let _: Execution = try await cluster.ask(node, Executions.cancelExecution, cancel)
      for _ in 0..<2 {
        let answer = try await cluster.call(
          node, Executions.deleteExecution, DeleteExecutionRequest(execution: made.execution),
          key: "k\(node)")
        #expect(answer.code == .ok, "\(answer.text)")
      }
      let get = GetExecutionRequest(execution: made.execution)
      let gone = try await cluster.call(2 - node, Executions.getExecution, get)
      #expect(gone.code == .notFound, "\(gone.text)")
      let again = try await cluster.call(
        node, Executions.deleteExecution, DeleteExecutionRequest(execution: made.execution),
        key: "other \(node)")
      #expect(again.code == .notFound, "\(again.text)")
    }
    try await cluster.stop()
  }

  static func job(_ cluster: ServiceCluster) async throws {
    var job = Job(name: cluster.job, handler: "run")
    if let queue = cluster.queue { job.queue = queue }
    let _: Job = try await cluster.ask(0, Methods.JobService.createJob, CreateJobRequest(job: job))
  }

  @Test("AwaitExecution responds when the execution ends, or with its state before the deadline")
  func awaited() async throws {
    typealias Executions = Methods.ExecutionService
    let cluster = try await ServiceCluster.shared(1)
    try await ServicesTests.job(cluster)
    let made: EnqueueResponse = try await cluster.ask(
      0, Executions.enqueue, EnqueueRequest(job: cluster.job))
    let request = AwaitExecutionRequest(execution: made.execution)
    try await cluster.eventually("an answer before the deadline") {
      let answer = try await cluster.call(
        0, Executions.awaitExecution, request, timeout: .milliseconds(600))
      return try answer.code == .ok && Execution(decoding: answer.body).state == .pending
    }
    async let ended = cluster.call(0, Executions.awaitExecution, request, timeout: .seconds(30))
    let _: Execution = try await cluster.ask(
      0, Executions.cancelExecution, CancelExecutionRequest(execution: made.execution))
    #expect(try Execution(decoding: try await ended.body).state == .cancelled)
    try await cluster.stop()
  }

  @Test("members can be listed, made leader and removed, and an error names an unknown one")
  func members() async throws {
    typealias Cluster = Methods.ClusterService
    let cluster = try await ServiceCluster.start()
    let list: ListMembersResponse = try await cluster.ask(
      1, Cluster.listMembers, ListMembersRequest())
    #expect(list.members.map(\.name) == ["n1", "n2", "n3"])
    #expect(list.members.allSatisfy { $0.voter })
    let first = try await cluster.leader()
    let next = (first + 1) % 3
    let moved: TransferLeadershipResponse = try await cluster.ask(
      (first + 2) % 3, Cluster.transferLeadership,
      TransferLeadershipRequest(member: "n\(next + 1)"))
    #expect(moved.leader == "n\(next + 1)")
    #expect(try await cluster.leader() == next)
    // A follower receives a transfer without a target. Leadership moves once, and the next leader
    // does not hand it back.
    let before = try await cluster.status(0).term
    let away: TransferLeadershipResponse = try await cluster.ask(
      first, Cluster.transferLeadership, TransferLeadershipRequest())
    #expect(away.leader != "n\(next + 1)" && away.term == before + 1, "\(away)")
    let _: TransferLeadershipResponse = try await cluster.ask(
      first, Cluster.transferLeadership, TransferLeadershipRequest(member: "n\(next + 1)"))
    #expect(try await cluster.leader() == next)
    let unknown = try await cluster.call(
      0, Cluster.removeMember, RemoveMemberRequest(member: "n9"))
    #expect(unknown.code == .notFound && unknown.text.contains("n9"), "\(unknown.text)")
    let voter = try await cluster.call(
      0, Cluster.promoteMember, PromoteMemberRequest(member: "n\(first + 1)"))
    #expect(voter.code == .notFound, "a voter is no learner: \(voter.text)")
    let removed = try await cluster.call(
      next, Cluster.removeMember, RemoveMemberRequest(member: "n\(first + 1)"))
    #expect(removed.code == .ok, "\(removed.text)")
    try await cluster.eventually("two voters") {
      let left: ListMembersResponse = try await cluster.ask(
        next, Cluster.listMembers, ListMembersRequest())
      return left.members.count == 2 && !left.joint
    }
    try await cluster.stop()
  }

  @Test(
    "every node accepts a large batch as a whole, and names the item that is invalid")
  func largeBatches() async throws {
    let cluster = try await ServiceCluster.shared()
    try await ServicesTests.job(cluster)
    var batch = EnqueueBatchRequest()
    for number in 0..<2_000 {
      let labels = (0..<8).map { Label("label-\($0)", "\(number)") }
      batch.requests.append(EnqueueRequest(job: cluster.job, labels: labels))
    }
    for node in 0..<3 {
      let made: EnqueueBatchResponse = try await cluster.ask(
        node, Executions.enqueueBatch, batch, key: "large")
      #expect(made.responses.count == 2_000)
    }
    let list: ListExecutionsResponse = try await cluster.ask(
      0, Executions.listExecutions, ListExecutionsRequest(pageSize: 1, job: cluster.job))
    #expect(
      list.counts.map(\.count).max() == 2_000, "a repeat under its key makes no more: \(list.json)")
    batch.requests[1_999].payload = Bytes("{".utf8)
    let broken = try await cluster.call(0, Executions.enqueueBatch, batch)
    #expect(broken.code == .invalidArgument && broken.text.contains("requests[1999].payload"))
    batch.requests[7].labels = (0..<100_000).map { Label("l\($0)", "") }
    let full = try await cluster.call(1, Executions.enqueueBatch, batch)
    #expect(full.code == .invalidArgument)
    #expect(full.text == "requests[7].labels: too many items (100000): the limit is 64")
    try await cluster.stop()
  }

  @Test("a dry run changes nothing")
  func validateOnly() async throws {
    let cluster = try await ServiceCluster.shared(1)
    try await ServicesTests.job(cluster)
    var create = CreateJobRequest(job: Job(name: "b", handler: "run"))
    create.validateOnly = true
    #expect(try await cluster.call(0, Methods.JobService.createJob, create).code == .ok)
    let get = try await cluster.call(0, Methods.JobService.getJob, GetJobRequest(job: "b"))
    #expect(get.code == .notFound)
    var enqueue = EnqueueRequest(job: cluster.job)
    enqueue.validateOnly = true
    #expect(try await cluster.call(0, Executions.enqueue, enqueue).code == .ok)
    var wrong = EnqueueRequest(job: "nobody")
    wrong.validateOnly = true
    #expect(try await cluster.call(0, Executions.enqueue, wrong).code == .notFound)
    let list: ListExecutionsResponse = try await cluster.ask(
      0, Executions.listExecutions, ListExecutionsRequest(job: cluster.job))
    #expect(list.executions.isEmpty)
    try await cluster.stop()
  }

  @Test("with a nearly full disk, only writes that grow the state are rejected")
  func diskFull() async throws {
    let cluster = try await ServiceCluster.start(1) { $0.limits.diskLow = ByteCount(1 << 50) }
    var refused = try await cluster.call(
      0, Methods.JobService.createJob, CreateJobRequest(job: Job(name: "a", handler: "run")))
    try await cluster.eventually("a measured disk") {
      refused = try await cluster.call(
        0, Methods.JobService.createJob, CreateJobRequest(job: Job(name: "b", handler: "run")))
      return refused.code == .resourceExhausted
    }
    #expect(refused.text.contains("the disk of n1 is nearly full"), "\(refused.text)")
    let pause = PauseQueueRequest(queue: "default", note: "full")
    #expect(
      try await cluster.call(0, Methods.QueueService.pauseQueue, pause).code != .resourceExhausted)
    let delete = DeleteJobRequest(job: "a")
    #expect(
      try await cluster.call(0, Methods.JobService.deleteJob, delete).code != .resourceExhausted)
    try await cluster.stop()
  }

  @Test(
    "new time zone data moves the schedules listed in the response, and older data needs force")
  func zones() async throws {
    typealias Cluster = Methods.ClusterService
    let cluster = try await ServiceCluster.start(1)
    try await ServicesTests.job(cluster)
    let first = UpdateZonesRequest(bundle: try ServicesTests.bundle("2026b", 1))
    let _: UpdateZonesResponse = try await cluster.ask(0, Cluster.updateZones, first)
    var schedule = Schedule(name: "s", job: "a")
    schedule.timing = .cron("0 12 * * *")
    schedule.zone = "Test/Zone"
    let made: Schedule = try await cluster.ask(
      0, Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule))
    func next() async throws -> Instant? {
      let schedule: Schedule = try await cluster.ask(
        0, Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: made.id))
      return schedule.nextRunTime
    }
    try await cluster.eventually("a due time") { try await next() != nil }
    let before = try #require(try await next())
    var update = UpdateZonesRequest(bundle: try ServicesTests.bundle("2026c", 2))
    update.validateOnly = true
    let dry: UpdateZonesResponse = try await cluster.ask(0, Cluster.updateZones, update)
    #expect(dry.moves.map(\.schedule) == [made.id])
    #expect(dry.moves.first?.beforeTime == before)
    #expect(try await next() == before)
    update.validateOnly = false
    let done: UpdateZonesResponse = try await cluster.ask(0, Cluster.updateZones, update)
    #expect(done.moves == dry.moves && done.zones?.release == "2026c")
    #expect(try await next() == done.moves.first?.afterTime)
    var older = UpdateZonesRequest(bundle: try ServicesTests.bundle("2026a", 1))
    let refused = try await cluster.call(0, Cluster.updateZones, older)
    #expect(refused.code == .failedPrecondition && refused.text.contains("2026a is older"))
    older.force = true
    #expect(try await cluster.call(0, Cluster.updateZones, older).code == .ok)
    #expect(
      try await cluster.call(0, Cluster.updateZones, UpdateZonesRequest(bundle: [1, 2])).code
        == .invalidArgument)
    try await cluster.stop()
  }

  @Test("a schedule keeps its time zone if new time zone data lacks it")
  func zoneNamesStay() async throws {
    typealias Cluster = Methods.ClusterService
    let cluster = try await ServiceCluster.start(1)
    try await ServicesTests.job(cluster)
    let first = UpdateZonesRequest(bundle: try ServicesTests.bundle("2026b", 1))
    let _: UpdateZonesResponse = try await cluster.ask(0, Cluster.updateZones, first)
    var schedule = Schedule(name: "s", job: "a", zone: "Test/Zone")
    schedule.timing = .cron("0 12 * * *")
    let made: Schedule = try await cluster.ask(
      0, Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule))
    func read() async throws -> Schedule {
      try await cluster.ask(
        0, Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: made.id))
    }
    try await cluster.eventually("a due time") { try await read().nextRunTime != nil }
    let other = try ZoneBundle(
      release: "2026c", zones: [("Other/Zone", ServicesTests.fixed(7_200))])
    let _: UpdateZonesResponse = try await cluster.ask(
      0, Cluster.updateZones, UpdateZonesRequest(bundle: other.encoded))
    try await cluster.eventually("a due time as before") { try await read().nextRunTime != nil }
    #expect(try await read().warnings == [])
    try await cluster.stop()
  }

  @Test("ambiguous expressions are rejected")
  func dialects() async throws {
    let cluster = try await ServiceCluster.shared(1)
    func preview(_ cron: String) async throws -> ServiceCluster.Answer {
      var definition = Schedule()
      definition.timing = .cron(cron)
      return try await cluster.call(
        0, Methods.ScheduleService.previewSchedule,
        PreviewScheduleRequest(definition: definition, count: 1))
    }
    #expect(try await preview("@every 1M").code == .invalidArgument)
    #expect(try await preview("0 15 10 ? * 6L").code == .invalidArgument)
    let round = try PreviewScheduleResponse(decoding: try await preview("0 7 * * FRI-MON").body)
    #expect(round.words == "at 07:00 on Friday to Monday, UTC" && round.warnings.isEmpty)
    try await cluster.stop()
  }

  /// A bundle with one zone, `hours` east of UTC.
  private static func bundle(_ release: String, _ hours: Int32) throws -> Bytes {
    let zone: (name: String, tzif: Bytes) = ("Test/Zone", fixed(hours * 3_600))
    let bundle = try ZoneBundle(release: release, zones: [zone])
    return bundle.encoded
  }

  /// A TZif file of one offset and no transition (RFC 8536), version 2.
  private static func fixed(_ offset: Int32) -> Bytes {
    func block() -> Bytes {
      var bytes = Bytes("TZif2".utf8) + Bytes(repeating: 0, count: 15)
      // isutcnt, isstdcnt, leapcnt, timecnt, typecnt, charcnt.
      for count in [0, 0, 0, 0, 1, 4] as [UInt32] { bytes.append(bigEndian: count) }
      bytes.append(bigEndian: UInt32(bitPattern: offset))
      return bytes + [0, 0] + Bytes("TST\0".utf8)
    }
    return block() + block() + Bytes("\nTST-\(offset / 3_600)\n".utf8)
  }

  @Test("followers and subscribers receive everything once, even when the leader changes")
  func followThroughALeaderChange() async throws {
    let cluster = try await ServiceCluster.start()
    try await ServicesTests.job(cluster)
    let first = try await cluster.leader()
    let made: EnqueueResponse = try await cluster.ask(
      0, Executions.enqueue, EnqueueRequest(job: "a"))
    // The old leader and one other node each have a follower and a subscriber.
    var follows: [Stream] = []
    var subscriptions: [Stream] = []
    for node in [first, (first + 1) % 3] {
      let follow = FollowExecutionRequest(execution: made.execution)
      follows.append(
        try await cluster.open(node, Executions.followExecution, follow.encoded(), closes: true))
      var subscribe = SubscribeRequest()
      subscribe.start = .offset(1)
      subscribe.filter = EventFilter(names: ["t.*"])
      subscriptions.append(
        try await cluster.open(
          node, Methods.EventService.subscribe, subscribe.encoded(), closes: true))
    }
    func publish(_ name: String) async throws {
      let request = PublishEventsRequest(events: [EventDraft(name: name)])
      let _: PublishEventsResponse = try await cluster.ask(
        2, Methods.EventService.publishEvents, request)
    }
    try await publish("t.one")
    let _: TransferLeadershipResponse = try await cluster.ask(
      0, Methods.ClusterService.transferLeadership, TransferLeadershipRequest())
    try await publish("t.two")
    let _: Execution = try await cluster.ask(
      0, Executions.cancelExecution, CancelExecutionRequest(execution: made.execution))
    for follow in follows {
      let end = try await follow.waitForEnd()
      #expect(end?.code == .ok, "\(String(describing: end))")
      let states = try await follow.received().messages.compactMap { bytes -> Execution.State? in
        guard let message = try? FollowExecutionResponse(decoding: bytes),
          case .state(let state)? = message.item
        else { return nil }
        return state.state
      }
      #expect(states == [.pending, .cancelled])
    }
    try await publish("t.three")
    for subscription in subscriptions {
      let last = try await subscription.next("the last event") { bytes -> String? in
        guard case .event(let event)? = try? SubscribeResponse(decoding: bytes).item else {
          return nil
        }
        return event.name == "t.three" ? event.name : nil
      }
      #expect(last == "t.three")
      let names = try await subscription.received().messages.compactMap { bytes -> String? in
        guard case .event(let event)? = try? SubscribeResponse(decoding: bytes).item else {
          return nil
        }
        return event.name
      }
      #expect(names == ["t.one", "t.two", "t.three"])
    }
    try await cluster.stop()
  }
}
