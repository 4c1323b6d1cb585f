import Messages
import StateMachine
import Units

/// Watched jobs, whose runs something else starts and reports.
extension Scripts {
  /// Reports a run that has taken a second, and returns its execution.
  @discardableResult
  private static func report(
    _ leader: inout Leader, _ run: String, line: UInt = #line,
    _ change: (inout ReportRunRequest) -> Void = { _ in }
  ) -> RecordID {
    var request = ReportRunRequest(
      job: "cron", runId: run, host: "legacy", startTime: leader.clock, duration: .seconds(1))
    change(&request)
    leader.principal = "wrapper"
    defer { leader.principal = "ann" }
    let answer = leader.expectAccepted(.reportRun, request, line: line)
    return Leader.id((try? ReportRunResponse(decoding: answer))?.execution)
  }

  static func reportedRuns(_ leader: inout Leader) {
    addPrincipal(&leader, "wrapper", Binding(role: .reporter, names: ["cron"]))
    leader.command("cron") {
      ($0.watched, $0.schedule, $0.successExitCodes) = (true, "* * * * *", [24])
      $0.notify = NotifyPolicy(
        to: ["a@example.org"], on: [.failed, .didNotStart, .output, .recovered])
      $0.notify?.startWithin = .minutes(2)
    }
    refusedReports(&leader)
    outcomesOfReports(&leader)
    missingReports(&leader)
    handOver(&leader)
  }

  private static func refusedReports(_ leader: inout Leader) {
    leader.expect("jobWatched", .enqueue, EnqueueRequest(job: "cron"))
    leader.expect("jobWatched", .triggerSchedule, TriggerScheduleRequest(schedule: "cron/default"))
    leader.expect("jobNotWatched", .reportRun, ReportRunRequest(job: "own", validateOnly: true))
    leader.expect("required", .reportRun, ReportRunRequest(job: "cron"))
    leader.expect("required", .reportRun, ReportRunRequest(job: "cron", runId: "r"))
    leader.principal = "wrapper"
    leader.expectRefused(
      .reportRun, ReportRunRequest(job: "own", runId: "r", startTime: leader.clock))
    report(&leader, "") { $0.validateOnly = true }
  }

  private static func outcomesOfReports(_ leader: inout Leader) {
    let log = LogLines(lines: [LogLine(stream: .stdout, text: "copied 3 files")]).encoded()
    let ahead = leader.clock + .hours(1)
    let outcomes: [(Change<ReportRunRequest>, Execution.State)] = [
      ({ $0.log = log }, .completed),
      ({ ($0.exitCode, $0.log, $0.noOutput) = (24, log, true) }, .completed),
      ({ ($0.exitCode, $0.error, $0.log) = (1, "disk full", log) }, .failed),
      ({ $0.signal = 9 }, .failed), ({ ($0.duration, $0.lost) = (nil, true) }, .failed),
    ]
    for (index, (change, state)) in outcomes.enumerated() {
      leader.fire(job: "cron")
      let id = report(&leader, "r\(index)") { $0.duration = nil }
      leader.check(leader.state(of: id), is: .running)
      leader.pass(.seconds(5))
      leader.check(report(&leader, "r\(index)", change), is: id)
      leader.check(leader.state(of: id), is: state)
      leader.notify()
    }
    // A repeated report changes nothing.
    leader.check(report(&leader, "r0"), is: .none)
    let hanging = report(&leader, "hanging") { $0.duration = nil }
    leader.expect(
      "jobWatched", .abandonExecution, AbandonExecutionRequest(execution: hanging.text, force: true)
    )
    leader.cancel(hanging)
    // A host whose clock is ahead excuses only the runs within the job's start limit.
    report(&leader, "ahead") { $0.startTime = ahead }
    for _ in 0..<3 { leader.fire(job: "cron") }
    leader.check(leader.executions(of: "cron").count { $0.endTime == nil }, is: 1)
  }

  private static func missingReports(_ leader: inout Leader) {
    for _ in 0..<3 { leader.fire(job: "cron") }
    leader.pass(.seconds(30))
    leader.check(leader.executions(of: "cron").contains { $0.state == .expired })
    leader.notify()
    report(&leader, "after a gap")
    leader.check(leader.executions(of: "cron").allSatisfy { $0.endTime != nil })
    leader.fire(job: "cron")
    leader.expectAccepted(.pauseSchedule, PauseScheduleRequest(schedule: "cron/default"))
    leader.pass(.minutes(3))
    leader.check(leader.executions(of: "cron").first?.state, is: .cancelled)
    leader.expectAccepted(.resumeSchedule, PauseScheduleRequest(schedule: "cron/default"))
    leader.notify()
  }

  /// The cluster takes the job over, but cron still starts it.
  private static func handOver(_ leader: inout Leader) {
    leader.worker(on: "h1", boot: "1")
    leader.fire(job: "cron")
    let start = leader.clock
    leader.edit("cron", "watched") { _ in }
    leader.pass(.seconds(5))
    leader.check(report(&leader, "before") { $0.startTime = start } != .none)
    leader.check(report(&leader, "twice"), is: .none)
    leader.pass(.seconds(30))
    leader.check(leader.health(of: "cron").reason, is: .runsTwice)
    for _ in 0..<2 {
      leader.notify()
      leader.fire(job: "cron")
      leader.work()
    }
    leader.check(leader.health(of: "cron").state, is: .healthy)
    leader.edit("cron", "watched") { $0.watched = true }
    leader.fire(job: "cron")
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "cron", liveExecutions: .cancel))
    leader.pass(.minutes(3))
    leader.notify()
  }
}
