internal import Checkers
internal import Client
internal import Messages
internal import Units

/// The records that a run works on. They are created before the run and deleted after it.
struct SetUp: Sendable {
  let client: LabClient
  let names: LabNames
  let scenario: Scenario

  static let cron = "* * * * * *"

  /// An existing cluster may have workers that serve every queue. They cannot run the load's jobs,
  /// so each attempt that they fail is retried soon, until one of the harness's workers gets it.
  static let retry = RetryPolicy(retries: 100, backoff: .fixed, delay: .milliseconds(50))

  private var hasSchedule: Bool { scenario.loads.contains(.schedule) }
  private var hasRegisters: Bool {
    scenario.loads.contains { if case .define = $0 { true } else { false } }
  }

  /// Creates the records. Returns the offset of the first event that belongs to the run.
  func make(_ recorder: Recorder) async throws -> UInt64 {
    let offset = try await client.lastOffset() + 1
    try await makeJob(names.job)
    let process = recorder.process()
    if hasRegisters {
      for position in 0..<LabNames.registers {
        let name = names.register(position)
        let call = recorder.begin(
          .define(.job, name: name, .create(value: "v0")), process: process, at: System.now)
        let (made, index) = try await makeJob(name, description: "v0")
        recorder.end(
          call, .acknowledged(.record(value: "v0", isOn: true, version: made.version)),
          index: index, tries: 2, at: System.now)
      }
    }
    if hasSchedule {
      try await makeJob(names.tick)
      var schedule = Schedule()
      schedule.name = names.schedule
      schedule.job = names.tick
      schedule.timing = .cron(SetUp.cron)
      schedule.overlap = .allow
      schedule.catchUp = .each
      let value = ScheduleReconstruction.value(SetUp.cron, in: "UTC")
      let call = recorder.begin(
        .define(.schedule, name: names.scheduleRecord, .create(value: value)), process: process,
        at: System.now)
      let (made, index): (Schedule, LogIndex) = try await client.writeWithIndex(
        Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule))
      recorder.end(
        call, .acknowledged(.record(value: value, isOn: true, version: made.version)),
        index: index, tries: 2, at: System.now)
    }
    return offset
  }

  @discardableResult
  private func makeJob(_ name: String, description: String = "") async throws -> (Job, LogIndex) {
    var job = Job(name: name, handler: "failover/none", queue: names.queue)
    job.description = description
    job.retry = SetUp.retry
    if name == names.job, scenario.startsOnce { job.retry = RetryPolicy(retries: 0, onLost: .fail) }
    if name == names.job, scenario.withoutContact > .zero {
      job.timeouts = Timeouts(withoutContact: scenario.withoutContact)
    }
    return try await client.writeWithIndex(Methods.JobService.createJob, CreateJobRequest(job: job))
  }

  /// Pauses the schedule, so that it fires no more.
  func pause(_ recorder: Recorder) async throws {
    guard hasSchedule else { return }
    let call = recorder.begin(
      .define(.schedule, name: names.scheduleRecord, .turn(on: false)), process: recorder.process(),
      at: System.now)
    let (paused, index): (Schedule, LogIndex) = try await client.writeWithIndex(
      Methods.ScheduleService.pauseSchedule, PauseScheduleRequest(schedule: names.schedule))
    recorder.end(
      call,
      .acknowledged(
        .record(
          value: ScheduleReconstruction.value(SetUp.cron, in: "UTC"), isOn: false,
          version: paused.version)),
      index: index, tries: 2, at: System.now)
  }

  /// Deletes the run's records, ignoring errors. Any records that remain have the run's name.
  func remove() async {
    for mode in ConsumerObservation.Mode.allCases where scenario.loads.contains(.consumers) {
      let _: Messages.Empty? = try? await client.write(
        Methods.ConsumerService.deleteConsumer,
        DeleteConsumerRequest(consumer: names.consumer(mode)))
    }
    var jobs = [names.job]
    if hasSchedule { jobs.append(names.tick) }
    if hasRegisters { jobs += (0..<LabNames.registers).map(names.register) }
    for job in jobs {
      let _: Messages.Empty? = try? await client.write(
        Methods.JobService.deleteJob, DeleteJobRequest(job: job, liveExecutions: .cancel))
    }
  }
}
