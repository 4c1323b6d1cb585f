import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Workers with the label `only-selected=true`.
@Suite struct OnlySelectedTests {
  private var node = SingleNode()

  @discardableResult
  private mutating func join(_ value: String = "true") -> RecordID {
    let now = node.clock + .hours(1)
    return node.worker(on: "second", ["only-selected": value, "role": "db"]) {
      $0.capabilities?.bootId = "first"
      $0.capabilities?.bootTime = now
    }
  }

  private mutating func define(command: Bool, _ change: (inout Job) -> Void = { _ in }) -> [String]
  {
    let outcome = node.job("a") {
      if command { ($0.handler, $0.command) = ("", "id") }
      change(&$0)
    }
    #expect(outcome.isSuccess)
    return outcome.message(Job.self)?.codedWarnings.map(\.message) ?? []
  }

  private static func namesRemedies(_ text: String) -> Bool {
    text.contains("'--on second'") && text.contains("join-command second --general")
  }

  @Test(arguments: [
    ("", false, false), ("", true, false),
    ("host = second", false, true), ("host = second", true, true),
    ("role = db", false, true), ("role = db", true, true),
    // As for SSH hosts, an exclusion selects the remaining hosts only for a command.
    ("role != web", false, false), ("role != web", true, true),
  ])
  mutating func takesOnlyTheJobsThatSelectIt(selector: String, isCommand: Bool, runs: Bool) throws {
    let session = join()
    let warnings = define(command: isCommand) { $0.placement = Placement(required: selector) }
    #expect(warnings.contains(where: Self.namesRemedies) == !runs)
    let created = node.enqueue("a")
    let id = try #require(created)
    try node.continueReloaded()
    let slot = try #require(node.machine.executions.slot(of: id))
    let index = try #require(node.machine.sessions.index(of: session))
    // Apply checks a grant separately from the leader's matching.
    #expect(Admission.allows(slot, at: index, in: node.machine) == runs)
    #expect(node.placeAll() == (runs ? ["a@second"] : []))
    guard !runs else { return }
    let waiting = try #require(node.machine.liveExecution(id)?.waiting)
    #expect(waiting.reason == .noWorker && Self.namesRemedies(waiting.detail))
    node.join("first")
    #expect(node.placeAll() == ["a@first"])
  }

  @Test(arguments: [true, false])
  mutating func jobsOfTheFirstHostStayThere(isCommand: Bool) {
    node.join("first")
    join()
    #expect(!define(command: isCommand).contains(where: Self.namesRemedies))
    for _ in 0..<4 { _ = node.enqueue("a") }
    _ = node.enqueue("a") { $0.placement = Placement(required: "host = second") }
    #expect(node.placeAll() == Array(repeating: "a@first", count: 4) + ["a@second"])
  }

  @Test(arguments: [true, false], [true, false])
  mutating func runOnAllHostsReachesIt(isCommand: Bool, reachesSSHHosts: Bool) throws {
    join()
    let warnings = define(command: isCommand) {
      $0.target = Target(mode: .all)
      if !reachesSSHHosts { $0.sshHosts = false }
    }
    #expect(!warnings.contains(where: Self.namesRemedies))
    node.join("first")
    let id = node.enqueue("a")
    #expect(try node.runRound() == ["first", "second"])
    #expect(node.flowTop(id).state == .completed && node.flowTop(id).omittedHosts.isEmpty)
  }

  @Test mutating func oneOffCommandOnAllHostsReachesIt() throws {
    node.join("first")
    join()
    var request = RunCommandRequest(command: "id")
    request.target = Target(mode: .all)
    #expect(node.send(.runCommand, request).isSuccess)
    #expect(try node.runRound() == ["first", "second"])
  }

  @Test mutating func bootJobReachesIt() {
    _ = define(command: true) { $0.atBoot = true }
    join()
    #expect(node.placeAll() == ["a@second"])
  }

  @Test(arguments: [true, false])
  mutating func laterStepsFollowTheirRun(onAllHosts: Bool) throws {
    join()
    node.stepJob("f", ["x", "y:x", "z:y always"]) {
      if onAllHosts { $0.target = Target(mode: .all) }
    }
    let id = node.enqueue("f") {
      if !onAllHosts { $0.placement = Placement(required: "role = db") }
    }
    for _ in 0..<3 { #expect(try node.runRound().count == 1) }
    #expect(node.flowTop(id).state == .completed)
  }

  @Test(arguments: [(UInt32(12), "true"), (13, "false")])
  mutating func labelHasNoEffect(version: UInt32, value: String) {
    node = SingleNode(version: version)
    join(value)
    _ = define(command: false)
    _ = node.enqueue("a")
    #expect(node.placeAll() == ["a@second"])
  }
}
