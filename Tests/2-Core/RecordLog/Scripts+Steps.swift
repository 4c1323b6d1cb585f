import Definitions
import Messages
import Queries
import StateMachine
import Units

/// Steps with commands, conditions and lists, and approvals that are tied to a plan.
extension Scripts {
  static let commandSteps = [
    FlowStep(name: "list", command: "ls", timeout: .minutes(5)),
    FlowStep(name: "each", command: "cat", forEach: "/results/list/all", parallel: 1),
    FlowStep(name: "try", needs: ["list"], command: "try", allowFailure: true, on: "host = h1"),
    FlowStep(name: "undo", command: "undo", when: .failure),
    FlowStep(name: "tidy", command: "tidy", when: .always, retries: 0),
  ]

  static func stepRules(_ leader: inout Leader) {
    let long = json(#"{"all":[\#(String(repeating: "0,", count: 9))0]}"#)
    let refused: KeyValuePairs<String, FlowStep> = [
      "flow.badListPointer": FlowStep(name: "a", forEach: "all"),
      "flow.notAList": FlowStep(name: "a", payload: json("{}"), forEach: "/payload/all"),
      "flow.listOfFanOut": FlowStep(name: "a", forEach: "/results/each/all"),
      "flow.unknownStep": FlowStep(name: "a", forEach: "/results/none/all"),
      "required": FlowStep(name: "a", parallel: 1),
      "exclusive": FlowStep(name: "a", job: "a", command: "true"),
    ]
    for (rule, step) in refused {
      leader.expect(
        rule, .createJob, CreateJobRequest(job: Job(name: "refused", steps: commandSteps + [step])))
    }
    flow(
      &leader, "items",
      [FlowStep(name: "a", forEach: "/payload/all"), FlowStep(name: "b", when: .always)])
    set(&leader, Settings(flowWidth: 8), "flow_width")
    leader.expect("flow.listTooLong", .enqueue, EnqueueRequest(job: "items", payload: long))
    for list in ["[]", #"["x",{"y":1}]"#] {
      let id = leader.enqueue("items") { $0.payload = json(#"{"all":\#(list)}"#) }
      leader.work(failing: ["a"])
      leader.expect(nil, .requeue, bytes: leader.requeue(id) ?? [])
      leader.work()
    }
    flow(&leader, "script", commandSteps) {
      ($0.retry, $0.payloadSchema) = (RetryPolicy(retries: 0), json(parameterSchema))
      $0.notify = NotifyPolicy(to: ["ops@example.org"])
    }
    for target in [nil, Target(mode: .all, wavePercent: 50, canary: 1)] {
      for outcome: Execution.State in [.completed, .failed, .cancelled] {
        let id = leader.enqueue("script") { ($0.target, $0.dedupKey) = (target, "k") }
        for round in 0..<12 {
          let grants = leader.startReady()
          if round == 1, outcome == .cancelled { leader.cancel(id) }
          for grant in grants {
            if round == 1 { leader.log(grant) }
            if round == 1, outcome != .completed {
              leader.fail(grant)
            } else {
              leader.complete(grant) { $0.result = json(#"{"all":[1,2]}"#) }
            }
          }
        }
        if outcome == .failed { leader.expect(nil, .requeue, bytes: leader.requeue(id) ?? []) }
        leader.work()
        if outcome == .cancelled { leader.delete(id) }
      }
    }
    // A host is lost before its cleanup step.
    let session = leader.worker(on: "h3", boot: "1")
    let id = leader.enqueue("script") { $0.target = Target(mode: .all, waitForHost: .seconds(30)) }
    leader.startReady()
    leader.cancel(id)
    leader.lose(session)
    leader.drain()
    for _ in 0..<3 { leader.pass(.minutes(1)) }
  }

  static func plans(_ leader: inout Leader) {
    flow(&leader, "planned", [FlowStep(name: "chain"), FlowStep(name: "c", command: "true")]) {
      ($0.approval, $0.target) = (Approval(by: .operator), Target(mode: .all))
    }
    let id = leader.enqueue("planned")
    for rule in ["approval.planChanged", nil] {
      let plan = leader.query(.getRunPlan, GetRunPlanRequest(execution: id.text).encoded())
      let fingerprint = plan.flatMap { try? RunPlan(decoding: $0) }?.fingerprint ?? ""
      leader.edit("a", "handler") { $0.handler = "changed" }
      leader.expect(
        rule, .approveExecution,
        bytes: ApproveExecutionRequest(execution: id.text, fingerprint: fingerprint).encoded())
    }
    leader.edit("a", "handler") { $0.handler = "run" }
    leader.work()
  }
}
