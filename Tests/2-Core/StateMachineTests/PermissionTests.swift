import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Apply checks roles against the records themselves.
@Suite struct PermissionTests {
  @Test(arguments: CommandKind.allCases)
  func commandNeedsTheRoleThatTheProtoDeclares(kind: CommandKind) {
    guard let method = kind.method else { return }
    #expect(Methods.all.filter { $0.name == method.name }.map(\.role) == [method.role])
    var node = SingleNode.withTwoTeams()
    for role in Access.Role.grantable {
      node.grant(role.name, role, Binding(owner: role == .syncer ? "git" : ""))
      var copy = node
      let outcome = copy.send(kind, Empty(), principal: role.name)
      let isAllowed =
        role.covers(method.role) || role == .runner && kind.admitsRunners
        || role == .approver && [.approveExecution, .refuseExecution].contains(kind)
        || role == .syncer && kind == .recordSync
      #expect((outcome.reason == .permissionDenied) != isAllowed, "\(role)")
    }
    #expect(node.send(kind, Empty(), principal: "anonymous").reason == .permissionDenied)
  }

  /// Commands about a team's job, each of which changes something.
  private func commands(_ team: String, _ node: inout SingleNode) throws -> [(CommandKind, Bytes)] {
    let (live, ended) = (node.enqueue(team) ?? .none, node.enqueue(team) ?? .none)
    node.send(.cancelExecution, CancelExecutionRequest(execution: ended.text))
    let job = try #require(node.finished(ended)).job
    var batch = try EnqueueItemsCommand.Writer(requests: 2, size: 0)
    for name in ["ours", team] { try batch.add(EnqueueRequest(job: name)) }
    let source = RequeueSource(
      execution: ended, job: job, payload: [], contentType: "", priority: 5, root: ended, labels: []
    )
    var new = Job(name: "\(team)-2", module: team, handler: "h", queue: team)
    let create = CreateJobRequest(job: new)
    new.handler = "other"
    let schedule = Schedule(name: "more", job: team, timing: .cron("0 4 * * *"))
    let later = Schedule(name: "default", job: team, timing: .cron("0 5 * * *"))
    let requests: [(CommandKind, any WireMessage)] = [
      (.createJob, create), (.applyJobs, ApplyJobsRequest(jobs: [new])),
      (.updateJob, UpdateJobRequest(job: Job(name: team, priority: 1), updateMask: ["priority"])),
      (.disableJob, DisableJobRequest(job: job.text)), (.enableJob, EnableJobRequest(job: team)),
      (.executeJob, ExecuteJobRequest(job: team)), (.enqueue, EnqueueRequest(job: team)),
      (.enqueueBatch, EnqueueBatchRequest(requests: [EnqueueRequest(job: team)])),
      (.createSchedule, CreateScheduleRequest(schedule: schedule)),
      (.updateSchedule, UpdateScheduleRequest(schedule: later)),
      (.pauseSchedule, PauseScheduleRequest(schedule: team)),
      (.resumeSchedule, ResumeScheduleRequest(schedule: team)),
      (.triggerSchedule, TriggerScheduleRequest(schedule: team)),
      (.deleteSchedule, DeleteScheduleRequest(schedule: "\(team)/default")),
      (.cancelExecution, CancelExecutionRequest(execution: live.text)),
    ]
    return requests.map { ($0, $1.encoded()) } + [
      (.enqueueItems, batch.finished()), (.requeue, RequeueCommand(sources: [source]).encoded()),
      (
        .deleteExecution,
        RetainCommand(executions: [.init(execution: ended, job: job, keys: [])]).encoded()
      ),
      (.deleteJob, DeleteJobRequest(job: team, liveExecutions: .cancel).encoded()),
    ]
  }

  @Test(arguments: SingleNode.narrowings, [false, true])
  func narrowedRoleChangesOnlyItsOwnAndEachChangeIsAudited(narrowing: Binding, seesAll: Bool) throws
  {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .admin, narrowing)
    if seesAll { node.grant("bob", .viewer) }
    for team in ["theirs", "ours"] {
      for (kind, body) in try commands(team, &node) {
        var header = CommandHeader(kind, principal: "bob")
        header.origin = "10.0.0.9"
        let outcome = node.apply([Command(header, body: body)])[0]
        if team == "ours" {
          #expect(outcome.isSuccess, "\(kind): \(outcome)")
          let expected = ["bob", "10.0.0.9", kind.method?.name]
          #expect(node.audited.map { [$0.principal, $0.origin, $0.method] } == [expected])
        } else {
          let isKnown = seesAll || kind == .createJob || kind == .applyJobs
          #expect(outcome.reason == (isKnown ? .permissionDenied : .notFound), "\(kind)")
          #expect(node.output.changes.isEmpty, "\(kind)")
        }
      }
    }
  }

  @Test func nothingIsMovedAcrossTheEdgeOfARole() throws {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, Binding(modules: ["ours"]))
    node.grant("quinn", .operator, Binding(queues: ["ours"]))
    node.grant("ci", .publisher, Binding(names: ["deploy.*"]))
    node.send(.applyJobs, ApplyJobsRequest(jobs: [Job(name: "set", handler: "h")], owner: "git"))
    // The job of a disabled module gives way to a new one of its name.
    node.send(.disableModule, DisableModuleRequest(module: "theirs"))
    let theirs = node.machine.modules.modules[1].id.text
    let usurper = Job(name: "theirs", module: "ours", handler: "h")
    let events = ["deploy.done", "vm.created"].map { EventDraft(name: $0) }
    let move = UpdateJobRequest(job: Job(name: "ours", module: theirs), updateMask: ["module"])
    for command in [
      Command(.updateJob, move, by: "bob"),
      Command(.updateJob, UpdateJobRequest(job: Job(name: "ours", handler: "/bin/sh")), by: "bob"),
      Command(.createJob, CreateJobRequest(job: usurper), by: "bob"),
      Command(.applyJobs, ApplyJobsRequest(jobs: [usurper]), by: "bob"),
      Command(.applyJobs, ApplyJobsRequest(prune: true, owner: "git"), by: "bob"),
      Command(.applyModule, SingleNode.module("ours", job: "theirs"), by: "bob"),
      Command(.applyModule, SingleNode.module("theirs", job: "new"), by: "bob"),
      Command(.pauseQueue, PauseQueueRequest(queue: "ours"), by: "bob"),
      Command(.enqueue, EnqueueRequest(job: "ours", queue: "theirs"), by: "quinn"),
      Command(.pauseQueue, PauseQueueRequest(queue: "theirs"), by: "quinn"),
      Command(.publishEvents, PublishEventsRequest(events: events), by: "ci"),
    ] {
      #expect(node.apply([command])[0].reason == .permissionDenied, "\(command.header.kind)")
      #expect(node.output.changes.isEmpty)
    }
    let outcomes = node.apply([
      Command(.applyModule, SingleNode.module("ours", job: "new"), by: "bob"),
      Command(.pauseQueue, PauseQueueRequest(queue: "ours"), by: "quinn"),
      Command(.publishEvents, PublishEventsRequest(events: [events[0]]), by: "ci"),
    ])
    #expect(outcomes.map(\.reason) == [nil, nil, nil])
  }

  @Test func moduleDoesNotTakeAlongAJobThatWasMovedAway() {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, Binding(modules: ["ours"]))
    node.send(
      .updateJob, UpdateJobRequest(job: Job(name: "ours", module: "theirs"), updateMask: ["module"])
    )
    let outcomes = node.apply([
      Command(.disableModule, DisableModuleRequest(module: "ours"), by: "bob"),
      Command(.applyModule, SingleNode.module("ours", job: "new"), by: "bob"),
    ])
    #expect(outcomes.map(\.reason) == [.permissionDenied, .permissionDenied])
  }

  @Test func abandonedUploadsPushOutOnlyEachOther() {
    var node = SingleNode()
    for number in 0..<StateMachine.maxBundles + 5 {
      let bundle = Bytes("\(number)".utf8)
      #expect(ModuleTests.chunk(&node, bundle, 0).isSuccess)
      if number < 3 { ModuleTests.apply(&node, ModuleTests.manifest("\(number)"), bundle) }
    }
    #expect(node.machine.modules.modules[0].history.count == 2)
    #expect(node.machine.modules.bundles.count == StateMachine.maxBundles)
  }

  @Test func cancellingOnesOwnEndedExecutionSaysThatItHasEnded() {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, Binding(modules: ["ours"]))
    let cancel = Command(
      .cancelExecution, CancelExecutionRequest(execution: node.enqueue("ours")?.text ?? ""),
      by: "bob")
    #expect(node.apply([cancel, cancel]).map(\.reason) == [nil, .executionTerminal])
  }

  @Test func rightsAreThoseAtTheCommandsPlaceAndARefusalIsNotKept() {
    var node = SingleNode.withTwoTeams()
    let request = EnqueueRequest(job: "ours")
    #expect(node.send(.enqueue, request, principal: "bob", key: "1").reason == .permissionDenied)
    node.grant("bob", .operator)
    #expect(node.send(.enqueue, request, principal: "bob", key: "1").isSuccess)
    let enqueue = Command(.enqueue, request, by: "bob")
    let revoke = Command(.revokeToken, RevokeTokenRequest(principal: "bob"), by: "ann")
    #expect(node.apply([enqueue, revoke, enqueue]).map(\.reason) == [nil, nil, .permissionDenied])
  }

  @Test(arguments: SingleNode.narrowings)
  func workerGetsAndReportsOnlyWhatIsItsOwn(narrowing: Binding) throws {
    var node = SingleNode.withTwoTeams()
    node.grant("wanda", .worker, narrowing)
    let hello = Hello(name: "w", capacity: 9, anyHandler: true)
    node.send(.openSession, OpenSessionRequest(hello: hello), principal: "wanda")
    let session = try #require(node.machine.allSessions.first).id
    let (foreign, own) = (node.enqueue("theirs") ?? .none, node.enqueue("ours"))
    let pairs = node.machine.readyWork(for: [FreeSession(session: session, credits: 9)])
    #expect(pairs.map(\.execution) == [own])
    // A grant that was computed before the right was taken away.
    node.propose(
      .grant, GrantCommand(pairs: pairs + [.init(execution: foreign, session: session)]).encoded())
    #expect(node.grants.map(\.execution) == [own])
    let grant = try #require(node.grants.first)
    #expect(node.machine.liveExecution(foreign)?.waiting?.detail.contains("wanda") == true)
    #expect(node.complete(grant) == .refused(.foreignSession), "not even an admin")
    #expect(node.fail(grant) == .refused(.foreignSession))
    for (job, reason) in [("theirs", Reason.permissionDenied), ("ours", nil)] {
      var report = Complete(execution: grant.execution.text, token: grant.token.rawValue)
      report.enqueues = [EnqueueRequest(job: job)]
      let request = CompleteExecutionRequest(session: session.text, complete: report)
      #expect(node.send(.complete, request, principal: "wanda").reason == reason)
    }
    node.send(.deleteBinding, DeleteBindingRequest(binding: "wanda-worker"))
    #expect(node.dispatch([session]).isEmpty)
  }

  @Test func patternsMatchLikeTheirDefinition() {
    func matches(_ pattern: Substring, _ name: Substring) -> Bool {
      guard let first = pattern.first else { return name.isEmpty }
      if first == "*" {
        return (0...name.count).contains { matches(pattern.dropFirst(), name.dropFirst($0)) }
      }
      return name.first == first && matches(pattern.dropFirst(), name.dropFirst())
    }
    var random = SeededGenerator(seed: 19)
    func text(_ letters: [Character]) -> String {
      String((0..<random.below(7)).map { _ in letters[Int(random.below(UInt64(letters.count)))] })
    }
    for _ in 0..<5_000 {
      let (pattern, name) = (text(["a", "b", "*"]), text(["a", "b"]))
      #expect(
        Glob.matches(pattern, name) == matches(pattern[...], name[...]), "\(pattern) \(name)"
      )
    }
  }
}
