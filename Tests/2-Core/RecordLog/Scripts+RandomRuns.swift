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

  /// A log that begins under version 9 is raised to version 10 after two thirds of its steps.
  static func runRandom(_ leader: inout Leader, seed: UInt64, steps: Int) {
    var mix = FeatureMix(random: SeededGenerator(seed: seed))
    mix.features += runFeatures
    prepare(&mix, &leader)
    let channel = NoticeChannel(name: "all", url: "https://example.org", allJobs: true)
    leader.expectAccepted(.createNoticeChannel, CreateNoticeChannelRequest(channel: channel))
    let raise = leader.machine.version >= .v10 ? 0 : steps * 2 / 3
    for step in 0..<steps {
      if step == raise {
        leader.raiseVersion(to: 10)
        mix.features += featuresOfVersion10 + featuresOfVersion10
      }
      if mix.isOne(in: 4) { mix.runStep(&leader) } else { mix.step(&leader) }
    }
    leader.pass(.hours(24 * 100))
    leader.clean()
  }
}

extension Scripts.FeatureMix {
  mutating func runStep(_ leader: inout Leader) {
    let grant = pick(leader.running)
    switch random.below(leader.machine.version >= .v10 ? 13 : 8) {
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
