import Definitions
import Messages
import StateMachine
import Units

/// The rules of flows for values, places, cleanup and repeats.
extension Scripts {
  static let flowRules: [Change<Leader>] = [
    inheritedValues, conflictingOutputs, listsInOutputs, itemsWithoutValues, placesOfSteps,
    movingRuns, cleanupScopes,
    changedInputs, retriedSubFlows, stepsTreatedAsDone,
  ]

  private static func step(
    _ name: String, after needs: String..., change: (inout FlowStep) -> Void = { _ in }
  ) -> FlowStep {
    var step = FlowStep(name: name, needs: needs, command: name)
    change(&step)
    return step
  }

  private static func define(
    _ leader: inout Leader, _ name: String, _ steps: [FlowStep],
    _ change: (inout Job) -> Void = { _ in }
  ) {
    flow(&leader, name, steps) {
      if steps.contains(where: { !$0.command.isEmpty }) { $0.retry = RetryPolicy(retries: 0) }
      change(&$0)
    }
  }

  private static func inheritedValues(_ leader: inout Leader) {
    leader.worker(on: "h1", boot: "1")
    let schema = json(#"{"properties":{"tag":{"type":"string","default":"v0","x-variable":true}}}"#)
    leader.command("takes") { $0.payloadSchema = schema }
    define(&leader, "inner", [step("build")])
    let name = "flow"
    let steps = [
      FlowStep(name: "inner"), step("deploy", after: "inner"),
      FlowStep(name: "takes", needs: ["inner"]),
      step("named", after: "inner") {
        $0.inputs = [Label("image", "outputs.inner.tag"), Label("asked", "params.tag")]
      },
      step("same", after: "inner") { $0.condition = "outputs.inner.tag = params.tag" },
    ]
    define(&leader, name, steps) { $0.payloadSchema = schema }
    let id = leader.enqueue(name) { $0.payload = json(#"{"tag":"v1"}"#) }
    let ran = leader.runSteps(outputs: ["build": [Label("tag", "v2")]])
    leader.check(ran.map(\.step).sorted(), is: ["build", "deploy", "named", "takes"])
    leader.check(
      ran.first { $0.step == "takes" }.map { String(decoding: $0.payload, as: UTF8.self) },
      is: #"{"tag":"v2"}"#)
    leader.check(leader.state(of: id), is: .completed)
    // An input whose output was not written fails its step.
    let missing = leader.enqueue(name)
    leader.runSteps()
    leader.check(leader.state(of: missing), is: .failed)
  }

  private static func conflictingOutputs(_ leader: inout Leader) {
    leader.worker(on: "h1", boot: "1")
    let name = "flow"
    let steps = [step("left"), step("right"), step("join", after: "left", "right")]
    define(&leader, name, steps)
    let id = leader.enqueue(name)
    leader.runSteps(outputs: ["left": [Label("k", "1")], "right": [Label("k", "2")]])
    leader.check(leader.state(of: id), is: .failed)
  }

  private static func listsInOutputs(_ leader: inout Leader) {
    leader.worker(on: "h1", boot: "1")
    let steps = [
      step("list"),
      step("each", after: "list") {
        ($0.forEach, $0.inputs) = ("/outputs/list/files", [Label("file", "item")])
      },
      step("sum", after: "each") { $0.inputs = [Label("sizes", "outputs.each.size")] },
    ]
    define(&leader, "lists", steps)
    for list in [#"["a","b"]"#, "a\nb\nc", "[]"] {
      leader.enqueue("lists")
      let ran = leader.runSteps(outputs: [
        "list": [Label("files", list)], "each": [Label("size", "1")],
      ])
      leader.check(ran.count { $0.step == "each" }, is: list.count(where: \.isLetter))
    }
  }

  private static func itemsWithoutValues(_ leader: inout Leader) {
    leader.worker(on: "h1", boot: "1")
    let steps = [
      step("list"),
      step("each", after: "list") {
        ($0.forEach, $0.command) = ("/outputs/list/files", "echo files=1 >>$CARILLON_OUTPUT")
      },
      step("load", after: "each") { $0.inputs = [Label("valid", "outputs.each.files")] },
    ]
    define(&leader, "inner", steps)
    define(&leader, "outer", [FlowStep(name: "inner"), step("last", after: "inner")])
    for list in ["[]", "a\nb", #"{"n":1}"#] {
      let id = leader.enqueue("outer")
      leader.runSteps(outputs: ["list": [Label("files", list)]])
      leader.check(leader.state(of: id), is: .completed)
    }
  }

  private static func placesOfSteps(_ leader: inout Leader) {
    for host in ["h1", "h2"] { leader.worker(on: host, boot: "1") }
    leader.worker(on: "db", rack: "data", boot: "1")
    leader.command("anywhere") { $0.workspace = true }
    leader.command("placed", on: "rack = data")
    define(&leader, "inner", [step("nested")]) { $0.workspace = true }
    let name = "flow"
    let steps = [
      step("clone"), FlowStep(name: "anywhere", needs: ["clone"]),
      FlowStep(name: "placed", needs: ["clone"]),
      FlowStep(name: "inner", needs: ["clone"], shareWorkspace: true),
      step("spread", after: "clone") { ($0.spread, $0.forEach) = (true, "/payload/all") },
      step("lock", after: "clone") { $0.on = "host = db" },
      step("unlock") { ($0.when, $0.undoes) = (.always, ["lock"]) },
    ]
    define(&leader, name, steps) {
      ($0.workspace, $0.placement) = (true, Placement(required: "rack = a"))
    }
    leader.enqueue(name) { $0.payload = json(#"{"all":[1,2,3]}"#) }
    let ran = leader.runSteps()
    func hosts(_ steps: String...) -> Set<String> {
      Set(ran.filter { steps.contains($0.step) }.map(\.worker))
    }
    leader.check(hosts("clone", "anywhere", "nested").count, is: 1)
    leader.check(hosts("spread"), is: ["h1", "h2"])
    leader.check(hosts("placed", "lock"), is: ["db"])
    leader.check(ran.count, is: 9)
    leader.check(hosts("unlock"), is: ["db"])
  }

  private static func movingRuns(_ leader: inout Leader) {
    let name = "flow"
    let session = leader.worker(on: "first", boot: "1")
    define(&leader, name, [step("one"), step("two", after: "one")])
    let id = leader.enqueue(name)
    leader.startReady()
    leader.endAttempts()
    leader.close(session)
    let other = leader.worker(on: "second", boot: "1")
    for seconds: Int64 in [1, 15, 300, 60] {
      leader.pass(.seconds(seconds))
      leader.runSteps()
    }
    leader.check(leader.state(of: id), is: .failed)
    leader.close(other)
  }

  /// The steps that the rollback undoes have completed when another branch fails.
  private static func cleanupScopes(_ leader: inout Leader) {
    leader.worker(on: "h1", boot: "1")
    let name = "flow"
    let steps = [
      step("migrate"), step("deploy", after: "migrate"),
      step("rollback", after: "migrate") { ($0.when, $0.undoes) = (.failure, ["migrate"]) },
      step("report") { ($0.when, $0.undoesNothing) = (.always, true) },
    ]
    define(&leader, name, steps)
    let id = leader.enqueue(name)
    let ran = leader.runSteps(failing: ["deploy", "rollback"]).map(\.step)
    leader.check(ran.contains("rollback"))
    // A cleanup step that has failed runs again before any work is repeated.
    leader.runAgain(id)
    leader.check(leader.runSteps().first?.step, is: "rollback")
    let cancelled = leader.enqueue(name)
    leader.startReady()
    leader.cancel(cancelled)
    leader.finishRuns()
  }

  private static func changedInputs(_ leader: inout Leader) {
    leader.worker(on: "h1", boot: "1")
    let name = "flow"
    let steps = [
      step("create"), step("register", after: "create"), step("test", after: "register"),
      step("destroy") { ($0.when, $0.undoes) = (.always, ["create"]) },
    ]
    define(&leader, name, steps)
    var id = leader.enqueue(name)
    leader.runSteps(failing: ["test"], outputs: ["create": [Label("vm", "1")]])
    for machine in ["1", "2"] {
      id = leader.runAgain(id)
      let ran = leader.runSteps(failing: ["test"], outputs: ["create": [Label("vm", machine)]])
      leader.check(ran.contains { $0.step == "register" }, is: machine == "2")
    }
  }

  private static func retriedSubFlows(_ leader: inout Leader) {
    leader.worker(on: "h1", boot: "1")
    let undo = step("undo") { ($0.when, $0.undoesAll) = (.failure, true) }
    define(&leader, "inner", [step("prepare"), step("flaky", after: "prepare"), undo])
    define(&leader, "outer", [FlowStep(name: "inner", retries: 1, retryDelay: .seconds(1))])
    leader.enqueue("outer")
    let ran = leader.runSteps(failing: ["flaky"]).map(\.step)
    leader.check(["prepare", "flaky"].map { name in ran.count { $0 == name } }, is: [2, 2])
  }

  private static func stepsTreatedAsDone(_ leader: inout Leader) {
    leader.worker(on: "h1", boot: "1")
    leader.command("gate") { $0.approval = Approval(by: .operator) }
    let steps = [
      step("check"), step("copy", after: "check"), FlowStep(name: "gate", needs: ["copy"]),
      step("publish", after: "gate"),
    ]
    define(&leader, "ships", steps)
    func waiting() -> [RecordID] {
      leader.blocked.filter { leader.execution($0).approval?.decision == .waiting }
    }
    let failed = leader.enqueue("ships")
    leader.runSteps(failing: ["copy"])
    leader.runAgain(failed, expecting: "flow.notFailed", doneSteps: ["check"])
    let rejected = leader.runAgain(failed, doneSteps: ["copy"])
    leader.check(leader.runSteps().count, is: 0)
    leader.expectAccepted(
      .refuseExecution, RefuseExecutionRequest(execution: waiting().first?.text ?? ""))
    leader.finishSteps()
    leader.runAgain(rejected, expecting: "flow.lacksApproval", doneSteps: ["gate"])
    leader.runAgain(rejected)
    leader.finishSteps()
    let approvals = waiting()
    leader.approve(approvals)
    leader.check(leader.runSteps().map(\.step), is: ["gate", "publish"])
  }
}
