import Messages
import StateMachine
import Units

/// Setting the cluster's time back, with something waiting in each source of timers.
extension Scripts {
  static func rewinds(_ leader: inout Leader) {
    leader.propose(.confirmTime, ConfirmTimeCommand().encoded())
    roles(&leader)
    watchedJobs(&leader)
    flowJobs(&leader)
    leader.enqueue("failing")
    leader.work(failing: ["failing"])
    leader.pass(.minutes(1))
    leader.notify()

    // The clock jumps ahead, and all of the following happens in the future.
    leader.pass(.hours(48))
    leader.job("rated") { ($0.rate, $0.schedule) = (RateLimit(permits: 1), "* * * * *") }
    leader.job("throttled") {
      $0.deduplication = Deduplication(conflict: .throttle, window: .minutes(5))
    }
    for name in ["rated", "chain"] { leader.fire(job: name) }
    for name in ["rated", "slow", "asks", "fleet", "chain"] { leader.enqueue(name) }
    leader.enqueue("throttled") { $0.dedupKey = "k" }
    leader.enqueue("a") {
      ($0.delay, $0.timeouts) = (.minutes(5), Timeouts(total: .hours(1), startWithin: .hours(1)))
    }
    leader.expectAccepted(.addHost, sshHost("db"))
    for grant in leader.startReady() where grant.jobName != "slow" && grant.jobName != "fleet" {
      leader.fail(grant)
    }
    let until = leader.clock + .minutes(10)
    leader.expectAccepted(
      .createSilence, CreateSilenceRequest(silence: Silence(job: "slow", untilTime: until)))
    leader.expectAccepted(.drainHost, DrainHostRequest(host: "h2", untilTime: until))
    leader.expectAccepted(
      .freeze, FreezeRequest(scope: .queues, filter: "name = small", untilTime: until))
    leader.expectAccepted(.pauseQueue, PauseQueueRequest(queue: "small", untilTime: until))
    leader.expectAccepted(.pauseSchedule, PauseScheduleRequest(schedule: "stale/default"))
    let stop = leader.stop(of: "stale")
    leader.judge("stale") { $0.stop = stop }
    signIn(&leader, by: "ann", as: "early")
    leader.expectAccepted(.setLockOut, SetLockOutRequest(principal: "publisher", locked: true))
    let route = #"{"name":"h","capabilities":{"routes":[{"name":"r","event":"vm.up","dedup":{}}]}}"#
    leader.expectAccepted(.applyModule, apply(json(route)))
    let consumer = Consumer(name: "c", filter: EventFilter(names: ["vm.*"]))
    leader.expectAccepted(.createConsumer, CreateConsumerRequest(consumer: consumer))
    leader.expectAccepted(.callHook, CallHookRequest(module: "h", route: "r", payload: json("{}")))
    leader.fetch("c")
    let operation = leader.start(.requeue) { $0.failedOnly = true }

    leader.setTimeBack(by: .hours(47))
    leader.proceed(operation)
    for _ in 0..<3 {
      leader.pass(.minutes(6))
      leader.notify()
      leader.finishRuns()
      leader.fetch("c")
    }
    // The scheduled runs that fired too early are not repeated.
    leader.fire(job: "rated")
    leader.pass(.hours(47))
    leader.fire(job: "rated")
    leader.clean()
  }
}
