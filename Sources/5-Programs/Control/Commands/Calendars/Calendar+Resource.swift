internal import Messages
internal import Units

extension Calendar: NamedResource {
  typealias Flags = CalendarOptions

  static let help = ResourceHelp(
    noun: "calendar", details: "days and windows",
    deletion: "a calendar cannot be deleted while a schedule uses it",
    exampleName: "holidays", exampleFilter: "labels.site = berlin",
    exampleUpdates: ["--day @holidays.ics", "--zone Europe/Berlin --dry-run"])

  var lines: [String] {
    var lines = ["\(name)   version \(version)   id \(id)"]
    lines += FieldLine.all([
      "description": description, "schedules": schedules.joined(separator: " "),
    ])
    lines += FieldValues(of: self).lines(
      of: Flags.type, except: ["name", "description", "days", "windows"])
    return lines + FieldLine.windows("window", windows) + days.map { FieldLine.text("day", $0) }
  }

  static func table(_ calendars: [Calendar], wide: Bool) -> Table {
    var table = Table(
      [
        .init("CALENDAR"), .init("DAYS", .right), .init("WINDOWS", .right), .init("ZONE"),
        .init("DESCRIPTION"),
      ], width: wide ? nil : Terminal.width)
    for one in calendars {
      table.add([one.name, "\(one.days.count)", "\(one.windows.count)", one.zone, one.description])
    }
    return table
  }

  static func get(_ name: String, on cluster: Cluster) async throws -> Calendar {
    try await cluster.read(Methods.ScheduleService.getCalendar, GetCalendarRequest(calendar: name))
  }

  static func page(_ size: UInt32, _ token: String, filter: String, on cluster: Cluster)
    async throws -> (items: [Calendar], next: String)
  {
    let page: ListCalendarsResponse = try await cluster.read(
      Methods.ScheduleService.listCalendars,
      ListCalendarsRequest(pageSize: size, pageToken: token, filter: filter))
    return (page.calendars, page.nextPageToken)
  }

  func update(_ mask: [String], version: UInt64, isDryRun: Bool, on cluster: Cluster) async throws
    -> Calendar
  {
    try await cluster.write(
      Methods.ScheduleService.updateCalendar,
      UpdateCalendarRequest(
        calendar: self, updateMask: mask, expectedVersion: version, validateOnly: isDryRun))
  }

  func delete(isDryRun: Bool, on cluster: Cluster) async throws {
    let _: Empty = try await cluster.write(
      Methods.ScheduleService.deleteCalendar,
      DeleteCalendarRequest(calendar: name, expectedVersion: version, validateOnly: isDryRun))
  }
}
