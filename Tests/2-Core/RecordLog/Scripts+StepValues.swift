import Definitions
import Leader
import Messages
import StateMachine
import Units

/// What machine version 11 adds to steps: conditions, outputs, `undoes`, workspaces, planned
/// requeues, and limits that a whole run holds.
extension Scripts {
  static let conditionalSteps = [
    FlowStep(name: "make", command: "make > $CARILLON_OUTPUT", retries: 1, retryDelay: .seconds(1)),
    FlowStep(name: "deploy", needs: ["make"], command: "deploy", condition: "outputs.make.k = out"),
    FlowStep(name: "never", needs: ["make"], command: "true", condition: "payload.never = 1"),
    FlowStep(name: "after", needs: ["never"], command: "true"),
    FlowStep(name: "verify", needs: ["deploy"], command: "verify", environment: [Label("A", "b")]),
    FlowStep(name: "undo", command: "undo", when: .failure, undoes: ["deploy"]),
    FlowStep(name: "unused", command: "undo", when: .always, undoes: ["never"]),
    FlowStep(name: "report", command: "report", when: .always, undoesNothing: true),
  ]

  static func stepDefinitions(_ leader: inout Leader) {
    flowJobs(&leader)
    let earlier = (0..<9).map { FlowStep(name: "s\($0)", command: "true") }
    let each = FlowStep(name: "each", command: "true", forEach: "/payload/all")
    let all = earlier.map { "results.\($0.name).n = 1" }.joined(separator: " AND ")
    let refused: KeyValuePairs<String, FlowStep> = [
      "flow.badCondition": FlowStep(name: "a", condition: "payload.n <"),
      "flow.unknownParameter": FlowStep(name: "a", condition: "params.none = 1"),
      "flow.unknownStep": FlowStep(name: "a", condition: "results.none.n = 1"),
      "flow.laterStep": FlowStep(name: "a", condition: "results.a.n = 1"),
      "flow.valueOfFanOut": FlowStep(name: "a", needs: ["each"], condition: "results.each.n = 1"),
      "flow.tooManyResults": FlowStep(name: "a", needs: earlier.map(\.name), condition: all),
      "flow.needsCommand": FlowStep(name: "a", user: "root"),
      "flow.cannotUndo": FlowStep(name: "a", undoes: ["s0"]),
      "flow.cannotUndo": FlowStep(name: "a", when: .always, undoes: ["none"]),
      "givenTwice": FlowStep(name: "a", when: .always, undoes: ["s0", "s0"]),
      "badLaunch.launcherName": FlowStep(name: "a", command: "true", launcher: "../box"),
    ]
    for (rule, step) in refused {
      leader.expect(
        rule, .createJob,
        CreateJobRequest(job: Job(name: "refused", steps: earlier + [each, step])))
    }
    for keys in [
      #""condition":"backfill = false","retryDelay":"1s","user":"root","environment":{"A":"b"}"#,
      #""launcher":"box","launcherOptions":{"image":"i"}"#, #""condition":"params.none = 1""#,
      #""when":"always","undoes":"none""#,
    ] {
      let steps = #"[{"name":"first","command":"true"},{"name":"s","command":"true",\#(keys)}]"#
      let declared = manifest("steps", handlers: #"{"name":"declared","steps":\#(steps)}"#)
      if leader.send(.applyModule, apply(declared)).isRefusal { continue }
      leader.enqueue("declared")
      leader.finishRuns()
    }
  }

  static func stepValues(_ leader: inout Leader) {
    let schema = json(#"{"properties":{"k":{"type":"string","default":"v","x-variable":true}}}"#)
    leader.job("takes") { $0.payloadSchema = schema }
    let steps = [
      FlowStep(name: "a"), FlowStep(name: "takes", needs: ["a"], condition: "params.k = v"),
      FlowStep(name: "large", job: "b", needs: ["a"], condition: "results.a.n > 1"),
      FlowStep(name: "each", job: "takes", needs: ["large"], forEach: "/results/large/all"),
      FlowStep(name: "own", job: "takes", needs: ["a"], payload: json("{}")),
      FlowStep(name: "last", job: "b", when: .always, condition: "results.a.n > 0"),
    ]
    flow(&leader, "values", steps) { ($0.payloadSchema, $0.childPolicy) = (schema, .continue) }
    for result in [#"{"n":2}"#, #"{"n":1}"#, #"{"n":"text"}"#] {
      leader.enqueue("values")
      for grant in leader.startReady() {
        for outputs in [[Label("a-b", "v")], [Label("k", text(70_000))], [Label("k", "out")]] {
          leader.complete(grant) {
            ($0.result, $0.report) = (json(result), AttemptReport(outputs: outputs))
          }
        }
      }
      leader.finishRuns()
    }
  }

  static func workspaces(_ leader: inout Leader) {
    flow(&leader, "builds", conditionalSteps) {
      ($0.workspace, $0.retry) = (true, RetryPolicy(retries: 0))
    }
    flow(
      &leader, "outer",
      [FlowStep(name: "clone", command: "git"), FlowStep(name: "builds", needs: ["clone"])]
    ) {
      $0.workspace = true
    }
    for name in ["builds", "outer"] {
      let id = leader.enqueue(name)
      leader.finishRuns { $0.step == "verify" || $0.step == "make" && $0.attempt == 1 }
      if name == "outer" { leader.pass(.hours(24 * 8)) }
      leader.expect(nil, .requeue, bytes: leader.requeue(id) ?? [])
      leader.finishRuns()
    }
    // A run with a workspace cannot move to another host.
    leader.enqueue("builds")
    guard let grant = leader.startReady().first else { return leader.check(false) }
    leader.endAttempts()
    leader.close(grant.session)
    for minutes: Int64 in [1, 60] { leader.pass(.minutes(minutes)) }
    for host in ["h1", "h2"] { leader.worker(on: host, boot: "2") }
    leader.finishRuns()
  }

  static func requeuePlans(_ leader: inout Leader) {
    flow(&leader, "deploys", conditionalSteps) { $0.retry = RetryPolicy(retries: 0) }
    func requeue(_ id: RecordID, _ rule: String?, _ change: (inout RequeueCommand.Options) -> Void)
    {
      guard var command = RequeueCommand((leader.requeue(id) ?? [])[...]) else {
        return leader.check(false)
      }
      var options = RequeueCommand.Options(isDryRun: false, keepsDefinition: false)
      options.origins = [.init(jobVersion: 1, before: .none)]
      change(&options)
      command.options = options
      leader.expect(rule, .requeue, bytes: command.encoded())
      leader.finishRuns()
    }
    let failed = leader.enqueue("deploys")
    leader.finishRuns { ["verify", "undo"].contains($0.step) }
    requeue(failed, nil) { $0.isDryRun = true }
    requeue(failed, "flow.planChanged") { $0.fingerprints = ["other"] }
    requeue(failed, "flow.unknownStep") { $0.fromStep = "none" }
    for step in ["undo", "deploy"] { requeue(failed, nil) { $0.fromStep = step } }
    leader.edit("deploys", "steps") {
      $0.steps = conditionalSteps
      $0.steps[4].condition = "results.make.all:*"
    }
    requeue(failed, nil) { _ in }

    let completed = leader.enqueue("deploys")
    leader.finishRuns()
    requeue(completed, nil) { $0.fromStep = "verify" }
    // The results are removed between the query and the command.
    var late = RequeueCommand((leader.requeue(completed) ?? [])[...])
    late?.options = RequeueCommand.Options(isDryRun: false, keepsDefinition: false)
    late?.options?.origins = [.init(jobVersion: 1, before: .none)]
    late?.options?.fromStep = "verify"
    let parent = leader.enqueue("a") { $0.children = [EnqueueRequest(job: "b")] }
    leader.finishRuns()
    requeue(parent, nil) { _ in }
    let kept = leader.enqueue("chain")
    leader.finishRuns()
    late?.sources = RequeueCommand((leader.requeue(kept) ?? [])[...])?.sources ?? []
    late?.options?.fromStep = "b"
    leader.delete(kept)
    leader.expect("flow.resultsGone", .requeue, bytes: late?.encoded() ?? [])
  }

  /// Runs that hold pool units and keys, and that would wait for each other forever.
  static func runLimits(_ leader: inout Leader) {
    for name in ["p", "q"] {
      leader.expectAccepted(.createPool, CreatePoolRequest(pool: Pool(name: name, units: 1)))
      leader.job("uses-\(name)") { $0.pools = [PoolClaim(pool: name)] }
    }
    for (own, other) in [("p", "q"), ("q", "p")] {
      flow(
        &leader, "holds-\(own)",
        [FlowStep(name: "a"), FlowStep(name: "uses-\(other)", needs: ["a"])]
      ) {
        $0.pools = [PoolClaim(pool: own)]
      }
    }
    leader.enqueue("uses-p")
    for name in ["holds-p", "holds-q", "holds-p", "uses-q"] {
      leader.expectAccepted(.executeJob, ExecuteJobRequest(job: name))
    }
    leader.startReady()
    leader.expectAccepted(.executeJob, ExecuteJobRequest(job: "uses-q"))
    leader.finishRuns()
    flow(&leader, "keyed", [FlowStep(name: "a")]) { $0.concurrency = Concurrency(limitPerKey: 1) }
    leader.enqueue("keyed") { $0.concurrencyKey = "k" }
    for grant in leader.startReady() where grant.jobName == "a" {
      leader.complete(grant) {
        $0.enqueues = [
          EnqueueRequest(job: "keyed", concurrencyKey: "k", parent: grant.execution.text)
        ]
      }
    }
    for _ in 0..<3 {
      leader.pass(.seconds(11))
      leader.finishRuns()
    }
  }
}
