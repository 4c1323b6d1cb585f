import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Each test starts with the worker `gate`, which serves the hosts `web1` and `web2`.
@Suite struct AddedHostTests {
  static let features =
    WorkerFeature.allCases.map(\.rawValue) + ["launcher:ssh", "ssh/stop-anywhere"]

  var node = SingleNode()
  var gate = RecordID.none

  init() throws {
    let value = SealedValue(key: KeyID(1), box: Bytes(repeating: 1, count: 40)).encoded()
    node.send(
      .createSecret, CreateSecretRequest(secret: Secret(name: "key", value: value)))
    gate = server("gate")
    for name in ["web1", "web2"] {
      add(name)
      node.complete(try node.startPart())
    }
  }

  @discardableResult
  mutating func server(
    _ host: String, features: [String] = AddedHostTests.features, by principal: String = "ann"
  ) -> RecordID {
    node.worker(on: host, by: principal) {
      $0.capabilities = Capabilities(features: features, users: ["*"])
    }
  }

  @discardableResult
  mutating func add(_ name: String, _ change: (inout AddHostRequest) -> Void = { _ in })
    -> CommandOutcome
  {
    var request = AddHostRequest(host: name, labels: [Label("role", "web")], replace: true)
    request.connection = HostConnection(
      launcher: "ssh", options: [Label("user", "deploy")], secret: "key")
    change(&request)
    return node.send(.addHost, request)
  }

  @discardableResult
  mutating func run(
    on selector: String = "host = web1", _ change: (inout Job) -> Void = { _ in }
  ) throws -> RecordID {
    _ = node.job("a") {
      ($0.handler, $0.command, $0.placement) = ("", "id", Placement(required: selector))
      change(&$0)
    }
    return try node.newExecution("a")
  }

  func place(_ grant: Grant) -> String {
    node.machine.liveExecution(grant.execution)?.workerHost ?? ""
  }

  mutating func places() throws -> [String] {
    try node.settleFlows()
    let grants = node.startAll()
    return grants.map(place).sorted()
  }

  func host(_ name: String) -> Host {
    node.query(.getHost, GetHostRequest(host: name)).message(Host.self) ?? Host()
  }

  mutating func end(
    _ grant: Grant, _ outcome: Attempt.Outcome, reason: String, by session: RecordID
  ) {
    let fail = Fail(
      execution: grant.execution.text, token: grant.token.rawValue, outcome: outcome, reason: reason
    )
    node.send(.fail, FailExecutionRequest(session: session.text, fail: fail))
  }

  mutating func secrets(of grant: Grant, by session: RecordID) -> [String]? {
    let request = ResolveSecretsRequest(
      session: session.text, execution: grant.execution.text, token: grant.token.rawValue)
    return node.send(.resolveSecrets, request).message(ResolveSecretsResponse.self)?.values.map(
      \.name)
  }

  @Test(arguments: [
    ("", "gate"), ("role != db", "gate"), ("NOT host = db1", "gate"),
    ("role = web OR role != db", "gate"),
    ("role = web", "web1 web2"), ("role = web AND host != web1", "web2"),
    ("host = gate OR host = web1", "gate web1"),
  ])
  mutating func withoutSSHHostsOnlyAPositiveSelectorReachesAnAddedHost(
    selector: String, hosts: String
  ) throws {
    try run(on: selector) { ($0.sshHosts, $0.target) = (false, Target(mode: .all)) }
    #expect(try places().joined(separator: " ") == hosts)
  }

  @Test mutating func leaseCarriesTheConnectionAndSurvivesARestart() throws {
    try run { $0.user = "deploy" }
    let grant = try node.startPart()
    let launch = try #require(try node.flowLease(grant).launch)
    #expect(launch.launcher == "ssh" && launch.user.isEmpty)
    #expect(
      ["host", "user", "key"].map(launch.launcherOptions.value(of:)) == [
        "web1", "deploy", AddedHost.keyVariable,
      ])
    #expect(launch.environment.value(of: Lease.hostVariable) == "web1")
    #expect(secrets(of: grant, by: gate) == ["key"])
    #expect(host("web1").running == 1)
    let loaded = try node.reloaded()
    #expect(loaded.liveExecution(grant.execution)?.workerHost == "web1")
    #expect(loaded.hosts.added.memoryLines == node.machine.hosts.added.memoryLines)
    node.complete(grant)
    #expect(node.executionIDs(where: "host = web1 AND job = a") == [grant.execution.text])
  }

  @Test mutating func jobCannotAskForTheKeyOfItsHost() throws {
    try run { $0.secrets = [SecretReference(name: "key")] }
    let grant = try node.startPart()
    #expect(secrets(of: grant, by: gate) == nil)
  }

  @Test(arguments: ["unused", "dry run", "used by a job", "shared on purpose"])
  mutating func keyIsTakenFromJobsUnlessThatWouldBreakOne(situation: String) throws {
    if situation != "shared on purpose" { for name in ["web1", "web2"] { node.forget(name) } }
    node.send(
      .updateSecret, UpdateSecretRequest(secret: Secret(name: "key"), updateMask: ["no_jobs"]))
    if situation == "used by a job" { try run { $0.secrets = [SecretReference(name: "key")] } }
    let added = add("web3") { $0.validateOnly = situation == "dry run" }
    #expect(added.message(AddHostResponse.self)?.warnings.count == 1)
    let refusal = try node.reloaded().refusal(ofSecret: "key", module: "", isJob: true)
    #expect((refusal != nil) == (situation == "unused"))
  }

  @Test mutating func fleetRunFailsOnAHostThatCannotRunTheJob() throws {
    add("web1") { $0.connection?.options = [Label("user", "other")] }
    node.complete(try node.startPart())
    let id = try run(on: "role = web") { ($0.user, $0.target) = ("deploy", Target(mode: .all)) }
    let grant = try node.startPart()
    #expect(place(grant) == "web2")
    node.complete(grant)
    node.tick(after: .seconds(6))
    try node.settleFlows()
    let ended = node.query(.getExecution, GetExecutionRequest(execution: id.text)).message(
      Execution.self)
    #expect(ended?.state == .failed && ended?.failedPart?.endReason == "HOST_UNSUITABLE")
  }

  @Test mutating func jointLogNamesTheHostsInsteadOfTheirWorker() throws {
    let id = try run(on: "role = web") { $0.target = Target(mode: .all) }
    try node.settleFlows()
    for grant in node.startAll() {
      let data = LogLines(lines: [LogLine(stream: .stdout, text: place(grant))]).encoded()
      var chunk = LogChunk(execution: grant.execution.text, data: data, token: grant.token.rawValue)
      chunk.uncompressedBytes = UInt32(data.count)
      node.send(.appendLogs, AppendLogsRequest(chunk: chunk), session: gate)
    }
    let page = node.query(
      .listLogs, ListLogsRequest(execution: id.text, pageSize: 100, parts: true))
    let lines = page.message(ListLogsResponse.self)?.lines.map { "\($0.source):\($0.text)" }
    #expect(lines?.sorted() == ["web1:web1", "web2:web2"])
  }

  @Test mutating func scheduledRunOnAnAddedHostHasARunKey() throws {
    _ = node.job("a") {
      ($0.handler, $0.command, $0.placement) = ("", "id", Placement(required: "host = web1"))
      $0.schedule = "* * * * *"
    }
    node.fireSchedule()
    let grant = try node.startPart()
    #expect(try node.flowLease(grant).launch?.idempotencyKey.count == 32)
  }

  @Test(arguments: ["team", "ann"])
  mutating func onlyAnUnrestrictedWorkerReplacesAConnection(principal: String) {
    node.send(
      .enableAccess, EnableAccessRequest(principal: "ann", secretHash: SingleNode.hash("ann")))
    node.grant("team", .worker, Binding(queues: ["host-tests"]))
    let session = node.worker(on: "web1", by: principal) {
      $0.queues = ["host-tests"]
      $0.capabilities?.bootId = "boot"
    }
    #expect(session != .none && (host("web1").connection == nil) == (principal == "ann"))
  }

  @Test(arguments: [
    "only commands", "sandbox", "workspace", "user 'root'", "own launcher", "modules",
  ])
  mutating func unsuitableJobWaitsWithTheReason(reason: String) throws {
    if reason == "modules" {
      node.send(.updateSecret, UpdateSecretRequest(secret: Secret(name: "key", modules: ["ops"])))
    }
    let id = try run {
      if reason == "only commands" { ($0.handler, $0.command) = ("run", "") }
      if reason == "sandbox" { $0.isolation = .sandbox }
      if reason == "user 'root'" { $0.user = "root" }
      if reason == "own launcher" { $0.launcher = "ssh" }
      $0.workspace = reason == "workspace"
    }
    #expect(try places().isEmpty)
    let detail = node.machine.liveExecution(id)?.waiting?.detail ?? ""
    #expect(detail.contains("host 'web1'") && detail.contains(reason))
  }

  @Test mutating func stepsStayOnTheHostOfTheFirst() throws {
    node.stepJob("f", ["a", "b", "c", "d", "e", "f"]) {
      $0.placement = Placement(required: "role = web")
    }
    let id = try node.newExecution("f")
    var seen: Set<String> = []
    for _ in 0..<7 {
      for (_, grant) in try node.startParts() {
        seen.insert(place(grant))
        node.complete(grant)
      }
    }
    #expect(seen == ["web1"] || seen == ["web2"])
    #expect(node.finished(id)?.state == .completed)
  }

  @Test mutating func onlyCurrentSelectedAndUnrestrictedWorkersServeAHost() throws {
    node.disconnect(gate)
    node.send(
      .enableAccess, EnableAccessRequest(principal: "ann", secretHash: SingleNode.hash("ann")))
    node.grant("team", .worker, Binding(queues: ["host-tests"]))
    add("web1") { $0.connection?.workerSelector = "host != dmz" }
    server("dmz")
    server("old", features: ["commands", "launch", "secrets", "launcher:ssh"])
    node.worker(on: "team", by: "team") {
      ($0.queues, $0.capabilities) = (["host-tests"], Capabilities(features: Self.features))
    }
    #expect(node.machine.allSessions.count == 3)
    #expect(try places().isEmpty)
    #expect(host("web1").awayReason == .noWorker)
    server("new")
    #expect(try places() == ["web1"])
    node.grant("bob", .operator)
    #expect(
      node.send(.forgetHost, ForgetHostRequest(host: "web2"), principal: "bob").reason
        == .permissionDenied)
  }

  @Test mutating func fleetRunWaitsForHostsThatHaveNoWorker() throws {
    node.disconnect(gate)
    try run(on: "role = web") { $0.target = Target(mode: .all) }
    #expect(try places().isEmpty)
    server("other")
    #expect(try places() == ["web1", "web2"])
  }

  @Test mutating func resultOfAReplacedTestIsIgnored() throws {
    add("web3")
    let stale = try node.startPart()
    add("web3") { $0.connection?.options = [] }
    node.complete(stale)
    #expect(host("web3").awayReason == .unreachable)
    node.forget("web3")
    #expect(node.machine.counts.waiting == 0)
  }

  @Test mutating func runningAttemptKeepsWhatItsStopNeeds() throws {
    try run()
    let grant = try node.startPart()
    #expect(node.forget("web1").hostRule == .hostHasAttempts)
    let moved = add("web1") { $0.connection?.options.append(Label("port", "2")) }
    #expect(moved.hostRule == .destinationInUse)
    #expect(node.send(.deleteSecret, DeleteSecretRequest(secret: "key")).hostRule == .keyInUse)
    node.fail(grant)
    #expect(node.forget("web1").failure == nil)
    node.tick(after: .seconds(5))
    #expect(try places().isEmpty)
  }

  @Test mutating func workWaitsForTheTestOfANewAddress() throws {
    add("web1") { $0.connection?.options.append(Label("host", "other")) }
    let id = try run()
    #expect(host("web1").state != .online && host("web1").connectionTest?.endTime == nil)
    node.complete(try node.startPart())
    #expect(try node.startPart().execution == id)
  }

  @Test(arguments: ["", "held", "same key"])
  mutating func runBetweenStepsKeepsItsMachine(situation: String) throws {
    let key = situation == "same key" ? [Label("host_key", "ssh-ed25519 A")] : []
    add("web1") { $0.connection?.options = key }
    node.complete(try node.startPart())
    node.stepJob("f", ["stop", "start:stop"]) { $0.placement = Placement(required: "host = web1") }
    _ = try node.newExecution("f")
    node.complete(try node.startPart())
    try node.settleFlows()
    if situation == "held" {
      node.send(.drainHost, DrainHostRequest(host: "web1", holdSteps: true))
    }
    let moved = add("web1") { $0.connection?.options = [Label("host", "other")] + key }
    #expect(key.isEmpty ? moved.hostRule == .runInProgress : moved.isSuccess)
  }

  @Test(arguments: [("web1", true), ("web1.example.org", true), ("web2", false)])
  mutating func maintenanceHoldsAJobWithItsOwnSSHHost(address: String, isHeld: Bool) throws {
    add("web1") { $0.connection?.options = [Label("host", "web1.example.org")] }
    node.complete(try node.startPart())
    try run(on: "") { ($0.launcher, $0.launcherOptions) = ("ssh", [Label("host", address)]) }
    let first = try node.startPart()
    let next = try node.newExecution("a")
    #expect(node.machine.waitingRuns(needing: "web1", at: node.clock, for: nil).isEmpty != isHeld)
    let planned = node.machine.readyWork(for: [FreeSession(session: gate, credits: 1)])
    node.send(.drainHost, DrainHostRequest(host: "web1"))
    #expect(host("web1").drained != isHeld)
    node.complete(first)
    node.propose(.grant, GrantCommand(pairs: planned).encoded())
    #expect(host("web1").drained && (node.machine.holder(of: next) == nil) == isHeld)
    guard isHeld else { return }
    #expect(node.machine.readyWork(for: [FreeSession(session: gate, credits: 1)]).isEmpty)
    let detail = node.machine.liveExecution(next)?.waiting?.detail ?? ""
    #expect(detail.contains("host 'web1' is in maintenance"))
    node.send(.resumeHost, ResumeHostRequest(host: "web1"))
    let started = node.startAll().map(\.execution)
    #expect(started.contains(next))
  }

  @Test mutating func drainLetsAFlowWithItsOwnSSHHostFinish() throws {
    node.stepJob("f", ["stop", "start:stop"]) {
      ($0.launcher, $0.launcherOptions) = ("ssh", [Label("host", "web1")])
    }
    _ = try node.newExecution("f")
    node.complete(try node.startPart())
    try node.settleFlows()
    node.send(.drainHost, DrainHostRequest(host: "web1"))
    _ = try node.newExecution("f")
    #expect(!host("web1").drained)
    node.complete(try node.startPart())
    #expect(try places().isEmpty)
    node.tick(after: .seconds(20))
    #expect(host("web1").drained)
  }

  @Test mutating func hostWithItsOwnWorkerDoesNotUseAConnection() throws {
    node.join("db1")
    #expect(add("db1").message(AddHostResponse.self)?.testExecution == "")
    let own = node.join("web1")
    try run()
    #expect(node.dispatch([gate]).isEmpty)
    #expect(try node.startPart().session == own)
    node.forget("web1")
    #expect(host("web1").state == .online && host("web1").connection == nil)
  }

  @Test(arguments: ["web1", "gate"])
  mutating func maintenanceOfTheHostOrOfItsWorkerHoldsWork(name: String) throws {
    node.send(.drainHost, DrainHostRequest(host: name))
    try run()
    #expect(try places().isEmpty)
    node.send(.resumeHost, ResumeHostRequest(host: name))
    node.tick(after: .milliseconds(1))
    if name == "web1" {
      let test = try node.startPart()
      #expect(test.jobName != "a")
      node.complete(test)
    }
    let grant = try node.startPart()
    #expect(grant.jobName == "a" && place(grant) == "web1")
    node.send(.drainHost, DrainHostRequest(host: name))
    #expect(!host(name).drained)
    node.complete(grant)
    #expect(host(name).drained)
  }

  @Test(arguments: [false, true], [false, true])
  mutating func workNeedsTheOnlyWorkerThatReachesItsHost(hasOther: Bool, isFleet: Bool) throws {
    if hasOther { server("other") }
    try run(on: "role = web") { if isFleet { $0.target = Target(mode: .all, wave: 1) } }
    if isFleet { _ = try node.startPart() }
    let runs = node.machine.waitingRuns(needing: "gate", at: node.clock, for: nil)
    #expect(runs.map(\.job) == (hasOther ? [] : ["a"]))
  }

  @Test(arguments: [false, true])
  mutating func drainOfTheOnlyWorkerLetsAFlowFinish(isBetweenSteps: Bool) throws {
    node.stepJob("f", ["stop", "start:stop"]) { $0.placement = Placement(required: "host = web1") }
    _ = try node.newExecution("f")
    let first = try node.startPart()
    if isBetweenSteps { node.complete(first) }
    try node.settleFlows()
    node.send(.drainHost, DrainHostRequest(host: "gate"))
    if !isBetweenSteps { node.complete(first) }
    #expect(!host("gate").drained)
    node.complete(try node.startPart())
    try run()
    #expect(try places().isEmpty)
    node.tick(after: .seconds(20))
    #expect(host("gate").drained)
  }

  private mutating func addBootJob() {
    _ = node.job("a") {
      ($0.handler, $0.command, $0.atBoot) = ("", "id", true)
      $0.placement = Placement(required: "host = web1")
    }
  }

  /// Answers the next periodic test, and returns the hosts of the work that it causes.
  private mutating func report(boot: String) throws -> [String] {
    node.tick(after: .minutes(5))
    node.complete(try node.startPart(), result: "\"\(boot)\"")
    try node.continueReloaded()
    let grants = node.startAll()
    defer { for grant in grants { node.complete(grant) } }
    return grants.map(place)
  }

  @Test mutating func aNewNameOfTheSameMachineIsNotANewBoot() throws {
    addBootJob()
    node.edit("a", "placement") { $0.placement = Placement(required: "host = web1 OR host = www1") }
    #expect(try report(boot: "first 20") == ["web1"])
    add("www1") { $0.connection?.options = [Label("host", "web1")] }
    node.complete(try node.startPart(), result: #""first 21""#)
    #expect(try places() == [])
  }

  @Test mutating func bootJobRunsOnceForEachLaterBoot() throws {
    addBootJob()
    #expect(try report(boot: "first 9000") == [])
    #expect(try report(boot: "second 20") == ["web1"])
    #expect(try report(boot: "second 320") == [])
    // The job is edited after the third boot, but before a test finds that boot.
    node.tick(after: .minutes(2))
    node.send(
      .updateJob, UpdateJobRequest(job: Job(name: "a", command: "w"), updateMask: ["command"]))
    #expect(try report(boot: "third 360") == ["web1"])
    node.send(.drainHost, DrainHostRequest(host: "web1"))
    #expect(try report(boot: "fourth 20") == [])
    node.send(.resumeHost, ResumeHostRequest(host: "web1"))
    #expect(try report(boot: "fourth 320") == ["web1"])
    node.send(.updateJob, UpdateJobRequest(job: Job(name: "a"), updateMask: ["at_boot"]))
    #expect(try report(boot: "fifth 20") == [])
    #expect(node.machine.hosts.added.soonestTest == nil && host("web1").connection != nil)
  }

  @Test(arguments: ["", "first 9000"])
  mutating func bootJobWarnsAboutAHostThatReportsNoBoot(boot: String) throws {
    addBootJob()
    #expect(try report(boot: boot) == [])
    let job = node.query(.getJob, GetJobRequest(job: "a")).message(Job.self)
    #expect(job?.warnings.joined().contains("no boot ID") == boot.isEmpty)
  }

  @Test(arguments: [false, true])
  mutating func resourceLimitsKeepAJobOffAnAddedHost(isLimited: Bool) throws {
    let id = try run { if isLimited { $0.resources = ResourceLimits(memoryBytes: 1 << 30) } }
    #expect(node.startAll().isEmpty == isLimited)
    let reason = node.storedExecution(id.text).waiting?.detail ?? ""
    #expect(reason.contains("cannot enforce resource limits") == isLimited, "\(reason)")
  }

  @Test(arguments: ["", "role = web"])
  mutating func hostFilterFindsOnlyTheJobsThatSelectTheHost(selector: String) throws {
    try run(on: selector)
    let page = node.query(.listJobs, ListJobsRequest(filter: "host = web1"))
    #expect(page.message(ListJobsResponse.self)?.jobs.count == (selector.isEmpty ? 0 : 1))
  }

  @Test mutating func jobWithItsOwnSSHHostNamesItAndWarnsAboutATarget() throws {
    try run(on: "") { ($0.launcher, $0.launcherOptions) = ("ssh", [Label("host", "db1")]) }
    let grant = try node.startPart()
    #expect(try node.flowLease(grant).launch?.environment.value(of: Lease.hostVariable) == "db1")
    let outcome = node.send(.executeJob, ExecuteJobRequest(job: "a", target: Target(mode: .all)))
    #expect(outcome.message(Execution.self)?.warnings.joined().contains("one SSH host") == true)
  }

  @Test mutating func rolloutContinuesOnceAnotherWorkerHasConfirmedTheStop() throws {
    let id = try run(on: "role = web") { $0.target = Target(mode: .all, wave: 1) }
    let first = try node.startPart()
    let (other, unable) = (server("other"), server("unable", features: ["commands", "secrets"]))
    let loss = SessionLostCommand(session: gate, term: node.term, overdue: .seconds(1))
    node.propose(.sessionLost, loss.encoded())
    node.tick(after: .minutes(1))
    #expect(try places().isEmpty)
    #expect(secrets(of: first, by: unable) == nil)
    #expect(secrets(of: first, by: other) == ["key"])
    end(first, .lost, reason: LauncherName.stopConfirmed, by: other)
    for name in ["web1", "web2"] {
      node.tick(after: .minutes(1))
      try node.settleFlows()
      let grants = node.dispatch([other])
      #expect(grants.map(place) == [name])
      for grant in grants { node.complete(grant) }
    }
    try node.settleFlows()
    #expect(node.finished(id)?.state == .completed)
  }
}
