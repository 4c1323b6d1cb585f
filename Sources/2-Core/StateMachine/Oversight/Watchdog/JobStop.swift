import Definitions
import Messages
package import Units

/// A period in which a job or one of its schedules is deliberately kept from running.
package struct JobStop: Hashable, Sendable {
  /// The raw values are codes of `JobHealth.detail`.
  package enum Kind: String, Sendable {
    case schedulePaused = "SCHEDULE_PAUSED"
    case scheduleDisabled = "SCHEDULE_DISABLED"
    case jobDisabled = "JOB_DISABLED"
    case importDisabled = "IMPORT_DISABLED"
    case moduleDisabled = "MODULE_DISABLED"
    case queuePaused = "QUEUE_PAUSED"
    case frozen = "FROZEN"
    case hostDrained = "HOST_DRAINED"
  }

  /// After this time, a stop without an end is reported as forgotten.
  package static let usualLimit = TimeSpan.hours(7 * 24)
  /// The note of `import disable` begins with this text.
  package static let importNote = "clusterctl import disable"

  package var kind: Kind
  /// The name or id with which the stop is lifted.
  package var subject: String
  package var since: Instant
  package var until = Instant.distantFuture
  package var isPermanent = false

  package var isOpenEnded: Bool { until == .distantFuture }

  package init(
    kind: JobStop.Kind, subject: String, since: Instant, until: Instant = Instant.distantFuture,
    isPermanent: Bool = false
  ) {
    self.kind = kind
    self.subject = subject
    self.since = since
    self.until = until
    self.isPermanent = isPermanent
  }
}

extension StateMachine {
  /// Validates a request's declaration that a stop is permanent.
  func checkedPermanence(_ isPermanent: Bool, until: Instant? = nil) throws(Refusal) -> Bool {
    guard isPermanent else { return false }
    guard until == nil else { throw .exclusive("permanent", other: "until_time") }
    return true
  }

  /// Checks the jobs that have alerts, because a permanent stop may end them. O(jobs with alerts).
  mutating func noteStop(isPermanent: Bool, _ output: inout ApplyOutput) {
    if isPermanent { checkSoon(sources: notificationState.incidents.sources.keys, &output) }
  }

  /// Returns whether a failing job has been stopped permanently since it last failed.
  package func isRetiredSinceFailure(_ job: Int32) -> Bool {
    jobs[job: job].counts.statistics.failingSince != nil
      && isRetired(job, since: jobs[job: job].counts.statistics.lastFailure.time)
  }

  /// Returns whether a permanently stopped job has started a run since, for example on request.
  package func runsDespiteRetirement(_ job: Int32) -> Bool {
    isRetired(job) && !isRetired(job, since: jobs[job: job].counts.lastStarted)
  }

  /// Returns whether the job, or each of its schedules, has been stopped permanently since `start`.
  package func isRetired(_ job: Int32, since start: Instant = .epoch) -> Bool {
    let indexes: [Int?] = jobs[job: job].schedules.isEmpty ? [nil] : scheduleIndexes(of: job)
    return indexes.allSatisfy { index in
      let queue =
        index.flatMap(ownQueue(ofSchedule:)) ?? jobs[version: jobs[job: job].current].queue
      return stops(of: job, schedule: index, queue: queue, after: time)
        .contains { $0.isPermanent && $0.since >= start }
    }
  }

  /// Returns the stops of a job and of one of its schedules that last beyond `start`. They are read
  /// from what operators have requested, and not from the flags that enforce them.
  package func stops(of job: Int32, schedule index: Int?, queue: Int32, after start: Instant)
    -> [JobStop]
  {
    var found: [JobStop] = []
    func add(_ kind: JobStop.Kind, _ name: String, _ since: Instant, _ end: Instant, _ lasts: Bool)
    {
      let until = end == .epoch ? .distantFuture : end
      guard until > start else { return }
      found.append(
        JobStop(
          kind: kind, subject: name, since: min(since, time), until: until, isPermanent: lasts))
    }
    let (current, updated) = (jobs[job: job].current, jobs[job: job].updated)
    let mayStayDisabled = ownNotifyPolicy(of: job)?.ignoreDisabled == true
    if !jobs[version: current].definition.isEnabled {
      let record = jobs[job: job].disableRecord
      let lasts = mayStayDisabled || record?.isPermanent == true
      // Cron runs the jobs of a disabled import set, so enabling only this job would run it twice.
      let isLeftToCron =
        jobs[version: current].definition.policy.isImported
        && record?.note.utf8.starts(with: JobStop.importNote.utf8) != false
      let labels = isLeftToCron ? jobs[version: current].definition.message.labels : []
      let set = labels.first { $0.key == "import" }?.value
      add(
        set == nil ? .jobDisabled : .importDisabled, set ?? jobs[job: job].name,
        record?.since ?? updated, .epoch, lasts)
    }
    if jobs[job: job].deletion == .moduleDisabled {
      let name = jobs[version: current].definition.module
      let record = modules.index(ofName: name).flatMap { modules.modules[$0].disableRecord }
      add(.moduleDisabled, name, record?.since ?? updated, .epoch, record?.isPermanent == true)
    }
    if let index, !schedules[index].isEnabled {
      add(
        .scheduleDisabled, schedules[index].name, schedules[index].updated, .epoch, mayStayDisabled)
    }
    if let index, schedules[index].isPaused {
      let own = schedules[index]
      add(.schedulePaused, own.name, own.pausedSince, own.pausedUntil, own.isPausePermanent)
    }
    let state = queues[queue]
    if state.isPaused {
      add(.queuePaused, state.name, state.pausedSince, state.pausedUntil, state.isPausePermanent)
    }
    for pause in state.endedPauses {
      add(.queuePaused, state.name, pause.lowerBound, pause.upperBound, false)
    }
    if let drain = maintenance(stopping: job, queue: queue) {
      add(.hostDrained, drain.host, drain.start, drain.end, drain.isPermanent)
    }
    for freeze in freezes.all where freeze.end > start {
      guard
        covers(freeze, job: job) || covers(freeze, queue: queue)
          || index.map({ covers(freeze, schedule: $0) }) == true
      else { continue }
      let lasts = freeze.isPermanent && freeze.ended == nil
      add(.frozen, freeze.id.text, freeze.start, freeze.end, lasts)
    }
    return found
  }
}
