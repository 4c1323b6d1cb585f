import Leader
import Messages
import Queries
import StateMachine
import Units

/// Runs of every shape, which end in every way.
extension Scripts {
  enum RunEnding: String, CaseIterable {
    case success, failure, cancellation, timeout, deletion
    case failedCleanup = "failed-cleanup"
    case lostHost = "lost-host"
    case drainedHost = "drained-host"
  }

  private static let cleanupSteps: Set = ["undo", "tidy", "remove", "last", "unlock"]

  /// Starts the runs, raises the version if necessary, ends the runs, and requeues them.
  static func runs(_ leader: inout Leader, _ ending: RunEnding, at version: UInt32) {
    runJobs(&leader)
    var ids = [.success, .failure].contains(ending) ? requeuedRuns(&leader) : []
    ids += startRuns(&leader, ending)
    leader.startReady()
    if ending != .success {
      // The first runs are in their second steps, or already clean up, when the others begin.
      leader.endAttempts {
        ending == .cancellation && ["nested", "tidied"].contains($0.labels.first?.value)
      }
      ids += startRuns(
        &leader, ending, only: ["script", "rollout", "nested", "collects", "tidied"])
      leader.startReady()
    }
    if ending == .failure || ending == .success { leader.enqueue("script") }
    leader.check(leader.running.count > 10)
    leader.raiseVersion(to: version)
    leader.send(.deleteSecret, DeleteSecretRequest(secret: "step"))
    // A child that is added now follows the rules of its parent.
    if let parent = ids.first(where: { leader.execution($0).job == "a" }) {
      leader.send(
        .enqueue, EnqueueRequest(job: "pinned", parent: parent.text, target: Target(mode: .one)))
    }
    end(ids, by: ending, &leader)
    leader.approve(leader.blocked.filter { leader.execution($0).approval?.decision == .waiting })
    leader.pass(.minutes(1))
    leader.finishRuns()
    if [.success, .failure, .failedCleanup, .cancellation].contains(ending) {
      leader.sendAll(.requeue, ids.compactMap { leader.requeue($0) })
      leader.finishRuns()
    }
    leader.pass(.hours(24 * 100))
    if ending == .success { leader.clean() }
  }

  private static func runJobs(_ leader: inout Leader) {
    flowJobs(&leader)
    for name in ["shared", "wide"] {
      leader.expectAccepted(.createPool, CreatePoolRequest(pool: Pool(name: name, units: 2)))
    }
    leader.expectAccepted(.createSecret, CreateSecretRequest(secret: sealed("step")))
    let schema = json(#"{"properties":{"k":{"type":"string","default":"v","x-variable":true}}}"#)
    leader.job("takes") {
      ($0.retry, $0.payloadSchema, $0.secrets) = (
        RetryPolicy(retries: 0), schema, [.init(name: "step")]
      )
    }
    let make = FlowStep(name: "make", command: "make")
    let tidy = FlowStep(name: "tidy", command: "tidy", when: .always)
    let shapes: KeyValuePairs<String, [FlowStep]> = [
      "script": commandSteps,
      "rollout": [make, FlowStep(name: "check", needs: ["make"], command: "check"), tidy],
      "pinned": [FlowStep(name: "first", command: "true", on: "host = h2"), make],
      "tidied": [make, tidy],
      "spread": [make, tidy],
      "nested": [
        FlowStep(name: "tidied", timeout: .minutes(2)), FlowStep(name: "b", needs: ["tidied"]),
        FlowStep(name: "last", job: "pinned", when: .always),
      ],
      "items": [
        make, FlowStep(name: "takes", needs: ["make"], forEach: "/payload/all", parallel: 1),
        FlowStep(name: "own", job: "takes", needs: ["make"], payload: json("{}")),
        FlowStep(name: "plain", job: "takes", needs: ["make"]),
      ],
      "collects": [
        FlowStep(name: "make", command: "make", retries: 1),
        FlowStep(name: "remove", command: "rm", when: .always, forEach: "/results/make/all"),
      ],
      "lenient": [
        FlowStep(name: "a"), FlowStep(name: "unlock", job: "a", needs: ["a"], when: .always),
        FlowStep(name: "b", needs: ["unlock"]),
        FlowStep(name: "undo", job: "b", needs: ["b"], when: .failure),
      ],
      "pooled": [make, FlowStep(name: "next", needs: ["make"], command: "next")],
      "wraps": [FlowStep(name: "a"), FlowStep(name: "once", job: "single", needs: ["a"])],
    ]
    flow(
      &leader, "single",
      [make, FlowStep(name: "there", needs: ["make"], command: "true", on: "host = h2")])
    for (name, steps) in shapes {
      flow(&leader, name, steps) {
        if steps.contains(where: { !$0.command.isEmpty }) {
          $0.retry = RetryPolicy(retries: 0, backoff: .fixed, delay: .seconds(1))
        }
        $0.notify = NotifyPolicy(to: ["a@example.org"])
        switch name {
        case "rollout":
          ($0.target, $0.concurrency) = (
            Target(mode: .all, waitForHost: .seconds(30)), Concurrency(limit: 2)
          )
        case "spread":
          ($0.target, $0.pools) = (Target(mode: .all), [PoolClaim(pool: "wide")])
          $0.concurrency = Concurrency(limit: 1)
        case "items": $0.payloadSchema = schema
        case "lenient": $0.childPolicy = .continue
        case "pooled":
          ($0.pools, $0.concurrency) = ([PoolClaim(pool: "shared")], Concurrency(limitPerKey: 1))
        default: break
        }
      }
    }
    let steps = """
      [{"name":"make","command":"make"},{"name":"check","needs":["make"],"command":"check"},\
      {"name":"tidy","command":"tidy","when":"always","undoes":"all"}]
      """
    leader.expectAccepted(
      .applyModule, apply(manifest("runs", handlers: #"{"name":"declared","steps":\#(steps)}"#)))
  }

  /// Returns requeued runs, which keep the steps that completed before.
  private static func requeuedRuns(_ leader: inout Leader) -> [RecordID] {
    let failed = ["pooled", "script", "lenient"].map { leader.enqueue($0) }
    leader.finishRuns { ["next", "each", "b"].contains($0.step) }
    return failed.map { id in
      let answer = leader.expect(nil, .requeue, bytes: leader.requeue(id) ?? [])
      return Leader.id((try? RequeueExecutionsResponse(decoding: answer))?.items.first?.requeuedAs)
    }
  }

  private static func startRuns(_ leader: inout Leader, _ ending: RunEnding, only: [String] = [])
    -> [RecordID]
  {
    let names = [
      "script", "rollout", "tidied", "nested", "collects", "lenient", "declared", "gated", "fleet",
      "wraps", "chain", "chain", "spread",
    ]
    var requests = names.map { EnqueueRequest(job: $0) }
    requests += [
      EnqueueRequest(job: "items", payload: json(#"{"k":"run","all":[{},{"k":"item"}]}"#)),
      EnqueueRequest(job: "pooled", concurrencyKey: "k"),
      EnqueueRequest(job: "pooled", concurrencyKey: "k"),
      EnqueueRequest(job: "pinned", target: Target(mode: .one)),
      EnqueueRequest(job: "tidied", delay: .seconds(20)),
      EnqueueRequest(job: "chain", delay: .seconds(1)),
      EnqueueRequest(job: "asks", target: Target(mode: .all)),
      EnqueueRequest(
        job: "a", children: [EnqueueRequest(job: "b"), EnqueueRequest(job: "tidied")]),
    ]
    let commands = requests.filter { only.isEmpty || only.contains($0.job) }.map { request in
      var request = request
      request.labels = [Label("run", request.job)]
      if ending == .timeout, request.job != "nested" {
        request.timeouts = Timeouts(total: .minutes(3))
      }
      return Leader.command(.enqueue, request.encoded())
    }
    return leader.apply(commands).map { outcome in
      guard case .success(let answer) = outcome else {
        leader.unexpected.append("a run was refused: \(outcome)")
        return .none
      }
      return Leader.id((try? EnqueueResponse(decoding: answer))?.execution)
    }
  }

  private static func end(_ ids: [RecordID], by ending: RunEnding, _ leader: inout Leader) {
    switch ending {
    case .success:
      // A queue's window holds back only the runs that have not started.
      leader.endAttempts()
      leader.startReady()
      leader.expectAccepted(
        .updateQueue, UpdateQueueRequest(queue: Queue(name: "default", windows: [window])))
      leader.planWindows()
      leader.pass(.seconds(11))
      leader.endAttempts()
      leader.startReady()
      leader.expectAccepted(.updateQueue, UpdateQueueRequest(queue: Queue(name: "default")))
    case .failure:
      // The rollout fails on one host only.
      leader.finishRuns {
        !cleanupSteps.contains($0.step) && $0.job != "pinned"
          && ($0.job != "rollout" || $0.worker == "h2")
      }
    case .failedCleanup:
      leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "pinned", liveExecutions: .cancel))
      leader.finishRuns { cleanupSteps.contains($0.step) || $0.step == "each" }
    case .cancellation:
      leader.sendAll(
        .cancelExecution, ids.map { CancelExecutionRequest(execution: $0.text).encoded() })
      leader.finishSteps()
      leader.endAttempts()
      leader.finishSteps()
      leader.proceed(leader.start(.cancel) { $0.filter = "state = PENDING" })
    case .timeout:
      for _ in 0..<2 {
        leader.pass(.seconds(125))
        let leases = leader.running.map { LeaseID(execution: $0.execution, token: $0.token) }
        leader.propose(.timeoutAttempts, TimeoutCommand(leases: leases).encoded())
        leader.finishSteps()
      }
    case .deletion:
      leader.expectAccepted(.disableModule, DisableModuleRequest(module: "runs"))
      leader.expectAccepted(.deleteModule, DeleteModuleRequest(module: "runs"))
      for name in ["script", "tidied", "rollout", "b"] {
        leader.expectAccepted(.deleteJob, DeleteJobRequest(job: name, liveExecutions: .cancel))
      }
      leader.expectAccepted(.disableJob, DisableJobRequest(job: "collects"))
      for name in ["collects", "lenient"] {
        leader.expectAccepted(.deleteJob, DeleteJobRequest(job: name, liveExecutions: .orphan))
      }
      leader.proceed(leader.start(.purge) { $0.subject = "default" })
    case .lostHost:
      let sessions = leader.machine.allSessions.map(\.id)
      leader.endAttempts { $0.step == "make" && $0.job != "rollout" }
      for session in sessions { leader.lose(session) }
      leader.worker(on: "h3", boot: "1")
      for seconds: Int64 in [1, 15, 40, 600, 7_200] {
        leader.pass(.seconds(seconds))
        leader.finishRuns()
      }
      leader.expectAccepted(.forgetHost, ForgetHostRequest(host: "h1"))
      leader.pass(.seconds(1))
      leader.worker(on: "h2", boot: "2")
    case .drainedHost:
      leader.expectAccepted(.drainHost, DrainHostRequest(host: "h1"))
      leader.expectAccepted(.drainHost, DrainHostRequest(host: "h2", holdSteps: true))
      for seconds: Int64 in [15, 40, 600] {
        leader.finishRuns()
        leader.pass(.seconds(seconds))
      }
      for host in ["h1", "h2"] { leader.expectAccepted(.resumeHost, ResumeHostRequest(host: host)) }
    }
  }
}
