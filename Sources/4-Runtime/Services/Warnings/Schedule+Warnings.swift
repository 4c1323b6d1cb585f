internal import Definitions
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

extension Schedule {
  /// Returns warnings about fields that have no effect, because their time has passed or because of
  /// another field. Call this on the response to a write, since an update request contains only
  /// part of the schedule.
  ///
  /// - Parameter mask: the mask of an update. Fields that it does not change get no warnings.
  func definitionWarnings(mask: [String] = [], now: Instant) -> [String] {
    func isWritten(_ paths: String...) -> Bool {
      mask.isEmpty || paths.contains(where: mask.contains)
    }
    var found: [String] = []
    if isWritten("end_time"), let endTime, endTime != .epoch, endTime <= now {
      found.append(
        "end_time \(endTime) is in the past, so the schedule will not fire: use a later time")
    }
    // Responses show the default limits, and clients send them back.
    if isWritten("buffer_limit", "overlap"), ![0, 1_000].contains(bufferLimit),
      overlap != .bufferAll, catchUp != .each || overlap == .allow
    {
      let exception =
        [.unspecified, .skip, .bufferOne].contains(overlap) ? " outside a backfill" : ""
      found.append(
        "buffer_limit has no effect\(exception): it applies only when runs wait, as with catch_up EACH"
      )
    }
    if isWritten("catch_up_limit", "catch_up"), ![0, 100].contains(catchUpLimit), catchUp != .each,
      overlap != .bufferAll
    {
      found.append("catch_up_limit has no effect: it applies only when catch_up is EACH")
    }
    return found
  }
}

extension Node {
  /// Asks whether each time has work of its own, if a command mentions the time. Call it for a schedule
  /// whose request did not state `catch_up`.
  func questionAboutCatchUp(of name: String, job: String) -> String? {
    readMachine { machine -> String? in
      guard let schedule = machine.schedule(named: "\(job)/\(name)"), !schedule.needsEachTime,
        schedule.catchUp == .latest,
        Job.mentionsScheduledTime(job, among: machine.definition(ofJob:))
      else { return nil }
      return """
        the job uses CARILLON_DUE, but the next run of the schedule '\(name)' replaces a missed or failed \
        one: if every time must run, set the schedule's catch-up policy to each, and otherwise to latest
        """
    }
  }
}
