import Leader
import Messages
import Queries
import StateMachine
import Units

/// Incidents, silences, the cluster's findings and the watchdog's verdicts.
extension Scripts {
  private static func run(_ leader: inout Leader, _ name: String, error: String?) {
    leader.enqueue(name)
    for grant in leader.startReady() {
      if let error { leader.fail(grant) { $0.error = error } } else { leader.complete(grant) }
    }
  }

  private static func deliver(_ leader: inout Leader, after duration: TimeSpan) {
    leader.pass(duration)
    leader.notify()
  }

  static func incidents(_ leader: inout Leader) {
    leader.worker(on: "h1", boot: "1")
    var settings = mailServer
    settings.operators = ["pager"]
    leader.expectAccepted(.updateNoticeSettings, UpdateNoticeSettingsRequest(settings: settings))
    for name in ["pager", "team"] {
      let channel = NoticeChannel(name: name, url: "https://example.org", separate: name == "pager")
      leader.expectAccepted(.createNoticeChannel, CreateNoticeChannelRequest(channel: channel))
    }
    let jobs: KeyValuePairs<String, Change<Job>> = [
      "flaky": { _ in },
      "patient": { $0.notify = NotifyPolicy(to: ["team"], afterFailures: 2, once: true) },
      "paged": { $0.notify = NotifyPolicy(to: ["pager"], remindEvery: .hours(1)) },
      "here": { $0.placement = Placement(required: "host = h2") },
      "there": { $0.placement = Placement(required: "host = h2") },
      "unserved": { $0.placement = Placement(required: "rack = none") },
    ]
    for (name, change) in jobs {
      leader.job(name) {
        ($0.retry, $0.schedule) = (RetryPolicy(retries: 0, onLost: .fail), "* * * * *")
        $0.notify = NotifyPolicy(to: ["team"], startWithin: .minutes(1))
        change(&$0)
      }
    }
    for (round, error) in ["disk", "disk", "quota", nil, "disk", nil, "disk", nil].enumerated() {
      for name in round < 4 ? ["flaky", "patient", "paged"] : ["flaky"] {
        run(&leader, name, error: error)
      }
      deliver(&leader, after: round == 2 ? .hours(25) : .minutes(3))
      for id in leader.incidents where round < 2 {
        leader.expectAccepted(
          .acknowledgeIncident,
          AcknowledgeIncidentRequest(incident: id, note: "known", undo: round == 0))
      }
    }
    leader.expect("required", .acknowledgeIncident, AcknowledgeIncidentRequest())
    leader.expect(
      "notFound", .acknowledgeIncident, AcknowledgeIncidentRequest(incident: "job/none"))

    // Several jobs share the incident of their host.
    let session = leader.worker(on: "h2", boot: "1")
    _ = leader.begin("here", on: session)
    leader.lose(session)
    for name in ["here", "there", "unserved"] { leader.enqueue(name) }
    for duration: TimeSpan in [.minutes(2), .minutes(20), .hours(25)] {
      deliver(&leader, after: duration)
    }
    for id in leader.incidents {
      leader.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: id))
    }
    leader.review()
    let returned = leader.worker(on: "h2", boot: "2")
    leader.work()
    leader.review()
    deliver(&leader, after: .hours(2))
    leader.close(returned)

    run(&leader, "paged", error: "disk")
    deliver(&leader, after: .minutes(3))
    leader.expectAccepted(.disableJob, DisableJobRequest(job: "paged", permanent: true))
    deliver(&leader, after: .minutes(3))
    leader.expectAccepted(.enableJob, EnableJobRequest(job: "paged"))
    run(&leader, "paged", error: "disk")
    deliver(&leader, after: .minutes(3))
    for name in ["paged", "unserved"] {
      leader.expectAccepted(.deleteJob, DeleteJobRequest(job: name, liveExecutions: .cancel))
    }
  }

  static func silences(_ leader: inout Leader) {
    let until = leader.clock + .minutes(30)
    let refused: KeyValuePairs<String, Silence?> = [
      "required": nil, "required": Silence(job: "flaky"),
      "exclusive": Silence(job: "flaky", host: "h1", untilTime: until),
      "notFound": Silence(host: "none", untilTime: until),
    ]
    for (rule, silence) in refused {
      leader.expect(rule, .createSilence, CreateSilenceRequest(silence: silence))
    }
    for var silence in [Silence(job: "flaky"), Silence(host: "h1"), Silence(host: "h2")] {
      (silence.untilTime, silence.note) = (leader.clock + .minutes(30), "planned")
      leader.expectAccepted(
        .createSilence, CreateSilenceRequest(silence: silence, validateOnly: true))
      let answer = leader.expectAccepted(.createSilence, CreateSilenceRequest(silence: silence))
      run(&leader, silence.host == "h2" ? "here" : "flaky", error: "silenced")
      deliver(&leader, after: .minutes(5))
      if silence.host == "h1" {
        let request = DeleteSilenceRequest(silence: (try? Silence(decoding: answer))?.id ?? "")
        leader.expectAccepted(.deleteSilence, request)
        leader.expect("notFound", .deleteSilence, request)
      }
      deliver(&leader, after: .minutes(30))
    }
  }

  static func findings(_ leader: inout Leader) {
    for isSevere in [false, true] {
      leader.review([
        ClusterFinding(check: "disk", subject: "n1", isSevere: isSevere, message: "low")
      ])
      leader.notify()
    }
    // The operators take over the alerts of a channel that fails.
    run(&leader, "flaky", error: "unheard")
    for _ in 0..<2 {
      leader.pass(.minutes(6))
      leader.notify(only: "team", error: "timed out")
      leader.review()
    }
    deliver(&leader, after: .hours(25))
    let moved = NoticeChannel(name: "team", url: "https://example.org/new")
    leader.expectAccepted(.updateNoticeChannel, UpdateNoticeChannelRequest(channel: moved))
    deliver(&leader, after: .minutes(3))
    leader.review()

    // Rejected output is retried with each warning, until it is three days old.
    leader.job("talks") { $0.notify = NotifyPolicy(to: ["team"], on: [.output]) }
    leader.enqueue("talks")
    for grant in leader.startReady() {
      leader.log(grant)
      leader.complete(grant)
    }
    for _ in 0..<5 {
      leader.pass(.minutes(3))
      leader.notify(only: "team", error: "too large", isRejected: true)
      leader.review()
      leader.pass(.hours(25))
      leader.notify(only: "pager")
    }
  }

  static func verdicts(_ leader: inout Leader) {
    leader.job("watched") {
      ($0.schedule, $0.retry, $0.queue) = ("* * * * *", RetryPolicy(retries: 0), "own")
      $0.notify = NotifyPolicy(to: ["team"], successWithin: .hours(1), stoppedFor: .hours(1))
    }
    for status: WatchdogVerdict.Status in [.pending, .noRun, .unfinished, .cancelled] {
      leader.pass(.minutes(2))
      let now = leader.clock
      leader.judge("watched") {
        $0.owed = .init(time: now - .minutes(1), schedule: "default")
        $0.owed?.status = status
        $0.blamesScheduler = status == .noRun
        if status == .unfinished { $0.staleSince = now }
      }
      deliver(&leader, after: .minutes(3))
    }
    leader.expectAccepted(.triggerSchedule, TriggerScheduleRequest(schedule: "watched/default"))
    leader.work()
    let stops: [(CommandKind, CommandKind, Bytes)] = [
      (.pauseQueue, .resumeQueue, PauseQueueRequest(queue: "own").encoded()),
      (.disableJob, .enableJob, EnableJobRequest(job: "watched").encoded()),
      (
        .pauseSchedule, .resumeSchedule, PauseScheduleRequest(schedule: "watched/default").encoded()
      ),
    ]
    for (kind, resumption, body) in stops {
      leader.expect(nil, kind, bytes: body)
      leader.pass(.hours(2))
      let stop = leader.stop(of: "watched")
      leader.judge("watched") { ($0.stop, $0.isStopOverdue) = (stop, true) }
      deliver(&leader, after: .minutes(3))
      leader.expect(nil, resumption, bytes: body)
      leader.judge("watched") { _ in }
    }

    // An edit must not hide a run that is overdue.
    let id = leader.machine.schedule(named: "watched/default")?.id ?? .none
    leader.nextDue(id)
    leader.pass(.hours(1))
    let edited = Schedule(id: id.text, timing: .cron("*/1 * * * *"), pauseOnFailure: true)
    leader.expectAccepted(
      .updateSchedule,
      UpdateScheduleRequest(schedule: edited, updateMask: ["cron", "pause_on_failure"]))
    leader.fire(id)
    leader.work(failing: ["watched"])
    leader.judge("watched") { $0.hasImposedPause = true }
    deliver(&leader, after: .hours(25))
    leader.expectAccepted(.pauseSchedule, PauseScheduleRequest(schedule: id.text, permanent: true))
    leader.expectAccepted(.pauseQueue, PauseQueueRequest(queue: "own", permanent: true))
    leader.expectAccepted(.freeze, FreezeRequest(scope: .schedules, permanent: true))
    deliver(&leader, after: .hours(25))
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "watched", liveExecutions: .cancel))
  }
}
