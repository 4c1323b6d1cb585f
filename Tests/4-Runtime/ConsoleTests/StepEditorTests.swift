import Messages
import Testing
import Units

@testable import Console

@Suite struct StepEditorTests {
  private static let stored: [FlowStep] = {
    var list = FlowStep(name: "list", payload: Bytes(#"{ "password": "p1" }"#.utf8))
    (list.when, list.retries) = (.success, 0)
    var copy = FlowStep(name: "copy", needs: ["list"])
    (copy.command, copy.forEach) = ("curl https://u:hunter2@h/\r\necho done", "/results/list/files")
    (copy.parallel, copy.on, copy.timeout, copy.allowFailure) = (2, "role = lb", .seconds(90), true)
    var clean = FlowStep(name: "clean", job: "tidy", needs: ["copy"])
    (clean.when, clean.undoes) = (.always, ["list", "copy"])
    copy.condition = #"outputs.list.rows > 0 AND params.a = "results.list" OR results.lists.n = 1"#
    (copy.user, copy.launcher, copy.retryDelay) = ("deploy", "ssh", .zero)
    copy.environment = [Label("DB_PASSWORD", "hunter2"), Label("TEXT", " two\nlines")]
    (copy.expectReboot, copy.keepBackground) = (true, true)
    copy.launcherOptions = [Label("host", "db1")]
    copy.secrets = [SecretReference(name: "a", delivery: .file("A")), SecretReference(name: "b")]
    (list.shareWorkspace, copy.spread, copy.repeatOnChange) = (false, true, false)
    copy.inputs = [Label("list", "outputs.list.rows"), Label("file", "item")]
    clean.forEach = "/outputs/list/files"
    return [list, copy, clean]
  }()

  /// Posts the cards of `stored` as a browser does, and returns the steps that would be saved.
  private func save(_ typed: [String: String] = [:], button: String? = nil) throws -> [FlowStep] {
    var input = Parameters()
    for (index, card) in Self.stored.map({ StepCard($0) }).enumerated() {
      for part in StepCard.Part.allCases { input.set(StepCard.path(index, part), card[part]) }
      input.set(StepInput.shownName(index), card[.name])
      input.set(StepInput.storedName(index), card[.name])
    }
    for (name, value) in typed { input.set(name, value) }
    input.set(Form.previewName, button)
    return try [StepCard](text: StepInput.gathering(input)["steps"]).steps(replacing: Self.stored)
  }

  /// Each word is a step: its name, its command and its user. Both users began with `a11 b11`.
  @Test(arguments: [
    ("a11 b21", "a31 b11", "a31 b21", 0), ("a21 b11", "a13 b11", "a23 b11", 0),
    ("a21 b11", "a31 b11", "a21 b11", 1), ("a21 b11", "a21 b11", "a21 b11", 0),
    ("a21 b11", "a11", "a21", 0), ("a11 b21", "a11", "a11 b21", 1), ("a11", "a11 b31", "a11", 1),
    ("a11 b11 c11", "a11 d11 b11", "a11 d11 b11 c11", 0), ("", "a11 b11 c11", "c11", 0),
    ("a21 b11", "b11 a11", "b11 a21", 0), ("b11 a11", "a31 b11", "b11 a31", 0),
    ("a11 b11 c11", "a11 b11 c21", "a11 b11 c11", 1),
  ])
  func concurrentEditsAreMergedByStepAndField(
    own: String, theirs: String, merged: String, conflicts: Int
  ) {
    func cards(_ text: String) -> [StepCard] {
      text.split(separator: " ").map { word in
        var card = StepCard.blank
        for (part, letter) in zip([StepCard.Part.name, .command, .user], word) {
          card[part] = String(letter)
        }
        return card
      }
    }
    var input = Parameters()
    input.set(StepInput.baseName, cards("a11 b11").map(\.fingerprints).text)
    for (index, card) in cards(own).enumerated() {
      for part in StepCard.Part.allCases { input.set(StepCard.path(index, part), card[part]) }
    }
    let result = StepInput.gathering(input, current: cards(theirs).text)
    #expect(result["steps"] == cards(merged).text)
    #expect(result[StepInput.conflictsName].split(separator: "\n").count == conflicts)
  }

  @Test(arguments: [nil, "add 3", "up 0", "down 2", "remove 3", "remove -1", "up x"])
  func untouchedStepsAreSavedExactly(button: String?) throws {
    #expect(try save(button: button) == Self.stored)
  }

  @Test func renameKeepsTheJobThePasswordsAndTheReferences() throws {
    var wanted = Self.stored
    (wanted[0].name, wanted[0].job) = ("find", "list")
    (wanted[1].needs, wanted[1].forEach) = (["find"], "/results/find/files")
    wanted[1].condition.replace("outputs.list", with: "outputs.find")
    wanted[1].inputs[0].value = "outputs.find.rows"
    (wanted[2].undoes, wanted[2].forEach) = (["find", "copy"], "/outputs/find/files")
    wanted.swapAt(0, 1)
    #expect(try save(["steps[0].name": "find"], button: "down 0") == wanted)
  }

  /// Each word is a step's name, a colon and the steps that it needs.
  @Test(arguments: [
    ("a:", "add 1", "a: :"), ("a: b:", "add 2", "a: b: :"), ("a:none", "add 1", "a:none :a"),
    (":none", "add 1", "step-1:none :step-1"), ("", "add 0", ":"),
    ("step-2:none :", "add 2", "step-2:none step-3: :step-3"), ("a: b:", "down 0", "b: a:"),
    ("a:none b:a", "down 0", "b:none a:b"),
    ("a: b:a c:b d:c", "up 2", "a: c:a b:c d:b"),
  ])
  func orderOfTheCardsIsTheOrderOfAChain(before: String, button: String, after: String) {
    var input = Parameters()
    for (index, word) in before.split(separator: " ").enumerated() {
      let halves = word.split(separator: ":", omittingEmptySubsequences: false)
      input.set(StepCard.path(index, .name), String(halves[0]))
      input.set(StepCard.path(index, .needs), String(halves[1]))
    }
    input.set(Form.previewName, button)
    let cards = [StepCard](text: StepInput.gathering(input)["steps"])
    #expect(cards.map { "\($0[.name]):\($0[.needs])" }.joined(separator: " ") == after)
  }

  @Test func newSettingsOfAStepAreSaved() throws {
    var wanted = Self.stored
    (wanted[1].spread, wanted[1].inputs) = (nil, [Label("a", "params.b")])
    (wanted[2].undoes, wanted[2].undoesAll) = ([], true)
    let typed = [
      "steps[1].spread": "", "steps[1].inputs": "a = params.b\r\n", "steps[2].undoes": "all",
    ]
    #expect(try save(typed) == wanted)
  }

  @Test func rerunFormNamesStepsWithoutHostsAndFailuresWithThem() {
    let failed = ["1", "2", "3", "4"].map { Execution(id: $0, state: .failed) }
    let nodes = [
      FlowNode(execution: failed[0], depth: 1, host: "web1"),
      FlowNode(execution: Execution(id: "5", state: .completed), depth: 2, step: "find"),
      FlowNode(execution: failed[1], depth: 2, step: "each"),
      FlowNode(execution: failed[2], depth: 3, itemNumber: 2, label: "b.png"),
      FlowNode(execution: failed[3], depth: 1, host: "web2"), FlowNode(depth: 2, step: "find"),
    ]
    var input = Parameters()
    for id in ["1", "3"] { input.set(StepChoices.doneField(id), "true") }
    let choices = StepChoices(nodes, input)
    let values = FormValues(fields: choices.fields, input: input, isPosted: false)
    #expect(choices.done(in: values) == ["web1/each/#2"])
    guard case .choice(let steps) = choices.fields[0].kind else { return #expect(Bool(false)) }
    #expect(steps.map(\.value) == ["", "find", "each"])
  }

  @Test func gridShowsTheFailedHostOrElseTheSlowest() {
    func node(_ state: Execution.State, _ seconds: Int64) -> FlowNode {
      var execution = Execution(id: "0000000D80001", state: state)
      (execution.startTime, execution.duration) = (.epoch, .seconds(seconds))
      return FlowNode(execution: execution)
    }
    let runs = [
      [node(.completed, 90), node(.failed, 30)], [node(.completed, 20), node(.completed, 150)],
    ]
    let row = String(decoding: StepGrid.row("a", runs, now: .epoch).bytes, as: UTF8.self)
    #expect(row.replacing(/<[^>]*>/, with: "") == "aFailed 30 sCompleted 2 min 30 s")
  }

  @Test func removedStepPassesOnItsNeeds() throws {
    #expect(try save(button: "remove 1").map(\.needs) == [[], ["list"]])
  }

  @Test func editedCommandKeepsItsHiddenPassword() throws {
    let shown = StepCard(Self.stored[1])[.command]
    #expect(!shown.contains("hunter2"))
    let saved = try save(["steps[1].command": shown + "\nsync"])
    #expect(saved[1].command == "curl https://u:hunter2@h/\necho done\nsync")
  }

  @Test func newVariableKeepsTheHiddenValuesOfTheOthers() throws {
    let card = StepCard(Self.stored[1])
    #expect(![card].text.contains("hunter2"))
    let saved = try save(["steps[1].environment": "A=b\r\n" + card[.environment]])
    #expect(saved[1].environment == [Label("A", "b")] + Self.stored[1].environment)
  }

  @Test(arguments: [
    ("steps[1].environment", "RENAMED=***"), ("steps[1].secrets", "a=fd:x"),
    ("steps[1].timeout", "soon"), ("steps[2].retries", "-1"), ("steps[2].payload", "{"),
    ("steps[1].command", " "), ("steps[2].name", ""), ("steps[1].command", "a ***\nb\nc"),
  ])
  func errorNamesTheFieldOfItsCard(field: String, text: String) {
    let failure = #expect(throws: Failure.self) { try save([field: text]) }
    #expect(failure?.violations.first?.field == field)
  }

  @Test func cycleThroughAnImpliedNeedIsFound() {
    var steps = Self.stored
    (steps[0].needs, steps[1].needs) = (["copy"], [])
    #expect(StepGraph(steps).cyclic == [0, 1])
  }
}
