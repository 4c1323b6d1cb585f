import Messages
import Testing
import Units

@testable import Services

/// A job is warned about exactly the risky defaults that it relies on, and about keys without effect.
@Suite struct DefinitionWarningTests {
  private static let writesFile = #"echo file=1 >> "$CARILLON_OUTPUT""#
  private static let others = [
    Job(name: "plain", command: "x"), Job(name: "writer", command: writesFile),
    Job(name: "placed", placement: Placement(required: "gpu = true"), command: "x"),
    Job(name: "sub", steps: [FlowStep(name: "writer")], workspace: true),
  ]

  /// Returns a flow on one host, so that only the tests about hosts see those warnings.
  private func flow(_ steps: String..., on hosts: String = "host = a") throws -> Job {
    Job(
      name: "f", placement: Placement(required: hosts),
      steps: try steps.map { try FlowStep(parsing: $0.replacing("WRITE", with: Self.writesFile)) })
  }

  private func warnings(_ job: Job, _ change: (inout Job) -> Void = { _ in }) -> [Warning] {
    var (job, search) = (job, DefinitionWarnings(stored: [:], defined: Self.others))
    change(&job)
    let found = search.warnings(about: job)
    #expect(found.isEmpty || DefinitionWarnings.mayApply(to: job))
    return found
  }

  /// Expects one warning, which the key, the edition and an upgrade each remove.
  private func expectTrap(
    _ key: String, in job: Job, about steps: String, settledBy settle: (inout Job) -> Void,
    sourceLocation: SourceLocation = #_sourceLocation
  ) {
    let found = warnings(job)
    #expect(found.map(\.subjects) == [[key]], sourceLocation: sourceLocation)
    #expect(
      found.allSatisfy {
        $0.code == .riskyDefault && $0.message.hasPrefix(steps) && $0.message.contains(key)
      }, "\(found)", sourceLocation: sourceLocation)
    #expect(warnings(job, settle) == [], sourceLocation: sourceLocation)
    let current = warnings(job) { $0.edition = 2027 }
    #expect(current.count == (key == "strictOutputs" ? 1 : 0), sourceLocation: sourceLocation)
    #expect(!current.contains { $0.code == .riskyDefault }, sourceLocation: sourceLocation)
    let upgraded = warnings(job.upgraded(to: .of2027)) { $0.edition = nil }
    #expect(!upgraded.contains { $0.code == .riskyDefault }, sourceLocation: sourceLocation)
  }

  @Test func workThatMayLeaveTheRunsHost() throws {
    let any = "role = web"
    let items = try flow("a -- ls", "b for-each=/results/a -- gzip", on: any)
    expectTrap("spread", in: items, about: "step 'b':") { $0.steps[1].spread = true }
    expectTrap("spread", in: try flow("a -- x", "plain:a", on: any), about: "step 'plain':") {
      $0.steps[1].spread = true
    }
    let pair = try flow("a -- x", "b:a -- y", on: any)
    expectTrap("mayMove", in: pair, about: "steps 'a', 'b':") { $0.mayMove = false }
    for job in [items, pair] {
      #expect(warnings(job) { $0.workspace = true } == [])
      #expect(warnings(job) { $0.target = Target(mode: .all) } == [])
      #expect(warnings(job) { $0.launcher = "ssh" } == [])
      #expect(warnings(job) { $0.steps[1].on = "role = db" } == [])
      #expect(warnings(job) { $0.placement = Placement(required: #"host = "a""#) } == [])
    }
    #expect(warnings(try flow("a -- x", "placed:a", on: any)) == [])
    #expect(warnings(try flow("b for-each=/payload -- x", on: any)) == [])
  }

  @Test func subFlows() throws {
    var outer = try flow("sub")
    #expect(warnings(outer) == [])
    outer.workspace = true
    expectTrap("shareWorkspace", in: outer, about: "step 'sub':") {
      $0.steps[0].shareWorkspace = false
    }
    expectTrap("retryScope", in: try flow("sub retries=2", "plain retries=2"), about: "step 'sub':")
    { $0.steps[0].retryScope = .commands }
  }

  @Test func outputs() throws {
    let rivals = try flow("a -- WRITE", "sub", "c:a,sub -- x")
    expectTrap("strictOutputs", in: rivals, about: "steps 'a', 'sub':") { $0.strictOutputs = false }
    #expect(warnings(rivals) { $0.steps[1].needs = ["a"] } == [])
    #expect(warnings(rivals) { $0.steps[2].needs = ["a"] } == [])
    #expect(warnings(rivals) { $0.steps[2].inputs = [Label("f", "outputs.a.file")] } == [])
    var hidden = try flow("a -- WRITE", "b:a -- x")
    hidden.payloadSchema = Bytes(#"{"properties":{"file":{"x-variable":true}}}"#.utf8)
    expectTrap("inheritValues", in: hidden, about: "step 'a':") { $0.inheritValues = true }
    #expect(warnings(hidden) { $0.steps[1].needs = [] } == [])
    let stale = try flow("a -- WRITE", "b:a -- x", "c:b -- x", "d when=always undoes=a -- x")
    expectTrap("repeatOnChange", in: stale, about: "step 'b':") { $0.repeatOnChange = true }
    #expect(warnings(stale) { $0.steps[0].command = "x" } == [])
    #expect(warnings(stale) { $0.steps[3].undoes = ["a", "b"] } == [])
  }

  @Test(arguments: [
    (["a -- WRITE", "b -- WRITE", "c:a,b -- x"], ["strictOutputs"]),
    (["a -- WRITE", "b -- WRITE", #"c:a,b condition="outputs.a.file = 1" -- x"#], []),
    (["a=writer", "b=writer", "c:a,b -- x"], []),
    (["a for-each=/payload/l -- WRITE", "b for-each=/outputs/a/files -- x"], ["forEach"]),
    (["a for-each=/payload/l -- WRITE", "b for-each=/outputs/a/file -- x"], []),
    (["a for-each=/payload/l -- ./script", "b for-each=/outputs/a/files -- x"], []),
  ])
  func outputsThatCannotBeUsed(steps: [String], keys: [String]) throws {
    var job = Job(name: "f")
    job.edition = 2027
    job.steps = try steps.map {
      try FlowStep(parsing: $0.replacing("WRITE", with: Self.writesFile))
    }
    #expect(warnings(job).flatMap(\.subjects) == keys)
  }

  @Test func cleanupSteps() throws {
    expectTrap("undoes", in: try flow("a -- x", "b when=failure -- x"), about: "step 'b':") {
      $0.steps[1].undoesAll = true
    }
    let after = try flow("a -- x", "b:a when=failure undoes=none -- x", "c:b -- x")
    expectTrap("cleanupScope", in: after, about: "step 'c':") { $0.cleanupScope = .needs }
    #expect(warnings(after) { $0.steps[2].needs = ["a", "b"] } == [])
    #expect(warnings(after) { $0.steps[0].allowFailure = true } == [])
    #expect(warnings(after) { $0.childPolicy = .continue } == [])
    let early = try flow("a -- x", "b:a when=failure undoes=a -- x", "c:a -- x")
    expectTrap("cleanupScope", in: early, about: "step 'b':") { $0.cleanupScope = .run }
    #expect(warnings(early) { $0.steps[1].needs = [] } == [])
  }

  @Test func scripts() throws {
    expectTrap("stopOnError", in: Job(command: "a\nb"), about: "the command") {
      $0.stopOnError = false
    }
    expectTrap("stopOnError", in: try flow("s -- a\nb"), about: "step 's':") {
      $0.stopOnError = true
    }
    for risky in ["set -u\na", "a # it's\nb", "cat <<E\nx\nE\nb", "a \\'\nb", "a <<< x\nb"] {
      #expect(warnings(Job(command: risky)).count == 1, "\(risky)")
    }
    for safe in [
      "a\n", "# note\n\na\n", "a \\\n b", "a &&\n b |\n c", "set -eu\na\nb", "set -u -o errexit\na",
      "#!/usr/bin/python3\na\nb", "awk '\na\nb'", "psql <<'E'\na;\nb;\nE\n",
    ] {
      #expect(warnings(Job(command: safe)) == [], "\(safe)")
    }
    #expect(warnings(Job(command: "a\nb", shell: "/usr/bin/python3")) == [])
  }

  @Test func successExitCode255IsNoWayToReboot() throws {
    var patch = try flow("patch -- apt-get upgrade", "boot:patch -- reboot", "plain:boot")
    (patch.edition, patch.successExitCodes) = (2027, [255])
    let found = warnings(patch)
    #expect(found.map(\.code) == [.rebootNotExpected] && found.first?.subjects == ["expectReboot"])
    for text in ["steps 'patch', 'boot': 255 ", "in every step", "expectReboot"] {
      #expect(found.first?.message.contains(text) == true, "\(text)")
    }
    #expect(warnings(patch) { $0.steps[1].expectReboot = true }.count == 1)
    #expect(warnings(patch) { ($0.steps[1].expectReboot, $0.successExitCodes) = (true, [1]) } == [])
    #expect(warnings(patch) { $0.launcher = "podman" } == [])
    let direct = warnings(Job(command: "x")) { ($0.launcher, $0.successExitCodes) = ("ssh", [255]) }
    #expect(direct.first?.message.contains("clusterctl host add") == true)
  }

  @Test(arguments: [
    "reboot", "apt-get -y upgrade && sudo -n /sbin/reboot -f", "shutdown -r +1 'for updates'",
    "(sleep 5; systemctl --no-block reboot) >/dev/null 2>&1 &", "reboot >/dev/null 2>&1 # it's due",
    "if [ -e /run/reboot-required ]; then reboot; fi", "# it's due\nsudo \\\n  reboot",
  ])
  func aVisibleRebootMustBeExpected(command: String) {
    let job = Job(command: command, edition: 2027)
    #expect(warnings(job).map(\.code) == [.rebootNotExpected])
    #expect(warnings(job) { $0.expectReboot = true } == [])
    #expect(warnings(job) { $0.retry = RetryPolicy(onLost: .fail) } == [])
    let steps = [FlowStep(name: "a", command: "x"), FlowStep(name: "b", command: command)]
    let flow = Job(steps: steps, edition: 2027)
    #expect(warnings(flow).map { $0.message.prefix(9) } == ["step 'b':"])
    #expect(warnings(flow) { $0.steps[1].expectReboot = true } == [])
  }

  @Test(arguments: [
    "last reboot", "ssh db1 'sync; reboot'", #"echo "a \"; reboot""#, "x # then; reboot",
    "shutdown -c", "systemctl status reboot", "case $1 in\nreboot) x;;\nesac", "./reboot-check",
    "cat <<E\nreboot required\nE",
  ])
  func mentioningARebootIsNoReboot(command: String) {
    #expect(warnings(Job(command: command, edition: 2027)) == [])
  }

  @Test func keysWithoutEffect() throws {
    func idle(_ job: Job, _ change: (inout Job) -> Void = { _ in }) -> [String] {
      var job = job
      job.edition = 2027
      return warnings(job, change).filter { $0.code == .fieldWithoutEffect }.flatMap(\.subjects)
    }
    let keys = Job(handler: "h", stopOnError: true, mayMove: false, cleanupScope: .run)
    #expect(idle(keys) == ["mayMove", "stopOnError", "cleanupScope"])
    let optional = try flow("a -- x", "b:a when=always undoes=a -- x", "c:b -- x")
    #expect(idle(optional) { $0.cleanupScope = .needs } == ["cleanupScope"])
    #expect(
      idle(optional) { ($0.cleanupScope, $0.steps[1].condition) = (.needs, "backfill = true") }
        == [])
    let remote = Job(handler: "h", sshHosts: true, interruptionUsesRetry: false)
    #expect(idle(remote) == ["sshHosts", "interruptionUsesRetry"])
    #expect(idle(remote) { ($0.handler, $0.command) = ("", "x") } == [])
    let shared = try flow("sub share-workspace")
    #expect(idle(shared) == ["shareWorkspace"] && idle(shared) { $0.workspace = true } == [])
    #expect(idle(try flow("plain share-workspace")) { $0.workspace = true } == ["shareWorkspace"])
    #expect(idle(try flow("plain retries=1 retry-scope=flow")) == ["retryScope"])
    #expect(idle(try flow("sub retries=1 retry-scope=flow")) == [])
    #expect(idle(try flow("plain on=a=b spread=false")) == ["spread"])
    var user = try flow("a -- ls $CARILLON_WORKSPACE")
    #expect(idle(user) == ["workspace"])
    user.workspace = true
    #expect(idle(user) == [] && idle(user) { $0.steps[0].on = "a = b" } == ["workspace"])
  }
}
