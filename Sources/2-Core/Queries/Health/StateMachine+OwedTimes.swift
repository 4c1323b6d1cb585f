import Definitions
public import Messages
public import StateMachine
public import Units

/// The work that a job still owes: the times of its schedules, and its other dead letters.
extension StateMachine {
  /// Returns the problem of the schedule that most needs a person, if any of them owes a time.
  /// - Parameter isFailing: whether the job's last run has failed, which has an alert of its own.
  func problemOfOwedTimes(of job: Int32, isFailing: Bool) -> JobProblem? {
    guard let ids = schedules.times.flagged[jobs[job: job].id], !mutations.contains(.hidesOwedTimes)
    else { return nil }
    return ids.sorted().compactMap { id in
      schedules.index(of: id).flatMap { problem(ofSchedule: $0, job, isFailing: isFailing) }
    }
    .min { $0.notifyTime < $1.notifyTime }
  }

  private func problem(ofSchedule index: Int, _ job: Int32, isFailing: Bool) -> JobProblem? {
    let (schedule, owed) = (schedules[index], owedTimes(of: schedules[index].id))
    guard let since = owed.map(\.times.first).min() else { return nil }
    let queued = schedule.buffered.filter { $0.standsFor > 0 }.map(\.due).sorted()
    let stranded = owed.filter { range in
      let end = queued.lowerBound { $0 <= range.times.last }
      return end - queued.lowerBound { $0 < range.times.first } < range.times.count
    }
    let failed = owed.last { $0.entry.end?.isFailure == true }
    var problem = JobProblem(
      reason: .timesOwed, since: since, begins: min(since, time), grace: nil,
      execution: (failed ?? owed.last { $0.entry.state == .failed })?.entry.run ?? .none,
      count: owed.reduce(0) { $0 + UInt64($1.times.count) },
      detail: failed != nil ? "FAILED" : stranded.isEmpty ? "QUEUED" : "NOT_RUN",
      subject: schedule.name)
    if schedule.isPaused, schedule.pausedBy == Self.authorOfLimitPause {
      (problem.detail, problem.grace) = ("LIMIT", .zero)
      return problem
    }
    // The next run replaces any other time, and a stop has an alert of its own if it is forgotten.
    let lasting = stranded.filter(\.entry.isLastingDebt)
    let queue = ownQueue(ofSchedule: index) ?? jobs[version: jobs[job: job].current].queue
    guard !lasting.isEmpty, !(isFailing && failed != nil),
      lasting.contains(where: { $0.entry.end?.isFailure == true }) && isInService(job)
        && !isRetired(job)
        || stops(of: job, schedule: index, queue: queue, after: time).isEmpty
    else { return problem }
    problem.grace = .zero
    if lasting.allSatisfy({ [.paused, .frozen, .disabled].contains($0.entry.reason) }) {
      // Whoever has ended the stop gets some time to run or dismiss its times.
      let ended = max(schedule.updated, lastResumption(of: job, in: queue))
      problem.grace =
        ended + (ownNotifyPolicy(of: job) ?? NotifyPolicy()).startLimit - problem.begins
    }
    return problem
  }

  /// Returns the job's newest dead letters that belong to no scheduled time, newest first. Each is owed
  /// until it is requeued or dismissed. A coalescing listener needs only its newest event.
  func owedLetters(of job: Int32) -> [RecordID] {
    let letters = deadLetters.newest(100, ofJob: jobs[job: job].id)
    guard !letters.isEmpty, jobs[job: job].deletion == .none,
      !jobs[version: jobs[job: job].current].definition.message.coalesce
    else { return [] }
    return letters.filter { schedules.times.claims[$0] == nil }
  }

  /// Returns the next step of a job that owes runs without a schedule, which leave it healthy.
  public func adviceAboutLetters(ofJob name: String) -> JobHealth? {
    guard let job = jobs.slot(nameOrID: name), case let letters = owedLetters(of: job),
      let newest = letters.first
    else { return nil }
    let list = Advice(
      command: "clusterctl execution list --job \(jobs[job: job].name) --dead-letters")
    let advice: Advice =
      letters.count > 1
      ? "Earlier runs have failed. See them with \(list), and requeue or dismiss each of them."
      : """
      An earlier run has failed. If it is still needed, repeat it with \
      \(command: "clusterctl execution requeue \(newest.text)"). Otherwise, dismiss it.
      """
    return JobHealth(
      state: .healthy, nextStep: advice.text, execution: letters.count > 1 ? "" : newest.text,
      nextCommand: advice.commands.first ?? "")
  }

  /// Whether an execution is the failed run of a time that is owed.
  public func isOwed(_ run: RecordID) -> Bool {
    schedules.times.claims[run].map { owedTimes(of: $0.schedule).contains { $0.entry.run == run } }
      ?? false
  }
}

extension JobHealth {
  func sentencesForOwedTimes(job: String) -> (what: String, next: Advice) {
    let (schedule, oldest) = ("\(job)/\(subject)", (sinceTime ?? .epoch).sentenceText)
    let what =
      count == 1
      ? "The schedule '\(subject)' still owes its run of \(oldest)"
      : "The schedule '\(subject)' still owes \(count) runs, the oldest of \(oldest)"
    let list = Advice(command: "clusterctl schedule times \(schedule) --owed")
    guard detail != "QUEUED" else {
      return (
        what, "The owed runs start by themselves, one after the other. See them with \(list)."
      )
    }
    let repair: Advice = """
      Run what is owed with \(command: "clusterctl schedule backfill \(schedule) --owed"), or give it up \
      with \(command: "clusterctl schedule dismiss \(schedule)"). See the times with \(list).
      """
    guard detail == "LIMIT" else { return (what, repair) }
    return (
      what + ", and has been paused because it cannot keep track of more",
      "\(repair) Then resume it with \(command: "clusterctl schedule resume \(schedule)")."
    )
  }
}

extension JobProblem {
  /// Whether this other problem is about the only run that a schedule owes.
  func reports(_ owed: JobProblem) -> Bool {
    guard owed.count == 1, owed.execution != .none else { return false }
    return reason == .lastRunFailed && flow ?? execution == owed.execution
      || reason == .successMissing && subject == owed.subject
  }
}
