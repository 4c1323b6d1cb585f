import Messages
import Testing
import Units

@testable import Services

/// A job is warned about workspaces and outputs that it cannot use, and reboots that it does not expect.
@Suite struct DefinitionWarningTests {
  private static let writesFile = #"echo file=1 >> "$CARILLON_OUTPUT""#
  private static let others = [
    Job(name: "plain", command: "x"), Job(name: "writer", command: writesFile),
    Job(name: "sub", steps: [FlowStep(name: "writer")], workspace: true),
  ]

  private func flow(_ steps: String...) throws -> Job {
    Job(
      name: "f",
      steps: try steps.map { try FlowStep(parsing: $0.replacing("WRITE", with: Self.writesFile)) })
  }

  private func warnings(_ job: Job, _ change: (inout Job) -> Void = { _ in }) -> [Warning] {
    var (job, search) = (job, DefinitionWarnings(stored: [:], defined: Self.others))
    change(&job)
    let found = search.warnings(about: job)
    #expect(found.isEmpty || DefinitionWarnings.mayApply(to: job))
    return found
  }

  @Test func outputs() throws {
    let rivals = try flow("a -- WRITE", "sub", "c:a,sub -- x")
    #expect(warnings(rivals).map { $0.message.hasPrefix("steps 'a', 'sub':") } == [true])
    #expect(warnings(rivals) { $0.steps[1].needs = ["a"] } == [])
    #expect(warnings(rivals) { $0.steps[2].needs = ["a"] } == [])
    #expect(warnings(rivals) { $0.steps[2].inputs = [Label("f", "outputs.a.file")] } == [])
  }

  @Test(arguments: [
    (["a -- WRITE", "b -- WRITE", "c:a,b -- x"], ["inputs"]),
    (["a -- WRITE", "b -- WRITE", #"c:a,b condition="outputs.a.file = 1" -- x"#], []),
    (["a=writer", "b=writer", "c:a,b -- x"], []),
    (["a for-each=/payload/l -- WRITE", "b for-each=/outputs/a/files -- x"], ["forEach"]),
    (["a for-each=/payload/l -- WRITE", "b for-each=/outputs/a/file -- x"], []),
    (["a for-each=/payload/l -- ./script", "b for-each=/outputs/a/files -- x"], []),
  ])
  func outputsThatCannotBeUsed(steps: [String], keys: [String]) throws {
    var job = Job(name: "f")
    job.steps = try steps.map {
      try FlowStep(parsing: $0.replacing("WRITE", with: Self.writesFile))
    }
    #expect(warnings(job).flatMap(\.subjects) == keys)
  }

  @Test func successExitCode255IsNoWayToReboot() throws {
    var patch = try flow("patch -- apt-get upgrade", "boot:patch -- reboot", "plain:boot")
    patch.successExitCodes = [255]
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
    (["a", "b", "c"], false), (["a", "b:a", "c:a"], false), (["a", "b:a", "c needs=none"], false),
    (["a", "b:a", "c"], true), (["a needs=none", "c"], true),
  ])
  func savingAFlowWithNeedsNamesTheStepsThatStartAtOnce(steps: [String], warns: Bool) throws {
    let found = warnings(Job(steps: try steps.map { try FlowStep(parsing: $0 + " -- x") }))
    #expect(found.map(\.code) == (warns ? [.stepsStartAtOnce] : []))
    #expect(found.allSatisfy { $0.message.hasPrefix("steps 'a', 'c': they start at once") })
  }

  @Test func workspacesThatCannotBeUsed() throws {
    func idle(_ job: Job, _ change: (inout Job) -> Void = { _ in }) -> [String] {
      warnings(job, change).filter { $0.code == .fieldWithoutEffect }.flatMap(\.subjects)
    }
    #expect(idle(try flow("sub share-workspace")) { $0.workspace = true } == [])
    #expect(idle(try flow("plain share-workspace")) { $0.workspace = true } == ["shareWorkspace"])
    var user = try flow("a -- ls $CARILLON_WORKSPACE")
    #expect(idle(user) == ["workspace"])
    user.workspace = true
    #expect(idle(user) == [] && idle(user) { $0.steps[0].on = "a = b" } == ["workspace"])
  }
}
