import Definitions
import Messages
import Queries
import StateMachine
import Units

/// Jobs that are applied together with their schedules, and renamed jobs.
extension Scripts {
  static func jobUnits(_ leader: inout Leader) {
    leader.worker(on: "h1", boot: "1")
    let hourly = Schedule(name: "hourly", job: "unit", timing: .cron("@hourly"))
    let daily = Schedule(name: "default", job: "unit", timing: .cron("@daily"), zone: "UTC")
    let valid = ApplyJobsRequest(
      jobs: ["unit", "other"].map { Job(name: $0, handler: "run") }, prune: true, owner: "git",
      withSchedules: true, schedules: [hourly, daily], commit: "0a1b")
    let refused: KeyValuePairs<String, Change<ApplyJobsRequest>> = [
      "required": { $0.withSchedules = false },
      "unknownReference": { $0.schedules[0].job = "none" },
      "givenTwice": { $0.schedules = [hourly, hourly] },
      "exclusive": { $0.jobs[0].schedule = "@daily" },
    ]
    for (rule, change) in refused {
      var request = valid
      change(&request)
      leader.expect(rule, .applyJobs, request)
    }
    let changes: [Change<ApplyJobsRequest>] = [
      { $0.validateOnly = true }, { _ in }, { _ in }, { $0.schedules[0].priority = 2 },
      { $0.schedules = [daily] },
      { ($0.jobs[1].enabled, $0.schedules[0].enabled) = (false, false) },
      { _ in }, { ($0.jobs, $0.schedules, $0.pruneOnly) = ([], [], ["other"]) },
      { ($0.jobs, $0.schedules) = ([], []) }, { _ in },
    ]
    for (index, change) in changes.enumerated() {
      var request = valid
      change(&request)
      // A pruned job with a live execution is kept, and the next apply restores it.
      if index == 8 {
        leader.enqueue("unit")
        leader.expect("jobHasLiveExecutions", .applyJobs, request)
        request.orphan = true
      }
      leader.expectAccepted(.applyJobs, request)
    }
    leader.work()
    for version: UInt64 in [2, 1] { leader.rollBack(job: "unit", to: version) }
  }

  static func renames(_ leader: inout Leader) {
    flowJobs(&leader)
    func rename(_ old: String, to new: String = "new", _ rule: String? = nil) {
      leader.expect(rule, .renameJob, bytes: RenameJobRequest(job: old, newName: new).encoded())
    }
    rename("a", to: "b", "exists")
    rename("a", to: "in side", "badName")
    let run = leader.enqueue("chain")
    rename("b", "rename.liveFlow")
    leader.work(failing: ["b"])
    leader.pass(.minutes(1))
    rename("chain", "rename.alert")
    let consumer = Consumer(name: "starts", filter: EventFilter(names: ["vm.*"]), job: "b")
    leader.expectAccepted(.createConsumer, CreateConsumerRequest(consumer: consumer))
    leader.expectAccepted(
      .renameJob, RenameJobRequest(job: "b", newName: "second", validateOnly: true))
    rename("b", to: "second")
    leader.expect(nil, .requeue, bytes: leader.requeueAsItRan(run) ?? [])
    leader.work()
    leader.rollBack(job: "chain", to: 1)

    rename("unit", to: "renamed")
    leader.expect(
      "rename.outdatedSet", .applyJobs,
      ApplyJobsRequest(jobs: [Job(name: "unit", handler: "run")], owner: "git"))
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "renamed"))
    leader.finishSteps()

    for name in ["heard", "read", "frozen", "held", "selected", "missing"] { leader.job(name) }
    let listener = #"{"event":"job.failing","handler":"on.sh","filter":"key = heard"}"#
    let handler = #"{"name":"declared","handler":"h.sh"}"#
    leader.expectAccepted(
      .applyModule, apply(manifest("m", handlers: handler, listeners: listener)))
    rename("declared", "rename.manifest")
    rename("heard", "rename.listener")
    let reader = Consumer(name: "reads", filter: EventFilter(source: "read"))
    leader.expectAccepted(.createConsumer, CreateConsumerRequest(consumer: reader))
    rename("read", "rename.consumer")
    flow(&leader, "dangling", [FlowStep(name: "missing")])
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "missing"))
    rename("frozen", to: "missing", "rename.step")
    leader.expectAccepted(.freeze, FreezeRequest(scope: .everything, filter: "name = frozen"))
    rename("frozen", "rename.freeze")
    leader.enqueue("held")
    for grant in leader.dispatch() {
      leader.fail(grant, .snoozed) { $0.next = .hold(Hold(scope: .job, span: .hours(1))) }
    }
    rename("held", "rename.hold")
    leader.enqueue("selected")
    leader.start(.cancel) { $0.filter = "job = selected" }
    rename("selected", "rename.operation")
  }
}
