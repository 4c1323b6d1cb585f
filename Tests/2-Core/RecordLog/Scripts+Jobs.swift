import Messages
import StateMachine
import Units

extension Scripts {
  private static let badJobs: [Change<Job>] = [
    { $0.handler = "" }, { $0.handler = text(1_025) }, { $0.description = long },
    { $0.module = "No" }, { $0.module = "unknown" }, { $0.queue = "No" }, { $0.priority = 10 },
    { $0.config = bytes(256 << 10 | 1) },
    { $0.retry = RetryPolicy(retries: 1_001) },
    { $0.retry = RetryPolicy(backoff: .unrecognized(9)) },
    { $0.retry = RetryPolicy(delay: .seconds(-1)) }, { $0.retry = RetryPolicy(delay: .hours(721)) },
    { $0.retry = RetryPolicy(maxDelay: .hours(721)) },
    { $0.retry = RetryPolicy(jitterPercent: 101) },
    { $0.timeouts = Timeouts(attempt: .hours(721)) },
    { $0.timeouts = Timeouts(startWithin: .seconds(-1)) },
    { $0.schedule = text(257) },
    {
      $0.schedule = "@daily"
      $0.zone = text(256)
    },
  ]

  private static let unsupportedJobs: [Change<Job>] = [
    { $0.rate = RateLimit() }, { $0.deduplication = Deduplication() },
    { $0.placement = Placement(required: "a") }, { $0.target = Target(mode: .all) },
    { $0.payloadSchema = [0x7B, 0x7D] }, { $0.approval = Approval() },
    { $0.retention = Retention() }, { $0.secrets = [SecretReference(name: "s")] },
    { $0.pools = [PoolClaim(pool: "p")] }, { $0.fairnessPointer = "/a" },
    { $0.fairnessWeight = 1 }, { $0.logs = LogPolicy() },
    { $0.concurrency = Concurrency(limitPerKey: 1) },
    { $0.timeouts = Timeouts(total: .seconds(1)) },
    { $0.timeouts = Timeouts(progress: .seconds(1)) },
    { $0.timeouts = Timeouts(finishWithin: .seconds(1)) },
    { $0.timeouts = Timeouts(killGrace: .seconds(1)) },
    { $0.retry = RetryPolicy(multiplierPermille: 1) }, { $0.retry = RetryPolicy(lostLimit: 1) },
    { $0.retry = RetryPolicy(finalExitCodes: [1]) },
  ]

  static let fullJob: Change<Job> = { job in
    job.enabled = true
    job.description = "Every option that a job has – größte Sorgfalt"
    job.queue = "reports"
    job.priority = 2
    job.config = Bytes(#"{"to":["a@example.com"],"pages":12}"#.utf8)
    job.retry = RetryPolicy(
      retries: 2, backoff: .exponential, delay: .seconds(2), maxDelay: .seconds(60),
      jitterPercent: 10)
    job.timeouts = Timeouts(attempt: .seconds(90), startWithin: .hours(2))
    job.concurrency = Concurrency(limit: 3, keyPointer: "/customer")
    job.resources = ResourceLimits(
      memoryBytes: 1 << 28, cpuTime: .seconds(30), processes: 32, openFiles: 64,
      fileBytes: 1 << 20, scratchBytes: 1, cpuPermille: 500, network: true, strict: true)
    job.labels = [Label("rack", "b4"), Label("Überschrift", "日本語")]
    job.schedule = "30 2 1 1 *"
    job.zone = "Europe/Berlin"
  }

  static func jobs(_ leader: inout Leader) {
    for name in badNames {
      leader.expectRefused(.createJob, CreateJobRequest(job: Job(name: name)))
    }
    for labels in badLabels {
      leader.expectRefused(
        .createJob, CreateJobRequest(job: Job(name: "a", handler: "h", labels: labels)))
    }
    var all = Job(name: "a", handler: "h")
    for change in badJobs + unsupportedJobs {
      var job = Job(name: "a", handler: "h")
      change(&job)
      if !job.payloadSchema.isEmpty { continue }
      leader.expectRefused(.createJob, CreateJobRequest(job: job))
    }
    for change in unsupportedJobs { change(&all) }
    leader.expectRefused(.createJob, CreateJobRequest(job: all))
    leader.job("full", fullJob)
    leader.job("plain")
    var other = Job(name: "other", handler: "h")
    leader.expectAccepted(.createJob, CreateJobRequest(job: other, validateOnly: true))
    leader.expectRefused(.createJob, CreateJobRequest(job: Job(name: "plain", handler: "h")))
    leader.expectRefused(
      .createJob, CreateJobRequest(job: Job(name: "plain", handler: "h"), validateOnly: true))

    // Updates.
    leader.expectRefused(.updateJob, UpdateJobRequest(job: Job()))
    leader.expectRefused(.updateJob, UpdateJobRequest(job: Job(name: "nobody")))
    leader.expectRefused(.updateJob, UpdateJobRequest(job: Job(name: "plain"), expectedVersion: 9))
    leader.expectRefused(.updateJob, UpdateJobRequest(job: Job(name: "plain")))
    other = Job(name: "plain", handler: "h2")
    fullJob(&other)
    for path in [
      "module", "handler", "enabled", "description", "queue", "priority", "config", "retry",
      "timeouts", "concurrency", "schedule", "zone", "labels", "resources", "name",
    ] {
      leader.expectAccepted(.updateJob, UpdateJobRequest(job: other, updateMask: [path]))
    }
    leader.expectRefused(.updateJob, UpdateJobRequest(job: other, updateMask: ["creator"]))
    leader.expectAccepted(.updateJob, UpdateJobRequest(job: other, validateOnly: true))
    leader.expectAccepted(.updateJob, UpdateJobRequest(job: Job(name: "plain", handler: "run")))
    leader.expectAccepted(.updateJob, UpdateJobRequest(job: Job(name: "plain", handler: "run")))

    // Disables and enables a job.
    leader.expectRefused(.disableJob, DisableJobRequest(job: "plain", note: long))
    leader.expectRefused(.disableJob, DisableJobRequest(job: "plain", expectedVersion: 99))
    leader.expectAccepted(.disableJob, DisableJobRequest(job: "plain", note: "later"))
    leader.expectAccepted(.disableJob, DisableJobRequest(job: "plain"))
    leader.enqueue("plain")
    leader.expectRefused(.enableJob, EnableJobRequest(job: "nobody"))
    leader.expectRefused(.enableJob, EnableJobRequest())
    leader.expectAccepted(.enableJob, EnableJobRequest(job: "plain"))

    // Runs a job by hand.
    leader.expectRefused(
      .executeJob, ExecuteJobRequest(job: "plain", placement: Placement(required: "a")))
    leader.expectRefused(.executeJob, ExecuteJobRequest(job: "plain", target: Target(mode: .count)))
    leader.expectRefused(.executeJob, ExecuteJobRequest(job: "nobody"))
    leader.expectAccepted(.executeJob, ExecuteJobRequest(job: "plain", validateOnly: true))
    leader.expectAccepted(
      .executeJob,
      ExecuteJobRequest(
        job: "plain", payload: [0x31], queue: "new", priority: 1, labels: [Label("a", "b")]))

    // Deletions.
    leader.expectRefused(.deleteJob, DeleteJobRequest(job: "plain"))
    leader.expectRefused(
      .deleteJob, DeleteJobRequest(job: "plain", liveExecutions: .unrecognized(9)))
    leader.expectRefused(
      .deleteJob, DeleteJobRequest(job: "plain", liveExecutions: .orphan, expectedVersion: 99))
    leader.expectAccepted(
      .deleteJob, DeleteJobRequest(job: "plain", liveExecutions: .cancel, validateOnly: true))
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "plain", liveExecutions: .orphan))
    leader.expectRefused(.enqueue, EnqueueRequest(job: "plain"))
    leader.expectRefused(.createJob, CreateJobRequest(job: Job(name: "plain", handler: "h")))
    leader.expectRefused(.applyJobs, ApplyJobsRequest(jobs: [Job(name: "plain", handler: "h")]))
    let session = leader.session()
    leader.completeAll()
    leader.job("plain")
    // Deleting a job cancels its running executions and removes the waiting ones at once, at most
    // 500 in one entry.
    leader.job("swept") { $0.timeouts = Timeouts(attempt: .seconds(5)) }
    for _ in 0..<3 { leader.enqueue("swept") }
    let running = leader.dispatch()
    leader.expectAccepted(
      .enqueueBatch,
      EnqueueBatchRequest(requests: Array(repeating: EnqueueRequest(job: "swept"), count: 900)))
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "swept", liveExecutions: .cancel))
    for _ in 0..<3 { leader.tick(after: .milliseconds(5)) }
    if running.count == 3 {
      leader.fail(running[0], .cancelled)
      leader.complete(running[1])
    }
    leader.tick(after: .minutes(5))
    leader.finishSteps()
    leader.job("swept")
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "swept"))
    leader.expectAccepted(
      .closeSession, CloseSessionRequest(session: session.text), session: session)
  }

  static func jobSets(_ leader: inout Leader) {
    let some = [Job(name: "set-a", handler: "a"), Job(name: "set-b", handler: "b")]
    leader.expectRefused(
      .applyJobs, ApplyJobsRequest(jobs: Array(repeating: Job(name: "a"), count: 1_001)))
    leader.expectRefused(.applyJobs, ApplyJobsRequest(jobs: some, prune: true))
    leader.expectRefused(.applyJobs, ApplyJobsRequest(jobs: some + some))
    leader.expectRefused(.applyJobs, ApplyJobsRequest(jobs: some + [Job(name: "set-c")]))
    leader.expectRefused(
      .applyJobs, ApplyJobsRequest(jobs: [Job(name: "c", module: "unknown", handler: "h")]))
    leader.expectAccepted(
      .applyJobs, ApplyJobsRequest(jobs: some, owner: "finance", validateOnly: true))
    leader.expectAccepted(.applyJobs, ApplyJobsRequest(jobs: some, prune: true, owner: "finance"))
    var changed = some
    changed[0].schedule = "@hourly"
    fullJob(&changed[1])
    leader.expectAccepted(
      .applyJobs, ApplyJobsRequest(jobs: changed, owner: "finance", validateOnly: true))
    leader.expectAccepted(.applyJobs, ApplyJobsRequest(jobs: changed, owner: "finance"))
    leader.expectAccepted(.applyJobs, ApplyJobsRequest(jobs: changed, owner: "finance"))
    leader.expectAccepted(.applyJobs, ApplyJobsRequest(jobs: [some[0]]))
    leader.enqueue("set-b")
    leader.expectRefused(
      .applyJobs, ApplyJobsRequest(jobs: [some[0]], prune: true, owner: "finance"))
    _ = leader.session()
    leader.completeAll()
    leader.expectAccepted(
      .applyJobs,
      ApplyJobsRequest(jobs: [some[0]], prune: true, owner: "finance", validateOnly: true))
    leader.expectAccepted(
      .applyJobs, ApplyJobsRequest(jobs: [some[0]], prune: true, owner: "finance"))
  }
}
