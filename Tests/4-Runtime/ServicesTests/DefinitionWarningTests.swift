import Messages
import Testing
import Units

@testable import Services

/// A job is warned about workspaces and outputs that it cannot use.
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
    return search.warnings(about: job)
  }

  @Test func outputs() throws {
    let rivals = try flow("a -- WRITE", "sub needs=none", "c:a,sub -- x")
    #expect(warnings(rivals).map { $0.message.hasPrefix("steps 'a', 'sub':") } == [true])
    #expect(warnings(rivals) { $0.steps[1].needs = ["a"] } == [])
    #expect(warnings(rivals) { $0.steps[2].needs = ["a"] } == [])
    #expect(warnings(rivals) { $0.steps[2].inputs = [Label("f", "outputs.a.file")] } == [])
  }

  @Test(arguments: [
    (["a -- WRITE", "b needs=none -- WRITE", "c:a,b -- x"], ["inputs"]),
    (["a -- WRITE", "b needs=none -- WRITE", #"c:a,b condition="outputs.a.file = 1" -- x"#], []),
    (["a=writer", "b=writer needs=none", "c:a,b -- x"], []),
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
  }
}
