import Definitions
public import Units

/// Makes every node follow its system clock, and optionally sets the cluster's time back.
public struct ConfirmTimeCommand: Sendable {
  /// The time to go back to, or the epoch to leave the cluster's time alone.
  package var time: Instant
  package var earlyRuns = EarlyRuns()
  /// `earlyRuns` includes every run that was created before this time.
  package var searchEnd = Instant.epoch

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

  package init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    (time, searchEnd) = (record.time(), record.time())
    earlyRuns.read(from: &record)
    if record.isDamaged || !record.isAtEnd { return nil }
  }

  /// This limit keeps the command within a log entry, and the search within a call's deadline.
  package static let maxPages = 200
}
