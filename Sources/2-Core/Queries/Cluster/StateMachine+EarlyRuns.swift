import StateMachine
import Units

extension ConfirmTimeCommand {
  /// Adds the runs that the `schedule.fired` events at these offsets report.
  fileprivate func search(_ offsets: Range<UInt64>, pages: Int, end: Instant) -> QueryStep {
    guard pages > 0 else { return .answer(encoded()) }
    return .read(
      [EventScan.read(offsets)],
      QueryRun { found in
        var command = self
        let events = found[0].compactMap(EventReads.event)
        command.searchEnd = events.last?.time ?? end
        guard let last = events.last else { return .answer(command.encoded()) }
        for event in events where event.name == "schedule.fired" {
          func text(_ pointer: String) -> String {
            PayloadPointer(pointer).label(in: event.payload) ?? ""
          }
          guard text("/stands_for") != "0", let schedule = RecordID(text: text("/id")),
            let due = Instant(rfc3339: text("/due")), due > time
          else { continue }
          command.earlyRuns.add(due...due, of: schedule)
        }
        return command.search(last.offset + 1..<offsets.upperBound, pages: pages - 1, end: end)
      })
  }
}

extension StateMachine {
  /// Answers `QueryKind.earlyRuns`.
  func findEarlyRuns(_ body: Bytes) -> QueryStep {
    guard let command = ConfirmTimeCommand(body[...]) else { return .answer([]) }
    let (stored, end) = (events.first..<events.next, time + .microseconds(1))
    return EventSeek.offset(at: command.time, in: stored, clock.rewinds) {
      command.search($0..<stored.upperBound, pages: ConfirmTimeCommand.maxPages, end: end)
    }
  }
}
