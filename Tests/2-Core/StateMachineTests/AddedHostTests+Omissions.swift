import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// A run reaches every known host that its selector matches, or names it.
extension AddedHostTests {
  private func text(_ omitted: [OmittedHosts]) -> String {
    omitted.map { "\($0.reason.protoName ?? ""):\($0.hosts.joined(separator: ","))" }
      .joined(separator: " ")
  }

  /// Adds the hosts `gone`, which left two days ago, and `other`, whose worker serves another queue.
  private mutating func addOddHosts() {
    node.disconnect(install(on: "gone", ["host": "gone"]))
    node.worker(on: "other") {
      $0.queues = ["elsewhere"]
      $0.capabilities?.bootId = "1"
    }
    node.tick(after: .hours(48))
  }

  @Test(
    arguments: [
      (12, "", "gate", "ABSENT:gone SSH_HOST:web1,web2 UNSUITABLE:other"),
      (13, "", "gate web1 web2", "ABSENT:gone UNSUITABLE:other"),
      (12, "host != web2", "gate", "ABSENT:gone SSH_HOST:web1 UNSUITABLE:other"),
      (13, "host != web2", "gate web1", "ABSENT:gone UNSUITABLE:other"),
      (13, "role = web", "web1 web2", ""),
    ] as [(UInt32, String, String, String)])
  mutating func savingThePlanAndTheRunNameTheSameHosts(
    version: UInt32, selector: String, reached: String, omitted: String
  ) throws {
    node.machine.version = version
    addOddHosts()
    let id = try run(on: selector) { $0.target = Target(mode: .all) }
    let preview = PreviewRunRequest(request: EnqueueRequest(job: "a"))
    let part = try #require(node.query(.previewRun, preview).message(RunPlan.self)?.parts.first)
    #expect(text(part.omittedHosts) == omitted)
    #expect(warnings(.hostsOmitted) == part.omittedHosts.map(\.inWords).joined(separator: "\n"))
    try node.settleFlows()
    let grants = node.startAll()
    #expect(grants.map(place).sorted().joined(separator: " ") == reached)
    #expect(text(shown(id).omittedHosts) == omitted)
    for grant in grants { node.complete(grant) }
    try node.settleFlows()
    #expect(shown(id).state == .completed && text(shown(id).omittedHosts) == omitted)
  }

  @Test(arguments: [nil, true, false])
  mutating func exclusionOfAJobOnOneHostFollowsTheKey(sshHosts: Bool?) throws {
    try run(on: "host != gate") { $0.sshHosts = sshHosts }
    #expect(try places().count == (sshHosts == false ? 0 : 1))
    #expect(warnings(.hostsOmitted) == "")
  }

  @Test mutating func jobWithoutASelectorOrATargetStaysWithTheWorkers() throws {
    try run(on: "")
    for _ in 0..<9 { _ = try node.newExecution("a") }
    #expect(try Set(places()) == ["gate"])
  }

  @Test(arguments: [false, true])
  mutating func unnamedHostThatCannotRunTheJobIsOmitted(isFlow: Bool) throws {
    _ = node.job("inner")
    let id = try run(on: "") {
      ($0.target, $0.user) = (Target(mode: .all), isFlow ? "" : "root")
      if isFlow { ($0.command, $0.steps) = ("", [FlowStep(name: "inner")]) }
    }
    try node.settleFlows()
    #expect(shown(id).children == 1 && text(shown(id).omittedHosts) == "UNSUITABLE:web1,web2")
  }

  @Test(arguments: [false, true])
  mutating func namedHostThatCannotRunTheJobFailsWithOrWithoutAWorker(hasWorker: Bool) throws {
    try addAndTest("web2") { $0.connection?.users = ["app"] }
    if hasWorker { install(on: "web1") }
    let id = try run(on: "role = web") { ($0.user, $0.target) = ("app", Target(mode: .all)) }
    #expect(warnings(.hostsDiffer).contains("will fail on host 'web1'"))
    node.complete(try node.startPart())
    node.tick(after: .seconds(6))
    try node.settleFlows()
    #expect(shown(id).failedPart?.path == "web1" && shown(id).state == .failed)
  }

  @Test mutating func groupThatNoHostHasIsNamed() throws {
    try addAndTest("web1") { $0.labels = [Label("group.web", "true")] }
    try run(on: "group.web = true AND NOT group.db = true")
    #expect(
      warnings(.hostsDiffer).contains("'group.db'") && !warnings(.hostsDiffer).contains(".web"))
    let oneOff = runCommand { $0.placement = Placement(required: "NOT group.db = true") }
    #expect(oneOff.message(Execution.self)?.warnings.contains { $0.contains("'group.db'") } == true)
  }

  private mutating func runCommand(_ change: (inout RunCommandRequest) -> Void) -> CommandOutcome {
    var request = RunCommandRequest(command: "id", target: Target(mode: .all))
    change(&request)
    return node.send(.runCommand, request)
  }

  @Test(arguments: [nil, TimeSpan.hours(1)])
  mutating func oneOffCommandFailsOnAnAbsentHostUnlessItsCallerExcusedThat(seenWithin: TimeSpan?)
    throws
  {
    addOddHosts()
    let started = runCommand { $0.target?.seenWithin = seenWithin }.message(Execution.self)
    let id = try #require(started.flatMap { RecordID(text: $0.id) })
    try node.settleFlows()
    let grants = node.startAll()
    #expect(grants.map(place).sorted() == ["gate", "web1", "web2"])
    for grant in grants { node.complete(grant) }
    node.tick(after: .seconds(6))
    try node.settleFlows()
    #expect(shown(id).state == (seenWithin == nil ? .failed : .completed))
    #expect(text(shown(id).omittedHosts).contains("ABSENT:gone") == (seenWithin != nil))
  }

  @Test(arguments: [0, 2027] as [UInt32])
  mutating func oneOffCommandWaitsBrieflyForADeadHost(edition: UInt32) throws {
    node.disconnect(install(on: "dead"))
    let started = runCommand {
      ($0.edition, $0.placement) = (edition, Placement(required: "host = dead"))
    }
    let id = try #require(started.message(Execution.self).flatMap { RecordID(text: $0.id) })
    for _ in 0..<5 {
      try node.settleFlows()
      node.tick(after: .seconds(5))
    }
    #expect(shown(id).state == .failed)
  }

  @Test(arguments: [("host = web1", true), ("host != web1", false), ("host = unknown", false)])
  mutating func oneOffCommandIsRefusedIfNoHostAllowsItsUser(selector: String, isRefused: Bool) {
    let outcome = runCommand { ($0.user, $0.placement) = ("app", Placement(required: selector)) }
    #expect(isRefused ? outcome.hostRule == .userNotAllowed : outcome.isSuccess)
  }
}
