import ArgumentParser
import Messages
import Testing
import Units

@testable import Control

/// Steps and waves as flags define them.
@Suite struct StepFlagTests {
  @Test(arguments: [
    ("a -- echo {  -- x=1", FlowStep(name: "a", command: "echo {  -- x=1")),
    (
      "a:b when=always allow-failure",
      FlowStep(name: "a", needs: ["b"], when: .always, allowFailure: true)
    ),
    (
      "a=j for-each=/payload/x parallel=4",
      FlowStep(name: "a", job: "j", forEach: "/payload/x", parallel: 4)
    ),
    (
      #"a on="x = \"y z\"" timeout=90s"#,
      FlowStep(name: "a", on: #"x = "y z""#, timeout: .seconds(90))
    ),
    (
      #"a retries=0 {"k": " -- "} -- one\#ntwo"#,
      FlowStep(name: "a", payload: Bytes(#"{"k": " -- "}"#.utf8), command: "one\ntwo", retries: 0)
    ),
    (
      "a spread share-workspace=false undoes=all input.x=item",
      FlowStep(
        name: "a", spread: true, shareWorkspace: false, undoesAll: true,
        inputs: [Label("x", "item")])
    ),
    (
      "a expect-reboot keep-background -- x",
      FlowStep(name: "a", command: "x", expectReboot: true, keepBackground: true)
    ),
    ("a -1", FlowStep(name: "a", payload: Bytes("-1".utf8))),
  ])
  func textFormKeepsEveryField(text: String, step: FlowStep) {
    #expect(FlowStep(text: text) == step && FlowStep(text: step.text) == step)
  }

  @Test(arguments: [
    ("a echo hi", "unknown option 'echo'"), ("a --", "no command"), ("a when=never", "when needs"),
    ("a timeout=5", "timeout needs"), ("a on=", "on needs"), (#"a on="x"#, "on needs"),
    ("a env=A", "env needs"), ("a env=A=1 env=A=2", "given twice"), ("a undoes=", "undoes needs"),
    ("a input.x", "input.x needs"), ("a input.x=item input.x=item", "given twice"),
    ("a spread=1", "spread needs"),
    ("a retry-scope=flow", "put retries on the sub-flow's own steps"),
    ("a retries=1 retries=2", "given twice"), ("a 1 2", "given twice"), ("a [1", "not valid JSON"),
  ])
  func errorNamesTheMistake(text: String, words: String) {
    let error = #expect(throws: FlowStep.TextError.self) { try FlowStep(parsing: text) }
    #expect(error?.message.contains(words) == true)
  }

  @Test func undoesAllKeepsNamingAStepOfThatName() throws {
    let undo = "undo when=failure undoes=all"
    #expect(try StepFlags.steps(["a", undo])[1].undoesAll)
    let set = try StepFlags.steps([FlowStep(name: "all")], setting: [undo], unsetting: [])
    for steps in [try StepFlags.steps(["all", undo]), set] {
      #expect(steps[1].undoes == ["all"] && !steps[1].undoesAll)
    }
  }

  @Test(arguments: [
    ("--wave 25%", Target(mode: .all, wavePercent: 25), "target.wave_percent"),
    ("--wave-percent 25", Target(mode: .all, wavePercent: 25), "target.wave_percent"),
    ("--wave 3", Target(mode: .all, wave: 3), "target.wave"),
  ])
  func waveReplacesEitherSize(flags: String, wanted: Target, path: String) async throws {
    let command = try await JobUpdate.asyncParse(
      ["j"] + flags.split(separator: " ").map(String.init))
    for target in [Target(mode: .all, wave: 2), Target(mode: .all, wavePercent: 50)] {
      let update = try await command.request(for: Job(name: "j", target: target))
      #expect(update.job?.target == wanted && update.updateMask == [path])
    }
  }
}
