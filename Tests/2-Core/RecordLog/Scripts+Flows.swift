import Definitions
import Messages
import Queries
import StateMachine
import Units

/// Flows of steps and of children, and fleets of hosts.
extension Scripts {
  private static let policies: [Execution.ChildPolicy] = [.failParent, .continue, .ignore]

  static func flow(
    _ leader: inout Leader, _ name: String, _ steps: [FlowStep],
    _ change: (inout Job) -> Void = { _ in }
  ) {
    // Version 13 rejects a cleanup step that does not say what it undoes.
    let isVersion13 = leader.machine.version.follows(.oneSetOfDefaults)
    leader.job(name) { job in
      (job.handler, job.retry, job.steps) = ("", nil, steps)
      change(&job)
      for index in job.steps.indices where isVersion13 && job.steps[index].lacksUndoes {
        job.steps[index].undoesAll = true
      }
    }
  }

  static func flowDefinitions(_ leader: inout Leader) {
    leader.worker(on: "h1")
    for name in ["a", "b", "c"] { leader.job(name) { $0.retry = RetryPolicy(retries: 0) } }
    refuseJobs(
      &leader,
      [
        ("exclusive", { $0.steps = [FlowStep(name: "a")] }),
        ("flow.cycle", { ($0.handler, $0.steps) = ("", [FlowStep(name: "a", needs: ["a"])]) }),
        (
          "flow.unknownStep", { ($0.handler, $0.steps) = ("", [FlowStep(name: "a", needs: ["z"])]) }
        ),
        ("givenTwice", { ($0.handler, $0.steps) = ("", [.init(name: "a"), .init(name: "a")]) }),
        ("outOfRange", { $0.target = Target(mode: .count, count: 10_001) }),
      ])
    let diamond = [
      FlowStep(name: "a"), FlowStep(name: "b", needs: ["a"], payload: json("[2]")),
      FlowStep(name: "c", needs: ["a"]), FlowStep(name: "last", job: "a", needs: ["b", "c"]),
    ]
    flow(&leader, "diamond", diamond)
    flow(&leader, "outer", [FlowStep(name: "diamond"), FlowStep(name: "c", needs: ["diamond"])])
    let child = EnqueueRequest(job: "a")
    leader.expect("flow.takesNoChildren", .enqueue, EnqueueRequest(job: "outer", children: [child]))
    leader.expect(
      "flow.notForChild", .enqueue,
      EnqueueRequest(job: "a", children: [EnqueueRequest(job: "a", dedupKey: "k")]))
    set(&leader, Settings(flowDepth: 1), "flow_depth")
    leader.expect("flow.tooDeep", .enqueue, EnqueueRequest(job: "outer"))
    set(&leader, Settings(flowWidth: 1), "flow_width")
    leader.expect("tooMany", .enqueue, EnqueueRequest(job: "a", children: [child, child]))
    set(&leader, Settings(), "flow_depth", "flow_width")
  }

  static func flowSteps(_ leader: inout Leader) {
    for policy in policies {
      let id = leader.enqueue("diamond") { $0.childPolicy = policy }
      leader.work(failing: ["b"])
      if policy == .failParent {
        // The leader has looked for the flow's archive before it was written.
        let job = leader.query(.getJob, GetJobRequest(job: "diamond").encoded())
        let source = RequeueSource(
          execution: id, job: Leader.id(job.flatMap { try? Job(decoding: $0) }?.id), payload: [],
          contentType: "", priority: 5, root: .none, labels: [])
        leader.expect(
          "flow.stillEnding", .requeue, bytes: RequeueCommand(sources: [source]).encoded())
      }
      leader.expect(nil, .requeue, bytes: leader.requeue(id, restartsFlow: policy == .ignore) ?? [])
      leader.work()
      leader.delete(id)
    }
    leader.enqueue("outer") { $0.delay = .seconds(5) }
    leader.pass(.seconds(5))
    leader.work(failing: ["c"])
    leader.proceed(leader.start(.requeue) { ($0.filter, $0.failedOnly) = ("job = outer", true) })
    leader.work()

    // A flow is cancelled, changed or loses a job while its first step runs.
    for round in 0..<3 {
      let id = leader.enqueue("outer")
      leader.finishSteps()
      guard let grant = leader.dispatch().first else { return leader.check(false) }
      if round == 0 {
        leader.expectAccepted(.cancelExecution, CancelExecutionRequest(execution: id.text))
      } else if round == 1 {
        let job = Job(name: "diamond", steps: [FlowStep(name: "c")])
        leader.expectAccepted(.updateJob, UpdateJobRequest(job: job, updateMask: ["steps"]))
      } else {
        leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "c", liveExecutions: .orphan))
      }
      leader.complete(grant) { $0.result = bytes(5_000) }
      leader.work()
      let rule = round == 2 ? "jobOfExecutionDeleted" : "flow.childRequeued"
      leader.expect(rule, .requeue, bytes: leader.requeue(grant.execution) ?? [])
    }
  }

  static func children(_ leader: inout Leader) {
    let inner = EnqueueRequest(job: "a", children: [EnqueueRequest(job: "a", priority: 1)])
    for policy in policies {
      let parent = leader.enqueue("a") {
        ($0.children, $0.childPolicy) = ([inner, EnqueueRequest(job: "b")], policy)
      }
      leader.enqueue("a") { ($0.parent, $0.delay) = (parent.text, .seconds(1)) }
      leader.work(failing: ["b"])
      leader.pass(.seconds(1))
      leader.work()
      leader.expect("executionEnded", .enqueue, EnqueueRequest(job: "a", parent: parent.text))
      leader.expect(nil, .requeue, bytes: leader.requeue(parent) ?? [])
      leader.work()
    }
    // A handler adds children, and runs again after them.
    leader.enqueueBatch([EnqueueRequest(job: "b"), inner])
    for grant in leader.dispatch() {
      leader.complete(grant) { $0.enqueues = [.init(job: "a", parent: grant.execution.text)] }
    }
    leader.work()
  }

  static func fleets(_ leader: inout Leader) {
    var sessions = ["h2", "h3", "h4"].map { leader.worker(on: $0) }
    leader.job("fleet") { ($0.retry, $0.target) = (RetryPolicy(retries: 0), Target(mode: .all)) }
    let targets = [
      Target(), Target(mode: .one), Target(mode: .count, count: 2), Target(mode: .count, count: 9),
      Target(mode: .all, wave: 2, wavePause: .seconds(5)),
      Target(mode: .all, wave: 1, stopAfter: 1),
    ]
    for target in targets {
      let id = leader.enqueue("fleet") { $0.target = target }
      leader.finishSteps()
      if let grant = leader.dispatch(1).first { leader.fail(grant) }
      for session in leader.machine.allSessions {
        for lease in leader.machine.leases(of: session.id) {
          if let grant = leader.machine.grant(of: lease.execution) { leader.complete(grant) }
        }
      }
      leader.pass(.seconds(6))
      leader.work()
      if target.wave > 0 { leader.expect(nil, .requeue, bytes: leader.requeue(id) ?? []) }
      leader.work()
    }
    // Two hosts are away when they have their turn, and one of them returns in time.
    for _ in 0..<2 { leader.close(sessions.removeLast()) }
    let patient = Target(mode: .all, waitForHost: .seconds(30), seenWithin: .minutes(1))
    leader.expectAccepted(.executeJob, ExecuteJobRequest(job: "fleet", target: patient))
    leader.work()
    leader.worker(on: "h3")
    leader.work()
    leader.pass(.minutes(2))
    leader.enqueue("fleet") { $0.target = patient }
    leader.enqueue("fleet") { $0.placement = Placement(required: "rack = none") }
    leader.work()
    leader.pass(.hours(24 * 100))
    leader.clean()
  }
}
