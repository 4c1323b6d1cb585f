import Definitions
package import Messages
package import Units

/// Creates and ends silences. The code that sends alerts consults `silenceEnd`.
extension StateMachine {
  /// The maximum length of the note of a silence or an acknowledgement, in bytes.
  static let maxAlertNote = 1_024
  /// The limit is low because the end of a host's silence visits every job that has an alert.
  private static let maxSilenceEndsPerEntry = 8

  /// Returns when neither the job nor the host is silenced any longer, or nil if neither is now.
  package func silenceEnd(job: RecordID = .none, host: String = "") -> Instant? {
    // A maintenance may be ended after the alerts' timers, or in a later entry. It silences until then.
    let maintenance = hosts.maintenance[host]?.until.map { max($0, time + .microseconds(1)) }
    let end = max(
      notificationState.silences.find(job: job)?.end ?? .epoch,
      notificationState.silences.find(host: host)?.end ?? .epoch, maintenance ?? .epoch)
    return end > time ? end : nil
  }

  mutating func createSilence(
    _ request: CreateSilenceRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.silence else { throw .required("silence") }
    guard let end = try checkedEnd(given.untilTime, "silence.until_time") else {
      throw .required("silence.until_time")
    }
    try Bounds.check(text: given.note, "silence.note", StateMachine.maxAlertNote)
    var silence = SilenceState(
      host: given.host, start: time, end: end, note: given.note, creator: command.principal)
    if given.host.isEmpty {
      silence.job = jobs[job: try liveJob(given.job, "silence.job")].id
    } else {
      guard given.job.isEmpty else { throw .exclusive("silence.host", other: "job") }
      try Bounds.check(text: given.host, "silence.host")
      guard knows(host: given.host) else { throw .notFound(.host, name: given.host) }
    }
    let count = notificationState.silences.all.count
    let isNew = notificationState.silences.find(job: silence.job, host: silence.host) == nil
    if isNew, count >= SilenceTable.maxCount { throw .quota(.silence, count: count) }
    if !request.validateOnly {
      silence.id = entry.nextID()
      notificationState.silences.put(silence, &output)
      silenceChanged(job: jobs.slot(of: silence.job), host: silence.host, &output)
    }
    return answer(.silence(silence), &output)
  }

  mutating func deleteSilence(
    _ request: DeleteSilenceRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard !request.silence.isEmpty else { throw .required("silence") }
    guard let silence = notificationState.silences[id: request.silence] else {
      throw .notFound(.silence, name: request.silence)
    }
    lift(silence, &output)
    return .success([])
  }

  mutating func liftExpiredSilences(_ output: inout ApplyOutput) {
    guard notificationState.silences.soonestEnd <= time else { return }
    let expired = notificationState.silences.all.filter { $0.end <= time }
    for silence in expired.prefix(StateMachine.maxSilenceEndsPerEntry) { lift(silence, &output) }
  }

  /// Removes a silence, and has the problems that it covered reported.
  mutating func lift(_ silence: SilenceState, _ output: inout ApplyOutput) {
    notificationState.silences.remove(job: silence.job, host: silence.host, &output)
    silenceChanged(
      job: jobs.slot(of: silence.job), host: silence.host,
      isMaintenance: silence.end - silence.start == Self.catchUpTime, &output)
  }

  // MARK: Rights

  func scope(creating silence: Silence) -> CommandScope {
    let until = silence.untilTime.map { " for=\($0.seconds - time.seconds)s" } ?? ""
    guard silence.host.isEmpty else { return .cluster("host=\(silence.host)\(until)") }
    let item = CommandScope.Item(kind: .job, name: silence.job, target: target(ofJob: silence.job))
    return CommandScope([item], subject: item.target.name + until)
  }

  func scope(silence text: String) -> CommandScope {
    let silence = notificationState.silences[id: text] ?? SilenceState()
    guard silence.host.isEmpty else { return .cluster("host=\(silence.host)") }
    let target = jobs.directory.target(of: silence.job)
    return CommandScope([.init(kind: .silence, name: text, target: target)], subject: target.name)
  }

  // MARK: Queries

  package func message(of silence: SilenceState) -> Silence {
    Silence(
      id: Rendering.text(silence.id), job: jobs.directory.target(of: silence.job).name,
      host: silence.host, untilTime: silence.end, note: silence.note, createTime: silence.start,
      creator: silence.creator)
  }
}
