import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Jobs keep their versions, and can go back to one.
@Suite struct JobVersionTests {
  private func history(_ node: SingleNode, of job: String = "a") -> [String] {
    node.revisions(of: job).reversed().map { revision in
      "\(revision.version) \(revision.author) \(revision.action)"
        + revision.changes.map { "; \($0.field): \($0.before) > \($0.after)" }.joined()
    }
  }

  @Test func everyChangeIsRecordedWithItsAuthor() throws {
    var node = SingleNode.withCommandJob()
    node.revise("a", "command", "schedule", by: "bob") {
      ($0.command, $0.schedule) = ("v2", "@daily")
    }
    node.send(.disableJob, DisableJobRequest(job: "a"), principal: "cat")
    node.send(.deleteSchedule, DeleteScheduleRequest(schedule: "a/default"), principal: "dan")
    node.revise("a", "environment", "retry.retries") {
      ($0.environment, $0.retry) = ([Label("myVar", "1")], RetryPolicy(retries: 2))
    }
    #expect(
      history(node) == [
        "1 ann created", "2 bob updated; command: v1 > v2; schedule:  > @daily",
        "3 cat disabled; enabled: true > false", "4 dan schedule changed; schedule: @daily > ",
        "5 ann updated; retry.retries: 0 > 2; environment.myVar:  > 1",
      ])
    var (request, numbers) = (ListJobVersionsRequest(job: "a", pageSize: 2), [[UInt64]]())
    repeat {
      let page = try #require(
        node.query(.listJobVersions, request).message(ListJobVersionsResponse.self))
      numbers.append(page.versions.map(\.version))
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty
    #expect(numbers == [[5, 4], [3, 2], [1]])
  }

  @Test func deployIsRecordedForDeclaredAndAttachedJobs() {
    var node = SingleNode()
    node.deploy(files: "one", jobs: ["own": "run"])
    _ = node.job("attached") { $0.module = "m" }
    node.deploy(files: "two", jobs: ["own": "run"])
    let change = "bundle: \(SingleNode.bundle("one")) > \(SingleNode.bundle("two"))"
    for job in ["own", "attached"] {
      #expect(history(node, of: job) == ["1 ann created", "2 ann deployed; \(change)"])
    }
  }

  @Test func oldVersionsStayOnlyWhileTheirExecutionsDo() throws {
    var node = SingleNode.withCommandJob()
    node.setCommand("v2")
    let old = try node.runCommands()
    for number in 3...25 { node.setCommand("v\(number)") }
    node.clean()
    #expect(node.revisions().map(\.version) == Array((6...25).reversed()) + [2])
    #expect(node.commandRun(by: old) == "v2")
    #expect(node.rollBack(to: 3) == .refused(.revision(.init(.removed, job: "a", version: 3))))
    #expect(node.rollBack(to: 26) == .refused(.revision(.init(.unknown, job: "a", version: 26))))
    node.deleteEnded(old.text)
    node.clean()
    #expect(node.revisions().map(\.version) == Array((6...25).reversed()))
  }

  @Test(arguments: [false, true])
  func deletedJobKeepsItsVersionsUntilItsExecutionsExpire(hasRun: Bool) throws {
    var node = SingleNode.withCommandJob()
    let id = hasRun ? node.enqueue("a") : nil
    node.send(.deleteJob, DeleteJobRequest(job: "a", liveExecutions: .orphan))
    try node.drainCommands()
    node.send(.createJob, CreateJobRequest(job: Job(name: "a").running("successor")))
    node.clean()
    if let id { #expect(node.commandRun(by: id) == "v1") }
    node.send(.deleteJob, DeleteJobRequest(job: "a"))
    node.tick(after: .hours(24 * 400))
    node.clean()
    #expect(node.revisionRecords == 0)
  }

  @Test func versionFromAnEarlierReleaseIsRecordedWhenItIsReplaced() throws {
    var node = SingleNode.withCommandJob(version: 9)
    node.setCommand("v2")
    let ended = try node.runCommands()
    let waiting = try node.newExecution("a")
    node.setCommand("v3")
    // Version 9 stored no revisions, but a conversion does, so the test removes them.
    for kind in [Keys.Kind.jobRevision, .versionUse, .expiredVersion] {
      for record in node.records(kind) { node.store[record.key] = nil }
    }
    node.machine.jobs[job: try #require(node.machine.jobs.slot(nameOrID: "a"))].hasRevisions = false
    node.raiseVersion(to: 12)
    #expect(history(node) == ["2  updated", "3  updated"])
    node.setCommand("v4", by: "bob")
    #expect(try node.drainCommands() == ["v2"])
    #expect(history(node) == ["2  updated", "3  updated", "4 bob updated; command: v3 > v4"])
    #expect([ended, waiting].map { node.commandRun(by: $0) } == ["v2", "v2"])
    #expect(node.rollBack(to: 3).message(Job.self)?.command == "v3")
  }

  /// A module's job moves to the newest version when it starts, and a requeue brings an old one back.
  @Test(arguments: 1...6 as ClosedRange<UInt64>)
  func everyStoredExecutionShowsWhatItRan(seed: UInt64) throws {
    var (node, random) = (SingleNode.withCommandJob(), SeededGenerator(seed: seed))
    if seed % 2 == 0 {
      node.deploy(files: "one")
      node.revise("a", "module") { $0.module = "m" }
    }
    var ran: [RecordID: String] = [:]
    for step in 0..<150 {
      let stored = ran.keys.sorted()
      let any = stored.isEmpty ? .none : stored[Int(random.below(UInt64(stored.count)))]
      switch random.below(10) {
      case 0...3: node.setCommand("c\(step)")
      case 4: _ = node.enqueue("a")
      case 5:
        for grant in node.dispatch(node.machine.allSessions.map(\.id), credits: 1) {
          ran[grant.execution] = try node.flowLease(grant).launch?.command
          node.complete(grant)
        }
      case 6: #expect(any == .none || node.requeueKeeping(any).isSuccess)
      case 7: if ran.removeValue(forKey: any) != nil { node.deleteEnded(any.text) }
      case 8: try node.continueReloaded()
      default: node.clean()
      }
    }
    node.clean()
    #expect(ran.allSatisfy { node.commandRun(by: $0.key) == $0.value })
    node.send(.deleteJob, DeleteJobRequest(job: "a", liveExecutions: .cancel))
    for _ in 0..<2 {
      node.tick(after: .hours(24 * 400))
      node.clean()
    }
    #expect(node.revisionRecords == 0)
  }

  // MARK: Rollback

  @Test func rollbackRestoresTheDefinitionAndTheScheduleButNotTheState() throws {
    var node = SingleNode.withCommandJob()
    node.revise("a", "schedule", "zone") { ($0.schedule, $0.zone) = ("@daily", "Europe/Berlin") }
    node.revise("a", "handler", "schedule", "priority") { ($0.handler, $0.priority) = ("run", 1) }
    node.send(.disableJob, DisableJobRequest(job: "a"))
    let job = try #require(node.rollBack(to: 2, by: "bob").message(Job.self))
    #expect((job.command, job.handler, job.priority, job.enabled) == ("v1", "", 5, false))
    #expect((job.schedule, job.zone, job.version) == ("@daily", "Europe/Berlin", 5))
    #expect(history(node).last?.hasPrefix("5 bob rolled back to 2; command:  > v1") == true)
    #expect(node.rollBack(to: 2).message(Job.self)?.version == 5)
    try node.expectSameAfterRestart()
  }

  @Test func rollbackKeepsTheFilesOfTheModule() {
    var node = SingleNode()
    node.deploy(files: "one", jobs: ["a": "old.sh"])
    node.deploy(files: "two", jobs: ["a": "new.sh"])
    let job = node.rollBack(to: 1).message(Job.self)
    #expect(job?.handler == "old.sh" && job?.bundle == SingleNode.bundle("two").description)
  }

  @Test func rollbackPassesTheChecksOfAnUpdate() throws {
    var node = SingleNode.withCommandJob()
    node.send(
      .enableAccess, EnableAccessRequest(principal: "ann", secretHash: SingleNode.hash("ann")))
    node.grant("narrow", .operator, Binding(names: ["a"]))
    node.grant("wide", .operator)
    node.setCommand("v2")
    node.revise("a", "description") { $0.description = "text" }
    #expect(node.rollBack(to: 1, by: "narrow").reason == .permissionDenied)
    #expect(node.rollBack(to: 2, by: "narrow").isSuccess)
    #expect(
      node.audited.map { "\($0.method) \($0.subject) \($0.note)" } == ["RollbackJob a version=2"])

    node.revise("a", "approval") { $0.approval = Approval(by: .admin) }
    #expect(node.rollBack(to: 2, by: "wide").reason == .permissionDenied)

    node.send(.createPool, CreatePoolRequest(pool: Pool(name: "p", units: 1)))
    node.revise("a", "pools") { $0.pools = [PoolClaim(pool: "p")] }
    node.revise("a", "pools") { _ in }
    #expect(node.send(.deletePool, DeletePoolRequest(pool: "p")).isSuccess)
    #expect(node.rollBack(to: 6).failure?.violations.first?.field.hasPrefix("job.pools") == true)
  }

  @Test func rollbackDoesNotReachTheSuccessorOfADeletedJob() throws {
    var node = SingleNode.withCommandJob()
    let body = try #require(
      node.query(.jobRollback, RollbackJobRequest(job: "a", version: 1)).message(
        UpdateJobRequest.self))
    node.send(.deleteJob, DeleteJobRequest(job: "a"))
    _ = node.job("a")
    #expect(node.send(.rollbackJob, body).reason == .notFound)
  }

  // MARK: Requeuing with the old definition

  @Test func keptDefinitionRunsButANewApprovalRuleApplies() throws {
    var node = SingleNode.withCommandJob()
    let old = try node.runCommands(failing: "v1")
    node.revise("a", "command", "approval") {
      ($0.command, $0.approval) = ("v2", Approval(by: .operator))
    }
    let item = try #require(
      node.requeueKeeping(old).message(RequeueExecutionsResponse.self)?.items.first)
    #expect(try item.newJobVersion == 1 && node.drainCommands().isEmpty)
    #expect(node.approve(item.requeuedAs) == nil)
    #expect(try node.drainCommands() == ["v1"])
    #expect(node.storedExecution(item.requeuedAs).jobVersion == 1)
    #expect(node.machine.jobs[job: 0].versions.count == 1)
  }

  @Test func keptFlowRunsItsOldSteps() throws {
    var node = SingleNode.withCommandJob()
    node.revise("a", "steps") { $0.steps = [FlowStep(name: "s", command: "old")] }
    let old = try node.runCommands(failing: "old")
    let step = try #require(RecordID(text: node.flowTop(old).failedPart?.execution ?? ""))
    node.revise("a", "steps") { $0.steps = [FlowStep(name: "s", command: "new")] }
    #expect([old, step].map { node.commandRun(by: $0) } == ["", "old"])
    #expect(node.requeueKeeping(old).isSuccess)
    #expect(try node.drainCommands() == ["old"])
  }

  @Test func keptCodeNeedsTheRightToChangeCodeAlsoInAnOperation() throws {
    var node = SingleNode.withCommandJob()
    node.send(
      .enableAccess, EnableAccessRequest(principal: "ann", secretHash: SingleNode.hash("ann")))
    node.grant("narrow", .operator, Binding(names: ["a"]))
    let old = try node.runCommands(failing: "v1")
    node.setCommand("v2")
    #expect(node.requeueKeeping(old, by: "narrow").reason == .permissionDenied)
    let spec = OperationSpec(.requeue) {
      ($0.filter, $0.keepsDefinition) = ("state = FAILED", true)
    }
    #expect(try node.runToEnd(spec, by: "narrow").done == 0)
    #expect(try node.runToEnd(spec).done == 1)
    #expect(try node.drainCommands() == ["v1"])
  }

  @Test func keptDefinitionNeedsItsFiles() throws {
    var node = SingleNode()
    node.deploy(files: "0", jobs: ["a": "run"])
    let (old, session) = (try node.newExecution("a"), node.session())
    node.deploy(files: "1", jobs: ["a": "run"])
    node.complete(try #require(node.dispatch([session]).first))
    #expect(node.storedExecution(old.text).jobVersion == 2)
    node.deploy(files: "2", jobs: ["a": "run"])
    #expect(node.requeueKeeping(old).isSuccess)
    let grant = try #require(node.dispatch([session]).first)
    #expect(grant.bundle == SingleNode.bundle("1"))
    node.complete(grant)
    for number in 3...9 { node.deploy(files: "\(number)", jobs: ["a": "run"]) }
    #expect(
      node.requeueKeeping(old) == .refused(.revision(.init(.bundleRemoved, job: "a", version: 2))))
  }
}
