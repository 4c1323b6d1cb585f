internal import Glibc
internal import SystemClock
package import Units

/// Formats times and durations.
package enum TimeText {
  /// Formats a duration as `0.31 s`, `12 s`, `4m`, `3h 5m` or `2d 4h`.
  package static func duration(_ duration: TimeSpan) -> String {
    let microseconds = max(0, duration.microseconds)
    if microseconds < 1_000 { return "\(microseconds) µs" }
    if microseconds < 100_000 { return "\(microseconds / 1_000) ms" }
    if microseconds < 10_000_000 {
      let hundredths = (microseconds + 5_000) / 10_000
      return "\(hundredths / 100).\(hundredths % 100 < 10 ? "0" : "")\(hundredths % 100) s"
    }
    let seconds = microseconds / 1_000_000
    if seconds < 100 { return "\(seconds) s" }
    let minutes = seconds / 60
    if minutes < 60 { return "\(minutes)m" }
    let hours = minutes / 60
    if hours < 24 { return minutes % 60 == 0 ? "\(hours)h" : "\(hours)h \(minutes % 60)m" }
    return hours % 24 == 0 ? "\(hours / 24)d" : "\(hours / 24)d \(hours % 24)h"
  }

  /// Formats a local time: `10:41:07` for today, and otherwise `Mar 27 02:30`, with the year if it
  /// differs.
  package static func moment(_ time: Instant, now: Instant) -> String {
    let then = local(time)
    let today = local(now)
    let clock = "\(pad(then.hour)):\(pad(then.minute))"
    if (then.year, then.month, then.day) == (today.year, today.month, today.day) {
      return "\(clock):\(pad(then.second))"
    }
    let day = "\(months[then.month - 1]) \(pad(then.day))"
    return then.year == today.year ? "\(day) \(clock)" : "\(then.year) \(day) \(clock)"
  }

  /// Formats a time as RFC 3339, with a fraction only if it is not zero.
  package static func utc(_ time: Instant) -> String { FieldValue.time(time).text(as: .time) }

  /// Formats a local time as `Mar 27 02:30`.
  static func minute(_ time: Instant) -> String {
    let then = local(time)
    return "\(months[then.month - 1]) \(pad(then.day)) \(pad(then.hour)):\(pad(then.minute))"
  }

  /// Returns this machine's wall clock time at an instant, to the second, stored as if it were UTC.
  static func wall(_ time: Instant) -> Instant {
    let then = local(time)
    let days = CivilDate(year: Int64(then.year), month: then.month, day: then.day).daysSinceEpoch
    return Instant(
      seconds: days * 86_400 + Int64(then.hour * 3_600 + then.minute * 60 + then.second))
  }

  /// Formats a local time as `10:41:07.120`.
  static func precise(_ time: Instant) -> String {
    let then = local(time)
    let thousandths = (time.microseconds - time.seconds * 1_000_000) / 1_000
    return "\(pad(then.hour)):\(pad(then.minute)):\(pad(then.second))."
      + String(repeating: "0", count: 3 - String(thousandths).count) + String(thousandths)
  }

  /// Returns the abbreviation of this machine's time zone at an instant, such as `CET`.
  static func zone(at time: Instant) -> String { local(time).zone }

  package static func now() -> Instant { WallClock.now }

  private static let months = [
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
  ]

  private struct Local {
    var year = 0
    var month = 1
    var day = 1
    var hour = 0
    var minute = 0
    var second = 0
    var zone = ""
  }

  private static func local(_ time: Instant) -> Local {
    var seconds = time_t(time.seconds)
    var parts = unsafe tm()
    // Fails only for years beyond Int32, and then leaves `parts` unchanged (localtime_r(3)).
    _ = unsafe localtime_r(&seconds, &parts)
    return unsafe Local(
      year: Int(parts.tm_year) + 1_900, month: Int(parts.tm_mon) + 1, day: Int(parts.tm_mday),
      hour: Int(parts.tm_hour), minute: Int(parts.tm_min), second: Int(parts.tm_sec),
      zone: parts.tm_zone.map { unsafe String(cString: $0) } ?? "")
  }

  /// Converts a wall clock time that is stored as if it were UTC to an instant in this machine's
  /// time zone.
  static func instant(wall: Instant) -> Instant {
    var seconds = time_t(wall.seconds)
    var parts = unsafe tm()
    // Both calls fail only for years beyond Int32 (localtime_r(3)).
    _ = unsafe gmtime_r(&seconds, &parts)
    unsafe parts.tm_isdst = -1
    let local = unsafe mktime(&parts)
    return Instant(
      microseconds: Int64(local) * 1_000_000 + wall.microseconds - wall.seconds * 1_000_000)
  }

  private static func pad(_ value: Int) -> String { value < 10 ? "0\(value)" : "\(value)" }
}

/// Formats numbers and counts.
package enum NumberText {
  /// Formats a number as `184,202`.
  package static func grouped(_ value: UInt64) -> String {
    var digits = Array(String(value))
    var index = digits.count - 3
    while index > 0 {
      digits.insert(",", at: index)
      index -= 3
    }
    return String(digits)
  }

  /// Returns a count with its noun, such as `1 execution` or `1,200 executions`.
  package static func count(_ value: UInt64, _ noun: String) -> String {
    "\(grouped(value)) \(noun)\(value == 1 ? "" : "s")"
  }

  /// Shortens an id to its end, such as `…7KF4`, which is the part that differs between ids.
  static func short(_ id: String) -> String { id.count > 6 ? "…" + id.suffix(5) : id }
}
