import Messages
import TestKit
import Testing
import Units

@testable import Leader
@testable import StateMachine

/// As many definitions as the limits allow.
@Suite struct ManyTests {
  @Test func setMayContainAsManyJobsAsTheLimitAllows() throws {
    var node = SingleNode()
    let jobs = (0..<StateMachine.maxJobs).map { number in
      var job = Job(name: "job-\(number)", handler: "run")
      job.schedule = "\(number % 60) 5 * * *"
      return job
    }
    var set = ApplyJobsRequest(jobs: jobs, owner: "me")
    #expect(node.send(.applyJobs, set).isSuccess)
    #expect(node.machine.jobs.count == jobs.count)
    set.jobs = Array(jobs.prefix(1))
    set.prune = true
    #expect(node.send(.applyJobs, set).isSuccess)
    #expect(node.machine.jobs.count == 1 && node.machine.schedules.schedules.count == 1)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func thousandsOfSchedulesAreDeletedInSteps() throws {
    var node = SingleNode()
    _ = node.job("one")
    _ = node.job("other")
    let count = 3_000
    for number in 0..<count {
      for job in ["one", "other"] where job == "one" || number < 10 {
        let schedule = Schedule(name: "s\(number)", job: job, timing: .cron("0 5 * * *"))
        #expect(node.send(.createSchedule, CreateScheduleRequest(schedule: schedule)).isSuccess)
      }
    }
    let twice = Schedule(name: "s7", job: "one", timing: .cron("0 6 * * *"))
    #expect(
      node.send(.createSchedule, CreateScheduleRequest(schedule: twice)).reason == .alreadyExists)
    let before = node.machine.events.next
    let old = node.machine.jobs.slot(named: "one").map { node.machine.jobs[job: $0].id }
    #expect(node.send(.deleteJob, DeleteJobRequest(job: "one")).isSuccess)
    #expect(node.machine.schedules.schedules.count == 10)
    // The names are free at once, while the old schedules are removed a few at a time.
    _ = node.job("one")
    #expect(node.send(.createSchedule, CreateScheduleRequest(schedule: twice)).isSuccess)
    var entries = 0
    while node.machine.hasUnfinishedSteps, entries < count {
      #expect(node.output.changes.count < 10 * StateMachine.removedPerEntry)
      if entries % 10 == 0 { #expect(try node.reloaded().memoryLines == node.machine.memoryLines) }
      node.tick(after: .milliseconds(5))
      entries += 1
    }
    // One event for each schedule, and three for the job's deletion, its creation and its new
    // schedule.
    #expect(node.machine.events.next - before == UInt64(count) + 3)
    #expect(old != nil && node.store[Keys.key(.scheduleRemoval, old ?? .none)] == nil)
    #expect(node.store.keys.count { $0.first == Keys.Kind.schedule.rawValue } == 11)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    #expect(node.send(.deleteSchedule, DeleteScheduleRequest(schedule: "other/s7")).isSuccess)
    #expect(node.send(.deleteSchedule, DeleteScheduleRequest(schedule: "one/s7")).isSuccess)
  }

  /// Each entry cancels a few executions, the oldest first. A node that starts meanwhile continues
  /// in the same way.
  @Test func thousandsOfExecutionsAreCancelledInSteps() throws {
    var node = SingleNode()
    _ = node.job("one")
    _ = node.job("other")
    let session = node.session()
    var running: [Grant] = []
    for job in ["one", "other", "one"] {
      let batch = EnqueueBatchRequest(
        requests: Array(repeating: EnqueueRequest(job: job), count: JobCancellation.maximum * 3 / 4)
      )
      #expect(node.send(.enqueueBatch, batch).isSuccess)
      if running.isEmpty { running = node.dispatch([session], credits: 10) }
    }
    #expect(running.count == 10)
    #expect(
      node.send(.deleteJob, DeleteJobRequest(job: "one", liveExecutions: .cancel)).isSuccess)
    // Loading thousands of executions takes most of this test's time.
    let restarts = Sample.fixed(oneIn: 5, of: stride(from: 30, through: 300, by: 30))
    var entries = 0
    while !node.machine.jobCancellations.isEmpty, entries < 1_000 {
      let before = node.machine.executions.count
      node.tick(after: .milliseconds(1))
      #expect(before - node.machine.executions.count <= StateMachine.sweptPerEntry)
      entries += 1
      guard restarts.contains(entries) else { continue }
      #expect(try node.reloaded().memoryLines == node.machine.memoryLines, "entry \(entries)")
    }
    #expect(entries >= JobCancellation.maximum * 3 / 2 / StateMachine.sweptPerEntry)
    // Running executions are left for their worker to end.
    #expect(node.machine.executions.count == JobCancellation.maximum * 3 / 4 + running.count)
    #expect(
      running.allSatisfy { grant in
        node.machine.executions.slot(of: grant.execution).map {
          node.machine.executions[$0].cancelling == .jobDeleted
        } ?? false
      })
  }
}
