import Leader
import Messages
import StateMachine
import Units

/// Random work with many flows and alerts, in which the features of machine version 10 meet the
/// earlier ones.
extension Scripts {
  static let runFeatures: [Change<Job>] = [
    { $0.notify = NotifyPolicy(to: ["all"], startWithin: .minutes(1), successWithin: .minutes(3)) },
    { ($0.schedule, $0.timeouts) = ("* * * * *", Timeouts(startWithin: .minutes(1))) },
    { $0.timeouts = Timeouts(withoutContact: .minutes(5)) },
    { ($0.childPolicy, $0.concurrency) = (.ignore, Concurrency(limit: 1)) },
    { ($0.handler, $0.steps) = ("", [FlowStep(name: "plain"), FlowStep(name: "f3")]) },
    { $0.payloadSchema = json(parameterSchema) },
  ]

  static let featuresOfVersion10: [Change<Job>] = [
    { ($0.handler, $0.steps) = ("", commandSteps) },
    {
      ($0.handler, $0.steps) = ("", [FlowStep(name: "f3"), FlowStep(name: "plain", when: .always)])
    },
    { $0.target = Target(mode: .all, waitForHost: .seconds(9), wavePercent: 50, canary: 1) },
    { $0.notify = NotifyPolicy(to: ["all"], on: [.output], remindEvery: .hours(1)) },
  ]
}

extension Scripts.FeatureMix {
  mutating func runStep(_ leader: inout Leader) {
    let grant = pick(leader.running)
    switch random.below(13) {
    case 0: leader.pass(.seconds(40))
    case 1: if let grant { leader.log(grant) }
    case 2:
      if let id = pick(recent), let body = leader.requeueAsItRan(id) {
        leader.send(.requeue, bytes: body)
      }
    case 3: if let schedule = pick(leader.machine.allSchedules) { leader.fire(schedule.id) }
    case 4...7:
      if let grant { leader.complete(grant) { $0.result = Scripts.json(#"{"all":[1,2]}"#) } }
      leader.startReady()
    case 8: leader.rollBack(job: "f\(random.below(4))", to: 1 + random.below(4))
    case 9:
      guard let grant else { return }
      leader.send(
        .abandonExecution,
        AbandonExecutionRequest(execution: grant.execution.text, cancel: isOne(in: 2), force: true))
    case 10: leader.notify(error: "too large", isRejected: true)
    case 11: leader.send(.forgetHost, ForgetHostRequest(host: "h\(random.below(3))"))
    default: leader.send(.runCommand, RunCommandRequest(command: "id", target: Target(mode: .all)))
    }
  }
}
