package import Definitions
import Messages
import Units

extension FieldTable<Calendar> {
  fileprivate static let calendar = FieldTable([
    DefinitionField(
      "description", \.description,
      check: { text, field throws(Refusal) in try Bounds.check(text: text, field) }),
    DefinitionField(
      "zone", \.zone,
      check: { text, field throws(Refusal) in try Bounds.check(text: text, field, 255) }),
    DefinitionField("days", \.days),
    DefinitionField("windows", \.windows, check: WindowCheck.check),
    DefinitionField(
      "labels", \.labels,
      check: { labels, field throws(Refusal) in try Bounds.check(labels: labels, field) }),
  ])
}

extension StateMachine {
  mutating func createCalendar(
    _ request: CreateCalendarRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.calendar else { throw .required("calendar") }
    if let refusal = Names.refuse(given.name, "calendar.name") { throw refusal }
    let base = Calendar(
      name: given.name, version: 1, createTime: time, updateTime: time, creator: command.principal)
    var calendar = try CalendarState(merge(given, into: base, mask: []))
    try calendars.checkNew(calendar.name, maxCount: CalendarState.maxCount)
    if !request.validateOnly {
      calendar.id = entry.nextID()
      calendars.insert(calendar, &output)
      relink(calendar.name, changesTimes: true, &output)
    }
    return answer(.calendar(calendar), &output)
  }

  mutating func updateCalendar(
    _ request: UpdateCalendarRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.calendar else { throw .required("calendar") }
    let index = try calendars.find(
      given.name, field: "calendar.name", expecting: request.expectedVersion)
    let old = calendars[index]
    var new = try CalendarState(
      merge(given, into: old.definition, mask: request.updateMask), id: old.id)
    if new.encoded() != old.encoded(), !request.validateOnly {
      new.definition.version += 1
      new.definition.updateTime = time
      calendars[index] = new
      calendars.write(index, &output)
      relink(new.name, changesTimes: new.definition.times != old.definition.times, &output)
    }
    return answer(.calendar(new), &output)
  }

  mutating func deleteCalendar(
    _ request: DeleteCalendarRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try calendars.find(
      request.calendar, field: "calendar", expecting: request.expectedVersion)
    // A suspended schedule cannot be changed, so one that was removed from its manifest must not
    // block the calendar's deletion forever.
    let name = calendars[index].name
    let user = scheduleIndexes(naming: name).first { position in
      jobs.slot(of: schedules[position].job).map { jobs[job: $0].deletion != .omitted } ?? false
    }
    if let user { throw .calendar(CalendarRefusal(.inUse, scheduleKey(user), field: "calendar")) }
    if !request.validateOnly {
      calendars.remove(at: index, &output)
      relink(name, changesTimes: true, &output)
    }
    return .success([])
  }

  private func merge(_ given: Calendar, into base: Calendar, mask: [String]) throws(Refusal)
    -> Calendar
  {
    let table = FieldTable.calendar
    let merged = try table.merge(
      base, given, mask.isEmpty ? table.fields.map(\.path) : mask, keys: ["name"], of: .calendar,
      at: version)
    try table.check(merged, "calendar", at: version)
    // Days that an earlier release accepted are kept, so that their calendar can still be changed.
    for (index, line) in merged.days.prefix(CalendarDays.maxCount).enumerated()
    where version.follows(settled: .spacedDayRangesAreRejected) && CalendarDays.isSpacedRange(line)
      && !base.days.contains(line)
    {
      throw .calendar(CalendarRefusal(.badDay, line, field: "calendar.days[\(index)]"))
    }
    return merged
  }

  /// Resolves an id in the request to the calendar's name, for the audit event.
  func scope(calendar text: String) -> CommandScope {
    .cluster(
      calendars.index(nameOrID: text).map { calendars[$0].name }
        ?? text.prefix(bytes: Names.maximum))
  }

  // MARK: The schedules that name one

  package func checkCalendars(of schedule: ScheduleState, _ field: String) throws(Refusal) {
    for name in schedule.options.calendars where calendars.index(named: name) == nil {
      throw .unknownReference(field, kind: .calendar, name: name)
    }
  }

  package func calendars(of schedule: ScheduleState) -> [CalendarState] {
    schedule.options.calendars.compactMap { calendars.index(named: $0) }.map { calendars[$0] }
  }

  package func scheduleIndexes(naming calendar: String) -> [Int] {
    schedules.schedules.indices.filter {
      schedules[$0].storedOptions?.value.calendars.contains(calendar) == true
    }
  }

  /// Updates the schedules that use a calendar. Increasing each schedule's version invalidates the
  /// times that the leader computed with the old calendar.
  private mutating func relink(_ name: String, changesTimes: Bool, _ output: inout ApplyOutput) {
    for (count, index) in scheduleIndexes(naming: name).enumerated() {
      if count % 1_024 == 1_023 { output.onProgress?() }
      let linked = calendars(of: schedules[index])
      schedules[index].calendars = linked
      guard changesTimes else { continue }
      schedules[index].number += 1
      noteSkipRequest(of: index, &output)
      if schedules[index].isDeciding { schedules[index].next = nil }
      schedules.refresh(index)
      putSchedule(index, &output)
    }
  }
}

extension Calendar {
  fileprivate var times: Bytes { Calendar(zone: zone, days: days, windows: windows).encoded() }
}
