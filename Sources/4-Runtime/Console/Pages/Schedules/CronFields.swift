import Messages
import Units

/// The fields for a cron expression and its time zone, with a preview. `cron.js` adds the builder.
enum CronFields {
  /// Returns the two fields. An empty zone is filled with the page's zone, or means UTC without
  /// JavaScript.
  static func fields(cron: String, zone: String) -> [Field] {
    let expression = Field(
      "cron", "Cron expression", .cron, cron,
      hint: """
        Minute, hour, day, month and weekday, optionally preceded by seconds. You can also use \
        an interval such as @every 90m.
        """)
    return [
      expression,
      Field("zone", "Time zone", .text, zone, hint: "Default: UTC.").suggesting("zones"),
    ]
  }

  static func preview(of schedule: Schedule, _ context: RequestContext) async throws -> HTML {
    var timing = schedule
    timing.payload = []
    let preview: PreviewScheduleResponse = try await context.read(
      Methods.ScheduleService.previewSchedule, PreviewScheduleRequest(definition: timing, count: 10)
    )
    let times = preview.items.map { item -> HTML in
      "<li>\(item.local) \(if: !item.note.isEmpty, Badge.html(item.note, .warning))</li>"
    }
    let end = times.isEmpty ? "This schedule has no upcoming runs." : "There are no further runs."
    return """
      <p><b>\(schedule.words(in: preview))</b></p>\(HTML.warnings(preview.warnings))\
      <ol class="times">\(times)</ol>\(if: preview.ends, "<p>\(end)</p>")
      """
  }
}
