import Messages
import Testing
import Units

@testable import Definitions
@testable import StateMachine

/// Updates by mask and comparisons of jobs use the same fields.
@Suite struct JobValidationTests {
  private static let base = JobValidation.normalized(
    Job(name: "a", handler: "run"), at: StateMachine.newestVersion)

  /// Differs from `base` in every field that an update may change, and in others.
  private static var other: Job {
    var job = Job(name: "b", id: "1", version: 2, module: "m", handler: "other", enabled: false)
    job.description = "text"
    job.queue = "slow"
    job.priority = 1
    job.config = Bytes("{}".utf8)
    job.retry = RetryPolicy(retries: 1)
    job.timeouts = Timeouts(attempt: .seconds(1))
    job.concurrency = Concurrency(limit: 1)
    job.schedule = "@daily"
    job.zone = "Europe/Berlin"
    job.labels = [Label("rack", "b")]
    job.resources = ResourceLimits(processes: 1)
    job.creator = "ann"
    return job
  }

  private static let fields = [
    "module", "handler", "enabled", "description", "queue", "priority", "config", "retry",
    "timeouts", "concurrency", "schedule", "zone", "labels", "resources",
  ]

  @Test func maskChangesOnlyTheFieldsThatItNames() throws {
    for field in JobValidationTests.fields {
      let merged = try JobValidation.merge(
        JobValidationTests.base, JobValidationTests.other, [field])
      #expect(JobValidation.changed(JobValidationTests.base, merged) == [field])
      #expect(merged.name == "a" && merged.creator.isEmpty)
    }
    #expect(throws: Refusal.notUpdatable(.job, path: "creator")) {
      try JobValidation.merge(
        JobValidationTests.base, JobValidationTests.other, ["name", "creator"])
    }
  }

  @Test func changedFieldsAreListedInAFixedOrder() {
    let base = JobValidationTests.base
    let other = JobValidation.normalized(JobValidationTests.other, at: StateMachine.newestVersion)
    #expect(JobValidation.changed(base, other) == JobValidationTests.fields)
    // A job without the field is enabled.
    var enabled = base
    enabled.enabled = true
    #expect(JobValidation.changed(base, enabled).isEmpty)
  }

  @Test func maskMayNameTheTimeoutOrTheRetriesAlone() throws {
    var (base, new) = (Job(name: "a"), Job(name: "a"))
    base.retry = RetryPolicy(retries: 1, delay: .seconds(9))
    (new.retry, new.timeouts) = (RetryPolicy(retries: 7), Timeouts(attempt: .seconds(5)))
    let mask = ["retry.retries", "timeouts.attempt"]
    let merged = try JobValidation.merge(base, new, mask)
    #expect(
      merged.retry == RetryPolicy(retries: 7, delay: .seconds(9)) && merged.timeouts == new.timeouts
    )
  }
}
