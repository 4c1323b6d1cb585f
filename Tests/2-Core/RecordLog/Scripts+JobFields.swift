import Messages
import StateMachine
import Units

extension Scripts {
  /// Payload schemas and indexed labels.
  static func payloadFields(_ leader: inout Leader) {
    let bad: [(String, [IndexedLabel])] = [
      ("tooMany", (0..<5).map { IndexedLabel(key: "k\($0)") }), ("badLabelKey", [IndexedLabel()]),
      ("givenTwice", [IndexedLabel(key: "k"), IndexedLabel(key: "k")]),
      ("textTooLong", [IndexedLabel(key: "k", pointer: text(257))]),
      ("badPointer", [IndexedLabel(key: "k", pointer: "a")]),
      ("badPointer", [IndexedLabel(key: "k", pointer: "/a~2")]),
    ]
    var job = Job(name: "indexed", handler: "run", queue: "indexed")
    for (rule, labels) in bad {
      job.indexedLabels = labels
      leader.expect(rule, .createJob, CreateJobRequest(job: job))
    }
    job.indexedLabels = [
      IndexedLabel(key: "customer", pointer: "/customer/id"), IndexedLabel(key: "given"),
      IndexedLabel(key: "first", pointer: "/a~1b/0"),
    ]
    job.payloadSchema = bytes(256 << 10 | 1)
    leader.expect("tooLarge", .createJob, CreateJobRequest(job: job))
    job.payloadSchema = Bytes(#"{"type":"object"}"#.utf8)
    leader.expectAccepted(.createJob, CreateJobRequest(job: job))

    let payloads = [
      #"{"customer":{"id":"Müller"},"a/b":[1.50]}"#, #"{"customer":{"id":7},"a/b":[true]}"#,
      #"{"customer":{"id":null},"a/b":[{}]}"#, #"{"customer":{"id":"a\u00fc\n"}}"#,
      #"{"customer":{"id":"\#(text(300))"}}"#, "{}", "no JSON",
    ]
    let requests = payloads.map {
      EnqueueRequest(job: "indexed", payload: Bytes($0.utf8), labels: [Label("given", "g")])
    }
    for request in requests { leader.expectAccepted(.enqueue, request) }
    leader.enqueueBatch(requests)
    leader.enqueue("indexed") {
      $0.payload = requests[0].payload
      $0.labels = [Label("customer", "by hand")]
    }
    let session = leader.session("indexed", queues: ["indexed"])
    for grant in leader.dispatch(8) { leader.complete(grant) }
    job.indexedLabels = [IndexedLabel(key: "other", pointer: "/customer/id")]
    job.payloadSchema = []
    for path in ["indexed_labels", "payload_schema"] {
      leader.expectAccepted(.updateJob, UpdateJobRequest(job: job, updateMask: [path]))
    }
    leader.expectAccepted(.enqueue, requests[0])
    leader.completeAll()
    leader.close(session)
  }

  /// What a job gets for fields that are absent, or given without the field that they belong to.
  static func jobDefaults(_ leader: inout Leader) {
    let session = leader.session("defaults", queues: ["defaults"])
    /// The delays between attempts show the jitter in force.
    func failTwice(_ leader: inout Leader, _ name: String) {
      let id = leader.enqueue(name) { $0.queue = "defaults" }
      for _ in 0..<2 {
        guard let grant = leader.offer(id, to: session) else { return leader.check(false) }
        leader.fail(grant)
        leader.tick(after: .minutes(10))
      }
      leader.send(.cancelExecution, CancelExecutionRequest(execution: id.text))
    }
    let policies: [RetryPolicy?] = [
      nil, RetryPolicy(), RetryPolicy(retries: 3), RetryPolicy(retries: 3, jitterPercent: 20),
      RetryPolicy(delay: .seconds(7)), RetryPolicy(retries: 3, backoff: .fixed),
    ]
    for (index, retry) in policies.enumerated() {
      leader.job("retry-\(index)") { $0.retry = retry }
      failTwice(&leader, "retry-\(index)")
      let job = Job(name: "applied-\(index)", handler: "run", retry: retry)
      leader.expectAccepted(.applyJobs, ApplyJobsRequest(jobs: [job]))
      failTwice(&leader, job.name)
    }
    let declared = #"{"name":"declared","handler":"h.sh","retries":3}"#
    leader.expectAccepted(.applyModule, apply(manifest("retries", handlers: declared)))
    for name in ["retry-0", "retry-3", "declared"] {
      for mask in [["description"], ["timeouts.attempt"], ["retry.retries"], ["retry"], []] {
        var job = Job(name: name, handler: "run", description: "d", retry: RetryPolicy(retries: 5))
        job.timeouts = Timeouts(attempt: .seconds(9))
        leader.expectAccepted(.updateJob, UpdateJobRequest(job: job, updateMask: mask))
        failTwice(&leader, name)
      }
    }

    // A zone without a schedule is dropped.
    var zoned = Job(name: "zoned", handler: "run", zone: "Europe/Berlin")
    leader.expectAccepted(.createJob, CreateJobRequest(job: zoned, validateOnly: true))
    leader.expectAccepted(.createJob, CreateJobRequest(job: zoned))
    leader.expectAccepted(.applyJobs, ApplyJobsRequest(jobs: [zoned]))
    for (schedule, mask) in [("", ["zone"]), ("@daily", ["schedule"]), ("", ["zone"]), ("", [])] {
      zoned.schedule = schedule
      leader.expectAccepted(.updateJob, UpdateJobRequest(job: zoned, updateMask: mask))
    }
    (zoned.name, zoned.zone) = ("zoned-2", text(256))
    leader.expectAccepted(.applyJobs, ApplyJobsRequest(jobs: [zoned]))
    let timezone = #"{"name":"zoned-3","handler":"h.sh","timezone":"Europe/Berlin"}"#
    leader.expectAccepted(.applyModule, apply(manifest("zoned", handlers: timezone)))

    // The ended executions of a deleted job stay, and do not belong to a new job of its name.
    for how: DeleteJobRequest.LiveExecutions in [.unspecified, .refuse, .cancel, .orphan] {
      leader.job("ended") { ($0.queue, $0.retry) = ("defaults", RetryPolicy(retries: 0)) }
      let ids = (0..<3).map { _ in leader.enqueue("ended") }
      if let grant = leader.offer(ids[0], to: session) { leader.complete(grant) }
      if let grant = leader.offer(ids[1], to: session) { leader.fail(grant) }
      leader.expectAccepted(.cancelExecution, CancelExecutionRequest(execution: ids[2].text))
      leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "ended", liveExecutions: how))
      leader.expect("notFound", .deleteJob, DeleteJobRequest(job: "ended"))
    }
    leader.proceed(leader.start(.requeue) { $0.filter = "job = ended" })
    leader.tick(after: .hours(24 * 31))
    leader.retain()
    leader.close(session)
  }
}
