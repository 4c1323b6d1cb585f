public import Definitions
public import Messages
public import StateMachine
import Units

/// Every viewer may see all calendars, because they explain why the viewer's schedules do not fire.
extension StateMachine {
  private static let maxSchedulesShown = 100

  func getCalendar(_ request: GetCalendarRequest, _ visibility: Visibility) -> QueryStep {
    do {
      var message = calendars[try calendars.find(request.calendar, field: "calendar")].message
      message.schedules = scheduleIndexes(naming: message.name)
        .filter { !schedules[$0].isSuspended && visibility.shows(job: schedules[$0].job) }
        .prefix(StateMachine.maxSchedulesShown).map(scheduleKey)
      return .answer(message.encoded())
    } catch {
      return .refused(error)
    }
  }

  func listCalendars(_ request: ListCalendarsRequest) throws(Failure) -> QueryStep {
    let page = try Page(
      of: "calendars", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: ["name", "zone", "creator", "labels."])
    func value(_ calendar: CalendarState, _ field: String) -> Filter.Value {
      switch field {
      case "name": .text(calendar.name)
      case "zone": .text(calendar.definition.zone)
      case "creator": .text(calendar.definition.creator)
      default: label(field, calendar.definition.labels)
      }
    }
    let selected = page.select(calendars.all, key: { $0.id.rawValue }, { $0.message }, value)
    return .answer(
      ListCalendarsResponse(calendars: selected.messages, nextPageToken: selected.token).encoded())
  }

  /// Applies the exclusions and calendars in `message` to a schedule that is only being previewed.
  public func excluding(_ message: Schedule, from schedule: ScheduleState)
    -> Result<ScheduleState, Refusal>
  {
    Result { () throws(Refusal) in
      var schedule = schedule
      let times = Schedule(exclusions: message.exclusions, calendars: message.calendars)
      try FieldTable.schedule.check(times, "definition", at: MachineVersion.newest.rawValue)
      schedule.options = ScheduleState.Options(times)
      try checkCalendars(of: schedule, "definition.calendars")
      schedule.calendars = calendars(of: schedule)
      return schedule
    }
  }
}
