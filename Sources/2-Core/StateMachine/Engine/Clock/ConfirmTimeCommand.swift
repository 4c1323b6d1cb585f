public import Units

/// Makes every node follow its system clock, and optionally sets the cluster's time back.
public struct ConfirmTimeCommand: Sendable {
  /// The time to go back to, or the epoch to leave the cluster's time alone.
  var time: Instant
  var earlyRuns = EarlyRuns()
  /// `earlyRuns` includes every run that was created before this time.
  var searchEnd = Instant.epoch

  /// To set the time back, pass the encoded command through `QueryKind.earlyRuns` first.
  public init(rewindingTo time: Instant = .epoch) { self.time = time }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.time(time)
    record.time(searchEnd)
    earlyRuns.write(to: &record)
    return record.bytes
  }

  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    (time, searchEnd) = (record.time(), record.time())
    earlyRuns.read(from: &record)
    if record.isDamaged || !record.isAtEnd { return nil }
  }

  /// This limit keeps the command within a log entry, and the search within a call's deadline.
  fileprivate static let maxPages = 200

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
