import Client
import Messages

extension Calendar: EditableResource {
  static let noun = "calendar"
  static let home = Link.calendars
  static let nameHint = "Use lower-case letters, digits, dots, dashes and underscores."

  var deletion: HTML { "A calendar cannot be deleted while a schedule uses it." }
  var editing: HTML { "Changes apply immediately to every schedule that uses this calendar." }

  static func rows(for stored: Calendar?) -> [FormRow<Calendar>] {
    [
      daysRow, .windows("windows", \.windows, "window", "Windows"),
      .text("zone", \.zone, "zone", "Time zone", hint: "Default: the time zone of each schedule."),
      .text("description", \.description, "description", "Description", .lines(2)),
      .labels("labels", \.labels, "label", "Labels", hint: "Enter one KEY=VALUE per line."),
    ]
  }

  private static var daysRow: FormRow<Calendar> {
    let hint = """
      Enter one per line: a date (2027-12-24), a yearly date (12-24) or a range (12-24..01-02), \
      optionally followed by a name. You can also paste a CSV or iCalendar file.
      """
    let field: @Sendable (Calendar) -> Field = {
      Field("days", "Days", .lines(10), $0.days.joined(separator: "\n"), hint: hint)
    }
    return FormRow("days", "day", field) { values, calendar throws(Failure) in
      do { calendar.days = try HolidayList.days(in: values["days"]) } catch {
        throw Failure.field("days", .fieldInvalid, "\(error)")
      }
    }.repeated(clearedBy: "no-days") { (try? HolidayList.days(in: $0)) ?? [] }
  }

  static func find(_ context: RequestContext) async throws -> Calendar {
    try await context.read(
      Methods.ScheduleService.getCalendar, GetCalendarRequest(calendar: context.name))
  }

  func create(_ context: RequestContext) async throws {
    try await context.perform(
      Methods.ScheduleService.createCalendar, CreateCalendarRequest(calendar: self))
  }

  func update(_ mask: [String], version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.ScheduleService.updateCalendar,
      UpdateCalendarRequest(calendar: self, updateMask: mask, expectedVersion: version))
  }

  func delete(version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.ScheduleService.deleteCalendar,
      DeleteCalendarRequest(calendar: name, expectedVersion: version))
  }
}

extension FormRow {
  static func windows(
    _ path: String, _ value: any Path<[ExclusionWindow]>, _ flag: String, _ label: String
  ) -> FormRow {
    lines(
      path, value, flag, label,
      hint: """
        Enter one per line, such as “\(ExclusionWindow.example)”. The time zone and the note \
        are optional.
        """,
      text: { $0.text }, parse: { ExclusionWindow(text: $0) }
    ).repeated(clearedBy: "no-\(path)")
  }
}
