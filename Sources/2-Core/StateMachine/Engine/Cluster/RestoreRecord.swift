public import Units

/// The state that the last restore found, and the catch-up policy chosen when the cluster was
/// released.
public struct RestoreRecord: Hashable, Sendable {
  static let maxRunning = 1_000

  /// The executions that were running at the time of the backup.
  var running: [RecordID] = []
  /// Runs scheduled before this time count as missed and follow `choice`. The epoch if no policy
  /// was chosen.
  public internal(set) var choiceEnd = Instant.epoch
  var choice = CatchUpPolicy.latest

  init() {}

  /// Returns the catch-up policy for a scheduled time, or nil if the schedule's own policy applies.
  public func catchUp(for due: Instant) -> CatchUpPolicy? { due < choiceEnd ? choice : nil }

  func write(_ output: inout ApplyOutput) {
    var record = RecordWriter()
    record.byte(1)
    record.numbers(running.map(\.rawValue))
    record.time(choiceEnd)
    record.byte(choice.rawValue)
    output.put(Keys.key(.restore), record.bytes)
  }

  mutating func load(_ bytes: Bytes) -> Bool {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return false }
    running = record.numbers().map { RecordID($0) }
    choiceEnd = record.time()
    choice = record.value()
    return !record.isDamaged
  }
}
