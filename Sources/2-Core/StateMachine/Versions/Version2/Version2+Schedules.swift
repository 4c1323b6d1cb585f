import Messages
import Units

extension Version2 {
  // MARK: Finding

  /// The place of a schedule. It is named by id, by `job/name`, by a name that only one schedule
  /// has, or by its job if it is called `default`.
  func schedulePlace(_ text: String, _ field: String = "schedule") throws(Failure) -> Int {
    if text.isEmpty {
      throw .field(field, .fieldInvalid, "the id of a schedule, or 'job/name', is required")
    }
    if let id = RecordID(text: text), let place = schedules.place(of: id) { return place }
    if let slash = text.utf8.firstIndex(of: UInt8(ascii: "/")) {
      let owner = String(text[..<slash])
      let name = String(text[text.utf8.index(after: slash)...])
      if let job = jobs.slot(nameOrID: owner), let place = schedulePlace(of: job, name) {
        return place
      }
      throw .notFound("schedule", text)
    }
    let named = schedules.schedules.indices.filter { schedules[$0].name == text }
    if named.count == 1 { return named[0] }
    guard named.isEmpty else {
      throw .field(
        field, .fieldInvalid, "\(named.count) schedules are named '\(text)': write 'job/\(text)'")
    }
    // A job's own name stands for its schedule named `default`.
    if let job = jobs.slot(nameOrID: text), let place = schedulePlace(of: job, "default") {
      return place
    }
    throw .notFound("schedule", text)
  }

  func schedulePlace(of job: Int32, _ name: String) -> Int? {
    for id in jobs[job: job].schedules {
      if let place = schedules.place(of: id), schedules[place].name == name { return place }
    }
    return nil
  }

  func expect(_ version: UInt64, ofSchedule place: Int) throws(Failure) {
    let number = schedules[place].number
    guard version == 0 || version == number else {
      throw Version2.versionMismatch("schedule", schedules[place].name, number, version)
    }
  }

  // MARK: Changing

  /// Creates a schedule from `definition`. Its job has to exist.
  @discardableResult
  mutating func createSchedule(
    _ definition: ScheduleState, job: Int32, principal: String, _ output: inout ApplyOutput
  ) -> Int {
    var schedule = definition
    schedule.id = entry.nextID()
    schedule.job = jobs[job: job].id
    schedule.number = 1
    schedule.created = time
    schedule.updated = time
    schedule.creator = principal
    schedule.decided = time
    schedules.append(schedule)
    jobs[job: job].schedules.append(schedule.id)
    let place = schedules.schedules.count - 1
    output.insert(Keys.key(.schedule, schedule.id), schedules[place].encoded())
    announceSchedule("schedule.created", place, principal, &output)
    return place
  }

  /// Replaces the schedule's definition if it differs. The computed due time stays valid if the due
  /// times are the same. Otherwise this entry drops it, and it is computed again.
  @discardableResult
  mutating func updateSchedule(
    at place: Int, to definition: ScheduleState, principal: String, _ output: inout ApplyOutput
  ) -> Bool {
    guard schedules[place].definition != definition.definition else { return false }
    let old = schedules[place]
    var new = definition
    new.copyState(from: old)
    new.number = old.number + 1
    new.updated = time
    if !new.hasSameDueTimes(as: old) || new.isActive && !old.isActive {
      new.next = nil
      new.decided = max(old.decided, time)
    }
    schedules[place] = new
    schedules.refresh(place)
    putSchedule(place, &output)
    announceSchedule("schedule.updated", place, principal, &output)
    return true
  }

  mutating func removeSchedule(
    at place: Int, principal: String, _ output: inout ApplyOutput
  ) {
    announceSchedule("schedule.deleted", place, principal, &output)
    let schedule = schedules[place]
    output.delete(Keys.key(.schedule, schedule.id))
    schedules.remove(at: place)
    if let job = jobs.slot(of: schedule.job) {
      jobs[job: job].schedules.removeAll { $0 == schedule.id }
    }
  }

  /// No due time is decided during a pause. The event of the resumption names the range that was
  /// left out.
  mutating func pauseSchedule(
    at place: Int, note: String, principal: String, _ output: inout ApplyOutput
  ) {
    guard !schedules[place].isPaused else { return }
    schedules[place].isPaused = true
    schedules[place].note = note
    schedules[place].pausedBy = principal
    schedules[place].pausedSince = time
    schedules[place].number += 1
    schedules[place].updated = time
    schedules.refresh(place)
    putSchedule(place, &output)
    announceSchedule("schedule.paused", place, principal, &output)
  }

  /// Continues from the present time. Due times during the pause count as decided, and run only on
  /// demand.
  mutating func resumeSchedule(
    at place: Int, principal: String, _ output: inout ApplyOutput
  ) {
    guard schedules[place].isPaused else { return }
    let since = schedules[place].pausedSince
    schedules[place].isPaused = false
    schedules[place].note = ""
    schedules[place].pausedBy = ""
    schedules[place].pausedSince = .epoch
    schedules[place].number += 1
    schedules[place].updated = time
    schedules[place].decided = max(schedules[place].decided, time)
    schedules[place].next = nil
    schedules.refresh(place)
    putSchedule(place, &output)
    var text = scheduleText(place, principal)
    text.member("paused_from", since)
    text.member("paused_until", time)
    announce("schedule.resumed", key: scheduleKey(place), text, principal: principal, &output)
  }

  // MARK: Records and events

  func putSchedule(_ place: Int, _ output: inout ApplyOutput) {
    output.put(Keys.key(.schedule, schedules[place].id), schedules[place].encoded())
  }

  func scheduleKey(_ place: Int) -> String {
    let job = jobs.slot(of: schedules[place].job).map { jobs[job: $0].name } ?? ""
    return "\(job)/\(schedules[place].name)"
  }

  func scheduleText(_ place: Int, _ principal: String) -> JSONText {
    var text = JSONText()
    text.member("schedule", scheduleKey(place))
    text.member("id", schedules[place].id)
    text.member("version", schedules[place].number)
    if !principal.isEmpty { text.member("principal", principal) }
    return text
  }

  mutating func announceSchedule(
    _ event: String, _ place: Int, _ principal: String, _ output: inout ApplyOutput
  ) {
    announce(
      event, key: scheduleKey(place), scheduleText(place, principal), principal: principal, &output)
  }
}
