import Client
import GRPC
import Journal
import Messages
import NIOCore
import NetworkTestKit
import Node
import NodeTestKit
import Recovery
import Storage
import TestKit
import Testing
import Units

/// Backs up a real cluster into a file, and restores the file into another cluster.
@Suite(.serialized) struct RestoreTests {
  @Test func restoredClusterContinuesAndReusesNoID() async throws {
    try await NodeHost.run { host in
      let node = try await host.start("n1", founds: true)
      let client = try await host.client(node)
      try await client.setSessionTTL(.minutes(10))
      try await client.makeJob("report")
      var schedule = Schedule()
      schedule.name = "new-year"
      schedule.job = "report"
      schedule.timing = .cron("0 0 1 1 *")
      let _: Schedule = try await client.write(
        Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule))
      let session = try await client.session()
      _ = try await client.enqueue("report", "{\"a\":1}")
      try await client.complete(try await client.lease(session), session)
      let running = try await client.enqueue("report")
      _ = try await client.lease(session)
      let keyed = try await client.enqueue("report", key: "once")
      for number in 0..<20 { _ = try await client.enqueue("report", "{\"n\":\(number)}") }
      let definitions = try await client.definitions()
      let before = try await client.executions()
      let events = try await client.events()

      let report = try await host.save("b.carillon", from: client)
      let source = try await node.status()
      #expect(report.cluster == source.cluster)
      #expect(report.digest != .zero)
      #expect(report.totals.first { $0.name == "jobs" }?.count == 1)
      let live = report.totals.filter {
        ["executions.waiting", "executions.running"].contains($0.name)
      }
      #expect(live.reduce(0) { $0 + $1.count } == 22)
      // The backup does not contain what is written after it.
      _ = try await client.enqueue("report", "{\"lost\":1}")
      let last = try await node.status().lastIndex
      await client.close()
      await node.stop()

      let restore = BackupRestore(
        backup: host.path("b.carillon"), directory: host.path("r"), name: "r1",
        address: "127.0.0.1:1", note: "a test")
      let outcome = try restore.run(at: .now)
      let next = outcome.continuation
      #expect(next.cluster != source.cluster)
      #expect(next.index > last)
      #expect(next.term > source.term)

      let restored = try await host.start("r1", in: "r")
      let other = try await host.client(restored)
      #expect(try await other.definitions() == definitions)
      // The execution that was running is left out, since its attempt is lost soon after the
      // restore.
      let after = try await other.executions()
      #expect(after.count == before.count)
      #expect(
        after.filter { $0.id != running }.map { $0.stableFields }
          == before.filter { $0.id != running }.map { $0.stableFields })
      // The same key gets the same answer. Another key gets an ID that was never used.
      #expect(try await other.enqueue("report", key: "once") == keyed)
      let fresh = try await other.enqueue("report")
      #expect(try #require(RecordID(text: fresh)).index > next.index)
      // The cluster is held: it grants nothing until an operator releases it.
      let status = try await restored.status()
      #expect(status.members.map(\.name) == ["r1"])
      let reported: ClusterStatus = try await other.read(
        Methods.ClusterService.getStatus, GetStatusRequest())
      #expect(reported.held && reported.warnings.contains { $0.contains("clusterctl release") })
      #expect(try await other.execution(fresh).waiting?.reason == .held)
      let eager = try await other.session()
      let none: LeaseExecutionsResponse = try await other.write(
        Methods.WorkerService.leaseExecutions,
        LeaseExecutionsRequest(session: eager, count: 1, wait: .milliseconds(50)))
      #expect(none.leases.isEmpty)
      // The old session has ended, so its attempt is LOST and is retried by the usual rules.
      try await other.setSessionTTL(.seconds(2))
      // A new session makes the leader check all sessions again.
      _ = try await other.session()
      try await eventually("the attempt is lost") {
        try await other.execution(running).attempts.contains { $0.outcome == .lost }
      }
      try await other.setSessionTTL(.minutes(10))
      let plan = try await RestoreTests.previewRelease(other)
      #expect(plan.held && plan.running == [running])
      let freed: ReleaseResponse = try await other.write(
        Methods.ClusterService.release, ReleaseRequest(rerunRunning: true))
      #expect(!freed.held && freed.snapshotTime != nil && freed.running == [running])
      let again = try await other.session()
      var found: [String] = []
      for _ in 0..<3 { found.append(try await other.lease(again).execution) }
      #expect(found.contains(running))
      try await RestoreTests.checkEvents(events, other, next)
      await other.close()
      await restored.stop()
    }
  }

  /// Lets due times pass in a held cluster, and checks that a dry run counts those not excluded.
  static func previewRelease(_ client: Client) async throws -> ReleaseResponse {
    func create(_ name: String, except windows: [ExclusionWindow]) async throws -> Schedule {
      var schedule = Schedule(name: name, job: "report", timing: .cron("* * * * * *"))
      schedule.exclusions = windows
      return try await client.write(
        Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule))
    }
    _ = try await create("never", except: [ExclusionWindow(cron: "@daily", span: .hours(24))])
    let created = try #require(try await create("often", except: []).createTime)
    try await eventually("a due time has passed") { Instant.now > created + .seconds(1) }
    let asked = Instant.now
    let plan: ReleaseResponse = try await client.write(
      Methods.ClusterService.release, ReleaseRequest(validateOnly: true))
    let end = try #require(plan.range?.endTime)
    #expect(plan.range?.startTime == plan.snapshotTime && end > created)
    #expect(plan.dueTimes >= asked.seconds - created.seconds)
    #expect(plan.dueTimes <= Instant.now.seconds - created.seconds)
    let often = try #require(plan.possibleRuns.first { $0.schedule == "often" })
    #expect(often.job == "report" && often.count == plan.dueTimes)
    func preview(lostAt time: Instant?) async throws -> ReleaseResponse {
      try await client.write(
        Methods.ClusterService.release, ReleaseRequest(validateOnly: true, lossTime: time))
    }
    #expect(try await preview(lostAt: often.firstTime).possibleRuns.map(\.count) == [1])
    for time in [end - .hours(24), end + .hours(24)] {
      await #expect(throws: CallError.self) { try await preview(lostAt: time) }
    }
    return plan
  }

  /// The old events are unchanged. Then comes one gap, which subscribers are told about, and then
  /// the new events.
  static func checkEvents(_ before: [Event], _ client: Client, _ next: Continuation) async throws {
    let after = try await client.events()
    #expect(Array(after.prefix(before.count)).map(\.id) == before.map(\.id))
    let first = try #require(after.dropFirst(before.count).first)
    #expect(first.name == "cluster.restored")
    #expect(first.offset == next.index.rawValue)
    #expect(String(decoding: first.payload, as: UTF8.self).contains("\"note\":\"a test\""))
    var request = SubscribeRequest(start: .offset(1))
    request.historyOnly = true
    request.filter = EventFilter(includeSystem: true)
    var gaps: [SubscribeResponse.Gap] = []
    let stream = client.stream(Methods.EventService.subscribe.path, request.encoded())
    for try await message in stream {
      if case .gap(let gap)? = try SubscribeResponse(decoding: message).item { gaps.append(gap) }
    }
    let last = try #require(before.last).offset
    #expect(gaps.map(\.firstOffset) == [last + 1])
    #expect(gaps.map(\.lastOffset) == [next.index.rawValue - 1])
    let status: ClusterStatus = try await client.read(
      Methods.ClusterService.getStatus, GetStatusRequest())
    // The offsets in the gap do not count as events.
    #expect(status.events < 1_000)
  }

  @Test func twoClustersRestoredFromOneBackupShareNoID() async throws {
    try await NodeHost.run { host in
      let node = try await host.start("n1", founds: true)
      let client = try await host.client(node)
      try await client.makeJob("a")
      _ = try await client.enqueue("a")
      try await host.save("b.carillon", from: client)
      await client.close()
      await node.stop()

      var given: [Set<String>] = []
      var continuations: [Continuation] = []
      for name in ["x", "y"] {
        let restore = BackupRestore(
          backup: host.path("b.carillon"), directory: host.path(name), name: name,
          address: "127.0.0.1:1")
        continuations.append(try restore.run(at: .now).continuation)
        let node = try await host.start(name)
        let client = try await host.client(node)
        var ids: Set<String> = []
        for _ in 0..<200 { ids.insert(try await client.enqueue("a")) }
        given.append(ids)
        await client.close()
        await node.stop()
      }
      #expect(given[0].isDisjoint(with: given[1]))
      #expect(continuations[0].cluster != continuations[1].cluster)
      // The second cluster begins above every index that the first can have used meanwhile.
      let highest = given[0].compactMap { RecordID(text: $0)?.index }.max()
      #expect(try #require(highest) < continuations[1].index)
    }
  }

  @Test func newNodesJoinARestoredNodeAndHaveItsDigest() async throws {
    try await NodeHost.run { host in
      let node = try await host.start("n1", founds: true)
      let client = try await host.client(node)
      try await client.makeJob("a")
      let known = try await client.enqueue("a")
      try await host.save("b.carillon", from: client)
      await client.close()
      let port = node.address.port
      await node.stop()

      // The other nodes are told this address.
      let restore = BackupRestore(
        backup: host.path("b.carillon"), directory: host.path("r"), name: "n1",
        address: "127.0.0.1:\(port)")
      _ = try restore.run(at: .now)
      let first = try await host.start("n1", in: "r", port: port)
      let second = try await host.start("n2", join: [first.address])
      let other = try await host.client(second)
      try await eventually("two voters") {
        let status: ClusterStatus? = try? await other.read(
          Methods.ClusterService.getStatus, GetStatusRequest())
        return status?.votersUp == 2
      }
      #expect(try await other.execution(known).id == known)
      _ = try await other.enqueue("a")
      try await eventually("equal digests at an equal index") {
        let (one, two) = (try await first.status(), try await second.status())
        return one.appliedIndex == two.appliedIndex && one.digest == two.digest
      }
      // The number of a lost node is never used again.
      let members = try await first.status().members.map(\.id.rawValue)
      #expect(members == [2, 3])
      await other.close()
      await second.stop()
      await first.stop()
    }
  }

  @Test func brokenBackupStreamResumesAndASlowOneKeepsItsRate() async throws {
    try await NodeHost.run { host in
      let node = try await host.start("n1", founds: true)
      let client = try await host.client(node)
      try await client.makeJob("a")
      let filler = String(repeating: "0123456789", count: 2_000)
      for _ in 0..<40 { _ = try await client.enqueue("a", "{\"f\":\"\(filler)\"}") }
      let download = try BackupDownload(path: host.path("b.carillon"), replaces: false)
      // The stream breaks after its header and first piece. At this rate, it cannot be complete by then.
      var messages = 0
      let token = try await host.fetch(SaveSnapshotRequest(rate: 1), client, into: download) { _ in
        messages += 1
        return messages < 2
      }
      let had = download.count
      // The backup does not contain what was written meanwhile.
      _ = try await client.enqueue("a")
      var request = SaveSnapshotRequest()
      request.token = token
      request.offset = had
      #expect(try await host.fetch(request, client, into: download) == token)
      let report = try download.finish { _, _ in }
      #expect(report.totals.first { $0.name == "executions.waiting" }?.count == 40)

      // A token that is unknown begins a new backup, with a header.
      request.token = "1-1-99"
      let fresh = try BackupDownload(path: host.path("c.carillon"), replaces: false)
      #expect(try await host.fetch(request, client, into: fresh) != token)
      let other = try fresh.finish { _, _ in }
      #expect(other.totals.first { $0.name == "executions.waiting" }?.count == 41)

      let rate = other.size
      let start = ContinuousClock.now
      try await host.save("d.carillon", from: client, rate: rate)
      // There is no pause after the last piece, so this takes less than a second.
      #expect(ContinuousClock.now - start > .milliseconds(300))
      await client.close()
      await node.stop()
    }
  }

  @Test func refusedRestoreNamesTheReasonAndChangesNothing() async throws {
    try await NodeHost.run { host in
      let node = try await host.start("n1", founds: true)
      let client = try await host.client(node)
      try await client.makeJob("a")
      let report = try await host.save("b.carillon", from: client)
      var restore = BackupRestore(
        backup: host.path("b.carillon"), directory: host.path("n1"), name: "n1",
        address: "127.0.0.1:1")
      func refusal(_ kind: RecoveryFailure.Kind, _ words: String...) throws {
        do throws(RecoveryFailure) {
          _ = try restore.run(at: .now)
          Issue.record("restored: \(words)")
        } catch {
          #expect(error.kind == kind, "\(error)")
          for word in words { #expect(error.description.contains(word), "\(error)") }
        }
      }
      // A directory in use, and the same one after its node has stopped.
      try refusal(.inUse, "of cluster \(report.cluster)", "process ", "nothing was changed")
      _ = try await client.enqueue("a")
      await client.close()
      await node.stop()
      try refusal(.data, "of cluster \(report.cluster)", "nothing was changed")

      restore.directory = host.path("other")
      try host.write("other/thesis.tex", [1])
      try refusal(.data, "thesis.tex")
      #expect(Directory.names(host.path("other")) == ["thesis.tex"])

      restore.directory = host.path("r")
      let whole = try host.bytes("b.carillon")
      for (name, bytes) in [
        ("truncated", Bytes(whole.prefix(whole.count - 1))), ("empty", []),
        ("flipped", whole.flipped(at: whole.count / 2)),
        ("header", whole.flipped(at: 30)), ("none", Bytes("hello".utf8)),
      ] {
        try host.write(name, bytes)
        restore.backup = host.path(name)
        try refusal(.data, name, "use a different backup")
      }
      restore.backup = host.path("nothing")
      try refusal(.missing, "nothing")
      restore.backup = host.path("b.carillon")
      restore.index = report.index
      try refusal(.usage, "--index", "\(report.index)")
      restore.index = LogIndex(1 << 48)
      try refusal(.usage, "--index")
      restore.index = nil
      restore.name = ""
      try refusal(.usage, "name")
      #expect(Directory.names(host.path("r")).isEmpty)
    }
  }
}

extension Execution {
  /// The fields that do not depend on when the execution is read.
  var stableFields: String {
    "\(id) \(job) \(state) \(attempt) \(String(decoding: result, as: UTF8.self))"
  }
}
