internal import Messages
internal import Units

extension Schedule {
  /// Warnings about fields that the time, or another field, leaves without effect. `self` is the
  /// answer to a write, since an update's request has only a part of the schedule.
  ///
  /// - Parameter mask: of an update, which is not warned of what it leaves alone.
  func definitionWarnings(mask: [String] = [], now: Instant) -> [String] {
    func isWritten(_ paths: String...) -> Bool {
      mask.isEmpty || paths.contains(where: mask.contains)
    }
    var found: [String] = []
    if isWritten("at_time"), case .atTime(let time) = timing, time <= now {
      found.append("at_time \(time) has passed, so the schedule will not fire: give a later time")
    }
    if isWritten("end_time"), let endTime, endTime != .epoch, endTime <= now {
      found.append(
        "end_time \(endTime) has passed, so the schedule will not fire: give a later time")
    }
    // Answers show the default limits, and clients send them back.
    if isWritten("buffer_limit", "overlap"), ![0, 1_000].contains(bufferLimit),
      overlap != .bufferAll
    {
      let exception =
        [.unspecified, .skip, .bufferOne].contains(overlap) ? " outside a backfill" : ""
      found.append("buffer_limit has no effect\(exception): it needs the overlap BUFFER_ALL")
    }
    if isWritten("catch_up_limit", "catch_up"), ![0, 100].contains(catchUpLimit), catchUp != .each {
      found.append("catch_up_limit has no effect: it needs the catch_up EACH")
    }
    return found
  }
}
