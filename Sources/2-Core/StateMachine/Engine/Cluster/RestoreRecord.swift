import Definitions
public import Units

/// The state that the last restore found, and the catch-up policy chosen when the cluster was
/// released.
public struct RestoreRecord: Hashable, Sendable {
  static let maxRunning = 1_000

  /// The executions that were running at the time of the backup.
  var running: [RecordID] = []
  /// Runs scheduled before this time count as missed and follow `choice`. The epoch if no policy
  /// was chosen.
  var choiceEnd = Instant.epoch
  var choice = CatchUpPolicy.latest
  /// The lost cluster has run the times before this one. The epoch if no loss time was given.
  var lossEnd = Instant.epoch

  /// The time from the backup until the lost cluster has certainly stopped. It may have started the
  /// runs that were due by then. Nil if they are repeated.
  var doubt: ClosedRange<Instant>?

  /// Runs scheduled before this time never count as merely late.
  public var missedEnd: Instant { max(choiceEnd, lossEnd) }

  init() {}

  /// Returns the catch-up policy for a scheduled time and the end of the period that it covers, or nil
  /// if the schedule's own policy applies.
  public func catchUp(for due: Instant) -> (policy: CatchUpPolicy, end: Instant)? {
    if due < lossEnd { return (CatchUpPolicy.none, lossEnd) }
    return due < choiceEnd ? (choice, choiceEnd) : nil
  }

  func write(_ output: inout ApplyOutput) {
    var record = RecordWriter()
    record.byte(1)
    record.numbers(running.map(\.rawValue))
    record.time(choiceEnd)
    record.byte(choice.rawValue)
    if lossEnd != .epoch || doubt != nil { record.time(lossEnd) }
    if let doubt { for bound in [doubt.lowerBound, doubt.upperBound] { record.time(bound) } }
    output.put(Keys.key(.restore), record.bytes)
  }

  mutating func load(_ bytes: Bytes) -> Bool {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return false }
    running = record.numbers().map { RecordID($0) }
    choiceEnd = record.time()
    choice = record.value()
    if !record.isAtEnd { lossEnd = record.time() }
    if !record.isAtEnd {
      let start = record.time()
      doubt = start...max(start, record.time())
    }
    return !record.isDamaged
  }
}
