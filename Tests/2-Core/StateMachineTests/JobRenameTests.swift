import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

extension SingleNode {
  @discardableResult
  fileprivate mutating func rename(
    _ old: String = "a", to new: String = "b", by principal: String = "ann"
  )
    -> CommandOutcome
  {
    send(.renameJob, RenameJobRequest(job: old, newName: new), principal: principal)
  }

  /// Renames `a` to `b`, and returns what prevented that.
  fileprivate mutating func obstacle() -> RenameObstacle? {
    let outcome = rename()
    if case .refused(.rename(let obstacle, _, _)) = outcome { return obstacle }
    #expect(outcome.isSuccess, "\(outcome)")
    return nil
  }

  fileprivate func runs(_ filter: String) -> [String] {
    let list = query(.listExecutions, ListExecutionsRequest(filter: filter))
    return list.message(ListExecutionsResponse.self)?.executions.map { "\($0.job) \($0.id)" } ?? []
  }

  fileprivate mutating func turnAccessOn() {
    send(.enableAccess, EnableAccessRequest(principal: "ann", secretHash: SingleNode.hash("ann")))
  }
}

@Suite struct JobRenameTests {
  private var node = SingleNode.withCommandJob()

  @Test mutating func historyStaysWithTheJobWhenAnotherTakesItsName() throws {
    node.revise("a", "schedule") { $0.schedule = "0 3 * * *" }
    let old = try node.runCommands()
    #expect(node.obstacle() == nil)
    #expect(node.shownJob("a") == nil && node.shownJob("b")?.schedule == "0 3 * * *")
    node.send(.createJob, CreateJobRequest(job: Job(name: "a").running("other")))
    let new = try node.runCommands()
    #expect(node.runs("job = b") == ["b \(old.text)"] && node.runs("job = a") == ["a \(new.text)"])
    #expect(node.runs("job != a") == ["b \(old.text)"])
    #expect(node.storedExecution(old.text).job == "b" && node.commandRun(by: old) == "v1")
    #expect(
      node.revisions(of: "b").first?.changes == [
        FieldChange(field: "name", before: "a", after: "b")
      ])
    #expect(node.rollBack("b", to: 1).message(Job.self)?.name == "b")
    #expect(node.shownJob("a")?.command == "other")
    try node.expectSameAfterRestart()
  }

  @Test mutating func oldNameLeadsToTheNewestOneForThoseWhoSeeTheJob() {
    node.rename()
    node.rename("b", to: "c")
    node.turnAccessOn()
    node.grant("bob", .viewer, Binding(names: ["a"]))
    for (principal, expected) in [("ann", "c"), ("bob", nil)] {
      let outcome = node.query(.getJob, GetJobRequest(job: "a"), by: principal)
      var shown: String?
      if case .failure(let failure) = outcome { shown = failure.metadata.last?.value }
      #expect(outcome.reason == .notFound && shown == expected)
    }
  }

  @Test mutating func runningAndWaitingExecutionsContinue() throws {
    let running = try node.newExecution("a")
    let grants = node.dispatch(node.machine.allSessions.map(\.id))
    let waiting = try node.newExecution("a")
    #expect(node.obstacle() == nil)
    #expect(node.storedExecution(waiting.text).job == "b")
    for grant in grants { node.complete(grant) }
    #expect(try node.drainCommands() == ["v1"])
    #expect([running, waiting].map { node.finished($0)?.state } == [.completed, .completed])
  }

  @Test mutating func dryRunAndInvalidRequestsChangeNothing() {
    _ = node.job("c")
    #expect(node.rename(to: "c").reason == .alreadyExists)
    #expect(node.rename(to: "x/y").reason == .nameInvalid)
    let request = RenameJobRequest(job: "a", newName: "b", validateOnly: true)
    #expect(node.send(.renameJob, request).message(Job.self)?.name == "b")
    #expect(node.shownJob("a")?.version == 1)
  }

  @Test(arguments: [false, true])
  mutating func requeueKeepsTheStepsThatCompletedUnderOldNames(keepsDefinition: Bool) throws {
    node.stepJob("f", ["a job", "pay:a", "ship:pay"])
    let run = try node.runCommands(of: "f", failing: "ship")
    #expect(node.obstacle() == nil)
    #expect(node.rename("f", to: "g").isSuccess)
    node.send(.createJob, CreateJobRequest(job: Job(name: "a").running("other")))
    #expect(node.flowNodes(run).map { $0.execution?.job } == ["g", "b", "g", "g"])
    if keepsDefinition { node.requeueKeeping(run) } else { _ = node.repeatFlow(run) }
    #expect(try node.drainCommands() == ["ship"])
    #expect(node.rollBack("g", to: 1).isSuccess)
    _ = node.enqueue("g")
    #expect(try node.drainCommands() == ["v1", "pay", "ship"])
  }

  @Test mutating func liveFlowPreventsTheRenameUntilItEnds() throws {
    node.stepJob("f", ["first", "a:first job"])
    _ = node.enqueue("f")
    #expect(node.obstacle() == .liveFlow)
    #expect(!node.rename("f", to: "g").isSuccess)
    try node.drainCommands()
    #expect(node.obstacle() == nil)
  }

  @Test mutating func flowDoesNotGainAJobThroughAMissingStep() {
    _ = node.job("b")
    node.stepJob("f", ["b job"])
    node.send(.deleteJob, DeleteJobRequest(job: "b"))
    #expect(node.obstacle() == .step)
  }

  @Test(arguments: [(["a"], false), (["b*"], false), (["a", "b"], true), (["c"], true)])
  mutating func nobodyGainsOrLosesARight(_ names: [String], _ isAllowed: Bool) {
    node.turnAccessOn()
    node.grant("bob", .runner, Binding(names: names))
    #expect(node.obstacle() == (isAllowed ? nil : .binding))
  }

  @Test mutating func renameNeedsTheRightOverEveryFlowThatChanges() {
    node.turnAccessOn()
    node.grant("bob", .operator, Binding(names: ["a", "b"]))
    #expect(node.rename(by: "bob").isSuccess)
    node.stepJob("f", ["b job"])
    #expect(node.rename("b", to: "a", by: "bob").reason == .permissionDenied)
  }

  @Test mutating func recordsOfAnEarlierHolderOfTheNameStayHidden() throws {
    node.turnAccessOn()
    node.grant("bob", .viewer, Binding(queues: ["default"]))
    _ = node.job("b") { $0.queue = "private" }
    let (own, foreign) = (try node.newExecution("a"), try node.newExecution("b"))
    node.cancel(foreign)
    node.send(.deleteJob, DeleteJobRequest(job: "b"))
    #expect(node.obstacle() == nil)
    let visibility = try node.reloaded().visibility(for: "bob")
    #expect(
      visibility.shows(jobNamed: "a", in: own) && !visibility.shows(jobNamed: "b", in: foreign))
  }

  @Test(arguments: [
    ("key = a", false), ("source = b", false), (#"payload.job = "a""#, false),
    (#"key = "a/default""#, false), ("key = a OR key = b", true),
    ("key:* AND key != a", false), ("key = a AND NOT key = b", false),
    ("key != a AND key != b", true),
    ("(key = a AND payload.n = 1) OR key = b", false),
    ("key = a OR key = b AND payload.n = 1", true),
  ])
  mutating func consumerFollowsUnlessItsFilterHasOneName(_ predicate: String, _ follows: Bool)
    throws
  {
    _ = node.createConsumer {
      ($0.job, $0.filter) = ("a", EventFilter(names: ["vm.*"], predicate: predicate))
    }
    #expect(node.obstacle() == (follows ? nil : .consumer))
    #expect(
      try node.reloaded().consumers.resources.all.map(\.definition.message.job) == [
        follows ? "b" : "a"
      ])
  }

  @Test(arguments: [("job = a", false), ("job = b", false), ("queue = default", true)])
  mutating func jobNeitherEntersNorLeavesAFreeze(_ filter: String, _ isAllowed: Bool) {
    #expect(node.send(.freeze, FreezeRequest(filter: filter)).isSuccess)
    #expect(node.obstacle() == (isAllowed ? nil : .freeze))
  }

  @Test mutating func holdPreventsTheRenameUntilItEnds() throws {
    _ = node.enqueue("a")
    let grants = node.dispatch(node.machine.allSessions.map(\.id))
    let grant = try #require(grants.first)
    var fail = Fail(execution: grant.execution.text, token: grant.token.rawValue)
    fail.next = .hold(Hold(scope: .job, span: .seconds(5)))
    node.send(.fail, FailExecutionRequest(fail: fail), session: grant.session)
    #expect(node.obstacle() == .hold)
    node.tick(after: .seconds(6))
    #expect(node.obstacle() == nil)
  }

  @Test mutating func operationThatSelectsTheJobPreventsTheRenameUntilItEnds() throws {
    _ = node.enqueue("a")
    let operation = try node.start(OperationSpec(.cancel, where: "job = a"))
    #expect(node.obstacle() == .operation)
    try node.proceed(operation)
    #expect(node.obstacle() == nil)
  }

  @Test mutating func requeuedChildRunsTheRenamedJob() throws {
    node.send(.createJob, CreateJobRequest(job: Job(name: "p").running("parent")))
    let run = node.enqueue("p") { $0.children = [EnqueueRequest(job: "a")] }
    #expect(try node.drainCommands(failing: "v1") == ["v1"])
    #expect(node.obstacle() == nil)
    node.send(.createJob, CreateJobRequest(job: Job(name: "a").running("other")))
    #expect(node.repeatFlow(run).reason == nil)
    #expect(try node.drainCommands() == ["v1", "parent"])
  }

  @Test mutating func runnerDoesNotSeeTheCommandOfAnEarlierHolderOfTheName() throws {
    var hidden = Job(name: "b").running("secret")
    hidden.queue = "private"
    node.send(.createJob, CreateJobRequest(job: hidden))
    let (own, foreign) = (try node.runCommands(), try node.newExecution("b"))
    node.cancel(foreign)
    node.send(.deleteJob, DeleteJobRequest(job: "b"))
    #expect(node.obstacle() == nil)
    node.turnAccessOn()
    node.grant("bob", .runner)
    let viewer = Binding(principal: "bob", role: .viewer, queues: ["default"])
    node.send(.createBinding, CreateBindingRequest(binding: viewer))
    let commands = [own, foreign].map {
      node.query(.executionDefinition, node.storedExecution($0.text), by: "bob")
        .message(Job.self)?.command ?? ""
    }
    #expect(commands == ["v1", ""])
    #expect(node.commandRun(by: foreign) == "secret")
  }

  @Test(arguments: [
    ("git", "", "", false), ("", "git", "", false), ("git", "app", "", true), ("", "", "i=2", true),
  ])
  mutating func oldNameIsFreeOnlyForAnotherOwnerOrImportedLine(
    _ owner: String, _ applier: String, _ importRecord: String, _ isFree: Bool
  ) {
    var job = Job(name: "a").running("v1")
    node.send(.applyJobs, ApplyJobsRequest(jobs: [job], owner: owner))
    #expect(node.obstacle() == nil)
    job.importRecord = importRecord
    #expect(
      node.send(.applyJobs, ApplyJobsRequest(jobs: [job], owner: applier)).isSuccess == isFree)
  }

  @Test mutating func restoredStepFollowsARenameThatHappenedWhileItWasRemoved() throws {
    node.stepJob("f", ["a job"])
    let run = try node.runCommands(of: "f")
    node.revise("f", "steps") { $0.steps = [FlowStep(name: "s", command: "s")] }
    #expect(node.obstacle() == nil)
    node.send(.createJob, CreateJobRequest(job: Job(name: "a").running("other")))
    node.revise("f", "steps") { $0.steps = [FlowStep(name: "a")] }
    node.requeueKeeping(run)
    #expect(try node.drainCommands() == ["v1"])
    for (version, command) in [(UInt64(1), "v1"), (3, "other")] {
      #expect(node.rollBack("f", to: version).isSuccess)
      _ = node.enqueue("f")
      #expect(try node.drainCommands() == [command])
    }
  }

  @Test mutating func oldPartsOfADeletedJobDoNotRunTheNewHolderOfItsFormerName() throws {
    node.stepJob("f", ["a job"])
    let run = try node.runCommands(of: "f")
    node.revise("f", "steps") { $0.steps = [FlowStep(name: "s", command: "s")] }
    node.send(.createJob, CreateJobRequest(job: Job(name: "p").running("parent")))
    let parent = node.enqueue("p") { $0.children = [EnqueueRequest(job: "a")] }
    try node.drainCommands(failing: "v1")
    #expect(node.obstacle() == nil)
    #expect(node.send(.deleteJob, DeleteJobRequest(job: "b")).isSuccess)
    try node.continueReloaded()
    node.send(.createJob, CreateJobRequest(job: Job(name: "a").running("other")))
    node.requeueKeeping(run)
    _ = node.repeatFlow(parent)
    #expect(try node.drainCommands() == [])
    #expect(!node.rollBack("f", to: 1).isSuccess)
    node.revise("f", "steps") { $0.steps = [FlowStep(name: "a")] }
    _ = node.job("b")
    for (version, job) in [(UInt64(1), "b"), (3, "a")] {
      #expect(node.rollBack("f", to: version).message(Job.self)?.steps.first?.jobName == job)
    }
  }

  @Test mutating func formerNamesOfDeletedJobsAreLimited() throws {
    for _ in 0...StateMachine.maxRenames {
      _ = node.apply([
        Command(.renameJob, RenameJobRequest(job: "a", newName: "b"), by: "ann"),
        Command(.deleteJob, DeleteJobRequest(job: "b"), by: "ann"),
        Command(.createJob, CreateJobRequest(job: Job(name: "a").running("v1")), by: "ann"),
      ])
    }
    #expect(node.records(.formerNames).count == StateMachine.maxRenames)
    try node.expectSameAfterRestart()
  }

  @Test(arguments: [("a", "b"), ("original", "original")])
  mutating func importRecordFollowsUnlessItWasCopied(_ before: String, _ after: String) {
    let records = [before, after].map { "@job=\(JobDefinition.importHash($0)) zone=1" }
    node.revise("a", "import_record") { $0.importRecord = records[0] }
    #expect(node.obstacle() == nil)
    #expect(node.shownJob("b")?.importRecord == records[1])
  }

  @Test(arguments: ["", "m"])
  mutating func restoredStepFollowsItsOwnJobThroughEveryRename(module: String) throws {
    node.send(.applyModule, SingleNode.module("m", job: "declared"))
    #expect(node.stepJob("f", ["a job"]) { $0.module = module }.isSuccess)
    #expect(node.obstacle() == nil)
    node.send(.createJob, CreateJobRequest(job: Job(name: "a").running("other")))
    node.revise("f", "steps") { $0.steps = [FlowStep(name: "a")] }
    let run = try node.runCommands(of: "f")
    node.revise("f", "steps") { $0.steps = [FlowStep(name: "s", command: "s")] }
    #expect(node.rename("b", to: "c").isSuccess)
    #expect(node.obstacle() == nil)
    node.requeueKeeping(run)
    #expect(try node.drainCommands() == ["other"])
    for (version, job) in [(UInt64(1), "c"), (2, "c"), (3, "b")] {
      #expect(node.rollBack("f", to: version).message(Job.self)?.steps.first?.job == job)
    }
  }

  @Test mutating func onlyAnAdminSeparatesANameFromItsApprovalRule() throws {
    node.applyJob(#""handler":"f.sh","approval":{"by":"admin"}"#)
    for number in 0...StateMachine.maxOmitted + 1 {
      node.send(.applyModule, SingleNode.module("m", job: "j\(number)"))
    }
    #expect(["f", "j0"].map { node.machine.hiddenJob(named: $0) != nil } == [true, false])
    node.turnAccessOn()
    node.grant("bob", .operator)
    #expect(node.rename(to: "j1", by: "bob").isSuccess)
    #expect(node.rename("j1", to: "f", by: "bob").reason == .permissionDenied)
    #expect(node.rename("j1", to: "f").message(Job.self)?.command == "v1")
    node.revise("f", "approval") { $0.approval = Approval(by: .admin) }
    #expect(node.rename("f", by: "bob").reason == .permissionDenied)
    try node.expectSameAfterRestart()
  }

  @Test mutating func namesInManifestsDoNotChange() {
    node.applyJob(#""steps":[{"name":"a"}]"#)
    #expect(node.obstacle() == .manifest)
    #expect(node.rename("f") == .refused(.rename(.manifest, job: "f", subject: "m")))
  }

  @Test mutating func listenerThatSelectsTheJobPreventsTheRename() {
    let listener = #"{"event":"execution.failed","handler":"l.sh","filter":"key = a"}"#
    let manifest = #"{"name":"m","capabilities":{"events":{"listeners":[\#(listener)]}}}"#
    #expect(
      node.send(.applyModule, ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true))
        .isSuccess)
    #expect(node.obstacle() == .listener)
  }

  @Test mutating func outdatedFilesNeitherPruneNorDuplicateTheJob() {
    func files(_ names: String...) -> ApplyJobsRequest {
      ApplyJobsRequest(jobs: names.map { Job(name: $0).running("v1") }, prune: true, owner: "git")
    }
    node.send(.applyJobs, files("a"))
    node.turnAccessOn()
    node.grant("ci", .syncer, Binding(owner: "git"))
    node.grant("bob", .operator)
    #expect(node.rename(by: "bob").reason == .permissionDenied)
    let id = node.rename().message(Job.self)?.id
    #expect(
      node.send(.applyJobs, files("a")) == .refused(.rename(.outdatedSet, job: "a", subject: "b")))
    #expect(node.send(.applyJobs, files("b")).isSuccess)
    #expect(node.send(.applyJobs, files("a", "b")).isSuccess)
    #expect(id != nil && node.shownJob("b")?.id == id)
  }

  @Test(arguments: [false, true]) func alertEndsFirstAndASilenceFollows(isSilenced: Bool) {
    var inbox = Inbox()
    #expect(inbox.fail() == [.failed])
    #expect(inbox.node.obstacle() == .alert)
    _ = inbox.succeed()
    inbox.wait(.hours(2))
    if isSilenced { inbox.silence(job: "a") }
    #expect(inbox.node.obstacle() == nil)
    _ = inbox.node.enqueue("b")
    for grant in inbox.node.startAll() { inbox.node.fail(grant) }
    #expect(inbox.wait(.hours(2)) == (isSilenced ? [] : [.failed]))
    #expect(inbox.last?.job == (isSilenced ? "a" : "b"))
  }
}
