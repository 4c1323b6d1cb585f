import Definitions
import Messages
import StateMachine
import Units

/// Deploys of a module, and the events of its handlers.
extension Scripts {
  /// A deploy keeps what an operator has changed, and a module keeps a bounded history.
  static func deployments(_ leader: inout Leader) {
    func release(_ number: UInt8, _ schedule: String = "@daily") -> Bytes {
      let job = #"{"name":"d","handler":"d.sh","schedule":"\#(schedule)","retries":\#(number % 3)}"#
      return manifest("deploys", release: "\(number)", handlers: job)
    }
    leader.deploy(release(30), bundle: 30)
    let edit = Job(name: "d", priority: 1, schedule: "@hourly")
    leader.expectAccepted(
      .updateJob, UpdateJobRequest(job: edit, updateMask: ["priority", "schedule"]))
    leader.expectAccepted(.disableJob, DisableJobRequest(job: "d", note: "by hand"))
    leader.expectAccepted(.pauseSchedule, PauseScheduleRequest(schedule: "d/default"))
    leader.deploy(release(31), bundle: 31)
    leader.deploy(release(32, "@weekly"), bundle: 32)
    leader.deploy(release(33, ""), bundle: 33)
    leader.deploy(manifest("deploys", release: "34"), bundle: 34)
    leader.rollBack("deploys", to: "31")
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "d"))
    leader.deploy(release(31), bundle: 31)
    for number: UInt8 in 35..<60 { leader.deploy(release(number), bundle: number) }

    // A disabled module is rolled back, and another job takes the name of its suspended one.
    leader.expectAccepted(.disableModule, DisableModuleRequest(module: "deploys"))
    leader.rollBack("deploys")
    leader.job("d")
    leader.expect("foreignJob", .enableModule, EnableModuleRequest(module: "deploys"))
    leader.expectAccepted(.deleteModule, DeleteModuleRequest(module: "deploys"))
  }

  /// The `source` of events, and clients that publish the names of the runtime's own events.
  static func eventSources(_ leader: inout Leader) {
    let listeners = ["execution.failed", "vm.created"].enumerated().map {
      #"{"event":"\#($1)","handler":"on.ts","name":"on-\#($0)","queue":"on"}"#
    }
    leader.deploy(
      manifest(
        "emits", handlers: #"{"name":"emits","handler":"e.ts","retries":0}"#,
        listeners: listeners.joined(separator: ","), emitters: #"{"event":"vm.created"}"#),
      bundle: 70)
    leader.job("emits-plain") { $0.retry = RetryPolicy(retries: 0) }
    leader.job("emits-named") { ($0.module, $0.retry) = ("emits", RetryPolicy(retries: 0)) }
    let events = [
      EventDraft(name: "vm.created"), EventDraft(name: "vm.created", source: "scanner"),
      EventDraft(name: "vm.undeclared"), EventDraft(name: "execution.failed"),
      EventDraft(name: "execution.failed", source: "emits"), EventDraft(name: "job.created"),
    ]
    for principal in ["", BuiltInPrincipal.anonymous, "carillon", "ann"] {
      leader.principal = principal
      for event in events {
        leader.expectAccepted(.publishEvents, PublishEventsRequest(events: [event]))
      }
    }
    let reserved = EventDraft(name: "execution.failed", source: "carillon")
    leader.expect("reservedSource", .publishEvents, PublishEventsRequest(events: [reserved]))

    let session = leader.session("emits")
    for job in ["emits", "emits-plain", "emits-named"] {
      guard let grant = leader.offer(leader.enqueue(job), to: session) else {
        return leader.check(false)
      }
      leader.complete(grant) { $0.events = [reserved] }
      leader.complete(grant) { $0.events = events }
    }
    // With no retry left, each outcome that counts as an attempt ends the execution.
    let outcomes: [Attempt.Outcome] = [
      .unspecified, .failed, .timeout, .cancelled, .lost, .memory, .interrupted, .snoozed,
    ]
    for outcome in outcomes {
      for next: Fail.Next? in [nil, .final(true), .retryAfter(.seconds(1))] {
        guard let grant = leader.offer(leader.enqueue("emits"), to: session) else {
          return leader.check(false)
        }
        leader.fail(grant, outcome) { ($0.next, $0.signal) = (next, 9) }
      }
    }
    leader.tick(after: .minutes(10))
    for grant in leader.dispatch() { leader.complete(grant) { $0.events = [events[2]] } }
    leader.close(session)
  }
}
