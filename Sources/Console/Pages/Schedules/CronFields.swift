import Messages
import Units

/// An expression with its zone and preview, for any form. `cron.js` adds the builder.
enum CronFields {
  /// An empty zone becomes the viewer's, or UTC without scripts.
  static func fields(cron: String = "", zone: String = "", isRequired: Bool = false) -> [Field] {
    let expression = Field(
      "cron", "Expression", .cron, cron,
      hint: "Minute, hour, day, month and weekday, with seconds first if you like; or @every 90m.")
    return [
      isRequired ? expression.required : expression,
      Field("zone", "Time zone", .text, zone, hint: "Empty is UTC.").suggesting("zones"),
    ]
  }

  static func preview(_ values: FormValues, _ visit: RequestContext) async throws -> HTML {
    guard !values.text("cron").isEmpty else { return "" }
    var schedule = Schedule(zone: values.text("zone"))
    schedule.timing = .cron(values.text("cron"))
    return try await preview(of: schedule, visit)
  }

  static func preview(of schedule: Schedule, _ visit: RequestContext) async throws -> HTML {
    var timing = schedule
    timing.payload = []
    let preview: PreviewScheduleResponse = try await visit.read(
      Methods.ScheduleService.previewSchedule, PreviewScheduleRequest(definition: timing, count: 10)
    )
    let times = preview.items.map { item -> HTML in
      "<li>\(item.local) \(if: !item.note.isEmpty, Badge.html(item.note, .warning))</li>"
    }
    let end = times.isEmpty ? "It has no due time to come." : "No due time follows."
    return """
      <p><b>\(schedule.words(in: preview))</b></p>\(HTML.warnings(preview.warnings))\
      <ol class="times">\(times)</ol>\(if: preview.ends, "<p>\(end)</p>")
      """
  }
}
