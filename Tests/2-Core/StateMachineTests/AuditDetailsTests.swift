import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct AuditDetailsTests {
  private var node = SingleNode.withTwoTeams()

  private func events(_ filter: String) -> [AuditEvent] {
    node.query(.listAudit, ListAuditEventsRequest(filter: filter)).message(
      ListAuditEventsResponse.self)?.events ?? []
  }

  @Test mutating func applyHasOneEventForEachJobThatItChanges() {
    var request = ApplyJobsRequest(jobs: (10..<60).map { Job(name: "j\($0)", command: "old") })
    (request.owner, request.prune) = ("git", true)
    node.send(.applyJobs, request)
    #expect(node.audited.map(\.subject) == request.jobs.map(\.name))
    request.jobs[40].command = "new"
    request.jobs.removeLast()
    node.send(.applyJobs, request)
    #expect(node.audited.map(\.subject) == ["j50", "j59"])
    let changes = [
      FieldChange(field: "version", before: "1", after: "2"),
      FieldChange(field: "command", before: "old", after: "new"),
    ]
    #expect(events("subject:j50").first?.changes == changes)
    let deleted = events("subject:j59").map { $0.changes.filter { $0.field == "command" } }
    #expect(
      deleted == [
        [FieldChange(field: "command", before: "old")],
        [FieldChange(field: "command", after: "old")],
      ])
    node.send(.applyJobs, request)
    #expect(node.audited.isEmpty)
  }

  @Test mutating func eventStoresOnlyTheSchedulesThatChanged() {
    let large = Bytes(repeating: UInt8(ascii: "1"), count: 10_000)
    for (name, payload) in [("large", large), ("small", [])] {
      let schedule = Schedule(name: name, job: "ours", timing: .cron("@daily"), payload: payload)
      #expect(node.send(.createSchedule, CreateScheduleRequest(schedule: schedule)).isSuccess)
    }
    #expect(node.records(.unmaskedAudit).count { $0.value.count > large.count } == 1)
    #expect(
      events("job = ours").first?.changes.map(\.field) == ["version", "schedules.small.cron"])
  }

  @Test mutating func oneOffCommandIsStoredAsTheLeaderMaskedIt() {
    var command = Command(.runCommand, RunCommandRequest(command: "db password=hunter2"), by: "ann")
    command.attach(auditValues: AuditEvent(note: "db password=***").encoded())
    #expect(node.apply([command])[0].isSuccess)
    #expect(node.audited.map(\.note) == [""])
    #expect(events("method = RunCommand").map(\.note) == ["db password=***"])
  }

  @Test mutating func deployNamesTheJobsThatItAddsAndRemoves() {
    for job in ["renamed", "ours"] {
      node.send(.applyModule, SingleNode.module("ours", job: job))
      #expect(Set(node.audited.dropFirst().map(\.subject)) == ["renamed", "ours"])
    }
  }

  @Test mutating func searchContinuesPastBatchesOfLargeEvents() {
    var record = AuditRecord(principal: "p", origin: "", method: "Large")
    record.details = Boxed(
      AuditDetails(revision: Bytes(repeating: 0, count: AuditDetails.maxRevisionBytes)))
    for _ in 0..<18 { node.propose(.recordAudit, AuditCommand([record]).encoded()) }
    #expect(events("method = EnableAccess").count == 1)
  }

  @Test func attachedValuesAreNoPartOfTheRequest() throws {
    var (command, batch) = (Command(CommandHeader(.executeJob), body: [1, 2]), CommandBatch())
    command.attach(auditValues: [3])
    batch.append(command)
    batch.append(CommandHeader(.tick), body: [4])
    batch.stamp(time: .epoch, seed: 0)
    var reader = try #require(CommandBatchReader(batch.bytes))
    let items = [reader.next(), reader.next()].compactMap { $0 }
    #expect(items.map { Bytes($0.body) } == [[1, 2], [4]])
    #expect(items.map(\.auditValues) == [[3], []])
    #expect(items.first.map { Command(.executeJob, $0) } == command)
  }
}
