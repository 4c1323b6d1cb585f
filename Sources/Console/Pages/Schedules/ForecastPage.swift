import Messages
import Units

extension ForecastResponse.Item {
  /// `schedule` is `job/name`.
  var name: String { String(schedule.drop { $0 != "/" }.dropFirst()) }
  var link: HTML { .link(schedule, .schedule(job, name)) }

  /// A filter for all other schedules.
  var others: String { "NOT (\(FilterText.term("job", job)) AND \(FilterText.term("name", name)))" }

  var badge: HTML {
    skipped ? Badge.html("SKIPPED", .quiet) : Badge.html("DUE", note.isEmpty ? .coming : .warning)
  }

  func skipButton(_ visit: Visit) -> HTML {
    let target = (Link.schedule(job, name) / "skip").with("due", dueTime?.stamp ?? "")
    return skipped ? visit.post("Unskip", target.with("undo", "true")) : visit.post("Skip", target)
  }
}

/// `/schedules/-/coming`: what runs tonight.
enum ForecastPage {
  private static let pageSize: UInt32 = 200
  /// A schedule that is due more often than hourly would bury the others. It gets one row.
  private static let mostRows = 24

  static func render(_ visit: Visit) async throws -> Page {
    var listing = Listing(visit, searching: "job")
    var frequent: [ForecastResponse.Item] = []
    var forecast = ForecastResponse()
    let start = Instant(stamp: visit.input["from"]) ?? visit.now
    let range = TimeRange(startTime: start, endTime: start + .hours(24))
    var filter = listing.filter
    // Each round finds eight at most, and their names have to fit into a filter.
    for round in 1...3 {
      forecast = try await listing.read(
        Methods.ScheduleService.forecast,
        ForecastRequest(
          range: range, filter: filter, pageSize: pageSize, pageToken: listing.pageToken), visit)
      let groups = Dictionary(grouping: forecast.items) { $0.schedule }
      let found = groups.values.filter { $0.count > mostRows }.compactMap(\.first)
      // Somebody who asks for one schedule wants each of its times.
      guard round < 3, listing.pageToken.isEmpty, !found.isEmpty, listing.filter.isEmpty else {
        break
      }
      frequent += found
      filter = FilterText.all(
        frequent.map(\.others).sorted())
    }
    var table = Table(
      "forecast",
      ["Due", "Schedule", "State", .init("Remarks", .wide), .init("Usually", .number), .actions])
    for item in forecast.items {
      table.add(
        "\(item.schedule) \(item.dueTime?.stamp ?? "")",
        [
          .time(item.dueTime), item.link, item.badge, .excerpt(item.note, bytes: 300),
          .span(item.usualDuration), item.skipButton(visit),
        ])
    }
    var often = Table("frequent", ["Next", .init("Schedule", .wide)])
    for item in frequent.sorted(by: { $0.schedule < $1.schedule }) {
      often.add(item.schedule, [.time(item.dueTime), item.link])
    }
    let later = visit.here.with("from", start.stamp).with("filter", filter).with(
      "page", forecast.nextPageToken)
    return Page(
      "Next 24 hours", refresh: 5,
      [
        SchedulesPage.heading(visit), listing.box(example: "A part of the job's name, or a filter"),
        table.html(
          ifEmpty: listing.nothing("due time", otherwise: "Nothing else is due within a day.")),
        forecast.nextPageToken.isEmpty
          ? "" : #"<p class="pager">\#(HTML.link("Later", later))</p>"#,
        .section("Due more often than hourly", often.isEmpty ? "" : often.html),
      ])
  }
}
