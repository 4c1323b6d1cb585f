import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// `oli` operates, and `desk` may run, the jobs whose names begin with `ou`. `bob` operates all jobs.
@Suite struct ResponsibilityTests {
  private static let value = Bytes(#"{"target":"production"}"#.utf8)
  private var node = SingleNode.withTwoTeams()

  init() {
    node.grant("oli", .operator, Binding(names: ["ou*", "c", "vm.*"]))
    node.grant("desk", .runner, Binding(names: ["ou*"]))
    node.grant("bob", .operator)
    node.singleTryJobs("deploy", "our-step")
    _ = node.session()
  }

  private mutating func schedule(_ job: String, by principal: String) throws -> RecordID {
    let schedule = Schedule(name: "s", job: job, timing: .cron("@daily"), payload: Self.value)
    let outcome = node.send(
      .createSchedule, CreateScheduleRequest(schedule: schedule), principal: principal)
    return try #require(outcome.message(Schedule.self).flatMap { RecordID(text: $0.id) })
  }

  /// `oli` uses a job of the queue `ours` in `outer`. A job in another queue then takes that job's name.
  private mutating func createFlowAndReplace(step: String) {
    #expect(node.grant("oli", .operator, Binding(name: "second", queues: ["ours"])).isSuccess)
    node.singleTryJobs(step) { $0.queue = "ours" }
    let flow = Job(name: "outer", steps: [FlowStep(name: step)])
    #expect(node.send(.createJob, CreateJobRequest(job: flow), principal: "oli").isSuccess)
    #expect(node.send(.deleteJob, DeleteJobRequest(job: step)).isSuccess)
    node.singleTryJobs(step)
  }

  @Test(arguments: [
    ("", false), (#"{"properties":{"other":{}}}"#, false), (#"{"properties":{"target":{}}}"#, true),
    (#"{"allOf":[{"properties":{"target":{}}}]}"#, true), (#"{"additionalProperties":true}"#, true),
  ])
  mutating func onlyDeclaredValuesReachAHiddenStep(schema: String, isDeclared: Bool) {
    node.flowJob("outer", ["deploy": []]) { $0.payloadSchema = Bytes(schema.utf8) }
    for name in ["desk", "oli"] {
      let reasons = [[], Self.value].map {
        node.send(.executeJob, ExecuteJobRequest(job: "outer", payload: $0), principal: name).reason
      }
      #expect(reasons == [nil, isDeclared ? nil : .permissionDenied])
    }
    #expect(node.createConsumer(by: "oli") { $0.job = "outer" }.reason == .permissionDenied)
  }

  @Test mutating func repeatedKeyDoesNotHideAnUndeclaredValue() {
    node.flowJob("outer", ["deploy": []]) { $0.payloadSchema = Bytes(#"{"type":"object"}"#.utf8) }
    let request = ExecuteJobRequest(job: "outer", payload: Bytes(#"{"target":1,"target":1}"#.utf8))
    for name in ["desk", "oli"] {
      #expect(node.send(.executeJob, request, principal: name).reason == .permissionDenied)
    }
  }

  @Test(arguments: [false, true])
  mutating func valuesOfASyncerReachOnlyItsSet(operatesFlow: Bool) throws {
    let who = operatesFlow ? "oli" : "git"
    node.grant(who, .syncer, Binding(owner: "git"))
    let jobs = [
      Job(name: "own", handler: "run"), Job(name: "outer", steps: [FlowStep(name: "own")]),
    ]
    let schedule = Schedule(name: "s", job: "outer", timing: .cron("@daily"), payload: Self.value)
    let request = ApplyJobsRequest(
      jobs: jobs, owner: "git", withSchedules: true, schedules: [schedule])
    #expect(node.send(.applyJobs, request, principal: who).isSuccess)
    let id = try #require(node.machine.allSchedules.last).id
    for (step, runs) in [("own", "own"), ("deploy", "")] {
      node.edit("outer", "steps") { $0.steps = [FlowStep(name: step)] }
      node.fire(id)
      #expect(try node.runToEnd() == runs)
    }
  }

  @Test mutating func stepThatIsAddedLaterGetsNoUndeclaredValues() throws {
    node.flowJob("outer", ["our-step": []])
    let id = try schedule("outer", by: "oli")
    #expect(node.createConsumer(by: "oli") { $0.job = "outer" }.isSuccess)
    for (step, runs) in [("our-step", "our-step our-step"), ("deploy", "")] {
      node.edit("outer", "steps") { $0.steps = [FlowStep(name: step)] }
      node.fire(id)
      try node.changeVM()
      node.leadConsumers()
      #expect(try node.runToEnd() == runs)
    }
  }

  @Test mutating func stepDoesNotRunAForeignJobThatTakesItsName() throws {
    createFlowAndReplace(step: "late")
    let id = node.enqueue("outer")
    #expect(try node.runToEnd() == "")
    #expect(node.flowTop(id).endReason == "STEP_NOT_PERMITTED")
    node.edit("outer", "description") { $0.description = "reviewed" }
    _ = node.enqueue("outer")
    #expect(try node.runToEnd() == "late")
  }

  @Test mutating func authorsOfTheTimeAndOfThePayloadCannotApprove() throws {
    node.singleTryJobs("our-pay") { $0.approval = Approval(notSelf: true) }
    let id = try schedule("our-pay", by: "oli")
    let new = Schedule(id: id.text, timing: .cron("@hourly"), description: "changed")
    for (name, field) in [("bob", "cron"), ("ann", "description")] {
      node.send(
        .updateSchedule, UpdateScheduleRequest(schedule: new, updateMask: [field]), principal: name)
    }
    try node.continueReloaded()
    node.fire(id)
    let run = try #require(node.executionIDs(where: "approval = WAITING")?.first)
    let reasons = ["oli", "bob", "ann"].map { node.approve(run, by: $0) }
    #expect(reasons == [.approvalRequired, .approvalRequired, nil])
  }

  @Test(arguments: ["pay", "flow"], [false, true])
  mutating func authorOfAValueInADefinitionCannotApproveAScheduledRun(job: String, isCalled: Bool)
    throws
  {
    node.singleTryJobs("pay") { $0.approval = Approval(notSelf: true) }
    node.flowJob("flow", ["pay": []])
    let id = try schedule(job, by: "ann")
    var new = Job(name: job, steps: [FlowStep(name: "pay")])
    new.steps[0].payload = Self.value
    new.payloadSchema = Bytes(#"{"properties":{"n":{"default":9,"x-variable":true}}}"#.utf8)
    let edit = UpdateJobRequest(job: new, updateMask: [job == "pay" ? "payload_schema" : "steps"])
    #expect(node.send(.updateJob, edit, principal: "bob").isSuccess)
    node.edit(job, "description") { $0.description = "changed by a colleague" }
    try node.continueReloaded()
    if isCalled { _ = node.enqueue(job) } else { node.fire(id) }
    try node.settleFlows()
    let run = try #require(node.executionIDs(where: "approval = WAITING")?.first)
    #expect(node.approve(run, by: "bob") == (isCalled ? nil : .approvalRequired))
  }

  @Test mutating func lockingOutAnAuthorRaisesAnAlertAndStopsNothing() throws {
    createFlowAndReplace(step: "our-late")
    let id = try schedule("outer", by: "oli")
    #expect(node.send(.setLockOut, SetLockOutRequest(principal: "oli", locked: true)).isSuccess)
    node.fire(id)
    #expect(try node.runToEnd() == "our-late")
    #expect(node.machine.alerts(at: node.clock).authors.map(\.schedules) == [["outer/s"]])
    let new = Schedule(id: id.text, description: "reviewed")
    node.send(.updateSchedule, UpdateScheduleRequest(schedule: new, updateMask: ["description"]))
    #expect(node.machine.alerts(at: node.clock).authors.isEmpty)
  }

  @Test mutating func onlyAnAdminDeploysAWeakerApprovalRule() {
    // A deploy keeps a rule that was set by hand, so it weakens nothing.
    node.edit("ours", "approval") { $0.approval = Approval(by: .admin) }
    #expect(
      node.send(.applyModule, SingleNode.module("ours", job: "ours"), principal: "bob").isSuccess)
    node.applyJob(#""handler":"f.sh","approval":{"by":"admin"}"#)
    let reasons = ["bob", "ann"].map {
      node.send(.applyModule, SingleNode.module("m", job: "f"), principal: $0).reason
    }
    #expect(reasons == [.permissionDenied, nil])
  }

  @Test mutating func onlyAnAdminReplacesASuspendedJobWithAWeakerApprovalRule() {
    var early = SingleNode.module("early", job: "f")
    early.enable = false
    #expect(node.send(.applyModule, early).isSuccess)
    node.applyJob(#""handler":"f.sh","approval":{"by":"admin"}"#)
    #expect(node.send(.applyModule, SingleNode.module("m", job: "g"), principal: "bob").isSuccess)
    var job = Job(name: "f", command: "pay")
    let requests: [(CommandKind, any WireMessage)] = [
      (.createJob, CreateJobRequest(job: job)), (.applyJobs, ApplyJobsRequest(jobs: [job])),
      (.applyModule, SingleNode.module("other", job: "f")),
      (.enableModule, EnableModuleRequest(module: "early")),
    ]
    for (kind, request) in requests {
      let outcome = node.apply([Command(kind, request, by: "bob")])[0]
      #expect(outcome.reason == .permissionDenied, "\(kind)")
    }
    job.approval = Approval(by: .admin)
    #expect(node.send(.createJob, CreateJobRequest(job: job), principal: "bob").isSuccess)
  }

  @Test mutating func onlyThoseWhoSeeRunsLearnTheAddressesOfOthers() {
    node.grant("wanda", .worker)
    let (user, address) = ("user:company/u1", "pat@example.org")
    var (access, output) = (node.machine.access, ApplyOutput())
    access.identities.insert(
      IdentityRecord(
        id: RecordID(1), name: user, displayName: address, groups: [], signInTime: .epoch), &output)
    let shown = ["oli", "desk", user, "wanda", "nobody"].flatMap {
      access.shownNames(of: [user], to: $0)
    }
    #expect(shown == [address, address, address, user, user])
  }

  @Test mutating func clearingNotSelfKeepsTheApprovalRule() {
    node.singleTryJobs("pay") { $0.approval = Approval(notSelf: true) }
    for name in ["pay", "deploy"] { node.edit(name, "approval.not_self") { _ in } }
    #expect(
      ["pay", "deploy"].map { node.shownJob($0)?.approval } == [Approval(by: .operator), nil])
  }

  @Test(arguments: ["config", "target"])
  mutating func settingOfAModulesJobNeedsTheModule(field: String) {
    node.grant("mo", .operator, Binding(modules: ["ours"]))
    let job = Job(name: "ours", config: Self.value, target: Target(mode: .all))
    let reasons = ["oli", "mo"].map {
      node.send(.updateJob, UpdateJobRequest(job: job, updateMask: [field]), principal: $0).reason
    }
    #expect(reasons == [.permissionDenied, nil])
  }
}
