import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// One machine is one host, with or without a worker, and under each of its names.
extension AddedHostTests {
  @discardableResult
  mutating func install(
    on host: String, _ labels: KeyValuePairs<String, String> = [:], boot: String = "1"
  )
    -> RecordID
  {
    node.worker(on: host, labels) {
      $0.capabilities = Capabilities(features: Self.features, users: ["carillon"])
      $0.capabilities?.bootId = boot
    }
  }

  mutating func addAndTest(_ name: String, _ change: (inout AddHostRequest) -> Void) throws {
    add(name, change)
    node.complete(try node.startPart())
  }

  func shown(_ id: RecordID) -> Execution {
    node.query(.getExecution, GetExecutionRequest(execution: id.text)).message(Execution.self)
      ?? Execution()
  }

  func warnings(_ code: Warning.Code) -> String {
    let job = node.query(.getJob, GetJobRequest(job: "a")).message(Job.self)
    return job?.warningDetails.filter { $0.code == code }.map(\.message).joined(separator: "\n")
      ?? ""
  }

  @Test mutating func hostKeepsItsLabelsWhenItGetsAWorker() throws {
    let own = install(on: "web1")
    try run(on: "role = web") { $0.target = Target(mode: .all) }
    try node.settleFlows()
    let grants = node.startAll()
    #expect(grants.map(place).sorted() == ["web1", "web2"])
    #expect(grants.first { place($0) == "web1" }?.session == own)
    #expect(warnings(.hostsDiffer).contains("as 'carillon' and not as 'deploy'"))
    #expect(host("web1").labels == [Label("role", "web")] && host("web1").definition != nil)
  }

  @Test(arguments: [("web1", "", "deploy"), ("web1", "app", "app"), ("gate", "", "")])
  mutating func hostKeepsItsAccountWhenItGetsAWorker(host: String, user: String, expected: String)
    throws
  {
    node.worker(on: "web1") {
      $0.capabilities = Capabilities(features: Self.features, users: ["root", "deploy", "app"])
      $0.capabilities?.bootId = "1"
    }
    // This entry is newer than the worker, whose jobs must not change their account.
    node.tick(after: .seconds(1))
    node.disconnect(gate)
    install(on: "gate", ["host": "gate"])
    node.tick(after: .seconds(1))
    add("gate") { $0.connection?.options = [Label("user", "carillon")] }
    try run(on: "host = \(host)") { $0.user = user }
    #expect(try node.flowLease(try node.startPart()).launch?.user == expected)
    #expect(warnings(.hostsDiffer).isEmpty)
  }

  @Test(arguments: ["", "named", "alone"])
  mutating func workerOfAnAddedHostServesOthersOnlyIfItHasTo(reason: String) throws {
    let own = install(on: "web1")
    if reason == "named" {
      try addAndTest("web2") { $0.connection?.workerSelector = "host = web1 OR host = gate" }
    }
    try run(on: "host = web2")
    if reason == "alone" {
      #expect(node.dispatch([own]).isEmpty)
      node.disconnect(gate)
    }
    #expect(node.dispatch([own]).isEmpty == reason.isEmpty)
  }

  @Test(arguments: [
    ("role = db AND NOT group.db = true", ""), ("role = db", "web1"),
    ("host = web1 AND NOT group.db = true", "web1"),
  ])
  mutating func leavingAnInventoryAddsNoWorkToAHost(selector: String, reached: String) throws {
    try addAndTest("web1") { $0.labels = [Label("import.left", "true"), Label("role", "db")] }
    try run(on: selector) { $0.target = Target(mode: .all) }
    #expect(try places().joined(separator: " ") == reached)
  }

  @Test(arguments: [(["role", "rack"], true), (["rack"], false)], [true, false])
  mutating func aRunInProgressKeepsTheLabelsThatSelectItsHost(
    change: (keys: [String], isAllowed: Bool), isFleet: Bool
  ) throws {
    node.stepJob("f", ["stop", "start:stop"]) {
      ($0.placement, $0.target) = (
        Placement(required: "role = web"), isFleet ? Target(mode: .all, wave: 1) : nil
      )
    }
    _ = try node.newExecution("f")
    let first = try node.startPart()
    let changed = add(place(first)) { $0.labels = change.keys.map { Label($0, "web") } }
    #expect(change.isAllowed ? changed.isSuccess : changed.hostRule == .labelsInUse)
  }

  @Test(arguments: [("", "gate web2 www1"), ("host != www1", "gate web2"), ("host = web1", "web1")])
  mutating func renamedHostIsOneHostUntilItIsPruned(selector: String, reached: String) throws {
    try addAndTest("www1") { $0.connection?.options = [Label("host", "web1")] }
    try addAndTest("web1") { $0.labels = [Label("import.left", "true")] }
    try run(on: selector) { ($0.edition, $0.target) = (2027, Target(mode: .all)) }
    #expect(try places().joined(separator: " ") == reached)
  }

  @Test(arguments: [false, true])
  mutating func changedLabelsReachThePresentAndTheDepartedWorker(isAway: Bool) throws {
    let own = install(on: "web1", ["rack": "own"])
    if isAway { node.disconnect(own) }
    add("web1") { $0.labels = [Label("role", "db"), Label("rack", "entry")] }
    try node.continueReloaded()
    #expect(node.listedHosts(where: "labels.role = db AND labels.rack = own").count == 1)
    let id = try run(on: "role = db") { $0.target = Target(mode: .all) }
    try node.settleFlows()
    #expect(shown(id).children == 1)
    #expect(node.forget("web1").message(ForgetHostResponse.self)?.warnings.count == 1)
    #expect(host("web1").labels == [Label("rack", "own")])
  }

  @Test mutating func upgradeUnitesExistingMachines() throws {
    node = SingleNode(version: 11)
    gate = server("gate")
    for name in ["web1", "db1", "db1-app"] {
      try addAndTest(name) {
        $0.connection = HostConnection(
          launcher: "ssh", options: [Label("host", "\(name.prefix(3)).net")])
      }
    }
    install(on: "web1")
    node.send(.drainHost, DrainHostRequest(host: "db1"))
    #expect(host("web1").labels.isEmpty && host("db1-app").maintenance == nil)
    node.propose(.raiseVersion, RaiseVersionCommand(12).encoded())
    try node.continueReloaded()
    #expect(host("web1").labels == [Label("role", "web")] && host("db1-app").maintenance != nil)
  }

  @Test(
    arguments: [
      ("web1", "", "web1", true), ("web1", "22", "web1", true), ("web1", "", "alias", true),
      ("web1", "2222", "web1", false), ("web2", "", "web1", false), ("gate", "", "gate", true),
    ])
  mutating func namesOfOneMachineShareItsMaintenance(
    address: String, port: String, drained: String, isShared: Bool
  ) throws {
    server("other")
    try addAndTest("alias") {
      $0.connection?.options = [Label("host", address), Label("port", port)]
    }
    let other = drained == "alias" ? address : "alias"
    try run(on: "host = \(other)")
    let first = try node.startPart()
    node.send(.drainHost, DrainHostRequest(host: drained))
    #expect(host(drained).aliases == (isShared ? [other] : []))
    guard isShared else { return #expect(host(other).maintenance == nil) }
    #expect(!host(drained).drained && host(drained).work.map(\.execution) == [first.execution.text])
    node.complete(first)
    let next = try node.newExecution("a")
    #expect(try places().isEmpty && host(drained).drained)
    node.send(.resumeHost, ResumeHostRequest(host: drained))
    node.tick(after: .milliseconds(1))
    for test in node.startAll() { node.complete(test) }
    #expect(try node.startPart().execution == next)
  }

  @Test mutating func newNameJoinsTheMaintenanceOfItsMachine() throws {
    node.send(.drainHost, DrainHostRequest(host: "web1", note: "disk"))
    try addAndTest("alias") { $0.connection?.options = [Label("host", "web1")] }
    try run(on: "host = alias")
    #expect(try places().isEmpty && host("alias").maintenance?.note == "disk")
  }

  @Test(arguments: [("ssh-ed25519 AAAA", true), ("?", false), ("", false), ("a b c", false)])
  mutating func testRecordsTheKeyWithWhichAnAttemptIsStopped(reported: String, isKey: Bool) throws {
    func key(in grant: Grant) throws -> String? {
      try node.flowLease(grant).launch?.environment.value(of: AddedHost.hostKeyVariable)
    }
    add("web1")
    let test = try node.startPart()
    #expect(try key(in: test) == "?")
    node.complete(test, result: "\"boot 5 \(reported)\"")
    try run()
    let grant = try node.startPart()
    let expected = isKey ? reported : ""
    #expect(try key(in: grant) == expected && host("web1").connectionTest?.hostKey == expected)
    // A later test may reach another machine, on which this attempt has never run.
    add("web1")
    node.complete(try node.startPart(), result: "\"boot 5 ssh-ed25519 BBBB\"")
    let other = server("other")
    node.propose(
      .sessionLost, SessionLostCommand(session: gate, term: node.term, overdue: .hours(1)).encoded()
    )
    try node.continueReloaded()
    let order = node.machine.stopOrders(for: other, at: node.clock).first
    #expect(order?.lease?.launch?.environment.value(of: AddedHost.hostKeyVariable) == expected)
  }

  @Test(
    arguments: [
      ("", ["app"], "root"), ("root", [], "root"), ("app", ["app"], "app"), ("app", ["*"], "app"),
      ("deploy", ["deploy"], ""), ("app", ["other"], nil), ("deploy", [], nil),
    ] as [(String, [String], String?)], [false, true])
  mutating func userSelectsAnAllowedAccount(row: (String, [String], String?), isStep: Bool) throws {
    let (user, allowed, become) = row
    try addAndTest("web1") {
      $0.connection?.options.append(Label("become", "root"))
      $0.connection?.users = allowed
    }
    try run {
      guard isStep else {
        $0.user = user
        return
      }
      ($0.command, $0.steps) = ("", [FlowStep(name: "s", command: "id", user: user)])
    }
    try node.settleFlows()
    let launch = try node.startAll().first.flatMap { try node.flowLease($0).launch }
    #expect(launch?.launcherOptions.value(of: "become") == become && launch?.user ?? "" == "")
  }

  @Test(arguments: ["-u", "a b", "$(id)", ""])
  mutating func accountNamesAreChecked(user: String) {
    #expect(add("web1") { $0.connection?.users = [user] }.failure != nil)
  }

  @Test mutating func onlySSHCanSwitchAccounts() {
    let added = add("box") { $0.connection = HostConnection(launcher: "podman", users: ["app"]) }
    #expect(added.hostRule == .usersWithoutSSH)
  }

  @Test(
    arguments: [
      (12, .unspecified, "OUT_OF_RETRIES"), (12, .repeat, nil), (13, .repeat, nil),
      (13, .unspecified, "ATTEMPT_LOST"),
      (13, .fail, "ATTEMPT_LOST"),
    ] as [(UInt32, RetryPolicy.OnLost, String?)])
  mutating func onLostDecidesAboutAnInterruptedLauncher(
    version: UInt32, onLost: RetryPolicy.OnLost, reason: String?
  ) throws {
    node.machine.version = version
    let id = try run { $0.retry = RetryPolicy(onLost: onLost) }
    end(try node.startPart(), .lost, reason: "INTERRUPTED", by: gate)
    #expect(node.finished(id)?.reason == reason)
  }

  @Test(arguments: [(137, "NOT_TO_BE_RETRIED"), (143, nil)] as [(Int32, String?)])
  mutating func finalExitCodeEndsAnInterruptedLaunch(code: Int32, reason: String?) throws {
    let podman = server("box", features: Self.features + ["launcher:podman"])
    let id = try run(on: "host = box") {
      $0.launcher = "podman"
      ($0.edition, $0.retry) = (2027, RetryPolicy(retries: 3, finalExitCodes: [137]))
    }
    let grant = try node.startPart()
    var fail = Fail(execution: grant.execution.text, token: grant.token.rawValue, outcome: .lost)
    (fail.reason, fail.exitCode) = ("INTERRUPTED", code)
    node.send(.fail, FailExecutionRequest(session: podman.text, fail: fail))
    #expect(node.finished(id)?.reason == reason)
  }
}
