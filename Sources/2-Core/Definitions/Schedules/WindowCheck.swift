package import Messages
import Units

/// Checks the limits on exclusion windows. `Services` checks their cron expressions and time zones.
public enum WindowCheck {
  public static let maxCount = 16
  private static let maxDuration = TimeSpan.hours(24 * 366)
  private static let maxNoteBytes = 256

  static let manifestKeys = [
    ManifestKey(
      "cron", .text(maximum: ScheduleValidation.maxExpressionBytes), "",
      "The cron expression for the start of the window."),
    ManifestKey("span", .duration(maximum: maxDuration), "", "The duration of the window."),
    ManifestKey(
      "timezone", .text(maximum: 255), "the schedule's time zone",
      "The time zone in which `cron` is evaluated."),
    ManifestKey("note", .text(maximum: maxNoteBytes), "none", "A note that explains the window."),
  ]

  package static func check(_ windows: [ExclusionWindow], _ field: String) throws(Refusal) {
    guard windows.count <= maxCount else {
      throw .tooMany(field, count: windows.count, maximum: maxCount)
    }
    let isInManifest = field.utf8.starts(with: "manifest/".utf8)
    for (index, window) in windows.enumerated() {
      let path = isInManifest ? "\(field)/\(index)/" : "\(field)[\(index)]."
      if window.cron.isEmpty { throw .required(path + "cron") }
      try Bounds.check(text: window.cron, path + "cron", ScheduleValidation.maxExpressionBytes)
      try Bounds.check(text: window.zone, path + "zone", 255)
      try Bounds.check(text: window.note, path + "note", maxNoteBytes)
      guard let duration = try Bounds.check(span: window.span, path + "span", maxDuration),
        duration >= .seconds(1)
      else { throw .calendar(CalendarRefusal(.shortWindow, field: path + "span")) }
    }
  }
}

extension ManifestValue<[ExclusionWindow]> {
  static var windows: Self {
    Self(kind: .list(.window)) { object, key throws(Refusal) in
      try object.objects(key).map { item throws(Refusal) in
        ExclusionWindow(
          cron: try item.text("cron") ?? "", span: try item.duration("span", min: .zero),
          zone: try item.text("timezone") ?? "", note: try item.text("note") ?? "")
      }
    }
  }
}
