import Messages
import Testing
import Units

@testable import Console
@testable import Control
@testable import Definitions
@testable import StateMachine

/// Every field of a step means the same in a job file, a manifest, `--step` and the console's editor.
@Suite struct StepSurfaceTests {
  private static let text = """
    {"name": "j", "steps": [
      {"name": "a", "command": "x", "on": "role = lb", "timeout": "1m", "retries": 2, "user": "deploy",
       "retryDelay": "30s", "environment": {"A": "two words", "B": ""}, "launcher": "ssh",
       "launcherOptions": {"host": "db1"}, "secrets": [{"name": "s", "environment": "S"}]},
      {"name": "none", "job": "k", "needs": ["a"], "payload": [1], "forEach": "/payload", "parallel": 2,
       "allowFailure": true, "condition": "outputs.a.rows > 0", "spread": true, "shareWorkspace": false,
       "repeatOnChange": false, "inputs": {"n": "item", "rows": "outputs.a.rows"}},
      {"name": "all", "command": "x", "when": "failure", "undoes": "all", "keepBackground": true},
      {"name": "first", "command": "x", "needs": [], "stopOnError": false},
      {"name": "second", "command": "x", "needs": ["none"]},
      {"name": "boot", "command": "x", "needs": ["a"], "expectReboot": true},
      {"name": "b", "command": "x", "when": "failure", "undoes": ["all"]},
      {"name": "c", "command": "x", "when": "failure", "undoes": ["none"]},
      {"name": "d", "command": "x", "when": "always", "undoes": "none"}]}
    """

  private let job: Job

  init() throws { job = try WantedJob(FileObject(file: "j.json", text: Bytes(Self.text.utf8))).job }

  @Test func sampleHasEveryField() {
    let used = Set(job.steps.flatMap { FieldValues(of: $0).keys })
    #expect(used == Set(Control.MessageType(FlowStep.self).leaves.map(\.path)))
  }

  @Test func manifestDefinesTheSameSteps() throws {
    let object = try ManifestObject(
      JSON(parsing: Self.text), "", .handler, StateMachine.newestVersion)
    var read = Job()
    for field in FieldTable.flows { try object.read(field, into: &read) }
    #expect(read.steps == job.steps)
  }

  @Test func exportKeepsEveryField() throws {
    let yaml = try JobSpec.yaml(of: [StoredJobs().spec(of: job)])
    let again = try FileObject.documents(file: "j.yaml", text: yaml).flatMap(JobFile.jobs)
    #expect(again.first?.job.steps == job.steps)
  }

  @Test func textFormKeepsEveryField() throws {
    #expect(try job.steps.map { try FlowStep(parsing: $0.text) } == job.steps)
  }

  @Test func editorShowsEveryField() throws {
    let cards = [StepCard](text: job.steps.map { StepCard($0) }.text)
    #expect(try cards.steps(replacing: []) == job.steps)
  }
}
