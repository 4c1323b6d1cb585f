import Client
import Messages
import Units

/// `/calendars`: the days on which schedules do not run.
enum CalendarPages {
  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "name")
    let list: ListCalendarsResponse = try await listing.read(
      Methods.ScheduleService.listCalendars,
      ListCalendarsRequest(pageSize: 200, pageToken: listing.pageToken, filter: listing.filter),
      context)
    var table = Table(
      "calendars",
      [
        "Calendar", .init("Days", .number), .init("Windows", .number), "Time zone",
        .init("Description", .wide),
      ])
    for one in listing.sorted(list.calendars, more: list.nextPageToken, by: \.name) {
      table.add(
        one.name,
        [
          .link(one.name, one.link), .text(one.days.count.grouped),
          .text(one.windows.count.grouped),
          zone(of: one), .muted(.excerpt(one.description)),
        ])
    }
    return Calendar.listPage(
      "Calendars", tabs: SchedulesPage.tabs(.calendars), listing, table, next: list.nextPageToken,
      example: "labels.site = berlin",
      ifEmpty: """
        No calendars yet. A calendar lists holidays and other times at which schedules do not \
        run.
        """,
      context.overCluster)
  }

  static func one(_ context: RequestContext) async throws -> Page {
    let calendar = try await Calendar.find(context)
    var days = Table("days", ["Day", .init("Name", .wide)])
    for (index, line) in calendar.days.sorted().enumerated() {
      let dates = String(line.prefix { $0 != " " })
      let isYearly = dates.prefix(3).hasSuffix("-")
      days.add(
        String(index),
        [
          "\(dates.replacing("..", with: " to "))\(if: isYearly, HTML.muted(" every year"))",
          .text(String(line.dropFirst(dates.count))),
        ])
    }
    let users = calendar.schedules.map { path -> HTML in
      let job = String(path.prefix { $0 != "/" })
      return .link(path, .schedule(job, String(path.dropFirst(job.count + 1))))
    }
    let facts = HTML.facts([
      ("Time zone", zone(of: calendar)), ("Windows", windows(calendar.windows)),
      (
        "Schedules",
        users.isEmpty ? .muted("No schedule uses this calendar.") : HTML(users, separator: ", ")
      ),
      ("Labels", .labels(calendar.labels)),
    ])
    return Page(
      "Calendar \(calendar.name)",
      [
        calendar.heading("Calendar", about: calendar.description, context.overCluster),
        .columns(
          .section("Days", days.html(ifEmpty: "This calendar has no days.")),
          .section("Definition", facts)),
      ])
  }

  static func windows(_ windows: [ExclusionWindow]) -> HTML? {
    windows.isEmpty ? nil : HTML(windows.map { "<div>\(HTML.code($0.text))</div>" as HTML })
  }

  static func links(_ names: [String]) -> HTML? {
    names.isEmpty ? nil : HTML(names.map { .link($0, .calendars / $0) }, separator: ", ")
  }

  static func closure(of queue: Queue) -> HTML? {
    queue.nextWindow.map { "from \(HTML.time($0.startTime)) until \(HTML.time($0.endTime))" }
  }

  private static func zone(of calendar: Calendar) -> HTML {
    calendar.zone.isEmpty ? .muted("same as the schedule") : .text(calendar.zone)
  }
}
