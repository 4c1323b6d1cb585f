import Messages
import StateMachine
import Testing
import Units

@testable import Services

@Suite struct ManifestHintTests {
  @Test(arguments: [
    (#""timout": "1m""#, "unknown key: did you mean timeout?"),
    (#""env": {}"#, "unknown key: did you mean environment?"),
    (#""maxDelay": "1m""#, "unknown key: set it as maxDelay inside the object retry"),
    (#""steps": [{"name": "a", "depends_on": []}]"#, "unknown key: did you mean needs?"),
    (#""notify": {"too": []}"#, "unknown key: did you mean to?"),
    (#""xyzzy": 1"#, "unknown key: the manual lists the valid keys in reference/job-fields.md"),
    (#""isolation": "jail""#, "invalid value: use one of host, sandbox"),
  ])
  func unknownKeySuggestsTheNearest(keys: String, sentence: String) {
    let job = #"{"name": "j", "command": "x", \#(keys)}"#
    let manifest = #"{"name": "m", "capabilities": {"jobs": {"handlers": [\#(job)]}}}"#
    #expect(ManifestCheck(Bytes(manifest.utf8)).refusals.first?.sentence == sentence)
  }

  @Test(arguments: [
    (Job(), true), (Job(edition: 2027), false), (Job(includeParts: true), false),
    (Job(filter: "NOT payload.parent:*"), false),
  ])
  func listenerThatEachHostStartsGetsAWarning(keys: Job, warns: Bool) {
    var job = keys
    (job.handler, job.event) = ("run", "execution.completed")
    var search = DefinitionWarnings(stored: [:], defined: [job])
    #expect(DefinitionWarnings.mayApply(to: job))
    #expect(search.warnings(about: job).map(\.subjects) == (warns ? [["includeParts"]] : []))
  }
}
