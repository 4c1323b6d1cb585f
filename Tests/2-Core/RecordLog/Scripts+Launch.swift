import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// The job fields of machine version 9 that say how and where an attempt runs.
extension Scripts {
  static func launchFields(_ leader: inout Leader) {
    refuseJobs(
      &leader,
      [
        ("exclusive", { $0.command = "true" }),
        ("badLaunch.blank", { ($0.handler, $0.command) = ("", " ") }),
        ("badLaunch.relativePath", { $0.directory = "srv" }),
        ("badLaunch.indirectPath", { ($0.isolation, $0.writablePaths) = (.sandbox, ["/a/../b"]) }),
        ("badLaunch.variableName", { $0.environment = [Label("A=B", "")] }),
        ("badLaunch.reservedVariable", { $0.environment = [Label("CARILLON_JOB", "")] }),
        ("badLaunch.userName", { $0.user = "-root" }),
        ("badLaunch.nestedSecret", { $0.secrets = [.init(name: "a"), .init(name: "a/b")] }),
        ("outOfRange", { $0.secrets = [.init(name: "a", delivery: .descriptor(4))] }),
        ("outOfRange", { $0.retry = RetryPolicy(multiplierPermille: 999) }),
        ("outOfRange", { $0.retry = RetryPolicy(finalExitCodes: [256]) }),
        ("outOfRange", { $0.logs = LogPolicy(limitBytes: 1) }),
        ("durationOutOfRange", { $0.timeouts = Timeouts(killGrace: .hours(2)) }),
        ("badSelector", { $0.placement = Placement(required: "rack =") }),
      ])
    let nul = #"{"name":"nul","command":"a\u0000"}"#
    leader.expect("badLaunch.nul", .applyModule, apply(manifest("nul", handlers: nul)))

    // Apply alone decides which worker may run each of these jobs.
    let jobs: [Change<Job>] = [
      { ($0.handler, $0.command, $0.shell, $0.input) = ("", "date", "/bin/bash", "text") },
      { ($0.user, $0.directory, $0.waitForBackground) = ("postgres", "/srv", true) },
      { ($0.isolation, $0.writablePaths) = (.sandbox, ["/var/tmp"]) },
      { ($0.isolation, $0.logs) = (.host, LogPolicy(overflow: .truncate)) },
      { $0.masking = MaskingPolicy(defaults: false, rules: ["a+"]) },
      { $0.resources = ResourceLimits(memoryBytes: 1 << 30, cpuPermille: 500, strict: true) },
      { ($0.module, $0.handler) = ("functions", "sync.py#run") },
      { ($0.module, $0.handler) = ("functions", "sync.ts") },
      { ($0.module, $0.handler) = ("functions", "script.ts") },
    ]
    leader.deploy(manifest("functions"), bundle: 1)
    var request = apply(manifest("functions"), bundle: [1])
    (request.name, request.functions) = ("functions", BundleFunctions(scripts: ["script.ts"]))
    leader.expectAccepted(.applyModule, request)
    let session = leader.session()
    var waiting: [RecordID] = []
    for (index, change) in jobs.enumerated() {
      leader.job("launch\(index)", change)
      waiting.append(leader.enqueue("launch\(index)"))
    }
    var all = Leader.capabilities
    all.features.append("cpu")
    for capabilities in [Capabilities(), .init(features: ["launch"], users: ["nobody"]), all] {
      leader.expectAccepted(.setCapabilities, capabilities, session: session)
      waiting.removeAll { id in leader.offer(id, to: session).map { leader.complete($0) } != nil }
    }
    leader.check(waiting.isEmpty)
    leader.close(session)
  }

  /// Retries, time limits and long jobs, as a job sets them and as a request does.
  static func attemptRules(_ leader: inout Leader) {
    let session = leader.worker(on: "rules")
    let retry = RetryPolicy(
      retries: 3, delay: .seconds(1), multiplierPermille: 3_000, lostLimit: 2, finalExitCodes: [7],
      onLost: .repeat)
    let timeouts = Timeouts(
      attempt: .minutes(1), total: .minutes(3), progress: .seconds(30), finishWithin: .seconds(10),
      killGrace: .seconds(5), withoutContact: .minutes(2))
    leader.job("plain")
    leader.job("ruled") { ($0.retry, $0.timeouts) = (retry, timeouts) }
    let report = AttemptReport(
      duration: .seconds(1), cpuTime: .milliseconds(20), peakMemoryBytes: 4_096,
      unenforced: ["cpu"], logBytes: 90, logDroppedBytes: 10)
    let failures: [Change<Fail>] = [
      { ($0.exitCode, $0.signal, $0.reason, $0.report) = (1, 9, "killed", report) },
      { ($0.exitCode, $0.result, $0.events) = (7, json("[7]"), [EventDraft(name: "went.wrong")]) },
      { $0.outcome = .memory }, { $0.outcome = .timeout }, { $0.outcome = .interrupted },
    ]
    for job in ["ruled", "plain"] {
      let rules: Change<EnqueueRequest> = {
        if job == "plain" { ($0.retry, $0.timeouts) = (retry, timeouts) }
      }
      for failure in failures {
        let id = leader.enqueue(job, rules)
        for _ in 0..<2 {
          if let grant = leader.offer(id, to: session) { leader.fail(grant, .failed, failure) }
          leader.pass(.seconds(6))
        }
      }
      let running = leader.begin(job, on: session, rules)
      for _ in 0..<2 { leader.pass(.seconds(100)) }
      if let running { leader.complete(running) { $0.report = report } }
    }
    leader.job("once") { $0.retry = RetryPolicy(retries: 0, onLost: .fail) }
    leader.job("quiet") { $0.logs = LogPolicy(limitBytes: 1_024, overflow: .fail) }
    let late = leader.clock + .seconds(1)
    if let grant = leader.begin("quiet", on: session, { $0.finishByTime = late }) {
      var chunk = LogChunk(execution: grant.execution.text, data: [1], token: grant.token.rawValue)
      chunk.uncompressedBytes = 1_000
      for offset: UInt64 in [0, 1_000] {
        chunk.offset = offset
        leader.expectAccepted(.appendLogs, AppendLogsRequest(chunk: chunk), session: session)
      }
      for grace: Int64 in [60, 90, 5] {
        let cancel = CancelExecutionRequest(
          execution: grant.execution.text, reason: "enough", grace: .seconds(grace))
        leader.expectAccepted(.cancelExecution, cancel)
      }
      leader.pass(.minutes(1))
    }
    for job in ["once", "ruled"] { _ = leader.begin(job, on: session) }
    leader.start(.cancel) { ($0.filter, $0.grace) = ("job = plain", .seconds(2)) }
    leader.expectAccepted(.drainWorker, DrainWorkerRequest(worker: "rules", note: "patching"))
    leader.propose(.sessionLost, SessionLostCommand(session: session, term: leader.term).encoded())
    leader.pass(.minutes(5))

    // A key that the client needs for a short time only.
    var short = Leader.command(.enqueue, EnqueueRequest(job: "once").encoded(), key: "short")
    short.header.idempotency?.ttl = 30
    for duration: Int64 in [1, 10, 300, 1] { leader.apply([short], after: .seconds(duration)) }
    leader.proceed(leader.start(.cancel) { $0.filter = "priority = 5" })
  }

  /// The keys that version 9 added to a job of a manifest, in sets that are valid together.
  static let jobKeys = [
    #""command":"date","shell":"/bin/bash","input":"text","environment":{"A":"b"},"user":"db""#,
    #""handler":"h.py#run","directory":"/srv","waitForBackground":true,"labels":{"team":"db"}"#,
    #""handler":"h.sh","isolation":"sandbox","writablePaths":["/tmp"],"masking":{"rules":["a"]}"#,
    #""handler":"h.sh","secrets":[{"name":"a","file":"A"},{"name":"b","descriptor":5}]"#,
    #""handler":"h.sh","resources":{"memoryBytes":"64MiB","cpuPermille":500,"strict":true}"#,
    #""handler":"h.sh","retry":{"delay":"2s","onLost":"fail","multiplierPermille":1500}"#,
    #""handler":"h.sh","retry":{"backoff":"fixed","lostLimit":2,"finalExitCodes":[3]}"#,
    #""handler":"h.sh","totalTimeout":"1m","finishWithin":"5s","startWithin":"30s""#,
    #""handler":"h.sh","progressTimeout":"1m","killGrace":"3s","withoutContact":"1h""#,
    #""handler":"h.sh","logs":{"limitBytes":2048},"retention":{"keepLast":1,"failed":{"count":2}}"#,
    #""handler":"h.sh","notify":{"to":["ops@example.org"],"on":["failed"],"longerThan":"5s"}"#,
    #""handler":"h.sh","placement":{"required":"rack = a","preferred":"host = h1"}"#,
    #""handler":"h.sh","target":{"wave":1,"wavePause":"2s","stopAfter":1,"waitForHost":"9s"}"#,
    #""steps":[{"name":"plain"},{"name":"b","job":"plain","needs":["plain"],"payload":[1]}]"#,
    #""handler":"h.sh","childPolicy":"ignore","concurrencyPerKey":1,"concurrencyPointer":"/k""#,
    #""handler":"h.sh","fairnessPointer":"/k","fairnessWeight":3,"rate":{"permits":1,"burst":2}"#,
    #""handler":"h.sh","pools":[{"pool":"shared","units":2}],"enabled":true"#,
    #""handler":"h.sh","deduplication":{"conflict":"debounce","keyPointer":"/k","window":"3s"}"#,
    #""handler":"h.sh","approval":{"by":"admin","expiresAfter":"1m"}"#,
    #""handler":"h.sh","schedule":"@reboot","timezone":"Europe/Berlin""#,
    #""handler":"h.sh","schedules":[{"every":"1m","pauseOnFailure":true,"queue":"slow"}]"#,
    #""handler":"h.sh","schedules":[{"name":"b","cron":"@daily","payload":{"k":1},"priority":2,"#
      + #""overlap":"buffer-one","exclusions":[{"cron":"0 1 * * *","span":"1h"}]}]"#,
  ]

  /// Deploys one job with each set of keys in turn. A job of the API follows it through updates.
  static func manifestKeys(_ leader: inout Leader) {
    let session = leader.worker(on: "h1")
    leader.expectAccepted(.createPool, CreatePoolRequest(pool: Pool(name: "shared", units: 2)))
    for (index, keys) in jobKeys.enumerated() {
      let handler = #"{"name":"declared",\#(keys)}"#
      leader.expectAccepted(.applyModule, apply(manifest("keys", handlers: handler)))
      leader.enqueue("declared") { $0.payload = json(#"{"k":1}"#) }
      let found = leader.query(.getJob, GetJobRequest(job: "declared").encoded())
      guard var job = found.flatMap({ try? Job(decoding: $0) }) else { return leader.check(false) }
      (job.name, job.id, job.module, job.counts, job.warnings) = ("copy", "", "", [], [])
      if index % 2 == 0 {
        leader.expectAccepted(.applyJobs, ApplyJobsRequest(jobs: [job], owner: "set\(index % 3)"))
      } else {
        leader.expectAccepted(.updateJob, UpdateJobRequest(job: job))
      }
      leader.work(failing: index % 3 == 0 ? ["declared"] : [])
    }

    // An operator's change of each field, and a deploy that has to keep it or to replace it.
    var job = Job(name: "declared", fairnessPointer: "/k", fairnessWeight: 2, user: "other")
    (job.rate, job.approval) = (RateLimit(permits: 5), Approval(notSelf: true))
    (job.placement, job.target) = (Placement(required: "rack = a"), Target(mode: .all))
    (job.environment, job.directory) = ([Label("A", "b")], "/tmp")
    job.timeouts = Timeouts(total: .hours(1), withoutContact: .hours(1))
    let paths = """
      rate deduplication placement target approval retention secrets pools fairness_pointer \
      fairness_weight logs child_policy command shell input environment directory user \
      wait_for_background at_boot isolation writable_paths masking notify steps timeouts.total \
      timeouts.without_contact retry.on_lost concurrency.limit_per_key
      """
    for path in paths.split(separator: " ") {
      leader.expectAccepted(.updateJob, UpdateJobRequest(job: job, updateMask: [String(path)]))
    }
    for keys in [jobKeys[21], jobKeys[1], jobKeys[15]] {
      let handler = #"{"name":"declared",\#(keys)}"#
      leader.expectAccepted(.applyModule, apply(manifest("keys", handlers: handler)))
    }
    leader.close(session)
  }

  static func placement(_ leader: inout Leader) {
    let sessions = [leader.worker(on: "a1"), leader.worker(on: "b1", rack: "b")]
    leader.job("placed") { $0.placement = Placement(required: "rack:*", preferred: "rack = b") }
    for required in ["", "rack = b", "host = a1 AND NOT rack = b", "rack = c"] {
      let id = leader.enqueue("placed") { $0.placement = Placement(required: required) }
      for session in sessions {
        if let grant = leader.offer(id, to: session) {
          leader.fail(grant) { $0.next = .final(true) }
        }
      }
      if let body = leader.requeue(id) { leader.expect(nil, .requeue, bytes: body) }
    }
    leader.expectAccepted(
      .executeJob, ExecuteJobRequest(job: "placed", placement: Placement(preferred: "host = a1")))
    leader.work()
    for session in sessions { leader.close(session) }
  }

  static func boots(_ leader: inout Leader) {
    leader.job("booted") { ($0.atBoot, $0.placement) = (true, Placement(required: "rack = a")) }
    for (rack, boot) in [("a", "1"), ("a", "1"), ("a", "2"), ("b", "3")] {
      leader.pass(.seconds(1))
      let session = leader.worker(on: "booting", rack: rack, boot: boot)
      leader.work()
      leader.expectAccepted(
        .closeSession, CloseSessionRequest(session: session.text, reason: "shutdown"))
    }
  }
}
