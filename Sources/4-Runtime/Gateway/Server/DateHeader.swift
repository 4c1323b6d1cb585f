import HTTPTypes
import Synchronization
import SystemClock
import Units

/// The `Date` header of responses (RFC 9110, 6.6.1), which is formatted at most once a second.
enum DateHeader {
  private static let last = Mutex((second: 0, field: HTTPField(name: .date, value: "")))
  /// The names of the weekdays, starting with that of 1970-01-01.
  private static let days = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"]
  private static let months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(
    separator: " ")

  static var now: HTTPField {
    let second = Int(WallClock.now.seconds)
    return last.withLock { last in
      if last.second != second {
        last = (second, HTTPField(name: .date, value: text(Instant(seconds: Int64(second)))))
      }
      return last.field
    }
  }

  static func text(_ instant: Instant) -> String {
    let day = max(0, instant.seconds / 86_400)
    let date = CivilDate(daysSinceEpoch: day)
    let digits = instant.description
    return "\(days[Int(day % 7)]), \(digits.dropFirst(8).prefix(2)) \(months[date.month - 1]) "
      + "\(date.year) \(digits.dropFirst(11).prefix(8)) GMT"
  }
}
