import Definitions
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
    (#""steps": [{"undoesAll": true}]"#, "'undoesAll' was removed. Write `undoes: all` instead."),
    (#""isolation": "jail""#, "invalid value: use one of host, sandbox"),
  ])
  func unknownKeySuggestsTheNearest(keys: String, sentence: String) {
    let job = #"{"name": "j", "command": "x", \#(keys)}"#
    let manifest = #"{"name": "m", "capabilities": {"jobs": {"handlers": [\#(job)]}}}"#
    #expect(ManifestCheck(Bytes(manifest.utf8)).refusals.first?.sentence == sentence)
  }
}
