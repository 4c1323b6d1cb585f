package import Definitions
import Messages
import Units

extension StateMachine {
  // MARK: Finding

  /// Returns the index of a schedule. `text` can be `job/name`, a name that only one schedule has,
  /// the name of a job (for its `default` schedule), or an id. Names take precedence over ids,
  /// because a name may look like another schedule's id.
  package func scheduleIndex(_ text: String, _ field: String = "schedule") throws(Refusal) -> Int {
    if text.isEmpty {
      throw .required(field)
    }
    let byID = RecordID(text: text).flatMap { schedules.index(of: $0) }
      .flatMap { schedules[$0].isSuspended ? nil : $0 }
    // A printed id usually contains capital letters, and then cannot be a name. In that case no
    // search by name is needed.
    if let byID, Names.refuse(job: text, field) != nil { return byID }
    if let slash = text.utf8.firstIndex(of: UInt8(ascii: "/")) {
      let owner = String(text[..<slash])
      let name = String(text[text.utf8.index(after: slash)...])
      if let job = jobs.slot(nameOrID: owner), !jobs[job: job].isSuspended,
        let index = scheduleIndex(of: job, name)
      {
        return index
      }
      throw .notFound(.schedule, name: text)
    }
    let named = schedules.schedules.indices.filter {
      schedules[$0].name == text && !schedules[$0].isSuspended
    }
    if named.count == 1 { return named[0] }
    guard named.isEmpty else {
      throw .ambiguous(field, kind: .schedule, name: text, count: named.count)
    }
    // A job's name refers to its schedule named `default`.
    if let job = jobs.slot(named: text), !jobs[job: job].isSuspended,
      let index = scheduleIndex(of: job, "default")
    {
      return index
    }
    if let byID { return byID }
    if let job = jobs.slot(nameOrID: text), !jobs[job: job].isSuspended,
      let index = scheduleIndex(of: job, "default")
    {
      return index
    }
    throw .notFound(.schedule, name: text)
  }

  package func scheduleIndex(of job: Int32, _ name: String) -> Int? {
    schedules.index(of: jobs[job: job].id, named: name)
  }

  func expect(_ version: UInt64, ofSchedule index: Int) throws(Refusal) {
    let number = schedules[index].number
    guard version == 0 || version == number else {
      throw .versionMismatch(.schedule, name: schedules[index].name, has: number, expected: version)
    }
  }

  // MARK: Changing

  /// Creates a schedule from `definition`, and returns its index. The job must exist.
  @discardableResult
  mutating func createSchedule(
    _ definition: ScheduleState, job: Int32, principal: String, _ output: inout ApplyOutput
  ) -> Int {
    let ended = versionEndedBySchedule(of: jobs[job: job].id)
    var schedule = definition
    schedule.id = entry.nextID()
    schedule.job = jobs[job: job].id
    schedule.number = 1
    schedule.created = time
    schedule.updated = time
    schedule.creator = principal
    schedule.authors = authors(of: schedule, after: nil, by: principal)
    schedule.decided = time
    schedule.isSuspended = jobs[job: job].isSuspended
    link(&schedule, &output)
    schedules.append(schedule)
    jobs[job: job].schedules.append(schedule.id)
    let index = schedules.schedules.count - 1
    output.insert(Keys.key(.schedule, schedule.id), schedules[index].encoded())
    scheduleChanged(of: schedule.job, ending: ended, &output)
    if schedule.name == "default" { defaultScheduleChanged(of: schedule.job, from: nil, &output) }
    announceSchedule("schedule.created", index, principal, &output)
    return index
  }

  /// Replaces the schedule's definition if it differs. The computed next time stays valid if the
  /// timing is unchanged. Otherwise this entry discards it, and the leader computes it again.
  @discardableResult
  mutating func updateSchedule(
    at index: Int, to definition: ScheduleState, principal: String, _ output: inout ApplyOutput
  ) -> Bool {
    guard schedules[index].definition != definition.definition else { return false }
    let old = schedules[index]
    var new = definition
    new.copyState(from: old)
    if new.isEnabled != old.isEnabled { new.enabledState = definition.enabledState }
    let ended = versionEndedBySchedule(of: old.job)
    new.authors = authors(of: new, after: old, by: principal)
    new.number = old.number + 1
    new.updated = time
    if new.catchUp != .all { new.hasEachByUpgrade = false }
    if !new.hasSameDueTimes(as: old) || !new.isEnabled {
      passOver(through: time, of: index, &output)
    }
    if !new.hasSameRecurrence(as: old),
      let first = schedules.times[old.id].ranges.first?.times.first
    {
      // The new definition has other past times, which stand for the same work as those that have run.
      let period = min(old.created, first, time)...time
      changeTimes(of: index, &output) { $0.markUnknown(period) }
    }
    if !new.hasSameDueTimes(as: old) || new.isDeciding && !old.isDeciding {
      keepOverdueRun(of: index, &output)
      new.next = nil
      new.decided = max(old.decided, time)
    }
    link(&new, &output)
    if new.exclusions != old.exclusions || new.options.calendars != old.options.calendars {
      new.excludedUntil = .epoch
      if new.isDeciding { new.next = nil }
    }
    schedules[index] = new
    noteSkipRequest(of: index, &output)
    if !old.isEnabled, new.isEnabled {
      extendSuccessPeriod(ofJob: new.job, from: old.updated, to: time, &output)
    }
    if new.isActive, !old.isActive { expectSuccessAnew(ofJob: new.job, &output) }
    schedules.refresh(index)
    putSchedule(index, &output)
    scheduleChanged(of: new.job, ending: ended, &output)
    if new.name == "default", new.expression != old.expression || new.zone != old.zone {
      defaultScheduleChanged(of: new.job, from: old, &output)
    }
    announceSchedule("schedule.updated", index, principal, &output)
    return true
  }

  /// Replaces the job's schedule named `default` with `schedule`, or removes it if `schedule` is
  /// nil.
  mutating func setDefaultSchedule(
    _ slot: Int32, _ schedule: ScheduleState?, principal: String, _ output: inout ApplyOutput
  ) {
    let index = scheduleIndex(of: slot, "default")
    switch (index, schedule) {
    case (let index?, let schedule?):
      // Fields that a job cannot set keep their current values in the schedule.
      var merged = schedules[index]
      merged.zone = schedule.zone
      if merged.expression != schedule.expression {
        merged.expression = schedule.expression
        merged.once = .epoch
        // If the schedule was created by a separate request, its stored message contains the timing
        // too.
        if !merged.resource.isEmpty, var message = try? Schedule(decoding: merged.resource[...]) {
          message.timing = .cron(schedule.expression)
          merged.resource = message.encoded()
        }
      }
      updateSchedule(at: index, to: merged, principal: principal, &output)
    case (let index?, nil): removeSchedule(at: index, principal: principal, &output)
    case (nil, var schedule?):
      schedule.lateness = .milliseconds(Int64(settings.lateness))
      schedule.catchUpWindow = .milliseconds(Int64(settings.catchUpWindow))
      createSchedule(schedule, job: slot, principal: principal, &output)
    case (nil, nil): break
    }
  }

  mutating func removeSchedule(
    at index: Int, principal: String, _ output: inout ApplyOutput
  ) {
    announceSchedule("schedule.deleted", index, principal, &output)
    let schedule = schedules[index]
    let ended = versionEndedBySchedule(of: schedule.job)
    output.delete(Keys.key(.schedule, schedule.id))
    deleteSkips(schedule.skips?.stored, of: schedule.id, &output)
    schedules.times.remove(schedule.id, of: schedule.job, &output)
    schedules.remove(at: index)
    if let job = jobs.slot(of: schedule.job) {
      jobs[job: job].schedules.removeAll { $0 == schedule.id }
    }
    scheduleChanged(of: schedule.job, ending: ended, &output)
    if schedule.name == "default" {
      defaultScheduleChanged(of: schedule.job, from: schedule, &output)
    }
  }

  // MARK: Records and events

  mutating func putSchedule(_ index: Int, _ output: inout ApplyOutput) {
    output.put(Keys.key(.schedule, schedules[index].id), schedules.record(at: index))
    schedules.noteBuffer(of: index)
  }

  package func scheduleKey(_ index: Int) -> String {
    let job = jobs.slot(of: schedules[index].job).map { jobs[job: $0].name } ?? ""
    return "\(job)/\(schedules[index].name)"
  }

  func scheduleText(_ index: Int, _ principal: String) -> JSONText {
    StateMachine.scheduleText(
      scheduleKey(index), schedules[index].id, schedules[index].number, principal)
  }

  static func scheduleText(
    _ key: String, _ id: RecordID, _ number: UInt64, _ principal: String
  ) -> JSONText {
    var text = JSONText()
    text.member("schedule", key)
    text.member("id", id)
    text.member("version", number)
    if !principal.isEmpty { text.member("principal", principal) }
    return text
  }

  mutating func announceSchedule(
    _ event: String, _ index: Int, _ principal: String, _ output: inout ApplyOutput
  ) {
    announce(
      event, key: scheduleKey(index), scheduleText(index, principal), principal: principal, &output)
  }
}

extension ScheduleState {
  /// A copy with only the definition, and all other fields at their defaults. Used to detect
  /// changes.
  var definition: ScheduleState {
    var plain = self
    plain.copyState(from: ScheduleState())
    return plain
  }

  /// Copies the fields that are not part of a definition.
  mutating func copyState(from other: ScheduleState) {
    id = other.id
    job = other.job
    number = other.number
    created = other.created
    updated = other.updated
    creator = other.creator
    authors = other.authors
    isPaused = other.isPaused
    hasEachByUpgrade = other.hasEachByUpgrade
    isDisabledByFile = other.isDisabledByFile
    isPausePermanent = other.isPausePermanent
    owesPausedTimes = other.owesPausedTimes
    note = other.note
    pausedBy = other.pausedBy
    pausedSince = other.pausedSince
    pausedUntil = other.pausedUntil
    calendars = other.calendars
    excludedUntil = other.excludedUntil
    leftOut = other.leftOut
    madeUpThrough = other.madeUpThrough
    skipNext = other.skipNext
    skipTimes = other.skipTimes
    next = other.next
    problem = other.problem
    zoneHash = other.zoneHash
    decided = other.decided
    fired = other.fired
    skipped = other.skipped
    missed = other.missed
    lastFired = other.lastFired
    lastExecution = other.lastExecution
    buffered = other.buffered
    skips = other.skips
    live = other.live
    isSuspended = other.isSuspended
    isListed = other.isListed
    timer = other.timer
  }
}
