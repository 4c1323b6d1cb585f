import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// An execution is compared with the last success of its job.
@Suite struct ExecutionChangesTests {
  private func setSecret(_ kind: CommandKind, _ byte: UInt8, on node: inout SingleNode) {
    let value = SealedValue(key: KeyID(1), box: Bytes(repeating: byte, count: 40))
    let secret = Secret(name: "key", value: value.encoded())
    let outcome =
      kind == .createSecret
      ? node.send(kind, CreateSecretRequest(secret: secret))
      : node.send(kind, UpdateSecretRequest(secret: secret))
    #expect(outcome.isSuccess)
  }

  @Test func failureNamesEachChangeAndItsAuthor() throws {
    var node = SingleNode.withCommandJob()
    #expect(node.changes(before: try node.runCommands(failing: "v1")) == ExecutionChanges())
    setSecret(.createSecret, 1, on: &node)
    node.revise("a", "secrets") { $0.secrets = [SecretReference(name: "key")] }
    let success = try node.newExecution("a")
    let grant = try #require(node.dispatch(node.machine.allSessions.map(\.id)).first)
    // The run has already read the old value.
    setSecret(.updateSecret, 2, on: &node)
    node.complete(grant)
    node.setCommand("v2", by: "bob")
    node.revise("a", "directory", by: "cat") { $0.directory = "/tmp" }
    node.disconnect(grant.session)
    node.commandWorker(on: "db2")
    let failure = try node.runCommands(failing: "v2")

    // Later events do not change the answer.
    node.setCommand("v3")
    setSecret(.updateSecret, 3, on: &node)
    let later = try node.runCommands()
    let found = node.changes(before: failure)
    #expect(found.lastSuccess == success.text && found.lastSuccessHost == "db1")
    #expect(
      found.sentences(inJob: "a") == [
        "bob changed command: v1 → v2", "cat changed directory: (not set) → /tmp",
        "secret key changed: version 1 → 2", "the host changed: db1 → db2",
      ])
    #expect(node.changes(before: later).lastSuccess == success.text)
    node.deleteEnded(success.text)
    #expect(
      node.changes(before: failure) == ExecutionChanges(lastSuccess: success.text, incomplete: true)
    )
  }

  @Test func deployAppearsAsAChangeOfTheBundle() throws {
    var node = SingleNode()
    let session = node.session()
    node.deploy(files: "one", jobs: ["a": "run"])
    _ = node.enqueue("a")
    node.complete(try #require(node.dispatch([session]).first))
    let waiting = try node.newExecution("a")
    node.deploy(files: "two", jobs: ["a": "run"])
    let found = node.changes(before: waiting).changes
    #expect(
      found.map(\.kind) == [.bundle] && found.first?.subject == "m" && found.first?.author == "ann")
  }

  @Test func flowIncludesTheJobOfItsFailedStepIfTheCallerMaySeeIt() throws {
    var node = SingleNode.withCommandJob()
    node.send(
      .enableAccess, EnableAccessRequest(principal: "ann", secretHash: SingleNode.hash("ann")))
    node.grant("vic", .viewer, Binding(names: ["flow"]))
    node.flowJob("flow", ["a": []])
    let success = try node.runCommands(of: "flow")
    node.setCommand("v2")
    // The step's job has succeeded since, but not as a part of the flow.
    try node.runCommands()
    let failure = try node.runCommands(of: "flow", failing: "v2")
    let found = node.changes(before: failure)
    #expect(found.lastSuccess == success.text)
    #expect(found.sentences(inJob: "flow") == ["ann changed command of job a: v1 → v2"])
    let limited = node.changes(before: failure, by: "vic")
    #expect(limited.changes.isEmpty && limited.incomplete)
  }

  @Test func stepThatSucceededIsNotTheLastSuccessOfItsFlow() throws {
    var node = SingleNode.withCommandJob()
    node.revise("a", "steps") {
      $0.steps = [
        FlowStep(name: "s", command: "one"), FlowStep(name: "t", needs: ["s"], command: "two"),
      ]
    }
    let failure = try node.runCommands(failing: "two")
    #expect(node.changes(before: failure).lastSuccess.isEmpty)
  }

  @Test func flowIncludesTheJobsOfEarlierStepsIfTheCallerMaySeeThem() throws {
    var node = SingleNode.withCommandJob()
    node.send(
      .enableAccess, EnableAccessRequest(principal: "ann", secretHash: SingleNode.hash("ann")))
    node.grant("vic", .viewer, Binding(names: ["flow", "b"]))
    node.send(.createJob, CreateJobRequest(job: Job(name: "b").running("load")))
    node.flowJob("flow", ["a": [], "b": ["a"]])
    try node.runCommands(of: "flow")
    node.setCommand("v2")
    let failure = try node.runCommands(of: "flow", failing: "load")
    #expect(
      node.changes(before: failure).sentences(inJob: "flow") == [
        "ann changed command of job a: v1 → v2"
      ])
    let limited = node.changes(before: failure, by: "vic")
    #expect(limited.changes.isEmpty && limited.incomplete)
  }

  @Test(arguments: [
    ("", "parameter env changed: dev → prod"),
    (#", "format": "password""#, "parameter env changed"),
    (#", "allOf": [{"writeOnly": true}]"#, "parameter env changed"),
  ])
  func changedParameterIsNamedAndPasswordsStayHidden(mark: String, sentence: String) throws {
    var node = SingleNode.withCommandJob()
    let schema = #"{"properties": {"env": {"x-variable": true, "default": "dev"\#(mark)}}}"#
    node.revise("a", "payload_schema") { $0.payloadSchema = Bytes(schema.utf8) }
    node.worker(on: "db2") { $0.capabilities?.features.append("parameters") }
    try node.runCommands()
    // A payload of this size has a record of its own.
    let payload = #"{"env": "prod", "other": "\#(String(repeating: "x", count: 5_000))"}"#
    let failure = try node.newExecution("a") { $0.payload = Bytes(payload.utf8) }
    try node.drainCommands(failing: "v1")
    #expect(node.changes(before: failure).sentences(inJob: "a") == [sentence])
  }
}
