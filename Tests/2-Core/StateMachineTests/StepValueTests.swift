import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Conditions, outputs and the own settings of steps.
@Suite struct StepValueTests {
  private var node = SingleNode()
  private static let schema = Bytes(
    #"{"properties":{"env":{"type":"string","x-variable":true,"default":"dev"}}}"#.utf8)

  init() { addWorker(on: "h", "parameters", "secrets") }

  private mutating func addWorker(on host: String, _ features: String..., user: String = "carillon")
  {
    node.worker(on: host) {
      $0.name = "\(host)-\(user)-\(features.joined().count)"
      $0.capabilities = Capabilities(features: ["commands", "launch"] + features, users: [user])
    }
  }

  private func pairs(_ text: String) -> [Label] {
    text.split(separator: " ").map { $0.split(separator: "=") }.map {
      Label("\($0[0])", "\($0[1])")
    }
  }

  /// Ends the next step, and returns the variables that it received.
  @discardableResult
  private mutating func step(writing text: String = "", result: String = "1", fails: Bool = false)
    throws -> String
  {
    let parts = try node.startParts()
    let (grant, report) = (try #require(parts.first).grant, AttemptReport(outputs: pairs(text)))
    let launch = try node.flowLease(grant).launch.orEmpty
    #expect(launch.collectOutputs)
    if fails {
      let fail = Fail(execution: grant.execution.text, token: grant.token.rawValue, report: report)
      node.send(.fail, FailExecutionRequest(fail: fail), session: grant.session)
    } else {
      node.complete(grant, result: result) { $0.report = report }
    }
    return launch.environment.filter {
      !$0.key.hasPrefix("CARILLON_") || $0.key.contains("_INPUT_")
    }
    .map { "\($0.key)=\($0.value)" }.sorted().joined(separator: " ")
  }

  @Test(arguments: [
    ("params.env = dev AND payload.n > 1 AND backfill = false", true), ("params.env = prod", false),
    ("results.a.rows > 9 AND results.a.tags:x", true), ("results.b.rows:*", false),
    ("payload.rows = 10 OR results.a.rows = 2", false),
    ("outputs.a.n > 9 AND outputs.a.ok = true", true),
    (#"outputs.a.n = "10" AND outputs.a.name:web"#, true),
    ("outputs.a.none:* AND outputs.a.none != 1", false),
    ("outputs.a.none = 1 OR outputs.a.n = 10", true),
    ("NOT outputs.b.n:*", true), ("backfill = true", false),
  ])
  mutating func aConditionSeesParametersAndIndirectResults(condition: String, runs: Bool) throws {
    node.stepJob("f", ["a", "b:a", "c:b"]) {
      ($0.payloadSchema, $0.steps[2].condition) = (Self.schema, condition)
    }
    let id = node.enqueue("f") { $0.payload = Bytes(#"{"n":2}"#.utf8) }
    try step(writing: "n=10 ok=true name=web1", result: #"{"rows":10,"tags":["x"]}"#)
    #expect(try node.runToEnd() == (runs ? "b | c" : "b"))
    #expect(node.flowTop(id).state == .completed)
    #expect((node.flowNodes(id).last?.execution?.endReason == "CONDITION_NOT_MET") == !runs)
  }

  @Test(arguments: [
    ("payload.n > 8 AND payload.payload.n = 9", true), ("payload.n > 9", false),
    ("payload.id = 7 AND payload.event = made", true), ("NOT payload.n:*", false),
  ])
  mutating func aConditionReadsThePayloadOfAnEvent(condition: String, runs: Bool) throws {
    node.stepJob("f", ["a"]) { $0.steps[0].condition = condition }
    let event =
      #"{"event":"made","id":"x","offset":1,"time":"","source":"","payload":{"n":9,"id":7}}"#
    _ = node.enqueue("f") { $0.payload = Bytes(event.utf8) }
    #expect(try node.runToEnd() == (runs ? "a" : ""))
  }

  @Test mutating func aConditionOnTheResultOfANestedFlowFailsTheRun() throws {
    node.stepJob("inner", ["a"])
    node.stepJob("f", ["inner job", "b:inner"]) { $0.steps[1].condition = "results.inner.a:*" }
    let id = node.enqueue("f")
    #expect(try node.runToEnd() == "a")
    #expect(node.flowTop(id).failedPart?.endReason == "OUTPUT_MISSING")
  }

  @Test(arguments: ["{}", #"{"x":1}"#])
  mutating func aSkippedStepNeedsNoList(payload: String) throws {
    node.stepJob("f", ["a", "b:a /payload/x"]) { $0.steps[1].condition = "payload.x:*" }
    let id = node.enqueue("f") { $0.payload = Bytes(payload.utf8) }
    #expect(try node.runToEnd() == "a")
    #expect(node.flowTop(id).state == (payload == "{}" ? .completed : .failed))
  }

  @Test mutating func aCleanupStepPrefersTheOutputsOfTheStepsThatItUndoes() throws {
    node.stepJob("f", ["a", "b:a", "end always"]) { $0.steps[2].undoes = ["a"] }
    _ = node.enqueue("f")
    try step(writing: "vm=1")
    try step(writing: "vm=2 x=3")
    #expect(try step() == "vm=1 x=3")
  }

  @Test(
    arguments: ["outputs.a.row > 0", "NOT outputs.a.row = 0", "outputs.a.n > 0"], [false, true])
  mutating func anUnusableOutputFailsTheRun(condition: String, sourceFails: Bool) throws {
    node.stepJob("f", ["a", "b:a"]) {
      ($0.steps[0].allowFailure, $0.steps[1].condition) = (true, condition)
    }
    let id = node.enqueue("f")
    try step(writing: "rows=5 n=null", fails: sourceFails)
    _ = try node.runToEnd()
    // A step that failed is not expected to have written its outputs.
    #expect(node.flowTop(id).state == (sourceFails ? .completed : .failed))
    #expect((node.flowNodes(id).last?.execution?.endReason == "OUTPUT_MISSING") == !sourceFails)
  }

  @Test(arguments: [
    ("a;no:a;next:no;yes:a;join:next,yes", "", "a | yes | join"),
    ("a;no:a;yes:a;join:no,yes", "yes", "a | yes"),
    ("a;no:a;end:no always;undo failure", "", "a | end"),
    ("a;no:a;each:a /results/no", "", "a"), ("a;no always", "a", "a"), ("no;next:no", "", ""),
  ])
  mutating func aSkippedBranchEndsAtAJoin(steps: String, failing: String, rounds: String) throws {
    node.stepJob("f", steps.split(separator: ";").map(String.init)) { job in
      job.childPolicy = .continue
      for index in job.steps.indices where job.steps[index].name == "no" {
        job.steps[index].condition = "payload.x:*"
      }
    }
    let id = node.enqueue("f")
    #expect(try node.runToEnd(failing: [failing]) == rounds)
    #expect(node.flowTop(id).state == (failing.isEmpty ? .completed : .failed))
  }

  @Test(arguments: [false, true])
  mutating func aRequeueKeepsWhatConditionsAndLaterStepsNeed(isEdited: Bool) throws {
    var steps: [FlowStep] = []
    node.stepJob("f", ["a", "no:a", "join:a,no", "b:join", "c:b"]) {
      ($0.steps[1].condition, $0.steps[4].condition) = ("results.a = 2", "results.a = 1")
      steps = $0.steps
    }
    let id = node.enqueue("f")
    try step(writing: "x=1")
    #expect(try node.runToEnd(failing: ["b"]) == "join | b")
    steps[4].condition = "results.a > 0"
    if isEdited { node.edit("f", "steps") { $0.steps = steps } }
    #expect(node.repeatFlow(id).id != nil)
    #expect(try step() == (isEdited ? "" : "x=1"))
    #expect(try node.runToEnd() == (isEdited ? "join | b | c" : "c"))
  }

  @Test(
    arguments: [
      ("false", "= false", true), ("true", "!= true", false), ("True", "= true", true),
      ("08", "> 7", true), ("00", "= 0", true), (".5", "> 0.1", true), ("-.5", "< 0", true),
      ("+3", "= 3", true), ("08", #"= "8""#, false), ("Prod", "= prod", false),
      ("5x", "> 1", false),
    ] as [(String, String, Bool)])
  mutating func textIsComparedAsTheTypeOfTheLiteral(text: String, test: String, runs: Bool) throws {
    node.stepJob("f", ["a", "b:a", "c:a"]) {
      $0.payloadSchema = Self.schema
      ($0.steps[1].condition, $0.steps[2].condition) = ("params.env \(test)", "outputs.a.x \(test)")
    }
    _ = node.enqueue("f") { $0.payload = Bytes(#"{"env":"\#(text)"}"#.utf8) }
    try step(writing: "x=\(text)")
    #expect(try node.runToEnd() == (runs ? "b c" : ""))
  }

  @Test mutating func cleanupSeesTheOutputsOfAllFailedAttempts() throws {
    node.stepJob("f", ["a", "b always"]) {
      ($0.steps[0].retries, $0.steps[0].retryDelay) = (1, .seconds(5))
    }
    _ = node.enqueue("f")
    try step(writing: "vm=7 x=1", fails: true)
    node.tick(after: .seconds(7))
    try step(writing: "x=2", fails: true)
    #expect(try step() == "vm=7 x=2")
  }

  @Test mutating func outputsReachEveryLaterStep() throws {
    node.singleTryJobs("other")
    node.stepJob("f", ["a", "b:a", "other:b job", "c:other", "end always"])
    let id = node.enqueue("f")
    try step(writing: "x=1 PGHOST=db")
    #expect(try step(writing: "x=2") == "PGHOST=db x=1")
    #expect(try step() == "CARILLON_INPUT_PGHOST=db x=2")
    try step(writing: "vm=7", fails: true)
    #expect(try step() == "PGHOST=db vm=7 x=2")
    try node.settleFlows()
    #expect(node.flowNodes(id).first { $0.step == "c" }?.outputs == pairs("vm=7"))
  }

  @Test(
    arguments: [
      ("", "", "3", #"{"n":3}"#), ("", "", "x", #"{"n":"x"}"#), (#"{"n":2}"#, "", "3", #"{"n":3}"#),
      ("", #"{"n":1}"#, "3", #"{"n":1}"#),
      (
        #"{"event":"e","id":"x","offset":1,"time":"","source":"","payload":null}"#, "", "3",
        #""payload":{"n":3}}"#
      ),
    ] as [(String, String, String, String)])
  mutating func anOutputReplacesEveryValueButThatOfTheStepsOwnPayload(
    run: String, own: String, output: String, expected: String
  ) throws {
    let schema = #"{"properties":{"n":{"type":"integer","x-variable":true,"default":1}}}"#
    node.stepJob("other", ["b"]) { $0.payloadSchema = Bytes(schema.utf8) }
    node.stepJob("f", ["a", "other:a job"]) { $0.steps[1].payload = Bytes(own.utf8) }
    _ = node.enqueue("f") { $0.payload = Bytes(run.utf8) }
    try step(writing: "n=\(output) undeclared=1")
    let parts = try node.startParts()
    let lease = try node.flowLease(try #require(parts.first).grant)
    #expect(String(decoding: lease.payload, as: UTF8.self).hasSuffix(expected))
  }

  @Test(arguments: [("undo failure", "zone=z"), ("undo:a,b failure", "vm=1 zone=z")])
  mutating func aRollbackGetsNoOutputOfAnUnrelatedBranch(undo: String, expected: String) throws {
    node.stepJob("f", ["first", "a:first", "b:first", undo]) { $0.steps[3].undoes = ["b"] }
    _ = node.enqueue("f")
    try step(writing: "zone=z")
    let parts = try node.startParts()
    try #require(parts.map(\.name) == ["a", "b"])
    let report = AttemptReport(outputs: pairs("vm=1"))
    node.complete(parts[0].grant, result: "1") { $0.report = report }
    node.fail(parts[1].grant)
    #expect(try step() == expected)
  }

  @Test(
    arguments: [
      ("results.a.n > 0", #"{"n":"5"}"#, true), ("results.a.n > 0", "{}", true),
      ("results.a.ok = true", "", true), ("results.a.n > 0", #"{"n":0}"#, false),
      ("results.a.n > 0", #"{"n":-1}"#, false), ("results.a.n:* AND results.a.n > 0", "", false),
    ] as [(String, String, Bool)])
  mutating func anUnusableResultFailsTheRun(condition: String, result: String, fails: Bool) throws {
    node.stepJob("f", ["a", "b:a"]) { $0.steps[1].condition = condition }
    let id = node.enqueue("f")
    #expect(try node.runToEnd(result: result) == "a")
    #expect(node.flowTop(id).state == (fails ? .failed : .completed))
  }

  @Test mutating func anOutputOverridesNothing() throws {
    node.stepJob("f", ["a", "b:a"]) {
      ($0.payloadSchema, $0.environment) = (Self.schema, [Label("mode", "job")])
      $0.steps[1].environment = [Label("mode", "step")]
      $0.steps[1].secrets = [SecretReference(name: "key", delivery: .environment("token"))]
    }
    _ = node.enqueue("f")
    #expect(try step(writing: "env=x mode=x token=x PATH=x ok=1") == "mode=job")
    #expect(try step() == "mode=step ok=1")
  }

  @Test mutating func aRetryHasTheStepsDelayAndReplacesItsOutputs() throws {
    node.stepJob("f", ["a", "b:a"]) {
      ($0.steps[0].retries, $0.steps[0].retryDelay) = (1, .seconds(5))
    }
    _ = node.enqueue("f")
    try step(writing: "x=1", fails: true)
    node.tick(after: .seconds(2))
    #expect(try node.runToEnd() == "")
    node.tick(after: .seconds(5))
    try step()
    #expect(try step() == "")
  }

  @Test mutating func aStepsSettingsChooseItsWorkerAndStayItsOwn() throws {
    node.stepJob("f", ["a", "b:a on=host=lb"]) {
      ($0.steps[1].user, $0.steps[1].launcher) = ("deploy", "ssh")
      $0.steps[1].secrets = [SecretReference(name: "key")]
    }
    _ = node.enqueue("f")
    let first = try #require(try node.startParts().first).grant
    var request = ResolveSecretsRequest()
    (request.execution, request.token, request.names) = (
      first.execution.text, first.token.rawValue, ["key"]
    )
    let denied = node.send(.resolveSecrets, request, session: first.session)
    #expect(denied == .refused(.secret(SecretRefusal(.notOfJob, "key"))))
    #expect(
      node.machine.executions.slot(of: first.execution).map(node.machine.usesLauncher) == false)
    node.complete(first)
    addWorker(on: "lb", "secrets", "launcher:ssh")
    #expect(try node.runToEnd() == "")
    addWorker(on: "lb", "secrets", user: "deploy")
    #expect(try node.runToEnd() == "")
    addWorker(on: "lb", "launcher:ssh", user: "deploy")
    #expect(try node.runToEnd() == "")
    addWorker(on: "lb", "secrets", "launcher:ssh", user: "deploy")
    let second = try #require(try node.startParts().first).grant
    let lease = try node.flowLease(second)
    #expect(lease.launch?.user == "deploy" && lease.secrets.map(\.name) == ["key"])
    #expect(
      node.machine.executions.slot(of: second.execution).map(node.machine.usesLauncher) == true)
  }

  @Test mutating func aRunBeginsOnlyOnAHostThatCanRunAllItsSteps() throws {
    node.stepJob("f", ["a", "b:a"]) { $0.steps[1].command = "b >$CARILLON_OUTPUT" }
    _ = node.enqueue("f")
    #expect(try node.runToEnd() == "")
    addWorker(on: "new", "outputs")
    #expect(try node.runToEnd() == "a | b >$CARILLON_OUTPUT")
  }

  @Test(
    arguments: [
      ("results.x = 1", .unknownStep), ("outputs.c.x = 1", .laterStep),
      ("results.b = 1", .laterStep),
      ("results.a = 1", .valueOfFanOut), ("params.x = 1", .unknownParameter), (" ", .badCondition),
      ("env == 1", .badCondition), ("outputs.a = 1", .badCondition),
    ] as [(String, FlowRefusal.Rule)])
  mutating func anInvalidConditionIsRejected(condition: String, rule: FlowRefusal.Rule) {
    let outcome = node.stepJob("f", ["a /payload", "b:a", "c:b"]) {
      $0.steps[1].condition = condition
    }
    guard case .refused(.flow(let refusal)) = outcome else {
      Issue.record("\(outcome)")
      return
    }
    #expect(refusal.rule == rule && refusal.field == "job.steps[1].condition")
  }

  @Test mutating func aStepsSettingsAreCheckedLikeTheJobs() {
    let changes: [(inout FlowStep) -> Void] = [
      { $0.user = "-x" }, { $0.environment = [Label("CARILLON_X", "")] },
      { $0.environment = [Label("env", "")] }, { $0.launcher = "ssh" },
      { $0.launcherOptions = [Label("host", "x")] }, { ($0.command, $0.user) = ("", "root") },
      { $0.secrets = [SecretReference(name: "key", delivery: .descriptor(3))] },
      { ($0.forEach, $0.inputs) = ("/payload", [Label("a-b", "item")]) }, { $0.user = "valid" },
    ]
    for (index, change) in changes.enumerated() {
      let outcome = node.stepJob("f", ["a"]) {
        ($0.payloadSchema, $0.isolation) = (Self.schema, .sandbox)
        change(&$0.steps[0])
      }
      #expect(outcome.isSuccess == (index == changes.count - 1), "\(index)")
    }
  }
}
