import Definitions
import Leader
import Messages
import Queries
import Replica
import StateMachine
import Units

/// Jobs that are scheduled every second and send notifications. An operator moves them between
/// hosts, one of which does not exist, changes their recipients and pauses their schedules.
enum WatchedJobs {
  static let flow = "watched-flow"
  static let step = "watched-step"
  static let scheduled = ["watched-a", "watched-b", flow]
  static let schedules = scheduled.map { "\($0)/every" }
  /// The jobs that have a placement.
  static let placed = ["watched-a", "watched-b", step]
  static let policies: [Schedule.Overlap] = [
    .skip, .allow, .bufferOne, .bufferAll, .terminateOther,
  ]

  static func job(_ name: String) -> Job {
    var job = Job(name: name)
    if name == flow {
      job.steps = [FlowStep(name: step)]
    } else {
      job.handler = "run"
      job.retry = RetryPolicy(retries: 1, backoff: .fixed, delay: .milliseconds(100))
      job.placement = Placement(required: "host = away")
    }
    if name != step { job.notify = NotifyPolicy(to: ["first@example.org"]) }
    return job
  }
}

extension Simulation {
  var hasWatchedJobs: Bool { seed % 8 == 7 }
  private var handlesIncidents: Bool { seed / 16 % 2 == 1 }

  /// Creates the jobs, retrying until that succeeds. After that, each call checks their health and
  /// changes one of them.
  func driveWatchedJobs() {
    queue.add(.client(.watchedJobs), at: now + .milliseconds(isHealed ? 200 : 500))
    guard let leader, let machine = nodes[leader].replicaBox?.read({ $0.machine })
    else { return }
    let jobs = (WatchedJobs.scheduled + [WatchedJobs.step]).compactMap {
      machine.answer(.getJob, GetJobRequest(job: $0), as: Job.self)
    }
    // The decision may be delayed, lost or repeated like any other request.
    if let decision = machine.alertDecisions { ask(decision, .freeze) }
    var decided = machine
    decided.applyAlone(decided.diagnoseJobs())
    decided.applyAlone(decided.alertDecisions)
    for job in jobs { checkHealth(of: job, among: jobs, in: machine, decided: decided) }
    if isHealed {
      // Remove the placement rules, because every execution has to end.
      for job in jobs where job.placement?.required.isEmpty == false { move(job.name, to: nil) }
      if let step = jobs.first(where: { $0.name == WatchedJobs.step }) {
        cancelStrandedSteps(of: step, on: leader)
      }
    } else if WatchedJobs.schedules.allSatisfy({ machine.schedule(named: $0) != nil }) {
      changeWatchedJob()
      if handlesIncidents { handleIncident(in: machine) }
    } else {
      setUpWatchedJobs(hasJobs: !jobs.isEmpty)
    }
  }

  /// A flow that has begun keeps the placement of its step, so an edit cannot free that step.
  private func cancelStrandedSteps(of job: Job, on index: Int) {
    guard var replica = nodes[index].replicaBox?.read({ $0 }) else { return }
    let store = nodes[index].disk.store
    for record in replica.records(Keys.all(.live), reading: { store.read($0) }) {
      let id = RecordID(Simulation.number(record.key[1..<9]))
      guard replica.machine.liveState(of: id) == .pending,
        let step = replica.machine.liveExecution(id), step.job == job.name,
        step.jobVersion < job.version
      else { continue }
      operate(.cancelExecution, CancelExecutionRequest(execution: id.text))
    }
  }

  private func operate(_ kind: CommandKind, _ request: some WireMessage) {
    ask(Command(CommandHeader(kind, principal: "test"), body: request.encoded()), .freeze)
  }

  private func setUpWatchedJobs(hasJobs: Bool) {
    if !hasJobs {
      let names = [WatchedJobs.step] + WatchedJobs.scheduled
      operate(.applyJobs, ApplyJobsRequest(jobs: names.map(WatchedJobs.job)))
    }
    for (index, name) in WatchedJobs.scheduled.enumerated() {
      let policy = WatchedJobs.policies[
        (Int(seed / 8 % 5) + 2 * index) % WatchedJobs.policies.count]
      var schedule = Schedule(name: "every", job: name, timing: .cron("* * * * * *"))
      (schedule.overlap, schedule.lateness) = (
        name == WatchedJobs.flow ? .skip : policy, .seconds(1)
      )
      if index == 1 { schedule.catchUp = .nothing }
      operate(.createSchedule, CreateScheduleRequest(schedule: schedule))
    }
  }

  private func changeWatchedJob() {
    let index = Int(random.clients.below(3))
    let name = WatchedJobs.scheduled[index]
    switch random.clients.below(10) {
    case 0: move(WatchedJobs.placed[index], to: "w\(random.clients.below(3))")
    case 1, 2: move(WatchedJobs.placed[index], to: "away")
    case 3...6:
      var job = Job(name: name)
      job.notify = NotifyPolicy(to: ["r\(random.clients.below(100))@example.org"])
      operate(.updateJob, UpdateJobRequest(job: job, updateMask: ["notify.to"]))
    case 7:
      operate(
        .pauseSchedule,
        PauseScheduleRequest(schedule: "\(name)/every", untilTime: latestTimestamp + .seconds(2)))
    default: break
    }
  }

  private func handleIncident(in machine: StateMachine) {
    let name = random.clients.pick(WatchedJobs.scheduled) ?? ""
    switch random.clients.below(8) {
    case 0:
      let silence = Silence(job: name, untilTime: latestTimestamp + .seconds(2))
      operate(.createSilence, CreateSilenceRequest(silence: silence))
    case 1:
      guard let silence = machine.silences(ofJob: "").first else { return }
      operate(.deleteSilence, DeleteSilenceRequest(silence: silence.id))
    case 2, 3:
      let list = machine.answer(
        .listIncidents, ListIncidentsRequest(), as: ListIncidentsResponse.self)
      guard let id = random.clients.pick(list?.incidents ?? [])?.id else { return }
      operate(
        .acknowledgeIncident,
        AcknowledgeIncidentRequest(incident: id, undo: random.clients.happens(300)))
    case 4:
      let settings = NoticeSettings(operators: machine.hasOperators ? [] : ["ops@example.org"])
      operate(
        .updateNoticeSettings,
        UpdateNoticeSettingsRequest(settings: settings, updateMask: ["operators"]))
    case 5, 6:
      // The finding opens while there are operators, and ends once they have been removed.
      var monitor = ClusterMonitor()
      let disk = ClusterFinding(
        check: "disk", subject: "n1", isSevere: true, message: "low", nextStep: "")
      if let command = monitor.review(observed: [disk], of: machine, at: machine.time) {
        ask(command, .freeze)
      }
    default: break
    }
  }

  private func move(_ name: String, to host: String?) {
    var job = Job(name: name)
    job.placement = host.map { Placement(required: "host = \($0)") }
    operate(.updateJob, UpdateJobRequest(job: job, updateMask: ["placement"]))
  }

  /// Checks that an enabled job that has missed three scheduled runs in a row, without being
  /// paused, is unhealthy and has a notification queued for its recipients. The missed runs are
  /// derived from the times alone. `decided` is the state after the leader's next decision.
  private func checkHealth(
    of job: Job, among jobs: [Job], in machine: StateMachine, decided: StateMachine
  ) {
    guard let schedule = machine.schedule(named: "\(job.name)/every"), schedule.isActive else {
      return
    }
    // The newest scheduled run may be about to start, so the three before it count.
    let first = schedule.decided - .seconds(3)
    let runner = job.name == WatchedJobs.flow ? jobs.first { $0.name == WatchedJobs.step } : job
    guard schedule.updated < first, runner?.lastRunTime ?? .epoch < first else { return }
    let missed = "'\(job.name)' has not started since \(first), and \(schedule.decided) is decided"
    guard job.health?.state != .healthy else { return fail("\(missed), but it is healthy") }
    // The entry after an edit notifies a new recipient.
    guard job.updateTime != machine.time else { return }
    // A silence withholds notifications until the entry after its deletion.
    if handlesIncidents,
      !machine.silences(ofJob: job.name).isEmpty || machine.needsTick(at: machine.time)
    {
      return
    }
    for recipient in job.notify?.to ?? [] {
      let request = ListNoticesRequest(job: job.name, recipient: recipient, undelivered: true)
      let newest = decided.answer(.listNotices, request, as: ListNoticesResponse.self)?.notices
        .first
      if newest == nil || newest?.kind == .recovered, decided.undecidedAlerts == 0 {
        fail("\(missed), but \(recipient) has no notification")
      }
    }
  }
}

extension StateMachine {
  fileprivate var alertDecisions: Command? { decideAlerts(cluster: "simulated") { _ in nil } }

  fileprivate mutating func applyAlone(_ command: Command?) {
    guard let command else { return }
    var (batch, output) = (CommandBatch(), ApplyOutput())
    batch.append(command)
    batch.stamp(time: time + .microseconds(1), seed: 0, takesSmallStep: false)
    apply(index: index.next(), term: term, batch: batch.bytes, into: &output)
  }

  fileprivate func silences(ofJob job: String) -> [Silence] {
    answer(.listSilences, ListSilencesRequest(job: job), as: ListSilencesResponse.self)?.silences
      ?? []
  }

  /// Returns nil if the query is rejected or needs the store.
  fileprivate func answer<Answer: WireMessage>(
    _ kind: QueryKind, _ request: some WireMessage, as: Answer.Type
  ) -> Answer? {
    guard case .answer(let bytes) = begin(Query(kind, request.encoded())) else { return nil }
    return try? Answer(decoding: bytes)
  }
}
