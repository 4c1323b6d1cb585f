import ArgumentParser
import Leader
import Messages
import Queries
import StateMachine
import Units

/// `bench times`: measures the records that keep the states of a schedule's times.
struct TimesCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "times",
    abstract: "Measure the space that the states of a schedule for every minute take.",
    discussion: """
      Runs the state machine without a log, network or disks. The schedule has 'catchUp: each', and nobody \
      repairs its failed runs, so every one of them stays owed.
      """)

  @Option(help: "The number of days.") var days = 365
  @Option(help: "The failed runs, in percent.") var failures: UInt64 = 1

  func validate() throws {
    guard (1...3_660).contains(days), failures <= 100 else {
      throw ValidationError("--days must be between 1 and 3660, and --failures at most 100")
    }
  }

  func run() throws {
    var (node, random) = (try AppliedMachine(measuring: .times), SeededGenerator(seed: 1))
    let job = Job(name: "job", handler: "none", retry: RetryPolicy(retries: 0))
    let wanted = Schedule(job: "job", timing: .cron("* * * * *"), catchUp: .each)
    let hello = Hello(name: "worker", capacity: 1, anyHandler: true)
    try node.apply([
      (.createJob, CreateJobRequest(job: job).encoded()),
      (.createSchedule, CreateScheduleRequest(schedule: wanted).encoded()),
      (.openSession, OpenSessionRequest(hello: hello).encoded()),
    ])
    let (schedule, session) = (node.machine.allSchedules[0], node.machine.sessions.sessions[0].id)
    let (zones, start) = (node.machine.zones.hash, Instant(seconds: node.time.seconds + 60))
    let first = NextDue(schedule: schedule.id, number: 1, decided: schedule.decided, next: start)
    try node.apply([(.setNextDue, NextDueCommand(zones: zones, items: [first]).encoded())])
    var seconds = 0.0
    for due in (0..<Int64(days) * 1_440).lazy.map({ start + .minutes($0) }) {
      node.time = due
      let fire = FireCommand(
        schedule: schedule.id, number: 1, zones: zones, due: due, through: due, count: 1,
        next: due + .minutes(1))
      seconds += try node.apply([(.fire, fire.encoded())]).sum
      let pairs = node.machine.readyWork(for: [FreeSession(session: session, credits: 1)])
      seconds += try node.apply([(.grant, GrantCommand(pairs: pairs).encoded())]).sum
      guard let lease = node.machine.leases(of: session).first else {
        throw BenchFailure("the schedule started no run at \(due): use fewer --days or --failures")
      }
      let (id, token) = (lease.execution.text, lease.token.rawValue)
      let failure = FailExecutionRequest(
        session: session.text, fail: Fail(execution: id, token: token))
      let success = CompleteExecutionRequest(
        session: session.text, complete: Complete(execution: id, token: token))
      let fails = random.below(100) < failures
      seconds += try node.apply([
        fails ? (.fail, failure.encoded()) : (.complete, success.encoded())
      ]).sum
    }
    let owed = node.machine.owedTimes(of: schedule.id).count
    print("\(days * 1_440) times, \(owed) owed, \(node.sizes.count) records")
    print("\(node.sizes.values.reduce(0, +) / 1_024) KiB of keys and values")
    print("\(Int(seconds * 1e9) / (days * 1_440)) ns of apply for each time")
  }
}
