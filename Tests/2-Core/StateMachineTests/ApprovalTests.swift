import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

@Suite struct ApprovalTests {
  private var node = SingleNode.deduplicating(.after) {
    ($0.approval, $0.schedule) = (Approval(notSelf: true, expiresAfter: .hours(1)), "0 3 * * *")
  }

  @Test mutating func anotherPersonApprovesAndTheDecisionStays() throws {
    let id = try node.ask("1").execution
    #expect(node.startAll().isEmpty)
    #expect(node.executionIDs(where: "approval = WAITING") == [id])
    #expect(node.approve(id, by: "ann") == .approvalRequired)
    #expect(node.approve(id) == nil)
    #expect(node.approve(id, by: "eve") == .fieldInvalid)
    node.tick(after: .hours(2))
    #expect(try node.runValues() == ["1"])
    let approval = node.storedExecution(id).approval
    #expect(approval?.by == "bob" && approval?.note == "fine")
    #expect(node.executionIDs(where: "approval = APPROVED") == [id])
    for name in ["approval_wanted", "approved"] {
      #expect(node.eventRecords(named: "execution.\(name)").count == 1)
    }
  }

  @Test mutating func approvalIsOfOnePayload() throws {
    let id = try node.ask("seen").execution
    try node.ask("swapped", by: "eve")
    #expect(node.approve(id) == .versionMismatch)
    for asker in ["ann", "eve"] {
      #expect(node.approve(id, by: asker, revision: 1) == .approvalRequired)
    }
    #expect(node.approve(id, revision: 1) == nil)
    let next = try node.ask("later")
    #expect(next.disposition == .after)
    #expect(try node.runValues() == ["swapped"])
    #expect(node.storedExecution(next.execution).waiting?.reason == .approval)
  }

  @Test mutating func expiryCountsFromTheDueTime() throws {
    let ids = (0..<3).map { _ in node.enqueue("a") { $0.delay = .hours(5) }?.text ?? "" }
    node.approve(ids[0])
    node.send(.refuseExecution, RefuseExecutionRequest(execution: ids[1]))
    node.tick(after: .hours(4))
    try node.checkRequests()
    #expect(ids.map { node.storedExecution($0).state } == [.delayed, .cancelled, .blocked])
    node.tick(after: .hours(2))
    let shown = ids.map { node.storedExecution($0) }
    #expect(shown.map(\.endReason) == ["", "REFUSED", "APPROVAL_EXPIRED"])
    #expect(shown.map(\.approval?.decision) == [.approved, .refused, .expired])
  }

  @Test mutating func everyOriginWaitsAlsoAfterTheRuleIsGone() throws {
    node.approve(try node.ask("1").execution)
    let grant = try #require(node.startAll().first)
    node.complete(grant) { $0.enqueues = [EnqueueRequest(job: "a")] }
    _ = node.repeatFlow(grant.execution)
    try node.batch([EnqueueRequest(job: "a")])
    node.send(.executeJob, ExecuteJobRequest(job: "a", force: true))
    node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "a"))
    #expect(node.listen(#""approval":{"notSelf":true}"#).isSuccess)
    try node.changeVM()
    node.send(.updateJob, UpdateJobRequest(job: Job(name: "a"), updateMask: ["approval"]))
    try node.checkRequests()
    #expect(node.startAll().isEmpty)
    let waiting = node.executionIDs(where: "approval = WAITING") ?? []
    let askers = waiting.map { node.storedExecution($0).approval.orEmpty.requesters.joined() }
    #expect(askers == ["ann", "ann", "ann", "ann", "", ""])
  }

  @Test func onlyTheRoleDecidesOrWeakensTheRule() {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator)
    node.grant("eve", .operator, Binding(modules: ["theirs"]))
    func set(_ approval: Approval?) -> Reason? {
      let request = UpdateJobRequest(
        job: Job(name: "ours", approval: approval), updateMask: ["approval"])
      return node.send(.updateJob, request, principal: "bob").reason
    }
    #expect(set(Approval(by: .viewer)) == .fieldInvalid)
    #expect(set(Approval(by: .admin)) == nil)
    for weaker in [nil, Approval(by: .operator)] { #expect(set(weaker) == .permissionDenied) }
    let id = node.enqueue("ours")?.text ?? ""
    let audited = node.records(.audit).count
    let reasons = ["eve", "bob", "ann"].map { node.approve(id, by: $0) }
    #expect(reasons == [.notFound, .permissionDenied, nil])
    #expect(node.records(.audit).count == audited + 1)
  }

  @Test func notificationAsksForApproval() {
    var node = SingleNode.notifying()
    let job = Job(name: "a", approval: Approval(by: .operator))
    node.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["approval"]))
    node.approve(node.enqueue("a")?.text ?? "")
    for grant in node.startAll() { node.complete(grant) }
    #expect(node.listedNotifications().map(\.kind) == [.approvalWanted])
  }
}
