import GRPC
import Messages
import Node
import TestKit
import Testing
import Units

@testable import Services

/// Tests access control on real nodes.
@Suite(.serialized) struct AccessTests {
  typealias Method = Methods.AccessService

  @Test("every method rejects an unknown caller, and can-i agrees with the real call")
  func everyMethod() async throws {
    let cluster = try await ServiceCluster.start(1)
    try await cluster.enableAccess()
    try await cluster.grant("narrow", .admin, names: ["a"])
    for role in [Access.Role.viewer, .publisher, .worker, .runner, .backup] {
      try await cluster.grant(role.name, role)
    }
    let ofRunners: [Substring] = [
      "ExecuteJob", "Enqueue", "CancelExecution", "GetJob", "ListJobs", "GetExecution",
      "ListExecutions", "AwaitExecution", "FollowExecution", "ListLogs", "SearchLogs", "GetFlow",
    ]
    #expect(Methods.all.filter { $0.role == .backup }.map(\.name) == ["SaveSnapshot"])
    for method in Methods.all where method.path.hasPrefix("/carillon.v1.") {
      let isOpen = [Method.getSignInOptions, Method.exchangeToken, Method.enrol].contains(method)
      let code = try await cluster.call(0, method, Empty()).code
      #expect((code == .unauthenticated) != isOpen, "\(method.name)")
      for who in ["viewer", "publisher", "worker", "runner", "backup", "narrow"] {
        let check: CheckAccessResponse = try await cluster.ask(
          0, Method.checkAccess, CheckAccessRequest(method: String(method.name)), by: who)
        if who == "narrow" {
          let isDeletion = ["DeleteJob", "DeleteModule"].contains(method.name)
          if [.admin, .backup].contains(method.role) {
            #expect(check.allowed == isDeletion, "\(method.name)")
          }
        } else if who == "runner" {
          let isListed = ofRunners.contains(method.name) || method.role == .anyone
          #expect(check.allowed == isListed, "\(method.name)")
        } else {
          #expect(check.allowed == [who, "anyone"].contains(method.role.name), "\(method.name)")
        }
        if check.allowed && (who == "narrow" || !method.isUnary) { continue }
        let answer = try await cluster.call(0, method, Empty(), as: who)
        #expect((answer.code == .permissionDenied) != check.allowed, "\(who): \(method.name)")
        if !check.allowed { #expect(answer.text == check.reason) }
      }
    }
    let other = CheckAccessRequest(method: "GetJob", principal: "admin")
    #expect(
      try await cluster.call(0, Method.checkAccess, other, as: "viewer").code == .permissionDenied)
    let reset = Internal.ProposeRequest(node: "n1", adminTokenHash: Bytes(repeating: 1, count: 32))
    #expect(try await cluster.call(0, Methods.PeerService.propose, reset).code == .permissionDenied)
    try await cluster.stop()
  }

  @Test(
    "a new token works immediately on every node, and its records carry its principal and trace")
  func creators() async throws {
    let cluster = try await ServiceCluster.start()
    try await cluster.enableAccess()
    for round in 0..<9 {
      let (node, who) = (round % 3, "ada-\(round)")
      try await cluster.grant(who, .operator)
      let job: Job = try await cluster.ask(
        node, Methods.JobService.createJob, CreateJobRequest(job: Job(name: who, handler: "run")),
        by: who)
      #expect(job.creator == who)
      let trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-0\(node)"
      let enqueued = try await cluster.call(
        node, Methods.ExecutionService.enqueue, EnqueueRequest(job: who), as: who, trace: trace)
      let get = GetExecutionRequest(
        execution: try EnqueueResponse(decoding: enqueued.body).execution)
      let read: Execution = try await cluster.ask(
        node, Methods.ExecutionService.getExecution, get, by: who)
      #expect(read.trace?.traceparent == trace)
      let events = try await cluster.audit("principal = \(who)")
      #expect(events.map(\.method) == ["Enqueue", "CreateJob"])
      #expect(events.allSatisfy { $0.peer == "127.0.0.1" && $0.subject == who })
    }
    try await cluster.stop()
  }

  @Test(
    "revoking a token ends its idle streams on every node, and no other streams")
  func revocation() async throws {
    let cluster = try await ServiceCluster.start()
    try await cluster.keepSilentSessions()
    let stranger = try await cluster.subscribe(1, by: nil)
    let token = try await cluster.grant("ada", .admin).token
    let _: WhoAmIResponse = try await cluster.ask(2, Method.whoAmI, Empty())
    let survivor = try await cluster.subscribe(2, by: "ada")
    try await cluster.enableAccess()
    #expect(try await stranger.waitForEnd()?.code == .unauthenticated)
    var streams = [survivor]
    for node in 0..<3 {
      streams.append(try await cluster.subscribe(node, by: "ada"))
      streams.append(try await WorkStreamTests.open(cluster, node, by: "ada").stream)
    }
    let other = try await cluster.subscribe(1, by: "admin")
    #expect(try await survivor.received().end == nil)
    let _: Empty = try await cluster.ask(
      0, Method.revokeToken, RevokeTokenRequest(token: token?.id ?? ""), by: "admin")
    // A node ends the streams when it applies the revocation, so before it answers a later read.
    // The second round comes after whatever was written in the same turn as an answer.
    for node in [0, 1, 2, 0, 1, 2] {
      _ = try await cluster.call(node, Methods.JobService.listJobs, Empty(), as: "admin")
    }
    for stream in streams { #expect(try await stream.received().end?.code == .unauthenticated) }
    #expect(try await other.received().end == nil)
    try await cluster.stop()
  }

  @Test("an idempotency key survives a client getting a token, and other keys are per principal")
  func idempotencyKeys() async throws {
    let cluster = try await ServiceCluster.start(1)
    try await ServicesTests.job(cluster)
    func enqueue(_ key: String, by who: String?) async throws -> EnqueueResponse {
      try await cluster.ask(
        0, Methods.ExecutionService.enqueue, EnqueueRequest(job: "a"), key: key, by: who)
    }
    let first = try await enqueue("1", by: nil)
    // An anonymous key that was used for another request must not affect a principal's key.
    let _: EnqueueResponse = try await cluster.ask(
      0, Methods.ExecutionService.enqueue, EnqueueRequest(job: "a", priority: 1), key: "2", by: nil)
    try await cluster.enableAccess()
    try await cluster.grant("ci", .operator)
    #expect(try await enqueue("1", by: "ci") == first)
    let own = try await enqueue("2", by: "ci")
    #expect(try await enqueue("2", by: "admin") != own)
    try await cluster.stop()
  }

  @Test("a stream ends when its token expires, its role is revoked or its principal is locked out")
  func expiry() async throws {
    let cluster = try await ServiceCluster.start(1)
    try await cluster.enableAccess()
    try await cluster.grant("vic", .viewer)
    let demoted = try await cluster.subscribe(0, by: "vic")
    let _: Empty = try await cluster.ask(
      0, Method.deleteBinding, DeleteBindingRequest(binding: "vic-viewer"), by: "admin")
    #expect(try await demoted.waitForEnd()?.code == .permissionDenied)
    try await cluster.grant("lou", .viewer)
    let locked = try await cluster.subscribe(0, by: "lou")
    let _: Person = try await cluster.ask(
      0, Method.setLockOut, SetLockOutRequest(principal: "lou", locked: true), by: "admin")
    #expect(try await locked.waitForEnd()?.code == .unauthenticated)
    try await cluster.grant("brief", .viewer, lifetime: .seconds(3))
    let end = try await cluster.open(
      0, Methods.EventService.subscribe, [], closes: true, by: "brief"
    ).waitForEnd()
    #expect(end?.code == .unauthenticated && end?.message.contains("of brief expired") == true)
    try await cluster.stop()
  }

  @Test("subscribers that share a feed each receive only what they may see")
  func subscribers() async throws {
    let cluster = try await ServiceCluster.start(1)
    try await cluster.enableAccess()
    try await cluster.grant("vms", .viewer, names: ["vm.*"])
    try await cluster.grant("vic", .viewer)
    var streams: [Stream] = []
    for who in ["vms", "vic", "admin"] { streams.append(try await cluster.subscribe(0, by: who)) }
    let session = try await WorkStreamTests.open(cluster, 0, by: "admin").welcome.session
    let request = PublishEventsRequest(events: ["pay.day", "vm.made"].map { EventDraft(name: $0) })
    let _: PublishEventsResponse = try await cluster.ask(
      0, Methods.EventService.publishEvents, request, by: "admin")
    var texts: [String] = []
    for stream in streams {
      _ = try await stream.next("the last event") { $0.firstRange(of: "vm.made".utf8) }
      texts.append(String(decoding: try await stream.received().messages.joined(), as: UTF8.self))
    }
    #expect(texts.map { $0.contains("pay.day") } == [false, true, true])
    #expect(texts.map { $0.contains("worker.connected") } == [false, true, true])
    #expect(texts.map { $0.contains(session) } == [false, false, true])
    try await cluster.stop()
  }

  @Test("a session opened before access control keeps its lease, and then belongs to one worker")
  func sessions() async throws {
    let cluster = try await ServiceCluster.start()
    try await cluster.keepSilentSessions()
    try await ServicesTests.job(cluster)
    let (first, welcome) = try await WorkStreamTests.open(cluster, 1, by: "wanda")
    try await first.send(WorkStreamTests.credit(1))
    _ = try await WorkStreamTests.enqueue(cluster)
    let lease = try await WorkStreamTests.lease(first)
    for who in ["wanda", "mallory"] { try await cluster.grant(who, .worker) }
    try await cluster.grant("vic", .viewer)
    try await cluster.enableAccess()
    #expect(try await first.waitForEnd()?.code == .unavailable)
    let held = [HeldLease(execution: lease.execution, token: lease.token)]
    let hello = WorkStreamTests.hello(welcome.session, lastGrant: lease.token, held: held)
    let (second, again) = try await WorkStreamTests.open(cluster, 1, hello, by: "wanda")
    #expect(again.session == welcome.session && again.stillHeld == held)
    typealias Work = Methods.WorkerService
    let complete = CompleteExecutionRequest(
      session: welcome.session, complete: Complete(execution: lease.execution, token: lease.token))
    let calls: [(Messages.Method, any WireMessage)] = [
      (Work.completeExecution, complete),
      (Work.keepAlive, KeepAliveRequest(session: welcome.session)),
      (Work.leaseExecutions, LeaseExecutionsRequest(session: welcome.session)),
      (Work.closeSession, CloseSessionRequest(session: welcome.session)),
    ]
    for (method, request) in calls {
      #expect(try await cluster.call(2, method, request, as: "mallory").code == .permissionDenied)
    }
    let greeting = try await cluster.open(2, Work.work, hello.encoded(), by: "mallory")
    #expect(try await greeting.waitForEnd()?.code == .permissionDenied)
    for node in 0..<3 {
      let list: ListWorkersResponse = try await cluster.ask(
        node, Work.listWorkers, Empty(), by: "vic")
      #expect(list.workers.map(\.id) == [""] && list.workers.flatMap(\.leases).map(\.token) == [0])
    }
    #expect(try await second.received().end == nil)
    #expect(try await cluster.call(2, Work.completeExecution, complete, as: "wanda").code == .ok)
    try await cluster.stop()
  }

  @Test("a quota limits open streams and a worker's reports, but never its renewals")
  func quotas() async throws {
    let cluster = try await ServiceCluster.start(1)
    try await cluster.enableAccess()
    try await cluster.grant("ci", .admin, quota: .init(streams: 1, bytesPerSecond: 4_096))
    let (stream, _) = try await WorkStreamTests.open(cluster, 0, by: "ci")
    let refused = try await cluster.call(0, Methods.EventService.subscribe, Empty(), as: "ci")
    #expect(
      refused.code == .resourceExhausted && refused.text.contains("1 open stream"), "\(refused)")
    let waiting = ExecuteJobRequest(job: "a", wait: true)
    #expect(
      try await cluster.call(0, Methods.JobService.executeJob, waiting, as: "ci").text
        == refused.text)
    let report = Fail(
      execution: RecordID(1).text, token: 1, error: String(repeating: "x", count: 500_000))
    for message in [WorkRequest.Message.fail(report), .fail(report), .beat(.init())] {
      try await stream.send(WorkRequest(sequence: 7, message: message))
    }
    _ = try await stream.next("a refusal") { $0.firstRange(of: "RATE_LIMITED".utf8) }
    _ = try await stream.next("a renewal") { bytes -> Bool? in
      guard case .beat(let beat)? = try? WorkResponse(decoding: bytes).message else { return nil }
      return beat.confirmedSequence == 7 ? true : nil
    }
    try await stream.cancel()
    try await cluster.eventually("the place is free") {
      (try? await WorkStreamTests.open(cluster, 0, by: "ci")) != nil
    }
    try await cluster.stop()
  }

  @Test("an upload that exceeds the byte quota is throttled without losing data")
  func slowUpload() async throws {
    let cluster = try await ServiceCluster.start(1)
    try await cluster.enableAccess()
    try await cluster.grant("ci", .operator, quota: .init(bytesPerSecond: 1_024))
    let archive = Bytes(repeating: 0, count: 4_096)
    let parts = (0..<4).map { part in
      var request = UploadBundleRequest(hash: ContentHash(of: archive).description, size: 4_096)
      (request.offset, request.data) = (UInt64(part * 1_024), Bytes(archive.prefix(1_024)))
      request.crc32c = CRC32C(request.data).value
      return request
    }
    let start = ContinuousClock.now
    let upload = try await cluster.open(
      0, Methods.ModuleService.uploadBundle, parts[0].encoded(), by: "ci")
    for part in parts.dropFirst() { try await upload.send(part) }
    try await upload.halfClose()
    let end = try await upload.waitForEnd()
    #expect(end == .ok && .now - start > .seconds(2))
    try await cluster.stop()
  }

  @Test("a follower logs its denials as totals, and a handover is audited before it starts")
  func refusalsAreAudited() async throws {
    let cluster = try await ServiceCluster.start()
    try await cluster.enableAccess()
    for _ in 0..<100 { _ = try await cluster.call(2, Methods.JobService.listJobs, Empty()) }
    try await cluster.eventually("an event") { try await !cluster.audit("code = 16").isEmpty }
    #expect(try await cluster.audit("code = 16").map(\.method) == ["ListJobs"])
    let _: TransferLeadershipResponse = try await cluster.ask(
      1, Methods.ClusterService.transferLeadership, TransferLeadershipRequest(member: "n2"),
      by: "admin")
    #expect(try await cluster.audit("method = TransferLeadership").map(\.subject) == ["n2"])
    try await cluster.stop()
  }

  @Test("the access report lists the callers on all nodes that would be rejected")
  func report() async throws {
    let cluster = try await ServiceCluster.start()
    try await cluster.keepSilentSessions()
    _ = try await WorkStreamTests.open(cluster, 1)
    for node in 0..<3 {
      for who in ["vic", "ci"] {
        _ = try await cluster.call(node, Methods.JobService.listJobs, Empty(), as: who)
      }
    }
    try await cluster.grant("vic", .viewer)
    try await cluster.grant("ci", .publisher)
    let report: AccessReport = try await cluster.ask(2, Method.getAccessReport, Empty())
    #expect(report.workers.map(\.worker) == ["w"] && report.silentNodes.isEmpty)
    #expect(Set(report.callers.map(\.principal)) == ["anonymous", "ci"])
    #expect(report.callers.first { $0.principal == "ci" }?.calls == 3)
    #expect(report.callers.first { $0.principal == "anonymous" }?.openStreams == 1)
    try await cluster.stop()
  }

  @Test(
    "enabling access control needs a quorum, and TLS on non-loopback addresses",
    arguments: [
      ("127.0.0.1", .unspecified, 2, nil), ("127.0.0.1", .unspecified, 1, .quorumAtRisk),
      ("192.0.2.1", .tls, 3, nil), ("192.0.2.1", .tls, 2, .plaintextMember),
      ("192.0.2.1", .mixed, 3, .plaintextMember),
      ("127.example", .unspecified, 3, .plaintextMember),
    ] as [(String, ClusterMember.Transport, Int, Reason?)])
  func obstacles(host: String, transport: ClusterMember.Transport, answering: Int, reason: Reason?)
  {
    var status = ClusterStatus()
    for number in 1...3 {
      var member = ClusterMember()
      (member.address, member.voter) = ("\(host):760\(number)", true)
      if number <= answering { (member.uptime, member.transport) = (.seconds(1), transport) }
      status.members.append(member)
    }
    #expect(AccessService.obstacles(in: status).first?.reason == reason)
  }
}
