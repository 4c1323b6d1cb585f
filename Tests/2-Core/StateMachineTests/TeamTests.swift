import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// What a team can do by itself, and what happens to its work when its boundary changes.
@Suite struct TeamTests {
  private var node: SingleNode

  init() throws { node = try SingleNode.withTeams() }

  @discardableResult
  private mutating func create(_ job: Job, by principal: String = "a-dev") -> CommandOutcome {
    node.send(.createJob, CreateJobRequest(job: job), principal: principal)
  }

  @discardableResult
  private mutating func update(_ team: Team, _ mask: String...) -> CommandOutcome {
    node.send(.updateTeam, UpdateTeamRequest(team: team, updateMask: mask))
  }

  private mutating func places() throws -> [String] {
    try node.settleFlows()
    let grants = node.startAll()
    defer { for grant in grants { node.complete(grant) } }
    return grants.map { node.host(of: $0) }.sorted()
  }

  @Test mutating func everyWayToDefineAJobGivesItTheTeamsModuleAndQueue() throws {
    try node.must(.createJob, CreateJobRequest(job: Job("one")), by: "a-dev")
    try node.must(.applyJobs, ApplyJobsRequest(jobs: [Job("two")]), by: "a-dev")
    try node.must(.applyJobs, ApplyJobsRequest(jobs: [Job("three")], owner: "team/a"), by: "git")
    try node.must(.createJob, CreateJobRequest(job: Job("four") { $0.module = "a" }))
    try node.must(.applyModule, SingleNode.module("a", job: "five"), by: "a-dev")
    try node.must(.updateJob, UpdateJobRequest(job: Job("one")), by: "a-dev")
    for name in ["one", "two", "three", "four", "five"] {
      #expect(node.shownJob(name).map { [$0.module, $0.queue] } == ["a", "a"], "\(name)")
      _ = node.enqueue(name)
    }
    #expect(try places() == Array(repeating: "a1", count: 5))
  }

  @Test mutating func libraryJobsRunOnlyInTheTeamsOwnPrograms() throws {
    try node.must(
      .createJob, CreateJobRequest(job: Job(name: "mail", handler: "send")), by: "a-dev")
    _ = node.enqueue("mail")
    for (host, principal) in [("other", "b-worker"), ("general", "ann"), ("app", "a-worker")] {
      #expect(try places() == [])
      node.worker(on: host, ["host": host], by: principal) {
        $0.handlers = [HandlerName(name: "send")]
      }
    }
    #expect(try places() == ["app"])
  }

  @Test mutating func runOnAllHostsReachesOnlyTheTeamsOwnAndSharedOnes() throws {
    create(Job("all", on: "role = db") { $0.target = Target(mode: .all) })
    _ = node.enqueue("all")
    #expect(try places() == ["a-db"])
    try node.must(.assignHost, AssignHostRequest(host: "ops-db", owners: HostOwners(shared: true)))
    _ = node.enqueue("all")
    #expect(try places() == ["a-db", "ops-db"])
    #expect(node.machine.hostSharing.sharedHosts == ["ops-db"])
  }

  @Test mutating func waitingRunFollowsTheOwnersOfItsHost() throws {
    create(Job("backup", on: "host = a-db"))
    let id = try node.newExecution("backup")
    let moved = node.send(
      .assignHost, AssignHostRequest(host: "a-db", owners: HostOwners(teams: ["b"])))
    #expect(moved.message(AssignHostResponse.self)?.warnings.first?.contains("'backup'") == true)
    #expect(try places() == [])
    #expect(node.storedExecution(id.text).waiting?.detail.contains("--team a") == true)
    update(Team(name: "a", hosts: ["a1", "a-db"]), "hosts")
    #expect(try places() == ["a-db"])
  }

  @Test mutating func updateDoesNotUndoAConcurrentChange() {
    let changes = [
      Command(
        .assignHost, AssignHostRequest(host: "new", owners: HostOwners(teams: ["a"])), by: "ann"),
      Command(.revokeToken, RevokeTokenRequest(principal: "a-dev"), by: "ann"),
    ]
    for change in changes {
      let read = node.query(.getTeam, GetTeamRequest(team: "a")).message(Team.self) ?? Team()
      node.apply([change])
      let request = UpdateTeamRequest(team: read, expectedVersion: read.version)
      #expect(node.send(.updateTeam, request).reason == .versionMismatch)
    }
  }

  @Test mutating func workerCannotPoseAsAnotherTeamsHost() {
    for host in ["b1", "b-db", "gate", "ops-db"] {
      #expect(node.server(host, by: "a-worker") == .none, "\(host)")
    }
    #expect(node.server("new", by: "a-worker") != .none)
  }

  @Test mutating func queueInUseCannotBeTakenAway() {
    let job = Job("report") { $0.queue = "common" }
    #expect(create(job).teamRule == .notGiven)
    update(Team(name: "a", queues: ["common"]), "queues")
    #expect(create(job).isSuccess)
    #expect(update(Team(name: "a"), "queues").teamRule == .inUse)
  }

  @Test mutating func existingModuleKeepsRunningWhenItBecomesATeam() throws {
    try node.must(.applyModule, SingleNode.module("old", job: "nightly"))
    create(
      Job("remote", on: "host = ops-db") { ($0.module, $0.event) = ("old", "vm.up") }, by: "ann")
    var team = Team(name: "old", hosts: ["gate"])
    #expect(node.send(.createTeam, CreateTeamRequest(team: team)).teamRule == .inUse)
    team.hosts.append("ops-db")
    let made = try node.must(.createTeam, CreateTeamRequest(team: team)).message(Team.self)
    #expect(made?.queues == ["default"] && made?.listens == ["vm.up"])
    _ = node.enqueue("nightly")
    node.emit(["vm.up"])
    #expect(try places() == ["gate", "ops-db"])
  }

  @Test mutating func teamEndsOnlyWithoutJobsAndTakesItsRolesWithIt() throws {
    create(Job("one"))
    #expect(node.send(.deleteTeam, DeleteTeamRequest(team: "a")).teamRule == .hasJobs)
    #expect(node.send(.disableAccess, Empty()).teamRule == .accessNeeded)
    try node.must(.deleteJob, DeleteJobRequest(job: "one"), by: "a-dev")
    try node.must(
      .createSecret, CreateSecretRequest(secret: SingleNode.secret("own", modules: ["a"])))
    #expect(node.send(.deleteTeam, DeleteTeamRequest(team: "a")).teamRule == .hasSecrets)
    try node.must(.deleteSecret, DeleteSecretRequest(secret: "own"))
    try node.must(.deleteTeam, DeleteTeamRequest(team: "a"))
    #expect(["a-dev", "a-worker"].allSatisfy { node.machine.access.rights(of: $0).grants.isEmpty })
    #expect(node.machine.access.teams.hosts.keys.sorted() == ["b-db", "b1"])
    try node.expectSameAfterRestart()
  }

  @Test(arguments: ["default", "execution", "a.b", "A", "", String(repeating: "x", count: 33)])
  mutating func nameMustBeFree(name: String) {
    #expect(node.send(.createTeam, CreateTeamRequest(team: Team(name: name))).teamRule == .badName)
  }

  @Test(arguments: [
    ("a/token", [], true), ("a/token", ["a"], true), ("a/token", ["b"], false),
    ("b/token", [], false),
    ("token", ["a"], false),
  ])
  mutating func teamManagesOnlyItsOwnSecrets(name: String, modules: [String], isAllowed: Bool) {
    let request = CreateSecretRequest(secret: SingleNode.secret(name, modules: modules))
    let made = node.send(.createSecret, request, principal: "a-dev")
    #expect(made.message(Secret.self)?.modules == (isAllowed ? ["a"] : nil))
  }

  @Test mutating func idOfItsOwnPoolIsNotANameThatATeamMayTake() throws {
    let own = CreatePoolRequest(pool: Pool(name: "a.slots", units: 1))
    let id = try #require(node.send(.createPool, own, principal: "a-dev").message(Pool.self)?.id)
    let other = CreatePoolRequest(pool: Pool(name: id, units: 1))
    #expect(node.send(.createPool, other, principal: "a-dev").failure?.code == .permissionDenied)
  }

  @Test func teamCannotPreviewACommandOnTheHostsOfOthers() {
    var command = RunCommandRequest()
    (command.command, command.user) = ("true", "nobody")
    let answer = node.query(.previewRun, PreviewRunRequest(command: command), by: "a-dev")
    #expect(answer.failure?.code == .permissionDenied)
  }

  @Test mutating func pruneDeletesOnlyTheTeamsJobs() throws {
    for team in ["a", "b"] {
      let request = ApplyJobsRequest(jobs: [Job("\(team)-old")], owner: "files")
      try node.must(.applyJobs, request, by: "\(team)-dev")
    }
    try node.must(
      .applyJobs, ApplyJobsRequest(jobs: [Job("a-new")], prune: true, owner: "files"), by: "a-dev")
    #expect(["a-old", "a-new", "b-old"].map { node.shownJob($0) != nil } == [false, true, true])
  }

  @Test(arguments: [
    Job("fine"), Job("taken"), Job("far", on: "host = b-db"), Job("moved") { $0.module = "b" },
    Job("queued") { $0.queue = "b" },
  ])
  mutating func checkOfAPullRequestFailsWheneverTheSyncWould(job: Job) {
    create(Job("taken"), by: "b-dev")
    node.grant("ci", .viewer)
    var request = ApplyJobsRequest(jobs: [job], prune: true, owner: "team/a", validateOnly: true)
    let check = node.send(.applyJobs, request, principal: "ci")
    request.validateOnly = false
    #expect(check.reason == node.send(.applyJobs, request, principal: "git").reason)
    #expect(check.isSuccess == (job.name == "fine"))
  }

  @Test mutating func checkFailsForATeamWithoutASyncer() {
    update(Team(name: "a"), "syncers")
    node.grant("ci", .viewer)
    let request = ApplyJobsRequest(jobs: [Job("fine")], owner: "team/a", validateOnly: true)
    #expect(node.send(.applyJobs, request, principal: "ci").teamRule == .noSyncer)
  }

  @Test mutating func approvalCannotBeEvadedByCreatingTheJobAgain() {
    create(Job("pay") { $0.approval = Approval(notSelf: true) })
    #expect(
      node.send(.deleteJob, DeleteJobRequest(job: "pay"), principal: "a-dev").reason
        == .permissionDenied)
  }

  @Test mutating func operatorCannotHaveTheSyncDeleteAJob() {
    let job = Job("pay") { $0.approval = Approval(notSelf: true) }
    create(job)
    let request = ApplyJobsRequest(jobs: [job], owner: "team/a")
    #expect(node.send(.applyJobs, request, principal: "a-dev").reason == .permissionDenied)
    let record = RecordSyncRequest(team: "a", sync: Team.Sync())
    #expect(node.send(.recordSync, record, principal: "a-dev").reason == .permissionDenied)
    node.grant("other-git", .syncer, Binding(owner: "other"))
    #expect(node.send(.recordSync, record, principal: "other-git").reason == .permissionDenied)
  }

  @Test mutating func channelOfOneTeamIsNotForAnother() throws {
    let channel = NoticeChannel(name: "pager", url: "https://pager.invalid", modules: ["b"])
    try node.must(.createNoticeChannel, CreateNoticeChannelRequest(channel: channel))
    for team in ["a", "b"] {
      let job = Job(team + "-job") { $0.notify = NotifyPolicy(to: ["pager"]) }
      #expect(create(job, by: "\(team)-dev").teamRule == (team == "a" ? .notGiven : nil))
      let read = node.query(
        .getNoticeChannel, GetNoticeChannelRequest(channel: "pager"), by: "\(team)-dev")
      #expect(read.isSuccess == (team == "b"))
    }
  }

  @Test(arguments: [
    (Approval(by: .operator), [], ["a-dev", "peer", "ann"]),
    (Approval(by: .operator), ["lead"], ["lead", "ann"]),
    (Approval(approvers: ["peer"]), [], ["peer"]),
    (Approval(notEditor: true), [], ["peer", "ann"]),
  ])
  mutating func onlyTheNamedPeopleApprove(rule: Approval, approvers: [String], expected: [String])
    throws
  {
    update(
      Team(name: "a", operators: ["a-dev", "peer"], approvers: approvers), "operators", "approvers")
    create(Job("pay") { $0.approval = rule })
    // A description changes nothing that runs.
    node.revise("pay", "description", by: "peer") { $0.description = "pays" }
    let id = try node.newExecution("pay").text
    let able = ["a-dev", "peer", "lead", "b-dev", "ann"].filter {
      var copy = node
      return copy.approve(id, by: $0) == nil
    }
    #expect(able == expected)
  }

  @Test mutating func movingAJobEvadesNeitherItsApproversNorItsBoundary() throws {
    update(Team(name: "b", operators: ["b-dev", "a-dev"]), "operators")
    create(Job("pay") { ($0.module, $0.approval) = ("a", Approval(by: .operator)) })
    let id = try node.newExecution("pay").text
    let moved = Job("pay") { ($0.module, $0.queue) = ("b", "b") }
    let request = UpdateJobRequest(job: moved, updateMask: ["module", "queue"])
    #expect(node.send(.updateJob, request, principal: "a-dev").reason == .permissionDenied)
    #expect(node.approve(id, by: "ann") == nil)
    try node.must(.updateJob, request)
    #expect(node.send(.deleteTeam, DeleteTeamRequest(team: "a")).teamRule == .hasJobs)
  }

  @Test mutating func leaseNamesThePersonButNotAnEventsPublisher() throws {
    create(Job("one") { $0.event = "a.go" })
    node.send(.enqueue, EnqueueRequest(job: "one"), principal: "a-dev")
    node.send(
      .publishEvents, PublishEventsRequest(events: [EventDraft(name: "a.go")]), principal: "a-dev")
    let grants = node.startAll()
    #expect(try grants.map { try node.flowLease($0).startedBy } == ["a-dev", ""])
  }

  @Test mutating func onlyMatchingListenersCountAndEachDroppedOneIsUnhealthy() throws {
    let count = StateMachine.maxListeners + 3
    for number in 0..<count {
      create(
        Job("other\(number)") {
          ($0.event, $0.filter) = ("execution.completed", "payload.job = none")
        })
    }
    create(Job("first"))
    for number in 0..<count {
      create(
        Job("next\(number)") {
          ($0.event, $0.filter) = ("execution.completed", "payload.job = first")
        })
    }
    _ = node.enqueue("first")
    #expect(try places() == ["a1"])
    let started = Set(node.startAll().map(\.jobName))
    let dropped = node.machine.jobs.order.map { node.machine.jobs[job: $0] }.filter {
      !node.machine.notificationState.watches[$0.id].misses.isEmpty
    }
    #expect(started.count == StateMachine.maxListeners)
    #expect(started.union(dropped.map(\.name)) == Set((0..<count).map { "next\($0)" }))
  }

  @Test mutating func auditRecordNeverHoldsALiteralPassword() {
    create(Job("db") { $0.command = "psql password=hunter2" })
    #expect(
      !node.records(.audit).contains {
        String(decoding: $0.value, as: UTF8.self).contains("hunter2")
      })
  }
}
