import Messages
import Units

extension Schedule {
  var path: String { "\(job)/\(name)" }
  var link: Link { .schedule(job, name) }

  /// The timing as the form's expression; empty for a single time.
  var expression: String {
    switch timing {
    case .cron(let text): text
    case .interval(let interval): "every \(interval.every) \(interval.unit.word.lowercased())s"
    case .atTime, nil: ""
    }
  }

  var when: HTML {
    guard case .atTime(let time) = timing else {
      return "\(HTML.code(expression)) \(HTML.muted(.text(zone)))"
    }
    return "once, \(HTML.time(time, zone: zone))"
  }

  /// Why it does not fire; empty if it does.
  var standstill: HTML {
    if pause != nil { return "\(Badge.html(state: "PAUSED")) \(HTML.author(of: pause))" }
    return enabled == false ? Badge.html(state: "DISABLED") : ""
  }
}

extension Visit {
  var schedulePath: String { names.joined(separator: "/") }
  var scheduleLink: Link { Link(segments: ["schedules"] + names) }

  func schedule() async throws -> Schedule {
    try await read(Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedulePath))
  }
}

/// `/schedules`.
enum SchedulesPage {
  static func render(_ visit: Visit) async throws -> Page {
    var listing = Listing(visit, searching: "job")
    let list: ListSchedulesResponse = try await listing.read(
      Methods.ScheduleService.listSchedules,
      ListSchedulesRequest(pageToken: listing.pageToken, filter: listing.filter), visit)
    let nothing = listing.nothing("schedule", otherwise: "There are no schedules yet.")
    return Page(
      "Schedules",
      [
        heading(visit), listing.box(example: "A part of the job's name, or paused = true"),
        table(listing.sorted(list.schedules, more: list.nextPageToken, by: \.path), visit).html(
          ifEmpty: nothing),
        listing.pager(list.nextPageToken, list.note),
      ])
  }

  static func heading(_ visit: Visit) -> HTML {
    let isForecast = visit.here.segments == Link.forecast.segments
    let new = visit.button("New schedule…", .schedules / "-" / "new", isMain: true)
    return .heading("Schedules", actions: [FreezePages.button(visit), new])
      + .tabs(
        "Views",
        [("All schedules", .schedules, !isForecast), ("Next 24 hours", .forecast, isForecast)])
  }

  static func table(_ schedules: [Schedule], _ visit: Visit) -> Table {
    var table = Table(
      "schedules",
      [
        "Schedule", "When", .init("Remarks", .wide), .init("Last run", .minor),
        .init("Next", .named), .actions,
      ])
    for schedule in schedules {
      let skips = Int(schedule.skipNext) + schedule.skippedTimes.count
      let remarks = HTML.line(
        schedule.standstill, skips == 0 ? nil : "skips \(skips.of("due time"))",
        HTML(schedule.warnings.map { .excerpt($0) }), .muted(.excerpt(schedule.description)))
      let last = schedule.lastRunTime.map {
        HTML.link(markup: .time($0), .execution(schedule.lastExecution))
      }
      table.add(
        schedule.id,
        [
          .link(schedule.path, schedule.link), schedule.when, remarks, last ?? "",
          .nextRun(schedule.nextRunTime, zone: schedule.zone, isSkipped: schedule.nextRunSkipped),
          pauseButton(schedule, visit),
        ])
    }
    return table
  }

  static func pauseButton(_ schedule: Schedule, _ visit: Visit) -> HTML {
    schedule.pause == nil
      ? visit.button("Pause…", schedule.link / "pause")
      : visit.post("Resume", schedule.link / "resume")
  }
}
